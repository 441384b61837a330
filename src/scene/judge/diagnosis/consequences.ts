// Traces a cause from the workloads that it stops, through their Services, to their callers.
import { defineTexts, type Sentence } from '#text/text.ts';
import { isReady, type Application, type Workload } from '../../model/application.ts';
import { workloadState } from '../../model/facts/workload-state.ts';
import type { Ref } from '../../model/catalog.ts';
import { listOf } from '../../record/names.ts';

const texts = defineTexts('consequence', {
  noEndpoints: {
    one: 'Service `{{names}}` has no ready endpoints',
    other: 'Services `{{names}}` have no ready endpoints',
  },
  callers: {
    one: '`{{names}}` is configured to call it, directly or indirectly',
    other: '`{{names}}` are configured to call it, directly or indirectly',
  },
  rollout: 'The rollout of `{{names}}` hasn’t finished, and old pods are still serving',
});

const maxNames = 5;

/** The first few names as one string for a sentence, and the total number of entries. */
export function nameSome(entries: readonly { readonly name: string }[]) {
  const names = listOf(entries.slice(0, maxNames).map(({ name }) => name));
  return { names: entries.length > maxNames ? `${names}, …` : names, count: entries.length };
}

/** The Services that don't respond because of these objects. */
export function findDeadServices(app: Application, refs: readonly Ref[]) {
  const stopped = app.workloads.filter(
    ({ ref, pods }) => refs.includes(ref) && !pods.some(isReady),
  );

  return app.catalog
    .list('Service')
    .filter(
      (service) =>
        refs.includes(service.ref) ||
        (app.endpointsOf(service).length === 0 &&
          app.selectedBy(service).some((workload) => stopped.includes(workload))),
    );
}

/** Whether a workload's old pods serve, while some of its new ones aren't ready. */
function isRollingOut(app: Application, workload: Workload): boolean {
  const { health, settled, serving } = workloadState(app, workload);
  const isChanging = health === 'updating' || health === 'failing';
  return isChanging && workload.kind !== 'Job' && serving > settled;
}

/** The effects of broken objects on the rest of the application. The first ref is the cause. */
export function findConsequences(app: Application, refs: readonly Ref[]): readonly Sentence[] {
  const dead = findDeadServices(app, refs);
  const failing = new Set(dead);
  const callers = new Set<Workload>();
  // Iterating over a Set also visits items added during the loop.
  for (const service of failing)
    for (const caller of app.callersOf(service)) {
      if (!refs.includes(caller.ref)) callers.add(caller);
      for (const next of app.servicesOf(caller)) failing.add(next);
    }

  const emptied = dead.filter(({ ref }) => !refs.includes(ref));
  const sentences: Sentence[] = [];
  const unfinished = app.workloads.filter(
    (each) => refs.includes(each.ref) && isRollingOut(app, each),
  );
  if (unfinished.length > 0) sentences.push(texts.rollout(nameSome(unfinished)));
  if (emptied.length > 0) sentences.push(texts.noEndpoints(nameSome(emptied)));
  if (callers.size > 0) sentences.push(texts.callers(nameSome([...callers])));
  return sentences;
}
