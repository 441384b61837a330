// A tile: one component of a machine, or a machine outside the cluster.
import { memo } from 'react';
import { Handle, Position, type Node, type NodeProps } from '@xyflow/react';
import { TriangleAlert } from 'lucide-react';
import { useShallow } from 'zustand/shallow';
import type { ProcessRecord, RaftRecord, WaitRecord } from '#scene/record/records.ts';
import { componentElementId, machineElementId } from '#scene/tell/story/story.ts';
import { jobOf } from '#scene/record/well-known.ts';
import { hasPictogram, Pictogram } from '../../../design/pictograms.tsx';
import { useSay, type Say } from '../../../i18n/say.ts';
import { usePage, useRun, useScene, useStory, useView } from '../../../store/hooks/use-page.ts';
import { CountdownRing, useWait } from '../motion/Countdown.tsx';
import { useAppClient, useIsOnWay } from '../light.ts';
import { chipProcess, isControlPlanePart, processLook } from './looks.ts';
import { etcdFactsAt, healthyEtcd, partLook, type PartLook } from './machine-look.ts';
import { useElementLight, useLitAmong } from '../map-context.ts';
import type { Tile } from '../layout/plan.ts';
import { notes, roles } from '../texts.ts';
import { measure } from '../layout/wrap.ts';
import { pictureLabels } from '../../labels.ts';
import { uiLabels } from '../../../labels/ui.ts';
import css from '../map.module.css';
import { machineFacts } from '../../../store/mirror/scene-store.ts';

export type ComponentNodeType = Node<{ readonly tile: Tile }, 'component'>;

export const ComponentNode = memo(function ComponentNode({
  data: { tile },
}: NodeProps<ComponentNodeType>) {
  const { machine, program, isJunction, standsFor, w, h } = tile;
  return (
    <>
      {/* React Flow draws an edge only between handles. Ours bring their own lines. */}
      <Handle type="source" position={Position.Top} isConnectable={false} />
      <Handle type="target" position={Position.Top} isConnectable={false} />
      {program !== undefined && standsFor === undefined && (
        <Component machine={machine} program={program} width={w} height={h} />
      )}
      {standsFor !== undefined && <AnyInstance {...tile} />}
      {program === undefined && isJunction !== true && <OutsideMachine name={machine} width={w} />}
    </>
  );
});

/** The instance that is acting, or else one that is at work. */
function AnyInstance({ machine, program = '', box, w, h }: Tile) {
  const machines = box?.machines ?? [machine];
  const working = useScene(({ processesByMachine }) =>
    machines.find((name) => {
      const process = chipProcess(processesByMachine.get(name), program);
      return process?.state === 'running' && !process.standby;
    }),
  );

  // A highlight names every instance, and a standby would be drawn gray.
  const ranked = [working ?? machine, ...machines];
  const lit = useLitAmong(ranked.map((name) => componentElementId(name, program)));
  const shown = ranked[Math.max(0, lit)] ?? machine;

  return <Component machine={shown} program={program} width={w} height={h} isAnyInstance />;
}

interface ComponentProps {
  readonly machine: string;
  readonly program: string;
  readonly width: number;
  readonly height: number;
  /** Leaves out what tells an etcd member from the others. */
  readonly isAnyInstance?: boolean | undefined;
}

/** What is left of a name in a narrow tile. Any other tile shows its icon. */
const shortNames: Readonly<Record<string, string>> = {
  'kube-apiserver': 'API',
  'kube-proxy': 'proxy',
  'calico-node': 'calico',
};

export function Component({ machine, program, width, height, isAnyInstance }: ComponentProps) {
  const say = useSay();
  const page = usePage();
  const isControlPlane = isControlPlanePart(program);
  const on = useScene((scene) => scene.machines.get(machine)?.on === true);
  const process = useScene((scene) => chipProcess(scene.processesByMachine.get(machine), program));
  const etcd = useScene(
    useShallow((scene) => (isControlPlane ? etcdFactsAt(scene, machine) : healthyEtcd)),
  );
  const hasPeers = useScene(
    (scene) => program === 'etcd' && !isAnyInstance && machineFacts(scene).etcd.size > 1,
  );

  const id = `process:${machine}/${process?.name ?? program}`;
  const isChosen = useView((view) => view.selected === id);
  const told = useElementLight(componentElementId(machine, program), id);
  const light = useIsOnWay(machine, program) ? 'lit' : told;
  const wait = useWait(
    (each) =>
      each.machine === machine &&
      each.process === process?.name &&
      /^(election|lease)$/.test(each.reason),
  );
  // A real cluster's API says nothing about most components, and unknown isn't the same as stopped.
  if (process === undefined && !page.can.showInternals) return null;

  const { tone, text } = partLook(process, on, etcd);
  const name = isControlPlane ? say(pictureLabels[`part.${program}`]()) : program;
  const face = { program, name, process, tone, text, wait, hasPeers, width, height, isAnyInstance };
  const state = say(tone === 'working' && process?.raft ? roles[process.raft.role]() : text);
  const hasTag = (light === 'lit' || tone === 'failing') && labelOf(face, say) === undefined;

  return (
    <>
      <button
        type="button"
        tabIndex={-1}
        className={css.tile}
        data-component={`${machine}/${program}`}
        data-program={program}
        translate="no"
        // The runtime's name is a label on the box that holds its pods.
        data-bare={program === 'containerd' && height < 20}
        data-thing={id}
        data-tone={tone}
        data-look={processLook(process, on)}
        data-light={light}
        data-acting={light === 'lit' || undefined}
        data-chosen={isChosen}
        title={say(uiLabels['process.label']({ name, machine, state }))}
      >
        <Face {...face} />
      </button>
      {hasTag && (
        <span
          className={css.tag}
          data-of={program}
          data-is-tiny={width < 36}
          data-tone={tone}
          aria-hidden="true"
        >
          {shortNames[program] ?? name}
        </span>
      )}
    </>
  );
}

interface FaceProps extends PartLook, Omit<ComponentProps, 'machine'> {
  readonly name: string;
  readonly process: ProcessRecord | undefined;
  readonly wait: WaitRecord | undefined;
  /** Whether it's one of several etcd members. */
  readonly hasPeers: boolean;
}

/** From these widths on, an etcd member also shows its role, and the end of its log. */
const [roleWidth, logWidth] = [112, 160];

const fits = (label: string, width: number, hasMark: boolean) =>
  measure(label, true) * 0.96 <= width - 3 - (hasMark ? 19 : 0);

/** The longest name that fits beside the tile's mark. Undefined if none does. */
function labelOf({ program, name, process, tone, wait, hasPeers, width }: FaceProps, say: Say) {
  // A narrow etcd member has no room beside its name for its role. A follower's takes the icon's place.
  const role =
    tone === 'working' && width < roleWidth && hasPeers ? process?.raft?.role : undefined;
  const withRole = `${name} ${say(roles.follower())}`;
  if (role === 'follower' && wait === undefined && fits(withRole, width, false)) return withRole;

  // The other members already say etcd, so a tile with room for one word names the leader.
  const names = [role === 'leader' ? say(roles.leader()) : undefined, name, shortNames[program]];

  // A component needs its name more than a warning sign or a ring.
  const hasMark = program === 'etcd' && width >= 66;
  return names.find((each) => each !== undefined && fits(each, width, hasMark));
}

/** What is inside a tile. The smaller the tile, the less it shows. */
function Face(props: FaceProps) {
  const say = useSay();
  const { program, tone, text, wait, width, hasPeers } = props;
  const label = labelOf(props, say);
  const hasState = program === 'etcd' && width >= roleWidth && !props.isAnyInstance;
  // The other members already say etcd, so what is wrong with this one matters more.
  const isCrowded =
    hasState && hasPeers && tone === 'failing' && !fits(`${label} ${say(text)}`, width - 12, true);

  return (
    <>
      <Ring {...props} hasLabel={label !== undefined} />
      {wait === undefined &&
        tone === 'failing' &&
        fits(label ?? '', width, label !== undefined) && (
          <TriangleAlert size={14} aria-hidden="true" />
        )}
      {showsIcon(props, label) && (
        <i className={css.icon} data-pulse={program === 'kubelet' || undefined}>
          <Pictogram of={program} size={14} />
        </i>
      )}
      {label !== undefined && !isCrowded && <b>{label}</b>}
      {hasState && <Membership {...props} />}
    </>
  );
}

/** A name wins over the icon. So does a ring or a warning, unless the icon is all that names the tile. */
function showsIcon({ program, tone, wait, width, height }: FaceProps, label: string | undefined) {
  const isPlain = wait === undefined && tone !== 'failing';
  if (label === undefined) return isPlain || width >= 44;
  return isPlain && height >= 20 && hasPictogram(program) && fits(label, width, true);
}

function Membership({ process, tone, text, width }: FaceProps) {
  const say = useSay();
  const raft = tone === 'working' ? process?.raft : undefined;
  if (useRun((run) => run.isOutline)) return null;

  return (
    <>
      {raft && width >= logWidth && <Log raft={raft} />}
      <small data-leads={raft?.role === 'leader'}>{say(raft ? roles[raft.role]() : text)}</small>
    </>
  );
}

/** A countdown goes on the tile's corner, so that its name stays. etcd's takes the place of its icon. */
function Ring({ wait, program, width, hasLabel }: FaceProps & { readonly hasLabel: boolean }) {
  if (wait === undefined) return null;
  if (program === 'etcd' && width >= 66) return <CountdownRing wait={wait} size={20} />;

  const ring = <CountdownRing wait={wait} size={15} />;
  return hasLabel ? <i className={css.corner}>{ring}</i> : ring;
}

const shownEntries = 4;

/** The end of a member's log. An entry that is written but not committed yet is hollow. */
function Log({ raft: { lastIndex, commitIndex } }: { readonly raft: RaftRecord }) {
  const say = useSay();
  const indexes = Array.from(
    { length: shownEntries },
    (_, at) => lastIndex - shownEntries + 1 + at,
  );

  return (
    <span className={css.log} title={say(notes.log({ index: lastIndex, commit: commitIndex }))}>
      {indexes.map((index, at) => (
        // The marked entry moves along as the log grows, so members that agree look the same.
        <i
          key={at}
          data-committed={index <= commitIndex}
          data-marked={index % shownEntries === 0}
        />
      ))}
    </span>
  );
}

function OutsideMachine({ name, width }: { readonly name: string; readonly width: number }) {
  const say = useSay();
  const id = machineElementId(name);
  const machine = useScene((scene) => scene.machines.get(name));
  const isChosen = useView((view) => view.selected === id);
  const told = useElementLight(id, id);
  const callsApp = useAppClient() !== undefined && machine?.role === 'client';
  const light = callsApp ? 'dim' : told;
  // The laptop is labeled with the program that the story is about.
  const client = useStory(
    ({ openStory }) => /^(curl|wget|helm|ssh) /.exec(openStory?.story.line ?? '')?.[1],
  );
  if (machine === undefined) return null;

  const job = jobOf(machine);
  const titles: Partial<Record<typeof job, string>> = {
    client: callsApp ? 'kubectl' : (client ?? 'kubectl'),
    registry: name,
    'load-balancer': say(width >= 120 ? notes.balancer() : notes.shortBalancer()),
  };
  const state = say(uiLabels[machine.on ? 'machine.on' : 'machine.off']());

  return (
    <button
      type="button"
      tabIndex={-1}
      className={css.tile}
      data-thing={id}
      data-machine={name}
      data-state={machine.on ? 'on' : 'off'}
      data-tone={machine.on ? 'working' : 'off'}
      data-light={light}
      data-acting={light === 'lit' || undefined}
      data-chosen={isChosen}
      title={say(
        uiLabels['machine.label']({
          role: say(uiLabels[`role.${job}`]()),
          name,
          address: machine.address,
          state,
        }),
      )}
    >
      {job === 'client' && width >= 70 && (
        <i className={css.icon}>
          <Pictogram of="kubectl" size={14} />
        </i>
      )}
      <b>{titles[job] ?? say(uiLabels[`role.${job}`]())}</b>
    </button>
  );
}
