// Puts a figure's captions together from what the page says: its chapters and its outcome.
import { formatText } from '#text/formats.ts';
import { defineTexts, type Sentence } from '#text/text.ts';
import { factsOfRecords } from '#scene/model/facts/facts.ts';
import { describeWorkloads } from '#scene/model/facts/workload.ts';
import type { SceneRecord } from '#scene/record/records.ts';
import { rowId, shows, type Focus } from '#scene/draw/map/focus.ts';
import type { Chapter } from '#scene/tell/story/chapters.ts';
import type { Outcome } from '#session/protocol.ts';
import { limits, type Script } from './script.ts';
import { workloadsIn } from './situations.ts';

const texts = defineTexts('figureCaption', {
  filtering:
    'The scheduler checks {{workers, worker|workers}} and {{masters, control plane node|control plane nodes}}, and finds that {{feasible}} can run {{pod}}.',
});

/** The sentences of one caption, the most important first. */
export type Caption = readonly (Sentence | undefined)[];

type Records = readonly SceneRecord[];

/** As plain text, with as many whole sentences as fit before those of the `ending`. */
export function formatCaption(
  caption: Caption,
  { run, language }: Script,
  ending: Caption = [],
): string {
  const runtime = run.runtime ?? 'containerd';
  const format = (sentences: Caption) =>
    sentences
      .filter((each) => each !== undefined)
      .map(({ text, params }) => formatText(text, { runtime, ...params }, language))
      .map((marked) => marked.replace(/`|\*\*/g, ''));
  const [lines, last] = [format(caption), format(ending)];
  const whole = () => [...lines, ...last].join(' ');

  while (lines.length > 1 && whole().length > limits.captionLength) lines.pop();
  return whole().slice(0, limits.captionLength);
}

/** A nested value, such as a hook's, reads as raw YAML in plain text. Its field's name is enough. */
function withoutNesting(sentence: Sentence): Sentence {
  const [, setting] = /^([\w.]+): [{[].*[{[]/.exec(String(sentence.params['setting'])) ?? [];
  return setting ? { ...sentence, params: { ...sentence.params, setting } } : sentence;
}

/** The scheduler's count of nodes includes the masters, which a figure doesn't draw among them. */
function namingMasters(sentence: Sentence, records: Records): Sentence {
  if (sentence.topic !== 'filtering') return sentence;

  const { pod = '', feasible = 0, total } = sentence.params;
  const nodes = records.flatMap((each) => (each.table === 'node' ? each.name : []));
  const { length: masters } = records.filter(
    (each) => each.table === 'machine' && each.role === 'master' && nodes.includes(each.name),
  );
  const workers = nodes.length - masters;

  return total === nodes.length && masters > 0 && workers > 0
    ? texts.filtering({ pod, feasible, workers, masters })
    : sentence;
}

export const describeChapter = ({ sentence, settings }: Chapter, records: Records): Caption => [
  namingMasters(sentence, records),
  ...settings.map((each) => withoutNesting(each.sentence)),
];

export const drawnWorkloads = (records: Records, focus: Focus) =>
  workloadsIn(records).filter(
    ({ row }) => focus.narrowed?.rows?.includes(row) ?? shows(focus, 'workers'),
  );

/** Undefined if the picture has no workload. A finished Job lacks no pod, so it isn't counted. */
export function countDrawnPods(records: Records, focus: Focus): Sentence | undefined {
  const counts = drawnWorkloads(records, focus).map(({ name, row, wanted, pods }) => {
    const unfinished = pods.filter(({ mark }) => mark !== 'done');
    return {
      name,
      isPod: row === rowId('Pod', pods[0]?.namespace ?? '', name),
      wanted: wanted ?? unfinished.length,
      hasUnready: unfinished.some(
        ({ mark, phase }) => mark !== 'ready' && mark !== 'terminating' && phase !== 'Failed',
      ),
      hasPods: pods.length > 0,
      ...factsOfRecords(records).count(unfinished),
    };
  });

  return counts.length > 0 ? describeWorkloads(counts) : undefined;
}

const countsPods = ({ topic, text }: Sentence): boolean =>
  'parts' in text ? text.parts.some(countsPods) : topic === 'pod-count';

export const tellsDeletion = (sentence: Sentence | undefined): boolean =>
  sentence !== undefined &&
  ('parts' in sentence.text
    ? sentence.text.parts.some(tellsDeletion)
    : sentence.topic === 'deletion');

/** The page leaves a lost node's pod count to the map's labels, which a small figure may not have. */
const isOnlyOfNodes = ({ text, topic }: Sentence): boolean =>
  'parts' in text ? text.parts.every(isOnlyOfNodes) : topic === 'node';

/** The page's outcome, with another count if its own includes pods that aren't drawn. */
export function describeResult(
  { sentence, workloads = [] }: Outcome,
  records: Records,
  focus: Focus,
): Caption {
  const count = countDrawnPods(records, focus);
  if (sentence === undefined) return [count];

  const drawn = drawnWorkloads(records, focus).map(({ name }) => name);
  const recount = (part: Sentence): Sentence | undefined => {
    const { topic, text, params } = part;
    if ('parts' in text) {
      const parts = text.parts.flatMap((each) => recount(each) ?? []);
      return parts.length > 0 ? { ...part, text: { ...text, parts } } : undefined;
    }

    // What was deleted is no longer drawn, and may include other apps' pods.
    if (topic === 'deletion' && countsPods(sentence)) return undefined;

    const names = String(params['names']).split(', ');
    return !countsPods(part) || names.every((name) => drawn.includes(name)) ? part : count;
  };

  // A caption has no room for a row about each workload. The worst one comes first.
  const row = workloads.find(({ name }) => drawn.includes(name));
  return [
    recount(sentence) ?? count,
    (row ?? isOnlyOfNodes(sentence)) ? count : undefined,
    (row?.setting ?? row?.advice)?.sentence ?? row?.reason,
  ];
}
