// Infers from a pod spec on which ports a container listens and whether it runs to completion. The runtime needs this for unknown images.
import type { Container, Pod, Probe } from '../../api/generated/core-v1.ts';
import type { ExpectedProgram } from '../../wire/cri.ts';
import { wantsNonRoot } from './container-config.ts';
import { resolvePort } from './handlers.ts';
import { isSidecar } from './types.ts';

export function computeExpectedProgram(pod: Pod, container: Container): ExpectedProgram {
  const isInit = pod.spec.initContainers?.some(({ name }) => name === container.name) === true && !isSidecar(container);
  const isOfJob = pod.metadata.ownerReferences?.some(({ kind }) => kind === 'Job') === true;
  const ports = new Map<number, boolean>();
  for (const { containerPort, name = '', protocol = 'TCP' } of container.ports ?? [])
    if (protocol === 'TCP') ports.set(containerPort, /https|webhook|tls/.test(name));
  for (const probe of [container.startupProbe, container.readinessProbe, container.livenessProbe]) {
    const port = probe === undefined ? undefined : portOf(container, probe);
    if (port !== undefined)
      ports.set(port, probe?.httpGet === undefined ? ports.get(port) === true : probe.httpGet.scheme?.toUpperCase() === 'HTTPS');
  }
  return {
    ends: isInit || (isOfJob && container.readinessProbe === undefined),
    ports: [...ports].map(([port, isSecure]) => (isSecure ? { port, isSecure } : { port })),
    isAlone: pod.spec.containers.length === 1 && pod.spec.hostNetwork !== true,
    isNonRoot: wantsNonRoot(pod, container),
  };
}

function portOf(container: Container, { httpGet, tcpSocket, grpc }: Probe): number | undefined {
  const port = httpGet?.port ?? tcpSocket?.port ?? grpc?.port;
  return port === undefined ? undefined : resolvePort(container, port);
}
