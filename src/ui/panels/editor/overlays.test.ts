import { expect, it } from 'vitest';
import { generatorFilesOf, overlaysOf } from './overlays.ts';

const files = {
  'app/base/kustomization.yaml': 'resources: [site.yaml]',
  'app/overlays/dev/kustomization.yml': 'bases:\n- ../../base/',
  'app/overlays/prod/kustomization.yaml': 'resources: [../../base, secret.yaml]',
  'app/overlays/prod-eu/kustomization.yaml': 'resources: [../prod]',
  'app/broken/kustomization.yaml': 'resources: [',
  'other/kustomization.yaml': 'resources: [base]',
};

it.each([
  ['app/base', ['app/overlays/dev', 'app/overlays/prod', 'app/overlays/prod-eu']],
  ['app/overlays/dev', []],
  ['other', []],
])('finds the overlays of %s', (base, overlays) => {
  expect(overlaysOf(base, files)).toEqual(overlays);
});

it('finds the files that the generators of an overlay and its base read', () => {
  const generated = {
    'base/kustomization.yaml': 'secretGenerator: [{files: [key=tls/tls.key]}, null]',
    'prod/kustomization.yaml': 'resources: [../base]\nconfigMapGenerator: [{envs: [.env]}]',
    'dev/kustomization.yaml': 'resources: [../base]\nsecretGenerator: [{env: dev.env}]',
  };
  expect(generatorFilesOf('prod', generated)).toEqual(['prod/.env', 'base/tls/tls.key']);
});
