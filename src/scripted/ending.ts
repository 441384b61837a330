// Compares a draft's last frame with the page that it was made from.
import { defineTexts, type Sentence } from '#text/text.ts';
import { applyDiff } from '#scene/record/diff.ts';
import { shortMachine } from '#scene/record/names.ts';
import type { SceneRecord } from '#scene/record/records.ts';
import type { Footage } from './script.ts';
import { workloadsIn } from './situations.ts';

const texts = defineTexts('figureEnding', {
  differs: 'The figure ends differently: {{name}} is {{figure}} here, but {{page}} on the page.',
});

/** What either picture says of each workload and machine, in the words of kubectl. */
function factsOf(records: readonly SceneRecord[]): ReadonlyMap<string, string> {
  const facts = new Map<string, string>();
  for (const { id, pods, wanted } of workloadsIn(records)) {
    const ready = pods.filter(({ mark }) => mark === 'ready').length;
    const places = pods.map(({ node, status }) => `${shortMachine(node)} ${status}`.trim()).sort();
    facts.set(id, `${ready}/${wanted ?? pods.length} (${places.join(', ')})`);
  }

  const nodes = records.filter((each) => each.table === 'node');
  for (const { name, on } of records.filter((each) => each.table === 'machine')) {
    const node = nodes.find(({ machine }) => machine === name);
    const words = [
      on ? 'on' : 'off',
      node && (node.ready === 'True' ? 'Ready' : 'NotReady'),
      node?.unschedulable && 'SchedulingDisabled',
    ];
    facts.set(shortMachine(name), words.filter(Boolean).join(', '));
  }

  return facts;
}

/** The first difference, or undefined if the recording ends with the page's pods and machines. */
export function compareEnding(
  { frames }: Footage,
  pageRecords: readonly SceneRecord[],
): Sentence | undefined {
  const table = new Map<string, SceneRecord>();
  for (const { diff } of frames) applyDiff(table, diff);

  const [figure, page] = [factsOf([...table.values()]), factsOf(pageRecords)];
  const name = [...page.keys(), ...figure.keys()].find((key) => figure.get(key) !== page.get(key));
  if (name === undefined) return undefined;

  return texts.differs({ name, figure: figure.get(name) ?? '–', page: page.get(name) ?? '–' });
}
