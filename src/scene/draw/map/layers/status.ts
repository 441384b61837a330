// The Status layer: how each of a pod's containers is doing.
import { defineTexts } from '#text/text.ts';
import { isSidecar } from '#api/core/pod-resources.ts';
import type { ContainerStatus } from '#api/generated/core-v1.ts';
import { quote, type Fact, type Layer } from '../layer.ts';
import { shortImage } from '../../../record/names.ts';

const texts = defineTexts('map.status', {
  title: 'Status',
  running: '{{name}}: running',
  notReady: '{{name}}: not ready',
  waiting: '{{name}}: waiting',
  lone: {
    zero: 'container {{image}}',
    one: 'container {{image}}, 1 restart',
    other: 'container {{image}}, {{count}} restarts',
  },
  restarts: '{{count, restart|restarts}}',
  noImage: "{{name}}: can't pull {{image}}",
  exited: {
    zero: '{{name}}: {{end}}',
    one: '{{name}}: {{end}}, 1 restart',
    other: '{{name}}: {{end}}, {{count}} restarts',
  },
});

/** A container that waits for one of these reasons is only starting. */
const usualWaits = new Set(['ContainerCreating', 'PodInitializing']);

function describe(status: ContainerStatus, name: string): Fact {
  const { state, lastState, ready, image, restartCount: count } = status;
  if (state?.running !== undefined)
    return ready
      ? { text: texts.running({ name }) }
      : { text: texts.notReady({ name }), tone: 'warn' };

  const { reason = 'ContainerCreating' } = state?.waiting ?? {};
  const ended = reason === 'CrashLoopBackOff' ? lastState?.terminated : state?.terminated;
  if (ended !== undefined) {
    const isPlainExit = ended.reason === 'Error' || ended.reason === 'Completed';
    const end = isPlainExit ? `exit ${ended.exitCode}` : (ended.reason ?? '');
    const isDone = ended.exitCode === 0 && count === 0;
    return { text: texts.exited({ name, end, count }), tone: isDone ? undefined : 'bad' };
  }

  if (usualWaits.has(reason)) return { text: texts.waiting({ name }) };
  if (!/Image/.test(reason)) return quote(`${name}: ${reason}`, { tone: 'bad' });
  return { text: texts.noImage({ name, image: shortImage(image, 'digest') }), tone: 'bad' };
}

export const status: Layer = {
  title: texts.title(),

  /** A lone container that works, or that can't be created, would only repeat the pod's status. */
  pod({ object: { spec, status: podStatus, metadata } }, { app }) {
    // While the kubelet is down, its last report says nothing about the containers.
    if (app.infrastructure.outagesOf(spec?.nodeName ?? '', 'kubelet').length > 0) return [];

    const { initContainerStatuses = [], containerStatuses = [] } = podStatus ?? {};
    const sidecars = new Set(spec?.initContainers?.filter(isSidecar).map(({ name }) => name));
    const unfinished = initContainerStatuses.filter(
      ({ name, state }) => sidecars.has(name) || state?.terminated?.exitCode !== 0,
    );
    const facts = [
      ...unfinished.map((each) =>
        describe(each, sidecars.has(each.name) ? each.name : `init ${each.name}`),
      ),
      ...containerStatuses.map((each) => describe(each, each.name)),
    ];

    const reason = containerStatuses[0]?.state?.waiting?.reason ?? '';
    const isPlain = facts.length === 1 && (facts[0]?.tone !== 'bad' || reason.startsWith('Create'));
    if (metadata.deletionTimestamp !== undefined) return [];
    if (!isPlain) return facts.map((fact) => ({ ...fact, icon: 'container' }));

    const [lone] = containerStatuses;
    if (lone?.state?.running === undefined) return [];

    const count = lone.restartCount;
    if (metadata.ownerReferences !== undefined)
      return count > 0 ? [{ text: texts.restarts({ count }), icon: 'container' }] : [];

    // A pod without an owner has no row header that names its image.
    const image = shortImage(lone.image, 'digest');
    return [{ text: texts.lone({ image, count }), icon: 'container' }];
  },
};
