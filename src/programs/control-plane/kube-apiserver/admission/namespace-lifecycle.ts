// NamespaceLifecycle rejects new objects in a namespace that doesn't exist or is being deleted, and
// prevents deleting the system namespaces.
import { forbidden, namespaceTerminating, notFound } from '../status.ts';
import { keyFor } from '../storage/watch-caches.ts';
import { type AdmissionPlugin, nameForErrors } from './plugin.ts';

const immortal = new Set(['default', 'kube-system', 'kube-public']);

export const namespaceLifecycle: AdmissionPlugin = {
  name: 'NamespaceLifecycle',
  handles: (request) =>
    (request.operation === 'DELETE' && request.resource === 'namespaces' && request.group === '') ||
    (request.operation === 'CREATE' &&
      request.namespace !== '' &&
      request.resource !== 'namespaces'),
  *validateSlowly(request, { watchCaches, storage }) {
    if (request.operation === 'DELETE') {
      if (immortal.has(request.name))
        throw forbidden(request, request.name, 'this namespace may not be deleted');
      return;
    }

    // Access reviews are allowed for any namespace.
    if (request.group === 'authorization.k8s.io') return;

    const { namespace } = request;
    let found = watchCaches.get('namespaces', '', namespace);
    // The cache may not yet have a namespace that was just created.
    if (found === undefined) found = yield* storage.get(keyFor('namespaces', '', namespace));
    if (found === undefined) throw notFound({ group: '', resource: 'namespaces' }, namespace);
    if (found.metadata.deletionTimestamp !== undefined)
      throw namespaceTerminating(request, nameForErrors(request), namespace);
  },
};
