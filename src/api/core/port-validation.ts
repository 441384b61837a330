// Validates container ports and host ports.
import type { Container, ContainerPort } from '../generated/core-v1.ts';
import { isPortName, isPortNumber } from '../meta/names.ts';
import {
  checkOneOf,
  checkText,
  duplicate,
  invalid,
  required,
  type FieldErrors,
} from '../validation/field-error.ts';

export function checkPortNumberOrName(
  errors: FieldErrors,
  port: number | string | undefined,
  field: string,
): void {
  if (typeof port === 'string') checkText(errors, port, field, isPortName);
  else checkPort(errors, port ?? 0, field);
}

function checkPort(errors: FieldErrors, port: number, field: string): void {
  for (const problem of isPortNumber(port)) errors.push(invalid(field, port, problem));
}

export function validatePorts(
  errors: FieldErrors,
  ports: readonly ContainerPort[] | undefined,
  field: string,
): void {
  const names = new Set<string>();
  ports?.forEach((port, index) => {
    const at = `${field}[${index}]`;
    if (port.name) {
      const before = errors.length;
      checkText(errors, port.name, `${at}.name`, isPortName);
      if (names.has(port.name)) errors.push(duplicate(`${at}.name`, port.name));
      if (errors.length === before) names.add(port.name);
    }

    if (!port.containerPort) errors.push(required(`${at}.containerPort`));
    else checkPort(errors, port.containerPort, `${at}.containerPort`);
    if (port.hostPort) checkPort(errors, port.hostPort, `${at}.hostPort`);
    checkOneOf(errors, port.protocol, `${at}.protocol`, ['SCTP', 'TCP', 'UDP']);
  });
}

/** Containers that run together cannot share a host port. */
export function checkHostPorts(
  errors: FieldErrors,
  containers: readonly Container[],
  field: string,
): void {
  const taken = new Set<string>();
  containers.forEach(({ ports }, index) =>
    ports?.forEach(({ protocol, hostIP = '', hostPort }, at) => {
      if (!hostPort) return;

      const key = `${protocol}/${hostIP}/${hostPort}`;
      if (taken.has(key)) errors.push(duplicate(`${field}[${index}].ports[${at}].hostPort`, key));
      taken.add(key);
    }),
  );
}
