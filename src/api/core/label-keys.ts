// matchLabelKeys and mismatchLabelKeys. When a pod is created, its own values for these labels are
// added to its selectors.
import type { PodAffinity, Pod } from '../generated/core-v1.ts';
import type { LabelSelector } from '../generated/meta-v1.ts';
import { mapField, mapSame } from '../kind.ts';

interface Term {
  readonly labelSelector?: LabelSelector;
  readonly matchLabelKeys?: readonly string[];
  readonly mismatchLabelKeys?: readonly string[];
}

export function withOwnLabels(pod: Pod): Pod {
  const { labels = {} } = pod.metadata;
  const conditions = (
    keys: readonly string[] | undefined,
    operator: 'In' | 'NotIn',
  ): NonNullable<LabelSelector['matchExpressions']> =>
    (keys ?? []).flatMap((key) =>
      labels[key] === undefined ? [] : [{ key, operator, values: [labels[key]] }],
    );

  const extend = <T extends Term>(term: T): T => {
    const own = [
      ...conditions(term.matchLabelKeys, 'In'),
      ...conditions(term.mismatchLabelKeys, 'NotIn'),
    ];

    return own.length === 0
      ? term
      : mapField(term, 'labelSelector', (selector) => ({
          ...selector,
          matchExpressions: [...(selector.matchExpressions ?? []), ...own],
        }));
  };

  const extendAll = (affinity: PodAffinity): PodAffinity => {
    const required = mapField(affinity, 'requiredDuringSchedulingIgnoredDuringExecution', (terms) =>
      mapSame(terms, extend),
    );

    return mapField(required, 'preferredDuringSchedulingIgnoredDuringExecution', (terms) =>
      mapSame(terms, (each) => mapField(each, 'podAffinityTerm', extend)),
    );
  };

  return mapField(pod, 'spec', (spec) => {
    const spread = mapField(spec, 'topologySpreadConstraints', (constraints) =>
      mapSame(constraints, extend),
    );

    return mapField(spread, 'affinity', (affinity) =>
      mapField(mapField(affinity, 'podAffinity', extendAll), 'podAntiAffinity', extendAll),
    );
  });
}
