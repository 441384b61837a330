// How the page is built: one static folder that works from any path, with the simulation in a module worker.
import react from '@vitejs/plugin-react';
import { defineConfig } from 'vite';
import { offlinePlugin } from './scripts/offline-plugin.ts';
import { standaloneScripts } from './scripts/standalone-scripts.ts';

export default defineConfig({
  base: './',
  plugins: [react(), standaloneScripts(), offlinePlugin()],
  worker: {
    format: 'es',
    rolldownOptions: {
      checks: { pluginTimings: false },
      output: {
        comments: { annotation: false },
        // WebKit runs a worker's entry a second time if another chunk imports it, so the entry must hold no shared code (decision 211).
        codeSplitting: { groups: [{ name: 'simulation', tags: ['$initial'], test: (id) => !id.endsWith('worker.main.ts') }] },
      },
    },
  },
  css: { modules: { localsConvention: 'camelCaseOnly' } },
  build: {
    target: 'es2023',
    sourcemap: false,
    rolldownOptions: {
      checks: { pluginTimings: false },
      // The first paint needs one script instead of two dozen.
      output: { codeSplitting: { groups: [{ name: 'page', tags: ['$initial'] }] } },
    },
    // Monaco, loaded when the editor is first touched.
    chunkSizeWarningLimit: 3000,
    manifest: true,
  },
  server: { host: '127.0.0.1' },
  preview: { host: '127.0.0.1' },
});
