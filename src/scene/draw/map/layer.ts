// What a layer of the map is. It says what the nodes' headers, the rows and the pods' cards show,
// and knows nothing about where they are drawn. CONTRIBUTING.md explains how to add one.
import { verbatim, type Sentence } from '#text/text.ts';
import type { Node, Pod, Service } from '#api/generated/core-v1.ts';
import type { Application, Workload } from '../../model/application.ts';
import type { Entry } from '../../model/catalog.ts';

/** One part of a bar. `share` is a fraction of the bar's length. */
export interface Segment {
  readonly share: number;
  /** The workload whose color it has, or what it stands for. */
  readonly of: Pick<Entry, 'namespace' | 'name'> | 'free' | 'missing';
}

/** A few words about an element. It is plain data, and the map wraps it to the width that it has. */
export interface Fact {
  readonly text: Sentence;
  readonly tone?: 'title' | 'good' | 'warn' | 'bad' | undefined;
  readonly icon?: 'container' | 'config' | 'secret' | 'volume' | 'policy' | undefined;
  /** Gives the text the color of this version. */
  readonly version?: string | undefined;
  /** Drawn below the text. */
  readonly bar?: readonly Segment[] | undefined;
}

/** A fact that consists of a name or a value from the cluster. */
export const quote = (text: string, more: Omit<Fact, 'text'> = {}): Fact => ({
  text: verbatim(text),
  ...more,
});

/** A line of a row that holds something other than pods, such as a folder on each node. */
export interface NodeLine {
  readonly label: readonly Fact[];
  /** By the name of the node. */
  readonly cells: Readonly<Record<string, readonly Fact[]>>;
}

/** What a layer can read. */
export interface LayerView {
  readonly app: Application;
  /** The object that the user has selected. */
  readonly selected: Entry | undefined;
}

/** Each method may be left out. */
export interface Layer {
  readonly title: Sentence;
  /**
   * The layer is picked for an input that wrote a matching field, or for a problem that points at
   * one. A field is written as in `Deployment spec.template.spec.nodeSelector.disk`, and the creation
   * or deletion of an object as its bare kind.
   */
  readonly fields?: RegExp;
  /** Says what the nodes' facts are. */
  readonly legend?: Sentence;
  node?(node: Entry<Node>, view: LayerView): readonly Fact[];
  /** Shown below the row's name. */
  row?(workload: Workload, view: LayerView): readonly Fact[];
  pod?(pod: Entry<Pod>, view: LayerView): readonly Fact[];
  service?(service: Entry<Service>, view: LayerView): readonly Fact[];
  /** How a pod that the scheduler can't place compares with one node. */
  waiting?(pod: Entry<Pod>, node: Entry<Node>, view: LayerView): readonly Fact[];
  nodeLines?(workload: Workload, view: LayerView): readonly NodeLine[];
}
