// A field names an object that does not exist. Every row of `relations.ts` is checked.
import { findMeant } from '#api/meta/distance.ts';
import { isSystemNamespace } from '../application.ts';
import { isGiven } from '../cards.ts';
import { parseRef } from '../catalog.ts';
import { kubectl, type Rule } from '../problem.ts';
import { namingKinds, referencesOf } from '../relations.ts';

/** Pods run and are served without these. */
const isHarmless = (path: string): boolean =>
  /imagePullSecrets|^spec\.serviceName|^subjects|^spec\.tls/.test(path);

export const missingReference: Rule = {
  name: 'missing-reference',
  level: 'broken',
  lesson: 'configuration',
  *find(app) {
    const { catalog } = app;
    const others = new Set([...namingKinds, 'custom'].flatMap((kind) => catalog.list(kind)));
    for (const entry of [...app.workloads, ...others]) {
      const told = new Set<string>();
      for (const { field, target, beside } of referencesOf(entry.object)) {
        const { kind, namespace, name } = parseRef(target);
        if (
          beside.optional === true ||
          told.has(target) ||
          isGiven(target) ||
          !catalog.knows(kind) ||
          catalog.find(target) !== undefined
        )
          continue;
        // The rule for an Ingress without a controller offers to install one.
        if (kind === 'IngressClass' && catalog.list(kind).length === 0) continue;
        if (
          kind === 'ServiceAccount' &&
          entry.kind.endsWith('Binding') &&
          (entry.name.startsWith('system:') || isSystemNamespace(namespace))
        )
          continue;
        // Installers make their certificates with a Job.
        if (
          kind === 'Secret' &&
          catalog
            .list('Job', namespace)
            .some(({ object }) => (object.status?.active ?? 0) > 0 && object !== entry.object)
        )
          continue;
        told.add(target);
        const meant = findMeant(
          name,
          catalog.list(kind, namespace).map((each) => each.name),
        );
        const elsewhere = catalog.list(kind).find((each) => each.name === name)?.namespace;
        const context = (meant && 'meant') ?? (elsewhere && 'elsewhere') ?? '';
        yield {
          about: entry,
          field,
          level: isHarmless(field.join('.')) ? 'note' : 'broken',
          params: {
            context,
            targetKind: kind,
            target: name,
            meant: meant ?? '',
            elsewhere: elsewhere ?? '',
          },
          commands: [kubectl(`get ${kind.toLowerCase()}`, { namespace })],
        };
      }
    }
  },
};
