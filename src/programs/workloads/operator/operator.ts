// A stand-in with an operator's permissions does what the rest of the manifest relies on, and
// reports that it does nothing else.
import { ignoring, isRequestError } from '#client/api-error.ts';
import { refs } from '#client/resources.ts';
import type { Host } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { findKnownOperator } from './known-operators.ts';
import { Access } from './access.ts';
import { callers, keepCaBundles } from './ca-bundles.ts';
import { answerResources, findOwnResources } from './custom-resources.ts';
import {
  createPlaceholder,
  findSecretsInFlags,
  spreadPlaceholders,
  supplyWaitingPods,
} from './placeholders.ts';

/**
 * Roles and definitions may be applied after the pod has started, so the stand-in checks again
 * after these pauses.
 */
const pausesMs = [0, 15_000, 60_000];

export function* playOperator(host: Host, image: string, args: readonly string[]): Task<void> {
  const access = Access.open(host);
  if (access === undefined) return;

  const known = findKnownOperator(image, args);
  const started = new Set<string>();
  const start = (name: string, task: Task<void> | undefined): boolean => {
    if (task === undefined || started.has(name)) return false;
    started.add(name);
    host.tasks.spawn(name, task);
    return true;
  };

  let hasExplained = false;
  for (const pauseMs of pausesMs) {
    yield* host.clock.sleep(pauseMs);
    for (let waitMs = 2000; !(yield* access.review()); waitMs = Math.min(waitMs * 2, 300_000))
      yield* host.clock.sleep(waitMs);
    if (access.mayWrite() && !hasExplained)
      access.log(
        'its service account may change the cluster, but a stand-in does no such work, except what it logs here',
      );
    hasExplained ||= access.mayWrite();
    for (const each of [...(known.creates ?? []), ...(known.spreads ?? [])])
      yield* ignoring(isRequestError, createPlaceholder(access, access.namespace, each));
    if (known.spreads !== undefined && access.mayWatch(refs.namespaces))
      start('namespaces', spreadPlaceholders(access, known.spreads));
    for (const ref of callers) start(ref.resource, keepCaBundles(access, ref, known));
    const keepsWebhooks = callers.slice(0, 2).some(({ resource }) => started.has(resource));
    if (keepsWebhooks && access.mayWatch(refs.pods) && access.may('create', refs.secrets))
      start('pods', supplyWaitingPods(access));

    const added: string[] = [];
    for (const ref of yield* findOwnResources(access)) {
      const name = `${ref.resource}.${ref.group}`;
      if (start(name, answerResources(access, ref, image, known))) added.push(name);
    }

    if (added.length > 0) access.log(`it does not do the operator's work for ${added.join(', ')}`);
  }

  if (started.size === 0) access.client.close();
}

/** A Job or an init container creates the Secrets named in its arguments. */
export function* createNamedSecrets(
  host: Host,
  image: string,
  args: readonly string[],
): Task<void> {
  const wanted = [...(findKnownOperator(image, args).creates ?? []), ...findSecretsInFlags(args)];
  const access = wanted.length === 0 ? undefined : Access.open(host);
  if (access === undefined) return;
  yield* access.review();
  for (const each of wanted)
    yield* ignoring(isRequestError, createPlaceholder(access, access.namespace, each));
}
