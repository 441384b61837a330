import { describe, expect, it } from 'vitest';
import type { ApiObject } from '#api/meta/object.ts';
import { maxRows, rowsOf } from '../../../model/closeups/annotated.ts';
import { describeField, paginate, sectionsOf } from './sections.ts';
import { withoutUsual } from '../../../model/closeups/usual-values.ts';

const pod = (spec: object) =>
  ({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a' }, spec }) as ApiObject;
const textsOf = (lines: readonly { readonly sign?: string; readonly text: string }[] = []) =>
  lines.map(({ sign, text }) => `${sign}${text}`);

describe('describeField', () => {
  it.each([
    ['spec.restartPolicy', 'field.core.v1.PodSpec.restartPolicy'],
    ['spec.initContainers.0.restartPolicy', 'field.core.v1.Container.restartPolicy'],
    ['spec.nodeSelector.restartPolicy', undefined],
    ['spec.unknown.restartPolicy', undefined],
  ])('looks %s up by its place in the schema', (path, key) => {
    expect(describeField(pod({}), path.split('.'))?.key).toBe(key);
  });

  it('says nothing about a custom resource that shares a built-in name', () => {
    expect(describeField({ apiVersion: 'example.com/v1', kind: 'Pod' }, ['spec'])).toBeUndefined();
  });
});

describe('sectionsOf', () => {
  it('puts rare settings first, and names their containers', () => {
    const sections = sectionsOf(
      undefined,
      pod({ containers: [{ name: 'app', args: ['-v'], workingDir: '/srv' }], hostPID: true }),
    );
    expect(sections.map(({ field, container }) => [field, container])).toEqual([
      ['workingDir', 'app'],
      ['hostPID', undefined],
      ['args', 'app'],
    ]);
  });

  it('keeps only what an update changed, at the left margin', () => {
    const limited = (cpu: string) =>
      pod({ containers: [{ name: 'app', resources: { limits: { cpu, memory: '1Gi' } } }] });
    const [section, ...others] = sectionsOf(limited('1'), limited('2'));
    expect(textsOf(section?.lines)).toEqual([
      'resources:',
      '  limits:',
      '-    cpu: 1',
      '+    cpu: 2',
    ]);
    expect(others).toEqual([]);
  });

  it.each(['data', 'stringData'])('masks the %s of a Secret', (field) => {
    const secret = {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: 'a' },
      [field]: { word: 'hunter2' },
    };
    expect(textsOf(sectionsOf(undefined, secret)[0]?.lines)).toEqual([
      `${field}:`,
      '  word: ••••••',
    ]);
  });
});

it('drops what every pod gets, but not what makes a sidecar', () => {
  const own = {
    initContainers: [{ restartPolicy: 'Always' }],
    containers: [{ name: 'app' }],
    terminationGracePeriodSeconds: 5,
  };
  const usual = {
    restartPolicy: 'Always',
    dnsPolicy: 'ClusterFirst',
    volumes: [{ name: 'kube-api-access-x2k9q' }],
    tolerations: [{ key: 'node.kubernetes.io/not-ready', tolerationSeconds: 300 }],
  };
  expect(withoutUsual({ ...own, ...usual })).toEqual(own);
});

it('cuts a long setting to one close-up, and shows a short one below its parents', () => {
  const env = Array.from({ length: 30 }, (_, at) => ({ name: `V${at}`, value: 'x' }));
  const [first, second] = paginate(
    sectionsOf(undefined, pod({ containers: [{ name: 'app', env, args: ['-v'] }] })),
  );
  expect(rowsOf(first?.lines ?? [])).toBe(maxRows);
  expect((first?.lines.length ?? 0) + (first?.more ?? 0)).toBe(61);
  expect(textsOf(second?.lines)).toEqual([
    'spec:',
    '  containers:',
    '    - name: app',
    '      args: [-v]',
  ]);
});
