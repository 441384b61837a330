// The largest article that the reader displays. It's a separate file, so that the page can name
// these limits without loading the parser.
export const limits = { depth: 100, elements: 30_000, codeBlocks: 1000, searchMs: 2000 };
