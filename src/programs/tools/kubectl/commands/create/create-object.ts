// Sends a new object, or only shows it (--dry-run=client), and prints the result.
import { lastAppliedAnnotation } from '#api/meta/well-known.ts';
import type { Task } from '#kernel/task.ts';
import type { Mapping } from '../../discovery.ts';
import { CommandError, messageOf } from '../../errors.ts';
import { goJson } from '#lang/go/go-text.ts';
import type { ApiObject, ObjectMeta } from '#api/meta/object.ts';
import type { Kubectl } from '../../kubectl.ts';
import { ResultPrinter } from '../../printers/print-object.ts';
import { dryRunOf, dryRunSuffix, fieldValidation, validationOf } from '../../write-flags.ts';
import { withKindOf } from '../../objects.ts';

export interface CreateSettings {
  readonly operation?: string;
  /**
   * The prefix of this command's errors, e.g. `failed to create deployment: `. Without it the
   * server's message is printed as is.
   */
  readonly failure?: string;
  readonly manager?: string;
}

type Annotated = ApiObject & { readonly metadata: Required<Pick<ObjectMeta, 'annotations'>> };

/**
 * The object as apply compares it: always with an annotations map, and without the last-applied
 * annotation.
 */
export function configurationOf(object: ApiObject): Annotated {
  const { [lastAppliedAnnotation]: _, ...annotations } = object.metadata?.annotations ?? {};
  return { ...object, metadata: { ...object.metadata, annotations } };
}

/** The text of the object's last-applied annotation. */
const lastAppliedOf = (object: ApiObject): string => `${goJson(configurationOf(object))}\n`;

/** Adds the last-applied annotation, for --save-config. */
export function withLastApplied(object: ApiObject): ApiObject {
  const bare = configurationOf(object);
  return {
    ...bare,
    metadata: {
      ...bare.metadata,
      annotations: { ...bare.metadata.annotations, [lastAppliedAnnotation]: lastAppliedOf(object) },
    },
  };
}

/** Removes resourceVersion, which a new object must not have. */
export function withoutResourceVersion(object: ApiObject): object {
  return (object.metadata?.resourceVersion ?? '') === ''
    ? object
    : { ...object, metadata: { ...object.metadata, resourceVersion: undefined } };
}

/**
 * Like withLastApplied, for an object that kubectl builds from a Go type: the fields keep the
 * type's order.
 */
function withTypedLastApplied<T extends ApiObject>(object: T): T {
  const { kind, apiVersion, ...rest } = object;
  return {
    ...object,
    metadata: {
      ...object.metadata,
      annotations: {
        ...object.metadata?.annotations,
        'kubectl.kubernetes.io/last-applied-configuration': `${JSON.stringify({ kind, apiVersion, ...rest })}\n`,
      },
    },
  };
}

export function* createAndPrint<T extends ApiObject>(
  k: Kubectl,
  mapping: Mapping,
  object: T,
  settings: CreateSettings = {},
): Task<T> {
  const dryRun = dryRunOf(k);
  const printer = new ResultPrinter(k, true);
  const namespace = mapping.namespaced ? (object.metadata?.namespace ?? k.namespace) : '';
  // The printed object has a namespace only if the user gave one.
  let body: T =
    mapping.namespaced && k.target.namespaceGiven
      ? { ...object, metadata: { ...object.metadata, namespace } }
      : object;
  if (k.flags.has('save-config') && k.flags.bool('save-config')) body = withTypedLastApplied(body);
  body = k.recorded(body);

  let answer = body;
  const validation = k.flags.has('validate') ? fieldValidation(validationOf(k)) : undefined;
  if (dryRun !== 'client') {
    try {
      answer = yield* k.call('POST', k.path(mapping, namespace), {
        body: mapping.namespaced ? { ...body, metadata: { ...body.metadata, namespace } } : body,
        query: {
          fieldManager: k.flags.has('field-manager')
            ? k.flags.string('field-manager')
            : (settings.manager ?? 'kubectl-create'),
          fieldValidation: validation,
          dryRun: dryRun === 'server' ? 'All' : undefined,
        },
      });
    } catch (error) {
      if (settings.failure === undefined || (error as { code?: unknown }).code === 'ECONNREFUSED')
        throw error;
      throw new CommandError(`${settings.failure}${messageOf(error)}`);
    }
  }

  printer.print(
    withKindOf(body, answer),
    `${settings.operation ?? 'created'}${dryRunSuffix(dryRun)}`,
  );

  return answer;
}

/** create subcommands take exactly one NAME (before any `--`). */
export function oneName(k: Kubectl): string {
  const { args, argsBeforeDash } = k.flags;
  const count = argsBeforeDash < 0 ? args.length : argsBeforeDash;
  if (count !== 1)
    throw new CommandError(
      `exactly one NAME is required, got ${count}\nSee '${k.commandPath} -h' for help and examples`,
    );
  return args[0] as string;
}

/** The arguments after `--` or after the name. */
export function trailingArgs(k: Kubectl): readonly string[] {
  return k.flags.args.slice(1);
}
