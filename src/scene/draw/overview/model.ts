// What Details shows about a selection: a few facts, and a picture of it doing its job. A picture is
// a list of blocks, so that every selection is drawn with the same few shapes.
import type { Sentence } from '#text/text.ts';
import type { EventId } from '#kernel/host.ts';
import type { Call } from '../../model/causes/call.ts';
import type { Subject } from '../../model/closeups/close-up.ts';
import type { TraceStore } from '../../record/trace-store.ts';
import type { Snapshot } from '../../model/snapshot.ts';

/** A plain string is a name or a value from the cluster, which isn't translated. */
export type Words = Sentence | string;

export interface Fact {
  readonly label: Words;
  readonly value: Words;
  readonly isBad?: boolean | undefined;
  /** The tab of Details that explains it. */
  readonly tab?: string;
}

export interface Box {
  readonly label: Words;
  readonly note?: Words | undefined;
  /** `filled` works, `pending` doesn't yet, and `accent` is what the picture is about. */
  readonly look?: 'filled' | 'pending' | 'bad' | 'accent' | undefined;
  /** The record of the pod whose color it has. */
  readonly pod?: string | undefined;
  /** What a click selects. */
  readonly id?: string | undefined;
}

/** A box at the end of a line. With the tone `none`, the line is missing. */
export interface Spoke extends Box {
  readonly line?: Words | undefined;
  readonly tone?: 'accent' | 'bad' | 'none' | undefined;
}

export interface Fan {
  readonly from: Box;
  readonly to: readonly Spoke[];
}

export interface ContainerCard {
  readonly name: string;
  readonly image: string;
  readonly mark: 'passed' | 'refused' | 'ahead';
  readonly lines: readonly Words[];
  readonly mounts: readonly Spoke[];
}

interface Blocks {
  /** Each box on the left leads to one or more on the right. */
  fans: { readonly headings: readonly [Words, Words]; readonly fans: readonly Fan[] };
  /** Several clients lead to one server, with another behind it. */
  hub: { readonly clients: readonly Spoke[]; readonly server: Box; readonly behind: Spoke };
  /** Arrows between two parties. */
  exchange: {
    readonly from: Box;
    readonly to: Box;
    readonly arrows: readonly (Spoke & { readonly isBack?: boolean })[];
  };
  /** Shares of `total`, in any one unit. */
  bar: {
    readonly title: Words;
    readonly note: Words;
    readonly total: number;
    readonly parts: readonly (Box & { readonly amount: number })[];
  };
  chips: {
    readonly title: Words;
    readonly boxes: readonly Box[];
    readonly note?: Words | undefined;
  };
  /** Boxes that hold others. */
  nests: { readonly title: Words; readonly nests: readonly Fan[] };
  pod: {
    readonly pod: string;
    readonly services: readonly Spoke[];
    readonly containers: readonly ContainerCard[];
  };
  timer: {
    readonly title: Words;
    readonly note: Words;
    readonly leftMs: number;
    readonly totalMs: number;
    readonly isBad: boolean;
  };
  code: { readonly lines: readonly string[] };
  note: { readonly text: Words };
}

export type BlockOf<Shape extends keyof Blocks> = Blocks[Shape] & { readonly shape: Shape };
export type Block = { [Shape in keyof Blocks]: BlockOf<Shape> }[keyof Blocks];

export type DiagramName =
  | 'kubelet'
  | 'runtime'
  | 'proxy'
  | 'api-server'
  | 'scheduler'
  | 'controllers'
  | 'balancer'
  | 'kubectl'
  | 'registry'
  | 'dns'
  | 'pod-network'
  | 'node'
  | 'machine'
  | 'process'
  | 'pod'
  | 'workload'
  | 'relations'
  | 'message'
  | 'connection';

export interface Diagram {
  readonly name: DiagramName;
  readonly blocks: readonly Block[];
}

export interface Overview {
  /** Replaces the general description of this kind of thing. */
  readonly sentence?: Sentence | undefined;
  /** From the top down. */
  readonly owners?: readonly Box[];
  readonly facts: readonly Fact[];
  /** Without one, Details shows the selection's close-up. */
  readonly diagram?: Diagram | undefined;
  /** A close-up of its latest work, for a tab of its own. */
  readonly example?: Subject | undefined;
  /** What happens without it, for what `forecastLoss` doesn't cover. */
  readonly stake?: Sentence | undefined;
  /** Whether it shows the end of the run, although the playhead is earlier. */
  readonly isPresent?: boolean;
  /** When a message was sent, in virtual time. */
  readonly sentMs?: number;
}

/** A call's dot. The trace doesn't keep the calls that got no answer, so the page sends it back. */
export interface SelectedCall {
  readonly call: Call;
  readonly failure: Sentence | undefined;
}

/** The public part of a kubeconfig's current context. */
export interface ClientIdentity {
  readonly context: string;
  readonly namespace: string;
  readonly server: string;
  readonly user: string;
  readonly groups: readonly string[];
}

export interface Sources {
  /** The playhead's moment, and the end of the run. */
  readonly shown: Snapshot;
  readonly present: Snapshot;
  readonly trace: TraceStore;
  snapshotAt(atMs: number): Snapshot;
  /** What a process holds in memory at the end of the run. Undefined if it isn't running. */
  view<T>(machine: string, process: string, name: string): T | undefined;
  kubeconfig(machine: string): ClientIdentity | undefined;
  /** Whether one of the user's inputs caused this event. */
  isUsers(event: EventId): boolean;
}
