// Vitest formats stack traces itself, using only the source maps of the files that it loads. This
// adds the source maps from load-typescript.mjs.
import { findSourceMap } from 'node:module';

function originOf(place: string, url: string, line: string, column: string): string {
  const origin = findSourceMap(url)?.findOrigin(Number(line), Number(column)) ?? {};
  return 'lineNumber' in origin && 'columnNumber' in origin
    ? `${url}:${origin.lineNumber}:${origin.columnNumber}`
    : place;
}

const format = Error.prepareStackTrace;
// This runs before each test file, and the files share their process.
if (format !== undefined && format.name !== 'withOrigins')
  Error.prepareStackTrace = function withOrigins(error, sites) {
    return String(format(error, sites)).replace(/(file:\S+\.ts):(\d+):(\d+)/g, originOf);
  };
