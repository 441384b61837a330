// What the cluster's own components have said about themselves: the errors in their logs, and the
// settings and data that they started with.
import type { Pod } from '#api/generated/core-v1.ts';
import { saysNotSimulated } from '#lib/not-simulated.ts';
import type { BugReport, StderrReport, TraceEvent } from '#kernel/world.ts';
import type { FoundedReport } from '#programs/control-plane/etcd/events.ts';
import type { UnmountedPathsReport } from '#programs/node/containerd/events.ts';
import type { ClusterDnsReport } from '#programs/node/kubelet/events.ts';
import type { KubeadmEvent } from '#programs/tools/kubeadm/events.ts';
import type { KubectlAccessReport } from '#programs/tools/kubectl/events.ts';
import type { ClusterDns } from '#wire/dns/pod-dns.ts';
import type { TracedEvent } from '../record/describe-event.ts';
import { lastingPrograms } from './infrastructure.ts';
import { Logs, remember, type Timed } from '../record/logs.ts';

export interface LoggedError {
  readonly machine: string;
  /** The program that wrote it. For a static pod, that may be its kubelet. */
  readonly author: string;
  /** One line, without klog's header. A long one lacks its middle. */
  readonly text: string;
}

/** The facts at one moment. Times are virtual, and `program` is one of the `lastingPrograms`. */
export interface ComponentFacts {
  /** The latest error by or about the program since it or its machine last started. */
  lastErrorOf(machine: string, program: string): Timed<LoggedError> | undefined;
  /** The end of the log of its last run, if that was a container and failed. */
  lastFailureOf(
    machine: string,
    program: string,
  ): Timed<{ lastLines: readonly string[] }> | undefined;
  /** The paths in its flags that exist on the machine, but aren't mounted in its container. */
  unmountedPathsOf(machine: string, program: string): readonly string[];
  /** The directory that the running etcd found empty, if an earlier one on this machine had data. */
  emptiedDataDirOf(machine: string): string | undefined;
  /** The settings of the pod's kubelet when it created the pod's sandbox. */
  clusterDnsOf(pod: Pod): ClusterDns | undefined;
  /** Whether the node controller has found so many nodes lost that it taints no more, or fewer. */
  readonly holdsBackEvictions: boolean;
  /** The errors that components are still repeating, although nothing is starting or recovering. */
  readonly repeatedErrors: readonly LoggedError[];
  /** The machines whose latest kubectl command couldn't connect, was denied, or got a server error. */
  readonly refusals: readonly Timed<LoggedError>[];
  /** The latest error with which an API server answered a request that it couldn't store. */
  readonly storageError: Timed<{ readonly text: string }> | undefined;
  /** The latest JavaScript error in any program, if it's recent. */
  readonly bug: LoggedError | undefined;
}

export const noComponentFacts: ComponentFacts = {
  lastErrorOf: () => undefined,
  lastFailureOf: () => undefined,
  unmountedPathsOf: () => [],
  emptiedDataDirOf: () => undefined,
  clusterDnsOf: () => undefined,
  holdsBackEvictions: false,
  repeatedErrors: [],
  refusals: [],
  storageError: undefined,
  bug: undefined,
};

type Report =
  | BugReport
  | StderrReport
  | FoundedReport
  | UnmountedPathsReport
  | ClusterDnsReport
  | KubectlAccessReport;

/** An error is repeated if it has recurred for this long. */
const repeatedMs = 30_000;
/** It's over after this long a pause. The slowest loop, the kubelet's file check, takes 20 s. */
const pauseMs = 25_000;
/** Of a run of equal errors, one is kept in this time. */
const sampleMs = 1000;
/** A program that gives up exits this soon after its error. */
const lastWordsMs = 5000;
const refusalMs = 300_000;
/** Longer than the longest restart backoff, so that a crash loop stays explained. */
const bugMs = 600_000;
const maxLineLength = 300;

/** After one of these events, earlier errors say nothing about the cluster as it is now. */
const recoveries = new Set([
  'apiserver.ready',
  'fault.removed',
  'machine.clock',
  'machine.on',
  'process.thawed',
]);

const klogHeader = /^([IWEF])\d{4} [\d:.]+ +\d+ \S+\] /;
const errorWords = /\berr(or)?\b|fail|fatal|unable|cannot|invalid|mismatch|rejected|exiting/i;

function isError(line: string): boolean {
  const level = klogHeader.exec(line)?.[1];
  if (level !== undefined) return level === 'E' || level === 'F';
  return errorWords.test(line) && !line.includes('"level":"info"') && !saysNotSimulated(line);
}

/** The component that an error is about. Undefined if it's about one of the cluster's objects. */
function subjectOf(author: string, line: string): string | undefined {
  const staticPod =
    /(?:\/manifests\/|pod="kube-system\/)(etcd|kube-(?:apiserver|controller-manager|scheduler))\b/;
  const program = author === 'kubelet' ? staticPod.exec(line)?.[1] : undefined;
  if (program === undefined) return / (pod|key)="/.test(line) ? undefined : author;

  // A backoff has no reason of its own, and would hide the error before it.
  return /with \w+BackOff"/.test(line) ? undefined : program;
}

/** Go wraps an error from the outside in, so the end of a long line has the reason. */
function shorten(line: string): string {
  const text = line.replace(/ pod="\S+" podUID="\S+"$/, '');
  const half = maxLineLength / 2;
  return text.length > maxLineLength ? `${text.slice(0, half)} … ${text.slice(-half)}` : text;
}

/** Ignores ports, times and counts, which differ between attempts. */
const isSameError = (one: LoggedError, other: LoggedError): boolean =>
  one.text.replace(/\d+/g, '') === other.text.replace(/\d+/g, '');

/** Pass every event to `see`, and the components' reports to `seeReport`, in order. */
export class ComponentLog {
  /** These three are keyed by `<machine>/<program>`. An error without text marks a start. */
  private readonly errors = new Logs<LoggedError>(200);
  private readonly lastRuns = new Logs<{ readonly lastLines: readonly string[] }>(16);
  private readonly unmounted = new Logs<{ readonly paths: readonly string[] }>(16);
  /** These are keyed by machine. */
  private readonly emptied = new Logs<{ readonly dataDir?: string }>(16);
  private readonly access = new Logs<LoggedError>(64);
  private readonly kubeletDns = new Map<string, ClusterDns>();
  private readonly machinesWithEtcdData = new Set<string>();
  /** Keyed by the pod's uid. */
  private readonly podDns = new Map<string, ClusterDns | undefined>();
  private readonly zones = new Logs<{ readonly state: string }>(64);
  private readonly storageErrors = new Logs<{ readonly text: string }>(400);
  private readonly bugs = new Logs<LoggedError>(400);
  private readonly recoveries = new Logs<object>(400);

  see({ machine, process, atMs, data: traced }: TraceEvent): void {
    const data = traced as TracedEvent | KubeadmEvent;
    if (recoveries.has(data.type)) this.recoveries.add('', atMs, {});

    switch (data.type) {
      case 'process.started':
        if (!lastingPrograms.has(data.name)) return;
        this.recoveries.add('', atMs, {});
        this.errors.add(`${machine}/${data.name}`, atMs, { machine, author: data.name, text: '' });
        if (data.name === 'etcd') this.emptied.add(machine, atMs, {});
        return;
      case 'machine.on':
        // A program that doesn't start with its machine has logged nothing about that.
        for (const author of lastingPrograms)
          if (this.errors.latest(`${machine}/${author}`)?.text)
            this.errors.add(`${machine}/${author}`, atMs, { machine, author, text: '' });
        return;
      case 'containerd.exited':
        if (lastingPrograms.has(data.name)) this.seeExit(`${machine}/${data.name}`, atMs, data);
        return;
      case 'containerd.sandbox':
        if (data.change === 'created')
          remember(this.podDns, data.podUid, this.kubeletDns.get(machine));
        return;
      case 'apiserver.refused': {
        const isDue = atMs - (this.storageErrors.latest('')?.atMs ?? -Infinity) >= sampleMs;
        if (data.stage === 'store' && data.code >= 500 && isDue)
          this.storageErrors.add('', atMs, { text: data.message });
        return;
      }
      case 'controller.zone-state':
        this.zones.add(data.zone, atMs, { state: data.state });
        return;
      case 'etcd.role':
        if (data.role === 'leader') this.recoveries.add('', atMs, {});
        return;
      case 'etcd.started':
        if (process === 'etcd') this.machinesWithEtcdData.add(machine);
        return;
      case 'kubeadm.phase':
        // `kubeadm reset` deletes the data on purpose.
        if (data.phase === 'cleanup-node') this.machinesWithEtcdData.delete(machine);
        return;
      default:
    }
  }

  seeReport({ machine, process, atMs, data }: TraceEvent): void {
    const report = data as Report;
    switch (report.type) {
      case 'process.bug':
        this.bugs.add('', atMs, { machine, author: process, text: shorten(report.text) });
        return;
      case 'process.stderr':
        if (!lastingPrograms.has(process)) return;
        for (const line of report.text.split('\n').filter(isError))
          this.addError(atMs, { machine, author: process, text: line.replace(klogHeader, '') });
        return;
      case 'containerd.unmounted-paths':
        if (lastingPrograms.has(report.name))
          this.unmounted.add(`${machine}/${report.name}`, atMs, { paths: report.paths });
        return;
      case 'etcd.founded':
        if (process === 'etcd' && this.machinesWithEtcdData.has(machine))
          this.emptied.add(machine, atMs, { dataDir: report.dataDir });
        return;
      case 'kubelet.cluster-dns':
        this.kubeletDns.set(machine, report);
        return;
      case 'kubectl.access':
        if (report.error !== '' || this.access.latest(machine)?.text)
          this.access.add(machine, atMs, { machine, author: 'kubectl', text: report.error });
    }
  }

  /** A program may give up with exit code 0, as a removed etcd member does. It logs an error first. */
  private seeExit(
    key: string,
    atMs: number,
    { exitCode, lastLines }: { readonly exitCode: number; readonly lastLines: readonly string[] },
  ): void {
    const error = this.errors.latest(key);
    const lastWords = error?.text && atMs - error.atMs <= lastWordsMs ? [error.text] : [];
    this.lastRuns.add(key, atMs, { lastLines: exitCode === 0 ? lastWords : lastLines });
  }

  private addError(atMs: number, error: LoggedError): void {
    const subject = subjectOf(error.author, error.text);
    if (subject === undefined) return;

    const key = `${error.machine}/${subject}`;
    const last = this.errors.latest(key);
    const text = shorten(error.text);
    if (last?.text !== text || atMs - last.atMs >= sampleMs)
      this.errors.add(key, atMs, { ...error, text });
  }

  /** The latest error under a key that has recurred without a pause since after `settledMs`. */
  private findRepeated(key: string, settledMs: number, atMs: number): LoggedError | undefined {
    const latest = this.errors.latest(key, atMs);
    if (latest === undefined || latest.text === '' || atMs - latest.atMs > pauseMs)
      return undefined;

    let firstMs = latest.atMs;
    for (const each of this.errors.until(key, atMs).toReversed()) {
      if (each.atMs <= settledMs || firstMs - each.atMs > pauseMs) break;
      if (isSameError(each, latest)) firstMs = each.atMs;
    }

    return latest.atMs - firstMs >= repeatedMs ? latest : undefined;
  }

  at(atMs: number): ComponentFacts {
    const settledMs = this.recoveries.latest('', atMs)?.atMs ?? -Infinity;
    const bug = this.bugs.latest('', atMs);
    const zones = this.zones.keys().flatMap((zone) => this.zones.latest(zone, atMs)?.state ?? []);
    return {
      // A zone that is lost whole is emptied at the usual rate, as long as another is up.
      holdsBackEvictions:
        zones.includes('PartialDisruption') ||
        (zones.length > 0 && zones.every((state) => state === 'FullDisruption')),
      bug: bug && atMs - bug.atMs < bugMs ? bug : undefined,
      lastErrorOf: (machine, program) => {
        const error = this.errors.latest(`${machine}/${program}`, atMs);
        return error?.text === '' ? undefined : error;
      },
      lastFailureOf: (machine, program) => {
        const run = this.lastRuns.latest(`${machine}/${program}`, atMs);
        return run?.lastLines.length === 0 ? undefined : run;
      },
      unmountedPathsOf: (machine, program) =>
        this.unmounted.latest(`${machine}/${program}`, atMs)?.paths ?? [],
      emptiedDataDirOf: (machine) => this.emptied.latest(machine, atMs)?.dataDir,
      clusterDnsOf: ({ metadata }) => this.podDns.get(metadata.uid ?? ''),
      repeatedErrors: this.errors
        .keys()
        .flatMap((key) => this.findRepeated(key, settledMs, atMs) ?? []),
      storageError: this.storageErrors.latest('', atMs),
      refusals: this.access
        .keys()
        .flatMap((machine) => this.access.latest(machine, atMs) ?? [])
        .filter((each) => each.text !== '' && each.atMs > Math.max(settledMs, atMs - refusalMs)),
    };
  }
}
