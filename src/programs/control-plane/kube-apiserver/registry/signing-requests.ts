// On creation, the server records the requesting user in a certificate signing request, ignoring
// the client's claims, and clears its status.
import { definedFields, nonEmpty } from '#lib/defined-fields.ts';
import { fieldsOf, specOf, type Fields } from '../admission/plugin.ts';
import type { StoredObject } from '../storage/watch-cache.ts';
import type { ApiRequest } from './request.ts';

export function withRequester({ user }: ApiRequest, object: StoredObject): StoredObject {
  const { username: _name, uid: _uid, groups: _groups, extra: _extra, ...spec } = specOf(object);
  const requester = {
    username: user.name,
    groups: user.groups,
    ...definedFields({ uid: user.uid, extra: nonEmpty(user.extra) }),
  };

  return { ...object, spec: { ...spec, ...requester }, status: {} };
}

/** Fill in missing condition timestamps. */
export function withConditionTimes(
  next: StoredObject,
  old: StoredObject,
  now: string,
): StoredObject {
  const of = (object: StoredObject): readonly Fields[] =>
    (fieldsOf(object['status'])['conditions'] ?? []) as readonly Fields[];
  const known = of(old);
  const conditions = of(next).map((condition) => {
    if (condition['lastUpdateTime'] && condition['lastTransitionTime']) return condition;

    const before = known.find(
      (each) => each['type'] === condition['type'] && each['status'] === condition['status'],
    );

    return {
      ...condition,
      lastUpdateTime: condition['lastUpdateTime'] || now,
      lastTransitionTime: condition['lastTransitionTime'] || before?.['lastTransitionTime'] || now,
    };
  });

  return conditions.length === 0
    ? next
    : { ...next, status: { ...fieldsOf(next['status']), conditions } };
}
