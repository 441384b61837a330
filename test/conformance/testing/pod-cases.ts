// The test cases for pods.test.ts: pods that run once, and the output that each must print.
import {
  busybox,
  type Json,
  podOf,
  type RunToEnd,
  shell,
} from '../../testing/conformance-bench.ts';

export const field = (name: string, fieldPath: string): Json => ({
  name,
  valueFrom: { fieldRef: { apiVersion: 'v1', fieldPath } },
});
const resource = (name: string, what: string): Json => ({
  name,
  valueFrom: { resourceFieldRef: { resource: what } },
});
export const objects: readonly Json[] = [
  {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'env-config' },
    data: { 'data-1': 'value-1', data_2: 'value-2' },
  },
  {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: 'env-secret' },
    stringData: { 'data-1': 'value-1', data_2: 'value-2' },
  },
  {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'fooservice' },
    spec: { ports: [{ port: 8765, targetPort: 8080 }], selector: { name: 'nobody' } },
  },
];

export function environmentRows(): RunToEnd[] {
  const printed = (
    name: string,
    test: string,
    env: readonly Json[],
    says: readonly (string | RegExp)[],
    more: Json = {},
  ): RunToEnd => ({
    test,
    pod: podOf(name, { test: { ...shell('env'), env, ...more } }),
    says,
  });
  const limits = {
    resources: {
      requests: { cpu: '250m', memory: '32Mi' },
      limits: { cpu: '1250m', memory: '64Mi' },
    },
  };
  const rows = [
    printed(
      'downward-meta',
      'Downward API should provide pod name, namespace and IP address as env vars',
      [
        field('POD_NAME', 'metadata.name'),
        field('POD_NAMESPACE', 'metadata.namespace'),
        field('POD_IP', 'status.podIP'),
      ],
      ['POD_NAME=downward-meta', 'POD_NAMESPACE=default', /POD_IP=(\d+\.){3}\d+/],
    ),
    printed(
      'downward-host',
      'Downward API should provide host IP as an env var',
      [field('HOST_IP', 'status.hostIP')],
      [/HOST_IP=(\d+\.){3}\d+/],
    ),
    printed(
      'downward-uid',
      'Downward API should provide pod UID as env vars',
      [field('POD_UID', 'metadata.uid')],
      [/POD_UID=[a-z0-9]{8}-[a-z0-9]{4}-[a-z0-9]{4}-[a-z0-9]{4}-[a-z0-9]{12}/],
    ),
    printed(
      'downward-limits',
      "Downward API should provide container's limits.cpu/memory and requests.cpu/memory as env vars",
      [
        resource('CPU_LIMIT', 'limits.cpu'),
        resource('MEMORY_LIMIT', 'limits.memory'),
        resource('CPU_REQUEST', 'requests.cpu'),
        resource('MEMORY_REQUEST', 'requests.memory'),
      ],
      ['CPU_LIMIT=2\n', 'MEMORY_LIMIT=67108864\n', 'CPU_REQUEST=1\n', 'MEMORY_REQUEST=33554432\n'],
      limits,
    ),
    printed(
      'downward-node',
      'Downward API should provide default limits.cpu/memory from node allocatable',
      [resource('CPU_LIMIT', 'limits.cpu'), resource('MEMORY_LIMIT', 'limits.memory')],
      [/CPU_LIMIT=[1-9]/, /MEMORY_LIMIT=[1-9]/],
    ),
    printed(
      'services',
      'Pods should contain environment variables for services',
      [],
      [
        'FOOSERVICE_SERVICE_HOST=',
        'FOOSERVICE_SERVICE_PORT=8765',
        'FOOSERVICE_PORT=tcp://',
        'FOOSERVICE_PORT_8765_TCP_PORT=8765',
        'FOOSERVICE_PORT_8765_TCP_PROTO=tcp',
        'FOOSERVICE_PORT_8765_TCP=',
        'FOOSERVICE_PORT_8765_TCP_ADDR=',
      ],
    ),
    printed(
      'composed',
      'Variable Expansion should allow composing env vars into new env vars',
      [
        { name: 'FOO', value: 'foo-value' },
        { name: 'BAR', value: 'bar-value' },
        { name: 'FOOBAR', value: '$(FOO);;$(BAR)' },
      ],
      ['FOO=foo-value', 'BAR=bar-value', 'FOOBAR=foo-value;;bar-value'],
    ),
  ];

  for (const [title, id, key, from] of [
    ['ConfigMap', 'config', 'configMapKeyRef', 'configMapRef'],
    ['Secrets', 'secret', 'secretKeyRef', 'secretRef'],
  ] as const) {
    rows.push(
      printed(
        `${id}-key`,
        `${title} should be consumable via environment variable`,
        [{ name: 'DATA_1', valueFrom: { [key]: { name: `env-${id}`, key: 'data-1' } } }],
        ['DATA_1=value-1'],
      ),
    );
    rows.push(
      printed(
        `${id}-from`,
        `${title} should be consumable via the environment / variable names with various prefixes`,
        [],
        [
          'data-1=value-1',
          'data_2=value-2',
          'p-data-1=value-1',
          'p-data_2=value-2',
          '#data_2=value-2',
        ],
        {
          envFrom: [
            { [from]: { name: `env-${id}` } },
            { prefix: 'p-', [from]: { name: `env-${id}` } },
            { prefix: '#', [from]: { name: `env-${id}` } },
          ],
        },
      ),
    );
  }

  return rows;
}

export const once: readonly RunToEnd[] = [
  {
    test: 'Containers should use the image defaults if command and args are blank',
    pod: podOf('ep-default', { test: { args: ['entrypoint-tester'] } }),
    says: ['[/agnhost entrypoint-tester]'],
  },
  {
    test: "Containers should be able to override the image's default arguments (container cmd)",
    pod: podOf('ep-args', { test: { args: ['entrypoint-tester', 'override', 'arguments'] } }),
    says: ['[/agnhost entrypoint-tester override arguments]'],
  },
  {
    test: "Containers should be able to override the image's default command (container entrypoint)",
    pod: podOf('ep-command', { test: { command: ['/agnhost-2', 'entrypoint-tester'] } }),
    says: ['[/agnhost-2 entrypoint-tester]'],
  },
  {
    test: "Containers should be able to override the image's default command and arguments",
    pod: podOf('ep-both', {
      test: { command: ['/agnhost-2'], args: ['entrypoint-tester', 'override', 'arguments'] },
    }),
    says: ['[/agnhost-2 entrypoint-tester override arguments]'],
  },
  {
    test: "Variable Expansion should allow substituting values in a container's command",
    pod: podOf('expand-command', {
      test: {
        image: busybox,
        command: ['sh', '-c', 'TEST_VAR=wrong echo "$(TEST_VAR)"'],
        env: [{ name: 'TEST_VAR', value: 'test-value' }],
      },
    }),
    says: ['test-value'],
  },
  {
    test: "Variable Expansion should allow substituting values in a container's args",
    pod: podOf('expand-args', {
      test: {
        image: busybox,
        command: ['sh', '-c'],
        args: ['TEST_VAR=wrong echo "$(TEST_VAR)"'],
        env: [{ name: 'TEST_VAR', value: 'test-value' }],
      },
    }),
    says: ['test-value'],
  },
  {
    test: 'Variable Expansion should allow substituting values in a volume subpath',
    pod: podOf(
      'expand-subpath',
      {
        test: {
          ...shell('test -d /testcontainer/expand-subpath; echo $?'),
          env: [field('POD_NAME', 'metadata.name')],
          volumeMounts: [
            { name: 'w', mountPath: '/logscontainer', subPathExpr: '$(POD_NAME)' },
            { name: 'w', mountPath: '/testcontainer' },
          ],
        },
      },
      { volumes: [{ name: 'w', emptyDir: {} }] },
    ),
    says: ['0'],
  },
  {
    test: 'Kubelet when scheduling a busybox command in a pod should print the output to logs',
    pod: podOf('hello', { test: shell("echo 'Hello World' ; sleep 1") }),
    says: ['Hello World\n'],
  },
  {
    test: 'Kubelet when scheduling a read only busybox container should not write to root filesystem',
    pod: podOf('read-only', {
      test: {
        image: busybox,
        command: ['/bin/sh', '-c', 'echo test > /file; sleep 1'],
        securityContext: { readOnlyRootFilesystem: true },
      },
    }),
    says: ["/bin/sh: can't create /file: Read-only file system\n"],
  },
  {
    test: 'Kubelet when scheduling an agnhost Pod with hostAliases should write entries to /etc/hosts',
    pod: podOf(
      'aliases',
      { test: { args: ['etc-hosts'] } },
      { hostAliases: [{ ip: '123.45.67.89', hostnames: ['foo', 'bar'] }] },
    ),
    says: ['# Entries added by HostAliases.\n123.45.67.89\tfoo\tbar\n'],
  },
  {
    test: 'Security Context should run the container with uid 65534',
    pod: podOf('user', {
      test: {
        ...shell('test $(id -u) -eq 65534 && echo same'),
        securityContext: { runAsUser: 65534 },
      },
    }),
    says: ['same'],
  },
  {
    test: 'Security Context should support pod.Spec.SecurityContext.RunAsUser And RunAsGroup',
    pod: podOf(
      'user-pod',
      { test: shell('id') },
      { securityContext: { runAsUser: 1001, runAsGroup: 2002 } },
    ),
    says: ['uid=1001', 'gid=2002'],
  },
  {
    test: 'Security Context should support container.SecurityContext.RunAsUser And RunAsGroup',
    pod: podOf(
      'user-container',
      { test: { ...shell('id'), securityContext: { runAsUser: 1001, runAsGroup: 2002 } } },
      { securityContext: { runAsUser: 1 } },
    ),
    says: ['uid=1001', 'gid=2002'],
  },
  {
    test: 'Security Context should run the container with writable rootfs when readOnlyRootFilesystem=false',
    pod: podOf('writable', {
      test: { ...shell('touch checkfile'), securityContext: { readOnlyRootFilesystem: false } },
    }),
    says: [],
  },
  {
    test: 'Security Context should run the container as unprivileged when false',
    pod: podOf('unprivileged', {
      test: {
        ...shell('ip link add dummy0 type dummy || true'),
        securityContext: { privileged: false },
      },
    }),
    says: ['ip: RTNETLINK answers: Operation not permitted'],
  },
  {
    test: 'Security Context should not allow privilege escalation when false',
    pod: podOf('nonewprivs', {
      test: {
        image: 'registry.k8s.io/e2e-test-images/nonewprivs:1.3',
        securityContext: { allowPrivilegeEscalation: false, runAsUser: 1000 },
      },
    }),
    says: ['Effective uid: 1000'],
  },
  {
    test: 'Sysctls should support sysctls',
    pod: podOf(
      'sysctl',
      { test: { image: busybox, command: ['/bin/sysctl', 'kernel.shm_rmid_forced'] } },
      { securityContext: { sysctls: [{ name: 'kernel.shm_rmid_forced', value: '1' }] } },
    ),
    says: ['kernel.shm_rmid_forced = 1'],
  },
  {
    test: 'InitContainer should invoke init containers on a RestartNever pod',
    pod: podOf(
      'init-never',
      { run: { ...shell('true') } },
      {
        initContainers: [
          { name: 'init1', image: busybox, command: ['/bin/true'] },
          { name: 'init2', image: busybox, command: ['/bin/true'] },
        ],
      },
    ),
    says: [],
  },
  {
    test: 'InitContainer should not start app containers and fail the pod if init containers fail on a RestartNever pod',
    pod: podOf(
      'init-fails',
      { run: { ...shell('echo started') } },
      {
        initContainers: [
          { name: 'init1', image: busybox, command: ['/bin/true'] },
          { name: 'init2', image: busybox, command: ['/bin/false'] },
        ],
      },
    ),
    phase: 'Failed',
    says: [/^((?!started\n).)*$/s],
  },
];

export const messages: readonly (readonly [
  test: string,
  name: string,
  container: Json,
  message: string,
])[] = [
  [
    'from file when pod succeeds',
    'says-file',
    {
      ...shell('/bin/echo -n OK > /dev/termination-log'),
      terminationMessagePolicy: 'FallbackToLogsOnError',
    },
    'OK',
  ],
  [
    'as empty when pod succeeds',
    'says-nothing',
    { ...shell('/bin/echo -n DONE; /bin/true'), terminationMessagePolicy: 'FallbackToLogsOnError' },
    '',
  ],
  [
    'from log output',
    'says-log',
    {
      ...shell('/bin/echo -n DONE; /bin/false'),
      terminationMessagePolicy: 'FallbackToLogsOnError',
    },
    'DONE',
  ],
  [
    'if set, as a non-root user, at a non-default path',
    'says-path',
    {
      ...shell('/bin/echo -n DONE > /dev/termination-custom-log'),
      terminationMessagePath: '/dev/termination-custom-log',
      securityContext: { runAsUser: 10000 },
    },
    'DONE',
  ],
];
