// What Helm does on the user's machine, and how it records a release.
import { defineTexts } from '#text/text.ts';
import { chartModel } from '../../../model/closeups/configuration/chart.ts';
import { refOf } from '../../../model/catalog.ts';
import { effectsOf, isHelmRecord } from '../../../judge/effects/effect.ts';
import { defineExplainer, type StoryContext } from '../explainer.ts';
import { errorOf, hasFailed, printedBy } from '../../../judge/effects/printed.ts';
import { commandCloseUp, otherPrograms } from './client.ts';

const texts = defineTexts('explain.helm', {
  repo: "Helm keeps your list of chart repositories, and a local copy of each one's index.",
  search: 'Helm searches its local copies of the indexes. `helm repo update` refreshes them.',
  show: 'Helm prints part of the chart itself, such as its default values. No release is involved.',
  pull: "Helm downloads the chart to your machine, but doesn't install it.",
  create:
    'Helm writes a starter chart to a new folder: `Chart.yaml`, `values.yaml` and `templates`.',
  lint: "Helm checks the chart's metadata and renders its templates, without asking the cluster.",
  template:
    "Helm fills in the chart's templates with its values and prints the result. Nothing is installed.",
  package: "Helm packs the chart's folder into a versioned archive, which a repository can serve.",
  dependency:
    '`Chart.yaml` lists the subcharts, and Helm keeps their archives in the `charts` folder.',
  test: 'Helm creates any test pods that the chart has. The test passes if each exits with 0.',
  list: 'Helm looks up releases, each with its latest revision and status.',
  history: 'Helm lists the revisions of the release. `helm rollback` can restore any of them.',
  status: "Helm reports how the release's latest operation ended, and looks up its objects.",
  get: 'Helm prints what it saved with the revision, not the live objects.',
});
const others = defineTexts('explain.helm-terms', {
  dryRun: "With `--dry-run`, Helm shows what it would do, but doesn't change the release.",
  renders: 'Helm renders {{count, object|objects}} for revision {{revision}} of {{release}}.',
  record: "The Secret {{name}} is Helm's record of one revision.",
  aboutHelm: 'Helm renders a **chart** itself. The API server receives ordinary objects.',
  aboutRecord: "Each **revision's** Secret holds its chart, values and manifests, for a rollback.",
  restores:
    'Helm restores {{count, object|objects}} of {{release}} as the new revision {{revision}}.',
  aboutRollback:
    'A **rollback** reuses saved manifests. It adds a revision instead of removing one.',
  uninstalls:
    "Helm finds the release's objects in the Secret {{name}}, and marks it as uninstalling.",
  aboutUninstall:
    "**Uninstalling** also deletes the release's Secrets, unless you pass `--keep-history`.",
  refused: 'Helm itself rejects the command. No request reaches the API server.',
  aboutRefused:
    'Older tutorials use **Helm 2**. Its `init`, `reset`, `--name` and Tiller server no longer exist.',
  about: 'A **chart** is a package of templates. Installing it with some values creates a release.',
});
const byCommand = new Map(Object.entries(texts));

export const helmWork = defineExplainer({
  name: 'helm-work',
  on: ['helm.parsed'],
  beat: 'command',
  isSupplementary: true,
  *explain([effect], { command: effects }) {
    const [command = ''] = effect.data.command.split(' ');
    const text = effect.data.isDryRun ? others.dryRun : byCommand.get(command);
    if (text !== undefined && !hasFailed(effects))
      yield { sentence: text(), about: others.about(), closeUp: commandCloseUp(effects) };
  },
});

/** Helm reports a parsed command only after it has accepted the subcommand, flags and arguments. */
export const helmRefusal = defineExplainer({
  name: 'helm-refusal',
  on: ['exit'],
  beat: 'command',
  kind: 'stop',
  isLastResort: true,
  matches: (_, { command }) =>
    hasFailed(command) &&
    errorOf(command) !== '' &&
    otherPrograms(command)[0]?.[0] === 'helm' &&
    effectsOf(command, 'helm.parsed').length === 0,
  *explain(_, { command }) {
    const closeUp = commandCloseUp(command, 'stderr', printedBy(command, 'stderr'));
    yield { sentence: others.refused(), about: others.aboutRefused(), closeUp };
  },
});

const commandOf = ({ command }: StoryContext) =>
  effectsOf(command, 'helm.parsed').at(-1)?.data.command;

export const helmRendering = defineExplainer({
  name: 'helm-rendering',
  on: ['helm.rendered'],
  beat: 'command',
  *explain([{ data }], story) {
    const objects = data.objects.map(({ kind, namespace, name }) => ({
      ref: refOf(kind, namespace, name),
      uses: [],
    }));
    const isRollback = commandOf(story) === 'rollback';
    const sentence = (isRollback ? others.restores : others.renders)({
      release: data.release,
      revision: data.revision,
      count: objects.length,
    });
    yield {
      sentence,
      about: isRollback ? others.aboutRollback() : others.aboutHelm(),
      closeUp: { name: 'match', objects, isSending: true },
    };
  },
});

export const helmRecord = defineExplainer({
  name: 'helm-record',
  on: ['write'],
  beat: 'request',
  kind: 'minor',
  matches: isHelmRecord,
  *explain([effect], story) {
    // A release that was uninstalled with `--keep-history` only has its Secrets deleted.
    const isUninstall = commandOf(story) === 'uninstall' && !effect.data.isGone;
    const { namespace = '', labels } = effect.data.object.metadata;
    const chart = { name: 'chart', release: { namespace, name: labels?.['name'] ?? '' } } as const;
    yield {
      at: effect,
      sentence: (isUninstall ? others.uninstalls : others.record)({
        name: effect.data.object.metadata.name,
      }),
      about: isUninstall ? others.aboutUninstall() : others.aboutRecord(),
      closeUp: isUninstall || !chartModel(story.at(effect), chart) ? 'change' : chart,
    };
  },
});
