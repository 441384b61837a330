// The format of `recordings/verdicts.json`: for each original and method, one character per mutation.
import { hashText } from '#kernel/hash.ts';
import { originals } from '#chaos/fuzz/manifests/pool.ts';
import type { Verdict } from '#chaos/fuzz/manifests/verdicts.ts';

export const recordingPath = 'test/recordings/verdicts.json';

export interface Recording {
  readonly server: string;
  readonly poolHash: number;
  /** A space stands for a request that wasn't sent. */
  readonly rows: Readonly<Record<string, string>>;
}

export const poolHash = hashText(
  JSON.stringify(originals.map(({ object, mutations }) => [object, mutations])),
);

export const accepted = '.';
export const serverError = 'E';
const symbols: Readonly<Record<number, string>> = {
  400: 'b',
  403: 'f',
  404: 'n',
  409: 'c',
  422: 'i',
  500: serverError,
};

export const symbolOf = ({ status }: Verdict): string =>
  status < 300 ? accepted : (symbols[status] ?? '?');
export const rowOf = ({ method, original }: Verdict): string => `${method} ${original.id}`;
