// Counts one drill's lost requests and outages by cause.
import { Blame } from './blame.ts';
import type { ClusterView } from './cluster-view.ts';
import type { Cause } from './causes.ts';
import type { Finding, Outcome } from './outcome.ts';
import type { LostRequest } from './trace-reader.ts';

/** A cause that lost a request within this time of the end of a run counts as ongoing. */
const lastingMs = 2000;

interface Tally {
  readonly cause: Cause;
  lost: number;
  downMs: number;
  lastLostMs: number;
  lastDownMs: number;
}

/** The counters of one run. Create it just before the fault. */
export class Losses {
  private readonly cluster: ClusterView;
  private readonly blame: Blame;
  private readonly startMs: number;
  private readonly tallies = new Map<string, Tally>();
  private readonly lostAtMs: number[] = [];
  private outagesCountedMs: number;

  constructor(cluster: ClusterView) {
    this.cluster = cluster;
    this.blame = new Blame(cluster);
    this.startMs = cluster.nowMs;
    this.outagesCountedMs = cluster.nowMs;
  }

  /** The number of lost requests. */
  get count(): number {
    return this.lostAtMs.length;
  }

  countRequest(request: LostRequest): void {
    const { nowMs } = this.cluster;
    this.lostAtMs.push(nowMs);

    const tally = this.tallyOf(this.blame.explain(request));
    tally.lost++;
    tally.lastLostMs = nowMs;
  }

  /** Adds the time since the last call to each ongoing outage. */
  countOutages(): void {
    const { nowMs } = this.cluster;
    for (const cause of this.blame.findOutages()) {
      const tally = this.tallyOf(cause);
      tally.downMs += nowMs - this.outagesCountedMs;
      tally.lastDownMs = nowMs;
    }

    this.outagesCountedMs = nowMs;
  }

  summarize(): Pick<Outcome, 'lostPerSecond' | 'findings' | 'recoveryMs' | 'firstLostMs'> {
    const { cluster, startMs } = this;
    const { nowMs } = cluster;
    const secondOf = (atMs: number): number => Math.floor((atMs - startMs) / 1000);
    const lostPerSecond = Array.from({ length: secondOf(nowMs) + 1 }, () => 0);
    for (const second of this.lostAtMs.map(secondOf))
      lostPerSecond[second] = (lostPerSecond[second] ?? 0) + 1;

    const lasts = ({ lastLostMs, lastDownMs }: Tally): boolean =>
      lastDownMs === nowMs || nowMs - lastLostMs < lastingMs;
    // A terminating pod may still serve. So a temporary outage of a workload with visitors counts
    // only if the drill has lost avoidable requests.
    const tallies = [...this.tallies.values()];
    const hasLosses = tallies.some(({ cause, lost }) => cause.isAvoidable && lost > 0);
    const noticed = tallies.filter(
      (each) =>
        each.lost > 0 || lasts(each) || hasLosses || !cluster.calls.has(each.cause.workload),
    );
    const findings = noticed
      .map((each) => ({ ...each.cause, lost: each.lost, downMs: each.downMs, lasts: lasts(each) }))
      .sort(compareFindings);
    const lastDownMs = noticed.map((each) => each.lastDownMs);
    const recoveredMs = Math.max(startMs, this.lostAtMs.at(-1) ?? startMs, ...lastDownMs);
    const recoveryMs = noticed.some(lasts) ? undefined : Math.round(recoveredMs - startMs);
    return { lostPerSecond, findings, recoveryMs, firstLostMs: this.lostAtMs[0] };
  }

  private tallyOf(cause: Cause): Tally {
    const key = `${cause.name} ${cause.workload} ${cause.variant}`;
    const tally = this.tallies.get(key) ?? {
      cause,
      lost: 0,
      downMs: 0,
      lastLostMs: 0,
      lastDownMs: 0,
    };
    this.tallies.set(key, tally);
    return tally;
  }
}

const hasAvoidableLosses = ({ isAvoidable, lost }: Finding): boolean => isAvoidable && lost > 0;

/** Sorts ongoing findings first, then by avoidable losses, number of losses, and outage length. */
function compareFindings(a: Finding, b: Finding): number {
  return (
    Number(b.lasts) - Number(a.lasts) ||
    Number(hasAvoidableLosses(b)) - Number(hasAvoidableLosses(a)) ||
    b.lost - a.lost ||
    b.downMs - a.downMs
  );
}
