// The first tab of every selection: one sentence, a few facts, its problems, a live picture of its
// job, and what happens without it.
import { Fragment, useState } from 'react';
import type { Problem } from '#scene/judge/diagnosis/problem.ts';
import { defineTexts, type Sentence } from '#text/text.ts';
import { isLost, podVerdict } from '#scene/model/facts/verdicts.ts';
import type { Space } from '#scene/model/apps/graph.ts';
import { subjectOf } from '#scene/model/closeups/subject-of.ts';
import { forecastLoss } from '#scene/judge/diagnosis/impact.ts';
import type { SceneRecord } from '#scene/record/records.ts';
import type { Box, Fact, Overview } from '#scene/draw/overview/model.ts';
import { reasonFor } from '#scene/reason.ts';
import { refOf } from '#scene/model/catalog.ts';
import { say } from '../../i18n/say.ts';
import { useWords } from '../../pictures/diagram/boxes.tsx';
import { DiagramView } from '../../pictures/diagram/DiagramView.tsx';
import { isControlPlanePart, processLook } from '../../pictures/map/machines/looks.ts';
import { LiveCloseUp } from '../../pictures/PageCloseUp.tsx';
import { ProblemNote } from '../../pictures/problems/ProblemNote.tsx';
import { VisitorsLane } from '../../pictures/timeline/VisitorsLane.tsx';
import type { Page } from '../../store/page.ts';
import { hasStandIn, type SceneState, machineFacts } from '../../store/mirror/scene-store.ts';
import { useShownProblems } from '../../store/hooks/shown-problems.ts';
import { useApps, usePage, useScene } from '../../store/hooks/use-page.ts';
import { VisitorsControl } from '../browser/VisitorsControl.tsx';
import { NetworkSummary } from './NetworkSummary.tsx';
import { ownProblems } from './own-problems.ts';
import { Enlarge } from './views.tsx';
import { uiLabels } from '../../labels/ui.ts';
import { aboutLabels } from '../../labels/about.ts';
import { parseElementId } from '../../store/workspace/element-id.ts';
import panels from '../panels.module.css';
import { useInspected } from '../../store/hooks/use-inspected.ts';
import css from './layout.module.css';

const texts = defineTexts('details.overview', {
  state: 'State',
  unready: 'not ready',
  machine: 'Machine',
  cutOff: 'disconnected',
  image: 'Image',
  standIn: 'stand-in',
  thisPod: 'this pod',
  present: 'Shows the present',
});

const maxFacts = 4;
/** These close-ups show the same facts themselves, and need the room. */
const selfContained = ['election', 'lease', 'config', 'scaling', 'volume', 'access', 'match'];

/** The facts that the page's own records have. */
function stateFacts(scene: SceneState, id: string): readonly Fact[] {
  const { table, machine } = parseElementId(id);
  const on = scene.machines.get(machine)?.on ?? true;
  if (table === 'process') {
    const process = scene.processes.get(id);
    const look = processLook(process, on);
    // The map's look for a start is also that of an API server that has lost etcd.
    if (look === 'starting') return [{ label: texts.state(), value: texts.unready() }];

    const value = say(
      uiLabels[`state.${look === 'ready' ? 'running' : look}`]({ code: process?.exitCode ?? 0 }),
    );

    const isBooting = on && process?.hasLostPower === true;
    const isBad = !isBooting && !/^(ready|leads|standby)$/.test(look);
    return [{ label: texts.state(), value, isBad }];
  }

  // The picture of a load balancer or a registry is what its process last knew.
  const server = ['load-balancer', 'cloud-load-balancer', 'registry']
    .map((name) => `process:${machine}/${name}`)
    .find((each) => scene.processes.get(each)?.state === 'frozen');
  if (table === 'machine' && server !== undefined) return stateFacts(scene, server);

  const { verdict } = machineFacts(scene).node(machine);
  if (table !== 'machine' || (verdict !== 'off' && verdict !== 'cutOff')) return [];

  return [
    {
      label: texts.machine(),
      value: verdict === 'cutOff' ? texts.cutOff() : say(uiLabels['machine.off']()),
      isBad: true,
    },
  ];
}

const imageFacts = (scene: SceneState, record: SceneRecord | undefined): readonly Fact[] =>
  record?.table === 'pod' && hasStandIn(scene, record)
    ? [{ label: texts.image(), value: texts.standIn(), tab: 'standIn' }]
    : [];

/** The object whose problems it has. A ready pod doesn't inherit its workload's. */
function problemRefOf(
  record: SceneRecord | undefined,
  spaces: readonly Space[],
): string | undefined {
  if (record?.table === 'object') return refOf(record.kind, record.namespace, record.name);
  if (record?.table === 'machine') return refOf('Node', '', record.name);
  if (record?.table !== 'pod' || podVerdict(record) === 'ready') return undefined;

  return spaces
    .flatMap(({ nodes }) => nodes)
    .find(
      (node) =>
        node.shape === 'card' &&
        node.sets.some(({ pods }) => pods.some(({ id }) => id === record.id)),
    )?.ref;
}

function stakeOf(page: Page, record: SceneRecord | undefined): Sentence | undefined {
  if (record?.table !== 'machine' && record?.table !== 'process' && record?.table !== 'pod')
    return undefined;

  const records = [...page.scene.records()];
  if (record.table !== 'process' || record.state === 'running')
    return forecastLoss(records, record)[0];

  // What would happen without a node's agent is now happening, unless its whole machine is off.
  const { state } = page.scene;
  return isControlPlanePart(record.program) || state.machines.get(record.machine)?.on === false
    ? reasonFor(state, record.id)
    : forecastLoss(records, { ...record, state: 'running' })[0];
}

/** A worker's eviction timers matter only once it stops reporting. */
function closeUpOf(scene: SceneState, record: SceneRecord, { diagram }: Overview) {
  const subject = subjectOf(record);
  if (subject?.name === 'clocks') {
    const { verdict } = machineFacts(scene).node(subject.node);
    return scene.nodes.has(subject.node) && isLost[verdict] ? subject : undefined;
  }

  // The API server's has a tab of its own.
  return diagram === undefined && subject?.name !== 'request' ? subject : undefined;
}

interface Props {
  readonly id: string;
  readonly record: SceneRecord | undefined;
  readonly sentence: string | undefined;
  readonly overview: Overview | undefined;
  readonly hasPictures: boolean;
  /** What opens each of the selection's tabs, by its name. */
  readonly links: ReadonlyMap<string, { readonly title: string; readonly onClick: () => void }>;
}

export function OverviewTab({ id, record, sentence, overview, hasPictures, links }: Props) {
  const page = usePage();
  const words = useWords();
  const scene = useScene((state) => state);
  const { facts = [], owners = [], diagram, stake, isPresent }: Partial<Overview> = overview ?? {};
  const closeUp = hasPictures && record && overview && closeUpOf(scene, record, overview);
  const mainFacts = [...stateFacts(scene, id), ...facts].slice(0, maxFacts);
  const isVisitors = id === 'machine:traffic';
  const loss = isVisitors ? undefined : (stakeOf(page, record) ?? stake);
  useInspected([
    sentence,
    owners,
    mainFacts.map(({ value }) => words(value)),
    hasPictures && diagram,
  ]);

  return (
    <>
      <p className={css.sentence} data-summary>
        {owners.length > 0 ? <Owners owners={owners} /> : words(overview?.sentence ?? sentence)}
      </p>
      {!(closeUp && selfContained.includes(closeUp.name)) && (
        <Facts
          facts={[...mainFacts, ...imageFacts(scene, overview && record)]}
          links={links}
          isPresent={isPresent === true}
        />
      )}
      <Notes record={record} />
      {isVisitors && page.can.runCommands && <VisitorsControl />}
      {hasPictures && (
        <div className={css.picture}>
          {isVisitors && <VisitorsLane />}
          {closeUp ? <LiveCloseUp subject={closeUp} /> : diagram && <DiagramView {...diagram} />}
        </div>
      )}
      <div className={css.foot} data-is-empty={loss === undefined}>
        <p>{words(loss)}</p>
        {closeUp && <Enlarge subject={closeUp} />}
      </div>
    </>
  );
}

function Facts({
  facts,
  links,
  isPresent,
}: Pick<Props, 'links'> & {
  readonly facts: readonly Fact[];
  readonly isPresent: boolean;
}) {
  const words = useWords();
  if (facts.length === 0) return null;

  return (
    <div className={css.facts}>
      <dl>
        {facts.map(({ label, value, isBad, tab = '' }, at) => (
          <div key={at} data-bad={isBad}>
            <dt>{words(label)}</dt>
            <dd>
              {links.has(tab) ? (
                <button type="button" {...links.get(tab)} data-opens={tab}>
                  {words(value)}
                </button>
              ) : (
                words(value)
              )}
            </dd>
          </div>
        ))}
      </dl>
      {isPresent && <p data-present>{words(texts.present())}</p>}
    </div>
  );
}

function Notes({ record }: Pick<Props, 'record'>) {
  const ref = useApps(({ spaces }) => problemRefOf(record, spaces));
  const isStandIn = useScene((scene) => record?.table === 'pod' && hasStandIn(scene, record));
  const problems = ownProblems(useShownProblems(), record, ref);

  return (
    <>
      {problems.map((problem, index) => (
        <OwnProblem key={index} problem={problem} />
      ))}
      {record?.table === 'object' && record.kind === 'NetworkPolicy' && (
        <NetworkSummary object={record} />
      )}
      {isStandIn && <p className={css.remark}>{say(aboutLabels.standIn())}</p>}
    </>
  );
}

function OwnProblem({ problem }: { readonly problem: Problem }) {
  const [isOpen, setOpen] = useState(false);
  const { title, facts, sentence, evidence } = problem;
  useInspected([[title, ...facts, sentence].map((each) => say(each)), isOpen && evidence?.text]);

  return <ProblemNote problem={problem} isOpen={false} isFramed onToggle={setOpen} />;
}

function Owners({ owners }: { readonly owners: readonly Box[] }) {
  const page = usePage();
  const words = useWords();

  return (
    <>
      {owners.map(({ label, id }, at) => (
        <Fragment key={at}>
          {id === undefined ? (
            words(label)
          ) : (
            <button type="button" className={panels.link} onClick={() => page.view.select(id)}>
              <b>{words(label)}</b>
            </button>
          )}
          {' › '}
        </Fragment>
      ))}
      {words(texts.thisPod())}
    </>
  );
}
