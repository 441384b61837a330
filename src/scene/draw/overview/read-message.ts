// Recognizes a traced message as one of the kinds in `record/message-kinds.ts`.
import type { MessageEvent } from '#kernel/world.ts';
import type { HttpFrame, HttpRequest } from '#wire/http/http.ts';
import { raftMessagesOf } from '#wire/etcd/raft-peer.ts';
import { kindOf, objectOfKey } from '../../record/describe-event.ts';
import { spokenName } from '../../record/names.ts';
import type { MessageKind } from '../../record/message-kinds.ts';
import { imageLabel } from './boxes.ts';
import { valueAt } from '#lib/value-at.ts';

export interface ReadMessage {
  readonly kind: MessageKind;
  /** What it's about, such as `Pod`, and which one. */
  readonly topic?: string;
  readonly name?: string;
}

/** A batch counts as the first of these that it has. */
const raftKinds = [
  ['MsgVote', 'raftVote'],
  ['MsgPreVote', 'raftPreVote'],
  ['MsgApp', 'raftAppend'],
  ['MsgHeartbeat', 'raftHeartbeat'],
  ['MsgProp', 'raftProposal'],
  ['MsgReadIndex', 'raftRead'],
] as const;

/** By method and path. The first match wins. */
const requestKinds: readonly (readonly [RegExp, MessageKind])[] = [
  [/^GET \/(readyz|livez|healthz)$/, 'healthCheck'],
  [/^GET \/v2\/.+\/(manifests|blobs)\/|ImageService\/PullImage$/, 'pull'],
  [/RuntimeService\/RunPodSandbox$/, 'sandbox'],
  [/RuntimeService\/CreateContainer$/, 'createContainer'],
  [/RuntimeService\/StartContainer$/, 'startContainer'],
  [/RuntimeService\/Exec|\/pods\/[^/]+\/exec$/, 'exec'],
  [/\/runtime\.v1\.\w+\/(Stop|Remove)/, 'stop'],
  [/\/runtime\.v1\.\w+\/(List|Version|\w*Status)/, 'inspect'],
  [/etcdserverpb\.KV\/(Txn|Put)$/, 'store'],
  [/etcdserverpb\.KV\/Range$/, 'read'],
  [/^PUT .*\/kube-node-lease\/leases\//, 'nodeHeartbeat'],
  [/^PUT .*\/kube-system\/leases\/kube-(scheduler|controller-manager)$/, 'renewLease'],
  [/^POST \/apis\/auth\w+\.k8s\.io\/.*reviews$/, 'review'],
];

const methodKinds: Partial<Record<HttpRequest['method'], MessageKind>> = {
  GET: 'read',
  POST: 'create',
  PUT: 'update',
  PATCH: 'update',
  DELETE: 'delete',
};

const subresourceKinds = new Map<string, MessageKind>([
  ['status', 'status'],
  ['scale', 'update'],
  ['binding', 'bind'],
  ['eviction', 'evict'],
  ['token', 'token'],
]);

const apiPath =
  /^\/(?:api|apis\/[^/]+)\/v\w+(?:\/namespaces\/[^/]+(?!\/(?:status|finalize)$))?\/([^/]+)(?:\/([^/]+))?(?:\/(.+))?$/;

function textAt(value: unknown, ...field: string[]): string {
  const found = valueAt(value, field);
  return typeof found === 'string' ? found : '';
}

function readApiRequest({ method, path, query, body }: HttpRequest): ReadMessage | undefined {
  const [, resource, name = textAt(body, 'metadata', 'name'), subresource] =
    apiPath.exec(path) ?? [];
  if (resource === undefined) return undefined;
  if (query.some(([key]) => key === 'watch')) return { kind: 'watch' };
  if (resource === 'events' && method.startsWith('P')) return { kind: 'event' };

  const kind =
    subresource === undefined || method === 'GET'
      ? methodKinds[method]
      : subresourceKinds.get(subresource);
  const topic = kindOf(resource);
  const prefix = textAt(body, 'metadata', 'generateName');
  return kind && { kind, topic, name: spokenName(topic, name) || (prefix && `${prefix}…`) };
}

/** The notes of etcd's messages name their key. */
function objectIn(note: string): Omit<ReadMessage, 'kind'> | undefined {
  const key = /\/registry\/\S*/.exec(note)?.[0];
  if (key === undefined) return undefined;

  const { kind, name } = objectOfKey(key);
  return kind === '' ? { topic: key } : { topic: kind, name };
}

export const frameOf = ({ body }: MessageEvent) => (body ?? undefined) as HttpFrame | undefined;

/** Undefined for an answer, a handshake, and a request that the table doesn't have. */
export function readMessage(message: MessageEvent): ReadMessage | undefined {
  const batch = raftMessagesOf(message.body);
  const [, raftKind] = raftKinds.find(([type]) => batch.some((each) => each.type === type)) ?? [];
  if (raftKind !== undefined) return { kind: raftKind };

  const frame = frameOf(message);
  if (frame?.kind === 'data' && message.family === 'watch') {
    const name = textAt(frame.data, 'object', 'metadata', 'name');
    const object = name
      ? { topic: textAt(frame.data, 'object', 'kind'), name }
      : objectIn(message.note);

    return object && { kind: 'change', ...object };
  }

  // An application's own paths may look like anything.
  if (frame?.kind !== 'request' || message.family === 'data') return undefined;

  const { method, path, body } = frame.request;
  const [, kind] = requestKinds.find(([pattern]) => pattern.test(`${method} ${path}`)) ?? [];
  if (kind === undefined) return readApiRequest(frame.request);
  if (kind === 'pull')
    return {
      kind,
      topic: imageLabel(
        textAt(body, 'image') || path.replaceAll(/^\/v2\/|\/(manifests|blobs)\/.*/g, ''),
      ),
    };

  return { kind, ...objectIn(message.note) };
}

/** Bodies and headers can hold Secrets and tokens, so no field but these is ever shown. */
const publicFields = [
  ['spec', 'holderIdentity'],
  ['spec', 'renewTime'],
  ['spec', 'replicas'],
  ['target', 'name'],
  ['status', 'phase'],
  ['status', 'podIP'],
  ['status', 'readyReplicas'],
  ['reason'],
];

/** A stream's note may quote what it carries: a command's output, a log line or a database's reply. */
function mayQuotePayload(message: MessageEvent): boolean {
  const kind = frameOf(message)?.kind;
  if (kind === 'data') return message.family !== 'etcd' && readMessage(message) === undefined;
  return message.family === 'data' && kind !== 'response';
}

/** The plain request, with a few of its fields. */
export function requestLines(message: MessageEvent): readonly string[] {
  const batch = raftMessagesOf(message.body);
  if (batch.length > 0)
    return batch.slice(0, 2).flatMap(({ type, term }) => [type, `  term: ${term}`]);

  const frame = frameOf(message);
  if (frame?.kind !== 'request')
    return message.note === '' || mayQuotePayload(message) ? [] : [message.note];

  const { method, path, body } = frame.request;
  const fields = publicFields.flatMap((field) => {
    const value = valueAt(body, field);
    return typeof value === 'string' || typeof value === 'number'
      ? `  ${field.join('.').replace(/^spec\./, '')}: ${value}`
      : [];
  });

  return [`${method} ${path}`, ...fields];
}
