// The words of each open question, and its answers. An answer is a command that annotates the stand-in.
import { valueAt } from '#lib/value-at.ts';
import { defineTexts, verbatim, type Sentence } from '#text/text.ts';
import { shortList } from '../../record/names.ts';
import type { Application, Workload } from '../application.ts';
import type { AskedQuestion } from '../asked-question.ts';
import { behaviorOf } from '../ports.ts';
import { annotationPatchLine } from '../stand-in-patch.ts';
import { findDatabaseStorage } from './database-storage.ts';
import { openQuestions } from './questions.ts';
import type { CallsQuestion, PortQuestion } from './questions.ts';
import { targetsOf } from '../causes/policy-check.ts';

const texts = defineTexts('question', {
  port: 'Which port does {{name}} listen on?',
  calls: {
    one: 'Does {{name}} call {{names}}? Its manifest doesn’t say.',
    other: 'Which of these does {{name}} call? Its manifest doesn’t say.',
  },
  yes: 'Yes',
  no: 'No',
  both: 'Both',
  all: 'All',
  none: 'None of these',
  assumesPort: 'Terrarium assumes that {{name}} doesn’t listen on {{port}}.',
  assumesNoCalls:
    'The callers of {{names, and}} are unknown. Terrarium assumes that {{name}} isn’t one of them.',
});

/** An `emptyDir` here holds nothing that anyone would miss. */
const scratchPath = /(^|\/)\.?(te?mp|cache|run|logs?|shm)(\/|$)/;

/** Whether a new template replaces the workload's pods at once, and they take no data with them. */
function canRestart(app: Application, workload: Workload): boolean {
  const { object, spec } = workload;
  const isHeld =
    valueAt(object, ['spec', 'paused']) === true ||
    valueAt(object, ['spec', 'updateStrategy', 'type']) === 'OnDelete';
  const hasFiles = spec.containers
    .flatMap(({ volumeMounts = [] }) => volumeMounts)
    .filter(({ mountPath, readOnly }) => !readOnly && !scratchPath.test(mountPath))
    .some(({ name }) => spec.volumes?.find((each) => each.name === name)?.emptyDir);
  const { place = 'other' } = findDatabaseStorage(app, workload) ?? {};

  return !isHeld && !hasFiles && (place === 'claim' || place === 'other');
}

/** `values` has each answer's label, and its value for the annotation `key`. */
interface Wording extends Pick<AskedQuestion, 'services' | 'sentence' | 'assumption'> {
  readonly key: string;
  readonly values: readonly (readonly [Sentence, string])[];
}

function wordPort(app: Application, question: PortQuestion): Wording {
  const { workload, container, service, target, open } = question;
  const { name, spec } = workload;
  const inUse = app.servicesOf(workload).flatMap((each) => targetsOf(each, workload));
  // The target takes the main port's place. The others, such as one for metrics, stay open.
  const others = open.filter((port, at) => at > 0 || inUse.includes(port));
  // The question stays open until the pods from before its answer are gone.
  const isAnswered = behaviorOf(workload, container)['listens-on'] !== undefined;
  const isVisited = app.observed.visitors.some((each) => app.serviceNamed(each.target) === service);

  return {
    services: [service.ref],
    sentence: texts.port({ name }),
    assumption: isVisited ? texts.assumesPort({ name, port: String(target) }) : undefined,
    key: spec.containers.length > 1 ? `listens-on.${container}` : 'listens-on',
    values: isAnswered
      ? []
      : [
          [verbatim(String(target)), [target, ...others].join(', ')],
          [verbatim(open.join(', ')), open.join(', ')],
        ],
  };
}

function wordCalls(app: Application, { workload, services, reachesData }: CallsQuestion): Wording {
  const names = services.map(({ name }) => name);
  const params = { name: workload.name, names: shortList(names) };
  const down = services.flatMap((each) => (app.endpointsOf(each).length === 0 ? each.name : []));
  // The annotation replaces the calls that the stand-in has found in its settings.
  const known = app.callsOf(workload).flatMap(({ service, port }) => {
    if (service === undefined || service.object.spec.type === 'ExternalName') return [];

    const suffix = service.namespace === workload.namespace ? '' : `.${service.namespace}`;
    return `${service.name}${suffix}${port === undefined ? '' : `:${port}`}`;
  });
  const answer = (label: Sentence, added: readonly string[]) =>
    [label, [...known, ...added].join(', ') || 'none'] as const;
  const values =
    names.length === 1
      ? [answer(texts.yes(), names), answer(texts.no(), [])]
      : [
          ...names.map((name) => answer(verbatim(name), [name])),
          answer(names.length === 2 ? texts.both() : texts.all(), names),
          answer(texts.none(), []),
        ];

  return {
    services: services.map(({ ref }) => ref),
    sentence: texts.calls({ ...params, count: names.length }),
    assumption:
      down.length > 0 ? texts.assumesNoCalls({ ...params, names: shortList(down) }) : undefined,
    key: 'calls',
    values: reachesData ? values : [],
  };
}

/** During a fault, nothing is asked: the restart would change what that fault costs. */
export const askQuestions = (app: Application): readonly AskedQuestion[] =>
  openQuestions(app).map((question) => {
    const { kind, workload } = question;
    const { key, values, ...words } =
      kind === 'port' ? wordPort(app, question) : wordCalls(app, question);
    const isAsked = app.infrastructure.outages.length === 0 && canRestart(app, workload);
    const answers = (isAsked ? values : []).flatMap(([label, value]) => {
      const line = annotationPatchLine(workload, workload.namespace, { [key]: value });
      return line === undefined ? [] : { label, line };
    });

    return { kind, workload: workload.ref, ...words, answers };
  });
