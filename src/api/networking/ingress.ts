// Ingress and IngressClass: route external HTTP traffic to Services.
import type {
  HTTPIngressPath,
  Ingress,
  IngressBackend,
  IngressClass,
} from '../generated/networking-v1.ts';
import { columns, declareKind, fill, mapField } from '../kind.ts';
import { isDns1123Label, isDns1123Subdomain, isPortName, isPortNumber } from '../meta/names.ts';
import { age, none, truncatedList } from '../printing/cells.ts';
import {
  checkOneOf,
  checkText,
  forbidden,
  invalid,
  required,
  type FieldErrors,
} from '../validation/field-error.ts';
import { checkControllerName, checkSegment, immutableField } from '../validation/metadata.ts';
import { parseIp } from './ip.ts';
import { validateIngressStatus } from './load-balancer-status.ts';

const wildcard = /^\*\.[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/;
const notWildcard =
  "a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS subdomain, which must consist of lower case alphanumeric characters, '-' or '.' and end with an alphanumeric character (e.g. '*.example.com', regex used for validation is '\\*\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')";

function checkReference(
  errors: FieldErrors,
  {
    apiGroup,
    kind,
    name,
  }: { readonly apiGroup?: string | null; readonly kind: string; readonly name: string },
  field: string,
): void {
  if (typeof apiGroup === 'string')
    checkText(errors, apiGroup, `${field}.apiGroup`, isDns1123Subdomain);
  checkSegment(errors, kind, `${field}.kind`);
  checkSegment(errors, name, `${field}.name`);
}

function validateBackend(
  errors: FieldErrors,
  { service, resource }: IngressBackend,
  field: string,
): void {
  if (service !== undefined && resource !== undefined)
    errors.push(invalid(field, '', 'cannot set both resource and service backends'));
  else if (resource !== undefined) checkReference(errors, resource, `${field}.resource`);
  else if (service !== undefined) {
    if (!service.name) errors.push(required(`${field}.service.name`));
    else checkText(errors, service.name, `${field}.service.name`, isDns1123Label);

    const { name, number } = service.port ?? {};
    if (name && number) errors.push(invalid(field, '', 'cannot set both port name & port number'));
    else if (name) checkText(errors, name, `${field}.service.port.name`, isPortName);
    else if (number)
      for (const problem of isPortNumber(number))
        errors.push(invalid(`${field}.service.port.number`, number, problem));
    else errors.push(required(field, 'port name or number is required'));
  } else errors.push(invalid(field, '', 'resource or service backend is required'));
}

/** Validates the host of a rule or TLS entry. Wildcards such as `*.example.com` are allowed. */
function checkHost(errors: FieldErrors, host: string, field: string): void {
  if (!host.includes('*')) checkText(errors, host, field, isDns1123Subdomain);
  else if (!wildcard.test(host)) errors.push(invalid(field, host, notWildcard));
}

function validatePath(
  errors: FieldErrors,
  { pathType: type, path = '', backend }: HTTPIngressPath,
  field: string,
): void {
  if (type === undefined) {
    errors.push(required(`${field}.pathType`, 'pathType must be specified'));
    return;
  }

  const refuse = (detail: string): void => void errors.push(invalid(`${field}.path`, path, detail));
  const isPlain = type === 'Exact' || type === 'Prefix';
  if (!isPlain)
    checkOneOf(errors, type, `${field}.pathType`, ['Exact', 'ImplementationSpecific', 'Prefix']);
  if (!path.startsWith('/') && (isPlain || (path !== '' && type === 'ImplementationSpecific')))
    refuse('must be an absolute path');
  if (isPlain) {
    for (const bad of ['//', '/./', '/../', '%2f', '%2F'])
      if (path.includes(bad)) refuse(`must not contain '${bad}'`);
    for (const bad of ['/..', '/.']) if (path.endsWith(bad)) refuse(`cannot end with '${bad}'`);
  }

  validateBackend(errors, backend, `${field}.backend`);
}

function validateIngress({ spec }: Ingress): FieldErrors {
  const errors: FieldErrors = [];
  const { rules = [], defaultBackend, tls, ingressClassName } = spec;
  if (rules.length === 0 && defaultBackend === undefined)
    errors.push(invalid('spec', null, 'either `defaultBackend` or `rules` must be specified'));
  if (defaultBackend !== undefined) validateBackend(errors, defaultBackend, 'spec.defaultBackend');
  rules.forEach(({ host, http }, index) => {
    const at = `spec.rules[${index}]`;
    if (host && parseIp(host) !== undefined)
      errors.push(invalid(`${at}.host`, host, 'must be a DNS name, not an IP address'));
    if (host) checkHost(errors, host, `${at}.host`);
    if (http !== undefined && (http.paths ?? []).length === 0)
      errors.push(required(`${at}.http.paths`));
    http?.paths?.forEach((path, which) => validatePath(errors, path, `${at}.http.paths[${which}]`));
  });
  tls?.forEach(({ hosts, secretName }, index) => {
    hosts?.forEach((host, which) => checkHost(errors, host, `spec.tls[${index}].hosts[${which}]`));
    if (secretName)
      checkText(errors, secretName, `spec.tls[${index}].secretName`, isDns1123Subdomain);
  });
  if (ingressClassName !== undefined)
    checkText(errors, ingressClassName, 'spec.ingressClassName', isDns1123Subdomain);
  return errors;
}

function validateClass({ spec = {} }: IngressClass): FieldErrors {
  const errors: FieldErrors = [];
  const { controller, parameters } = spec;
  if (!controller) errors.push(required('spec.controller'));
  else checkControllerName(errors, controller, 'spec.controller', 250);
  if (parameters === undefined) return errors;

  const { scope, namespace } = parameters;
  const at = 'spec.parameters';
  checkReference(errors, parameters, at);
  checkOneOf(errors, scope, `${at}.scope`, ['Cluster', 'Namespace']);
  if (scope === 'Cluster' && namespace !== undefined)
    errors.push(forbidden(`${at}.namespace`, "`parameters.scope` is set to 'Cluster'"));
  if (scope === 'Namespace') {
    if (namespace === undefined)
      errors.push(required(`${at}.namespace`, "`parameters.scope` is set to 'Namespace'"));
    else checkText(errors, namespace, `${at}.namespace`, isDns1123Label);
  }

  return errors;
}

export const ingressKind = declareKind<Ingress>({
  group: 'networking.k8s.io',
  kind: 'Ingress',
  resource: 'ingresses',
  shortNames: ['ing'],
  subresources: ['status'],
  storagePrefix: 'ingress',
  definition: 'io.k8s.api.networking.v1.Ingress',
  generation: true,
  initialStatus: () => ({ loadBalancer: {} }),
  defaults: (ingress) => (ingress.spec === undefined ? { ...ingress, spec: {} } : ingress),
  validate: (ingress) => {
    const errors = validateIngress(ingress);
    const named = ingress.metadata.annotations?.['kubernetes.io/ingress.class'];
    if (
      named !== undefined &&
      ingress.spec.ingressClassName !== undefined &&
      named !== ingress.spec.ingressClassName
    )
      errors.push(
        invalid(
          'annotations.kubernetes.io/ingress.class',
          named,
          'must match `ingressClassName` when both are specified',
        ),
      );
    return errors;
  },
  validateUpdate: validateIngress,
  validateStatus: ({ status }) => validateIngressStatus(status?.loadBalancer?.ingress),
  columns: columns('Name Class Hosts Address Ports Age'),
  row: (ingress, nowMs) => {
    const hosts = (ingress.spec.rules ?? [])
      .map((rule) => rule.host ?? '')
      .filter((host) => host !== '');
    const addresses = (ingress.status?.loadBalancer?.ingress ?? [])
      .map((each) => each.ip || each.hostname || '')
      .filter((each) => each !== '');

    return [
      ingress.metadata.name,
      ingress.spec.ingressClassName ?? none,
      hosts.length === 0 ? '*' : truncatedList(hosts, 3),
      [...new Set(addresses)].sort().join(','),
      (ingress.spec.tls ?? []).length > 0 ? '80, 443' : '80',
      age(ingress, nowMs),
    ];
  },
});

export const ingressClassKind = declareKind<IngressClass>({
  group: 'networking.k8s.io',
  kind: 'IngressClass',
  resource: 'ingressclasses',
  namespaced: false,
  storagePrefix: 'ingressclasses',
  definition: 'io.k8s.api.networking.v1.IngressClass',
  generation: true,
  defaults: (ingressClass) =>
    mapField(ingressClass, 'spec', (spec) =>
      mapField(spec, 'parameters', (parameters) => fill(parameters, { scope: 'Cluster' })),
    ),
  validate: validateClass,
  validateUpdate: (next, old) => {
    const errors: FieldErrors = [];
    immutableField(
      errors,
      next.spec?.controller ?? '',
      old.spec?.controller ?? '',
      'spec.controller',
    );

    return [...errors, ...validateClass(next)];
  },
  columns: columns('Name Controller Parameters Age'),
  row: (ingressClass, nowMs) => {
    const parameters = ingressClass.spec?.parameters;
    return [
      ingressClass.metadata.name,
      ingressClass.spec?.controller ?? '',
      parameters === undefined
        ? none
        : `${parameters.kind}${parameters.apiGroup ? `.${parameters.apiGroup}` : ''}/${parameters.name}`,
      age(ingressClass, nowMs),
    ];
  },
});
