// Draws a workload: its name, kind and health, then its pods with a bar for each version, and chips
// for what it uses.
import { use } from 'react';
import { Check, X } from 'lucide-react';
import { parseRef } from '#scene/model/catalog.ts';
import type { Card, PolicyBoundary, Pill, PodSet } from '#scene/model/apps/graph.ts';
import { useSay } from '../../i18n/say.ts';
import { KindIcon } from './KindIcon.tsx';
import { MarksContext, refsOn, useMarked } from './marks.ts';
import { useMeasure } from '../measure.ts';
import { ChipView, PodView, useSpokenLinks } from './pieces.tsx';
import {
  barTop,
  compactMarks,
  fitting,
  mark,
  pad,
  seatPods,
  tile,
  titleWidth,
  type Detail,
} from './shapes.ts';
import {
  badgeWord,
  dataWords,
  fenceWords,
  hasLostPods,
  healthWords,
  holdsData,
  setWords,
  toneOf,
} from './words.ts';
import { usePage } from '../../store/hooks/use-page.ts';
import { appsLabels } from '../../labels/apps.ts';
import { colored } from '../../design/colored.ts';
import css from './apps.module.css';

interface CardProps {
  readonly card: Card;
  readonly width: number;
  readonly badges: readonly Pill[];
}

interface CompactProps extends CardProps {
  readonly callers: number | undefined;
}

export function CardView({ detail, ...props }: CompactProps & { readonly detail: Detail }) {
  const { card, width, badges } = props;
  const page = usePage();
  const { highlighted } = use(MarksContext);
  const { 'data-thing': elementId, 'data-light': light, ...marked } = useMarked(card);
  const holdsLight =
    highlighted !== undefined &&
    [...refsOn(card), ...badges.map(({ ref }) => ref)].some((ref) => highlighted.has(ref));
  const color = page.scene.workloadColor(parseRef(card.ref).namespace, card.name);
  return (
    <div
      className={css.card}
      {...marked}
      data-thing={elementId}
      data-light={light === 'dim' && holdsLight ? 'holds' : light}
      data-detail={detail}
      data-tone={toneOf(card)}
      data-has-lost-pods={hasLostPods(card) || undefined}
      style={colored(color)}
    >
      {card.fence !== undefined && <FenceView fence={card.fence} width={width} />}
      {badges.length > 0 && (
        <div className={css.badges}>
          {badges.map((service) => (
            <Badge key={service.ref} service={service} text={badgeWord(service, card, badges)} />
          ))}
        </div>
      )}
      {detail === 'full' ? <Full {...props} /> : <Compact {...props} />}
    </div>
  );
}

function Name({ card }: Pick<CardProps, 'card'>) {
  const say = useSay();
  return (
    <button
      type="button"
      tabIndex={-1}
      className={css.name}
      data-thing={card.id}
      aria-label={`${card.kind} ${card.name}, ${healthWords(say, card)[0]}`}
      title={useSpokenLinks(card.ref)}
    >
      {card.name}
    </button>
  );
}

function Full({ card, width }: CardProps) {
  const say = useSay();
  const measure = useMeasure();
  const { isTiles, slots, bars } = seatPods(card, width);
  const tagRoom = width - 2 * pad - titleWidth(measure, card) - 24;
  return (
    <>
      <div className={css.title}>
        <KindIcon kind={roleOf(card)} size={18} />
        <Name card={card} />
        <small>{card.kind}</small>
        <span className={css.tag} data-tone={toneOf(card)}>
          {fitting(healthWords(say, card), tagRoom, (text) => measure(text, 'tag')) ||
            healthWords(say, card).at(-1)}
        </span>
      </div>
      {slots.map(({ pod, set, x, y, width: seat }, index) => {
        const style = { left: x, top: y, width: seat, height: isTiles ? tile.height : mark.size };
        if (pod !== undefined)
          return (
            <PodView
              key={pod.id}
              pod={pod}
              card={card}
              set={set}
              tileWidth={isTiles ? seat : undefined}
              style={style}
            />
          );
        return (
          <span
            key={index}
            className={isTiles ? css.pod : css.mark}
            data-planned="new"
            style={style}
          >
            {isTiles && <small>{say(appsLabels['planned.pod']())}</small>}
          </span>
        );
      })}
      {card.kind !== 'CronJob' && slots.length === 0 && (
        <small className={css.nothing}>{say(appsLabels.noPods())}</small>
      )}
      {bars.map((bar) => (
        <Bar key={bar.set.ref} {...bar} />
      ))}
      {card.kind === 'CronJob' && (
        <div className={css.runs}>
          <Runs card={card} />
          <small>{say(appsLabels.runs({ count: card.runs.length }))}</small>
        </div>
      )}
      <div className={css.chips}>
        {card.chips.map((chip) => (
          <ChipView key={chip.ref} chip={chip} />
        ))}
      </div>
    </>
  );
}

function Bar({
  set,
  x,
  width,
  hidden,
}: {
  readonly set: PodSet;
  readonly x: number;
  readonly width: number;
  readonly hidden: number;
}) {
  const say = useSay();
  const measure = useMeasure();
  const more = hidden > 0 ? `+${hidden}` : '';
  const words = [
    ...setWords(say, set).map((text) => [more, text].filter(Boolean).join(' · ')),
    more,
  ];
  const marked = useMarked({
    ...set,
    planned: set.pods.length === 0 && set.planned > 0 ? 'new' : undefined,
  });

  return (
    <span
      className={css.bar}
      {...(set.id === '' ? { 'data-planned': marked['data-planned'] } : marked)}
      data-age={set.age}
      style={{ left: x, top: barTop, width }}
      title={words[0]}
    >
      {fitting(words, width + 8, (text) => measure(text, 'small'))}
    </span>
  );
}

function Runs({ card }: Pick<CardProps, 'card'>) {
  return card.runs.map((run) => <Run key={run.ref} run={run} />);
}

function Run({ run }: { readonly run: Card['runs'][number] }) {
  const say = useSay();
  const Sign = { done: Check, failing: X, failed: X }[run.health as string];
  return (
    <button
      type="button"
      tabIndex={-1}
      className={css.run}
      {...useMarked(run)}
      data-tone={Sign === undefined ? 'warn' : toneOf(run)}
      aria-label={`Job ${run.name}, ${say(appsLabels[`health.${run.health}`]())}`}
    >
      {Sign === undefined ? '…' : <Sign size={12} strokeWidth={3} aria-hidden="true" />}
    </button>
  );
}

/** The icon for a workload's role. */
function roleOf({ kind, chips }: Card): string {
  if (kind === 'Job' || kind === 'CronJob') return 'task';
  if (chips.some(holdsData)) return 'Data';
  return kind === 'DaemonSet' ? 'agent' : 'server';
}

/** The marks show the first few pods, with unready ones first. */
function Compact({ card, width, callers }: CompactProps) {
  const say = useSay();
  const measure = useMeasure();
  const pods = card.sets.flatMap((set) => set.pods.map((pod) => ({ pod, set })));
  const room = compactMarks(card);
  const shown =
    pods.length <= room
      ? pods
      : pods
          .toSorted((a, b) => Number(a.pod.verdict === 'ready') - Number(b.pod.verdict === 'ready'))
          .slice(0, room);
  const wordRoom =
    width -
    2 * pad -
    (shown.length + card.runs.length) * (mark.size + mark.gap) -
    measure(card.kind, 'small') -
    mark.gap -
    6;
  // If the pod marks already show the health in full, the text shows storage or callers instead.
  const isPlain = card.health === 'ready' && card.planned === undefined && shown === pods;
  const notes =
    callers === undefined ? dataWords(say, card) : [say(appsLabels.hub({ count: callers }))];
  const options = isPlain ? notes : healthWords(say, card);
  const words = fitting(options, wordRoom, (text) => measure(text, isPlain ? 'small' : 'tag'));
  // How many pods are left matters more than the workload's kind.
  const hidesKind = words === '' && card.ready < card.wanted && card.planned === undefined;

  return (
    <>
      <div className={css.title}>
        <KindIcon kind={roleOf(card)} size={16} />
        <Name card={card} />
      </div>
      <div className={css.marks}>
        {shown.map(({ pod, set }) => (
          <PodView key={pod.id} pod={pod} card={card} set={set} />
        ))}
        <Runs card={card} />
        <small data-tone={toneOf(card)}>{hidesKind ? options.at(-1) : words}</small>
        {!hidesKind && <small className={css.kind}>{card.kind}</small>}
      </div>
    </>
  );
}

function Badge({ service, text }: { readonly service: Pill; readonly text: string }) {
  const label = `${service.name} ${service.detail}`;
  return (
    <button
      type="button"
      tabIndex={-1}
      className={css.badge}
      {...useMarked(service)}
      data-idle={service.endpoints === 0}
      title={`${label}\n${useSpokenLinks(service.ref)}`}
    >
      {text}
      <i className={css.stem} />
    </button>
  );
}

function FenceView({ fence, width }: { readonly fence: PolicyBoundary; readonly width: number }) {
  const say = useSay();
  const measure = useMeasure();
  const { highlighted, trouble } = use(MarksContext);
  const words = fenceWords(say, fence);
  const { policies } = fence;
  const policy =
    policies.find(({ ref }) => highlighted?.has(ref) ?? trouble.has(ref)) ??
    (policies.at(-1) as PolicyBoundary['policies'][number]);
  const marked = useMarked(policy);
  return (
    <div
      className={css.fence}
      data-light={marked['data-light']}
      data-chosen={marked['data-chosen']}
      data-trouble={marked['data-trouble']}
    >
      <button
        type="button"
        tabIndex={-1}
        data-object={policy.ref}
        data-thing={policy.id}
        title={`NetworkPolicy ${policy.name}: ${words[0]}`}
      >
        <KindIcon kind="NetworkPolicy" />
        {fitting(words, width - 24, (text) => measure(text, 'tag'))}
      </button>
    </div>
  );
}
