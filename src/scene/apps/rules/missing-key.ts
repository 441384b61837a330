// A container asks a ConfigMap or Secret for a key that it lacks.
import { describe, type Rule } from '../problem.ts';
import { referencesOf, valueAt } from '../relations.ts';

export const missingKey: Rule = {
  name: 'missing-key',
  level: 'broken',
  lesson: 'configuration',
  *find(app) {
    for (const workload of app.workloads)
      for (const { field, target, beside } of referencesOf(workload.object)) {
        const source = app.catalog.find(target);
        if (
          source === undefined ||
          beside.optional === true ||
          !['ConfigMap', 'Secret'].includes(source.kind)
        )
          continue;
        const keys = ['data', 'binaryData'].flatMap((list) =>
          Object.keys(valueAt(source.object, [list]) ?? {}),
        );
        const key = [beside, ...(beside.items ?? [])].find(
          (each) => each.key !== undefined && !keys.includes(each.key),
        )?.key;
        if (key === undefined) continue;
        yield {
          about: workload,
          field: [...field.slice(0, -1), beside.key === undefined ? 'items' : 'key'],
          against: { object: source.ref, field: ['data'] },
          params: {
            context: keys.length === 0 ? 'empty' : '',
            key,
            targetKind: source.kind,
            target: source.name,
            keys: keys.slice(0, 8).join(', ') + (keys.length > 8 ? ', …' : ''),
          },
          commands: [describe(source)],
        };
      }
  },
};
