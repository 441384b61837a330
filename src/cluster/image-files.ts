// The images that a new cluster starts with: those on its nodes, and the packages in a registry.
import {
  calicoVersion,
  catalog,
  kubernetesVersion,
  pauseImage,
  testImagePrefix,
} from '#images/catalog.ts';
import { packageAddress, packageFiles } from '#images/package-repository.ts';
import type { ImageContent } from '#images/image-content.ts';
import { releaseOf } from '#images/releases.ts';
import { contentOfCatalogImage } from '#programs/outside/registry/public-images.ts';
import type { MachinePlan, Topology } from './topology.ts';

/** Images that are already on the machine, so that the cluster starts without pulling. */
export function preloadedImages(plan: MachinePlan, topology: Topology): Record<string, unknown> {
  const wanted = [pauseImage];
  const { version, etcdImage, corednsImage } = releaseOf(topology.version ?? kubernetesVersion);
  if (plan.role === 'master')
    wanted.push(
      etcdImage,
      ...['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'].map(
        (name) => `registry.k8s.io/${name}:${version}`,
      ),
    );
  if (plan.role === 'etcd') wanted.push(etcdImage);
  else if (topology.addons)
    wanted.push(
      `registry.k8s.io/kube-proxy:${version}`,
      corednsImage,
      ...(topology.cloud === undefined
        ? [`quay.io/calico/node:${calicoVersion}`, `quay.io/calico/cni:${calicoVersion}`]
        : []),
    );
  // With the instant runtime, workers also have the e2e test images and etcd, which one of those
  // tests needs.
  if (topology.instantRuntime && plan.role === 'worker')
    for (const reference of registryImages().keys())
      if (reference.startsWith(testImagePrefix) || reference.startsWith('registry.k8s.io/etcd:'))
        wanted.push(reference);

  const files: Record<string, unknown> = {};
  for (const reference of wanted) {
    const found = registryImages().get(reference);
    if (found !== undefined) files[`/var/lib/containerd/images/${reference}`] = found;
  }

  return files;
}

let images: ReadonlyMap<string, ImageContent> | undefined;

/** Every cataloged image, by its full reference. */
function registryImages(): ReadonlyMap<string, ImageContent> {
  if (images !== undefined) return images;

  const all = new Map<string, ImageContent>();
  for (const entry of catalog)
    for (const tag of entry.tags)
      all.set(`${entry.repository}:${tag}`, contentOfCatalogImage(entry, tag));
  images = all;
  return all;
}

export function registryFiles(plan: MachinePlan): Record<string, unknown> {
  return {
    '/etc/registry/missing': '',
    ...(plan.address === packageAddress ? packageFiles() : {}),
  };
}
