// Re-exports a type that the scene uses, for modules that may not import it directly.
export type { Sentence } from '#text/text.ts';
