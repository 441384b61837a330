// Where an object has its pod spec.
import type { ApiObject } from '#api/meta/object.ts';
import { valueAt } from '#lib/value-at.ts';

/** The pod template's path differs by kind. */
export function podSpecPath(object: ApiObject): readonly string[] | undefined {
  if (object.kind === 'Pod') return ['spec'];
  if (object.kind === 'CronJob') return ['spec', 'jobTemplate', 'spec', 'template', 'spec'];

  const path = ['spec', 'template', 'spec'];
  return valueAt(object, path) === undefined ? undefined : path;
}
