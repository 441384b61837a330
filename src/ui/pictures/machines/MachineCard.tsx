// One machine of the cluster: a white card with its name, its state in a word, and what runs there.
// Off is hollow and dashed, never removed.
import { memo, useState } from 'react';
import type { Node, NodeProps } from '@xyflow/react';
import { Boxes, Database } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { useShallow } from 'zustand/shallow';
import type { MachineRecord } from '#scene/records.ts';
import { bytes } from '../../i18n/format.ts';
import {
  agentRows,
  agents,
  hasAgents,
  isNodeRole,
  partRect,
  parts,
  type MachineBox,
} from './layout.ts';
import { useGraphLayout } from './layout-context.ts';
import { isAboutEtcd, useMachineLight } from './light.ts';
import { nodeState, sideOf } from './looks.ts';
import { AgentDot, PartTile } from './PartTile.tsx';
import { OutsideCard } from './OutsideCard.tsx';
import { shortMachine } from '#scene/story/names.ts';
import { isSystem } from '../../store/system-pods.ts';
import { useScene, useView, useStory, useApps } from '../../store/use-page.ts';
import css from './machine.module.css';

export type MachineNodeType = Node<{ readonly name: string }, 'machine'>;

export const MachineCard = memo(function MachineCard({
  data: { name },
}: NodeProps<MachineNodeType>) {
  const { t } = useTranslation();
  const { t: word } = useTranslation('picture');
  const layout = useGraphLayout();
  const machine = useScene((scene) => scene.machines.get(name));
  // Not the whole record, which changes with every pod.
  const node = useScene(
    useShallow((scene) => {
      const record = scene.nodes.get(name);
      return (
        record && {
          ready: record.ready,
          unschedulable: record.unschedulable,
          pressure: record.pressure,
          hasTaint: record.taints.length > 0,
        }
      );
    }),
  );
  const hasPods = useScene((scene) => (scene.podsByNode.get(name)?.length ?? 0) > 0);
  const folded = useScene((scene) => scene.foldedByNode.get(name)?.length ?? 0);
  const side = useScene((scene) => sideOf(scene.faults.values(), name));
  const isCutOff = side === 'small';
  const isChosen = useView(
    (view) => view.chosenMachines.includes(name) || view.selected === `machine:${name}`,
  );
  const light = useMachineLight(name);
  const isGrown = useStory(
    (story) => machine?.role !== 'worker' && layout.etcd.members > 1 && isAboutEtcd(story),
  );
  const shown = useView((view) => view.layers);
  // The providers' clusters have no Calico.
  const isCloud = useScene((scene) => scene.machines.has('cloud-api'));
  const [isOpened, setOpened] = useState(false);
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
  const pressure = state === 'ready' ? node?.pressure : undefined;
  const health = isCordoned || pressure !== undefined ? 'limited' : state;
  const trouble = daysAhead > 0 ? 'clock' : health;
  const stateWord = (): string => {
    if (machine.on && isCutOff) return word('cutOff');
    if (daysAhead > 0) return word('clockAhead', { days: daysAhead });
    // A powered-off machine still shows its last known node status.
    if (!machine.on && node !== undefined && box.w > 230)
      return word(node.ready === 'True' ? 'offSeenReady' : 'offNotReady');
    if (isManaged && machine.on) return word('managed');
    if (pressure !== undefined) return word(pressure);
    if (isCordoned) return t('machine.cordoned');
    return t(`machine.${state}`);
  };
  // The names of a cloud's nodes differ only at their end.
  const shortName =
    box.w < 100 && name.length > 20 ? shortMachine(name).slice(-3) : shortMachine(name);
  const onControlPlane = machine.role !== 'worker';
  const hasEtcd = machine.role === 'etcd' || !layout.etcd.isExternal;
  const { members } = layout.etcd;
  // Omit the state label if space is short or the state is normal.
  const isNarrow = face === 'small' || face === 'column' || face === 'rows';
  const isQuiet =
    box.w < 100 ||
    (isNarrow && (health === 'ready' || (health === 'noNode' && box.w < 160)) && !isCutOff);
  // A low card has no foot for its taints.
  const isTainted =
    !onControlPlane && health === 'ready' && box.h <= 220 && node?.hasTaint === true;
  const title = (): string => {
    if (name.length <= 20)
      return face === 'small' || box.w < 110 || (layout.isPhone && face !== 'thumb')
        ? shortName
        : name;
    // A cloud's node shows its host name, without the domain, where that fits beside its state.
    const [host = name] = name.split('.');
    const needed =
      face === 'small' ? host.length * 7 + 80 : host.length * 9.5 + 60 + stateWord().length * 9;
    return needed <= box.w && !shown.addresses ? host : shortName;
  };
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
      data-pods={hasPods}
      style={{ width: box.w, height: box.h }}
    >
      <button
        type="button"
        tabIndex={-1}
        className={css.plate}
        data-thing={`machine:${name}`}
        data-state={state}
        aria-label={t('machine.label', {
          role: t(`role.${machine.role}`),
          name,
          address: machine.address,
          state: stateWord(),
        })}
      >
        <b>{title()}</b>
        {!isNarrow && machine.on && box.w > 230 && name.length < 12 && (
          <small>
            {face === 'wide'
              ? word('controlPlane')
              : (isTainted && word('tainted')) || t(`role.${machine.role}`)}
          </small>
        )}
        {shown.addresses && face !== 'small' && <small>{machine.address}</small>}
        {face === 'small' && box.w >= 100 && isQuiet && <PodCount name={name} width={box.w} />}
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
          const rect = partRect(box, part, isGrown, hasEtcd);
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
          {(machine.role === 'etcd'
            ? agents.slice(0, 2)
            : agents.filter((agent) => !isCloud || agent !== 'calico-node')
          ).map((agent) => (
            <AgentDot key={agent} machine={name} agent={agent} on={machine.on} />
          ))}
          {folded > 0 && (
            <small className={css.folded}>{word('systemPods', { count: folded })}</small>
          )}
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
      {face === 'node' && !hasPods && light === undefined && health === 'ready' && (
        <FreeRoom box={box} />
      )}
      {face === 'node' && box.h > 220 && (
        <span className={css.foot}>
          <Reserved name={name} isWide={box.w >= 290} />
          <span>
            <Disks node={name} width={box.w} />
            <Holdings name={name} images={machine.images} />
            <PodCount name={name} width={box.w} />
          </span>
        </span>
      )}
    </div>
  );
});

/** Counts the pods once there are too many to see at a glance. */
function PodCount({ name, width }: { readonly name: string; readonly width: number }) {
  const { t } = useTranslation('picture');
  const count = useScene((scene) => scene.podsByNode.get(name)?.length ?? 0);
  const system = useScene((scene) =>
    width > 220 ? (scene.podsByNode.get(name)?.filter(isSystem).length ?? 0) : 0,
  );
  const isFolded = useScene((scene) => scene.foldedByNode.has(name));
  return (
    count > 6 &&
    !isFolded && (
      <small>
        {system > 2 ? t('ownAndSystem', { own: count - system, system }) : t('pods', { count })}
      </small>
    )
  );
}

/**
 * For CPU and memory: the share that pods have reserved by their requests, and darker, the share in
 * use.
 */
function Reserved({ name, isWide }: { readonly name: string; readonly isWide: boolean }) {
  const { t } = useTranslation('picture');
  const shares = useScene(
    useShallow((scene) => {
      const { requested, used, capacity } = scene.nodes.get(name) ?? {};
      const share = (part: typeof used, of: 'cpuMilli' | 'memoryBytes') =>
        Math.round((100 * (part?.[of] ?? 0)) / (capacity?.[of] || 1));
      return [
        share(requested, 'cpuMilli'),
        share(used, 'cpuMilli'),
        share(requested, 'memoryBytes'),
        share(used, 'memoryBytes'),
      ];
    }),
  );
  return (
    <span className={css.bars}>
      {isWide && t('bars.reserved')}
      {(['cpu', 'memory'] as const).map((of, at) => {
        const [reserved = 0, used = 0] = shares.slice(2 * at);
        const words = t('bars.words', { of: t(`bars.${of}`), reserved, used });
        return (
          <span key={of} role="img" aria-label={words} title={words} data-bar={of}>
            {t(`bars.${of}`)}
            <i>
              <i style={{ width: `${reserved}%` }} />
              <i style={{ width: `${used}%` }} />
            </i>
            {isWide && `${reserved}%`}
          </span>
        );
      })}
    </span>
  );
}

/** The volumes on a node: by name where there is room, else counted. */
function Disks({ node, width }: { readonly node: string; readonly width: number }) {
  const { t } = useTranslation('picture');
  const disks = useApps(useShallow((apps) => apps.disks.filter((disk) => disk.node === node)));
  const [first] = disks;
  if (first === undefined) return null;
  const words = disks.map(({ name, size }) => `${name} ${size}`);
  const isNamed = disks.length === 1 && first.name.length * 7 + 220 <= width;
  return (
    <button
      type="button"
      tabIndex={-1}
      className={css.disk}
      data-thing={first.id}
      data-disks={disks.length}
      title={words.join('\n')}
    >
      <Database size={13} aria-hidden="true" />
      {isNamed ? words[0] : t('volumes', { count: disks.length })}
    </button>
  );
}

/** The node's taints or, if it has none, the images on its disk. */
function Holdings({ name, images }: Pick<MachineRecord, 'name' | 'images'>) {
  const { t } = useTranslation('picture');
  const taints = useScene((scene) => scene.nodes.get(name)?.taints.join(', ') ?? '');
  if (taints === '')
    return (
      <span title={images.map((image) => image.name).join('\n')}>
        {t('images', { count: images.length })}
      </span>
    );
  return (
    <span data-taints title={taints}>
      {t('taints', { taints: taints.replaceAll('node.kubernetes.io/', '') })}
    </span>
  );
}

/** A worker without pods shows where they will stand, and what it has left for them. */
function FreeRoom({ box: { name, x, y, podArea } }: { readonly box: MachineBox }) {
  const { t } = useTranslation('picture');
  const node = useScene((scene) => scene.nodes.get(name));
  if (node === undefined || podArea === undefined || podArea.h < 48 || node.taints.length > 0)
    return null;
  const free = (of: 'cpuMilli' | 'memoryBytes') => node.capacity[of] - node.requested[of];
  return (
    <div
      className={css.empty}
      style={{
        left: podArea.x - x - 1,
        top: podArea.y - y,
        width: podArea.w,
        height: podArea.h - 4,
      }}
    >
      {podArea.h > 110 && <Boxes size={34} strokeWidth={1.3} />}
      <b>{t('room')}</b>
      {t('free', { cpu: free('cpuMilli') / 1000, memory: bytes(free('memoryBytes')) })}
    </div>
  );
}
