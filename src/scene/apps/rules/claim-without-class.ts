// A claim waits, and the cluster has neither a StorageClass nor a free volume.
import { waitingClaims } from '../claims.ts';
import { describe, type Rule } from '../problem.ts';

export const claimWithoutClass: Rule = {
  name: 'claim-without-class',
  level: 'broken',
  lesson: 'volumes',
  *find(app) {
    const { catalog } = app;
    if (!catalog.knows('StorageClass') || catalog.list('StorageClass').length > 0) return;
    if (catalog.list('PersistentVolume').some(({ object }) => object.status?.phase === 'Available'))
      return;
    for (const { claim, users } of waitingClaims(app))
      yield {
        about: claim,
        affects: users,
        install: claim.object.spec?.storageClassName === undefined ? 'storage' : undefined,
        params: {
          context: claim.object.spec?.storageClassName ? 'named' : '',
          className: claim.object.spec?.storageClassName ?? '',
        },
        commands: [describe(claim), 'kubectl get storageclass'],
      };
  },
};
