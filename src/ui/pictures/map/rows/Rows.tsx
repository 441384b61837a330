// One row: a namespace's heading, or a workload with its label, pods and Service lines. Everything in
// it is placed from the row's own top, so that the row moves as one when those above it change.
import { lazy } from 'react';
import { ChevronDown, ChevronRight } from 'lucide-react';
import { objectElementId } from '#scene/tell/story/story.ts';
import { memoizeByIdentity } from '#lib/memoize.ts';
import { Part } from '../../../design/Part.tsx';
import { useSay } from '../../../i18n/say.ts';
import { useLight, usePage, useStory, useView } from '../../../store/hooks/use-page.ts';
import { colored } from '../../../design/colored.ts';
import { colorOf, colorOfImages } from '../content/colors.ts';
import { bottom, pathOf, styleOf, type Rect } from '../layout/geometry.ts';
import { indentOf, publicTypeOf } from '../layout/label-layout.ts';
import { useLayout, useElementLight } from '../map-context.ts';
import type { PlacedLine, PlacedRow } from '../layout/plan.ts';
import { fitsSign, Pod, PodGroup, PodTimer } from './Pods.tsx';
import { canOpen, countCompletions, isFailing, isStarting, type Row } from '../content/rows.ts';
import { usePointedRow } from './use-pointed-row.ts';
import { Texts } from './Texts.tsx';
import { headings, notes } from '../texts.ts';
import { measure } from '../layout/wrap.ts';
import css from './rows.module.css';
import { useShownProblems } from '../../../store/hooks/shown-problems.ts';

const RowButtons = lazy(() => import('./RowButtons.tsx'));
const ClosedRowButtons = lazy(async () => ({
  default: (await import('./RowButtons.tsx')).ClosedRowButtons,
}));

/** The waiting pods lie on top of each other, so that each can travel to its node from there. */
const maxStacked = 12;

/** Pods of one width all have a sign or none, or those with wider letters would seem not to be Ready. */
const crampedWidthsOf = memoizeByIdentity((rows: readonly PlacedRow[]) => {
  const cramped = rows.flatMap(({ marks }) => marks.filter((mark) => !fitsSign(mark)));
  return new Set(cramped.map(({ w }) => w));
});

interface RowProps {
  readonly placed: PlacedRow;
}

export interface RowOptions {
  /** An open row has no buttons. */
  readonly isQuiet: boolean;
  /** Pods have the color of their images, instead of their workload's. */
  readonly showsVersions: boolean;
}

export function RowView({ placed, isQuiet, showsVersions }: RowProps & RowOptions) {
  const page = usePage();
  const { window, fit, rows } = useLayout();
  const isSlowMotion = useStory(({ motion }) => motion?.hop !== undefined);
  const { row, y, frame, heading, marks, lines, timers } = placed;
  const inRow = <T extends Rect>(rect: T): T => ({ ...rect, y: rect.y - y });
  const color = showsVersions ? 'cold' : colorOf(page, row);
  const cramped = crampedWidthsOf(rows);
  const pointed = usePointedRow(placed, !isQuiet && frame === undefined);

  return (
    <div
      className={css.row}
      {...pointed.handlers}
      data-pointed={pointed.isPointed || undefined}
      data-starting={isStarting(row, isSlowMotion) || undefined}
      style={
        {
          height: placed.h,
          transform: `translateY(${y - window.y}px)`,
          '--indent': `${indentOf(fit.side)}px`,
        } as React.CSSProperties
      }
    >
      {frame && (
        <div className={css.frame} style={styleOf(inRow(frame))} data-thing={row.object?.id ?? ''}>
          <i style={{ height: frame.headerHeight }} />
        </div>
      )}
      {placed.hasRule && <i className={css.rule} style={{ bottom: 3, width: fit.side - 4 }} />}
      {lines.length > 0 && (
        <svg className={css.lines} width={window.w} height={placed.h} aria-hidden="true">
          {lines.map((line) => (
            <ServiceLine key={line.services[0].id} line={line} top={y} color={color} />
          ))}
        </svg>
      )}
      {heading ? <Heading placed={placed} /> : <RowLabel {...{ placed, isQuiet }} />}
      {frame && !isQuiet && row.object && (
        <Part name="menu">
          <RowButtons
            row={row}
            object={row.object}
            width={frame.w}
            start={Math.max(fit.side, titleWidth(row, frame.w, isQuiet))}
          />
        </Part>
      )}
      {pointed.object && (
        <Part name="menu">
          <ClosedRowButtons object={pointed.object} top={bottom(placed.label) - y + 2} />
        </Part>
      )}
      {lines.map((line) => (
        <ServiceHandle
          key={line.services[0].id}
          line={line}
          rect={inRow(line.handle)}
          color={color}
        />
      ))}
      {placed.notes.map((note) => (
        <p key={note.id} className={css.note} style={styleOf(inRow(note))} data-look={note.look}>
          <Texts texts={note.texts} />
        </p>
      ))}
      {marks
        .map(inRow)
        .flatMap(({ id, pods, texts, row: own, ...look }) =>
          look.form === 'group' ? (
            <PodGroup key={id} pods={pods} rect={look} color={colorOf(page, own)} />
          ) : (
            pods
              .slice(0, maxStacked)
              .map((pod, at) => (
                <Pod
                  key={pod.id}
                  pod={pod}
                  {...look}
                  texts={texts.length > 0 ? texts : undefined}
                  color={showsVersions ? colorOfImages(page, pod) : colorOf(page, own, pod)}
                  isOld={!showsVersions && own.oldPods.has(pod.id)}
                  hasRoomForSign={!cramped.has(look.w)}
                  isCovered={at > 0}
                />
              ))
          ),
        )}
      {timers.map((timer) => (
        <PodTimer
          key={timer.pods[0]?.id}
          pods={timer.pods}
          isBrief={timer.w < 100}
          style={styleOf(inRow(timer))}
        />
      ))}
    </div>
  );
}

/** On a phone, the buttons need the room of the kind's name. */
const showsKind = (width: number, isQuiet: boolean) => isQuiet || width >= 480;

function titleWidth({ name, object }: Row, width: number, isQuiet: boolean): number {
  const kind = showsKind(width, isQuiet) ? measure(object?.kind ?? '') + 6 : 0;
  return Math.min(isQuiet ? width : width * 0.45, 1.12 * measure(name, true) + kind + 24);
}

interface LineProps {
  readonly line: PlacedLine;
  readonly color: string;
}

function ServiceLine({ line, top, color }: LineProps & { readonly top: number }) {
  const { y, lead, endX, stubs, joinsY, isEmpty, endpoints, services } = line;
  const { side } = useLayout().fit;
  const light = useElementLight(
    objectElementId(`Service/${services[0].namespace}/${services[0].name}`),
    services[0].id,
  );
  const along = `${pathOf(lead)}M${side} ${y}H${endX}`;

  return (
    <g
      className={css.service}
      style={colored(color)}
      transform={`translate(0 ${-top})`}
      data-thing={services[0].id}
      data-empty={isEmpty}
      data-light={light}
      data-service={`${services[0].namespace}/${services[0].name}`}
    >
      <path d={joinsY === undefined ? along : `${along}M${side - 3} ${y}V${joinsY}`} />
      <path d={along} className={css.lineTarget} />
      {stubs.map(({ mark, line: stub }) => {
        const names = mark.pods.filter(({ id }) => endpoints.has(id)).map(({ name }) => name);
        return (
          <g key={mark.id} className={css.stub} data-endpoint={names.join(' ')}>
            <path d={pathOf(stub)} />
            <circle cx={stub[0]?.x} cy={y} r={mark.w >= 20 ? 2.5 : 1.5} />
          </g>
        );
      })}
    </g>
  );
}

function ServiceHandle({ line, rect, color }: LineProps & { readonly rect: Rect }) {
  const say = useSay();
  const { services, title, isEmpty, endpoints } = line;
  const [{ id, namespace, name }] = services;
  const light = useLight(objectElementId(`Service/${namespace}/${name}`));
  const isChosen = useView((view) => view.selected === id);
  const problem = useShownProblems().find(
    ({ level, object }) =>
      level === 'broken' && services.some((each) => object === `Service/${namespace}/${each.name}`),
  );
  const state = say(
    isEmpty ? notes.noEndpoints() : (problem?.title ?? notes.endpoints({ count: endpoints.size })),
  );
  const description = `${services.map((each) => `Service ${each.name}`).join(', ')}: ${state}`;

  return (
    <button
      type="button"
      tabIndex={-1}
      className={css.handle}
      style={{ ...styleOf(rect), ...colored(color) }}
      title={description}
      data-thing={id}
      data-empty={isEmpty}
      data-broken={problem !== undefined}
      data-public={line.hasIngress || publicTypeOf(line) !== undefined}
      data-light={light}
      data-chosen={isChosen}
    >
      {title}
    </button>
  );
}

function Count({ row }: { readonly row: Row }) {
  const { ready, desired } = row;
  const count = desired === undefined ? countCompletions(row) : `${ready}/${desired}`;
  const progress = desired === undefined || ready === desired ? 'settled' : 'changing';
  const hasNone = ready === 0 && progress === 'changing' && !isStarting(row, false);
  return (
    count && <span data-state={isFailing(row) || hasNone ? 'failing' : progress}>{count}</span>
  );
}

function RowLabel({
  placed: { row, y, label, frame },
  isQuiet,
}: RowProps & { readonly isQuiet: boolean }) {
  const page = usePage();
  const say = useSay();
  const { side } = useLayout().fit;
  const { kind, namespace, name, object, elementId } = row;
  const light = useLight(elementId);
  const isChosen = useView((view) => object !== undefined && view.selected === object.id);
  if (label.w === 0 || kind === 'reserved') return null;

  const style = styleOf({ ...label, y: label.y - y });
  if (kind === 'coming')
    return (
      <p className={css.coming} style={{ ...style, height: 'auto' }}>
        {label.lines.join('\n')}
      </p>
    );

  const isOpen = frame !== undefined;
  const fullName = object ? `${object.kind} ${namespace}/${name}` : namespace;
  const Chevron = isOpen ? ChevronDown : ChevronRight;
  const toggle = (event: React.MouseEvent) => {
    if (!canOpen(row)) return;
    event.stopPropagation();
    page.focus[isOpen ? 'fold' : 'open'](elementId);
  };

  return (
    <button
      type="button"
      tabIndex={-1}
      className={css.label}
      style={
        frame && object
          ? { ...style, width: Math.max(label.w, titleWidth(row, frame.w, isQuiet) - 4) }
          : style
      }
      title={canOpen(row) && !isOpen ? say(headings.openRow({ name: fullName })) : fullName}
      aria-expanded={canOpen(row) ? isOpen : undefined}
      data-thing={object?.id ?? ''}
      translate={kind === 'workload' ? 'no' : undefined}
      data-workload={kind === 'workload' ? `${namespace}/${name}` : undefined}
      data-open={isOpen || undefined}
      data-is-quiet={isQuiet}
      data-count-below={label.isCountBelow && !isOpen}
      data-light={light}
      data-chosen={isChosen}
      onClick={toggle}
    >
      {canOpen(row) && side >= 112 && <Chevron size={10} strokeWidth={2.5} aria-hidden="true" />}
      <b>{isOpen && name !== '' ? name : label.lines.join('\n')}</b>
      {isOpen
        ? showsKind(frame.w, isQuiet) && <span>{object?.kind}</span>
        : label.hasCount && <Count row={row} />}
    </button>
  );
}

function Heading({ placed: { row, y, label, marks, heading } }: RowProps) {
  const page = usePage();
  const say = useSay();
  const { width } = useLayout();
  const { isFolded = false, prefix = '' } = heading ?? {};
  const Chevron = isFolded ? ChevronRight : ChevronDown;
  const word = say(row.caption ?? headings.namespace());
  // Without squares, the heading may reach over the first column.
  const room = marks.length > 0 ? label.w : Math.min(width, label.w + 200);
  const free = (marks.length > 0 ? room : label.w) - measure(row.name, true) - 16;

  return (
    <button
      type="button"
      className={css.heading}
      style={{ top: label.y - y, height: label.h, maxWidth: room }}
      title={`${word} ${row.name}`}
      aria-expanded={!isFolded}
      data-namespace={row.name}
      onClick={() => page.focus[isFolded ? 'open' : 'fold'](row.elementId)}
    >
      <Chevron size={12} strokeWidth={2.5} aria-hidden="true" />
      {free >= measure(word) + (isFolded ? 26 : 0) && <span>{word}</span>}
      <b>{free < 0 ? row.name.replace(/(?<!^kube)-system$/, '') : row.name}</b>
      {label.hasCount && free >= 28 && <Count row={row} />}
      {prefix !== '' && <span>{prefix}*</span>}
    </button>
  );
}
