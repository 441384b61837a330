// Percent-decoding that never throws: a malformed escape leaves the text as it is.

export function percentDecode(text: string, fallback = text): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return fallback;
  }
}

/** Decodes a name or value of a query, in which `+` is a space. */
export const queryDecode = (text: string): string => percentDecode(text.replaceAll('+', ' '), text);
