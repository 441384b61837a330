// A claim finds no volume, although there are volumes or classes.
import { defaultClassFor } from '#api/core/volume-match.ts';
import { waitingClaims } from '../claims.ts';
import { describe, type Rule } from '../problem.ts';

export const claimUnbound: Rule = {
  name: 'claim-unbound',
  level: 'broken',
  lesson: 'volumes',
  isSymptom: true,
  *find(app) {
    const { catalog } = app;
    const stored = catalog.list('StorageClass').map(({ object }) => object);
    const classes = stored.map(({ metadata }) => metadata.name);
    for (const { claim, users } of catalog.knows('StorageClass') ? waitingClaims(app) : []) {
      if (defaultClassFor(claim.object, stored) !== undefined) continue;
      const {
        storageClassName: className = '',
        resources,
        accessModes = [],
      } = claim.object.spec ?? {};
      const failure = catalog
        .warningsOf(claim)
        .find(({ reason }) => reason === 'ProvisioningFailed')?.message;
      const base = {
        about: claim,
        affects: users,
        field: ['spec', 'storageClassName'],
        commands: [describe(claim), 'kubectl get storageclass,pv'],
      };
      if (className !== '' && !classes.includes(className) && classes.length > 0)
        yield { ...base, params: { context: 'class', className, classes: classes.join(', ') } };
      else if (classes.includes(className) && failure !== undefined)
        yield { ...base, params: { context: 'failed', message: failure } };
      else if (!classes.includes(className))
        yield {
          ...base,
          field: ['spec'],
          params: {
            size: resources?.requests?.['storage'] ?? '',
            modes: accessModes.join(', '),
            className: className || '""',
          },
        };
    }
  },
};
