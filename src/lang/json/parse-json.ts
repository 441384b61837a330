// Parses untrusted JSON like Go's decoder. Rejects deep nesting, so that later code cannot overflow
// the stack.
import { jsonProblem, maxDepth } from './json-problem.ts';

export class JsonTooDeep extends Error {}

/** Throws a SyntaxError with the message of Go's parser, or JsonTooDeep. */
export function parseJson(
  text: string,
  reviver?: (name: string, value: unknown) => unknown,
): unknown {
  if (text.length > maxDepth && depthOf(text) > maxDepth)
    throw new JsonTooDeep('exceeded max depth');
  try {
    return JSON.parse(text, reviver) as unknown;
  } catch (error) {
    throw new SyntaxError(jsonProblem(text) || (error as Error).message);
  }
}

function depthOf(text: string): number {
  let depth = 0;
  let deepest = 0;
  for (let at = 0; at < text.length; at++) {
    const letter = text.charCodeAt(at);
    if (letter === 0x22) at = closingQuoteOf(text, at);
    else if (letter === 0x7b || letter === 0x5b) deepest = Math.max(deepest, ++depth);
    else if (letter === 0x7d || letter === 0x5d) depth--;
  }

  return deepest;
}

/**
 * The index of the closing quote of the JSON string that opens at `start`, or an index past the end
 * if there is none.
 */
export function closingQuoteOf(text: string, start: number): number {
  let at = start + 1;
  while (at < text.length && text[at] !== '"') at += text[at] === '\\' ? 2 : 1;
  return at;
}
