// What a row in Clusters says, so that two similar clusters can be told apart.
import { describeAction, isAction } from '#actions/actions.ts';
import { isAutomatic } from '#actions/automatic-line.ts';
import type { Command } from '#actions/command.ts';
import { defineTexts } from '#text/text.ts';
import { say } from '../../i18n/say.ts';
import { clustersLabels } from '../../labels/clusters.ts';
import { uiLabels } from '../../labels/ui.ts';
import type { SavedCluster, Snapshot } from '../../storage/saved-cluster.ts';
import { nameOf } from '../../store/files/files-store.ts';

const texts = defineTexts('clusters.row', {
  copy: 'Copy',
  earlier: 'Earlier history',
  last: 'Last action: {{action}}',
  saved: 'You saved {{names}}.',
  addedWorker: 'You added a worker.',
  unsaved: 'Unsaved text: {{names}}',
});

const maxNames = 3;
const maxLineLength = 120;

export interface RowText {
  readonly name: string;
  /** Whether it's a copy or an earlier history. */
  readonly origin: string | undefined;
  /** Its kind and apps unless they are its name, its date, and its number of actions. */
  readonly facts: readonly string[];
  /** Its last action and its unsaved text. */
  readonly work: readonly string[];
}

const listOf = (names: readonly string[]): string =>
  [...names.slice(0, maxNames), ...(names.length > maxNames ? ['…'] : [])].join(', ');

/** Undefined for an input that only belongs to an earlier one, or that the page made by itself. */
function describeCommand(command: Command): string | undefined {
  switch (command.do) {
    case 'run':
      return isAutomatic(command.line) ? undefined : command.line.slice(0, maxLineLength);
    case 'save':
      return say(texts.saved({ names: listOf(command.files.map(({ name }) => name)) }));
    case 'add-worker':
      return say(texts.addedWorker());
    case 'message':
      return undefined;
    default:
      return isAction(command) ? say(describeAction(undefined, command).sentence) : undefined;
  }
}

function originOf({ isBranch, lineage }: SavedCluster): string | undefined {
  if (isBranch === true) return say(texts.earlier());
  return lineage?.isCopy === true ? say(texts.copy()) : undefined;
}

export function describeRow(
  cluster: SavedCluster | undefined,
  snapshot: Snapshot | undefined,
  language: string,
): RowText {
  if (cluster === undefined)
    return { name: say(clustersLabels.unreadable()), origin: undefined, facts: [], work: [] };

  const { run, drafts, savedAt } = cluster;
  const kind = say(uiLabels[`preset.${run.preset}`]());
  const apps = snapshot?.workloads.join(', ') ?? '';
  const name = cluster.name || cluster.attempt?.lesson || apps || kind;
  const last = run.inputs.findLast(({ command }) => describeCommand(command) !== undefined);
  const action = last && describeCommand(last.command);
  const unsaved = Object.keys(drafts).map(nameOf);

  return {
    name,
    origin: originOf(cluster),
    facts: [
      ...[kind, apps].filter((fact) => fact !== '' && fact !== name),
      new Date(savedAt).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'short' }),
      say(clustersLabels.actions({ count: run.inputs.length })),
    ],
    work: [
      action !== undefined && say(texts.last({ action })),
      unsaved.length > 0 && say(texts.unsaved({ names: listOf(unsaved) })),
    ].filter((fact) => fact !== false),
  };
}
