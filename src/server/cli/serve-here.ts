// Built into `serve.mjs` beside the page: `node serve.mjs` serves its own folder, from a USB stick
// for example.
import { fileURLToPath } from 'node:url';
import { serveFolder } from './serve-folder.ts';

serveFolder(fileURLToPath(new URL('.', import.meta.url)), process.argv.slice(2));
