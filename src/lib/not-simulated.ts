// The standard message for anything that Terrarium doesn't simulate (decision 16).

const opening = 'Terrarium does not simulate ';

/** The reason of a Kubernetes Event whose message comes from `notSimulated`. */
export const notSimulatedReason = 'NotSimulated';

/**
 * `what` is a noun phrase without a period. `instead` is a whole sentence that says what happens
 * here, or what to do.
 */
export function notSimulated(what: string, instead?: string): string {
  return instead === undefined ? `${opening}${what}.` : `${opening}${what}. ${instead}`;
}

/**
 * Whether a warning, log line or error reports an unsupported feature rather than the user's
 * mistake.
 */
export const saysNotSimulated = (text: string): boolean => text.includes(opening);
