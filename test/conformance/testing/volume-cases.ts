// The test cases for files.test.ts: pods that inspect their volumes, and the output that each must
// print.
import {
  type Json,
  mounttest,
  podOf,
  type RunToEnd,
  shell,
} from '../../testing/conformance-bench.ts';

export const configMap = (name: string, data: Json, more: Json = {}): Json => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name },
  data,
  ...more,
});
export const secret = (name: string, stringData: Json): Json => ({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name },
  stringData,
});
export const at = (name: string, mountPath: string, more: Json = {}): Json => ({
  name,
  mountPath,
  ...more,
});

const data = { 'data-1': 'value-1', 'data-2': 'value-2', 'data-3': 'value-3' };
export const objects = [configMap('config', data), secret('secret', data)];
const nonRoot = { securityContext: { runAsUser: 1000, fsGroup: 1001 } };

/** ConfigMaps, Secrets and their projections get the same tests. */
const sources: readonly (readonly [title: string, id: string, volume: (more: Json) => Json])[] = [
  ['ConfigMap', 'cm', (more) => ({ configMap: { name: 'config', ...more } })],
  ['Secrets', 'sec', (more) => ({ secret: { secretName: 'secret', ...more } })],
  [
    'Projected configMap',
    'pcm',
    ({ items, defaultMode }) => ({
      projected: {
        ...(defaultMode === undefined ? {} : { defaultMode }),
        sources: [{ configMap: { name: 'config', ...(items === undefined ? {} : { items }) } }],
      },
    }),
  ],
  [
    'Projected secret',
    'psec',
    ({ items, defaultMode }) => ({
      projected: {
        ...(defaultMode === undefined ? {} : { defaultMode }),
        sources: [{ secret: { name: 'secret', ...(items === undefined ? {} : { items }) } }],
      },
    }),
  ],
];

export function volumeRows(): RunToEnd[] {
  const rows: RunToEnd[] = [];
  for (const [title, id, volume] of sources) {
    const row = (
      suffix: string,
      test: string,
      source: Json,
      file: string,
      says: readonly string[],
      more: Json = {},
    ): void => {
      rows.push({
        test: `${title} ${test}`,
        pod: podOf(
          `${id}-${suffix}`,
          {
            test: {
              ...mounttest(`--file_content=/etc/vol/${file}`, `--file_mode=/etc/vol/${file}`),
              volumeMounts: [at('v', '/etc/vol', { readOnly: true })],
            },
          },
          { ...more, volumes: [{ name: 'v', ...volume(source) }] },
        ),
        says: says.map((output) => output.replace('FILE', `/etc/vol/${file}`)),
      });
    };

    row('plain', 'should be consumable from pods in volume', {}, 'data-1', [
      'content of file "FILE": value-1',
      'mode of file "FILE": -rw-r--r--',
    ]);
    row(
      'mode',
      'should be consumable from pods in volume with defaultMode set',
      { defaultMode: 0o400 },
      'data-1',
      ['mode of file "FILE": -r--------'],
    );
    row(
      'map',
      'should be consumable from pods in volume with mappings',
      { items: [{ key: 'data-2', path: 'path/to/data-2' }] },
      'path/to/data-2',
      ['content of file "FILE": value-2'],
    );
    row(
      'item',
      'should be consumable from pods in volume with mappings and Item mode set',
      { items: [{ key: 'data-2', path: 'path/to/data-2', mode: 0o400 }] },
      'path/to/data-2',
      ['content of file "FILE": value-2', 'mode of file "FILE": -r--------'],
    );
    row(
      'user',
      'should be consumable from pods in volume as non-root',
      {},
      'data-1',
      ['content of file "FILE": value-1'],
      {
        securityContext: { runAsUser: 1000 },
      },
    );
    row(
      'group',
      'should be consumable from pods in volume as non-root with defaultMode and fsGroup set',
      { defaultMode: 0o440 },
      'data-1',
      ['mode of file "FILE": -r--r-----', 'value-1'],
      nonRoot,
    );
    rows.push({
      test: `${title} should be consumable in multiple volumes in the same pod`,
      pod: podOf(
        `${id}-two`,
        {
          test: {
            ...mounttest('--file_content=/etc/one/data-1'),
            volumeMounts: [
              at('one', '/etc/one', { readOnly: true }),
              at('two', '/etc/two', { readOnly: true }),
            ],
          },
        },
        {
          volumes: [
            { name: 'one', ...volume({}) },
            { name: 'two', ...volume({}) },
          ],
        },
      ),
      says: ['content of file "/etc/one/data-1": value-1'],
    });
  }

  return rows;
}

export function emptyDirRows(): RunToEnd[] {
  const rows: RunToEnd[] = [];
  for (const medium of ['', 'Memory']) {
    const id = medium === '' ? 'default' : 'tmpfs';
    const volumes = [{ name: 'v', emptyDir: medium === '' ? {} : { medium } }];
    const volumeMounts = [at('v', '/test-volume')];
    rows.push({
      test: `EmptyDir volumes volume on ${id} medium should have the correct mode`,
      pod: podOf(
        `empty-mode-${id}`,
        {
          test: {
            ...mounttest('--fs_type=/test-volume', '--file_perm=/test-volume'),
            volumeMounts,
          },
        },
        { volumes },
      ),
      says: [
        'perms of file "/test-volume": -rwxrwxrwx',
        ...(medium === '' ? [] : ['mount type of "/test-volume": tmpfs']),
      ],
    });

    for (const mode of ['0644', '0666', '0777']) {
      const text = { '0644': '-rw-r--r--', '0666': '-rw-rw-rw-', '0777': '-rwxrwxrwx' }[
        mode
      ] as string;

      for (const user of [0, 1001]) {
        rows.push({
          test: `EmptyDir volumes should support (${user === 0 ? 'root' : 'non-root'},${mode},${id})`,
          pod: podOf(
            `empty-${user}-${mode}-${id}`,
            {
              test: {
                ...mounttest(
                  '--fs_type=/test-volume',
                  `--new_file_${mode}=/test-volume/test-file`,
                  '--file_perm=/test-volume/test-file',
                  '--file_owner=/test-volume/test-file',
                ),
                volumeMounts,
                ...(user === 0 ? {} : { securityContext: { runAsUser: user } }),
              },
            },
            { volumes },
          ),
          says: [
            `perms of file "/test-volume/test-file": ${text}`,
            'content of file "/test-volume/test-file": mount-tester new file',
            `owner UID of "/test-volume/test-file": ${user}`,
            ...(medium === '' ? [] : ['mount type of "/test-volume": tmpfs']),
          ],
        });
      }
    }
  }

  return rows;
}

export function downwardRows(): RunToEnd[] {
  const rows: RunToEnd[] = [];
  const limits = {
    resources: {
      requests: { cpu: '250m', memory: '32Mi' },
      limits: { cpu: '1250m', memory: '64Mi' },
    },
  };

  for (const kind of ['downwardAPI', 'projected'] as const) {
    const id = kind === 'projected' ? 'pda' : 'da';
    const volume = (items: readonly Json[], defaultMode?: number): Json =>
      kind === 'projected'
        ? {
            projected: {
              ...(defaultMode === undefined ? {} : { defaultMode }),
              sources: [{ downwardAPI: { items } }],
            },
          }
        : { downwardAPI: { items, ...(defaultMode === undefined ? {} : { defaultMode }) } };

    const row = (
      suffix: string,
      test: string,
      item: Json,
      says: readonly (string | RegExp)[],
      resources: Json,
      defaultMode?: number,
    ): void => {
      rows.push({
        test: `${kind} ${test}`,
        pod: podOf(
          `${id}-${suffix}`,
          {
            client: {
              ...mounttest('--file_content=/etc/podinfo/file', '--file_mode=/etc/podinfo/file'),
              ...resources,
              volumeMounts: [at('podinfo', '/etc/podinfo')],
            },
          },
          { volumes: [{ name: 'podinfo', ...volume([{ path: 'file', ...item }], defaultMode) }] },
        ),
        says,
      });
    };

    const field = { fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.name' } };
    const resource = (name: string): Json => ({
      resourceFieldRef: { containerName: 'client', resource: name },
    });
    row(
      'name',
      'should provide podname only',
      field,
      [`content of file "/etc/podinfo/file": ${id}-name\n`],
      {},
    );
    row(
      'default-mode',
      'should set DefaultMode on files',
      field,
      ['mode of file "/etc/podinfo/file": -r--------'],
      {},
      0o400,
    );
    row(
      'item-mode',
      'should set mode on item file',
      { ...field, mode: 0o400 },
      ['mode of file "/etc/podinfo/file": -r--------'],
      {},
    );
    row(
      'cpu-limit',
      "should provide container's cpu limit",
      resource('limits.cpu'),
      ['content of file "/etc/podinfo/file": 2\n'],
      limits,
    );
    row(
      'cpu-request',
      "should provide container's cpu request",
      resource('requests.cpu'),
      ['content of file "/etc/podinfo/file": 1\n'],
      limits,
    );
    row(
      'memory-limit',
      "should provide container's memory limit",
      resource('limits.memory'),
      ['content of file "/etc/podinfo/file": 67108864\n'],
      limits,
    );
    row(
      'memory-request',
      "should provide container's memory request",
      resource('requests.memory'),
      ['content of file "/etc/podinfo/file": 33554432\n'],
      limits,
    );
    row(
      'node-cpu',
      'should provide node allocatable (cpu) as default cpu limit if the limit is not set',
      resource('limits.cpu'),
      [/content of file "\/etc\/podinfo\/file": [1-9]/],
      {},
    );
    row(
      'node-memory',
      'should provide node allocatable (memory) as default memory limit if the limit is not set',
      resource('limits.memory'),
      [/content of file "\/etc\/podinfo\/file": [1-9]/],
      {},
    );
  }

  return rows;
}

export const combined: RunToEnd = {
  test: 'Projected combined should project all components that make up the projection API',
  pod: podOf(
    'combined',
    {
      test: {
        ...shell('cat /all/podname && cat /all/secret-data && cat /all/configmap-data'),
        volumeMounts: [at('all', '/all')],
      },
    },
    {
      volumes: [
        {
          name: 'all',
          projected: {
            sources: [
              {
                downwardAPI: {
                  items: [{ path: 'podname', fieldRef: { fieldPath: 'metadata.name' } }],
                },
              },
              { secret: { name: 'secret', items: [{ key: 'data-1', path: 'secret-data' }] } },
              { configMap: { name: 'config', items: [{ key: 'data-2', path: 'configmap-data' }] } },
            ],
          },
        },
      ],
    },
  ),
  says: ['combined', 'value-1', 'value-2'],
};

export function subPathRows(): RunToEnd[] {
  const volumes: Readonly<Record<string, Json>> = {
    configmap: { configMap: { name: 'config' } },
    secret: { secret: { secretName: 'secret' } },
    downward: {
      downwardAPI: { items: [{ path: 'data-1', fieldRef: { fieldPath: 'metadata.name' } }] },
    },
    projected: { projected: { sources: [{ configMap: { name: 'config' } }] } },
  };
  const rows = Object.entries(volumes).map(([kind, volume]): RunToEnd => ({
    test: `Subpath Atomic writer volumes should support subpaths with ${kind} pod`,
    pod: podOf(
      `sub-${kind}`,
      {
        test: {
          ...mounttest('--file_content_in_loop=/test-volume', '--retry_time=4'),
          volumeMounts: [at('v', '/test-volume', { subPath: 'data-1' })],
        },
      },
      { volumes: [{ name: 'v', ...volume }] },
    ),
    says: [`content of file "/test-volume": ${kind === 'downward' ? 'sub-downward' : 'value-1'}`],
  }));
  rows.push({
    test: 'Subpath Atomic writer volumes should support subpaths with configmap pod with mountPath of existing file',
    pod: podOf(
      'sub-existing',
      {
        test: {
          ...mounttest('--file_content_in_loop=/etc/resolv.conf', '--retry_time=4'),
          volumeMounts: [at('v', '/etc/resolv.conf', { subPath: 'data-1' })],
        },
      },
      { volumes: [{ name: 'v', configMap: { name: 'config' } }] },
    ),
    says: ['content of file "/etc/resolv.conf": value-1'],
  });

  return rows;
}
