// The story of a whole file or chart. It counts, and gives each workload, claim, Ingress and
// autoscaler a closer story of its own.
import type { Pod } from '#api/generated/core-v1.ts';
import { ascending } from '#api/meta/order.ts';
import type { TraceEvent } from '#kernel/world.ts';
import { templateFields } from '../apps/relations.ts';
import { parseRef, type Ref } from '../apps/catalog.ts';
import type { TracedEvent } from '../describe-event.ts';
import type { ObjectChange } from '../folds/etcd.ts';
import { JudgedTeller } from './judged-teller.ts';
import type { Manifest } from './manifest.ts';
import { shortMachine } from './names.ts';
import type { Request } from './request.ts';
import { Owned } from './sequels/owned.ts';
import type { Sequel } from './sequels/sequel.ts';
import { awaitedKinds, isBusy, sequelOf } from './sequels/sequels.ts';
import {
  machineThing,
  objectThing,
  partThing,
  podThing,
  type Row,
  type Story,
  type StoryStep,
} from './story.ts';
import { letter, text, type StoryContext } from './teller.ts';
import { thingsOf, type Judged } from './verdict.ts';
import type { Subject } from '../closeups/subject.ts';

const maxObjectStories = 40;
/** By then the controllers and the scheduler have done what they can do at once. */
const reactionMs = 400;

const isWorkload = (ref: Ref): boolean => Object.hasOwn(templateFields, parseRef(ref).kind);
export const hasOwnStory = (ref: Ref): boolean =>
  isWorkload(ref) || Object.hasOwn(awaitedKinds, parseRef(ref).kind);

/** `12 × Deployment, 11 × Service`: the most frequent first. */
function tally(words: readonly string[], format: (word: string, count: number) => string): string {
  const counts = new Map<string, number>();
  for (const word of words) counts.set(word, (counts.get(word) ?? 0) + 1);
  const sorted = [...counts]
    .sort(([a, many], [b, more]) => more - many || ascending(a, b))
    .map(([word, count]) => format(word, count));
  return sorted.length > 4
    ? `${sorted.slice(0, 4).join(', ')} +${sorted.length - 4}`
    : sorted.join(', ');
}

export class FileTeller extends JudgedTeller {
  private readonly manifest: Manifest;
  private readonly server: string;
  private readonly objectStories: ObjectTeller[] = [];
  private readonly owners: Owned[] = [];
  /** The node of each new pod by `namespace/name`; '' while it has none. */
  private readonly pods = new Map<string, string>();
  private answeredMs = Infinity;
  private controllers = '';
  private scheduler = '';
  private isDone = false;
  protected readonly beats: readonly string[];

  /** `event` is the arrival of the file's first write. */
  constructor(root: TraceEvent, context: StoryContext, manifest: Manifest, event: TraceEvent) {
    super(root, context);
    this.manifest = manifest;
    this.server = partThing(event.machine, 'kube-apiserver');
    for (const ref of manifest.objects) this.subjects.set(ref, false);
    const laptop = machineThing(root.machine);
    const { chart } = manifest;
    const params = {
      count: this.subjects.size,
      release: chart?.release ?? '',
      revision: chart?.revision ?? 0,
    };
    const first = chart === undefined ? 'ask' : 'render';
    this.beats = [first, 'record', 'create', 'choose', 'start-all', 'find-pods', 'result'];
    this.tell(
      event,
      first,
      `file.${first}`,
      params,
      [laptop, this.server],
      [letter(laptop, this.server, 'objects', params)],
    );
    if (manifest.request !== undefined) this.follow(event, manifest.request);
  }

  protected get title() {
    return text('title.file', {
      objects: this.subjects.size,
      count: this.manifest.objects.filter(isWorkload).length,
    });
  }
  protected override get extras(): Partial<Story> {
    const objectStories = this.objectStories.map(({ root, object }) => ({ root: root.id, object }));
    return { ...super.extras, picture: 'apps', onMachines: ['choose'], objectStories };
  }

  override see(event: TraceEvent): void {
    const data = event.data as TracedEvent;
    this.watch(event);
    if (!this.isDone && this.context.trace.root(event.id) === this.root.id)
      this.seeCommand(event, data);
    if (data.type === 'controller.decided')
      this.controllers = partThing(event.machine, 'kube-controller-manager');
    if (data.type === 'scheduler.decided')
      this.scheduler = partThing(event.machine, 'kube-scheduler');
    if (event.atMs >= this.answeredMs + reactionMs && this.once('pods')) this.tellPods(event);
    if (this.isDone && this.has('pods') && this.once('verdict')) this.awaitVerdict();
  }

  override changed(_event: TraceEvent, change: ObjectChange): void {
    const { parts, before, after } = change;
    const key = `${parts.namespace}/${parts.name}`;
    const isOurs =
      !this.has('pods') && this.owners.filter((owner) => owner.takes(change)).length > 0;
    if (
      isOurs &&
      parts.resource === 'pods' &&
      after !== null &&
      (before === null || this.pods.has(key))
    )
      this.pods.set(key, (after as Pod).spec?.nodeName ?? '');
  }

  private seeCommand(event: TraceEvent, data: TracedEvent): void {
    const request = this.manifest.see(event);
    if (request !== undefined) this.follow(event, request);
    this.isDone = data.type === 'shell.done';
    this.hasClientFailed = this.manifest.hasFailed;
    // Helm may go on for minutes, waiting for pods and hooks.
    const isSent = this.isDone || (this.manifest.chart !== undefined && this.manifest.isSent);
    if (!isSent || !this.once('sent')) return;
    this.answeredMs = event.atMs;
    const stored = [...this.manifest.stored];
    for (const ref of stored) this.subjects.set(ref, true);
    const kinds = tally(
      stored.map((ref) => parseRef(ref).kind),
      (kind, count) => `${count} × ${kind}`,
    );
    const params = { count: stored.length, total: this.subjects.size, kinds };
    const key =
      (stored.length === 0 && 'file.none') ||
      (stored.length === this.subjects.size ? 'file.stored' : 'file.some');
    this.tell(event, 'record', key, params, [this.server, ...stored.map(objectThing)]);
  }

  private follow(event: TraceEvent, request: Request): void {
    const ref = this.manifest.refOf(request);
    if (ref === undefined || !hasOwnStory(ref) || request.verb === 'delete') return;
    if (isWorkload(ref)) this.owners.push(new Owned(request, this.context.store.records()));
    const teller =
      this.objectStories.length < maxObjectStories
        ? new ObjectTeller(event, this.context, request, ref, this.root)
        : undefined;
    if (teller?.isWorthTelling !== true) return;
    this.objectStories.push(teller);
    this.context.adopt(teller);
  }

  private tellPods(event: TraceEvent): void {
    const count = this.pods.size;
    const lit = [...this.pods.keys()].slice(0, 60).map(podThing);
    const nodes = [...this.pods.values()].filter((node) => node !== '');
    if (count > 0 && this.controllers !== '')
      this.tell(event, 'create', 'file.pods', { count }, [this.controllers, ...lit]);
    if (nodes.length > 0 && this.scheduler !== '') {
      const params = {
        count: nodes.length,
        total: count,
        nodes: tally(nodes, (node, pods) =>
          nodes.length === 1 ? shortMachine(node) : `${shortMachine(node)} (${pods})`,
        ),
      };
      this.tell(
        event,
        'choose',
        nodes.length === count ? 'file.placed' : 'file.some-placed',
        params,
        [this.scheduler, ...lit],
      );
    }
  }

  protected override progressed(event: TraceEvent, rows: readonly Row[], judged: Judged): void {
    const workloads = rows.filter(({ object }) => isWorkload(object));
    const behind = workloads
      .filter(({ state }) => ['waiting', 'running', 'stuck', 'refused'].includes(state))
      .map(({ object }) => object);
    const params = {
      count: workloads.length - behind.length,
      total: workloads.length,
      name: parseRef(behind[0] ?? '').name,
    };
    const tellOnce = (key: string, refs: readonly Ref[]) =>
      this.once(key) && this.tell(event, 'start-all', key, params, thingsOf(judged, refs));
    if (this.pods.size === 0) return;
    if (behind.length === workloads.length) tellOnce('file.starting', behind);
    else if (behind.length > 0) tellOnce(behind.length === 1 ? 'file.last' : 'file.first', behind);
    else
      tellOnce(
        'file.ready',
        workloads.map(({ object }) => object),
      );
    const served = rows.flatMap(({ object }) => {
      const { kind, namespace, name } = parseRef(object);
      const service =
        kind === 'Service' ? judged.app.catalog.get(kind, namespace, name) : undefined;
      return service !== undefined && judged.app.endpointsOf(service).length > 0
        ? [objectThing(object)]
        : [];
    });
    if (behind.length === 0 && served.length > 0 && this.once('served'))
      this.tell(event, 'find-pods', 'file.served', { count: served.length }, served);
  }
}

/**
 * One object of the file, told as if it had been applied alone. Its root is the arrival of its
 * request.
 */
class ObjectTeller extends JudgedTeller {
  readonly object: Ref;
  private readonly sequel: Sequel;
  private readonly whole: TraceEvent;

  constructor(
    root: TraceEvent,
    context: StoryContext,
    request: Request,
    object: Ref,
    whole: TraceEvent,
  ) {
    super(root, context);
    this.object = object;
    this.whole = whole;
    this.sequel = sequelOf(this, request, '');
    this.subjects.set(object, true);
    context.requests.follow(request, root.atMs);
    const [laptop, server] = [
      machineThing(whole.machine),
      partThing(request.server, 'kube-apiserver'),
    ];
    const params = {
      kind: request.kind,
      name: request.name,
      client: request.client,
      ...this.sequel.askParams,
    };
    this.tell(
      root,
      'ask',
      this.sequel.askKey ?? `ask.${request.verb}`,
      params,
      [laptop, server],
      [letter(laptop, server, 'object', params)],
    );
  }

  get isWorthTelling(): boolean {
    return isBusy(this.sequel);
  }
  protected get title() {
    return text('title.close-up', { name: parseRef(this.object).name });
  }
  protected get beats(): readonly string[] {
    return ['ask', ...this.sequel.beats, 'result'];
  }
  protected override get extras(): Partial<Story> {
    return {
      ...super.extras,
      picture: isWorkload(this.object) ? 'machines' : 'apps',
      partOf: this.whole.id,
    };
  }

  protected override closeUpFor(step: StoryStep): Subject | undefined {
    if (step.beat === 'ask') return { name: 'request', arrival: this.root.id };
    return step.beat === 'result' ? super.closeUpFor(step) : this.sequel.closeUpFor(step);
  }

  override see(event: TraceEvent): void {
    const data = event.data as TracedEvent;
    this.watch(event);
    if (data.type === 'apiserver.responded' && data.request === this.root.id && data.code >= 400)
      this.awaitVerdict();
    if (this.proposal === undefined) this.sequel.see(event);
  }
  override changed(event: TraceEvent, change: ObjectChange): void {
    if (this.proposal === undefined) this.sequel.changed(event, change);
  }
}
