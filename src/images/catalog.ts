// The images of the cluster's components and of Kubernetes' tests, with their entry points and
// sizes. `cluster/` preloads some of them on the nodes. `known/` describes other public images.
import { localhostPairFiles } from './localhost-pair.ts';

const agnhostAccounts = {
  '/etc/passwd':
    'root:x:0:0:root:/root:/bin/sh\nuser-defined-in-image:x:1000:1000::/home/user-defined-in-image:/bin/sh\n',
  '/etc/group':
    'root:x:0:\nuser-defined-in-image:x:1000:\ngroup-defined-in-image:x:50000:user-defined-in-image\n',
};

export interface CatalogImage {
  /** `docker.io/library/nginx` */
  readonly repository: string;
  /** The tags that a node may have preloaded, newest last. The registry serves any tag. */
  readonly tags: readonly string[];
  readonly program: string;
  /** Simulated programs, keyed by their name in the image. */
  readonly programs?: Readonly<Record<string, string>>;
  readonly args?: readonly string[];
  /**
   * No entry point, only a command (CMD): a pod's args replace the program instead of following it.
   */
  readonly commandOnly?: boolean;
  /** The image has no shell or tools, only its program. */
  readonly isDistroless?: true;
  readonly env?: (tag: string) => Readonly<Record<string, string>>;
  readonly user?: string;
  /** Files in the image: path -> text. */
  readonly files?: Readonly<Record<string, string>>;
  readonly sizeBytes: number;
}

const megabyte = 1_000_000;

function minors(major: number, from: number, to: number): string[] {
  return Array.from({ length: to - from + 1 }, (_, at) => `${major}.${from + at}`);
}

function image(
  repository: string,
  program: string,
  sizeMegabytes: number,
  tags: readonly string[],
  more: Partial<CatalogImage> = {},
): CatalogImage {
  return { repository, program, tags, sizeBytes: Math.round(sizeMegabytes * megabyte), ...more };
}

/** The etcd versions of Kubernetes releases since 1.20, newest last. */
const etcdTags = [
  '3.4.13',
  '3.5.0',
  '3.5.1',
  '3.5.3',
  '3.5.4',
  '3.5.6',
  '3.5.7',
  '3.5.9',
  '3.5.10',
  '3.5.12',
  '3.5.15',
  '3.5.16',
  '3.5.21',
  '3.5.24',
  '3.6.4',
  '3.6.5',
  '3.6.6',
  '3.6.8',
].map((version) => `${version}-0`);

export const kubernetesVersion = 'v1.36.2';
export const pauseImage = 'registry.k8s.io/pause:3.10.1';
export const etcdImage = 'registry.k8s.io/etcd:3.6.8-0';
export const corednsImage = 'registry.k8s.io/coredns/coredns:v1.14.1';
export const calicoVersion = 'v3.31.3';

/** Prefix of the images that Kubernetes' own tests run (test/utils/image/manifest.go). */
export const testImagePrefix = 'registry.k8s.io/e2e-test-images/';

const pageFiles = (picture: string): Readonly<Record<string, string>> => ({
  '/data.json': `{\n  "image": "${picture}"\n}\n`,
  [`/${picture}`]: picture,
  '/etc/os-release':
    'NAME="Alpine Linux"\nID=alpine\nVERSION_ID=3.12.0\nPRETTY_NAME="Alpine Linux v3.12"\n',
});

function testImages(): readonly CatalogImage[] {
  const test = (
    name: string,
    program: string,
    sizeMegabytes: number,
    tags: readonly string[],
    more: Partial<CatalogImage> = {},
  ): CatalogImage => image(testImagePrefix + name, program, sizeMegabytes, tags, more);

  return [
    test('agnhost', 'agnhost', 50, minors(2, 20, 80), {
      args: ['pause'],
      files: { ...localhostPairFiles(), ...agnhostAccounts },
    }),
    test('busybox', 'sh', 2.2, ['1.29-1', '1.29-2', '1.29-4', '1.36.1-1', '1.37.0-1'], {
      commandOnly: true,
    }),
    test('glibc-dns-testing', 'sh', 60, ['2.0.0'], { commandOnly: true }),
    test('httpd', 'httpd', 58, [
      '2.4.38-1',
      '2.4.38-2',
      '2.4.38-4',
      '2.4.39-1',
      '2.4.39-2',
      '2.4.39-4',
      '2.4.54-1',
    ]),
    test('ipc-utils', 'sh', 3, ['1.2', '1.3', '1.4'], { commandOnly: true }),
    test('jessie-dnsutils', 'sh', 110, ['1.4', '1.5', '1.7', '1.8'], { commandOnly: true }),
    test('kitten', 'update-demo', 30, ['1.4', '1.5', '1.7', '1.8'], {
      args: ['kitten.jpg'],
      files: pageFiles('kitten.jpg'),
    }),
    test('nautilus', 'update-demo', 30, ['1.4', '1.5', '1.7', '1.8'], {
      args: ['nautilus.jpg'],
      files: pageFiles('nautilus.jpg'),
    }),
    test('nginx', 'nginx', 7, ['1.14-1', '1.14-2', '1.14-4', '1.15-1', '1.15-2', '1.15-4'], {
      env: (tag) => ({ NGINX_VERSION: tag.startsWith('1.15') ? '1.15.12' : '1.14.2' }),
    }),
    test('nonewprivs', 'agnhost', 2, ['1.3', '1.4'], { args: ['nonewprivs'] }),
    test('nonroot', 'agnhost', 2, ['1.1', '1.2', '1.4'], { args: ['pause'], user: '1234' }),
    test('perl', 'sh', 40, ['5.26'], { commandOnly: true }),
    test('redis', 'generic-server', 12, ['5.0.5-alpine', '5.0.5-3']),
    test('sample-apiserver', 'sample-apiserver', 26, [
      '1.17',
      '1.17.4',
      '1.17.5',
      '1.17.7',
      '1.29.2',
      '1.33.8',
    ]),
  ];
}

export const catalog: readonly CatalogImage[] = [
  image('registry.k8s.io/pause', 'pause', 0.32, ['3.10.1'], { isDistroless: true }),
  image('registry.k8s.io/etcd', 'etcd', 60, etcdTags, {
    env: (tag) => ({ TERRARIUM_VERSION: tag.replace(/^v|-\d+$/g, '') }),
  }),
  ...['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kube-proxy'].map(
    (name, index) =>
      image(
        `registry.k8s.io/${name}`,
        name,
        [30, 25, 21, 32][index] as number,
        ['v1.35.0', kubernetesVersion],
        {
          env: (tag) => ({ TERRARIUM_VERSION: tag }),
        },
      ),
  ),
  image('registry.k8s.io/coredns/coredns', 'coredns', 23, ['v1.13.1', 'v1.14.1'], {
    isDistroless: true,
  }),
  image('registry.k8s.io/hpa-example', 'hpa-example', 150, ['latest']),
  ...testImages(),
  image('quay.io/calico/node', 'calico-node', 150, [calicoVersion]),
  image('quay.io/calico/cni', 'calico-install-cni', 70, [calicoVersion], {
    programs: { install: 'calico-install-cni' },
  }),
];

/** The machines that act as the registries. */
export const registryMachines: readonly { readonly machine: string; readonly address: string }[] = [
  { machine: 'docker.io', address: '192.168.2.10' },
  { machine: 'registry.k8s.io', address: '192.168.2.11' },
  { machine: 'quay.io', address: '192.168.2.12' },
];
