// The consequences of a stored write: the second half of a command's story.
import type { TraceEvent } from '#kernel/world.ts';
import type { Sentence } from '../../sentences.ts';
import type { ObjectChange } from '../../folds/etcd.ts';
import type { Request } from '../request.ts';
import type { Params, Teller } from '../teller.ts';
import type { Subject } from '../../closeups/subject.ts';
import type { StoryStep } from '../story.ts';
import { podCloseUp } from '../pod-steps.ts';
import { refOf, type Ref } from '../../apps/catalog.ts';

export abstract class Sequel {
  protected readonly teller: Teller;
  protected readonly request: Request;
  abstract readonly title: Sentence;
  abstract readonly beats: readonly string[];
  /** The sentence key for the request, if the verb alone is not enough. */
  readonly askKey: string | undefined = undefined;
  readonly askParams: Params = {};
  /** The sentence key for storing the write, if it needs a special one. */
  readonly storedKey: string | undefined = undefined;
  /** The sentence key for the command's end. */
  readonly answerKey: string = 'record.done';
  /** The client's output, unless the trace knows better. It does for our own kubectl. */
  readonly answerWord: string = 'created';

  constructor(teller: Teller, request: Request) {
    this.teller = teller;
    this.request = request;
  }

  /** The object that the request wrote. */
  protected get ref(): Ref {
    return refOf(this.request.kind, this.request.namespace, this.request.name);
  }

  closeUpFor(step: StoryStep): Subject | undefined {
    return podCloseUp(step);
  }

  see(_event: TraceEvent): void {}
  changed(_event: TraceEvent, _change: ObjectChange): void {}
  /** The command has ended. */
  answered(_event: TraceEvent, _exitCode: number): void {}
}
