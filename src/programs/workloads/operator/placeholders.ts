// Creates the Secrets and ConfigMaps that an operator would create at startup, with made-up
// contents, so that its other pods can start.
import type { Pod } from '#api/generated/core-v1.ts';
import { encodeBase64 } from '#lib/base64.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { ignoring, isAlreadyExists, isRequestError } from '#client/api-error.ts';
import { refs } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import { encodeCertificate, encodePrivateKey } from '#wire/security/tls-handshake.ts';
import type { Access } from './access.ts';
import { authority, issueFor } from './certificates.ts';

export interface Placeholder {
  readonly kind: 'Secret' | 'ConfigMap';
  readonly name: string;
  /** If absent, the Secret holds a certificate. */
  readonly keys?: readonly string[];
  readonly dnsNames?: readonly string[];
}

const tlsKeys = ['ca.crt', 'tls.crt', 'tls.key'];
/** The user, or a Job in the same manifest, gets this long to create the Secret first. */
const patienceMs = 30_000;

/** Creates the object unless it exists or the stand-in lacks permission. Returns whether it did. */
export function* createPlaceholder(
  access: Access,
  namespace: string,
  { kind, name, keys = tlsKeys, dnsNames }: Placeholder,
): Task<boolean> {
  const ref = kind === 'Secret' ? refs.secrets : refs.configMaps;
  if (!access.may('create', ref)) return false;

  const own = issueFor(dnsNames ?? [`*.${namespace}.svc`]);
  const valueOf = (key: string): string => {
    if (/^(ca|root)\b.*(crt|cert|pem)|^ca$/i.test(key))
      return encodeCertificate(authority.certificate);
    if (/\.key$|key\.pem$/.test(key)) return encodePrivateKey(own.privateKey);
    return /\.(crt|pem)$/.test(key)
      ? encodeCertificate(own.certificate)
      : access.host.random.hex(16);
  };

  const data = Object.fromEntries(
    keys.map((key) => [key, kind === 'Secret' ? encodeBase64(valueOf(key)) : valueOf(key)]),
  );
  const annotations = {
    'kubernetes.io/description': `A placeholder. The stand-in in pod ${access.host.hostname} made up its contents.`,
  };
  const object = { apiVersion: 'v1', kind, metadata: { name, namespace, annotations }, data };
  const typed = keys === tlsKeys ? { ...object, type: 'kubernetes.io/tls' } : object;
  const created = yield* ignoring(
    isAlreadyExists,
    access.client.create<ApiObject>(ref, namespace, typed),
  );
  if (created !== undefined)
    access.log(`created ${kind} ${namespace}/${name} with made-up contents`);
  return created !== undefined;
}

/** Creates the objects in every namespace, including those created later. */
export function spreadPlaceholders(
  access: Access,
  placeholders: readonly Placeholder[],
): Task<void> {
  function* supply({ metadata }: ApiObject): Task<void> {
    if (metadata.deletionTimestamp === undefined)
      for (const each of placeholders) yield* createPlaceholder(access, metadata.name, each);
  }

  return access.watch(refs.namespaces, supply, 'cluster');
}

/** The certificate Secrets named in flags such as `--secret x` and `--cert-secret-name=x`. */
export function findSecretsInFlags(args: readonly string[]): readonly Placeholder[] {
  return args.flatMap((arg, at) => {
    const match =
      /^--?(?:[\w-]*(?:cert|tls|webhook|ca)s?[-_]?)?secret(?:[-_]?name)?(?:=(.*))?$/i.exec(arg);
    const name = match === null ? '' : (match[1] ?? args[at + 1] ?? '');
    return /^[a-z0-9][a-z0-9.-]*$/.test(name) ? [{ kind: 'Secret', name } as const] : [];
  });
}

/**
 * The Secrets that a pod must mount and whose names suggest that they hold certificates. The user
 * has to supply passwords.
 */
function findCertificateSecrets({ spec }: Pod): readonly Placeholder[] {
  return (spec.volumes ?? []).flatMap(({ name: volume, secret }) => {
    const name = secret?.secretName;
    if (
      name === undefined ||
      secret?.optional === true ||
      !/cert|tls|webhook/.test(`${volume} ${name}`)
    )
      return [];

    const keys = secret?.items?.map(({ key }) => key);
    return [keys === undefined ? { kind: 'Secret', name } : { kind: 'Secret', name, keys }];
  });
}

/**
 * An operator that maintains its webhooks' CA bundles also supplies the certificates that pods in
 * its namespace are waiting for.
 */
export function supplyWaitingPods(access: Access): Task<void> {
  const { host, client, namespace } = access;
  const seen = new Set<string>();

  function* supply(name: string): Task<void> {
    yield* host.clock.sleep(patienceMs);

    const { items } = yield* client.list<Pod>(refs.pods, namespace, {
      query: { fieldSelector: 'status.phase=Pending' },
    });
    const pod = items.find(({ metadata }) => metadata.name === name);
    if (pod === undefined) return;
    for (const secret of findCertificateSecrets(pod))
      if (yield* createPlaceholder(access, namespace, secret))
        access.tell(
          { ...pod, apiVersion: 'v1', kind: 'Pod' },
          `The stand-in in pod ${host.hostname} made up the missing Secret ${secret.name}`,
        );
  }

  function* notice(pod: Pod): Task<void> {
    const { name, uid = '' } = pod.metadata;
    const isWaiting =
      pod.status?.phase === 'Pending' &&
      pod.spec.serviceAccountName !== 'default' &&
      findCertificateSecrets(pod).length > 0;
    if (!isWaiting) return void seen.delete(uid);
    if (!seen.has(uid)) host.tasks.spawn('supply', ignoring(isRequestError, supply(name)));
    seen.add(uid);
  }

  return access.watch(refs.pods, notice, 'namespace');
}
