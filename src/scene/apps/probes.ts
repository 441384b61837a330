// Reads from a pod's events why one of its probes fails.
import type { Container, Pod, Probe } from '#api/generated/core-v1.ts';
import type { Application } from './application.ts';
import type { Entry } from './catalog.ts';
import { openPorts } from './problem.ts';

export type ProbeKind = 'startup' | 'readiness' | 'liveness';

/** `GET /healthz :8080`, `TCP :5432`, or the command. */
export function describeProbe({ httpGet, tcpSocket, grpc, exec }: Probe): string {
  if (httpGet !== undefined) return `GET ${httpGet.path ?? '/'} :${httpGet.port}`;
  if (tcpSocket !== undefined) return `TCP :${tcpSocket.port}`;
  return grpc === undefined ? (exec?.command ?? []).join(' ') : `gRPC :${grpc.port}`;
}

/**
 * status: an HTTP error. closed: the probe's port is closed, and others are open. silent: no port
 * is open. usual: anything else.
 */
type FailureReason = 'status' | 'closed' | 'silent' | 'usual';

/** The latest failure of a container's probe, with the values that its sentences show. */
export function findProbeFailure(
  app: Application,
  pod: Entry<Pod>,
  container: Container,
  kind: ProbeKind,
) {
  const probe = container[`${kind}Probe`];
  const warning = app.catalog
    .warningsOf(pod)
    .find(({ message }) => message.toLowerCase().startsWith(`${kind} probe failed`));
  if (probe === undefined || warning === undefined) return undefined;
  const answer = warning.message.replace(/^\w+ probe failed:\s*/, '').trim();
  const status = /statuscode: (\d+)/.exec(answer)?.[1];
  const refused = /:(\d+): connect: connection refused/.exec(answer)?.[1];
  const open = openPorts(app, pod) ?? [];
  const isElsewhere = open.length > 0 && !open.includes(Number(refused));
  let reason: FailureReason = 'usual';
  if (status !== undefined) reason = 'status';
  else if (refused !== undefined) reason = isElsewhere ? 'closed' : 'silent';
  return {
    atMs: warning.atMs,
    reason,
    params: {
      container: container.name,
      probe: describeProbe(probe),
      answer: status ?? answer,
      open: open.join(', '),
    },
  };
}
