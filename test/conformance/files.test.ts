// Our versions of the conformance tests for volumes: the content, mode and owner of files, and
// their updates (sig-storage).
import { beforeAll, describe, expect, it } from 'vitest';
import {
  busybox,
  checkEnd,
  ConformanceBench,
  createAll,
  type Json,
  podOf,
  shell,
} from '../testing/conformance-bench.ts';
import {
  configMap,
  secret,
  at,
  objects,
  volumeRows,
  emptyDirRows,
  downwardRows,
  combined,
  subPathRows,
} from './testing/volume-cases.ts';

for (const preset of ['default', 'conformance'] as const) {
  describe(`files in pods, ${preset}`, () => {
    const rows = [
      ...volumeRows(),
      ...emptyDirRows(),
      ...downwardRows(),
      combined,
      ...subPathRows(),
    ];
    let bench: ConformanceBench;
    beforeAll(() => {
      bench = new ConformanceBench(preset);
      bench.create(...objects);
      createAll(bench, rows);
    });
    it.each(rows)('$test', (row) => checkEnd(bench, row));

    it('EmptyDir wrapper volumes conflict with nothing, and 50 ConfigMaps do not race; a Secret of the same name elsewhere', () => {
      const many = Array.from({ length: 50 }, (_, n) => `racey-configmap-${n}`);
      bench.create(
        { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'elsewhere' } },
        {
          ...secret('secret', { 'data-1': 'other' }),
          metadata: { name: 'secret', namespace: 'elsewhere' },
        },
        ...many.map((name) => configMap(name, { 'data-1': name })),
        podOf(
          'wrappers',
          {
            c: {
              ...shell('cat /etc/secret-volume/data-1 /etc/configmap-volume/data-1'),
              volumeMounts: [
                at('s', '/etc/secret-volume', { readOnly: true }),
                at('c', '/etc/configmap-volume'),
              ],
            },
          },
          {
            volumes: [
              { name: 's', secret: { secretName: 'secret' } },
              { name: 'c', configMap: { name: 'config' } },
            ],
          },
        ),
        ...[1, 2, 3, 4, 5].map((n) =>
          podOf(
            `racey-${n}`,
            {
              c: {
                ...shell('cat /etc/config-*/data-1 | wc -l; sleep 10000'),
                volumeMounts: many.map((name, index) => at(name, `/etc/config-${index}`)),
              },
            },
            {
              terminationGracePeriodSeconds: 0,
              volumes: many.map((name) => ({
                name,
                configMap: { name, items: [{ key: 'data-1', path: 'data-1' }] },
              })),
            },
          ),
        ),
      );
      bench.phase('wrappers', 'Succeeded');
      expect(bench.logs('wrappers')).toBe('value-1value-1');
      for (const n of [1, 2, 3, 4, 5]) bench.phase(`racey-${n}`, 'Running');
    });

    it('ImageVolume: mounts an image or a subPath of it read-only; a missing image blocks the pod', () => {
      const image = 'registry.k8s.io/e2e-test-images/kitten:1.8';
      const of = (name: string, reference: string, more: Json = {}): Json =>
        podOf(
          name,
          {
            'test-container': {
              ...shell('while true; do echo test; sleep 1; done'),
              volumeMounts: [at('volume', '/volume', more)],
            },
          },
          {
            restartPolicy: 'Always',
            volumes: [{ name: 'volume', image: { reference, pullPolicy: 'Always' } }],
          },
        );
      bench.create(
        of('image-volume', image),
        of('image-below', image, { subPath: 'etc' }),
        ...(preset === 'default' ? [of('image-none', 'nonexistent')] : []),
      );
      bench.ready('image-volume');
      bench.ready('image-below');
      expect(bench.exec('image-volume', '/bin/cat', '/volume/data.json').text).toContain(
        'kitten.jpg',
      );
      expect(bench.exec('image-volume', '/bin/cat', '/volume/etc/os-release').text).toContain(
        'Alpine Linux',
      );
      expect(bench.exec('image-below', '/bin/cat', '/volume/os-release').text).toContain(
        'Alpine Linux',
      );
      expect(bench.exec('image-volume', '/bin/sh', '-c', 'echo x > /volume/x').text).toContain(
        'Read-only file system',
      );
      if (preset === 'default')
        bench.until(
          () => bench.value('pod image-none', '.status.containerStatuses[0].state.waiting.reason'),
          /ErrImagePull|ImagePullBackOff/,
        );
    });

    it('permission bits apply to every user except root', () => {
      const volumes = [
        { name: 'hidden', secret: { secretName: 'secret', defaultMode: 0o400 } },
        { name: 'open', secret: { secretName: 'secret', defaultMode: 0o444 } },
        { name: 'empty', emptyDir: {} },
        { name: 'host', hostPath: { path: '/tmp/of-root', type: 'DirectoryOrCreate' } },
      ];
      const seen = {
        ...shell('sleep 3600'),
        volumeMounts: volumes.map(({ name }) => at(name, `/${name}`)),
      };
      const as = (name: string, securityContext: Json): Json =>
        podOf(name, { c: seen }, { volumes, securityContext, terminationGracePeriodSeconds: 0 });
      bench.create(
        as('as-user', { runAsUser: 1000 }),
        as('as-group', { runAsUser: 1000, fsGroup: 2000 }),
        as('as-root', {}),
      );
      for (const name of ['as-user', 'as-group', 'as-root']) bench.ready(name);
      const say = (pod: string, script: string): string =>
        bench
          .exec(pod, 'sh', '-c', script)
          .text.replace('command terminated with exit code 1\n', '')
          .trim();
      expect(say('as-user', 'cat /hidden/data-1')).toBe('cat: /hidden/data-1: Permission denied');
      expect(say('as-user', 'wc -l < /hidden/data-1')).toContain('Permission denied');
      expect(
        say(
          'as-user',
          '[ -r /hidden/data-1 ] || echo no; [ -e /hidden/data-1 ] && cat /open/data-1',
        ),
      ).toBe('no\nvalue-1');
      expect(
        say(
          'as-user',
          'echo mine > /empty/file; cat /empty/file; echo more >> /empty/file; cat /empty/file',
        ),
      ).toBe('mine\nmine\nmore');
      expect(say('as-user', 'echo x > /host/file')).toContain('Permission denied');
      expect(say('as-user', 'touch /host/file')).toBe('touch: /host/file: Permission denied');
      expect(say('as-group', 'cat /hidden/data-1')).toBe('value-1');
      expect(say('as-root', 'cat /hidden/data-1; echo > /host/file; ls /host')).toBe('value-1file');

      // Tokens are readable by the user that the containers run as, and by the pod's group.
      const token = (pod: string): string =>
        say(pod, 'stat -L -c "%A %u %g" /var/run/secrets/kubernetes.io/serviceaccount/token');
      expect(['as-user', 'as-group', 'as-root'].map(token)).toEqual([
        '-rw------- 1000 0',
        '-rw-r----- 1000 2000',
        '-rw-r--r-- 0 0',
      ]);
      // Limits can be read even if none were set.
      expect(say('as-root', 'cat /sys/fs/cgroup/memory.max')).toBe('max');
    });

    it('changes of ConfigMaps, Secrets, labels and annotations arrive; optional ones come and go; EmptyDir is shared', () => {
      const loop = (file: string): string => `while true; do cat ${file}; echo; sleep 2; done`;
      bench.create(
        configMap('changing', { 'data-1': 'value-1' }),
        configMap('going', { 'data-1': 'value-1' }),
        configMap('binary', { text: 'text data' }, { binaryData: { 'dump.bin': '3sr+utD+/w==' } }),
        podOf(
          'updates',
          {
            changed: { ...shell(loop('/vol/data-1')), volumeMounts: [at('changing', '/vol')] },
            gone: { ...shell(loop('/vol/data-1')), volumeMounts: [at('going', '/vol')] },
            made: { ...shell(loop('/vol/data-1')), volumeMounts: [at('making', '/vol')] },
            labels: {
              ...shell(loop('/vol/labels; cat /vol/annotations')),
              volumeMounts: [at('podinfo', '/vol')],
            },
            writer: {
              ...shell('echo shared > /shared/file; sleep 3600'),
              volumeMounts: [at('empty', '/shared')],
            },
            reader: { ...shell(loop('/shared/file')), volumeMounts: [at('empty', '/shared')] },
            dump: {
              ...shell('hexdump -C /vol/dump.bin; sleep 3600'),
              image: busybox,
              volumeMounts: [at('binary', '/vol')],
            },
          },
          {
            volumes: [
              { name: 'changing', configMap: { name: 'changing' } },
              { name: 'going', configMap: { name: 'going', optional: true } },
              { name: 'making', secret: { secretName: 'making', optional: true } },
              { name: 'binary', configMap: { name: 'binary' } },
              {
                name: 'podinfo',
                downwardAPI: {
                  items: [
                    { path: 'labels', fieldRef: { fieldPath: 'metadata.labels' } },
                    { path: 'annotations', fieldRef: { fieldPath: 'metadata.annotations' } },
                  ],
                },
              },
              { name: 'empty', emptyDir: {} },
            ],
          },
          { labels: { key1: 'value1' }, annotations: { builder: 'bar' } },
        ),
      );
      bench.ready('updates');
      expect(bench.exec('updates', 'cat', '/vol/data-1').text).toContain('value-1');
      bench.kubectl('patch configmap changing -p {"data":{"data-1":"value-2"}}');
      bench.kubectl('delete configmap going');
      bench.create(secret('making', { 'data-1': 'value-3' }));
      bench.kubectl('label pod updates key3=value3');
      bench.kubectl('annotate --overwrite pod updates builder=foo');

      const says = (container: string, text: string | RegExp): void =>
        bench.until(
          () => bench.logs('updates', '-c', container, '--tail=4'),
          typeof text === 'string' ? new RegExp(text) : text,
        );
      says('changed', 'value-2');
      says('gone', "can't open|No such file");
      says('made', 'value-3');
      says('labels', 'key3="value3"');
      says('labels', 'builder="foo"');
      says('reader', 'shared');
      says('dump', /de ca fe ba d0 fe ff/);
    });
  });
}
