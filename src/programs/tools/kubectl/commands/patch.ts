// kubectl patch, replace, edit.
import type { Task } from '#kernel/task.ts';
import { applyJsonPatch } from '#api/meta/patch/json-patch.ts';
import { applyMergePatch } from '#api/meta/patch/merge-patch.ts';
import { applyStrategicPatch, StrategicPatchError } from '#api/meta/patch/strategic.ts';
import { parseYaml, YamlError } from '#lang/yaml/parse-yaml.ts';
import {
  cascadeFlag,
  dryRunFlag,
  fieldManagerFlag,
  fileFlags,
  gracePeriodFlag,
  outputFlags,
  recordFlag,
  saveConfigFlag,
  validateFlag,
  type Command,
} from '../command.ts';
import { resolveWanted, type Info, type Place } from '../builder.ts';
import { addSource, CommandError, InputError, throwAll, usageError } from '../errors.ts';
import { flag } from '#client/pflag.ts';
import { goJson } from '#lang/go/go-text.ts';
import type { ApiObject, Json } from '#api/meta/object.ts';
import type { Kubectl } from '../kubectl.ts';
import { absolute, filesGiven, readFiles } from '../manifest-files.ts';
import { patchSchemaFor } from '../patch-schema.ts';
import { ResultPrinter } from '../printers/print-object.ts';
import { dryRunOf, dryRunSuffix, fieldValidation, validationOf } from '../write-flags.ts';
import { withoutResourceVersion, withLastApplied } from './create/create-object.ts';
import { deleteAll } from './delete.ts';
import { sendRaw } from './send-raw.ts';
import { withKindOf, asJson, asObject } from '../objects.ts';
import { patchObject, recordOn, type PatchKind } from './patching.ts';

export const patchCommand: Command = {
  name: 'patch',
  use: 'patch (-f FILENAME | TYPE NAME) [-p PATCH|--patch-file FILE] [options]',
  short: 'Change some fields of an object',
  long: 'Change some fields of an object. The patch is JSON or YAML, and --type says how it is merged.',
  examples:
    '  # Change a field\n  kubectl patch deployment web -p \'{"spec":{"replicas":3}}\'\n\n  # A JSON patch\n' +
    '  kubectl patch deployment web --type=json -p \'[{"op":"replace","path":"/spec/replicas","value":1}]\'',
  flags: [
    recordFlag,
    ...fileFlags,
    ...outputFlags,
    dryRunFlag,
    fieldManagerFlag('kubectl-patch'),
    flag.bool('local', 'Change only the local copy, without contacting the server.'),
    flag.string('patch', 'The patch.', { short: 'p' }),
    flag.string('patch-file', 'A file with the patch.'),
    flag.string('subresource', 'Work on this subresource, such as status or scale.'),
    flag.string('type', 'The kind of patch: strategic, merge or json.', { value: 'strategic' }),
  ],
  *run(k, flags) {
    if (flags.bool('local') && flags.args.length > 0)
      throw new CommandError('cannot specify --local and server resources');
    if (flags.string('patch') !== '' && flags.string('patch-file') !== '')
      throw new CommandError('cannot specify --patch and --patch-file together');
    if (flags.string('patch') === '' && flags.string('patch-file') === '')
      throw new CommandError(
        'must specify --patch or --patch-file containing the contents of the patch',
      );

    const type = flags.string('type');
    if (type !== 'json' && type !== 'merge' && type !== 'strategic')
      throw new CommandError(`--type must be one of [json merge strategic], not "${type}"`);

    let text = flags.string('patch');
    if (text === '') {
      const content = k.host.disk.readText(absolute(k, flags.string('patch-file')));
      if (content === undefined)
        throw new InputError(
          `unable to read patch file: open ${flags.string('patch-file')}: no such file or directory`,
        );
      text = content;
    }

    let patch: Json;
    try {
      patch = parseYaml(text);
      // A text body is sent verbatim, so a YAML string must be encoded as JSON first.
      if (typeof patch === 'string') patch = JSON.stringify(patch);
    } catch (error) {
      if (!(error instanceof YamlError)) throw error;
      // Send unparsable text unchanged and let the server reject it.
      patch = text;
    }

    const dryRun = dryRunOf(k);
    const local = flags.bool('local');
    const printer = new ResultPrinter(k);
    const targets: (Place & Partial<Info>)[] = [];
    const errors: unknown[] = [];
    if (filesGiven(k)) {
      const files = yield* readFiles(k, {
        filenames: flags.list('filename'),
        kustomize: flags.string('kustomize'),
        recursive: flags.bool('recursive'),
        ...(local ? { local } : {}),
      });
      errors.push(...files.errors);
      targets.push(...files.infos);
    } else {
      const wanted = yield* resolveWanted(k, { args: flags.args });
      targets.push(
        ...wanted.items.map((item) => ({
          mapping: item.mapping,
          namespace: item.mapping.namespaced ? k.namespace : '',
          name: item.name,
        })),
      );
    }

    for (const info of targets) {
      try {
        const path = k.path(info.mapping, info.namespace, info.name, flags.string('subresource'));
        const before: ApiObject =
          local && info.object !== undefined ? info.object : yield* k.call('GET', path);

        if (local || dryRun === 'client') {
          const patched = patchLocally(before, type, patch);
          printer.print(patched, patchOperation(before, patched));
          continue;
        }

        const after = yield* patchObject(k, info, type, patch, {
          manager: flags.string('field-manager'),
          dryRun,
          subresource: flags.string('subresource'),
        });
        yield* recordOn(k, info, dryRun, flags.string('field-manager'));
        printer.print(
          withKindOf(before, after),
          patchOperation(unversioned(before), unversioned(after)),
        );
      } catch (error) {
        errors.push(error);
      }
    }

    throwAll(errors);
  },
};

const patchOperation = (before: object, after: object): string =>
  goJson(before) === goJson(after) ? 'patched (no change)' : 'patched';

/** Applies the patch locally, for --local and --dry-run=client. */
export function patchLocally(object: ApiObject, type: PatchKind, patch: Json): ApiObject {
  if (type === 'merge') return asObject(applyMergePatch(asJson(object), patch));
  if (type === 'json') {
    const result = applyJsonPatch(asJson(object), patch);
    if ('problem' in result) throw new CommandError(result.problem);
    return asObject(result.value);
  }

  const schema = patchSchemaFor(object.apiVersion, object.kind);
  if (schema === undefined)
    throw new CommandError(
      `strategic merge patch is not supported for ${object.apiVersion}, Kind=${object.kind} locally, try --type merge`,
    );
  try {
    return asObject(applyStrategicPatch(asJson(object), patch, schema));
  } catch (error) {
    if (error instanceof StrategicPatchError) throw new CommandError(error.message);
    throw error;
  }
}

function unversioned(object: ApiObject): object {
  return {
    ...object,
    metadata: { ...object.metadata, managedFields: undefined, resourceVersion: undefined },
  };
}

export const replaceCommand: Command = {
  name: 'replace',
  use: 'replace -f FILENAME [options]',
  short: 'Overwrite whole objects with those in files',
  examples:
    '  # Replace with what a file says\n  kubectl replace -f web.yaml\n\n' +
    '  # Delete and create again\n  kubectl replace --force -f web.yaml',
  flags: [
    recordFlag,
    ...fileFlags,
    ...outputFlags,
    dryRunFlag,
    validateFlag,
    saveConfigFlag,
    fieldManagerFlag('kubectl-replace'),
    cascadeFlag,
    flag.bool('force', 'Delete the object and create it again, instead of updating it.'),
    gracePeriodFlag,
    flag.string('raw', 'Send a PUT to this path.'),
    flag.string('subresource', 'Work on this subresource, such as status or scale.'),
    flag.duration('timeout', 'How long to wait for a deletion.', { value: '0s' }),
    flag.bool('wait', 'Return only when the objects are gone.'),
  ],
  *run(k, flags) {
    if (flags.args.length > 0)
      throw usageError('kubectl replace', `Unexpected args: [${flags.args.join(' ')}]`);
    if (!filesGiven(k)) throw new CommandError('must specify one of -f and -k');
    if (!flags.bool('force') && flags.int('grace-period') >= 0)
      throw new CommandError('--grace-period must have --force specified');
    if (!flags.bool('force') && flags.duration('timeout') !== 0)
      throw new CommandError('--timeout must have --force specified');
    if (flags.string('raw') !== '') return yield* sendRaw(k, 'PUT', flags.string('raw'));

    const dryRun = dryRunOf(k);
    const validate = validationOf(k);
    const printer = new ResultPrinter(k);
    const { infos, errors } = yield* readFiles(k, {
      filenames: flags.list('filename'),
      kustomize: flags.string('kustomize'),
      recursive: flags.bool('recursive'),
      validate,
    });
    const query = {
      fieldManager: flags.string('field-manager'),
      fieldValidation: fieldValidation(validate),
      dryRun: dryRun === 'server' ? 'All' : undefined,
    };

    if (flags.bool('force')) {
      yield* deleteAll(k, infos, [], {
        grace: flags.int('grace-period') < 0 ? 0 : flags.int('grace-period'),
        policy: 'Background',
        dryRun,
        ignoreNotFound: true,
        omitsForce: true,
      });
      for (const info of infos) yield* untilGone(k, info);
    }

    for (const info of infos) {
      try {
        let object = k.recorded(
          flags.bool('save-config') ? withLastApplied(info.object) : info.object,
        );
        if (dryRun !== 'client') {
          const path = k.path(
            info.mapping,
            info.namespace,
            flags.bool('force') ? '' : info.name,
            flags.bool('force') ? '' : flags.string('subresource'),
          );
          object = yield* k.call(flags.bool('force') ? 'POST' : 'PUT', path, {
            body: flags.bool('force') ? withoutResourceVersion(object) : object,
            query,
          });
        }

        printer.print(withKindOf(info.object, object), `replaced${dryRunSuffix(dryRun)}`);
      } catch (error) {
        errors.push(addSource('replacing', info.source, error));
      }
    }

    throwAll(errors);
    if (infos.length === 0) throw new InputError('no objects passed to replace');
  },
};

function* untilGone(k: Kubectl, info: Info): Task<void> {
  for (let attempt = 0; attempt < 300; attempt++) {
    try {
      yield* k.call('GET', k.path(info.mapping, info.namespace, info.name));
    } catch (error) {
      if ((error as { status?: { reason?: string } }).status?.reason === 'NotFound') return;
      throw error;
    }

    yield* k.host.clock.sleep(1000);
  }
}
