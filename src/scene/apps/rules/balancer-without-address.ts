// A Service of type LoadBalancer gets no external address.
import { givesAddresses } from '../add-ons.ts';
import type { Rule } from '../problem.ts';

export const balancerWithoutAddress: Rule = {
  name: 'balancer-without-address',
  level: 'warning',
  lesson: 'expose',
  *find(app) {
    const hasProvider = givesAddresses(app);
    for (const service of app.catalog.list('Service')) {
      const { metadata, spec, status } = service.object;
      if (spec?.type !== 'LoadBalancer' || (status?.loadBalancer?.ingress ?? []).length > 0)
        continue;
      if (hasProvider && app.since(metadata.creationTimestamp) < 90_000) continue;
      const reach = spec.externalTrafficPolicy === 'Local' ? 'local' : '';
      yield {
        about: service,
        field: ['spec', 'type'],
        install: hasProvider ? undefined : 'load-balancer',
        params: {
          context: hasProvider ? 'late' : reach,
          nodePort: spec.ports?.[0]?.nodePort ?? '',
        },
      };
    }
  },
};
