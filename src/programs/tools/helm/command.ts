// A Helm command and its context: flags, output and access to the cluster.
import { goJson } from '#lang/go/go-text.ts';
import { printYaml } from '#lang/yaml/print-yaml.ts';
import { readKubeconfig, type Kubeconfig } from '#client/kubeconfig.ts';
import type { Host } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { flag, type FlagSpec, type ParsedFlags } from '#client/pflag.ts';
import { HelmError } from './errors.ts';
import { absolute } from './files.ts';
import { Cluster } from './release/cluster.ts';

export interface Command {
  /**
   * The name and arguments, as in `rollback RELEASE [REVISION]`. This determines how many arguments
   * the command takes.
   */
  readonly use: string;
  readonly aliases?: readonly string[];
  readonly about: string;
  readonly flags?: readonly FlagSpec[];
  readonly commands?: readonly Command[];
  run?(helm: Helm, ...args: string[]): Task<void> | void;
}

export const globalFlags = [
  flag.string('namespace', 'the namespace of the release', { short: 'n' }),
  flag.string('kubeconfig', 'the kubeconfig file'),
  flag.string('kube-context', 'the context of the kubeconfig'),
  flag.bool('debug', 'print more'),
  flag.bool('help', 'print this help', { short: 'h' }),
];

export const outputFlag = flag.string('output', 'table, json or yaml', {
  short: 'o',
  value: 'table',
});

/** Pads each cell to its column's width. */
export function columns(rows: readonly (readonly string[])[], separator = '\t'): string {
  const widths =
    rows[0]?.map((_, at) => Math.max(...rows.map((row) => row[at]?.length ?? 0))) ?? [];

  return rows
    .map((row) => `${row.map((cell, at) => cell.padEnd(widths[at] ?? 0)).join(separator)}\n`)
    .join('');
}

export class Helm {
  readonly host: Host;
  readonly flags: ParsedFlags;

  constructor(host: Host, flags: ParsedFlags) {
    this.host = host;
    this.flags = flags;
  }

  write(text: string): void {
    this.host.output.write(text);
  }
  line(text: string): void {
    this.write(`${text}\n`);
  }

  get isTable(): boolean {
    return ['', 'table'].includes(this.flags.string('output'));
  }

  /** Prints `data` if `--output` specifies JSON or YAML, and `text` otherwise. */
  print(data: unknown, text: string): void {
    if (this.isTable) this.write(text);
    else this.write(this.flags.string('output') === 'json' ? `${goJson(data)}\n` : printYaml(data));
  }

  /** The headings are the keys in uppercase. */
  printTable<K extends string>(
    keys: readonly K[],
    rows: readonly Readonly<Record<K, string | number>>[],
  ): void {
    const headings = keys.map((key) => key.replace('_', ' ').toUpperCase());
    this.print(
      rows,
      columns([headings, ...rows.map((row) => keys.map((key) => String(row[key])))]),
    );
  }

  readFile(path: string): string {
    const text = this.host.disk.readText(absolute(this.host, path));
    if (text === undefined) throw new HelmError(`open ${path}: no such file or directory`);
    return text;
  }

  /**
   * Reads the first of the listed files that exists. If none does, the server is localhost:8080.
   */
  private kubeconfig(): Kubeconfig {
    const { host, flags } = this;
    const named =
      flags.string('kubeconfig') ||
      host.env['KUBECONFIG'] ||
      `${host.env['HOME'] ?? '/root'}/.kube/config`;
    const path =
      named
        .split(':')
        .map((each) => absolute(host, each))
        .find((each) => host.disk.exists(each)) ?? '';

    try {
      return readKubeconfig(
        host.disk.readText(path) ?? '',
        (file) => host.disk.readText(file),
        path,
        flags.string('kube-context') || undefined,
      );
    } catch (error) {
      throw new HelmError(`kubernetes cluster unreachable: ${(error as Error).message}`);
    }
  }

  get namespace(): string {
    return (
      this.flags.string('namespace') ||
      this.host.env['HELM_NAMESPACE'] ||
      this.kubeconfig().namespace
    );
  }

  connect(): Task<Cluster> {
    return Cluster.connect(this.host, this.kubeconfig(), this.namespace);
  }
}
