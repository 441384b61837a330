// What people most often do to a workload, as the kubectl lines behind an open row's buttons.
import { defineTexts, type Sentence } from '#text/text.ts';
import { podVerdict } from '#scene/model/facts/verdicts.ts';
import type { ObjectRecord } from '#scene/record/records.ts';
import type { OpenRow } from '#scene/draw/map/open-row.ts';
import { isFailing, type Row } from '../content/rows.ts';

const texts = defineTexts('map.action', {
  'new-version': 'New version',
  'roll-back': 'Roll back',
  'add-service': 'Add a Service',
  'run-now': 'Run now',
  suspend: 'Suspend',
  resume: 'Resume',
  logs: 'Logs',
  image: 'Image of {{container}}',
  imageForm: 'Enter an image such as nginx:1.28',
  working: 'Available: {{image}}',
  broken: 'Broken: {{image}}',
  port: 'Port that the pods listen on',
  portForm: 'Enter a number from 1 to 65535',
});

/** A value to ask for. It goes into a shell line, so it must be valid. */
interface Field {
  readonly label: Sentence;
  readonly initial: string;
  readonly suggestions?: readonly { readonly label: Sentence; readonly value: string }[];
  readonly isValid: (value: string) => boolean;
  readonly hint: Sentence;
}

export interface RowAction {
  readonly name:
    | 'new-version'
    | 'roll-back'
    | 'add-service'
    | 'run-now'
    | 'suspend'
    | 'resume'
    | 'logs';
  readonly label: Sentence;
  readonly fields: readonly Field[];
  /** The command, given a value for each field. */
  readonly line: (values: readonly string[]) => string;
}

const kubectl = (words: string, { namespace }: Pick<Row, 'namespace'>): string =>
  `kubectl ${words}${namespace === 'default' ? '' : ` -n ${namespace}`}`;

const targetOf = ({ kind, name }: ObjectRecord) => `${kind.toLowerCase()}/${name}`;

export const scaleLine = (object: ObjectRecord, replicas: number): string =>
  kubectl(`scale ${targetOf(object)} --replicas=${replicas}`, object);

/** An autoscaler would undo the change. */
export const canScale = ({ kind }: ObjectRecord, open: OpenRow | undefined): boolean =>
  /^(Deployment|StatefulSet|ReplicaSet|ReplicationController)$/.test(kind) &&
  open?.isAutoscaled !== true;

const action = (
  name: RowAction['name'],
  line: RowAction['line'],
  fields: readonly Field[] = [],
): RowAction => ({
  name,
  label: texts[name](),
  fields,
  line,
});

function newVersion(object: ObjectRecord, { containers, nextImages }: OpenRow): RowAction {
  const suggestions = (['working', 'broken'] as const).flatMap((kind) =>
    nextImages ? { label: texts[kind]({ image: nextImages[kind] }), value: nextImages[kind] } : [],
  );
  const fields = containers.map(({ name, image }, at) => ({
    label: texts.image({ container: name }),
    initial: at === 0 ? (nextImages?.working ?? image) : image,
    suggestions: at === 0 ? suggestions : [],
    isValid: (value: string) => /^\w[\w./:@-]{0,400}$/.test(value),
    hint: texts.imageForm(),
  }));

  const line = (images: readonly string[]) => {
    const pairs = containers.map(({ name }, at) => `${name}=${images[at]}`);
    const changed = pairs.filter((_, at) => images[at] !== containers[at]?.image);
    return kubectl(
      `set image ${targetOf(object)} ${(changed.length > 0 ? changed : pairs).join(' ')}`,
      object,
    );
  };

  return action('new-version', line, fields);
}

function addService(object: ObjectRecord, { port = 80 }: OpenRow): RowAction {
  const isValid = (value: string) => /^[1-9]\d{0,4}$/.test(value) && Number(value) <= 65_535;
  const field = { label: texts.port(), initial: String(port), isValid, hint: texts.portForm() };
  return action(
    'add-service',
    ([value]) => kubectl(`expose ${targetOf(object)} --port=${value}`, object),
    [field],
  );
}

/** The log that most needs a look: of the newest failing pod, and its container that isn't running. */
function logs(row: Row): RowAction | undefined {
  const placed = row.pods.filter(({ node }) => node !== '');
  const pod =
    (isFailing(row) ? placed.findLast((pod) => podVerdict(pod) === 'failing') : undefined) ??
    placed.at(-1);
  if (pod === undefined) return undefined;

  const { name } =
    pod.containers.find(({ state }) => state !== 'running') ?? pod.containers[0] ?? {};
  const ofOne = pod.containers.length > 1 ? ` -c ${name}` : '';
  const container = pod.status.startsWith('Init:') ? ' --all-containers' : ofOne;
  return action('logs', () => kubectl(`logs ${pod.name}${container} --tail=20`, row));
}

function cronJobActions(
  object: ObjectRecord,
  { owners }: Row,
  { isSuspended }: OpenRow,
): RowAction[] {
  const earlier = owners.map(({ name }) => Number(/-manual-(\d+)$/.exec(name)?.[1] ?? 0));
  const job = `${object.name}-manual-${Math.max(0, ...earlier) + 1}`;
  const patch = `'{"spec":{"suspend":${!isSuspended}}}'`;

  return [
    action('run-now', () => kubectl(`create job ${job} --from=${targetOf(object)}`, object)),
    action(isSuspended ? 'resume' : 'suspend', () =>
      kubectl(`patch ${targetOf(object)} -p ${patch}`, object),
    ),
  ];
}

/** Most useful first. Those that come and go are last, so that the others keep their places. */
export function actionsOf(row: Row, object: ObjectRecord, open: OpenRow): readonly RowAction[] {
  const { kind } = object;
  const rollsOut = /^(Deployment|StatefulSet|DaemonSet)$/.test(kind);
  const hasHistory = kind === 'Deployment' ? row.owners.length > 1 : row.oldPods.size > 0;
  const undo = () => kubectl(`rollout undo ${targetOf(object)}`, object);

  return [
    kind === 'CronJob' && cronJobActions(object, row, open),
    (rollsOut || kind === 'CronJob') && newVersion(object, open),
    logs(row),
    rollsOut && hasHistory && action('roll-back', undo),
    kind === 'Deployment' && row.lines.length === 0 && addService(object, open),
  ].flatMap((each) => each || []);
}
