// One machine of the cluster: a white card with its name, its state in a word, and what runs there. Off is hollow and dashed, never
// removed.
import { memo, useEffect, useState } from 'react';
import type { Node, NodeProps } from '@xyflow/react';
import { useTranslation } from 'react-i18next';
import type { NodeRecord } from '../../scene/records.ts';
import { useScene } from '../store/scene-store.ts';
import { usePacedScene } from '../store/paced.ts';
import { useStory } from '../store/story-store.ts';
import { useView } from '../store/view-store.ts';
import { agentRows, agents, hasAgents, isNodeRole, partRect, parts } from './layout.ts';
import { useGraphLayout } from './layout-context.ts';
import { isAboutEtcd, useMachineLight } from './light.ts';
import { isSystem, nodeState, sideOf } from './looks.ts';
import { AgentDot, PartTile } from './PartTile.tsx';
import { OutsideCard } from './OutsideCard.tsx';
import { useShown } from './shown.ts';
import { shortMachine } from '../../scene/story/names.ts';
import css from './machine.module.css';

export type MachineNodeType = Node<{ readonly name: string }, 'machine'>;

export const MachineCard = memo(function MachineCard({ data: { name } }: NodeProps<MachineNodeType>) {
  const { t } = useTranslation();
  const { t: word } = useTranslation('picture');
  const layout = useGraphLayout();
  const machine = useScene((scene) => scene.machines.get(name));
  const node = usePacedScene(`node/${name}`, (scene) => scene.nodes.get(name));
  const podCount = usePacedScene(`pods/${name}`, (scene) => scene.podsByNode.get(name)?.length ?? 0);
  const systemPods = usePacedScene(`system/${name}`, (scene) => scene.podsByNode.get(name)?.filter(isSystem).length ?? 0);
  const side = useScene((scene) => sideOf(scene.faults.values(), name));
  const isCutOff = side === 'small';
  const isChosen = useView((view) => view.chosenMachines.includes(name) || view.selected === `machine:${name}`);
  const light = useMachineLight(name);
  const isGrown = useStory(isAboutEtcd);
  const shown = useShown((all) => all);
  // The providers' clusters have no Calico.
  const isCloud = useScene((scene) => scene.machines.has('cloud-api'));
  const [isOpened, setOpened] = useState(false);
  useEffect(() => {
    // For the budget: how soon something of the cluster is drawn.
    if (performance.getEntriesByName('first-node').length === 0) performance.mark('first-node');
  }, []);
  const box = layout.boxes.get(name);
  if (machine === undefined || box === undefined) return null;
  if (!isNodeRole(machine.role)) return <OutsideCard machine={machine} box={box} light={light} />;

  const { face } = box;
  // External etcd machines and a managed control plane are not nodes.
  const isManaged = machine.provider !== undefined;
  // A story that speaks of the provider's programs opens the box.
  const isClosed = isManaged && !isOpened && light !== 'holds';
  const isNoNode = isManaged || (machine.role === 'etcd' && node === undefined);
  const seen = nodeState(machine, node);
  const state = isNoNode && machine.on ? 'ready' : seen;
  const daysAhead = machine.on ? Math.round((machine.skewMs ?? 0) / 86_400_000) : 0;
  const isCordoned = node?.unschedulable === true && state === 'ready';
  const health = isCordoned ? 'cordoned' : state;
  const trouble = daysAhead > 0 ? 'clock' : health;
  const stateWord = (): string => {
    if (machine.on && isCutOff) return word('cutOff');
    if (daysAhead > 0) return word('clockAhead', { days: daysAhead });
    // A powered-off machine still shows its last known node status.
    if (!machine.on && node !== undefined && box.w > 230) return word(node.ready === 'True' ? 'offSeenReady' : 'offNotReady');
    if (isManaged && machine.on) return word('managed');
    if (isCordoned) return t('machine.cordoned');
    return t(`machine.${state}`);
  };
  // The names of a cloud's nodes differ only at their end.
  const shortName = box.w < 100 && name.length > 20 ? shortMachine(name).slice(-3) : shortMachine(name);
  const podsText =
    systemPods > 2 && box.w > 220
      ? word('ownAndSystem', { own: podCount - systemPods, system: systemPods })
      : word('pods', { count: podCount });
  const onControlPlane = machine.role !== 'worker';
  const hasEtcd = machine.role === 'etcd' || !layout.etcd.isExternal;
  const { members } = layout.etcd;
  // Omit the state label if space is short or the state is normal.
  const isNarrow = face === 'small' || face === 'column' || face === 'rows';
  const isQuiet = box.w < 100 || (isNarrow && health === 'ready' && !isCutOff);
  return (
    <div
      className={css.machine}
      data-machine={name}
      data-face={face}
      data-role={machine.role}
      data-on={machine.on}
      data-side={side}
      data-light={light}
      data-chosen={isChosen}
      data-pods={podCount > 0}
      style={{ width: box.w, height: box.h }}
    >
      <button
        type="button"
        tabIndex={-1}
        className={css.plate}
        data-thing={`machine:${name}`}
        data-state={state}
        aria-label={t('machine.label', { role: t(`role.${machine.role}`), name, address: machine.address, state: stateWord() })}
      >
        <b>{face === 'small' || name.length > 20 || (layout.isPhone && face !== 'thumb') ? shortName : name}</b>
        {!isNarrow && machine.on && box.w > 230 && name.length < 12 && (
          <small>{face === 'wide' ? word('controlPlane') : t(`role.${machine.role}`)}</small>
        )}
        {shown.addresses && face !== 'small' && <small>{machine.address}</small>}
        {face === 'small' && box.w >= 100 && isQuiet && podCount > 6 && <small>{podsText}</small>}
        {isQuiet ? (
          <i className={css.lamp} data-state={machine.on && isCutOff ? 'cut' : trouble} />
        ) : (
          <span className={css.tag} data-state={machine.on && isCutOff ? 'cut' : trouble}>
            {stateWord()}
          </span>
        )}
      </button>
      {onControlPlane &&
        !isClosed &&
        parts.map((part) => {
          const rect = partRect(box, part, isGrown && members > 1, hasEtcd);
          return (
            rect !== undefined && (
              <PartTile
                key={part}
                machine={name}
                part={part}
                rect={rect}
                face={face}
                on={machine.on}
                isGrown={isGrown}
                isAlone={members < 2}
              />
            )
          );
        })}
      {hasAgents(box) && !isManaged && (
        <div
          className={css.agents}
          data-lines={face === 'rows' ? 0 : agentRows(box.w)}
          style={face === 'wide' ? { top: box.lane + 32 } : {}}
        >
          {(machine.role === 'etcd' ? agents.slice(0, 2) : agents.filter((agent) => !isCloud || agent !== 'calico-node')).map((agent) => (
            <AgentDot key={agent} machine={name} agent={agent} on={machine.on} />
          ))}
        </div>
      )}
      {isClosed && (
        <button
          type="button"
          className={css.managed}
          data-closed-box
          onClick={(event) => {
            event.stopPropagation();
            setOpened(true);
          }}
        >
          <b>{word(isNarrow ? 'managedShort' : 'managedText', { provider: machine.provider })}</b>
          {word(isNarrow ? 'lookInsideShort' : 'lookInside')}
        </button>
      )}
      {face === 'node' && box.h > 140 && podCount === 0 && light === undefined && <span className={css.empty}>{word('noPods')}</span>}
      {face === 'node' && box.h > 220 && (podCount > 6 || shown.capacity) && (
        <span className={css.foot}>
          {shown.capacity && node !== undefined && <span>{word('capacity', requestedOf(node))}</span>}
          {podCount > 6 && <span>{podsText}</span>}
        </span>
      )}
    </div>
  );
});

/** How much of a node is requested, in percent. */
function requestedOf({ requested, capacity }: NodeRecord): { readonly cpu: number; readonly memory: number } {
  const part = (value: number, whole: number) => (whole === 0 ? 0 : Math.round((100 * value) / whole));
  return { cpu: part(requested.cpuMilli, capacity.cpuMilli), memory: part(requested.memoryBytes, capacity.memoryBytes) };
}
