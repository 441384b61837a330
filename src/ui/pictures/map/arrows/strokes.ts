// Turns a diagram's arrows into lines along the map's edges. Arrows that pass the same edge share a line.
import type { PodRecord } from '#scene/record/records.ts';
import { isSameHop } from '#scene/tell/story/diagram.ts';
import type { Arrow, ElementId } from '#scene/tell/story/story.ts';
import { beside, lengthOf, partOf, type Line, type Point } from '../layout/geometry.ts';
import { hasCrossInHeader } from '../layout/node-layout.ts';
import { hubId, type Edge, type MapLayout } from '../layout/plan.ts';
import {
  columnOf,
  legsBetween,
  lineOfLeg,
  machineOfElement,
  routeOfCall,
} from '../motion/routes.ts';
import type { Leg } from '../motion/routes.ts';
import type { Diagram } from './diagram.ts';

/** The part of its last edge that a lost message travels. */
export const lostShare = 0.6;
/** More would only repeat themselves. */
const maxWorkers = 3;
/** Two arrows on one edge each step this far aside. */
const passingOffset = 3.5;
/** From the center of a cross to the component that it marks. */
const crossGap = 8;
/** The nodes' edges run together until here, above their machines. */
const aboveNode = { cross: 12, words: 22 };
/** From one box, they turn above this, and a node's badge ends just below. */
const crossAboveBadge = 21;

export interface Stroke {
  readonly key: string;
  readonly line: Line;
  /** A `silence` is only a cross. */
  readonly look: 'request' | 'watch' | 'lost' | 'silence';
  /** The edge that it hides: between its dashes, or between it and an oncoming arrow. */
  readonly hides: Line | undefined;
  readonly hasTip: boolean;
  readonly isFaint: boolean;
  /** How far along the line its number or its label belongs. */
  readonly wordsAt: number;
}

/** An arrow as it's drawn. */
export interface Route {
  readonly arrow: Arrow;
  readonly strokes: readonly Stroke[];
  /** The one that no other sender or receiver shares. */
  readonly own: Stroke;
}

export interface Stage {
  readonly layout: MapLayout;
  readonly podsByElementId: ReadonlyMap<ElementId, PodRecord>;
  /** How far the rows are scrolled. */
  readonly scrollY: number;
}

/** A story's arrow to a pod doesn't name its Service, so it takes the direct way. */
function callLine({ layout, podsByElementId, scrollY }: Stage, { from, to, entry }: Arrow) {
  const [caller, callee] = [podsByElementId.get(from), podsByElementId.get(to)];
  const callerMachine = caller?.node ?? machineOfElement(from) ?? '';
  const machine = callee?.node ?? machineOfElement(to) ?? '';

  const ends = { service: undefined, failure: undefined, entry, caller, callerMachine };
  return routeOfCall(layout, { ...ends, callee, machine }, scrollY);
}

/** A folded master's marks touch each other. */
const isTooShort = ({ edge: { from, to } }: Leg): boolean =>
  from.box === to.box && from.box?.isFolded === true;

const nodeEndOf = ({ edge: { from, to } }: Leg) =>
  to.id === hubId && from.box !== undefined ? from.box : undefined;

/** How far along the leg it's `height` above its node. Undefined if it doesn't lead to one. */
function alongToNode(leg: Leg, line: Line, height: number): number | undefined {
  const node = nodeEndOf(leg);
  if (node === undefined) return undefined;

  const inside = (leg.edge.line[0]?.y ?? node.y) - node.y + height;
  return leg.isAgainst ? lengthOf(line) - inside : inside;
}

function lookOf({ isSilence, lost, isWatch }: Arrow): Stroke['look'] {
  if (isSilence === true) return 'silence';
  if (lost) return 'lost';
  return isWatch === true ? 'watch' : 'request';
}

/** Where the cross goes on an edge between one box and a node. Anywhere else, the other nodes' edges share its line. */
function alongToOwnStretch({ edge: { kind, to, line }, isAgainst }: Leg, length: number) {
  if (kind !== 'merged' || to.box === undefined || to.box.kind === 'one-box') return undefined;

  const inside = (line.at(-1)?.y ?? to.box.y) - to.box.y + crossAboveBadge;
  return isAgainst ? inside : length - inside;
}

/** Undefined unless the leg's cross is in its node's header. */
function lineToHeader(leg: Leg, line: Line): Line | undefined {
  const node = nodeEndOf(leg);
  if (!node || !hasCrossInHeader(node) || leg.edge.from.program !== 'kubelet') return undefined;

  const atNode = line.at(leg.isAgainst ? -1 : 0) as Point;
  const cross = { x: atNode.x, y: node.y + node.headerHeight - crossGap - 1 };
  return leg.isAgainst ? line.with(-1, cross) : [atNode, cross];
}

/** A lost message ends where its cross is. */
function cutShort(line: Line, arrow: Arrow, leg: Leg | undefined): Line {
  const toHeader = leg && lineToHeader(leg, line);
  if (toHeader !== undefined) return toHeader;

  const length = lengthOf(line);
  // An edge inside one box is too short for a cross beside its end.
  const isAtEnd = arrow.isLostAtEnd === true && leg?.edge.kind !== 'merged';
  const usual = isAtEnd ? Math.max(lostShare * length, length - crossGap) : length / 2;
  const atNode = leg && (alongToNode(leg, line, aboveNode.cross) ?? alongToOwnStretch(leg, length));
  return partOf(line, (atNode ?? usual) / length);
}

function toRoute(arrow: Arrow, parts: readonly Part[], isFaint: boolean): Route | undefined {
  const look = lookOf(arrow);
  const strokes = parts.map(({ key, line: whole, leg, hides }, at): Stroke => {
    const isLast = at === parts.length - 1;
    const line = arrow.lost && isLast ? cutShort(whole, arrow, leg) : whole;
    const isStraight = (['x', 'y'] as const).some((axis) =>
      line.every((point) => point[axis] === line[0]?.[axis]),
    );

    return {
      key: `${key} ${look}`,
      line,
      look,
      hides: arrow.lost ? undefined : (hides ?? (look === 'watch' ? line : undefined)),
      // An edge that turns just before the load balancer has no room for an arrowhead.
      hasTip: isLast || (isStraight && !arrow.lost),
      isFaint,
      wordsAt: (leg && alongToNode(leg, whole, aboveNode.words)) ?? lengthOf(line) / 2,
    };
  });

  const ownAt = parts.findIndex(({ leg }) => leg?.edge.from.id !== hubId);
  const own = strokes[Math.max(0, ownAt)];
  return own && { arrow, strokes, own };
}

interface Part {
  readonly key: string;
  readonly line: Line;
  readonly leg?: Leg;
  readonly hides?: Line | undefined;
}

/** `twoWay` are the edges that have arrows in both directions. */
function partsOf(legs: readonly Leg[], twoWay: ReadonlySet<Edge>): readonly Part[] {
  const parts = legs.map((leg) => {
    const { edge, isAgainst } = leg;
    const offset = edge.tracks?.[Number(isAgainst)] ?? (twoWay.has(edge) ? passingOffset : 0);
    const key = `${edge.from.id} ${edge.to.id} ${isAgainst}`;
    return { key, leg, offset, line: lineOfLeg(leg) };
  });

  // Without a load balancer, the hub is only a bend in one line.
  const [first, second] = parts;
  const isBend = legs.some(({ edge }) => edge.from.id === hubId && edge.from.isJunction === true);
  const joined =
    first && second && isBend
      ? [{ ...(first.leg.isAgainst ? second : first), line: [...first.line, ...second.line] }]
      : parts;

  return joined.map(({ key, leg, offset, line }) => ({
    key,
    leg,
    line: beside(line, offset),
    hides: offset === passingOffset ? line : undefined,
  }));
}

/** The first few workers that the arrows name keep theirs. */
function onFewWorkers(layout: MapLayout, arrows: readonly Arrow[]): (arrow: Arrow) => boolean {
  const columnsOf = ({ from, to }: Arrow) =>
    [from, to]
      .filter((id) => /\/(kubelet|kube-proxy|containerd)$/.test(id))
      .flatMap((id) => columnOf(layout, machineOfElement(id)) ?? []);
  const named = [...new Set(arrows.flatMap(columnsOf))];
  const own = named.filter(({ kind }) => kind === 'node');
  const kept = [...new Set([...own, ...named])].slice(0, maxWorkers);

  return (arrow) => columnsOf(arrow).every((column) => kept.includes(column));
}

/** The arrows that the map has a way for, with the lit ones first. */
export function routeArrows({ lit, faint, labeled }: Diagram, stage: Stage): readonly Route[] {
  const { layout } = stage;
  const bright = [...labeled, ...lit.flatMap(({ arrows }) => arrows)];
  const all = [...bright, ...faint];
  const drawn = all
    .filter((arrow, at) => all.findIndex((each) => isSameHop(each, arrow)) === at)
    .filter(onFewWorkers(layout, all))
    .map((arrow) => {
      const legs = legsBetween(layout, arrow.from, arrow.to);
      // Nobody knows how far a silent sender's messages get, so its own edge has the cross.
      return { arrow, legs: legs.some(isTooShort) ? [] : legs.slice(0, arrow.isSilence ? 1 : 2) };
    });

  const legs = drawn.flatMap((each) => (each.arrow.isSilence ? [] : each.legs));
  const along = new Set(legs.flatMap(({ edge, isAgainst }) => (isAgainst ? [] : edge)));
  const twoWay = new Set(
    legs.flatMap(({ edge, isAgainst }) => (isAgainst && along.has(edge) ? edge : [])),
  );

  return drawn.flatMap(({ arrow, legs: own }) => {
    const call = arrow.to.startsWith('pod:') ? callLine(stage, arrow) : undefined;
    const parts = call
      ? [{ key: `${arrow.from} ${arrow.to}`, line: call }]
      : partsOf(own, twoWay).map((part) =>
          arrow.isSilence && part.leg ? { ...part, line: lineOfLeg(part.leg) } : part,
        );

    return toRoute(arrow, parts, !bright.includes(arrow)) ?? [];
  });
}

/** Each line once, with the lit ones last, so that they're on top. */
export function strokesOf(routes: readonly Route[]): readonly Stroke[] {
  const byKey = Map.groupBy(
    routes.flatMap(({ strokes }) => strokes),
    ({ key }) => key,
  );

  return [...byKey.values()].flatMap(([first]) => first ?? []).reverse();
}
