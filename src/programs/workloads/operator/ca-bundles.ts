// Writes the stand-ins' CA into webhooks, conversion webhooks and APIServices that have no caBundle
// yet, as operators do at startup.
import { decodeBase64, encodeBase64 } from '#lib/base64.ts';
import type { ApiObject } from '#api/meta/object.ts';
import type { ResourceRef } from '#client/contract.ts';
import { mergePatch, v1 } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import { decodeCertificates, encodeCertificate } from '#wire/security/tls-handshake.ts';
import type { KnownOperator } from './known-operators.ts';
import type { Access } from './access.ts';
import { authority, findMountedKeyPairs } from './certificates.ts';

interface ClientConfig {
  readonly service?: { readonly namespace?: string };
  readonly caBundle?: string;
  readonly insecureSkipTLSVerify?: boolean;
}

/** An object that makes the API server call a Service. */
type Caller = ApiObject & {
  readonly webhooks?: readonly { readonly clientConfig: ClientConfig }[];
  readonly spec?: ClientConfig & {
    readonly conversion?: { readonly webhook?: { readonly clientConfig?: ClientConfig } };
  };
};

export const callers: readonly ResourceRef[] = [
  v1('mutatingwebhookconfigurations', 'admissionregistration.k8s.io'),
  v1('validatingwebhookconfigurations', 'admissionregistration.k8s.io'),
  v1('customresourcedefinitions', 'apiextensions.k8s.io'),
  v1('apiservices', 'apiregistration.k8s.io'),
];

/**
 * The fields of `caller` that change when `fill` is applied to its client configurations; undefined
 * if none does.
 */
function decideChange(
  { webhooks, spec }: Caller,
  fill: (config: ClientConfig) => ClientConfig,
): object | undefined {
  if (webhooks !== undefined) {
    const filled = webhooks.map((webhook) => ({
      ...webhook,
      clientConfig: fill(webhook.clientConfig),
    }));

    return filled.some(({ clientConfig }, at) => clientConfig !== webhooks[at]?.clientConfig)
      ? { webhooks: filled }
      : undefined;
  }

  const webhook = spec?.conversion?.webhook;
  const config = webhook?.clientConfig ?? spec ?? {};
  const filled = fill(config);
  if (filled === config) return undefined;
  return {
    spec:
      webhook === undefined
        ? filled
        : {
            ...spec,
            conversion: { ...spec?.conversion, webhook: { ...webhook, clientConfig: filled } },
          },
  };
}

/**
 * The task that maintains the CA bundles of one resource, or undefined if the stand-in lacks
 * permission.
 */
export function keepCaBundles(
  access: Access,
  ref: ResourceRef,
  known: KnownOperator,
): Task<void> | undefined {
  function* reconcile(caller: Caller): Task<void> {
    const { name, annotations = {}, resourceVersion } = caller.metadata;
    if (!access.mayChange(ref, name)) return;

    const isAsked = known.injectsFor?.some((key) => key in annotations) === true;
    const change = decideChange(caller, (config) => {
      const isOwn =
        config.service !== undefined && (isAsked || config.service.namespace === access.namespace);
      if (
        !isOwn ||
        config.insecureSkipTLSVerify === true ||
        decodeCertificates(decodeBase64(config.caBundle ?? '') ?? '').length > 0
      )
        return config;

      const trusted = [authority, ...findMountedKeyPairs(access.host)];
      return {
        ...config,
        caBundle: encodeBase64(
          trusted.map(({ certificate }) => encodeCertificate(certificate)).join(''),
        ),
      };
    });
    if (change === undefined) return;
    if (access.may('update', ref, name))
      yield* access.client.update(ref, '', { ...caller, ...change });
    else
      yield* access.client.patch(ref, '', name, mergePatch, {
        metadata: { resourceVersion },
        ...change,
      });
    access.log(`wrote the caBundle of ${ref.resource}/${name}`);
  }

  const listed = access.mayChange(ref) ? (known.configurations?.[ref.resource] ?? []) : [];
  const names = [...new Set([...access.namesOf(ref), ...listed])];
  if (access.mayWatch(ref) && (access.mayChange(ref) || names.length > 0))
    return access.watch(ref, reconcile, 'cluster');
  return names.length > 0 ? access.poll(ref, names, reconcile) : undefined;
}
