// kubeadm version, config images list|pull, config print init-defaults, kubeconfig user
import { issueCertificate } from '#wire/security/tls-handshake.ts';
import type { ExitCode } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { HttpClient } from '#wire/http/http-client.ts';
import { pauseImage } from '#images/catalog.ts';
import { releaseOf } from '#images/releases.ts';
import { certificateLifeMs } from '../certificates.ts';
import {
  clusterConfigurationText,
  defaultServiceCidr,
  makePlan,
} from '../cluster-configuration.ts';
import { readPlan } from '../cluster-plan-source.ts';
import { Failure, type Context } from '../context.ts';
import { kubeconfigFile } from '../kubeconfig-file.ts';
import { loadSigner } from '../signer.ts';
import { installedRuntime } from '#wire/node/runtimes.ts';
import { printYaml } from '#lang/yaml/print-yaml.ts';
import { initFile } from '../known-settings.ts';

export function* version(context: Context): Task<ExitCode> {
  const kubernetesVersion = context.version;
  const [, major = '', minor = ''] = /^v(\d+)\.(\d+)/.exec(kubernetesVersion) ?? [];
  context.print(
    context.flags.get('output') === 'short'
      ? kubernetesVersion
      : `kubeadm version: &version.Info{Major:"${major}", Minor:"${minor}", GitVersion:"${kubernetesVersion}", Platform:"linux/amd64"}`,
  );

  return 0;
}

/** The control plane images of a version. */
function images(version: string): readonly string[] {
  const { corednsImage, etcdImage } = releaseOf(version);
  return [
    ...['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kube-proxy'].map(
      (name) => `registry.k8s.io/${name}:${version}`,
    ),
    corednsImage,
    pauseImage,
    etcdImage,
  ];
}

const wantedVersion = (context: Context): string =>
  context.flags.get('kubernetes-version') ?? context.version;

export function* imagesList(context: Context): Task<ExitCode> {
  for (const image of images(wantedVersion(context))) context.print(image);
  return 0;
}

export function* imagesPull(context: Context): Task<ExitCode> {
  yield* pullImages(context, wantedVersion(context), (image) =>
    context.print(`[config/images] Pulled ${image}`),
  );

  return 0;
}

export function* pullImages(
  context: Context,
  version: string,
  onPulled: (image: string) => void,
): Task<void> {
  const runtime = new HttpClient(context.host, installedRuntime(context.host.disk).criSocket, {
    family: 'runtime',
  });

  for (const image of images(version)) {
    const response = yield* runtime.call(
      { method: 'POST', path: '/runtime.v1.ImageService/PullImage', body: { image } },
      { note: 'PullImage' },
    );
    if (response.status >= 400)
      throw new Failure(
        `failed to pull image "${image}": ${(response.body as { readonly message?: string }).message ?? ''}`,
      );
    onPulled(image);
  }

  runtime.close();
}

export function* printInitDefaults(context: Context): Task<ExitCode> {
  const init = {
    apiVersion: initFile.apiVersion,
    kind: initFile.kind,
    bootstrapTokens: [{ token: 'abcdef.0123456789abcdef', ttl: '24h0m0s' }],
    localAPIEndpoint: { advertiseAddress: '1.2.3.4', bindPort: 6443 },
    nodeRegistration: {
      criSocket: 'unix:///var/run/containerd/containerd.sock',
      name: 'node',
      taints: null,
    },
  };
  const plan = makePlan({
    kubernetesVersion: context.version,
    endpoint: '',
    podCidr: '',
    serviceCidr: defaultServiceCidr,
    extraSans: [],
  });
  context.host.output.write(`${printYaml(init)}---\n${clusterConfigurationText(plan)}`);
  return 0;
}

/**
 * A kubeconfig for a user, signed by the cluster's CA. This is also how a kubelet whose certificate
 * expired gets a new one.
 */
export function* kubeconfigUser(context: Context): Task<ExitCode> {
  const { flags, host } = context;
  const name = flags.get('client-name');
  if (name === undefined) throw new Failure('required flag(s) "client-name" not set');

  const output = host.output;
  // Only the kubeconfig goes to standard output, so that it can be redirected.
  const plan = yield* readPlan(quiet(context));
  const signer = loadSigner(context);
  const lifeMs = flags.durationMs('validity-period', certificateLifeMs);
  const identity = issueCertificate(
    host.random,
    {
      commonName: name,
      organizations: flags.all('org').flatMap((each) => each.split(',')),
      usages: ['client auth'],
      notBeforeMs: signer.wallMs - 300_000,
      notAfterMs: signer.wallMs + lifeMs,
    },
    signer.authorities.ca,
  );
  output.write(
    kubeconfigFile({
      server: `https://${plan.endpoint}`,
      ca: signer.authorities.ca.certificate,
      user: name,
      identity,
    }),
  );

  return 0;
}

function quiet(context: Context): Context {
  return Object.assign(
    Object.create(Object.getPrototypeOf(context) as object) as Context,
    context,
    { print: () => {} },
  );
}
