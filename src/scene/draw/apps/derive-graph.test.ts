// Which connections the Apps picture draws, and which as dropped, on literals.
import { expect, it } from 'vitest';
import { withWeb } from '../../judge/diagnosis/testing/literal-cluster.ts';
import { deriveGraph } from './derive-graph.ts';

const allowing = (app: string) => ({
  ingress: [{ from: [{ podSelector: { matchLabels: { app } } }] }],
});

// No drop has been observed, as is the case after any policy has changed.
it.each([
  ['shop', ['Deployment/team/blog > Service/team/web']],
  ['blog', []],
])('with a policy that allows %s, the earlier calls that are blocked are %j', (app, expected) => {
  const cluster = withWeb().service('web').workload('blog').policy('web', allowing(app));
  const [service] = cluster.application().catalog.list('Service', 'team');
  const [pod] = cluster.application().workloads.find(({ name }) => name === 'blog')?.pods ?? [];
  const remote = `${service?.object.spec.clusterIP}:80`;
  cluster.see({ calls: [{ source: `${pod?.object.status?.podIP}:4000`, remote, target: remote }] });

  expect(Object.keys(deriveGraph(cluster.application()).dropped)).toEqual(expected);
});

it.each([
  [{}, ['Deployment/team/operator > Website/team/cats']],
  [{ verbs: ['create'] }, []],
  [{ resources: ['*'] }, []],
  [{ apiGroups: ['other.example'] }, []],
  [{ resourceNames: ['dogs'] }, []],
])('connects an operator to the custom resources that its Role names: %j', (change, expected) => {
  const rule = { apiGroups: ['example.com'], resources: ['websites'], verbs: ['get', 'list'] };
  const cluster = withWeb()
    .put('CustomResourceDefinition', 'websites.example.com', {
      spec: { names: { kind: 'Website' }, versions: [] },
    })
    .put('Website', 'cats', { apiVersion: 'example.com/v1' })
    .workload('operator', { template: { serviceAccountName: 'operator' } })
    .put('ServiceAccount', 'operator')
    .put('Role', 'operator', { rules: [{ ...rule, ...change }] })
    .put('RoleBinding', 'operator', {
      roleRef: { kind: 'Role', name: 'operator' },
      subjects: [{ kind: 'ServiceAccount', name: 'operator' }],
    });

  const wires = deriveGraph(cluster.application()).spaces.flatMap((space) => space.wires);
  expect(wires.map(({ id }) => id)).toEqual(expected);
});
