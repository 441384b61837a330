// An object that is only stored and read. A Service also changes every node's rules.
import type { TraceEvent } from '../../../kernel/world.ts';
import type { ObjectChange } from '../../folds/etcd.ts';
import type { TracedEvent } from '../../describe-event.ts';
import { shortMachine } from '../names.ts';
import { partThing } from '../story.ts';
import { text } from '../teller.ts';
import { Sequel } from './sequel.ts';

export class PlainObject extends Sequel {
  readonly title = text('title.plain', { kind: this.request.kind, name: this.request.name });
  readonly beats: readonly string[] = [];
  override readonly answerKey = 'record.printed';
  override readonly answerWord = this.request.verb === 'create' ? 'created' : 'configured';

  override answered(): void {
    const { kind } = this.request;
    const known = kind === 'ConfigMap' || kind === 'Secret' || kind === 'Namespace' ? kind.toLowerCase() : 'plain';
    this.teller.finish(`stored-${known}`, { kind });
  }
}

interface Slice {
  readonly endpoints?: readonly { readonly conditions?: { readonly ready?: boolean } }[] | null;
  readonly metadata?: { readonly labels?: Readonly<Record<string, string>> };
}

export class NewService extends Sequel {
  readonly title = text('title.service', { name: this.request.name });
  readonly beats = ['behind', 'rules'];
  override readonly answerKey = 'record.printed';
  private endpoints = -1;

  override changed(event: TraceEvent, { parts, after }: ObjectChange): void {
    const slice = after as Slice | null;
    if (parts.resource !== 'endpointslices' || slice?.metadata?.labels?.['kubernetes.io/service-name'] !== this.request.name) return;
    this.endpoints = slice.endpoints?.filter((each) => each.conditions?.ready !== false).length ?? 0;
    if (this.teller.once('slice'))
      this.teller.tell(
        event,
        'behind',
        this.endpoints === 0 ? 'service.nobody' : 'service.behind',
        { name: this.request.name, count: this.endpoints },
        [partThing(this.request.server, 'kube-controller-manager')],
      );
  }

  override see(event: TraceEvent): void {
    const data = event.data as TracedEvent;
    if (
      data.type !== 'kube-proxy.rules' ||
      this.endpoints < 0 ||
      !data.changes.some((each) => each.startsWith(`${this.request.namespace}/${this.request.name}`)) ||
      !this.teller.once('rules')
    )
      return;
    this.teller.tell(event, 'rules', 'service.rules', { node: shortMachine(data.node) }, [partThing(data.node, 'kube-proxy')]);
    this.teller.finish(this.endpoints === 0 ? 'service-empty' : 'service', { name: this.request.name });
  }
}
