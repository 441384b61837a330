// Validates a container's environment variables and their references to fields and resources.
import type {
  Container,
  EnvVar,
  ObjectFieldSelector,
  ResourceFieldSelector,
} from '../generated/core-v1.ts';
import {
  isConfigMapKey,
  isDns1123Subdomain,
  isQualifiedName,
  isRelaxedEnvVarName,
  validateName,
} from '../meta/names.ts';
import {
  checkText,
  invalid,
  notSupported,
  required,
  type FieldErrors,
} from '../validation/field-error.ts';
import { isHugePages } from './resource-validation.ts';

const envFieldPaths = [
  'metadata.name',
  'metadata.namespace',
  'metadata.uid',
  'spec.nodeName',
  'spec.serviceAccountName',
  'status.hostIP',
  'status.hostIPs',
  'status.podIP',
  'status.podIPs',
];
const otherFieldPaths = [
  'metadata.annotations',
  'metadata.labels',
  'spec.restartPolicy',
  'spec.schedulerName',
  'status.phase',
];

/** Validates a downward API field reference against the `supported` paths. */
export function checkFieldRef(
  errors: FieldErrors,
  { apiVersion = 'v1', fieldPath }: ObjectFieldSelector,
  field: string,
  supported: readonly string[],
): void {
  if (apiVersion !== 'v1')
    errors.push(
      invalid(
        `${field}.fieldPath`,
        fieldPath,
        `error converting fieldPath: unsupported pod version: ${apiVersion}`,
      ),
    );
  else if (!supported.includes(fieldPath))
    reportInvalidFieldRef(errors, fieldPath, field, supported);
}

function reportInvalidFieldRef(
  errors: FieldErrors,
  fieldPath: string,
  field: string,
  supported: readonly string[],
): void {
  const at = `${field}.fieldPath`;
  const [, path = fieldPath, key] = /^(.+?)\['(.*)'\]$/.exec(fieldPath) ?? [];
  if (fieldPath === '') errors.push(required(at));
  else if (key !== undefined) {
    if (path !== 'metadata.annotations' && path !== 'metadata.labels')
      errors.push(
        invalid(
          at,
          fieldPath,
          `error converting fieldPath: field label does not support subscript: ${fieldPath}`,
        ),
      );
    else
      checkText(
        errors,
        path === 'metadata.labels' ? key : key.toLowerCase(),
        field,
        isQualifiedName,
      );
  } else if (otherFieldPaths.includes(path) || envFieldPaths.includes(path))
    errors.push(notSupported(at, path, supported));
  else
    errors.push(
      invalid(at, fieldPath, `error converting fieldPath: field label not supported: ${fieldPath}`),
    );
}

const resourceFieldPaths = [
  'limits.cpu',
  'limits.ephemeral-storage',
  'limits.memory',
  'requests.cpu',
  'requests.ephemeral-storage',
  'requests.memory',
];

export function checkResourceRef(
  errors: FieldErrors,
  { resource, divisor, containerName }: ResourceFieldSelector,
  field: string,
  ofVolume: boolean,
): void {
  if (ofVolume && !containerName) errors.push(required(`${field}.containerName`));
  else if (!resource) errors.push(required(`${field}.resource`));
  else if (
    !resourceFieldPaths.includes(resource) &&
    !/^(limits|requests)\.hugepages-/.test(resource)
  )
    errors.push(notSupported(`${field}.resource`, resource, resourceFieldPaths));
  if (divisor === undefined || divisor === '0') return;

  const name = (resource ?? '').slice((resource ?? '').indexOf('.') + 1);
  const sorts: Readonly<Record<string, string>> = {
    cpu: 'cpu',
    memory: 'memory',
    'ephemeral-storage': 'local ephemeral storage',
  };
  const sort = isHugePages(name) ? 'hugepages' : sorts[name];
  const known =
    name === 'cpu' ? '1m and 1' : '1, 1k, 1M, 1G, 1T, 1P, 1E, 1Ki, 1Mi, 1Gi, 1Ti, 1Pi, 1Ei';
  if (sort !== undefined && !known.split(/, | and /).includes(divisor))
    errors.push(
      invalid(
        `${field}.divisor`,
        resource,
        `only divisor's values ${known} are supported with the ${sort} resource`,
      ),
    );
}

export function validateEnv(
  errors: FieldErrors,
  { name, value, valueFrom }: EnvVar,
  field: string,
): void {
  if (!name) errors.push(required(`${field}.name`));
  else checkText(errors, name, `${field}.name`, isRelaxedEnvVarName);

  // Fast path for the common cases: a plain value or a single fieldRef.
  const isPlain =
    valueFrom === undefined ||
    (!value &&
      Object.keys(valueFrom).length === 1 &&
      valueFrom.fieldRef?.apiVersion === 'v1' &&
      envFieldPaths.includes(valueFrom.fieldRef.fieldPath));
  if (!isPlain) validateValueFrom(errors, valueFrom, value, `${field}.valueFrom`);
}

function validateValueFrom(
  errors: FieldErrors,
  valueFrom: NonNullable<EnvVar['valueFrom']>,
  value: string | undefined,
  at: string,
): void {
  const { fieldRef, resourceFieldRef, configMapKeyRef, secretKeyRef, fileKeyRef } = valueFrom;
  if (fieldRef !== undefined) checkFieldRef(errors, fieldRef, `${at}.fieldRef`, envFieldPaths);
  if (resourceFieldRef !== undefined)
    checkResourceRef(errors, resourceFieldRef, `${at}.resourceFieldRef`, false);
  for (const [part, ref] of Object.entries({ configMapKeyRef, secretKeyRef })) {
    if (ref === undefined) continue;
    checkText(errors, ref.name, `${at}.${part}.name`, isDns1123Subdomain);
    if (!ref.key) errors.push(required(`${at}.${part}.key`));
    else checkText(errors, ref.key, `${at}.${part}.key`, isConfigMapKey);
  }

  const given = [fieldRef, resourceFieldRef, configMapKeyRef, secretKeyRef, fileKeyRef].filter(
    (each) => each !== undefined,
  ).length;
  if (given === 0)
    errors.push(
      invalid(
        at,
        '',
        'must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`, `secretKeyRef` or `fileKeyRef`',
      ),
    );
  else if (value) errors.push(invalid(at, '', 'may not be specified when `value` is not empty'));
  else if (given > 1)
    errors.push(invalid(at, '', 'may not have more than one field specified at a time'));
}

export function validateEnvFrom(
  errors: FieldErrors,
  sources: Container['envFrom'],
  field: string,
): void {
  sources?.forEach(({ prefix, configMapRef, secretRef }, index) => {
    if (prefix) checkText(errors, prefix, `${field}[${index}].prefix`, isRelaxedEnvVarName);
    for (const [part, ref] of Object.entries({ configMapRef, secretRef })) {
      if (ref === undefined) continue;

      const at = `${field}[${index}].${part}.name`;
      if (!ref.name) errors.push(required(at));
      // Validated as a name prefix, so a trailing dash is allowed.
      else
        for (const problem of validateName('subdomain', ref.name, true))
          errors.push(invalid(at, ref.name, problem));
    }

    // Reported on the whole list, as the real server does.
    if (configMapRef === undefined && secretRef === undefined)
      errors.push(invalid(field, '', 'must specify one of: `configMapRef` or `secretRef`'));
    if (configMapRef !== undefined && secretRef !== undefined)
      errors.push(invalid(field, '', 'may not have more than one field specified at a time'));
  });
}
