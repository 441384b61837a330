// Detects credentials, both in imported files and in everything that is shared (decision 24). It
// recognizes common names and formats, but can't find every password.
import type { Command } from './command.ts';
import { findCredentialValues, type CredentialValue } from './credential-values.ts';
import type { Run } from './run.ts';

/** `name` is undefined for text that was typed. */
export interface NamedText {
  readonly name?: string;
  readonly text: string;
}

const privateName =
  /(^|\/)(\.env\.[^/]*|[^/]*\.(env|key|p12|pfx|tfstate)|id_(rsa|dsa|ecdsa|ed25519)|\.(netrc|npmrc|pgpass|git-credentials)|credentials|kubeconfig)$/;

/** Whether files with this name usually contain only credentials. */
export const isPrivateName = (name: string): boolean => privateName.test(name);
/** Whether the text is a PEM private key. */
export const isPrivateKey = (text: string): boolean =>
  /^-----BEGIN [A-Z ]*PRIVATE KEY-----/.test(text);

function textsOf(command: Command): readonly NamedText[] {
  switch (command.do) {
    case 'save':
      return command.files;
    case 'input':
    case 'edit':
      return [{ text: command.text ?? '' }];
    case 'download':
      return command.text === undefined ? [] : [{ name: command.url, text: command.text }];
    case 'request-data':
      return [{ text: command.data.stdin ?? command.data.http?.body ?? command.data.text ?? '' }];
    case 'restore-files':
      return command.files.flatMap(({ path, value }) =>
        typeof value === 'string' ? { name: path, text: value } : [],
      );
    case 'request':
      return [{ text: `---\n${command.request.body ?? ''}` }];
    case 'run':
      return [
        { text: `${command.line}\n${command.stdin ?? ''}` },
        ...(command.file === undefined ? [] : [command.file]),
        ...(command.downloads ?? []).map(({ url, text }) => ({ name: url, text })),
      ];
    default:
      return [];
  }
}

/** The files in a run's inputs, including deleted ones, plus all typed input as one text. */
export function textsIn({ inputs }: Run): readonly NamedText[] {
  const all = inputs.flatMap(({ command }) => textsOf(command));
  const typed = all.flatMap(({ name, text }) => (name === undefined ? text : []));
  return [...all.filter(({ name }) => name !== undefined), { text: typed.join('\n') }];
}

/**
 * Uses patterns instead of a parser, because a manifest may be inside a here-document or a
 * template.
 */
function secretsIn(text: string): readonly string[] {
  const created = [...text.matchAll(/\bcreate +secret +[\w-]+ +([^\s;]+)/g)];
  const written = text
    .split(/^---|<</m)
    .filter((part) => /\bkind"?: *"?Secret\b/.test(part) && /\b(stringData|data)"?:/.test(part))
    .map((part) => /metadata"?:[^]{0,2000}?\bname"?: *["']?([^\s"',}]+)/.exec(part));

  return [...created, ...written].flatMap((match) => match?.[1] ?? []);
}

/** Helm records each release in a Secret of its own, which the user didn't write. */
export const isHelmRecord = (secret: string): boolean => secret.startsWith('sh.helm.release.v1.');

export interface Credentials {
  /** The names of the Secrets that the texts create. */
  readonly secrets: readonly string[];
  /** The files whose names say that they hold credentials. */
  readonly files: readonly string[];
  /** `place` is the name of the first text that has the value. */
  readonly values: readonly (CredentialValue & { readonly place: string | undefined })[];
}

/** Looks for credentials by common names and formats. */
export function findCredentials(texts: readonly NamedText[]): Credentials {
  const secrets = texts.flatMap(({ text }) => secretsIn(text));
  const values = new Map<string, Credentials['values'][number]>();
  for (const { name: place, text } of texts)
    for (const found of findCredentialValues(text)) {
      const key = `${found.name} ${found.value}`;
      if (!values.has(key)) values.set(key, { ...found, place });
    }

  return {
    secrets: [...new Set(secrets)].filter((name) => !isHelmRecord(name)),
    files: [...new Set(texts.flatMap(({ name = '' }) => (isPrivateName(name) ? name : [])))],
    values: [...values.values()],
  };
}

/** Converts files, keyed by name, to the texts that `findCredentials` takes. */
export const textsOfFiles = (files: Readonly<Record<string, string>>): readonly NamedText[] =>
  Object.entries(files).map(([name, text]) => ({ name, text }));
