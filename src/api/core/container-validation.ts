// Validates containers (pkg/apis/core/validation, validateContainerCommon), with upstream's
// messages and order. Fields that defaulting always sets are not checked for presence.
import type {
  Container,
  EphemeralContainer,
  HTTPGetAction,
  LifecycleHandler,
  Probe,
  ResourceRequirements,
  PodSpec,
} from '../generated/core-v1.ts';
import { isDns1123Label } from '../meta/names.ts';
import { compareQuantity, quantityOf } from '../meta/quantity.ts';
import {
  checkNonNegative,
  checkOneOf,
  checkText,
  duplicate,
  forbidden,
  invalid,
  notFound,
  required,
  tooMany,
  type FieldErrors,
} from '../validation/field-error.ts';
import { validateEnv, validateEnvFrom } from './env-validation.ts';
import { validateMounts, type PodFacts } from './mount-validation.ts';
import { checkPortNumberOrName, validatePorts } from './port-validation.ts';
import {
  checkAmount,
  checkContainerResourceName,
  isHugePages,
  mayOvercommit,
} from './resource-validation.ts';
import { validateSecurityContext } from './security-validation.ts';

export function validateResources(
  errors: FieldErrors,
  { limits, requests, claims }: ResourceRequirements,
  field: string,
  spec: PodSpec,
  checkName = checkContainerResourceName,
): void {
  const checkHugePages = (name: string, amount: string | undefined, at: string): void => {
    const size = quantityOf(name.slice('hugepages-'.length)).nanos;
    if (size === 0n || quantityOf(amount).nanos % size !== 0n)
      errors.push(invalid(at, amount, `${amount} is not positive integer multiple of ${name}`));
  };

  for (const name in limits) {
    const at = `${field}.limits[${name}]`;
    checkName(errors, name, at);
    checkAmount(errors, name, limits[name], at);
    if (isHugePages(name)) checkHugePages(name, limits[name], at);
  }

  for (const name in requests) {
    const at = `${field}.requests[${name}]`;
    const [amount, limit] = [requests[name], limits?.[name]];
    checkName(errors, name, at);
    checkAmount(errors, name, amount, at);

    const order = limit === undefined ? -1 : compareQuantity(quantityOf(amount), quantityOf(limit));
    if (order > 0 || (order < 0 && !mayOvercommit(name)))
      reportInvalidRequest(errors, name, amount, limit, field);
    if (isHugePages(name)) checkHugePages(name, amount, at);
  }

  const names = Object.keys({ ...limits, ...requests });
  if (names.some(isHugePages) && !names.includes('cpu') && !names.includes('memory'))
    errors.push(forbidden(field, 'HugePages require cpu or memory'));
  if (claims !== undefined) checkClaims(errors, claims, `${field}.claims`, spec);
}

function reportInvalidRequest(
  errors: FieldErrors,
  name: string,
  amount: string | undefined,
  limit: string | undefined,
  field: string,
): void {
  if (limit === undefined)
    errors.push(required(`${field}.limits`, 'Limit must be set for non overcommitable resources'));
  else
    errors.push(
      invalid(
        `${field}.requests`,
        amount,
        `must be ${mayOvercommit(name) ? 'less than or ' : ''}equal to ${name} limit of ${limit}`,
      ),
    );
}

function checkClaims(
  errors: FieldErrors,
  claims: NonNullable<ResourceRequirements['claims']>,
  field: string,
  { resourceClaims = [] }: PodSpec,
): void {
  const known = resourceClaims.map((each) => each.name).sort();
  claims.forEach(({ name, request = '' }, index) => {
    const at = `${field}[${index}]`;
    const before = claims.slice(0, index).filter((each) => each.name === name);
    if (!name) {
      errors.push(required(at));
      return;
    }

    if (request !== '') checkText(errors, request, `${at}.request`, isDns1123Label);
    if (before.some((each) => !each.request || request === '' || each.request === request))
      errors.push(
        duplicate(
          at,
          before.some((each) => each.request === request) && request !== ''
            ? `${name}/${request}`
            : name,
        ),
      );
    if (!known.includes(name))
      errors.push({
        ...notFound(at, name),
        detail: `must be one of the names in pod.spec.resourceClaims${known.length === 0 ? ' which is empty' : `: ${known.join(', ')}`}`,
      });
  });
}

function validateHttpGet(
  errors: FieldErrors,
  { path, port, scheme, httpHeaders }: HTTPGetAction,
  field: string,
): void {
  if (!path) errors.push(required(`${field}.path`));
  checkPortNumberOrName(errors, port, `${field}.port`);
  checkOneOf(errors, scheme, `${field}.scheme`, ['HTTP', 'HTTPS']);
  httpHeaders?.forEach(({ name }) => {
    if (!/^[-A-Za-z0-9]+$/.test(name))
      errors.push(
        invalid(
          `${field}.httpHeaders`,
          name,
          "a valid HTTP header must consist of alphanumeric characters or '-' (e.g. 'X-Header-Name', regex used for validation is '[-A-Za-z0-9]+')",
        ),
      );
  });
}

const handlers = ['exec', 'httpGet', 'tcpSocket', 'grpc', 'sleep'] as const;

function validateHandler(
  errors: FieldErrors,
  handler: LifecycleHandler & Probe,
  field: string,
  grace: number | undefined,
): void {
  const given = handlers.filter((name) => handler[name] !== undefined);
  if (given.join('') === 'httpGet')
    validateHttpGet(errors, handler.httpGet as HTTPGetAction, `${field}.httpGet`);
  else validateOtherHandler(errors, handler, given, field, grace);
}

function validateOtherHandler(
  errors: FieldErrors,
  handler: LifecycleHandler & Probe,
  [first, ...others]: readonly (typeof handlers)[number][],
  field: string,
  grace: number | undefined,
): void {
  const at = `${field}.${first}`;
  if (first === undefined) errors.push(required(field, 'must specify a handler type'));
  if (handler.exec !== undefined && (handler.exec.command ?? []).length === 0)
    errors.push(required(`${at}.command`));
  else if (first === 'httpGet') validateHttpGet(errors, handler.httpGet as HTTPGetAction, at);
  else if (first === 'tcpSocket' || first === 'grpc')
    checkPortNumberOrName(errors, handler[first]?.port, `${at}.port`);
  else if (first === 'sleep') {
    const seconds = handler.sleep?.seconds ?? 0;
    if (grace !== undefined && (seconds < 0 || seconds > grace))
      errors.push(
        invalid(
          at,
          seconds,
          `must be non-negative and less than terminationGracePeriodSeconds (${grace})`,
        ),
      );
  }

  for (const name of others)
    errors.push(forbidden(`${field}.${name}`, 'may not specify more than 1 handler type'));
}

/** Validates the probes and lifecycle hooks of a long-running container. */
export function validateProbesAndHooks(
  errors: FieldErrors,
  container: Container,
  field: string,
  { terminationGracePeriodSeconds: grace }: PodSpec,
): void {
  for (const name of ['postStart', 'preStop'] as const) {
    const handler = container.lifecycle?.[name];
    if (handler !== undefined)
      validateHandler(errors, handler, `${field}.lifecycle.${name}`, grace);
  }

  for (const name of ['livenessProbe', 'readinessProbe', 'startupProbe'] as const) {
    const probe = container[name];
    if (probe === undefined) continue;

    const at = `${field}.${name}`;
    validateHandler(errors, probe, at, grace);
    for (const part of [
      'initialDelaySeconds',
      'timeoutSeconds',
      'periodSeconds',
      'successThreshold',
      'failureThreshold',
    ] as const)
      checkNonNegative(errors, probe[part], `${at}.${part}`);
    if (probe.terminationGracePeriodSeconds !== undefined)
      checkOwnGrace(
        errors,
        probe.terminationGracePeriodSeconds,
        name,
        `${at}.terminationGracePeriodSeconds`,
      );
    if (name !== 'readinessProbe' && probe.successThreshold !== 1)
      errors.push(invalid(`${at}.successThreshold`, probe.successThreshold ?? 0, 'must be 1'));
  }
}

function checkOwnGrace(errors: FieldErrors, seconds: number, probe: string, field: string): void {
  if (seconds <= 0) errors.push(invalid(field, seconds, 'must be greater than 0'));
  if (probe === 'readinessProbe')
    errors.push(invalid(field, seconds, 'must not be set for readinessProbes'));
}

/** Validates a container's restartPolicy and restartPolicyRules. */
export function validateRestartRules(
  errors: FieldErrors,
  { restartPolicy, restartPolicyRules: rules = [] }: Container,
  field: string,
): void {
  if (restartPolicy === undefined && rules.length > 0)
    errors.push(
      required(`${field}.restartPolicy`, 'must specify restartPolicy when restart rules are used'),
    );
  checkOneOf(errors, restartPolicy, `${field}.restartPolicy`, ['Always', 'Never', 'OnFailure']);
  if (rules.length > 20) errors.push(tooMany(`${field}.restartPolicyRules`, rules.length, 20));
  rules.forEach(({ action, exitCodes }, index) => {
    const at = `${field}.restartPolicyRules[${index}]`;
    checkOneOf(errors, action, `${at}.action`, ['Restart', 'RestartAllContainers']);
    if (exitCodes === undefined) errors.push(required(`${at}.exitCodes`, 'must be specified'));
    else {
      checkOneOf(errors, exitCodes.operator, `${at}.exitCodes.operator`, ['In', 'NotIn']);
      if ((exitCodes.values ?? []).length > 255)
        errors.push(tooMany(`${at}.exitCodes.values`, (exitCodes.values ?? []).length, 255));
    }
  });
}

function validateResizePolicy(
  errors: FieldErrors,
  policies: NonNullable<Container['resizePolicy']>,
  field: string,
  { restartPolicy }: PodSpec,
): void {
  policies.forEach(({ resourceName, restartPolicy: policy }, index) => {
    if (policies.findIndex((each) => each.resourceName === resourceName) < index)
      errors.push(duplicate(`${field}[${index}]`, resourceName));
    if (!resourceName) errors.push(required(field));
    else checkOneOf(errors, resourceName, field, ['cpu', 'memory']);
    if (!policy) errors.push(required(field));
    else checkOneOf(errors, policy, field, ['NotRequired', 'RestartContainer']);
    if (restartPolicy === 'Never' && policy !== 'NotRequired')
      errors.push(
        invalid(field, policy, "must be 'NotRequired' when pod `restartPolicy` is 'Never'"),
      );
  });
}

export function validateContainer(
  errors: FieldErrors,
  container: Container | EphemeralContainer,
  field: string,
  pod: PodFacts,
): void {
  if (!container.name) errors.push(required(`${field}.name`));
  else checkText(errors, container.name, `${field}.name`, isDns1123Label);
  if (!container.image) errors.push(required(`${field}.image`));
  checkOneOf(errors, container.terminationMessagePolicy, `${field}.terminationMessagePolicy`, [
    'File',
    'FallbackToLogsOnError',
  ]);
  validatePorts(errors, container.ports, `${field}.ports`);
  container.env?.forEach((variable, index) =>
    validateEnv(errors, variable, `${field}.env[${index}]`),
  );
  validateEnvFrom(errors, container.envFrom, `${field}.envFrom`);
  validateMounts(errors, container, field, pod);
  checkOneOf(errors, container.imagePullPolicy, `${field}.imagePullPolicy`, [
    'Always',
    'IfNotPresent',
    'Never',
  ]);
  validateResources(errors, container.resources ?? {}, `${field}.resources`, pod.spec);
  if (container.resizePolicy !== undefined)
    validateResizePolicy(errors, container.resizePolicy, `${field}.resizePolicy`, pod.spec);
  if (container.securityContext !== undefined)
    validateSecurityContext(
      errors,
      container.securityContext,
      `${field}.securityContext`,
      pod.spec,
    );
}
