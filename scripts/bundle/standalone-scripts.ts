// A Vite plugin for the scripts that ship alongside the page under fixed names and share no chunks
// with it.
import { build, type BuildOptions } from 'esbuild';
import type { Plugin } from 'vite';
import { bundledFiles } from './licenses-plugin.ts';

const scripts: Readonly<Record<string, BuildOptions>> = {
  'embed.js': { entryPoints: ['src/ui/app/embed/element.ts'], format: 'iife', minify: true },
  'serve.mjs': { entryPoints: ['src/server/cli/serve-here.ts'], format: 'esm', platform: 'node' },
};

export function standaloneScripts(): Plugin {
  return {
    name: 'standalone-scripts',
    async generateBundle() {
      for (const [fileName, options] of Object.entries(scripts)) {
        const { outputFiles, metafile } = await build({
          ...options,
          bundle: true,
          target: 'es2022',
          write: false,
          metafile: true,
        });
        for (const file of Object.keys(metafile.inputs)) bundledFiles.add(file);
        for (const { text } of outputFiles)
          this.emitFile({ type: 'asset', fileName, source: text });
      }
    },
  };
}
