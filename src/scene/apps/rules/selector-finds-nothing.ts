// A Service selects labels that no workload of its namespace has.
import { matchesMap } from '#api/meta/labels.ts';
import { parseRef } from '../catalog.ts';
import { findNearMiss } from '../near-miss.ts';
import { describe, formatLabels, kubectl, type Rule } from '../problem.ts';

export const selectorFindsNothing: Rule = {
  name: 'selector-finds-nothing',
  level: 'broken',
  lesson: 'expose',
  *find(app) {
    for (const service of app.catalog.list('Service')) {
      const { selector = {}, type } = service.object.spec ?? {};
      if (
        Object.keys(selector).length === 0 ||
        type === 'ExternalName' ||
        app.selectedBy(service).length > 0
      )
        continue;
      // The refusal of its workload is the cause.
      if (
        app.observed.refusals.some(({ object }) => parseRef(object).namespace === service.namespace)
      )
        continue;
      const meant = findNearMiss(selector, app.workloadsIn(service.namespace));
      const elsewhere = app.workloads.find(({ labels }) => matchesMap(selector, labels))?.namespace;
      const context = (elsewhere && 'elsewhere') ?? (meant && 'meant') ?? '';
      yield {
        about: service,
        field: ['spec', 'selector'],
        against: meant && { object: meant.ref, field: [...meant.template, 'metadata', 'labels'] },
        params: {
          context,
          selector: formatLabels(selector),
          meant: meant?.name ?? '',
          labels: formatLabels(meant?.labels ?? {}),
          elsewhere: elsewhere ?? '',
        },
        commands: [describe(service), kubectl('get pods --show-labels', service)],
      };
    }
  },
};
