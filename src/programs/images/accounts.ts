// Reads /etc/passwd and /etc/group.

export interface Account {
  readonly name: string;
  readonly id: number;
  /** The fourth field: a user's primary group id, or a group's members separated by commas. */
  readonly extra: string;
}

export function parseAccounts(text = ''): readonly Account[] {
  return [...text.matchAll(/^([^:\n]+):[^:\n]*:(\d+):([^:\n]*)/gm)].map(([, name = '', id, extra = '']) => ({
    name,
    id: Number(id),
    extra,
  }));
}
