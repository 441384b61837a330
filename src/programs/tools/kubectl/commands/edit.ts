// kubectl edit: opens an object in an editor and sends the changes as a patch.
import type { Task } from '#kernel/task.ts';
import { ApiError } from '#client/api-error.ts';
import { parseYaml, YamlError } from '#lang/yaml/parse-yaml.ts';
import { printYaml } from '#lang/yaml/print-yaml.ts';
import { isObject, isList } from '#lib/json.ts';
import {
  allNamespacesFlag,
  fieldManagerFlag,
  fileFlags,
  outputFlags,
  recordFlag,
  saveConfigFlag,
  selectorFlag,
  validateFlag,
  type Command,
} from '../command.ts';
import { missingResource, type Info } from '../builder.ts';
import { resourceName } from '../discovery.ts';
import { CommandError, SilentExit } from '../errors.ts';
import { flag } from '#client/pflag.ts';
import { goJson, goJsonIndent } from '#lang/go/go-text.ts';
import type { ApiObject, Json } from '#api/meta/object.ts';
import type { Kubectl } from '../kubectl.ts';
import { filesGiven } from '../manifest-files.ts';
import { ResultPrinter, withoutManagedFields } from '../printers/print-object.ts';
import { fieldValidation, validationOf } from '../write-flags.ts';
import { withLastApplied } from './create/create-object.ts';
import { withKindOf, asObject } from '../objects.ts';
import { fetchTargets } from './targets.ts';
import { patchObject, computeChange } from './patching.ts';

const head =
  "# Please edit the object below. Lines beginning with a '#' will be ignored,\n# and an empty file will abort the edit. If an error occurs while saving this file will be\n# reopened with the relevant failures.\n#\n";

/** Returns the text after the user has edited it, without the header comments. */
export function* editText(
  k: Kubectl,
  text: string,
  what: string,
  notes: readonly string[] = [],
): Task<string> {
  const command = k.host.env['KUBE_EDITOR'] || k.host.env['EDITOR'] || 'vi';
  if (k.outside.edit === undefined)
    throw new CommandError(`unable to launch the editor ${JSON.stringify(command)}`);

  // JSON doesn't support comments.
  const shown = text.startsWith('{')
    ? text
    : `${head}${notes.map((note) => `# ${note}\n`).join('')}${notes.length > 0 ? '#\n' : ''}${text}`;
  const edited = yield* k.outside.edit(shown, { command, what });
  if (edited === undefined)
    throw new CommandError(`there was a problem with the editor ${JSON.stringify(command)}`);
  return edited
    .split('\n')
    .filter((line) => !line.startsWith('#'))
    .join('\n');
}

export const editCommand: Command = {
  name: 'edit',
  use: 'edit (RESOURCE/NAME | -f FILENAME) [options]',
  short: 'Change an object in your editor',
  long: 'Change an object: its YAML is opened in the editor that KUBE_EDITOR or EDITOR names (vi without them), and what you change there is\nsent as a patch when you save and leave. A refused change is opened again with the reason at its top; leaving without a change ends it.',
  examples:
    '  # A Deployment\n  kubectl edit deployment/web\n\n  # ... with another editor\n  KUBE_EDITOR=nano kubectl edit deployment/web',
  flags: [
    recordFlag,
    ...fileFlags,
    ...outputFlags,
    validateFlag,
    saveConfigFlag,
    selectorFlag,
    allNamespacesFlag,
    fieldManagerFlag('kubectl-edit'),
    flag.bool('output-patch', 'Print the patch that is sent.'),
    flag.string('subresource', 'Work on this subresource, such as status or scale.'),
  ],
  *run(k, flags) {
    if (flags.args.length === 0 && !filesGiven(k)) throw new CommandError(missingResource);

    const { infos } = yield* fetchTargets(k, flags.args, { selectAll: true });
    const printer = new ResultPrinter(k);
    if (infos.length === 0) throw new CommandError('edit cancelled, no objects found');
    yield* editTogether(k, infos, printer);
  },
};

/** Several objects are opened as one list. */
function* editTogether(k: Kubectl, infos: readonly Info[], printer: ResultPrinter): Task<void> {
  const originals = infos.map((info) => withoutManagedFields(info.object));
  const single = originals.length === 1;
  const before = editable(
    k,
    single ? originals[0] : { apiVersion: 'v1', items: originals, kind: 'List', metadata: {} },
  );
  const what = infos.map((info) => `${resourceName(info.mapping)}/${info.name}`).join(' ');
  let text = before;
  let notes: readonly string[] = [];
  for (;;) {
    const edited = yield* editText(k, text, what, notes);
    if (edited === text && notes.length > 0)
      throw kept(k, edited, new CommandError('Edit cancelled, no valid changes were saved.'));
    if (edited === before) {
      k.err('Edit cancelled, no changes made.');
      return;
    }

    if (edited.trim() === '') {
      k.err('Edit cancelled, saved file was empty.');
      return;
    }

    text = edited;
    notes = [];

    let changed: Json;
    try {
      changed = parseYaml(edited);
    } catch (error) {
      if (!(error instanceof YamlError)) throw error;
      notes = [
        `The edited file had a syntax error: error parsing edited-file: error converting YAML to JSON: ${error.message}`,
      ];
      continue;
    }

    const items = isObject(changed) && isList(changed['items']) ? changed['items'] : [];
    for (const object of (single ? [changed] : items).map((each) => asObject(each ?? {}))) {
      const index = single
        ? 0
        : originals.findIndex((each) => each.metadata.uid === object.metadata?.uid);
      const [info, original] = [infos[index], originals[index]];
      if (info === undefined || original === undefined)
        throw kept(k, edited, new CommandError(`no original object found for ${goJson(object)}`));
      try {
        originals[index] = withoutManagedFields(yield* save(k, info, original, object, printer));
      } catch (error) {
        if (!(error instanceof ApiError)) throw kept(k, edited, error);

        const reopened = refused(
          k,
          `${resourceName(info.mapping)} ${JSON.stringify(info.name)}`,
          error,
          edited,
        );
        if (reopened === undefined) return;
        notes = [...notes, ...reopened];
      }
    }

    if (notes.length === 0) return;
  }
}

/** Saves the rejected text and prints its path. */
function kept(k: Kubectl, text: string, error: unknown): unknown {
  k.err(`A copy of your changes has been stored to ${JSON.stringify(keep(k, text))}`);
  return error;
}

/** YAML, or JSON with `-o json`. */
const editable = (k: Kubectl, object: unknown): string =>
  k.flags.string('output') === 'json' ? `${goJsonIndent(object)}\n` : printYaml(object);

/** For `create --edit`: returns the edited object, or undefined if nothing was changed. */
export function* editBeforeCreate(k: Kubectl, object: ApiObject): Task<ApiObject | undefined> {
  const before = editable(k, object);
  const text = yield* editText(
    k,
    before,
    `${String(object.kind).toLowerCase()}/${object.metadata?.name ?? ''}`,
  );
  if (text === before) k.err('Edit cancelled, no changes made.');
  else if (text.trim() === '') k.err('Edit cancelled, saved file was empty.');
  else return asObject(parseYaml(text) ?? {});
  return undefined;
}

/** Saves the text under a unique name in /tmp and returns the path. */
function keep(k: Kubectl, text: string): string {
  const path = `/tmp/kubectl-edit-${k.host.random.below(0xffff_ffff)}.yaml`;
  k.host.disk.write(path, text);
  return path;
}

/**
 * The header comments for reopening the editor; undefined if nothing is left to edit. Other
 * failures end the command.
 */
function refused(
  k: Kubectl,
  name: string,
  error: ApiError,
  text: string,
): readonly string[] | undefined {
  const { status } = error;
  if (status.reason === 'Invalid') {
    k.err(`error: ${name} is invalid`);

    const causes = (status.details?.causes ?? []).map(
      (cause) => `* ${cause.field ?? ''}: ${cause.message ?? ''}`,
    );

    return [`${name} was not valid${causes.length > 0 ? ':' : ''}`, ...causes].flatMap((line) =>
      line.split('\n'),
    );
  }

  if (status.reason === 'NotFound') {
    k.err(`error: ${name} could not be found on the server`);
    k.line(
      `The edits you made on deleted resources have been saved to ${JSON.stringify(keep(k, text))}`,
    );

    return undefined;
  }

  k.err(`error: ${name} could not be patched: ${status.message ?? error.message}`);
  k.err(`You can run \`kubectl replace -f ${keep(k, text)}\` to try this update again.`);
  throw new SilentExit(1);
}

function* save(
  k: Kubectl,
  info: Info,
  original: ApiObject,
  changed: ApiObject,
  printer: ResultPrinter,
): Task<ApiObject> {
  const same = (part: (object: ApiObject) => unknown): boolean =>
    (part(original) ?? '') === (part(changed) ?? '');
  if (
    !same((each) => each.apiVersion) ||
    !same((each) => each.kind) ||
    !same((each) => each.metadata?.name)
  )
    throw new CommandError('At least one of apiVersion, kind and name was changed');
  if (goJson(changed) === goJson(original)) {
    printer.print(withKindOf(original, info.object), 'skipped');
    return original;
  }

  const next = k.recorded(k.flags.bool('save-config') ? withLastApplied(changed) : changed);
  const { kind, patch } = computeChange(info.mapping, original, next);
  if (k.flags.bool('output-patch')) k.line(`Patch: ${goJson(patch)}`);

  const answer = yield* patchObject(k, info, kind, patch, {
    manager: k.flags.string('field-manager'),
    subresource: k.flags.string('subresource'),
    fieldValidation: fieldValidation(validationOf(k)),
  });
  const saved = withKindOf(original, answer);
  printer.print(saved, 'edited');
  return saved;
}
