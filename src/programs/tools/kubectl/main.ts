// kubectl as a simulated program. bin/kubectl runs the same code in Node.
import { definedFields } from '#lib/defined-fields.ts';
import { runAttached } from '#client/attached.ts';
import { createApiClient } from '#client/rest-client.ts';
import type { ApiClient } from '#client/contract.ts';
import type { Host, Program } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { decodeCertificates, decodePrivateKey } from '#wire/security/tls-handshake.ts';
import { editText } from '#wire/editor.ts';
import { CommandError } from './errors.ts';
import type { Target } from './kubeconfig.ts';
import { runKubectl } from './run.ts';

/** Connects over the simulated network. */
function connectInWorld(host: Host, target: Target): ApiClient {
  const certificate =
    target.clientCertificate === undefined
      ? undefined
      : decodeCertificates(target.clientCertificate)[0];
  const privateKey =
    target.clientKey === undefined ? undefined : decodePrivateKey(target.clientKey);
  if (target.clientCertificate !== undefined && certificate === undefined)
    throw new CommandError('tls: failed to find any PEM data in certificate input');
  if (target.clientKey !== undefined && privateKey === undefined)
    throw new CommandError('tls: failed to find any PEM data in key input');

  const trust = target.insecure ? undefined : decodeCertificates(target.certificateAuthority ?? '');
  return createApiClient(host, {
    server: target.server,
    tls: definedFields({
      own:
        certificate === undefined || privateKey === undefined
          ? undefined
          : { certificate, privateKey },
      trust,
    }),
    ...definedFields({
      token: target.token,
      tokenFile: target.tokenFile,
      impersonate: target.impersonate,
    }),
    userAgent: target.userAgent,
  });
}

/** Commands that scripts use as a non-interactive editor. Any other editor opens as vi or nano. */
const scriptedEditor = /^(sed|cat|true|false)( |$)/;

function* editWithCommand(host: Host, command: string, text: string): Task<string | undefined> {
  const path = '/tmp/kubectl-edit.yaml';
  host.disk.write(path, text);

  const code = yield* runAttached(host, { program: 'sh', args: ['-c', `${command} ${path}`] });
  const edited = host.disk.readText(path);
  host.disk.remove(path);
  return code === 0 ? edited : undefined;
}

function findFiles({ disk }: Host, folder: string, prefix: string) {
  return disk.list(folder).flatMap((path) => {
    const name = path.slice(folder.replace(/\/$/, '').length + 1);
    if (!name.startsWith(prefix) || name.includes('/')) return [];
    return { name, executable: ((disk.attributes(path).mode ?? 0) & 0o111) !== 0 };
  });
}

export const kubectl: Program = {
  name: 'kubectl',
  *main(host, args) {
    return yield* runKubectl(host, args, connectInWorld, {
      plugins: {
        find: (folder, prefix) => findFiles(host, folder, prefix),
        run: (words) => runAttached(host, { program: 'sh', args: ['-c', '"$@"', 'sh', ...words] }),
      },
      edit: (text, { what, command }) =>
        scriptedEditor.test(command)
          ? editWithCommand(host, command, text)
          : editText(host, { what, text, keys: command.includes('nano') ? 'nano' : 'vi' }),
    });
  },
};
