// kubectl describe role(binding) | clusterrole(binding) | quota | limitrange | pdb | priorityclass
// | hpa | csr
import type { Role, RoleBinding } from '#api/generated/rbac-v1.ts';
import type { PriorityClass } from '#api/generated/scheduling-v1.ts';
import type { PodDisruptionBudget } from '#api/generated/policy-v1.ts';
import type { LimitRange, ResourceQuota } from '#api/generated/core-v1.ts';
import type {
  HorizontalPodAutoscaler,
  HorizontalPodAutoscalerBehavior,
  MetricSpec,
  MetricStatus,
} from '#api/generated/autoscaling-v2.ts';
import type { CertificateSigningRequest } from '#api/generated/certificates-v1.ts';
import { formatLabels } from '#api/printing/cells.ts';
import type { Task } from '#kernel/task.ts';
import { humanDuration } from '#lib/time.ts';
import { parseSigningRequest } from '#api/certificates/request-facts.ts';
import { CommandError } from '../errors.ts';
import { quote } from '#lang/go/go-text.ts';
import type { Subject } from './subject.ts';
import { ruleLines } from './policy-rules.ts';
import {
  DescribeWriter,
  eventsSection,
  labelsAndAnnotations,
  namedLines,
  orNone,
  rfc1123,
} from './writer.ts';
import { selectorText } from '#api/meta/labels.ts';

export function* describeRole({ object }: Subject<Role>): Task<string> {
  const w = new DescribeWriter();
  w.line(`Name:\t${object.metadata.name}`);
  labelsAndAnnotations(w, object.metadata);
  w.line('PolicyRule:');
  w.at(1, 'Resources\tNon-Resource URLs\tResource Names\tVerbs');
  w.at(1, '---------\t-----------------\t--------------\t-----');
  for (const line of ruleLines(object.rules ?? [])) w.at(1, line);
  return w.text();
}

export function* describeRoleBinding({ object }: Subject<RoleBinding>): Task<string> {
  const w = new DescribeWriter();
  w.line(`Name:\t${object.metadata.name}`);
  labelsAndAnnotations(w, object.metadata);
  w.line('Role:');
  w.at(1, `Kind:\t${object.roleRef.kind}`);
  w.at(1, `Name:\t${object.roleRef.name}`);
  w.line('Subjects:');
  w.at(1, 'Kind\tName\tNamespace');
  w.at(1, '----\t----\t---------');
  for (const subject of object.subjects ?? [])
    w.at(1, `${subject.kind}\t${subject.name}\t${subject.namespace ?? ''}`);
  return w.text();
}

export function quotaRows(quota: ResourceQuota): string[] {
  const hard = quota.status?.hard ?? quota.spec?.hard ?? {};
  return Object.keys(hard)
    .sort()
    .map((name) => `${name}\t${quota.status?.used?.[name] ?? '0'}\t${hard[name]}`);
}

export const scopeHelp: Readonly<Record<string, string>> = {
  Terminating:
    'Matches all pods that have an active deadline. These pods have a limited lifespan on a node before being actively terminated by the system.',
  NotTerminating:
    'Matches all pods that do not have an active deadline. These pods usually include long running pods whose container command is not expected to terminate.',
  BestEffort:
    'Matches all pods that do not have resource requirements set. These pods have a best effort quality of service.',
  NotBestEffort:
    'Matches all pods that have at least one resource requirement set. These pods have a burstable or guaranteed quality of service.',
};

export function* describeQuota({ object }: Subject<ResourceQuota>): Task<string> {
  const w = new DescribeWriter();
  w.line(`Name:\t${object.metadata.name}`);
  w.line(`Namespace:\t${object.metadata.namespace}`);

  const scopes: readonly string[] = object.spec?.scopes ?? [];
  if (scopes.length > 0) {
    w.line(`Scopes:\t${[...scopes].sort().join(', ')}`);
    for (const scope of [...scopes].sort())
      if (scopeHelp[scope] !== undefined) w.line(` * ${scopeHelp[scope]}`);
  }

  w.line('Resource\tUsed\tHard');
  w.line('--------\t----\t----');
  for (const row of quotaRows(object)) w.line(row);
  return w.text();
}

export function limitRows(range: LimitRange): string[] {
  const rows: string[] = [];
  for (const limit of range.spec?.limits ?? []) {
    const names = new Set<string>(
      [
        limit.max,
        limit.min,
        limit.default,
        limit.defaultRequest,
        limit.maxLimitRequestRatio,
      ].flatMap((amounts) => Object.keys(amounts ?? {})),
    );
    for (const name of names)
      rows.push(
        `${limit.type}\t${name}\t${limit.min?.[name] ?? '-'}\t${limit.max?.[name] ?? '-'}\t${limit.defaultRequest?.[name] ?? '-'}\t${limit.default?.[name] ?? '-'}\t${limit.maxLimitRequestRatio?.[name] ?? '-'}`,
      );
  }

  return rows;
}

export function* describeLimitRange({ object }: Subject<LimitRange>): Task<string> {
  const w = new DescribeWriter();
  w.line(`Name:\t${object.metadata.name}`);
  w.line(`Namespace:\t${object.metadata.namespace}`);
  w.line('Type\tResource\tMin\tMax\tDefault Request\tDefault Limit\tMax Limit/Request Ratio');
  w.line('----\t--------\t---\t---\t---------------\t-------------\t-----------------------');
  for (const row of limitRows(object)) w.line(row);
  return w.text();
}

export function* describePdb({ k, object, events }: Subject<PodDisruptionBudget>): Task<string> {
  const { metadata, spec = {}, status = {} } = object;
  const w = new DescribeWriter();
  w.line(`Name:\t${metadata.name}`);
  w.line(`Namespace:\t${metadata.namespace}`);
  if (spec.minAvailable !== undefined) w.line(`Min available:\t${spec.minAvailable}`);
  else if (spec.maxUnavailable !== undefined) w.line(`Max unavailable:\t${spec.maxUnavailable}`);
  w.line(
    `Selector:\t${spec.selector === undefined ? '<unset>' : orNone(selectorText(spec.selector))}`,
  );
  w.line('Status:');
  w.line(`    Allowed disruptions:\t${status.disruptionsAllowed ?? 0}`);
  w.line(`    Current:\t${status.currentHealthy ?? 0}`);
  w.line(`    Desired:\t${status.desiredHealthy ?? 0}`);
  w.line(`    Total:\t${status.expectedPods ?? 0}`);
  eventsSection(w, events, k.nowMs());
  return w.text();
}

export function* describePriorityClass({
  k,
  object,
  events,
}: Subject<PriorityClass>): Task<string> {
  const w = new DescribeWriter();
  w.line(`Name:\t${object.metadata.name}`);
  w.line(`Value:\t${object.value ?? 0}`);
  w.line(`GlobalDefault:\t${object.globalDefault === true}`);
  w.line(`PreemptionPolicy:\t${object.preemptionPolicy ?? ''}`);
  w.line(`Description:\t${object.description ?? ''}`);
  w.line(`Annotations:\t${formatLabels(object.metadata.annotations)}`);
  eventsSection(w, events, k.nowMs());
  return w.text();
}

export function* describeHpa({
  k,
  object,
  events,
}: Subject<HorizontalPodAutoscaler>): Task<string> {
  const { metadata, spec, status } = object;
  const w = new DescribeWriter();
  namedLines(w, metadata);
  w.line(`CreationTimestamp:\t${rfc1123(metadata.creationTimestamp)}`);
  w.line(`Reference:\t${spec.scaleTargetRef.kind}/${spec.scaleTargetRef.name}`);
  w.line('Metrics:\t( current / target )');
  (spec.metrics ?? []).forEach((metric, index) =>
    w.at(1, metricText(metric, status?.currentMetrics?.[index] ?? {})),
  );
  w.line(`Min replicas:\t${spec.minReplicas ?? '<unset>'}`);
  w.line(`Max replicas:\t${spec.maxReplicas}`);
  behavior(w, spec.behavior);
  w.line(
    `${spec.scaleTargetRef.kind} pods:\t${status?.currentReplicas ?? 0} current / ${status?.desiredReplicas ?? 0} desired`,
  );

  const conditions = status?.conditions ?? [];
  if (conditions.length > 0) {
    w.line('Conditions:\n  Type\tStatus\tReason\tMessage');
    w.at(1, '----\t------\t------\t-------');
    for (const each of conditions)
      w.at(1, `${each.type}\t${each.status}\t${each.reason ?? ''}\t${each.message ?? ''}`);
  }

  eventsSection(w, events, k.nowMs());
  return w.text();
}

function metricText(metric: MetricSpec, now: Partial<MetricStatus>): string {
  const target = (
    metric.resource ??
    metric.containerResource ??
    metric.pods ??
    metric.object ??
    metric.external
  )?.target;
  const current = (now.resource ?? now.containerResource ?? now.pods ?? now.object ?? now.external)
    ?.current;
  if (target === undefined) return `<unknown metric type ${quote(metric.type)}>`;

  const average = target.averageValue !== undefined;
  const values = average
    ? `\t${current?.averageValue ?? '<unknown>'} / ${target.averageValue}`
    : `\t${current?.value ?? '<unknown>'} / ${target.value}`;
  const kind = average ? '(target average value)' : '(target value)';
  const { pods, external, object, resource, containerResource } = metric;
  if (pods !== undefined) return `${quote(pods.metric.name)} on pods:${values}`;
  if (external !== undefined) return `${quote(external.metric.name)} ${kind}:${values}`;
  if (object !== undefined)
    return `"${object.metric.name}" on ${object.describedObject.kind}/${object.describedObject.name} ${kind}:${values}`;

  const container =
    containerResource === undefined ? '' : ` of container "${containerResource.container}"`;
  const what = `resource ${(resource ?? containerResource)?.name}${container} on pods`;
  if (average) return `${what}:${values}`;

  const used =
    current?.averageUtilization === undefined
      ? '<unknown>'
      : `${current.averageUtilization}% (${current.averageValue ?? '0'})`;
  const targetText =
    target.averageUtilization === undefined ? '<auto>' : `${target.averageUtilization}%`;

  return `${what}  (as a percentage of request):\t${used} / ${targetText}`;
}

function behavior(w: DescribeWriter, value: HorizontalPodAutoscalerBehavior | undefined): void {
  if (value === undefined) return;
  w.line('Behavior:');
  for (const [title, rules] of [
    ['Scale Up', value.scaleUp],
    ['Scale Down', value.scaleDown],
  ] as const) {
    if (rules === undefined) continue;
    w.at(1, `${title}:`);
    if (rules.stabilizationWindowSeconds !== undefined)
      w.at(2, `Stabilization Window: ${rules.stabilizationWindowSeconds} seconds`);
    if (rules.policies?.length) {
      w.at(2, `Select Policy: ${rules.selectPolicy ?? 'Max'}`);
      w.at(2, 'Policies:');
      for (const each of rules.policies)
        w.at(
          3,
          `- Type: ${each.type}\tValue: ${each.value}\tPeriod: ${each.periodSeconds} seconds`,
        );
    }
  }
}

const subjectNames: readonly (readonly [string, string])[] = [
  ['Organization', '10'],
  ['Organizational Unit', '11'],
  ['Country', '6'],
  ['Locality', '7'],
  ['Province', '8'],
  ['StreetAddress', '9'],
  ['PostalCode', '17'],
];

export function* describeCsr({
  k,
  object,
  events,
}: Subject<CertificateSigningRequest>): Task<string> {
  const { metadata, spec, status = {} } = object;
  const request = parseSigningRequest(spec.request);
  if (typeof request === 'string') throw new CommandError(`Error parsing CSR: ${request}`);

  const w = new DescribeWriter();
  const hasCondition = (type: string): boolean =>
    (status.conditions ?? []).some((each) => each.type === type);
  w.line(`Name:\t${metadata.name}`);
  w.line(`Labels:\t${formatLabels(metadata.labels)}`);
  w.line(`Annotations:\t${formatLabels(metadata.annotations)}`);
  w.line(`CreationTimestamp:\t${rfc1123(metadata.creationTimestamp)}`);
  w.line(`Requesting User:\t${spec.username ?? ''}`);
  if ((spec.signerName ?? '') !== '') w.line(`Signer:\t${spec.signerName}`);
  if (spec.expirationSeconds !== undefined)
    w.line(`Requested Duration:\t${humanDuration(spec.expirationSeconds * 1000)}`);

  const failedMark = hasCondition('Failed') ? ',Failed' : '';
  const issuedMark = (status.certificate ?? '') === '' ? '' : ',Issued';
  w.line(
    `Status:\t${['Denied', 'Approved'].find(hasCondition) ?? 'Pending'}${failedMark}${issuedMark}`,
  );

  const list = (title: string, values: readonly string[]): void => {
    if (values.length > 0) w.line(`\t${title}:\t${values.join('\n\t\t')}`);
  };

  const named = (type: string): string[] =>
    request.subject.filter(([oid]) => oid === `2.5.4.${type}`).map(([, text]) => text);
  w.line('Subject:');
  w.line(`\tCommon Name:\t${request.commonName}`);
  w.line(`\tSerial Number:\t${named('5').at(-1) ?? ''}`);
  for (const [title, type] of subjectNames) list(title, named(type));
  if (
    request.dnsNames.length +
      request.emailAddresses.length +
      request.ipAddresses.length +
      request.uris.length >
    0
  )
    w.line('Subject Alternative Names:');
  list('DNS Names', request.dnsNames);
  list('Email Addresses', request.emailAddresses);
  list('URIs', request.uris);
  list('IP Addresses', request.ipAddresses);
  eventsSection(w, events, k.nowMs());
  return w.text();
}
