// Chooses the sequel for a stored write.
import { sameData } from '../../diff.ts';
import type { Request } from '../request.ts';
import type { Teller } from '../teller.ts';
import { DeletedPod } from './deleted-pod.ts';
import { DeletedWorkload } from './deleted-workload.ts';
import { Drained } from './drained.ts';
import { NewWorkload } from './new-workload.ts';
import { NewService, PlainObject } from './plain-object.ts';
import { Rollout } from './rollout.ts';
import { Scaled } from './scaled.ts';
import type { Sequel } from './sequel.ts';

interface Spec {
  readonly spec?: { readonly template?: unknown; readonly replicas?: number; readonly unschedulable?: boolean };
}

const workloads = new Set(['deployments', 'statefulsets', 'daemonsets', 'jobs', 'replicasets']);

export function sequelOf(teller: Teller, request: Request, line: string): Sequel {
  const { resource, verb } = request;
  if (verb === 'delete') {
    if (resource === 'pods') return new DeletedPod(teller, request);
    return new DeletedWorkload(teller, request);
  }
  if (resource === 'nodes' && /\bdrain\b/.test(line)) return new Drained(teller, request);
  if (verb === 'create') {
    if (workloads.has(resource)) return new NewWorkload(teller, request);
    return resource === 'services' ? new NewService(teller, request) : new PlainObject(teller, request);
  }
  if (resource === 'deployments') {
    const change = changeOf(teller, request);
    if (change !== undefined) return new change(teller, request);
  }
  return new PlainObject(teller, request);
}

/** A patch says only what changes; an update is compared with what is stored. */
function changeOf(teller: Teller, { body, verb, subresource, namespace, name }: Request): typeof Scaled | typeof Rollout | undefined {
  if (subresource === 'scale') return Scaled;
  const wanted = (body as Spec | undefined)?.spec;
  if (wanted === undefined) return undefined;
  const stored =
    verb === 'update'
      ? (teller.context.keys.at(`/registry/deployments/${namespace}/${name}`, Infinity) as Spec | undefined)?.spec
      : undefined;
  if (wanted.template !== undefined && (stored === undefined || !sameData(stored.template, wanted.template))) return Rollout;
  return wanted.replicas !== undefined && wanted.replicas !== stored?.replicas ? Scaled : undefined;
}

/** Whether more follows from it than that it is stored. */
export const isBusy = (sequel: Sequel): boolean => !(sequel instanceof PlainObject || sequel instanceof NewService);
