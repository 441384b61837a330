// kubectl api-resources | api-versions | cluster-info | version | options | completion | plugin |
// kustomize
import type { Service } from '#api/generated/core-v1.ts';
import type { ListOf } from '#api/meta/object.ts';
import { omitEmpty } from '#lib/defined-fields.ts';
import { ascending } from '#lib/order.ts';
import { printYaml } from '#lang/yaml/print-yaml.ts';
import type { Command } from '../command.ts';
import { kustomizationOf } from '../manifest-files.ts';
import { clusterDumpCommand } from './cluster-dump.ts';
import { apiVersionOf } from '../discovery.ts';
import { CommandError, SilentExit, usageError } from '../errors.ts';
import { flag } from '#client/pflag.ts';
import { goJsonIndent } from '#lang/go/go-text.ts';
import { optionsText } from '../help.ts';
import { packageVersion } from '#images/releases.ts';
import { listPlugins } from '../plugins.ts';
import { kyaml } from '../printers/kyaml.ts';
import { TabWriter } from '../printers/tab-writer.ts';

export const apiResourcesCommand: Command = {
  name: 'api-resources',
  use: 'api-resources [flags] [options]',
  short: 'List the resource types that the server supports',
  flags: [
    flag.string('api-group', 'Only those of this API group.'),
    flag.bool('cached', 'Use the list that was fetched earlier, if there is one.'),
    flag.strings('categories', 'Only those in these categories.'),
    flag.bool('namespaced', 'Only namespaced types. With false, only cluster-scoped ones.', {
      value: 'true',
    }),
    flag.bool('no-headers', 'Leave out the header line.'),
    flag.string('output', 'How to print: json, yaml, name or wide.', { short: 'o' }),
    flag.string('sort-by', 'Sort by name or by kind.'),
    flag.strings('verbs', 'Only those that allow these verbs.'),
  ],
  *run(k, flags) {
    if (flags.args.length > 0)
      throw usageError('kubectl api-resources', `unexpected arguments: [${flags.args.join(' ')}]`);

    const output = flags.string('output');
    if (!['', 'wide', 'name', 'json', 'yaml', 'kyaml'].includes(output))
      throw new CommandError(
        `unable to match a printer suitable for the output format ${JSON.stringify(output)}, allowed formats are: json,kyaml,name,wide,yaml`,
      );

    const sort = flags.string('sort-by');
    if (sort !== '' && sort !== 'name' && sort !== 'kind')
      throw new CommandError(`--sort-by accepts only name or kind`);

    const resources = yield* k.discovery.resources(!flags.bool('cached'));
    const rows = resources.filter((each, index) => {
      // Only the preferred version of a group's resource is listed.
      if (
        resources.findIndex(
          (other) => other.group === each.group && other.resource === each.resource,
        ) !== index
      )
        return false;
      if (each.verbs.length === 0) return false;
      if (flags.changed('api-group') && each.group !== flags.string('api-group')) return false;
      if (flags.changed('namespaced') && each.namespaced !== flags.bool('namespaced')) return false;
      if (!flags.list('verbs').every((verb) => each.verbs.includes(verb))) return false;
      return flags.list('categories').every((category) => each.categories.includes(category));
    });
    const ordered = [...rows].sort((a, b) => {
      if (sort === 'kind') return ascending(a.kind, b.kind);
      if (sort !== 'name' && a.group !== b.group) return ascending(a.group, b.group);
      return ascending(a.resource, b.resource);
    });

    if (output === 'name') {
      for (const each of ordered)
        k.line(each.group === '' ? each.resource : `${each.resource}.${each.group}`);
      return;
    }

    if (output !== '' && output !== 'wide') {
      const list = {
        kind: 'APIResourceList',
        apiVersion: 'v1',
        groupVersion: '',
        resources: ordered.map((each) => ({
          name: each.resource,
          singularName: each.singular,
          namespaced: each.namespaced,
          ...omitEmpty({ group: each.group }),
          version: each.version,
          kind: each.kind,
          verbs: [...each.verbs].sort(),
          ...omitEmpty({ shortNames: each.shortNames, categories: each.categories }),
        })),
      };
      if (output === 'json') k.out(`${goJsonIndent(list, false)}\n`);
      else if (output === 'kyaml') k.out(`---\n${kyaml(list, '')}\n`);
      else k.out(printYaml(list));
      return;
    }

    const writer = new TabWriter({ minWidth: 6, padding: 3 });
    if (!flags.bool('no-headers'))
      writer.write(
        `NAME\tSHORTNAMES\tAPIVERSION\tNAMESPACED\tKIND${output === 'wide' ? '\tVERBS\tCATEGORIES' : ''}\n`,
      );
    for (const each of ordered) {
      const wideCells =
        output === 'wide'
          ? `\t${[...each.verbs].sort().join(',')}\t${each.categories.join(',')}`
          : '';
      writer.write(
        `${each.resource}\t${each.shortNames.join(',')}\t${apiVersionOf(each)}\t${each.namespaced}\t${each.kind}${wideCells}\n`,
      );
    }

    k.out(writer.flush());
  },
};

export const apiVersionsCommand: Command = {
  name: 'api-versions',
  use: 'api-versions',
  short: "List the server's API groups and their versions",
  *run(k, flags) {
    if (flags.args.length > 0)
      throw usageError('kubectl api-versions', `unexpected arguments: [${flags.args.join(' ')}]`);

    const versions = new Set((yield* k.discovery.resources(true)).map(apiVersionOf));
    for (const version of [...versions].sort()) k.line(version);
  },
};

export const clusterInfoCommand: Command = {
  name: 'cluster-info',
  use: 'cluster-info [flags] [options]',
  short: 'Show the addresses of the control plane and its services',
  commands: [clusterDumpCommand],
  *run(k) {
    k.line(`Kubernetes control plane is running at ${k.target.server}`);

    const services: ListOf<Service> = yield* k.call(
      'GET',
      '/api/v1/namespaces/kube-system/services',
      {
        query: { labelSelector: 'kubernetes.io/cluster-service=true' },
      },
    );

    for (const service of services.items ?? []) {
      const name = service.metadata.labels?.['kubernetes.io/name'] ?? service.metadata.name;
      const port = service.spec.ports?.[0];
      const suffix =
        port === undefined
          ? ''
          : `:${port.name === undefined || port.name === '' ? port.port : port.name}`;
      k.line(
        `${name} is running at ${k.target.server}/api/v1/namespaces/${service.metadata.namespace}/services/${service.metadata.name}${suffix}/proxy`,
      );
    }

    k.line("\nTo further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.");
  },
};

export const versionCommand: Command = {
  name: 'version',
  use: 'version [flags] [options]',
  short: 'Show the versions of kubectl and the server',
  flags: [
    flag.bool('client', 'Print only the client version.'),
    flag.string('output', 'How to print: json or yaml.', { short: 'o' }),
  ],
  *run(k, flags) {
    if (flags.args.length > 0) throw new CommandError(`extra arguments: [${flags.args.join(' ')}]`);

    const output = flags.string('output');
    if (output !== '' && output !== 'yaml' && output !== 'json')
      throw new CommandError(`--output must be 'yaml' or 'json'`);

    let server: { readonly gitVersion: string } | undefined;
    let failure: unknown;
    if (!flags.bool('client')) {
      try {
        server = yield* k.call('GET', '/version', { query: { timeout: '32s' } });
      } catch (error) {
        failure = error;
      }
    }

    const gitVersion = packageVersion(k.host.disk, 'kubectl');
    const [, major = '', minor = ''] = /^v(\d+)\.(\d+)/.exec(gitVersion) ?? [];
    const info = {
      clientVersion: {
        major,
        minor,
        gitVersion,
        gitTreeState: 'clean',
        compiler: 'gc',
        platform: 'linux/amd64',
      },
      kustomizeVersion: 'v5.8.1',
      ...(server === undefined ? {} : { serverVersion: server }),
    };

    if (output === 'json') k.line(goJsonIndent(info, false, '  '));
    else if (output === 'yaml') k.out(printYaml(info));
    else {
      k.line(`Client Version: ${gitVersion}`);
      k.line('Kustomize Version: v5.8.1');
      if (server !== undefined) k.line(`Server Version: ${server.gitVersion}`);
    }

    if (failure !== undefined) throw failure;
  },
};

export const optionsCommand: Command = {
  name: 'options',
  use: 'options',
  short: 'List the flags that every command takes',
  hidden: true,
  *run(k) {
    k.out(optionsText());
  },
};

export const completionCommand: Command = {
  name: 'completion',
  use: 'completion SHELL',
  short: 'Print a script for Tab completion in a shell',
  *run(k, flags) {
    if (flags.args.length === 0) throw usageError('kubectl completion', 'Shell not specified.');
    if (!['bash', 'zsh', 'fish', 'powershell'].includes(flags.args[0] as string))
      throw usageError('kubectl completion', `Unsupported shell type "${flags.args[0]}".`);
    k.line('# This terminal completes by itself: press Tab.');
  },
};

export const pluginCommand: Command = {
  name: 'plugin',
  use: 'plugin [flags] [options]',
  short: 'Work with programs that extend kubectl',
  commands: [
    {
      name: 'list',
      use: 'plugin list [options]',
      short: 'List the kubectl-* programs on your PATH',
      flags: [flag.bool('name-only', 'Print names without their folders.')],
      *run(k, flags) {
        const find = k.outside.plugins?.find ?? (() => []);
        const found = listPlugins(find, k.host.env['PATH'] ?? '', flags.bool('name-only'));
        for (const line of found.lines) k.line(line);
        for (const problem of found.problems) k.err(problem);
        if (found.failed) throw new SilentExit(1);
      },
    },
  ],
};

export const kustomizeCommand: Command = {
  name: 'kustomize',
  use: 'kustomize DIR [flags] [options]',
  short: 'Print the objects of a kustomization',
  *run(k, flags) {
    if (flags.args.length > 1) throw new CommandError('specify one path to kustomization.yaml');

    const objects = kustomizationOf(k, flags.args[0] ?? '.');
    k.out(objects.map(printYaml).join('---\n'));
  },
};
