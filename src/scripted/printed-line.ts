// The one line of a command's output that a figure has room for.

/** The URL in a client's error can fill several lines, and kubectl's last line starts in mid-sentence. */
const shorten = (line: string): string =>
  line.replace(/^from server for: ".*?": /, '').replace(/("https:\/\/[^/"]+\/)[^"]{20,}/g, '$1…');

/** The line that says most. That is usually the last. */
export function choosePrintedLine(output: string): string {
  const lines = output.trim().split(/\r?\n/);

  // Of a response with its headers, that is the status, and of a web page, the title.
  const status = lines.findLast((each) => /^\s*HTTP\/[\d.]+ \d{3}\b/.test(each))?.trim();
  const title = /<title>.*<\/title>(?=[^]*<\/html>$)/.exec(output.trim())?.[0];
  // `kubectl exec` ends with the exit code, which says less than the program's own error.
  // Of an apply, only what it changed is news.
  const last = lines.findLast((each) => !/^command terminated| unchanged$/.test(each));

  return shorten(status ?? title ?? last ?? lines[0] ?? '');
}
