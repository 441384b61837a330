// Where a command has put a copy of an image, or of etcd's data.
import { defineTexts } from '#text/text.ts';
import { closeUpOf } from '../../../model/closeups/close-up.ts';
import { effectsOf } from '../../../judge/effects/effect.ts';
import { defineExplainer, type StoryContext } from '../explainer.ts';
import { hasFailed } from '../../../judge/effects/printed.ts';

const texts = defineTexts('explain.copies', {
  built: "The image is stored on your laptop. Nodes can't pull it from there.",
  pushed: 'The registry now has the image. A push changes nothing on the nodes.',
  images: 'A **tag** can move to another image. A digest always identifies the same content.',
  saved: "The file is a copy of etcd's data at one revision. Later changes won't be in it.",
  restored:
    'The snapshot becomes a data directory. The cluster changes only when etcd starts from it.',
  backups: 'A **snapshot** holds every object, including Secrets, but not the data in volumes.',
});

/** The first match wins. etcd's tools usually run behind `ssh` or `sudo`. */
const commands = [
  { pattern: /^(docker|podman) ((image )?push |.* --push\b)/, name: 'images', text: texts.pushed },
  { pattern: /^(docker|podman) (image |buildx )?(build|tag) /, name: 'images', text: texts.built },
  { pattern: /^((ssh|sudo) .*)?etcdctl .*snapshot save /, name: 'backups', text: texts.saved },
  {
    pattern: /^((ssh|sudo) .*)?etcdutl .*snapshot restore /,
    name: 'backups',
    text: texts.restored,
  },
] as const;

function findCommand({ command }: StoryContext) {
  // The exit code shows only whether the last program of a pipeline succeeded.
  const line = effectsOf(command, 'command.started').at(-1)?.data.words.join(' ') ?? '';
  if (hasFailed(command) || / (--help|-h)\b/.test(line)) return undefined;
  return commands.find(({ pattern }) => pattern.test(line));
}

export const storedCopies = defineExplainer({
  name: 'stored-copies',
  on: ['exit'],
  beat: 'command',
  isSupplementary: true,
  isToldAtEnd: true,
  matches: (_, story) => findCommand(story) !== undefined,
  *explain([effect], story) {
    const found = findCommand(story);
    if (found === undefined) return;

    const closeUp = { name: found.name };
    if (closeUpOf(story.at(effect), closeUp) !== undefined)
      yield { sentence: found.text(), about: texts[found.name](), closeUp };
  },
});
