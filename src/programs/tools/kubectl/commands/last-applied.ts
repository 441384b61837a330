// kubectl apply view-last-applied | set-last-applied | edit-last-applied: the configuration that an
// apply stored on an object.
import { lastAppliedAnnotation } from '#api/meta/well-known.ts';
import type { Task } from '#kernel/task.ts';
import { printYaml } from '#lang/yaml/print-yaml.ts';
import { parseYaml } from '#lang/yaml/parse-yaml.ts';
import {
  dryRunFlag,
  fieldManagerFlag,
  fileFlags,
  outputFlags,
  selectorFlag,
  type Command,
} from '../command.ts';
import { missingResource, type Info } from '../builder.ts';
import { kindName } from '../discovery.ts';
import { CommandError, throwAll, usageError } from '../errors.ts';
import { flag } from '#client/pflag.ts';
import { goJson, goJsonIndent } from '#lang/go/go-text.ts';
import type { ApiObject } from '#api/meta/object.ts';
import type { Kubectl } from '../kubectl.ts';
import { filesGiven, readFiles } from '../manifest-files.ts';
import { ResultPrinter } from '../printers/print-object.ts';
import { editText } from './edit.ts';
import { withKindOf, asObject } from '../objects.ts';
import { dryRunOf, dryRunSuffix } from '../write-flags.ts';
import { fetchTargets } from './targets.ts';
import { patchObject } from './patching.ts';

function configurationOf(info: Info): string {
  const text: unknown = info.object.metadata?.annotations?.[lastAppliedAnnotation];
  if (typeof text !== 'string')
    throw new CommandError(
      `no last-applied-configuration annotation found on resource: ${info.name}`,
    );
  return text;
}

export const viewLastApplied: Command = {
  name: 'view-last-applied',
  use: 'apply view-last-applied (TYPE [NAME | -l label] | TYPE/NAME | -f FILENAME) [options]',
  short: "Show an object's last-applied configuration",
  flags: [
    ...fileFlags,
    selectorFlag,
    flag.bool('all', 'Select every object of this type.'),
    flag.string('output', 'How to print: json or yaml.', { short: 'o', value: 'yaml' }),
  ],
  *run(k, flags) {
    const output = flags.string('output');
    if (output !== 'yaml' && output !== 'json')
      throw usageError(
        'kubectl apply view-last-applied',
        `Unexpected -o output mode: ${output}, the flag 'output' must be one of yaml|json`,
      );
    if (flags.args.length === 0 && !filesGiven(k)) throw new CommandError(missingResource);

    const { infos, errors } = yield* fetchTargets(k, flags.args, { selectAll: true });
    throwAll(errors);
    for (const info of infos) {
      const text: unknown = info.object.metadata?.annotations?.[lastAppliedAnnotation];
      // As in kubectl, an object that was never applied has nothing to show, which isn't an error.
      if (typeof text !== 'string') continue;

      const value: unknown = JSON.parse(text);
      k.out(output === 'json' ? `${goJsonIndent(value, true, '  ')}\n` : printYaml(value));
    }
  },
};

function annotationPatch(object: ApiObject) {
  return { metadata: { annotations: { [lastAppliedAnnotation]: `${goJson(object)}\n` } } };
}

export const setLastApplied: Command = {
  name: 'set-last-applied',
  use: 'apply set-last-applied -f FILENAME [options]',
  short: "Replace an object's last-applied configuration, and nothing else",
  flags: [
    ...fileFlags,
    ...outputFlags,
    dryRunFlag,
    flag.bool('create-annotation', 'Also for objects that were never applied.'),
  ],
  *run(k, flags) {
    if (!filesGiven(k)) throw new CommandError('must specify one of -f and -k');

    const dryRun = dryRunOf(k);
    const printer = new ResultPrinter(k);
    const { infos, errors } = yield* readFiles(k, {
      filenames: flags.list('filename'),
      recursive: flags.bool('recursive'),
    });
    throwAll(errors);
    for (const info of infos) {
      const live: ApiObject = yield* k.call('GET', k.path(info.mapping, info.namespace, info.name));
      if (
        live.metadata?.annotations?.[lastAppliedAnnotation] === undefined &&
        !flags.bool('create-annotation')
      )
        throw new CommandError(
          `no last-applied-configuration annotation found on resource: ${info.name}, to create the annotation, run the command with --create-annotation`,
        );

      const patch = annotationPatch(info.object);
      if (
        live.metadata.annotations?.[lastAppliedAnnotation]?.trim() ===
        patch.metadata.annotations[lastAppliedAnnotation].trim()
      ) {
        k.line(`set-last-applied ${info.name}: no changes required.`);
        continue;
      }

      const answer =
        dryRun === 'client'
          ? {
              ...live,
              metadata: {
                ...live.metadata,
                annotations: { ...live.metadata?.annotations, ...patch.metadata.annotations },
              },
            }
          : yield* patchObject(k, info, 'merge', patch, { manager: 'kubectl', dryRun });
      printer.print(withKindOf(info.object, answer), `configured${dryRunSuffix(dryRun)}`);
    }
  },
};

export const editLastApplied: Command = {
  name: 'edit-last-applied',
  use: 'apply edit-last-applied (RESOURCE/NAME | -f FILENAME) [options]',
  short: "Edit an object's last-applied configuration",
  flags: [...fileFlags, ...outputFlags, fieldManagerFlag('kubectl-client-side-apply')],
  *run(k, flags) {
    if (flags.args.length === 0 && !filesGiven(k)) throw new CommandError(missingResource);

    const { infos } = yield* fetchTargets(k, flags.args, { selectAll: true });
    const printer = new ResultPrinter(k);
    for (const info of infos) yield* editOne(k, info, printer);
  },
};

function* editOne(k: Kubectl, info: Info, printer: ResultPrinter): Task<void> {
  const before = printYaml(JSON.parse(configurationOf(info)));
  const after = yield* editText(k, before, kindName(info.mapping));
  const value = parseYaml(after);
  if (value === null) {
    k.err('Edit cancelled, saved file was empty.');
    return;
  }

  if (goJson(value) === goJson(parseYaml(before))) {
    k.err('Edit cancelled, no changes made.');
    return;
  }

  const answer = yield* patchObject(k, info, 'merge', annotationPatch(asObject(value)), {
    manager: k.flags.string('field-manager'),
  });
  printer.print(withKindOf(info.object, answer), 'edited');
}
