// A machine's programs: a tile for each part of the control plane, a named dot for each agent.
// State by shape and word first: off is hollow and dashed, standby dashed, active filled, a leader
// says so.
import { RefreshCw } from 'lucide-react';
import { useShallow } from 'zustand/react/shallow';
import { memo } from 'react';
import { useTranslation } from 'react-i18next';
import { activityOf, gates, gatesOf, loopsOf, type GateState } from '#scene/story/activity.ts';
import { partThing } from '#scene/story/story.ts';
import type { RaftRecord } from '#scene/records.ts';
import { Pictogram } from '../../design/pictograms.tsx';
import type { SceneState } from '../../store/scene-store.ts';
import type { agents, Face, Part, Rect } from './layout.ts';
import { useIsOnWay } from './light.ts';
import { chipProcess, processLook, sideOf } from './looks.ts';
import { useScene, useView, useStory, usePage } from '../../store/use-page.ts';
import css from './part.module.css';

function usePart(machine: string, program: string, on: boolean) {
  const process = useScene((scene) => chipProcess(scene.processesByMachine.get(machine), program));
  const id = `process:${machine}/${process?.name ?? program}`;
  const isChosen = useView((view) => view.selected === id);
  // The style sheet dims the others, so they need not render when a story begins.
  const isLit = useStory(({ lit }) => lit?.has(partThing(machine, program)) === true);
  const isOnWay = useIsOnWay(machine, program);
  return {
    process,
    id,
    isChosen,
    light: isLit || isOnWay ? 'lit' : undefined,
    look: processLook(process, on),
  };
}

/** Whether the machine is cut off and its etcd member knows no leader. */
function lacksMajority({ faults, processesByMachine }: SceneState, machine: string): boolean {
  return (
    sideOf(faults.values(), machine) === 'small' &&
    chipProcess(processesByMachine.get(machine), 'etcd')?.raft?.leader === ''
  );
}

/**
 * Whether a member leads in a later term. A leader that is cut off does not know that for a moment.
 */
function hasLaterLeader({ machines, processesByMachine }: SceneState, term: number): boolean {
  return [...machines.values()].some(({ name, role }) => {
    const raft =
      role === 'worker' ? undefined : chipProcess(processesByMachine.get(name), 'etcd')?.raft;
    return raft?.role === 'leader' && raft.term > term;
  });
}

interface TileProps {
  readonly machine: string;
  readonly part: Part;
  readonly rect: Rect;
  readonly face: Face;
  readonly on: boolean;
  /** The story is about etcd: its logs are shown. */
  readonly isGrown: boolean;
  /** The only control plane machine, so there are no followers or standbys. */
  readonly isAlone: boolean;
}

export const PartTile = memo(function PartTile({
  machine,
  part,
  rect,
  face,
  on,
  isGrown,
  isAlone,
}: TileProps) {
  const { t } = useTranslation();
  const { t: word } = useTranslation('picture');
  const { process, id, isChosen, light, look: ownLook } = usePart(machine, part, on);
  // For some seconds after a cut, a process still believes that it leads or serves. It can no
  // longer store anything.
  const isStranded = useScene(
    (scene) =>
      part !== 'etcd' &&
      (ownLook === 'leads' || ownLook === 'ready') &&
      lacksMajority(scene, machine),
  );
  const look = isStranded ? 'starting' : ownLook;
  const raft = on && process?.state === 'running' ? (process.raft ?? undefined) : undefined;
  const isDeposed = useScene(
    (scene) => !isAlone && raft?.role === 'leader' && hasLaterLeader(scene, raft.term),
  );
  const isWell = look === 'ready' || look === 'leads';
  const activity = useStory(({ told }) => {
    const step = told?.isAtEnd === false ? told.story.steps.at(-1) : undefined;
    return step && isWell ? activityOf(step, partThing(machine, part)) : undefined;
  });
  const inside = useStory(
    useShallow(({ told }): readonly string[] => {
      const steps =
        told?.isAtEnd === false && light !== undefined && rect.h >= 58 && rect.w >= 112
          ? told.story.steps
          : [];
      const last = steps.at(-1);
      if (part === 'kube-apiserver') return (last && gatesOf(last)) ?? [];
      return part === 'kube-controller-manager'
        ? loopsOf(steps, partThing(machine, part)).slice(rect.h >= 110 ? -2 : -1)
        : [];
    }),
  );
  const stateWord = (): string => {
    if (raft !== undefined && !isAlone) return raftWord(raft);
    if (activity !== undefined) return word(`doing.${activity}`);
    if (look === 'refusing') return word('state.refusing');
    if (isStranded) return word('state.cannotWrite');
    if (look === 'exited') return word('state.exited', { code: process?.exitCode ?? 0 });
    // A program's only instance has no followers, so its tile shows its purpose instead of its
    // role.
    if (isWell && isAlone && face === 'wide') return word(`job.${part}`);
    if (isWell && isAlone) return word('state.ready');
    if (part === 'kube-apiserver' && look === 'ready') return word('state.serving');
    if (look === 'starting') return word('state.notReady');
    return word(`state.${look}`);
  };
  const raftWord = (record: RaftRecord): string => {
    if (isDeposed) return word('etcd.deposed');
    if (record.role === 'follower' && record.leader === '') return word('etcd.leaderless');
    return rect.w < 124
      ? t(`raft.${record.role}`)
      : word(`etcd.${record.role}`, { term: record.term });
  };
  const name = word(`part.${part}`);
  const shape = inside.length > 0 ? 'corner' : shapeOf(rect, face);
  return (
    <button
      type="button"
      tabIndex={-1}
      className={css.tile}
      data-shape={shape}
      data-face={face}
      data-narrow={rect.w < 96}
      data-look={look}
      data-light={light}
      data-chosen={isChosen}
      data-thing={id}
      style={{ left: rect.x, top: rect.y, width: rect.w, height: rect.h }}
      aria-label={t('process.label', { name, machine, state: stateWord() })}
    >
      {(shape === 'tall' || rect.w > (shape === 'plain' ? 160 : 120)) && (
        <Pictogram of={part} size={shape === 'tall' ? 30 : 20} />
      )}
      <b>{name}</b>
      {rect.h >= (inside.length > 0 ? 76 : 31) && (
        <span data-activity={activity}>{stateWord()}</span>
      )}
      {part === 'etcd' && isGrown && raft !== undefined && !isAlone && rect.h > 68 && (
        <Log raft={raft} width={rect.w} />
      )}
      {inside.length > 0 &&
        (part === 'kube-apiserver' ? (
          <Gates states={inside as GateState[]} />
        ) : (
          <Loops names={inside} />
        ))}
    </button>
  );
});

/** A request passes them from left to right. */
function Gates({ states }: { readonly states: readonly GateState[] }) {
  const { t } = useTranslation('picture');
  return (
    <span className={css.gates}>
      {gates.map((gate, at) => (
        <i key={gate} data-gate={gate} data-state={states[at]}>
          {t(`gate.${gate}`)}
        </i>
      ))}
    </span>
  );
}

/** The controllers that have acted in the story. The last one acts now. */
function Loops({ names }: { readonly names: readonly string[] }) {
  const { t } = useTranslation('picture');
  return (
    <span className={css.loops}>
      {names.map((name) => (
        <i key={name} data-loop={name}>
          <RefreshCw size={12} aria-hidden="true" />
          {t(`loop.${name}`, { defaultValue: name })}
        </i>
      ))}
    </span>
  );
}

/** The last entries of a member's log: filled is committed, dashed is only written here. */
function Log({ raft, width }: { readonly raft: RaftRecord; readonly width: number }) {
  const { t } = useTranslation('picture');
  const count = Math.max(1, Math.min(5, Math.floor((width - 10) / 49)));
  const entries = Array.from({ length: count }, (_, at) => raft.lastIndex - count + 1 + at).filter(
    (index) => index > 0,
  );
  return (
    <span className={css.log}>
      {entries.map((index) => (
        <i
          key={index}
          data-open={index > raft.commitIndex}
          title={t(index > raft.commitIndex ? 'etcd.open' : 'etcd.entry', { index })}
        >
          {index}
        </i>
      ))}
    </span>
  );
}

interface AgentProps {
  readonly machine: string;
  readonly agent: (typeof agents)[number];
  readonly on: boolean;
}

export const AgentDot = memo(function AgentDot({ machine, agent, on }: AgentProps) {
  const page = usePage();
  const { t } = useTranslation();
  const { process, id, isChosen, light, look } = usePart(machine, agent, on);
  // This cluster has another pod network, or none. A real cluster may have any agents.
  if ((agent === 'calico-node' || !page.can.showInternals) && process === undefined) return null;
  const name = t(`process.${agent}`);
  const label = t('process.label', { name, machine, state: t(`state.${look}`, { code: '' }) });
  return (
    <button
      type="button"
      tabIndex={-1}
      className={css.agent}
      data-look={look}
      data-light={light}
      data-chosen={isChosen}
      data-thing={id}
      aria-label={label}
      title={label}
    >
      <i />
      <span>{name}</span>
    </button>
  );
});

/**
 * `tall`: the pictogram stands above the name. `corner`: beside it. `plain`: there is room for
 * words only.
 */
function shapeOf({ h }: Rect, face: Face): 'tall' | 'corner' | 'plain' {
  if ((face === 'wide' && h >= 96) || (face === 'thumb' && h >= 86)) return 'tall';
  return h >= 66 && face !== 'thumb' ? 'corner' : 'plain';
}
