// The names of a real binary's flags and configuration keys, and which of them Terrarium simulates
// (decision 16).
import { memoizeByIdentity } from '#lib/memoize.ts';

/**
 * Both lists are words of the form `name[:type][=value]`. The type is `bool`, `int`, `float`,
 * `duration`, `ip`, `list`, `map`, or `file` for a path that must exist; the default is string. A
 * configuration key is a dotted path, with `[]` for list items.
 */
export interface KnownNames {
  readonly simulated: string;
  /**
   * These have no effect here. `=value` is the one value that matches what the simulator does
   * anyway.
   */
  readonly others: string;
}

export interface KnownFile extends KnownNames {
  readonly apiVersion: string;
  readonly kind: string;
}

export interface Setting {
  readonly type: string;
  readonly isSimulated: boolean;
  readonly harmlessValue: string | undefined;
}

export const wordsOf = (text: string): readonly string[] => text.match(/\S+/g) ?? [];

export const settingsOf = memoizeByIdentity(
  ({ simulated, others }: KnownNames): ReadonlyMap<string, Setting> => {
    const read = (text: string, isSimulated: boolean) =>
      wordsOf(text).map((word): [string, Setting] => {
        const [, name = '', type = 'text', harmlessValue] =
          /^([^:=]+)(?::(\w+))?(?:=(.*))?$/.exec(word) ?? [];

        return [name, { type, isSimulated, harmlessValue }];
      });

    return new Map([...read(others, false), ...read(simulated, true)]);
  },
);
