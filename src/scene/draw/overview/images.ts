// The overviews of a container runtime and of a registry.
import { defineTexts } from '#text/text.ts';
import { first } from '#lib/order.ts';
import type { RuntimeView } from '#programs/node/containerd/events.ts';
import { parseImageName } from '#wire/images/image-name.ts';
import { shortMachine, shortPod } from '../../record/names.ts';
import type { MachineRecord, PodRecord, ProcessRecord } from '../../record/records.ts';
import type { Block, Box, Fan, Overview, Sources } from './model.ts';
import { chips, note, noteMore, fanTable } from './blocks.ts';
import { imageLabel } from './boxes.ts';
import { podsOn, preferApps } from './examples.ts';
import { isPast } from './sources.ts';
import { common } from './texts.ts';

const texts = defineTexts('overview.images', {
  sandboxes: 'Sandboxes',
  containers: 'Running containers',
  nests: 'Each pod is a sandbox with its containers',
  lost: 'Pods assigned to this node',
  cached: 'Images on this machine',
  pulling: 'pulling from {{registry}}',
  CONTAINER_CREATED: 'created',
  CONTAINER_EXITED: 'exited ({{code}})',
  CONTAINER_UNKNOWN: 'unknown',
  holders: 'Cached on',
  machines: '{{count}} machines',
  unused: 'No node has an image from this registry.',
});

const maxSandboxes = 3;
const maxImages = 6;

function parse(image: string) {
  const name = parseImageName(image);
  return 'problem' in name ? { canonical: image, registry: '' } : name;
}

/** Orders images like the first of `pods` that runs each, and gives them that pod's color. */
function imageBoxes(
  images: Iterable<string>,
  pods: readonly PodRecord[],
): ReadonlyMap<string, Box> {
  const unused = new Set(images);
  const boxes = new Map<string, Box>();
  const uses = pods.flatMap(({ id, containers }) => containers.map(({ image }) => ({ id, image })));
  for (const [image, [use]] of Map.groupBy(uses, (each) => each.image)) {
    const { canonical } = parse(image);
    if (unused.delete(canonical))
      boxes.set(canonical, { label: imageLabel(canonical), pod: use?.id });
  }

  for (const image of unused) boxes.set(image, { label: imageLabel(image) });
  return boxes;
}

function containerBoxes(
  { containers }: RuntimeView,
  sandbox: string,
  pod: string | undefined,
): Box[] {
  // The runtime also keeps a container's previous attempt.
  const attempts = containers
    .filter((each) => each.podSandboxId === sandbox)
    .sort((a, b) => a.createdAtMs - b.createdAtMs);
  const latest = new Map(attempts.map((each) => [each.metadata.name, each]));

  return [...latest].map(([label, { state, exitCode: code }]) => {
    const stopped = code === 0 ? undefined : 'bad';
    return {
      label,
      note: state === 'CONTAINER_RUNNING' ? common.running() : texts[state]({ code }),
      look: state === 'CONTAINER_RUNNING' ? 'filled' : stopped,
      pod,
    };
  });
}

/** Only the images on its disk outlast the power. */
function poweredOffRuntime({ shown }: Sources, machine: string): Overview {
  const pods = podsOn(shown, machine);
  const active = pods.filter(({ mark }) => mark !== 'done');
  const nests = preferApps(active)
    .slice(0, maxSandboxes)
    .map(({ id, name, containers }): Fan => ({
      from: { label: shortPod(name), pod: id, id },
      to: containers.map((each) => ({ label: each.name, note: common.off(), look: 'bad' })),
    }));

  const { images = [] } = shown.records('machine').find(({ name }) => name === machine) ?? {};
  const cached = imageBoxes(
    images.map(({ name }) => name),
    pods,
  );
  const lost: Block[] = nests.length > 0 ? [{ shape: 'nests', title: texts.lost(), nests }] : [];

  return {
    facts: [{ label: texts.containers(), value: '0' }],
    diagram: {
      name: 'runtime',
      blocks: [
        ...lost,
        ...noteMore(active.length - nests.length),
        chips(texts.cached(), [...cached.values()], maxImages - 1),
      ],
    },
  };
}

export function runtimeOverview(sources: Sources, { machine, name }: ProcessRecord): Overview {
  if (sources.shown.isOff(machine)) return poweredOffRuntime(sources, machine);

  const view = sources.view<RuntimeView>(machine, name, 'runtime');
  if (view === undefined) return { facts: [] };

  const pods = podsOn(sources.present, machine);
  const sandboxes = view.sandboxes
    .filter(({ state }) => state === 'SANDBOX_READY')
    .map(({ id, ip, metadata }) => ({ id, ip, ...metadata }))
    .reverse()
    .sort(sources.present.ranking.compare);
  const nests = preferApps(sandboxes)
    .slice(0, maxSandboxes)
    .map((sandbox): Fan => {
      const id = pods.find(
        (pod) => pod.name === sandbox.name && pod.namespace === sandbox.namespace,
      )?.id;

      return {
        from: { label: shortPod(sandbox.name), note: sandbox.ip, pod: id, id },
        to: containerBoxes(view, sandbox.id, id),
      };
    });

  const pulls = view.pulls.map((image): Box => ({
    label: imageLabel(image),
    note: texts.pulling({ registry: parse(image).registry }),
    look: 'pending',
  }));
  const running = view.containers.filter(({ state }) => state === 'CONTAINER_RUNNING');
  return {
    isPresent: isPast(sources),
    facts: [
      { label: texts.sandboxes(), value: String(sandboxes.length) },
      { label: texts.containers(), value: String(running.length) },
      { label: common.images(), value: String(view.images.length) },
    ],
    diagram: {
      name: 'runtime',
      blocks: [
        { shape: 'nests', title: texts.nests(), nests },
        ...noteMore(sandboxes.length - nests.length),
        chips(texts.cached(), [...pulls, ...imageBoxes(view.images, pods).values()], maxImages - 1),
      ],
    },
  };
}

export function registryOverview({ shown }: Sources, { name, address }: MachineRecord): Overview {
  const copies = shown
    .records('machine')
    .toSorted(first(({ role }) => role === 'worker'))
    .flatMap((machine) =>
      machine.images
        .filter((image) => image.name.startsWith(`${name}/`))
        .map((image) => ({ image: image.name, machine: shortMachine(machine.name) })),
    );
  const holders = Map.groupBy(copies, ({ image }) => image);

  const boxes = imageBoxes(holders.keys(), shown.records('pod').sort(shown.ranking.compare));
  const fans = [...boxes].slice(0, maxImages).map(([image, box]): Fan => {
    const machines = holders.get(image)?.map(({ machine }) => machine) ?? [];
    const list = machines.join(', ');
    return {
      from: { ...box, look: 'filled' },
      to: [{ label: list.length > 22 ? texts.machines({ count: machines.length }) : list }],
    };
  });

  return {
    facts: [
      { label: common.address(), value: address },
      { label: common.images(), value: String(holders.size) },
    ],
    diagram: {
      name: 'registry',
      blocks:
        fans.length === 0
          ? [note(texts.unused())]
          : fanTable(common.images(), texts.holders(), fans, holders.size),
    },
  };
}
