// kubectl auth can-i | whoami, and kubectl certificate.
import type { SelfSubjectReview } from '#api/generated/authentication-v1.ts';
import type {
  ResourceAttributes,
  SelfSubjectAccessReview,
  SelfSubjectRulesReview,
} from '#api/generated/authorization-v1.ts';
import { omitEmpty } from '#lib/defined-fields.ts';
import type { Task } from '#kernel/task.ts';
import { formatTime } from '#lib/time.ts';
import { allNamespacesFlag, fileFlags, outputFlags, type Command } from '../command.ts';
import { CommandError, NoResourceMatch, SilentExit } from '../errors.ts';
import { flag } from '#client/pflag.ts';
import { goJsonIndent } from '#lang/go/go-text.ts';
import type { CertificateSigningRequest } from '#api/generated/certificates-v1.ts';
import type { Kubectl } from '../kubectl.ts';
import { ruleLines } from '../describe/policy-rules.ts';
import { reconcileCommand } from './reconcile.ts';
import { objectPrinter, ResultPrinter } from '../printers/print-object.ts';
import { TabWriter, tableOptions } from '../printers/tab-writer.ts';
import { withKindOf } from '../objects.ts';
import { fetchTargets } from './targets.ts';

const knownVerbs = new Set(
  'get list watch create update patch delete deletecollection use bind impersonate * approve sign escalate attest'.split(
    ' ',
  ),
);

export const nonResourceVerbs = new Set([
  'get',
  'put',
  'post',
  'head',
  'options',
  'delete',
  'patch',
  '*',
]);

const canI: Command = {
  name: 'can-i',
  use: 'auth can-i VERB [TYPE | TYPE/NAME | NONRESOURCEURL] [options]',
  short: 'Ask whether you may do something',
  examples:
    '  # May I create pods?\n  kubectl auth can-i create pods\n\n  # May somebody else?\n  kubectl auth can-i list secrets --as=jane',
  flags: [
    allNamespacesFlag,
    flag.bool('list', 'List everything that you may do.'),
    flag.bool('no-headers', 'Leave out the header line.'),
    flag.bool('quiet', 'Print nothing; the exit code is the answer.', { short: 'q' }),
    flag.string('subresource', 'Ask about a subresource, such as log or scale.'),
  ],
  *run(k, flags) {
    if (flags.bool('list')) return yield* listRules(k);
    if (flags.args.length !== 2)
      throw new CommandError(
        "you must specify two arguments: verb resource or verb resource/resourceName.\nSee 'kubectl auth can-i -h' for help and examples.",
      );

    const [verb = '', target = ''] = flags.args;
    const isUrl = target.startsWith('/');
    if (!(isUrl ? nonResourceVerbs : knownVerbs).has(verb))
      k.warn(`verb '${verb}' is not a known verb\n\n`);
    if (isUrl && flags.string('subresource') !== '')
      throw new CommandError('--subresource can not be used with NonResourceURL');

    const attributes = isUrl
      ? { nonResourceAttributes: { path: target, verb } }
      : { resourceAttributes: yield* resourceAttributesOf(k, verb, target) };
    if (flags.bool('no-headers'))
      throw new CommandError('--no-headers cannot be set without --list specified');

    const review: SelfSubjectAccessReview = yield* k.call(
      'POST',
      '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews',
      {
        body: {
          apiVersion: 'authorization.k8s.io/v1',
          kind: 'SelfSubjectAccessReview',
          metadata: {},
          spec: attributes,
        },
      },
    );
    const { allowed, reason, evaluationError } = review.status ?? {};
    if (!flags.bool('quiet'))
      k.line(allowed ? 'yes' : ['no', reason, evaluationError].filter(Boolean).join(' - '));
    if (!allowed) throw new SilentExit(1);
  },
};

/** `target` is TYPE or TYPE/NAME. */
function* resourceAttributesOf(k: Kubectl, verb: string, target: string): Task<ResourceAttributes> {
  const [type = '', ...name] = target.split('/');
  const { group, resource } = yield* resolveType(k, type);
  const namespace = k.flags.bool('all-namespaces') ? '' : k.namespace;
  return {
    namespace,
    verb,
    group,
    resource,
    ...omitEmpty({ subresource: k.flags.string('subresource'), name: name.join('/') }),
  };
}

/** An unknown type is only a warning, because RBAC rules may reference any resource. */
function* resolveType(k: Kubectl, type: string): Task<{ group: string; resource: string }> {
  if (type === '*') return { group: '*', resource: '*' };
  try {
    const { group, resource, namespaced } = yield* k.discovery.find(type);
    if (!namespaced && !k.flags.bool('all-namespaces'))
      k.warn(
        `resource '${resource}' is not namespace scoped${group === '' ? '' : ` in group '${group}'`}\n\n`,
      );
    return { group, resource };
  } catch (error) {
    if (!(error instanceof NoResourceMatch)) throw error;
    k.warn(`the server doesn't have a resource type '${type}'`);

    const [resource = '', ...group] = type.split('.');
    return { group: group.join('.'), resource };
  }
}

function* listRules(k: Kubectl): Task<void> {
  const { flags } = k;
  if (flags.args.length > 0)
    throw new CommandError('list option must be specified with no arguments');
  if (flags.bool('quiet') || flags.bool('all-namespaces') || flags.string('subresource') !== '')
    throw new CommandError(
      "list option can't be specified with neither quiet, all-namespaces nor subresource options",
    );

  const review: SelfSubjectRulesReview = yield* k.call(
    'POST',
    '/apis/authorization.k8s.io/v1/selfsubjectrulesreviews',
    {
      body: {
        apiVersion: 'authorization.k8s.io/v1',
        kind: 'SelfSubjectRulesReview',
        metadata: {},
        spec: { namespace: k.namespace },
      },
    },
  );
  const writer = new TabWriter(tableOptions);
  if (!k.flags.bool('no-headers'))
    writer.write('Resources\tNon-Resource URLs\tResource Names\tVerbs\n');
  for (const line of ruleLines([
    ...(review.status?.resourceRules ?? []),
    ...(review.status?.nonResourceRules ?? []),
  ]))
    writer.write(`${line}\n`);
  k.out(writer.flush());
}

const whoami: Command = {
  name: 'whoami',
  use: 'auth whoami [options]',
  short: 'Show the identity that the server authenticates you as',
  flags: outputFlags,
  *run(k) {
    const review: SelfSubjectReview = yield* k.call(
      'POST',
      '/apis/authentication.k8s.io/v1/selfsubjectreviews',
      {
        body: { apiVersion: 'authentication.k8s.io/v1', kind: 'SelfSubjectReview', metadata: {} },
      },
    );
    const printer = objectPrinter(k);
    if (printer !== undefined) {
      const { username, uid, groups, extra } = review.status?.userInfo ?? {};
      const whole = {
        kind: 'SelfSubjectReview',
        apiVersion: 'authentication.k8s.io/v1',
        metadata: review.metadata ?? {},
        status: { userInfo: { username, uid, groups, extra } },
      };
      // The usual JSON printer sorts keys; this output keeps the order of the Go struct.
      k.out(
        k.flags.string('output') === 'json' ? `${goJsonIndent(whole, false)}\n` : printer(whole),
      );

      return;
    }

    const user = review.status?.userInfo ?? {};
    const writer = new TabWriter(tableOptions);
    writer.write('ATTRIBUTE\tVALUE\n');
    if (user.username !== undefined) writer.write(`Username\t${user.username}\n`);
    if (user.uid !== undefined) writer.write(`UID\t${user.uid}\n`);
    if (user.groups?.length) writer.write(`Groups\t[${user.groups.join(' ')}]\n`);
    for (const key of Object.keys(user.extra ?? {}).sort())
      writer.write(`Extra: ${key}\t[${user.extra?.[key]?.join(' ')}]\n`);
    k.out(writer.flush());
  },
};

export const authCommand: Command = {
  name: 'auth',
  use: 'auth [flags] [options]',
  short: 'Find out who you are and what you may do',
  commands: [canI, reconcileCommand, whoami],
};

function approvalCommand(name: 'approve' | 'deny', pastTense: string, short: string): Command {
  return {
    name,
    use: `certificate ${name} (-f FILENAME | NAME) [options]`,
    short,
    flags: [
      ...fileFlags,
      ...outputFlags,
      flag.bool('force', 'Add the decision even if the request already has it.'),
    ],
    *run(k, flags) {
      if (flags.args.length === 0 && flags.list('filename').length === 0)
        throw new CommandError(`one or more CSRs must be specified as <name> or -f <filename>`);

      const printer = new ResultPrinter(k);
      const { infos } = yield* fetchTargets<CertificateSigningRequest>(k, [
        'certificatesigningrequests.certificates.k8s.io',
        ...flags.args,
      ]);

      for (const info of infos) {
        const type = name === 'approve' ? 'Approved' : 'Denied';
        const conditions = info.object.status?.conditions ?? [];
        let answer = info.object;
        const isDecided = conditions.some((each) => each.type === type);
        if (!isDecided || flags.bool('force')) {
          const now = formatTime(k.nowMs());
          const condition = {
            type,
            status: 'True',
            reason: name === 'approve' ? 'KubectlApprove' : 'KubectlDeny',
            message: `This CSR was ${name === 'approve' ? 'approved' : 'denied'} by kubectl certificate ${name}.`,
            lastUpdateTime: now,
            lastTransitionTime: now,
          };
          answer = yield* k.call('PUT', k.path(info.mapping, '', info.name, 'approval'), {
            body: {
              ...info.object,
              status: {
                ...info.object.status,
                conditions: isDecided ? conditions : [...conditions, condition],
              },
            },
          });
        }

        printer.print(withKindOf(info.object, answer), pastTense);
      }
    },
  };
}

export const certificateCommand: Command = {
  name: 'certificate',
  helpOnStdout: 'exit 0',
  use: 'certificate SUBCOMMAND [options]',
  short: 'Approve or deny certificate requests',
  commands: [
    approvalCommand('approve', 'approved', 'Approve a certificate signing request'),
    approvalCommand('deny', 'denied', 'Deny a certificate signing request'),
  ],
};
