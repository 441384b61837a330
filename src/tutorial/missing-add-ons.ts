// Finds what a tutorial takes for granted, because minikube or a cloud provides it, and this
// cluster lacks. Without a note the reader would only see an object that stays pending.
import type { Node, PersistentVolumeClaim, Service } from '#api/generated/core-v1.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { ofKind } from './foreign-values.ts';

/** The kinds of object that `findMissingAddOns` needs. */
export const addOnKinds = [
  'Deployment',
  'HorizontalPodAutoscaler',
  'Ingress',
  'IngressClass',
  'Node',
  'PersistentVolumeClaim',
  'Service',
  'StorageClass',
];

/** One note for each missing add-on. `output` is that of the block that has just run. */
export function findMissingAddOns(objects: readonly ApiObject[], output: string): string[] {
  const has = (kind: string) => ofKind(objects, kind).length > 0;
  const runs = (name: RegExp) =>
    ofKind(objects, 'Deployment').some(({ metadata }) =>
      name.test(`${metadata.namespace}/${metadata.name}`),
    );
  const needs = [
    {
      what: 'default StorageClass, so a claim stays Pending until a PersistentVolume fits it',
      addOn: 'storage-provisioner',
      isMissing:
        !has('StorageClass') &&
        ofKind<PersistentVolumeClaim>(objects, 'PersistentVolumeClaim').some(
          ({ spec, status }) => status?.phase === 'Pending' && spec?.storageClassName === undefined,
        ),
    },
    {
      what: 'load balancer, so EXTERNAL-IP stays <pending>',
      addOn: 'metallb',
      isMissing:
        !runs(/metallb/) &&
        !ofKind<Node>(objects, 'Node').some(({ spec }) => spec?.providerID !== undefined) &&
        ofKind<Service>(objects, 'Service').some(({ spec }) => spec?.type === 'LoadBalancer'),
    },
    {
      what: 'metrics-server, which kubectl top and autoscalers need',
      addOn: 'metrics-server',
      isMissing:
        !runs(/metrics-server/) &&
        (has('HorizontalPodAutoscaler') || output.includes('Metrics API not available')),
    },
    {
      what: 'Ingress controller, so an Ingress has no effect',
      addOn: 'ingress',
      isMissing: has('Ingress') && !has('IngressClass'),
    },
  ];

  return needs
    .filter(({ isMissing }) => isMissing)
    .map(
      ({ what, addOn }) =>
        `Terrarium: this cluster has no ${what}.\nTo add one, run: minikube addons enable ${addOn}\n`,
    );
}
