// A Vite plugin that gives our components `src/ui/i18n/jsx-runtime.ts`. With `jsxImportSource`, the
// development server would bundle a second copy of that file, as if it were a dependency.
import { resolve } from 'node:path';
import { normalizePath, type Plugin } from 'vite';

const runtime = normalizePath(resolve('src/ui/i18n/jsx-runtime.ts'));

export const ownJsxRuntime = (): Plugin => ({
  name: 'own-jsx-runtime',
  enforce: 'pre',
  resolveId: {
    filter: { id: /^react\/jsx(-dev)?-runtime$/ },
    handler: (_id, importer) => (importer?.endsWith('.tsx') === true ? runtime : null),
  },
});
