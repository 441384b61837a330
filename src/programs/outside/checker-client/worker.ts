// One worker of the checkers' client: it reads and writes a few ConfigMaps at random and traces
// each outcome.
import { definedFields } from '#lib/defined-fields.ts';
import {
  ApiError,
  isAlreadyExists,
  isApiError,
  isConflict,
  isNotFound,
} from '#client/api-error.ts';
import type { ApiClient } from '#client/contract.ts';
import { mergePatch, refs } from '#client/resources.ts';
import type { Host } from '#kernel/host.ts';
import { NetworkError } from '#kernel/network/network-error.ts';
import type { Task } from '#kernel/task.ts';
import type { CheckerClientEvent } from './events.ts';
import {
  namespace,
  timeoutMs,
  type Register,
  type Shared,
  connect,
  serverOf,
  isExpected,
  registerOf,
  revisionOf,
} from './session.ts';
import type { RegisterAnswer, RegisterCall } from './register.ts';

const keys = ['alpha', 'beta', 'gamma'] as const;

export class Worker {
  private readonly host: Host;
  private readonly shared: Shared;
  private readonly number: number;
  private readonly api: ApiClient;
  /**
   * The objects as this worker last saw them. Its updates are based on these, even if they are
   * stale.
   */
  private readonly seen = new Map<string, Register>();

  constructor(host: Host, shared: Shared, number: number) {
    this.host = host;
    this.shared = shared;
    this.number = number;
    this.api = connect(host, serverOf(shared, number));
  }

  *work(): Task<void> {
    const { host, shared } = this;
    while (host.clock.nowMs() < shared.options.untilMs) {
      yield* host.clock.sleep(20 + host.random.below(shared.options.paceMs));

      const key = keys[host.random.below(keys.length)] as string;
      const roll = host.random.next();
      if (roll < 0.15) yield* this.createOne();
      else if (roll < 0.4) yield* this.read(key);
      else if (roll < 0.5) yield* this.list();
      else if (roll < 0.62) yield* this.set(key);
      else if (roll < 0.66) yield* this.delete(key);
      else yield* this.swap(key);
    }
  }

  private value(): string {
    return `${this.number}.${this.shared.lastOperation + 1}`;
  }

  private call(key: string, call: RegisterCall): number {
    const id = ++this.shared.lastOperation;
    this.host.trace.emit<CheckerClientEvent>({ type: 'checker.called', id, key, call });
    return id;
  }

  private answer(
    id: number,
    key: string,
    operation: string,
    answer: RegisterAnswer | undefined,
    object?: Register,
    atRevision?: number,
  ): void {
    const { trace } = this.host;
    const value = object?.data?.['value'];
    trace.emit<CheckerClientEvent>({
      type: 'checker.answered',
      id,
      key,
      ...definedFields({
        answer,
        value,
        revision: object === undefined ? undefined : revisionOf(object),
        atRevision,
      }),
    });
    this.count(operation, answer);
    if (object !== undefined) this.seen.set(key, object);
  }

  private count(operation: string, answer: RegisterAnswer | undefined): void {
    const outcome = outcomeOf(answer);
    this.host.trace.emit<CheckerClientEvent>({ type: 'checker.operation', operation, outcome });
  }

  /** Creates a uniquely named object, which must still exist at the end. */
  private *createOne(): Task<void> {
    const name = `created-${this.number}-${++this.shared.lastOperation}`;
    try {
      yield* this.api.create<Register>(refs.configMaps, namespace, registerOf(name, 'x'), {
        timeoutMs,
      });
      this.shared.created.add(name);
      this.count('create', { done: true });
    } catch (error) {
      if (!isExpected(error)) throw error;
      this.count('create', refusalOf(error));
    }
  }

  private *read(key: string): Task<void> {
    const id = this.call(key, { op: 'read' });
    try {
      const object = yield* this.api.get<Register>(refs.configMaps, namespace, `register-${key}`, {
        timeoutMs,
      });
      this.answer(id, key, 'read', { value: object.data?.['value'] ?? '' }, object);
    } catch (error) {
      if (!isExpected(error)) throw error;
      this.answer(id, key, 'read', isNotFound(error) ? { value: null } : refusalOf(error));
    }
  }

  /** A consistent list counts as one read of every key. */
  private *list(): Task<void> {
    const ids = keys.map((key) => this.call(key, { op: 'read' }));
    try {
      const { items, metadata } = yield* this.api.list<Register>(refs.configMaps, namespace, {
        timeoutMs,
      });
      const atRevision = Number(metadata.resourceVersion);
      keys.forEach((key, n) => {
        const object = items.find((each) => each.metadata.name === `register-${key}`);
        this.answer(
          ids[n] as number,
          key,
          'list',
          { value: object === undefined ? null : (object.data?.['value'] ?? '') },
          object,
          atRevision,
        );
      });
    } catch (error) {
      if (!isExpected(error)) throw error;
      keys.forEach((key, n) => this.answer(ids[n] as number, key, 'list', refusalOf(error)));
    }
  }

  private *set(key: string): Task<void> {
    const value = this.value();
    const id = this.call(key, { op: 'set', value });
    try {
      const object = yield* this.api.patch<Register>(
        refs.configMaps,
        namespace,
        `register-${key}`,
        mergePatch,
        { data: { value } },
        { timeoutMs },
      );
      this.answer(id, key, 'patch', { done: true }, object);
    } catch (error) {
      if (!isExpected(error)) throw error;
      // A conflict means that the server gave up retrying the patch and wrote nothing.
      this.answer(id, key, 'patch', isConflict(error) ? undefined : refusalOf(error));
    }
  }

  private *delete(key: string): Task<void> {
    const known = this.seen.get(key);
    if (known === undefined) return;

    const id = this.call(key, { op: 'delete', expect: known.data?.['value'] ?? '' });
    try {
      yield* this.api.delete(
        refs.configMaps,
        namespace,
        `register-${key}`,
        {
          kind: 'DeleteOptions',
          apiVersion: 'v1',
          preconditions: { resourceVersion: known.metadata.resourceVersion },
        },
        { timeoutMs },
      );
      this.answer(id, key, 'delete', { done: true });
    } catch (error) {
      if (!isExpected(error)) throw error;
      this.answer(id, key, 'delete', refusalOf(error));
    }

    this.seen.delete(key);
  }

  /** Creates the object if this worker has not seen it, or else updates the last seen version. */
  private *swap(key: string): Task<void> {
    const known = this.seen.get(key);
    const value = this.value();
    const name = `register-${key}`;
    const id = this.call(
      key,
      known === undefined
        ? { op: 'create', value }
        : { op: 'swap', expect: known.data?.['value'] ?? '', value },
    );
    const operation = known === undefined ? 'create-register' : 'update';
    try {
      const object =
        known === undefined
          ? yield* this.api.create<Register>(refs.configMaps, namespace, registerOf(name, value), {
              timeoutMs,
            })
          : yield* this.api.update<Register>(
              refs.configMaps,
              namespace,
              { ...known, data: { value } },
              { timeoutMs },
            );
      this.answer(id, key, operation, { done: true }, object);
    } catch (error) {
      if (!isExpected(error)) throw error;
      this.answer(id, key, operation, refusalOf(error));
      // After a conflict, read again. After an unknown outcome, keep the old version, as a careless
      // client would.
      if (isNotFound(error)) this.seen.delete(key);
      else if (isApiError(error) && error.code === 409) yield* this.read(key);
    }
  }
}

/**
 * Maps an error to the register's result. Returns undefined if the request was rejected before it
 * had any effect.
 */
function refusalOf(error: ApiError | NetworkError): RegisterAnswer | undefined {
  if (isAlreadyExists(error)) return { refused: 'exists' };
  if (isConflict(error)) return { refused: 'conflict' };
  if (isNotFound(error)) return { refused: 'absent' };
  return isApiError(error) && error.code < 500 && error.code !== 408 ? undefined : 'unknown';
}

function outcomeOf(answer: object | 'unknown' | undefined): 'unknown' | 'refused' | 'ok' {
  if (answer === 'unknown') return 'unknown';
  if (answer === undefined || 'refused' in answer) return 'refused';
  return 'ok';
}
