// Compares a step's sentence with its picture. The other checks compare each with the cluster.
import { say } from './words.ts';
import type { CloseUp } from '../../../model/closeups/close-up.ts';
import { spokenName } from '../../../record/names.ts';
import type { Scene } from '../../../scene.ts';
import { parseRef } from '../../../model/catalog.ts';
import type { Story, StoryStep } from '../story.ts';

/** The object that a picture is about. Some, such as an election, have none. */
function mainObjectOf({ closeUp }: StoryStep, model: CloseUp) {
  if (model.name === 'loop') return model.owners.at(-1);
  if (model.name === 'change') return { kind: model.kind, name: model.objectName };
  if (closeUp === undefined) return undefined;
  if ('ref' in closeUp) return parseRef(closeUp.ref.replace(/^Machine/, 'Node'));

  return 'pod' in closeUp ? parseRef(`Pod/${closeUp.pod}`) : undefined;
}

/** When the scheduler assigns a pod, the map must show it on its node. */
function* findUnassigned({ sentence, atMs }: StoryStep, scene: Scene): Iterable<string> {
  if (!say('en', sentence).startsWith('The scheduler assigns ')) return;

  const names = String(sentence.params['names'] ?? sentence.params['pod']);

  for (const { name, object } of scene.applicationAt(atMs).catalog.list('Pod'))
    if (names.split(/,? /).includes(spokenName('Pod', name)) && !object.spec.nodeName)
      yield `shows ${name} without a node`;
}

function* findInStep(step: StoryStep, scene: Scene): Iterable<string> {
  yield* findUnassigned(step, scene);

  const model = scene.closeUpOf(step);
  if (model === undefined) return;

  const atMs = step.closeUpMs ?? step.atMs;
  // A component's report isn't an event of the trace.
  const event = step.id.startsWith('hold:') ? undefined : scene.trace.event(step.event);
  const isTimeless = model.name === 'annotated' || model.name === 'change';
  if (event !== undefined && event.atMs !== atMs && !isTimeless) yield 'is from another moment';

  // A loop that is drawn after the controller's write has nothing left to do.
  const isAction = /\b(creates|deletes|scales|asks for)\b/.test(say('en', step.sentence));
  const isController = step.arrows.some(({ from }) => from.endsWith('kube-controller-manager'));
  if (model.name === 'loop' && isAction && isController && !model.isActing) yield 'shows no action';

  const main = mainObjectOf(step, model);
  if (main === undefined) return;

  // A sentence may say "the container", but then it names no other object of the picture's kind.
  const words = new Set(
    Object.values(step.sentence.params)
      .join(' ')
      .split(/[^\w-]+/),
  );
  const isNamed = (name: string) => words.has(name) || words.has(spokenName(main.kind, name));
  const others = scene.applicationAt(atMs).catalog.list(main.kind);
  if (!isNamed(main.name) && others.some(({ name }) => isNamed(name)))
    yield `draws ${main.kind} ${main.name}`;
}

/** One line for each step whose picture has another object or moment than its sentence. */
export function findDisagreements({ steps }: Story, scene: Scene): readonly string[] {
  return steps
    .flatMap((step) => [step, ...(step.details ?? [])])
    .flatMap((step) =>
      [...findInStep(step, scene)].map(
        (what) => `"${say('en', step.sentence)}": its picture ${what}`,
      ),
    );
}
