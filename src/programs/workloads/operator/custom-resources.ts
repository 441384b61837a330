// Notifies the user, on each custom resource that the real operator would act on, that a stand-in
// won't act on it.
import { isConditionTrue, type Condition, setCondition } from '#api/meta/conditions.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { formatTime } from '#lib/time.ts';
import { ignoring, isRequestError } from '#client/api-error.ts';
import type { ResourceRef } from '#client/contract.ts';
import type { Task } from '#kernel/task.ts';
import type { KnownOperator } from './known-operators.ts';
import type { Access } from './access.ts';
import { createPlaceholder } from './placeholders.ts';

type CustomResource = ApiObject & {
  readonly spec?: { readonly secretName?: string; readonly dnsNames?: unknown };
  readonly status?: { readonly conditions?: readonly Condition[] };
};

const isCustomGroup = (group: string): boolean =>
  group.includes('.') && !/^(\w+|\w+\.(authorization|apiserver))\.k8s\.io$/.test(group);

/**
 * The custom resources that the stand-in may watch and whose status it may write, which implies
 * that the real program is their controller.
 */
export function* findOwnResources(access: Access): Task<readonly ResourceRef[]> {
  const writing = access.rules.filter(({ verbs }) =>
    verbs.some((verb) => ['update', 'patch', '*'].includes(verb)),
  );
  const found: ResourceRef[] = [];
  const get = (path: string) => ignoring(isRequestError, access.client.raw('GET', path));
  for (const group of new Set(
    writing.flatMap(({ apiGroups = [] }) => apiGroups).filter(isCustomGroup),
  )) {
    const about = (yield* get(`/apis/${group}`))?.body as
      | { readonly versions?: readonly { readonly version: string }[] }
      | undefined;

    for (const { version } of about?.versions ?? []) {
      const list = (yield* get(`/apis/${group}/${version}`))?.body as
        | { readonly resources?: readonly { readonly name: string }[] }
        | undefined;
      const names = list?.resources?.map(({ name }) => name) ?? [];
      for (const resource of names) {
        if (
          resource.includes('/') ||
          found.some((each) => each.group === group && each.resource === resource)
        )
          continue;

        const status = names.includes(`${resource}/status`) ? `${resource}/status` : resource;
        if (access.mayWatch({ group, resource }) && access.mayChange({ group, resource: status }))
          found.push({ group, version, resource });
      }
    }
  }

  return found;
}

export function answerResources(
  access: Access,
  ref: ResourceRef,
  image: string,
  known: KnownOperator,
): Task<void> {
  const who = `Terrarium runs a stand-in for ${image.replace(/@.*/, '')}`;
  const told = new Set<string>();

  function* tell(object: CustomResource): Task<void> {
    const { uid = '' } = object.metadata;
    if (!told.has(uid))
      access.tell(object, `${who}. It stores this ${object.kind} but does not act on it.`);
    told.add(uid);
  }

  function* issue(object: CustomResource): Task<void> {
    const name = object.spec?.secretName;
    // The definition may have no schema.
    const dnsNames = [object.spec?.dnsNames].flat().filter((each) => typeof each === 'string');
    const { namespace = access.namespace } = object.metadata;
    if (name === undefined || isConditionTrue(object.status?.conditions, 'Ready')) return;
    yield* createPlaceholder(access, namespace, { kind: 'Secret', name, dnsNames });

    const message = `${who}. It signs this certificate itself, asks no issuer, and never renews it.`;
    const ready: Condition = { type: 'Ready', status: 'True', reason: 'StandIn', message };
    const conditions = setCondition(
      object.status?.conditions,
      ready,
      formatTime(access.host.clock.wallMs()),
    );
    yield* access.client.updateStatus(ref, namespace, {
      ...object,
      status: { ...object.status, conditions },
    });
    access.tell(object, message);
  }

  return access.watch(
    ref,
    known.issues === `${ref.resource}.${ref.group}` ? issue : tell,
    'widest',
  );
}
