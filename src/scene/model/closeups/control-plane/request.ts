// The close-up of a request: the API server's stages, and what each of them did to the object.
import { decodingErrorIn } from '../../strict-errors.ts';
import type { TraceEvent } from '#kernel/world.ts';
import type { EventId } from '#kernel/host.ts';
import { spokenName } from '../../../record/names.ts';
import { manifestLines, type ManifestLine } from './manifest-lines.ts';
import { ofType, type Snapshot } from '../../snapshot.ts';
import { gates, type Gate } from '../subject.ts';

/**
 * `arrival` is the event in which the API server received the request; the default is the latest
 * command's. `gate` shows the request at that stage.
 */
export interface RequestSubject {
  readonly name: 'request';
  readonly arrival?: EventId;
  readonly gate?: Gate;
}

/** One request passing through the API server's stages, which this code calls gates. */
export interface RequestModel {
  readonly name: 'request';
  readonly client: string;
  readonly verb: string;
  /** The path with its query, decoded. */
  readonly url: string;
  readonly resource: string;
  readonly kind: string;
  /** '' for a list. */
  readonly objectName: string;
  readonly gates: readonly {
    readonly gate: Gate;
    readonly state: 'passed' | 'here' | 'refused' | 'ahead';
  }[];
  /** The authenticated user and the authentication method. Undefined before the first stage. */
  readonly user: { readonly name: string; readonly method: string } | undefined;
  /** The role that allows the request, if RBAC reports one. */
  readonly role: string | undefined;
  /** The number of fields that defaults and admission have added or changed. */
  readonly added: number;
  /** The request's body. It is empty for a read. */
  readonly lines: readonly ManifestLine[];
  readonly refusal: { readonly code: number; readonly message: string } | undefined;
  /** The webhook that the API server failed to call, if that's why it rejected the request. */
  readonly failedWebhook?: string | undefined;
}

const gateOfStage = {
  authenticate: 'authenticate',
  'flow-control': 'authorize',
  authorize: 'authorize',
  mutate: 'mutate',
  decode: 'validate',
  validate: 'validate',
  admit: 'admit',
  store: 'store',
  find: 'store',
} as const;

/** A read or a delete carries no object to default or validate. */
const gatesOfVerb: Readonly<Record<string, readonly Gate[]>> = {
  get: ['authenticate', 'authorize', 'store'],
  list: ['authenticate', 'authorize', 'store'],
  watch: ['authenticate', 'authorize', 'store'],
  delete: ['authenticate', 'authorize', 'admit', 'store'],
};

/** The last stage that the events have reached. Undefined if the request has only just arrived. */
function reachedGate(events: readonly TraceEvent[]): Gate | undefined {
  const has = (type: string) => events.some(({ data }) => data.type === type);
  if (has('etcd.proposed') || has('apiserver.responded')) return 'store';
  if (has('apiserver.validated')) return 'validate';
  if (has('apiserver.mutated')) return 'mutate';
  if (has('apiserver.authorized')) return 'authorize';
  return has('apiserver.authenticated') ? 'authenticate' : undefined;
}

/** The fields listed in a rejection: `spec.replicas: Invalid value`, `unknown field "spec.x"`. */
function refusedFields(message: string): readonly string[] {
  const invalid =
    /([\w.[\]/-]+): (?:Invalid|Required|Unsupported|Forbidden|Duplicate|Not found|Too)/g;
  const unknown = /(?:unknown|duplicate) field "([^"]+)"/g;
  return [...message.matchAll(invalid), ...message.matchAll(unknown)].map(([, field = '']) =>
    field.replace(/^\[/, ''),
  );
}

/** The traced stage follows from the status code, but a webhook can reject a request with any code. */
function refusalIn(events: readonly TraceEvent[]) {
  const refusal = ofType(events, 'apiserver.refused').at(-1)?.data;
  const call = ofType(events, 'apiserver.webhook').findLast(({ data }) =>
    refusal?.message.includes(`webhook "${data.webhook}"`),
  );
  if (refusal === undefined || call === undefined) return refusal;

  return { ...refusal, stage: call.data.mutating ? 'mutate' : 'admit' } as const;
}

export function requestModel(
  snapshot: Snapshot,
  subject: RequestSubject,
): RequestModel | undefined {
  const followed = snapshot.request(subject.arrival);
  if (followed === undefined) return undefined;

  const { request, events } = followed;
  const refusal = refusalIn(events);
  const here = refusal ? gateOfStage[refusal.stage] : (subject.gate ?? reachedGate(events));
  const position = here === undefined ? -1 : gates.indexOf(here);
  const stateOf = (gate: Gate) => {
    if (gate === here) return refusal === undefined ? 'here' : 'refused';
    // A body that can't be decoded never gets to admission.
    if (gate === 'mutate' && refusal?.stage === 'decode') return 'ahead';
    return gates.indexOf(gate) < position ? 'passed' : 'ahead';
  };

  const usual = gatesOfVerb[request.verb] ?? gates;
  const failedWebhook = /failed calling webhook "([^"]+)"/.exec(refusal?.message ?? '')?.[1];
  // Hide the object if etcd or a webhook didn't respond, because its content isn't the cause.
  const hasServerFailed =
    failedWebhook !== undefined || (refusal?.stage === 'store' && refusal.code >= 500);
  const lines = hasServerFailed
    ? []
    : manifestLines(
        usual === gates ? request.body : undefined,
        ofType(events, 'apiserver.mutated').map(({ data }) => data),
        refusedFields(refusal?.message ?? ''),
        request.kind === 'Secret',
      );
  const user = ofType(events, 'apiserver.authenticated').at(-1)?.data;
  const query = request.query.map((pair) => pair.join('=')).join('&');
  const verdict = ofType(events, 'apiserver.authorized').at(-1)?.data;
  return {
    name: 'request',
    client: request.client,
    verb: request.verb,
    url: query === '' ? request.path : `${request.path}?${query}`,
    resource: request.resource,
    kind: request.kind,
    objectName: spokenName(request.kind, request.name),
    gates: gates
      .filter((gate) => usual.includes(gate) || gate === here)
      .map((gate) => ({ gate, state: stateOf(gate) })),
    user: user && { name: user.user, method: user.method },
    role: verdict?.allowed === true ? /Role "([^"]+)"/.exec(verdict.reason)?.[1] : undefined,
    added: lines.filter(({ addedBy }) => addedBy !== undefined).length,
    lines,
    failedWebhook,
    refusal: refusal && {
      code: refusal.code,
      message: decodingErrorIn(refusal.message) ?? refusal.message,
    },
  };
}
