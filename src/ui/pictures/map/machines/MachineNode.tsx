// A machine's box: its name, any abnormal state, its power button, and on a node the runtime that
// holds its pods. A powered-off machine is dark, and is never removed.
import { memo, use } from 'react';
import { ViewportPortal, type Node, type NodeProps } from '@xyflow/react';
import { Check, Database, Minus, Power } from 'lucide-react';
import { useShallow } from 'zustand/shallow';
import type { MachineRecord, WaitRecord } from '#scene/record/records.ts';
import { shortMachine } from '#scene/record/names.ts';
import { controlPlaneId } from '#scene/draw/map/focus.ts';
import { machineElementId } from '#scene/tell/story/story.ts';
import { useSay } from '../../../i18n/say.ts';
import { power } from '../../../store/commands/faults.ts';
import { isSystem } from '../../../store/mirror/system-pods.ts';
import {
  useApps,
  usePage,
  useRun,
  useScene,
  useStory,
  useView,
} from '../../../store/hooks/use-page.ts';
import { Component } from './ComponentNode.tsx';
import { Countdown, useWait } from '../motion/Countdown.tsx';
import { textWidth } from '../layout/geometry.ts';
import { useMachineLight } from '../light.ts';
import { chipProcess, nodeState, type NodeState } from './looks.ts';
import { machineLook, nodeFactsOf, noPowerText, type MachineLook } from './machine-look.ts';
import type { MapContent } from '../content/content.ts';
import { cellsOf, hasCrossInHeader, hasFreeFoot } from '../layout/node-layout.ts';
import type { Box, Column } from '../layout/plan.ts';
import { TitledWorkerContext, useLayout, useLitAmong } from '../map-context.ts';
import { headings, notes } from '../texts.ts';
import { measure } from '../layout/wrap.ts';
import { uiLabels } from '../../../labels/ui.ts';
import { pictureLabels } from '../../labels.ts';
import { sharedEvictions } from '../content/timers.ts';
import css from '../map.module.css';
import { useDiagram } from '../arrows/use-diagram.ts';
import { machineFacts } from '../../../store/mirror/scene-store.ts';

export type MachineNodeType = Node<{ readonly box: Box }, 'machine'>;

const isColumn = (box: Box): box is Column => 'well' in box;

export const MachineNode = memo(function MachineNode({
  data: { box },
}: NodeProps<MachineNodeType>) {
  const machine = useScene((scene) => scene.machines.get(box.machines[0]));
  if (machine === undefined) return null;
  if (box.kind === 'managed') return <ManagedBox provider={machine.provider ?? ''} />;
  if (box.kind === 'one-box') return <OneBox box={box} />;
  if (box.kind === 'shared' && isColumn(box)) return <SharedColumn column={box} />;
  return <MachineBox machine={machine} box={box} />;
});

interface BoxProps {
  readonly machine: MachineRecord;
  readonly box: Box;
}

/** The name that kubectl uses if it fits left of the edge that enters the box, or else a short one. */
function titleOf(name: string, box: Box): string {
  // A name is indented, and its letters are larger than those that `textWidth` estimates.
  const room = (box.crossingX ?? box.w / 2) - (isColumn(box) ? 14 : 20);
  const [host = name] = name.split('.');
  const short = shortMachine(name);
  return (
    [name, host, short].find((each) => textWidth(each) <= room) ??
    short.replace(/^(\w)\w+-(\d+)$/, '$1$2').slice(-4)
  );
}

/** What a machine's header says, and where: in its `plate`, `overEdge` if it reaches past the edge that enters the box, or else as a `badge`. */
function placeStatus(
  tag: MachineLook['tag'],
  usual: string,
  { name, on: isOn }: MachineRecord,
  box: Box,
  say: MapContent['say'],
) {
  // An edge ends at the border of a machine without power.
  const crossingX = (isOn ? box.lastCrossingX : undefined) ?? box.w / 2;
  const fits = (text: string) => measure(text, tag !== undefined) <= box.w - crossingX - 32;
  // Above a folded master's marks, the chapters' numbers would cover a word that says nothing new.
  if (tag === undefined)
    return { status: usual, place: fits(usual) && !box.isFolded ? 'plate' : undefined } as const;

  const whole = say(tag.text);
  if (tag.short !== undefined && measure(whole) + textWidth(titleOf(name, box)) + 40 <= box.w)
    return { status: whole, place: 'overEdge' } as const;

  const status = say(tag.short ?? tag.text);
  return { status, place: fits(status) && !hasCrossInHeader(box) ? 'plate' : 'badge' } as const;
}

function MachineBox({ machine, box }: BoxProps) {
  const say = useSay();
  const { name, role, on, address, zone } = machine;
  const light = useMachineLight(name);
  const isCutOff = useScene((scene) => machineFacts(scene).node(name).isCutOff);
  const facts = useScene(useShallow((scene) => nodeFactsOf(scene.nodes.get(name), box.hasBars)));
  const isOutline = useRun((run) => run.isOutline);
  const look = machineLook(machine, facts, isCutOff);
  const { state, tag } = isOutline ? { ...look, tag: undefined } : look;
  const isChosen = useView(
    (view) => view.chosenMachines.includes(name) || view.selected === `machine:${name}`,
  );

  // A master that runs pods has a second box, which repeats neither its state nor its controls.
  const isSecondBox = box.kind === 'node' && role !== 'worker';
  const wait = useWait(
    ({ reason, subject }) =>
      !isSecondBox &&
      subject === name &&
      (reason === 'boot' || (reason === 'node-heartbeat' && facts?.ready === 'True')),
  );
  const isInTitle = use(TitledWorkerContext) === name;
  const podsTitle = say(notes.podsOn({ name }));
  const usual = zone === 'default' || zone === '' ? say(uiLabels[`role.${role}`]()) : zone;
  const { status, place } = placeStatus(tag, usual, machine, box, say);
  const stateWord = tag === undefined || !on ? say(uiLabels[`machine.${state}`]()) : say(tag.text);
  const description = say(
    uiLabels['machine.label']({
      role: say(uiLabels[`role.${role}`]()),
      name,
      address,
      state: stateWord,
    }),
  );
  const sizes = {
    '--header': `${box.headerHeight}px`,
    '--indent': `${Math.min(12, box.w * 0.08)}px`,
  };

  return (
    <div
      className={css.machine}
      data-machine={name}
      data-role={role}
      data-on={on}
      data-cut-off={isCutOff}
      data-unwell={on && (isCutOff || state === 'notReady')}
      data-light={light}
      data-chosen={isChosen}
      style={sizes as React.CSSProperties}
    >
      {isSecondBox ? (
        <span className={css.plate}>
          <b>{measure(podsTitle, true) <= box.w / 2 - 14 ? podsTitle : titleOf(name, box)}</b>
        </span>
      ) : (
        <>
          <button
            type="button"
            tabIndex={-1}
            className={css.plate}
            data-thing={`machine:${name}`}
            translate="no"
            data-state={state}
            data-status-place={place}
            title={on ? description : `${description} · ${say(noPowerText)}`}
          >
            <b>{titleOf(name, box)}</b>
            {place === 'plate' && <small data-tone={tag?.tone}>{status}</small>}
          </button>
          {place === 'overEdge' && (
            <OverEdges box={box} machine={name} place="header">
              <small className={css.overEdge}>{status}</small>
            </OverEdges>
          )}
          {wait !== undefined && !isInTitle && <MachineCountdown box={box} wait={wait} />}
          {wait === undefined && place === 'badge' && (
            <OverEdges box={box} machine={name}>
              <span className={css.badge} data-tone={tag?.tone} title={status}>
                {status}
              </span>
            </OverEdges>
          )}
          {box.w >= 64 && !isOutline && <Corner machine={machine} />}
        </>
      )}
      {isColumn(box) && <Well column={box} hasHeader={box.hasAgents} />}
      {isColumn(box) && wait === undefined && !isInTitle && <Eviction column={box} />}
      {box.isPlain === true && (
        <p className={css.plainMaster} data-plain-master>
          {say(notes.manages())}
        </p>
      )}
    </div>
  );
}

/** A countdown has room for its Skip button on a machine of this width. */
const skipWidth = 176;

interface OverEdgesProps extends Pick<BoxProps, 'box'> {
  readonly machine: string;
  /** A node's two countdowns follow each other at its `foot`, where they cover no name. */
  readonly place?: 'edge' | 'header' | 'foot';
  readonly children: React.ReactNode;
}

/** A box lies below the edges, which would run through its badge. */
function OverEdges({ box, machine, place = 'edge', children }: OverEdgesProps) {
  // There is no room above the first row of machines.
  const onEdge = box.y === 0 ? box.h - 6 : box.y - 10;
  const top = { edge: onEdge, header: box.y + box.headerHeight / 2, foot: box.y + box.h - 16 }[
    place
  ];

  return (
    <ViewportPortal>
      <div
        className={css.badgePlace}
        style={{ left: box.x, top, width: box.w }}
        data-badge={place === 'header' ? undefined : machine}
      >
        {children}
      </div>
    </ViewportPortal>
  );
}

/** One countdown for all the pods of a lost node. It gives way to the machine's own, such as its boot. */
function Eviction({ column }: { readonly column: Column }) {
  const shared = useScene(useShallow((scene) => sharedEvictions(scene, column.machines[0])));
  const wait = useWait((each) => shared.includes(each));
  if (wait === undefined) return null;
  if (column.w >= 100)
    return <Countdown wait={wait} hasSkip={column.w >= skipWidth} className={css.eviction} />;

  return <MachineCountdown box={column} wait={wait} />;
}

/** In a narrow column, its words take a second line, unless that would cover something. */
function MachineCountdown({ box, wait }: { readonly box: Box; readonly wait: WaitRecord }) {
  const layout = useLayout();
  const isWrapped = isColumn(box) && box.w < 140 && hasFreeFoot(layout, box);

  return (
    <OverEdges box={box} machine={box.machines[0]} place={isColumn(box) ? 'foot' : 'edge'}>
      <Countdown
        wait={wait}
        isWrapped={isWrapped}
        room={isWrapped ? Infinity : box.w - 6}
        hasSkip={box.w >= skipWidth}
        className={css.badge}
      />
    </OverEdges>
  );
}

/** The power button. While a story shows the scheduler's choice, whether this node passed its filters. */
function Corner({ machine: { name, on, provider } }: Pick<BoxProps, 'machine'>) {
  const page = usePage();
  const say = useSay();
  const hasPassed = useStory(({ openStory }) =>
    openStory?.closeUp?.name === 'choice' && !openStory.isAtEnd
      ? openStory.closeUp.verdicts[name]
      : undefined,
  );

  if (hasPassed !== undefined) {
    const Sign = hasPassed ? Check : Minus;
    return (
      <i className={css.power} data-passed={hasPassed} aria-hidden="true">
        <Sign size={15} strokeWidth={3} />
      </i>
    );
  }

  if (!page.can.runCommands || provider !== undefined) return null;

  const label = say(pictureLabels[on ? 'powerOff' : 'powerOn']({ name: shortMachine(name) }));
  return (
    <button
      type="button"
      className={css.power}
      data-power={name}
      data-on={on}
      aria-label={label}
      title={label}
      onClick={(event) => {
        event.stopPropagation();
        power(page, name, !on);
      }}
    >
      <Power size={15} strokeWidth={2.2} aria-hidden="true" />
    </button>
  );
}

function Well({ column, hasHeader }: { readonly column: Column; readonly hasHeader: boolean }) {
  const { x, y, w, h } = column.well;
  return (
    <div
      className={css.well}
      style={{ left: x - column.x, top: y - column.y, width: w, height: h }}
    >
      {hasHeader && w >= 150 && column.kind === 'node' && (
        <WellNote node={column.machines[0]} width={w} />
      )}
    </div>
  );
}

/** The most important of: the network plugin while it matters, the node's volumes, its system pods. */
function WellNote({ node, width }: { readonly node: string; readonly width: number }) {
  const say = useSay();
  const plugin = useScene((scene) =>
    chipProcess(scene.processesByMachine.get(node), 'calico-node'),
  );
  const isPluginNamed = useStory(
    ({ highlighted }) => highlighted?.has(`part:${node}/calico-node`) === true,
  );
  const disks = useApps(useShallow((apps) => apps.disks.filter((disk) => disk.node === node)));
  const [count, hasDns] = useScene(
    useShallow(({ podsByNode }) => {
      const pods = podsByNode.get(node)?.filter(isSystem) ?? [];
      return [pods.length, pods.some(({ labels }) => labels['k8s-app'] === 'kube-dns')] as const;
    }),
  );

  // A registry's arrow passes here.
  const { lit, faint } = useDiagram();
  const { edges } = useLayout();
  const isPulling = [...faint, ...lit.flatMap(({ arrows }) => arrows)].some(({ from, to }) =>
    edges.some(
      (edge) =>
        edge.kind === 'passing' &&
        edge.to.machine === node &&
        [edge.from.id, edge.to.id].every((id) => id === from || id === to),
    ),
  );

  if (isPulling) return null;
  if (plugin !== undefined && isPluginNamed)
    return (
      <span className={css.plugin}>
        <Component machine={node} program="calico-node" width={60} height={18} />
      </span>
    );

  const [disk] = disks;
  if (disk !== undefined) {
    const names = disks.map(({ name, size }) => `${name} ${size}`);
    const isNamed = disks.length === 1 && textWidth(names.join()) + 110 <= width;
    return (
      <button
        type="button"
        tabIndex={-1}
        className={css.wellNote}
        data-thing={disk.id}
        data-disks={disks.length}
        title={names.join('\n')}
      >
        <Database size={12} aria-hidden="true" />
        {isNamed ? names[0] : say(pictureLabels.volumes({ count: disks.length }))}
      </button>
    );
  }

  const text = say(hasDns ? notes.withDns({ count: count - 1 }) : notes.systemPods({ count }));
  return count > 0 && width >= 176 && <span className={css.wellNote}>{text}</span>;
}

function ManagedBox({ provider }: { readonly provider: string }) {
  const page = usePage();
  const say = useSay();
  const isActing = useStory(({ motion }) =>
    (motion?.hop?.acting ?? []).some((id) =>
      /\/(etcd|kube-(apiserver|scheduler|controller-manager))$/.test(id),
    ),
  );

  return (
    <button
      type="button"
      className={css.managed}
      data-closed-box
      data-acting={isActing || undefined}
      onClick={() => page.focus.open(controlPlaneId)}
    >
      <b>{say(pictureLabels.managedText({ provider }))}</b>
      {say(pictureLabels.lookInside())}
    </button>
  );
}

function OneBox({ box }: Pick<BoxProps, 'box'>) {
  const say = useSay();
  const isLit = useLitAmong(box.machines.map(machineElementId)) >= 0;

  return (
    <div
      className={css.machine}
      data-role="master"
      data-one-box
      data-light={isLit ? 'lit' : undefined}
      style={{ '--header': `${box.headerHeight}px`, '--indent': '12px' } as React.CSSProperties}
    >
      <span className={css.plate}>
        <b>{say(headings.controlPlane())}</b>
      </span>
    </div>
  );
}

/** The workers that have no column of their own, each as a small square. */
function SharedColumn({ column }: { readonly column: Column }) {
  const say = useSay();
  // Strings compare by value, so a thousand squares re-render only when one of them changes.
  const states = useScene(({ machines, nodes }) =>
    column.machines.map((name) => nodeState(machines.get(name), nodes.get(name))).join(' '),
  ).split(' ') as NodeState[];
  const words = new Map(
    [...new Set(states)].map((state) => [state, say(uiLabels[`machine.${state}`]())]),
  );

  return (
    <div
      className={css.machine}
      data-shared={column.machines.length}
      style={{ '--header': `${column.headerHeight}px` } as React.CSSProperties}
    >
      <span className={css.plate}>
        <b>{say(notes.workers({ count: column.machines.length }))}</b>
      </span>
      {cellsOf(column).map((cell, index) => {
        const state = states[index] ?? 'noNode';
        return <Cell key={cell.machine} {...cell} state={state} word={words.get(state) ?? ''} />;
      })}
      <Well column={column} hasHeader={false} />
    </div>
  );
}

type CellProps = ReturnType<typeof cellsOf>[number] & {
  readonly state: NodeState;
  readonly word: string;
};

const Cell = memo(function Cell({ machine, x, y, w, h, state, word }: CellProps) {
  return (
    <button
      type="button"
      tabIndex={-1}
      className={css.cell}
      style={{ left: x, top: y, width: w, height: h }}
      data-thing={`machine:${machine}`}
      data-state={state}
      title={`${machine}: ${word}`}
      aria-label={`${machine}: ${word}`}
    />
  );
});
