// A field or a flag has no effect in Terrarium, although it has one on a real cluster.
import { findUnsimulatedFields } from '#api/limits/find-fields.ts';
import { notSimulatedReason } from '#api/limits/not-simulated.ts';
import { memoizeByIdentity } from '#api/meta/memoize.ts';
import { isSystemNamespace } from '../application.ts';
import type { Rule } from '../problem.ts';

const fieldsOf = memoizeByIdentity(findUnsimulatedFields);

export const notSimulated: Rule = {
  name: 'not-simulated',
  level: 'note',
  *find(app) {
    for (const entry of app.catalog.all()) {
      if (
        entry.object.metadata.ownerReferences === undefined &&
        !isSystemNamespace(entry.namespace)
      )
        for (const { path, message } of fieldsOf(entry.object)) {
          const field = path
            .split(/[.[\]]+/)
            .map((step) => (/^\d+$/.test(step) ? Number(step) : step));
          yield { about: entry, field, params: { message }, commands: [] };
        }
      for (const { reason, message } of app.catalog.warningsOf(entry))
        if (reason === notSimulatedReason)
          yield { about: entry, params: { message }, commands: [] };
    }
  },
};
