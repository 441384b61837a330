// Which addresses in a typed line the page may fetch, and from where. Pure (decision 442).

/**
 * The commands that would fetch an address themselves. `kubectl exec` and the like are not among
 * them: pods never fetch.
 */
const fetcher =
  /^(sudo )?(curl|wget|(k|kubectl)( -n \S+| --?\S+)* (apply|create|replace|delete|diff|get|describe)) /;
/** The page sends only a plain GET, and `--resolve` means a machine of the simulation. */
const notPlain =
  /^(curl|wget)\b.* (-[a-zA-Z]*[XdFTuH]|--(request|data|form|upload-file|post-data|user|header|resolve))/;
/** An address must stand there literally: nothing in it is left for the shell to fill in. */
const address = /(?<=^|\s|--filename=)(['"]?)(https:\/\/[^\s'"$`\\{}*<>()]+)\1(?=\s|$)/g;

export function addressesIn(line: string): readonly string[] {
  // A here-document is text, whatever stands in it.
  const [commands = ''] = line.replaceAll('\\\n', ' ').split(/<</);
  const fetching = commands
    .split(/[;|\n]|&&/)
    .map((command) => command.trim().replace(/\s+/g, ' '))
    .filter((command) => fetcher.test(command) && !notPlain.test(command.replace(/^sudo /, '')));
  return [
    ...new Set(
      fetching.flatMap((command) => [...command.matchAll(address)].map(([, , url = '']) => url)),
    ),
  ];
}

/**
 * Names that lead into the person's own computer or network, or nowhere. A name with a number at
 * its end is an IP address.
 */
const privateName =
  /^[^.]*$|\.(localhost|local|localdomain|internal|intranet|lan|home|corp|arpa|svc|test|example|invalid|\d+)$|^\[/;

/** Pages that only show a file, and where the file itself is. */
const rawAddresses = [
  [
    /^https:\/\/(?:k8s|kubernetes)\.io\/examples\//,
    'https://raw.githubusercontent.com/kubernetes/website/main/content/en/examples/',
  ],
  [
    /^https:\/\/github\.com\/([^/]+\/[^/]+)\/(?:blob|raw)\//,
    'https://raw.githubusercontent.com/$1/',
  ],
] as const;

/** The address that the page asks for; undefined if it must not. */
export function sourceOf(typed: string): URL | undefined {
  const raw = rawAddresses.reduce((url, [page, file]) => url.replace(page, file), typed);
  if (!URL.canParse(raw)) return undefined;
  const url = new URL(raw);
  const isPlain =
    url.protocol === 'https:' && url.port === '' && url.username === '' && url.password === '';
  return isPlain && !privateName.test(url.hostname.replace(/\.$/, '')) ? url : undefined;
}
