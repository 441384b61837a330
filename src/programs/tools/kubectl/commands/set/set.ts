// kubectl set image, resources, selector, serviceaccount and subject.
import { createStrategicPatch } from '#api/meta/patch/strategic.ts';
import { parseQuantity } from '#api/meta/quantity.ts';
import { missingResource } from '../../builder.ts';
import { recordFlag, type Command } from '../../command.ts';
import { CommandError, throwAll } from '../../errors.ts';
import { flag } from '#client/pflag.ts';
import { quote } from '#lang/go/go-text.ts';
import { definedFields } from '#lib/defined-fields.ts';
import type { Container, Service, ResourceRequirements } from '#api/generated/core-v1.ts';
import type { Subject, RoleBinding } from '#api/generated/rbac-v1.ts';
import { filesGiven } from '../../manifest-files.ts';
import { patchSchemaFor } from '../../patch-schema.ts';
import { ResultPrinter } from '../../printers/print-object.ts';
import { labelSelector } from '../create/simple.ts';
import { shared, sendChange, changeTemplates, matches } from './change-templates.ts';
import { env } from './env.ts';
import { withKindOf, asJson } from '../../objects.ts';
import { dryRunOf, dryRunSuffix } from '../../write-flags.ts';
import { fetchTargets } from '../targets.ts';
import { patchObject, withResourceVersion } from '../patching.ts';

/** In `set image`, arguments without `=` are resources. */
const isPair = (arg: string): boolean => arg.includes('=');

const image: Command = {
  name: 'image',
  use: 'set image (-f FILENAME | TYPE NAME) CONTAINER_NAME_1=CONTAINER_IMAGE_1 ... CONTAINER_NAME_N=CONTAINER_IMAGE_N [options]',
  short: "Change the containers' images",
  examples:
    '  # A new image for one container\n  kubectl set image deployment/web nginx=nginx:1.27\n\n' +
    '  # ... for all\n  kubectl set image deployment/web *=nginx:1.27',
  flags: [recordFlag, ...shared],
  *run(k, flags) {
    const { resources, changes } = {
      resources: flags.args.filter((arg) => !isPair(arg)),
      changes: flags.args.filter(isPair),
    };
    const errors: string[] = [];
    if (resources.length < 1 && !filesGiven(k)) errors.push(missingResource);
    if (changes.length === 0) errors.push('at least one image update is required');
    else if (changes.filter((change) => change.startsWith('*=')).length > 0 && changes.length > 1)
      errors.push(
        'all containers are already specified by *, but saw more than one container_name=container_image pairs',
      );
    if (errors.length > 0 && resources.length < 1) throw new CommandError(missingResource);

    const pairs = changes.map((change) => {
      const equals = change.indexOf('=');
      if (equals <= 0)
        throw new CommandError(
          `invalid image expression ${quote(change)}: expected container=image`,
        );
      return [change.slice(0, equals), change.slice(equals + 1)] as const;
    });

    if (errors.length > 0) {
      const { errors: missing } = yield* fetchTargets(k, resources, { keepGoing: true });
      throwAll(missing);
      throw new CommandError(errors[0] as string);
    }

    yield* changeTemplates(k, resources, 'image updated', (spec) => {
      let result = spec;
      for (const [name, value] of pairs) {
        const isNamed = (container: Container): boolean => name === '*' || container.name === name;
        const { initContainers, containers = [] } = result;
        if (![...(initContainers ?? []), ...containers].some(isNamed))
          throw new CommandError(`unable to find container named ${quote(name)}`);

        const replace = (container: Container): Container =>
          isNamed(container) ? { ...container, image: value } : container;
        result = {
          ...result,
          ...definedFields({ initContainers: initContainers?.map(replace) }),
          containers: containers.map(replace),
        };
      }

      return result;
    });
  },
};

const resources: Command = {
  name: 'resources',
  use: 'set resources (-f FILENAME | TYPE NAME) ([--limits=LIMITS & --requests=REQUESTS] [options]',
  short: "Change the containers' requests and limits",
  flags: [
    recordFlag,
    ...shared,
    flag.string('containers', 'Only containers with this name; it may end in *.', {
      short: 'c',
      value: '*',
    }),
    flag.string('limits', 'Limits, such as cpu=200m,memory=128Mi.'),
    flag.string('requests', 'Requests, such as cpu=100m,memory=64Mi.'),
  ],
  *run(k, flags) {
    if (flags.args.length === 0 && !filesGiven(k)) throw new CommandError(missingResource);
    if (flags.string('limits') === '' && flags.string('requests') === '')
      throw new CommandError(
        'you must specify an update to requests or limits (in the form of --requests/--limits)',
      );

    const limits = parseList(flags.string('limits'));
    const requests = parseList(flags.string('requests'));
    const pattern = flags.string('containers');
    yield* changeTemplates(k, flags.args, 'resource requirements updated', (spec) => {
      const containers = spec.containers ?? [];
      if (!containers.some((container) => matches(pattern, container.name)))
        throw new CommandError(`unable to find container named ${pattern}`);
      return {
        ...spec,
        containers: containers.map((container) => {
          if (!matches(pattern, container.name)) return container;

          const merged = (
            name: 'limits' | 'requests',
            list: Record<string, string>,
          ): ResourceRequirements => {
            const all = { ...(container.resources?.[name] ?? {}), ...list };
            return Object.keys(all).length === 0 ? {} : { [name]: all };
          };

          return {
            ...container,
            resources: {
              ...container.resources,
              ...merged('limits', limits),
              ...merged('requests', requests),
            },
          };
        }),
      };
    });
  },
};

function parseList(text: string): Record<string, string> {
  const found: Record<string, string> = {};
  for (const pair of text.split(',').filter((each) => each !== '')) {
    const [name = '', value, ...more] = pair.split('=');
    if (value === undefined || more.length > 0)
      throw new CommandError(`Invalid argument syntax ${pair}, expected <resource>=<value>`);

    const problem = parseQuantity(value);
    if (typeof problem === 'string') throw new CommandError(problem);
    found[name] = value;
  }

  return found;
}

const serviceAccount: Command = {
  name: 'serviceaccount',
  aliases: ['sa'],
  use: 'set serviceaccount (-f FILENAME | TYPE NAME) SERVICE_ACCOUNT [options]',
  short: "Change the pods' ServiceAccount",
  flags: [recordFlag, ...shared],
  *run(k, flags) {
    if (flags.args.length === 0) throw new CommandError('serviceaccount is required');

    const name = flags.args[flags.args.length - 1] as string;
    yield* changeTemplates(
      k,
      flags.args.slice(0, -1),
      'serviceaccount updated',
      (spec) => ({ ...spec, serviceAccountName: name, serviceAccount: name }),
      true,
    );
  },
};

const selector: Command = {
  name: 'selector',
  use: 'set selector (-f FILENAME | TYPE NAME) EXPRESSIONS [--resource-version=version] [options]',
  short: 'Change which pods a Service selects',
  flags: [
    recordFlag,
    ...shared,
    flag.string('resource-version', 'Fail unless the object still has this resourceVersion.'),
  ],
  *run(k, flags) {
    const expression = flags.args[flags.args.length - 1];
    const { infos, errors } = yield* fetchTargets<Service>(k, flags.args.slice(0, -1), {
      keepGoing: true,
    });
    if (expression === undefined) throw new CommandError('one selector is required');

    const dryRun = dryRunOf(k);
    const here = dryRun === 'client' || flags.bool('local');
    const printer = new ResultPrinter(k);
    const resourceVersion = flags.string('resource-version');
    for (const info of infos) {
      try {
        if (info.mapping.kind !== 'Service')
          throw new CommandError('setting a selector is only supported for Services');

        const { matchLabels: selector = {}, matchExpressions = [] } = labelSelector(expression);
        if (matchExpressions.length > 0) {
          const expressionList = matchExpressions
            .map((each) => `{${each.key} ${each.operator} [${(each.values ?? []).join(' ')}]}`)
            .join(' ');
          throw new CommandError(
            `match expression [${expressionList}] not supported on this object`,
          );
        }

        const changed = k.recorded({ ...info.object, spec: { ...info.object.spec, selector } });
        const patch = withResourceVersion(
          createStrategicPatch(
            asJson(info.object),
            asJson(changed),
            patchSchemaFor('v1', 'Service'),
          ),
          resourceVersion,
        );
        const answer = here
          ? changed
          : yield* patchObject(k, info, 'strategic', patch, {
              manager: flags.string('field-manager'),
              dryRun,
            });
        printer.print(withKindOf(info.object, answer), `selector updated${dryRunSuffix(dryRun)}`);
      } catch (error) {
        errors.push(error);
      }
    }

    throwAll(errors);
  },
};

/** Parses a service account given as `ns:name`. */
function serviceAccountSubject(text: string): Subject {
  const [namespace = '', name = '', ...more] = text.split(':');
  if (namespace === '' || name === '' || more.length > 0)
    throw new CommandError('serviceaccount must be <namespace>:<name>');
  return { kind: 'ServiceAccount', name, namespace };
}

const subject: Command = {
  name: 'subject',
  use: 'set subject (-f FILENAME | TYPE NAME) [--user=username] [--group=groupname] [--serviceaccount=namespace:serviceaccountname] [--dry-run=server|client|none] [options]',
  short: 'Add users, groups or ServiceAccounts to a binding',
  examples: '  # One more user\n  kubectl set subject clusterrolebinding admins --user=ann',
  flags: [
    ...shared,
    flag.strings('group', 'A group that gets the role.'),
    flag.strings('serviceaccount', 'A ServiceAccount that gets the role, as namespace:name.'),
    flag.strings('user', 'A user who gets the role.'),
  ],
  *run(k, flags) {
    const rbac = 'rbac.authorization.k8s.io';
    const wanted: Subject[] = [
      ...flags.list('user').map((name) => ({ apiGroup: rbac, kind: 'User', name })),
      ...flags.list('group').map((name) => ({ apiGroup: rbac, kind: 'Group', name })),
      ...flags.list('serviceaccount').map(serviceAccountSubject),
    ];
    if (flags.args.length === 0 && !filesGiven(k)) throw new CommandError(missingResource);
    if (wanted.length === 0)
      throw new CommandError(
        'you must specify at least one value of user, group or serviceaccount',
      );

    const dryRun = dryRunOf(k);
    const printer = new ResultPrinter(k);
    const { infos, errors } = yield* fetchTargets<RoleBinding>(k, flags.args, { keepGoing: true });
    for (const info of infos) {
      try {
        if (info.mapping.group !== rbac || !info.mapping.kind.endsWith('RoleBinding'))
          throw new CommandError(
            `${info.mapping.resource}/${info.name} setting subjects is only supported for RoleBinding/ClusterRoleBinding`,
          );

        const present = info.object.subjects ?? [];
        const added = wanted.filter(
          (each) =>
            !present.some(
              (other) =>
                other.kind === each.kind &&
                other.name === each.name &&
                (other.namespace ?? '') === (each.namespace ?? ''),
            ),
        );
        const answer = yield* sendChange(
          k,
          info,
          { ...info.object, subjects: [...present, ...added] },
          flags.string('field-manager'),
          dryRun,
        );
        if (answer === undefined) continue;
        printer.print(withKindOf(info.object, answer), `subjects updated${dryRunSuffix(dryRun)}`);
      } catch (error) {
        errors.push(error);
      }
    }

    throwAll(errors);
  },
};

export const setCommand: Command = {
  name: 'set',
  use: 'set SUBCOMMAND [options]',
  short: 'Change common settings of a workload',
  long: 'Change common settings of objects that exist, without writing a patch.',
  commands: [env, image, resources, selector, serviceAccount, subject],
};
