// An object that is only stored and read.
import { policyAgent } from '../../well-known.ts';
import { text } from '../teller.ts';
import { Sequel } from './sequel.ts';

export class PlainObject extends Sequel {
  readonly title = text('title.plain', { kind: this.request.kind, name: this.request.name });
  readonly beats: readonly string[] = [];
  override readonly answerKey = 'record.printed';
  override readonly answerWord = this.request.verb === 'create' ? 'created' : 'configured';

  override answered(): void {
    const { kind } = this.request;
    if (kind === 'NetworkPolicy')
      return this.teller.finish(
        this.teller.context.store.get(policyAgent) === undefined
          ? 'stored-idle-policy'
          : 'stored-policy',
      );
    this.teller.finish('stored-plain', { context: kind.replace(/^Cluster(?=Role)/, '') });
  }
}
