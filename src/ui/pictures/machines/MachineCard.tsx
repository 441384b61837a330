// One machine in the cluster: its name, any abnormal state, its power button, and what runs on it.
// A powered-off machine is dark, and is never removed.
import { memo, useState } from 'react';
import type { Node, NodeProps } from '@xyflow/react';
import { Check, Database, Minus, Power } from 'lucide-react';
import { useShallow } from 'zustand/shallow';
import { defineText } from '#actions/text.ts';
import type { MachineRecord } from '#scene/records.ts';
import { shortMachine } from '#scene/story/names.ts';
import { useTranslation } from '../../i18n/translate.ts';
import { useSay } from '../../i18n/say.ts';
import { switchPower } from '../../store/actions.ts';
import { useApps, usePage, useScene, useStory, useView } from '../../store/use-page.ts';
import { useMapDetail } from './detail.ts';
import { agents, hasFoot, isNodeRole, partRect, parts, type MachineBox } from './layout.ts';
import { useGraphLayout } from './layout-context.ts';
import { useMachineLight } from './light.ts';
import { sideOf } from './looks.ts';
import { machineLook, noPowerText, type NodeFacts } from './machine-look.ts';
import { OutsideCard } from './OutsideCard.tsx';
import { AgentChip, PartTile } from './PartTile.tsx';
import css from './machine.module.css';

export type MachineNodeType = Node<{ readonly name: string }, 'machine'>;

/** A node always shows its CPU or memory bar once pods request this percentage of it. */
const nearlyFull = 80;

const managesText = defineText('map.manages', {
  en: 'manages the workers',
  ko: '워커 노드를 관리해요',
});

interface CardProps {
  readonly machine: MachineRecord;
  readonly box: MachineBox;
}

export const MachineCard = memo(function MachineCard({
  data: { name },
}: NodeProps<MachineNodeType>) {
  const box = useGraphLayout().boxes.get(name);
  const machine = useScene((scene) => scene.machines.get(name));
  const light = useMachineLight(name);
  if (machine === undefined || box === undefined) return null;
  if (!isNodeRole(machine.role)) return <OutsideCard machine={machine} box={box} light={light} />;
  return <NodeCard machine={machine} box={box} light={light} />;
});

/** Selects a few fields, because the whole record changes with every pod. */
function useNodeFacts(name: string): NodeFacts | undefined {
  return useScene(
    useShallow((scene) => {
      const node = scene.nodes.get(name);
      if (node === undefined) return undefined;

      const { ready, unschedulable, pressure, taints } = node;
      return { ready, unschedulable, hasTaint: taints.length > 0, ...(pressure && { pressure }) };
    }),
  );
}

/** Returns as much of a name as fits. Long cloud node names differ only at the end. */
function titleOf(name: string, width: number): string {
  if (name.length <= 20) return shortMachine(name);

  const [host = name] = name.split('.');
  const [letterWidth, margins] = [10, 60];
  if (host.length * letterWidth + margins <= width) return host;
  return width < 100 ? shortMachine(name).slice(-3) : shortMachine(name);
}

function NodeCard({ machine, box, light }: CardProps & { readonly light: string | undefined }) {
  const { t } = useTranslation();
  const say = useSay();
  const { name, role, on, address } = machine;
  const isCutOff = useScene((scene) => sideOf(scene.faults.values(), name) === 'small');
  const { state, tag } = machineLook(machine, useNodeFacts(name), isCutOff);
  const isChosen = useView(
    (view) => view.chosenMachines.includes(name) || view.selected === `machine:${name}`,
  );
  const showsAddress = useView((view) => view.layers.addresses) && box.w >= 170;
  const hasStory = useStory((story) => story.openStory !== undefined);
  const isScheduling = useStory((state) => state.openStory?.closeUp?.name === 'choice');
  const title = titleOf(name, box.w);
  const stateWord = tag === undefined || !on ? t(`machine.${state}`) : say(tag.text);
  const hasRole =
    box.w >= (on ? 150 : 200) + title.length * 8 ||
    (box.w >= 150 && on && tag === undefined && title.length < 5);

  return (
    <div
      className={css.machine}
      data-machine={name}
      data-face={box.face}
      data-role={role}
      data-on={on}
      data-cut-off={isCutOff}
      data-light={light}
      data-chosen={isChosen}
      data-told={hasStory}
      style={{ width: box.w, height: box.h }}
    >
      <button
        type="button"
        tabIndex={-1}
        className={css.plate}
        data-thing={`machine:${name}`}
        data-state={state}
        aria-label={t('machine.label', {
          role: t(`role.${role}`),
          name,
          address,
          state: stateWord,
        })}
      >
        <b>{title}</b>
        {showsAddress ? <small>{address}</small> : hasRole && <small>{t(`role.${role}`)}</small>}
        {tag !== undefined && on && (
          <span className={css.tag} data-tone={tag.tone}>
            {box.w >= 130 ? say(tag.text) : '!'}
          </span>
        )}
      </button>
      {on ? (
        <Programs machine={machine} box={box} light={light} />
      ) : (
        <Dark box={box} note={tag && say(tag.text)} />
      )}
      {isScheduling ? <FilterMark name={name} /> : <PowerButton machine={machine} box={box} />}
      {on && box.face === 'node' && <Foot machine={machine} box={box} />}
    </div>
  );
}

function Programs({ machine, box, light }: CardProps & { readonly light: string | undefined }) {
  const { t } = useTranslation('picture');
  const { etcd } = useGraphLayout();
  const { name, role, provider } = machine;
  const showsAll = useView((view) => view.layers.system) && box.w >= 150;
  const [isOpened, setOpened] = useState(false);
  const say = useSay();
  if (useMapDetail() !== 'programs')
    return (
      role === 'master' && (
        <p className={css.managed} data-plain-master>
          {say(managesText())}
        </p>
      )
    );
  // Expand the box when a story mentions the provider's components.
  if (provider !== undefined && !isOpened && light !== 'holds')
    return (
      <button
        type="button"
        className={css.managed}
        data-closed-box
        onClick={(event) => {
          event.stopPropagation();
          setOpened(true);
        }}
      >
        <b>{t(box.w < 260 ? 'managedShort' : 'managedText', { provider })}</b>
        {t(box.w < 260 ? 'lookInsideShort' : 'lookInside')}
      </button>
    );

  const ownAgents = role === 'etcd' ? agents.slice(0, 2) : agents;
  return (
    <>
      {parts.map((part) => {
        const rect = partRect(box, part, etcd.isExternal);
        return (
          rect && (
            <PartTile key={part} machine={name} part={part} isAlone={etcd.members < 2} {...rect} />
          )
        );
      })}
      {provider === undefined && box.w >= 100 && (
        <div className={css.agents} data-all={showsAll}>
          {ownAgents.map((agent) => (
            <AgentChip key={agent} machine={name} agent={agent} isAskedFor={showsAll} />
          ))}
        </div>
      )}
    </>
  );
}

/**
 * The label of a machine that is powered off. A worker still shows its dead pods, so the label goes
 * below them, or next to the name on a short card.
 */
function Dark({ box, note }: { readonly box: MachineBox; readonly note: string | undefined }) {
  const say = useSay();
  if (box.face === 'small') return null;
  if (box.face === 'node' && !hasFoot(box))
    return <b className={css.darkBesideName}>{say(noPowerText)}</b>;
  return (
    <p className={css.dark}>
      <Power size={box.row === 0 ? 30 : 15} strokeWidth={1.6} aria-hidden="true" />
      <b>{say(noPowerText)}</b>
      {box.row > 0 && box.w >= 230 && note}
    </p>
  );
}

function PowerButton({ machine: { name, on, provider }, box }: CardProps) {
  const page = usePage();
  const { t } = useTranslation('picture');
  if (!page.can.runCommands || provider !== undefined) return null;

  const label = t(on ? 'powerOff' : 'powerOn', { name: shortMachine(name) });
  return (
    <button
      type="button"
      // In a large cluster, keyboard users reach the machines through their menus.
      tabIndex={box.face === 'small' ? -1 : 0}
      className={css.power}
      data-power={name}
      data-on={on}
      aria-label={label}
      title={label}
      onClick={(event) => {
        event.stopPropagation();
        switchPower(page, name, !on);
      }}
    >
      <Power size={15} strokeWidth={2.2} aria-hidden="true" />
    </button>
  );
}

/**
 * During scheduling, whether this node passed the filters. Being filtered out isn't shown as a
 * failure.
 */
function FilterMark({ name }: { readonly name: string }) {
  const hasPassed = useStory(({ openStory }) =>
    openStory?.closeUp?.name === 'choice' && !openStory.isAtEnd
      ? openStory.closeUp.verdicts[name]
      : undefined,
  );
  if (hasPassed === undefined) return null;

  const Sign = hasPassed ? Check : Minus;
  return (
    <i className={css.verdict} data-passed={hasPassed} aria-hidden="true">
      <Sign size={13} strokeWidth={3} />
    </i>
  );
}

function Foot({ machine: { name, images }, box }: CardProps) {
  const { t } = useTranslation('picture');
  const isAskedFor = useView((view) => view.layers.resources);
  return (
    <span className={css.foot}>
      <Reserved name={name} isAskedFor={isAskedFor} />
      <Disks node={name} width={box.w} />
      {isAskedFor && box.w >= 300 && (
        <span title={images.map((image) => image.name).join('\n')}>
          {t('images', { count: images.length })}
        </span>
      )}
    </span>
  );
}

/**
 * For CPU and memory: the fraction that pods have requested and, in a darker color, the fraction in
 * use.
 */
function Reserved({ name, isAskedFor }: { readonly name: string; readonly isAskedFor: boolean }) {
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
      {(['cpu', 'memory'] as const).map((of, at) => {
        const [reserved = 0, used = 0] = shares.slice(2 * at);
        if (!isAskedFor && reserved < nearlyFull) return null;

        const words = t('bars.words', { of: t(`bars.${of}`), reserved, used });
        return (
          <span key={of} role="img" aria-label={words} title={words} data-bar={of}>
            {t(`bars.${of}`)}
            <i>
              <i style={{ width: `${reserved}%` }} />
              <i style={{ width: `${used}%` }} />
            </i>
          </span>
        );
      })}
    </span>
  );
}

/** The volumes on a node, listed by name if there is space and counted otherwise. */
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
