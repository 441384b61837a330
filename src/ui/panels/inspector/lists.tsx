// Lists that lead to what the map may not draw: a machine's contents, and a component's connections.
import { shortMachine } from '#scene/record/names.ts';
import type { MachineRecord, ProcessRecord, WireRecord } from '#scene/record/records.ts';
import type { Block, Box } from '#scene/draw/overview/model.ts';
import { useFirstItems } from '../../design/ShowMore.tsx';
import { useSay } from '../../i18n/say.ts';
import { DiagramView } from '../../pictures/diagram/DiagramView.tsx';
import { chipProgram, processLook } from '../../pictures/map/machines/looks.ts';
import { useScene } from '../../store/hooks/use-page.ts';
import { programName } from './describe.ts';
import { Nothing } from './views.tsx';
import { uiLabels } from '../../labels/ui.ts';

const maxBoxes = 120;

const chips = (title: string, boxes: readonly Box[]): Block[] =>
  boxes.length === 0 ? [] : [{ shape: 'chips', title, boxes }];

export function Contents({ machine: { name, on } }: { readonly machine: MachineRecord }) {
  const say = useSay();
  const processes = useScene((scene) => scene.processesByMachine.get(name)) ?? [];
  const pods = useScene((scene) => scene.podsByNode.get(name)) ?? [];
  const conditions = useScene((scene) => scene.nodes.get(name)?.conditions) ?? [];

  const components = processes
    .filter(
      (each) =>
        each.exitCode !== 0 &&
        (each.pod === null ? each.program !== 'pause' : chipProgram(each) !== undefined),
    )
    .map((each) => ({
      id: each.id,
      label: programName(each.name),
      note: say(uiLabels[`state.${processLook(each, on)}`]({ code: each.exitCode ?? 0 })),
    }));

  return (
    <DiagramView
      blocks={[
        ...chips(say(uiLabels['inspector.processes']()), components),
        ...chips(
          say(uiLabels['inspector.pods']()),
          pods.map((pod) => ({ id: pod.id, pod: pod.id, label: pod.name, note: pod.status })),
        ),
        ...chips(
          say(uiLabels['inspector.conditions']()),
          conditions.map(({ type, status }) => ({ label: type, note: status })),
        ),
      ]}
    />
  );
}

export function Connections({ process: { machine, name } }: { readonly process: ProcessRecord }) {
  const say = useSay();
  const wires = [...useScene((scene) => scene.wires).values()];
  const isOwn = (end: WireRecord['from']) => end.machine === machine && end.process === name;

  const boxes = wires
    .filter(({ from, to }) => isOwn(from) || isOwn(to))
    .map(({ id, from, to }) => {
      const [sign, peer] = isOwn(from) ? ['→', to] : ['←', from];
      return {
        id,
        label: `${sign} ${programName(peer.process)}`,
        note: shortMachine(peer.machine),
      };
    });

  const [listed, more] = useFirstItems(boxes, maxBoxes);
  if (boxes.length === 0) return <Nothing />;
  return (
    <>
      <DiagramView blocks={chips(say(uiLabels['inspector.wires']()), listed)} />
      {more}
    </>
  );
}
