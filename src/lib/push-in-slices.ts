// Feeds compressed data to one of fflate's streams. Its one-call functions inflate everything, whatever
// size the data declares, while a stream's callback can throw as soon as it has seen too much.

/** Deflate expands data about 1,000 times at most, so a slice yields up to 16 MB. */
const sliceBytes = 16 * 1024;

export function pushInSlices(
  stream: { push(slice: Uint8Array, isLast: boolean): void },
  bytes: Uint8Array,
): void {
  for (let at = 0; at < bytes.length; at += sliceBytes)
    stream.push(bytes.subarray(at, at + sliceBytes), at + sliceBytes >= bytes.length);
}
