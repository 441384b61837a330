// kubectl config set-context, set-cluster and set-credentials.
import { encodeBase64 } from '#lib/base64.ts';
import type { Command } from '../../command.ts';
import { CommandError } from '../../errors.ts';
import { flag } from '#client/pflag.ts';
import { helpText } from '../../help.ts';
import {
  entryOf,
  folderOf,
  readKubeconfig,
  type ExecPlugin,
  type Fields,
} from '../../kubeconfig.ts';
import type { Kubectl } from '../../kubectl.ts';
import { absolute } from '../../manifest-files.ts';
import { read, current, write, checkArgs, existing, withEntry } from './config-file.ts';

export const setContext: Command = {
  name: 'set-context',
  use: 'config set-context [NAME | --current] [--cluster=cluster_nickname] [--user=user_nickname] [--namespace=namespace] [options]',
  short: 'Add or change a context',
  flags: [
    flag.string('cluster', "The context's cluster."),
    flag.bool('current', 'Change the context in use.'),
    flag.string('namespace', "The context's namespace.", { short: 'n' }),
    flag.string('user', "The context's user."),
  ],
  *run(k, flags) {
    const document = read(k);
    checkArgs(k, setContext, flags.args.length <= 1);
    if (flags.bool('current') && (flags.args[0] ?? '') !== '')
      throw new CommandError('you cannot specify both a context name and --current');

    const name = flags.bool('current') ? current(document) : flags.args[0];
    if (name === undefined || (name === '' && !flags.bool('current')))
      throw new CommandError('you must specify a non-empty context name or --current');
    if (name === '') throw new CommandError('no current context is set');

    const existed = entryOf(document, 'contexts', name) !== undefined;
    const changes: Record<string, unknown> = {};
    for (const field of ['cluster', 'user', 'namespace'])
      if (flags.changed(field)) changes[field] = flags.string(field);
    write(k, (before) => withEntry(before, 'contexts', 'context', name, changes));
    k.line(
      existed
        ? `Context ${JSON.stringify(name)} modified.`
        : `Context ${JSON.stringify(name)} created.`,
    );
  },
};

export const setCluster: Command = {
  name: 'set-cluster',
  use: 'config set-cluster NAME [--server=server] [--certificate-authority=path/to/certificate/authority] [--insecure-skip-tls-verify=true] [--tls-server-name=example.com] [options]',
  short: 'Add or change a cluster',
  flags: [
    flag.string(
      'certificate-authority',
      "The file of the authority that signed the cluster's certificate.",
    ),
    flag.bool('embed-certs', 'Store the contents of the files, not their paths.'),
    flag.bool('insecure-skip-tls-verify', "Do not check the cluster's certificate."),
    flag.string('proxy-url', 'Reach the cluster through this proxy.'),
    flag.string('server', "The cluster's URL.", { short: 's' }),
    flag.string('tls-server-name', "The name to expect in the cluster's certificate."),
  ],
  *run(k, flags) {
    checkArgs(k, setCluster, flags.args.length === 1);

    const name = flags.args[0] as string;
    if (name === '') throw new CommandError('you must specify a non-empty cluster name');

    const insecure = flags.bool('insecure-skip-tls-verify');
    if (insecure && flags.string('certificate-authority') !== '')
      throw new CommandError(
        'you cannot specify a certificate authority and insecure mode at the same time',
      );
    if (flags.bool('embed-certs') && existing(k, 'certificate-authority') === '')
      throw new CommandError('you must specify a --certificate-authority to embed');

    const changes: Record<string, unknown> = {};
    // A new server clears tls-server-name, unless that is given too.
    if (flags.changed('server')) changes['tls-server-name'] = undefined;
    for (const field of ['server', 'tls-server-name', 'proxy-url'])
      if (flags.changed(field)) changes[field] = flags.string(field);
    if (flags.changed('insecure-skip-tls-verify')) changes['insecure-skip-tls-verify'] = insecure;
    if (insecure)
      changes['certificate-authority'] = changes['certificate-authority-data'] = undefined;
    if (flags.changed('certificate-authority')) {
      embed(k, changes, 'certificate-authority', 'clusters', name);
      if (flags.string('certificate-authority') !== '')
        changes['insecure-skip-tls-verify'] = undefined;
    }

    write(k, (before) => withEntry(before, 'clusters', 'cluster', name, changes));
    k.line(`Cluster ${JSON.stringify(name)} set.`);
  },
};

function embed(
  k: Kubectl,
  changes: Record<string, unknown>,
  field: string,
  list: 'clusters' | 'users',
  name: string,
): void {
  const path = k.flags.string(field);
  if (k.flags.bool('embed-certs')) {
    changes[`${field}-data`] = encodeBase64(k.host.disk.readText(absolute(k, path)) ?? '');
    changes[field] = undefined;
    return;
  }

  // Store the path relative to the kubeconfig if it is under that file's folder.
  const full = absolute(k, path);
  const origin = folderOf(readKubeconfig(k.host, k.flags, true), list, name);
  const folder = absolute(k, origin || '.').replace(/\/?$/, '/');
  changes[field] = full.startsWith(folder) ? full.slice(folder.length) : full;
  changes[`${field}-data`] = undefined;
}

export const setCredentials: Command = {
  name: 'set-credentials',
  use: 'config set-credentials NAME [--client-certificate=path/to/certfile] [--client-key=path/to/keyfile] [--token=bearer_token] [--username=basic_user] [--password=basic_password] [--auth-provider=provider_name] [--auth-provider-arg=key=value] [--exec-command=exec_command] [--exec-api-version=exec_api_version] [--exec-arg=arg] [--exec-env=key=value] [options]',
  short: 'Add or change a user',
  flags: [
    ...['client-certificate', 'client-key'].map((name) =>
      flag.string(name, `The file of the user's ${name}.`),
    ),
    ...[
      'token',
      'username',
      'password',
      'auth-provider',
      'exec-command',
      'exec-api-version',
      'exec-interactive-mode',
    ].map((name) => flag.string(name, `The user's ${name}.`)),
    flag.bool('embed-certs', 'Store the contents of the files, not their paths.'),
    flag.bool('exec-provide-cluster-info', 'Whether the exec plugin is told about the cluster'),
    flag.strings('auth-provider-arg', 'A setting of the auth provider, as key=value.'),
    flag.strings('exec-arg', 'An argument of the exec plugin. May be repeated.'),
    flag.array('exec-env', 'A variable for the exec plugin, as NAME=value.'),
  ],
  *run(k, flags) {
    if (flags.args.length !== 1) {
      k.out(helpText(setCredentials, k.commandPath));
      throw new CommandError(`unexpected args: [${flags.args.join(' ')}]`);
    }

    const name = flags.args[0] as string;
    const providerArgs = pairs(flags.list('auth-provider-arg'), 'auth-provider-arg');
    const env = pairs(flags.list('exec-env'), 'exec-env');
    if (name === '') throw new CommandError('you must specify a non-empty user name');

    const basic = flags.string('username') !== '' || flags.string('password') !== '';
    if (flags.string('token') !== '' && basic)
      throw new CommandError(
        'you cannot specify more than one authentication method at the same time: --token, --username/--password',
      );
    if (
      flags.bool('embed-certs') &&
      existing(k, 'client-certificate') === '' &&
      existing(k, 'client-key') === ''
    )
      throw new CommandError('you must specify a --client-certificate or --client-key to embed');
    if (flags.bool('embed-certs')) existing(k, 'client-key');
    if (
      flags.changed('exec-interactive-mode') &&
      !['IfAvailable', 'Always', 'Never'].includes(flags.string('exec-interactive-mode'))
    )
      throw new CommandError(
        'invalid interactive mode type, can be only IfAvailable, Never, Always',
      );

    const before = entryOf(read(k), 'users', name) ?? {};
    const changes: Record<string, unknown> = {};
    for (const field of ['token', 'username', 'password'])
      if (flags.changed(field)) changes[field] = flags.string(field);
    for (const field of ['client-certificate', 'client-key'])
      if (flags.changed(field)) embed(k, changes, field, 'users', name);
    // A token replaces username and password, and vice versa.
    if (flags.string('token') !== '') changes['username'] = changes['password'] = undefined;
    if (basic) changes['token'] = undefined;

    let provider = before['auth-provider'] as
      | { readonly name: string; readonly config?: Fields }
      | undefined;
    if (flags.changed('auth-provider') && provider?.name !== flags.string('auth-provider'))
      provider = { name: flags.string('auth-provider') };
    if (provider !== undefined) {
      const config = { ...provider.config, ...Object.fromEntries(providerArgs.set) };
      for (const key of providerArgs.gone) delete config[key];
      changes['auth-provider'] = {
        ...provider,
        config: Object.keys(config).length > 0 ? config : null,
      };
    }

    let exec = before['exec'] as ExecPlugin | undefined;
    if (flags.changed('exec-command'))
      exec = {
        env: null,
        provideClusterInfo: false,
        ...exec,
        command: flags.string('exec-command'),
        args: null,
      };
    if (exec !== undefined) {
      if (flags.changed('exec-api-version'))
        exec = { ...exec, apiVersion: flags.string('exec-api-version') };
      if (flags.list('exec-arg').length > 0) exec = { ...exec, args: [...flags.list('exec-arg')] };
      if (flags.changed('exec-interactive-mode'))
        exec = { ...exec, interactiveMode: flags.string('exec-interactive-mode') };
      if (flags.changed('exec-provide-cluster-info'))
        exec = { ...exec, provideClusterInfo: flags.bool('exec-provide-cluster-info') };

      const kept = (exec.env ?? [])
        .filter((each) => !env.gone.includes(each.name))
        .map((each) =>
          env.set.has(each.name) ? { ...each, value: env.set.get(each.name) } : each,
        );
      const added = [...env.set]
        .filter(([key]) => !kept.some((each) => each.name === key))
        .map(([key, value]) => ({ name: key, value }));
      changes['exec'] = {
        ...exec,
        env: kept.length + added.length > 0 ? [...kept, ...added] : null,
      };
    }

    write(k, (document) => withEntry(document, 'users', 'user', name, changes));
    k.line(`User ${JSON.stringify(name)} set.`);
  },
};

/** `key=value` sets, `key-` removes (cmdutil.ParsePairs). */
function pairs(
  words: readonly string[],
  what: string,
): { readonly set: Map<string, string>; readonly gone: string[] } {
  const set = new Map<string, string>();
  const gone: string[] = [];
  const wrong: string[] = [];
  for (const word of words) {
    const equals = word.indexOf('=');
    if (equals > 0) set.set(word.slice(0, equals), word.slice(equals + 1));
    else if (equals < 0 && word.endsWith('-') && word !== '-') gone.push(word.slice(0, -1));
    else wrong.push(word);
  }

  if (wrong.length > 0) throw new CommandError(`invalid ${what} format: ${wrong.join(', ')}`);
  return { set, gone };
}
