// Our versions of the conformance tests for discovery (sig-api-machinery).
import { beforeAll, describe, expect, it } from 'vitest';
import type { Body } from '../testing/api-test-client.ts';
import { ConformanceBench } from '../testing/conformance-bench.ts';
import { anything, define, definitions } from './testing/definitions.ts';

let bench: ConformanceBench;
beforeAll(() => {
  bench = new ConformanceBench('conformance');
});

const ok: ConformanceBench['ok'] = (...question) => bench.ok(...question);

describe('discovery', () => {
  const accept = { accept: 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList' };
  const offered = (path: string): readonly string[] =>
    ok('GET', path, undefined, accept).items.flatMap((group: Body) =>
      group.versions.flatMap((version: Body) =>
        version.resources.map(
          (each: Body) => `${group.metadata?.name ?? ''}/${version.version}/${each.resource}`,
        ),
      ),
    );
  it('every group has its versions, its preferred one, and its resources; aggregated too; custom ones within seconds', () => {
    const groups = ok('GET', '/apis').groups;
    for (const group of groups) {
      const own = ok('GET', `/apis/${group.name}`);
      expect(own).toMatchObject({
        kind: 'APIGroup',
        name: group.name,
        preferredVersion: group.preferredVersion,
        versions: group.versions,
      });
      expect(group.versions.map((each: Body) => each.groupVersion)).toContain(
        group.preferredVersion.groupVersion,
      );
      for (const { groupVersion } of group.versions)
        expect(ok('GET', `/apis/${groupVersion}`)).toMatchObject({
          kind: 'APIResourceList',
          groupVersion,
        });
    }

    const named = (list: string): readonly string[] =>
      ok('GET', list).resources.map((each: Body) => each.name);
    expect(named('/apis/apiextensions.k8s.io/v1')).toEqual(
      expect.arrayContaining(['customresourcedefinitions', 'customresourcedefinitions/status']),
    );
    expect(named('/apis/admissionregistration.k8s.io/v1')).toEqual(
      expect.arrayContaining([
        'mutatingwebhookconfigurations',
        'validatingwebhookconfigurations',
        'validatingadmissionpolicies',
        'validatingadmissionpolicies/status',
        'mutatingadmissionpolicies',
      ]),
    );
    expect(offered('/api')).toContain('/v1/namespaces');
    expect(offered('/apis')).toEqual(
      expect.arrayContaining([
        'apps/v1/deployments',
        'autoscaling/v1/horizontalpodautoscalers',
        'autoscaling/v2/horizontalpodautoscalers',
        'authentication.k8s.io/v1/tokenreviews',
        'authorization.k8s.io/v1/selfsubjectaccessreviews',
        'events.k8s.io/v1/events',
        'storage.k8s.io/v1/csinodes',
        'apiregistration.k8s.io/v1/apiservices',
      ]),
    );

    const { name } = define(bench, 'group7xq.example.com', 'testcrds', anything, {
      scope: 'Namespaced',
    });
    bench.until(
      () =>
        offered('/apis')
          .filter((each) => each.startsWith('group7xq'))
          .join(),
      'group7xq.example.com/v1/testcrds',
      30_000,
    );
    ok('DELETE', `${definitions}/${name}`);
    expect(ok('GET', '/version')).toMatchObject({ major: '1', minor: '36' });
  });
});
