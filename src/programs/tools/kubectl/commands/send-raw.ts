// The --raw form of create, replace and delete: sends one file to a URI.
import { parseYaml } from '#lang/yaml/parse-yaml.ts';
import type { Task } from '#kernel/task.ts';
import type { Kubectl } from '../kubectl.ts';
import { InputError, usageError } from '../errors.ts';
import { readStdin, absolute } from '../manifest-files.ts';

/** `--raw URI -f FILE`: sends a file unchanged to any path on the server. */
export function* sendRaw(k: Kubectl, method: 'POST' | 'PUT' | 'DELETE', uri: string): Task<void> {
  const filenames = k.flags.list('filename');
  if (filenames.length !== 1)
    throw usageError(k.commandPath, '--raw can only use a single local file or stdin');

  const name = filenames[0] as string;
  const text = name === '-' ? yield* readStdin(k) : k.host.disk.readText(absolute(k, name));
  if (text === undefined) throw new InputError(`open ${name}: no such file or directory`);

  const body: unknown = yield* k.call(method, uri, { body: parseYaml(text) });
  k.out(typeof body === 'string' ? body : `${JSON.stringify(body)}\n`);
}
