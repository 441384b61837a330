// kubectl config: the kubeconfig file.
import { encodeBase64 } from '#lib/base64.ts';
import { type Command, outputFlags } from '../../command.ts';
import { CommandError, InputError, ManyErrors, SilentExit, usageError } from '../../errors.ts';
import { flag } from '#client/pflag.ts';
import { printYaml } from '#lang/yaml/print-yaml.ts';
import {
  canonical,
  entryOf,
  folderOf,
  type KubeconfigFile,
  namesOf,
  readKubeconfig,
  entriesOf,
  type Fields,
} from '../../kubeconfig.ts';
import { helpText } from '../../help.ts';
import type { Kubectl } from '../../kubectl.ts';
import { goJsonIndent } from '#lang/go/go-text.ts';
import { objectPrinter } from '../../printers/print-object.ts';
import { TabWriter, tableOptions } from '../../printers/tab-writer.ts';
import { read, current, write, checkArgs } from './config-file.ts';
import { withProperty } from './properties.ts';
import { setContext, setCluster, setCredentials } from './set-entries.ts';

function redact(document: Fields, raw: boolean): Fields {
  if (raw) return document;

  const hide = (fields: object): Fields => {
    const result: Record<string, unknown> = { ...fields };
    for (const key of ['client-certificate-data', 'client-key-data', 'certificate-authority-data'])
      if (result[key] !== undefined) result[key] = 'DATA+OMITTED';
    for (const key of ['token', 'password'])
      if (result[key] !== undefined) result[key] = 'REDACTED';
    return result;
  };

  return {
    ...document,
    clusters: entriesOf(document, 'clusters').map((each) => ({
      ...each,
      cluster: hide(each['cluster'] ?? {}),
    })),
    users: entriesOf(document, 'users').map((each) => ({
      ...each,
      user: hide(each['user'] ?? {}),
    })),
  };
}

const view: Command = {
  name: 'view',
  use: 'config view [flags] [options]',
  short: 'Print the kubeconfig',
  flags: [
    ...outputFlags,
    flag.bool('flatten', 'Embed the files that the kubeconfig refers to.'),
    flag.bool('merge', 'Combine all files of KUBECONFIG.', { value: 'true' }),
    flag.bool('minify', 'Only the current context, with its cluster and user.'),
    flag.bool('raw', 'Show keys and tokens too.'),
  ],
  *run(k, flags) {
    if (flags.args.length > 0)
      throw usageError('kubectl config view', `unexpected arguments: [${flags.args.join(' ')}]`);

    const file = readKubeconfig(k.host, k.flags, true);
    if (!flags.bool('merge') && !file.explicit)
      throw new CommandError('if merge==false a precise file must be specified');

    let document: Fields = file.document;
    if (flags.bool('minify')) {
      const name = flags.string('context') || current(document);
      const context = entryOf(document, 'contexts', name);
      if (context === undefined)
        throw new CommandError(
          name === ''
            ? 'current-context must exist in order to minify'
            : `cannot locate context ${name}`,
        );

      const only = (list: 'clusters' | 'users', what: 'cluster' | 'user'): Fields[] => {
        const wanted = context[what] ?? '';
        if (wanted !== '' && entryOf(document, list, String(wanted)) === undefined)
          throw new CommandError(`cannot locate ${what} ${String(wanted)}`);
        return entriesOf(document, list).filter((each) => each['name'] === wanted);
      };

      document = {
        ...document,
        'current-context': name,
        contexts: entriesOf(document, 'contexts').filter((each) => each['name'] === name),
        clusters: only('clusters', 'cluster'),
        users: only('users', 'user'),
      };
    }

    const shown = canonical(
      flags.bool('flatten') ? flattened(k, file, document) : redact(document, flags.bool('raw')),
    );
    const printer = objectPrinter(k);
    if (flags.string('output') === 'json') k.out(`${goJsonIndent(shown, false)}\n`);
    else if (printer === undefined) k.out(printYaml(shown));
    else k.out(printer(shown));
  },
};

/** Embeds the files that entries refer to. */
function flattened(k: Kubectl, file: KubeconfigFile, document: Fields): Fields {
  const inline = (list: 'clusters' | 'users', inner: 'cluster' | 'user'): Fields[] =>
    entriesOf(document, list).map((entry) => {
      const fields: Record<string, unknown> = { ...(entry[inner] as Fields | undefined) };
      for (const field of ['certificate-authority', 'client-certificate', 'client-key']) {
        const path = String(fields[field] ?? '');
        if (path === '') continue;
        if ((fields[`${field}-data`] ?? '') !== '')
          throw new CommandError(`cannot have values for both path and data: ${path}`);

        const full = path.startsWith('/')
          ? path
          : folderOf(file, list, String(entry['name'])) + path;
        const content = k.host.disk.readText(full);
        if (content === undefined) throw new InputError(`open ${full}: no such file or directory`);
        fields[`${field}-data`] = encodeBase64(content);
        delete fields[field];
      }

      return { ...entry, [inner]: fields };
    });

  return { ...document, clusters: inline('clusters', 'cluster'), users: inline('users', 'user') };
}

const currentContext: Command = {
  name: 'current-context',
  use: 'config current-context [flags] [options]',
  short: 'Print the name of the context in use',
  *run(k) {
    const name = current(read(k));
    if (name === '') throw new CommandError('current-context is not set');
    k.line(name);
  },
};

const useContext: Command = {
  name: 'use-context',
  aliases: ['use'],
  use: 'config use-context CONTEXT_NAME [options]',
  short: 'Switch to another context',
  *run(k, flags) {
    checkArgs(k, useContext, flags.args.length === 1);

    const name = flags.args[0] as string;
    const document = read(k);
    if (name === '') throw new CommandError('empty context names are not allowed');
    if (entryOf(document, 'contexts', name) === undefined)
      throw new CommandError(`no context exists with the name: ${JSON.stringify(name)}`);
    write(k, (before) => ({ ...before, 'current-context': name }));
    k.line(`Switched to context ${JSON.stringify(name)}.`);
  },
};

const getContexts: Command = {
  name: 'get-contexts',
  use: 'config get-contexts [(-o|--output=)name)] [options]',
  short: 'List the contexts',
  flags: [
    flag.bool('no-headers', 'Leave out the header line.'),
    flag.string('output', 'With "name", print only the names.', { short: 'o' }),
  ],
  *run(k, flags) {
    const document = read(k);
    const output = flags.string('output');
    if (output !== '' && output !== 'name')
      throw new CommandError(
        `--output ${output} is not available in kubectl config get-contexts; resetting to default output format`,
      );

    const names = (flags.args.length > 0 ? [...flags.args] : namesOf(document, 'contexts')).sort();
    const writer = new TabWriter(tableOptions);
    if (output === '' && !flags.bool('no-headers'))
      writer.write('CURRENT\tNAME\tCLUSTER\tAUTHINFO\tNAMESPACE\n');

    const missing: CommandError[] = [];
    for (const name of names) {
      const context = entryOf(document, 'contexts', name);
      if (context === undefined) {
        missing.push(new CommandError(`context ${name} not found`));
        continue;
      }

      writer.write(
        output === 'name'
          ? `${name}\n`
          : `${name === current(document) ? '*' : ''}\t${name}\t${context['cluster'] ?? ''}\t${context['user'] ?? ''}\t${context['namespace'] ?? ''}\n`,
      );
    }

    k.out(writer.flush());
    if (missing.length > 0) throw new ManyErrors(missing);
  },
};

function lister(name: string, list: 'clusters' | 'users', short: string): Command {
  return {
    name,
    use: `config ${name} [flags] [options]`,
    short,
    *run(k) {
      k.line('NAME');
      for (const each of namesOf(read(k), list).sort()) k.line(each);
    },
  };
}

function deleter(
  name: string,
  list: 'clusters' | 'users' | 'contexts',
  what: string,
  short: string,
): Command {
  return {
    name,
    use: `config ${name} NAME [options]`,
    short,
    *run(k, flags) {
      const target = flags.args[0];
      if (target === undefined || flags.args.length !== 1) {
        if (list === 'users')
          throw usageError(`kubectl config ${name}`, 'user to delete is required');
        k.out(helpText(deleter(name, list, what, short), k.commandPath));
        throw new SilentExit(0);
      }

      const file = readKubeconfig(k.host, k.flags);
      if (entryOf(file.document, list, target) === undefined)
        throw new CommandError(`cannot delete ${what} ${target}, not in ${file.path}`);
      if (list === 'contexts' && current(file.document) === target)
        k.err(
          'warning: this removed your active context, use "kubectl config use-context" to select a different one',
        );
      write(k, (document) => ({
        ...document,
        [list]: entriesOf(document, list).filter((each) => each['name'] !== target),
      }));
      k.line(`deleted ${what} ${target} from ${file.path}`);
    },
  };
}

const renameContext: Command = {
  name: 'rename-context',
  use: 'config rename-context CONTEXT_NAME NEW_NAME [options]',
  short: 'Rename a context',
  *run(k, flags) {
    checkArgs(k, renameContext, flags.args.length === 2);

    const [from = '', to = ''] = flags.args;
    if (to === '') throw new CommandError('You must specify a new non-empty context name');

    const document = read(k);
    if (entryOf(document, 'contexts', from) === undefined)
      throw new CommandError(
        `cannot rename the context ${JSON.stringify(from)}, it's not in ${readKubeconfig(k.host, k.flags).path}`,
      );
    if (entryOf(document, 'contexts', to) !== undefined)
      throw new CommandError(
        `cannot rename the context ${JSON.stringify(from)}, the context ${JSON.stringify(to)} already exists in ${readKubeconfig(k.host, k.flags).path}`,
      );
    write(k, (before) => ({
      ...before,
      contexts: entriesOf(before, 'contexts').map((each) =>
        each['name'] === from ? { ...each, name: to } : each,
      ),
      'current-context': current(before) === from ? to : before['current-context'],
    }));
    k.line(`Context ${JSON.stringify(from)} renamed to ${JSON.stringify(to)}.`);
  },
};

const set: Command = {
  name: 'set',
  use: 'config set PROPERTY_NAME PROPERTY_VALUE [options]',
  short: 'Set one value by its path',
  flags: [
    flag.bool(
      'set-raw-bytes',
      'When writing binary data, take the value as it is instead of as base64.',
    ),
  ],
  *run(k, flags) {
    checkArgs(k, set, flags.args.length === 2);

    const [property = '', value = ''] = flags.args;
    if (value === '') throw new CommandError('you cannot use set to unset a property');
    if (property === '') throw new CommandError('you must specify a property');
    write(k, (before) => withProperty(before, property, value, flags.bool('set-raw-bytes')));
    k.line(`Property ${JSON.stringify(property)} set.`);
  },
};
const unset: Command = {
  name: 'unset',
  use: 'config unset PROPERTY_NAME [options]',
  short: 'Remove one value by its path',
  *run(k, flags) {
    checkArgs(k, unset, flags.args.length === 1);

    const [property = ''] = flags.args;
    if (property === '') throw new CommandError('you must specify a property');
    write(k, (before) => withProperty(before, property, undefined, true));
    k.line(`Property ${JSON.stringify(property)} unset.`);
  },
};

export const configCommand: Command = {
  name: 'config',
  use: 'config SUBCOMMAND [options]',
  short: 'Read and change the kubeconfig',
  long: 'Read and change the kubeconfig. It has clusters, users, and contexts, each of which pairs a cluster with a user.',
  commands: [
    currentContext,
    deleter('delete-cluster', 'clusters', 'cluster', 'Remove a cluster'),
    deleter('delete-context', 'contexts', 'context', 'Remove a context'),
    deleter('delete-user', 'users', 'user', 'Remove a user'),
    lister('get-clusters', 'clusters', 'List the clusters'),
    getContexts,
    lister('get-users', 'users', 'List the users'),
    renameContext,
    set,
    setCluster,
    setContext,
    setCredentials,
    unset,
    useContext,
    view,
  ],
};
