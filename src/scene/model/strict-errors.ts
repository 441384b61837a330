// The point of an error about a misspelled or repeated field, whose message may quote a whole object.

/** Such as `unknown field "spec.replica"`. Undefined if the message is about something else. */
export function strictErrorsIn(message: string): string | undefined {
  const listed = /strict decoding error: (.*)/.exec(message)?.[1];
  const [first, ...others] = listed?.match(/(unknown|duplicate) field "[^"]*"/g) ?? [];
  return others.length > 1 ? `${first}, ${others[0]}, …` : first && [first, ...others].join(', ');
}

/** Why a body couldn't be decoded, without the patch that the message quotes. Otherwise undefined. */
export function decodingErrorIn(message: string): string | undefined {
  return strictErrorsIn(message) ?? /patch: Invalid value: ".*?[\]}]": (.*)/.exec(message)?.[1];
}
