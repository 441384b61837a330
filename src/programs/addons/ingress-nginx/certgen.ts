// kube-webhook-certgen. `create` stores a new CA and a serving certificate in a Secret. `patch`
// puts that CA into a webhook configuration.
import type { WebhookConfiguration } from '#api/admissionregistration/types.ts';
import type { Secret } from '#api/generated/core-v1.ts';
import { encodeBase64 } from '#lib/base64.ts';
import { formatTime } from '#lib/time.ts';
import { ignoring, isNotFound, isRequestError } from '#client/api-error.ts';
import type { ApiClient } from '#client/contract.ts';
import { type Flags, parseFlags } from '#client/flags.ts';
import { loadInClusterConfig } from '#client/kubeconfig.ts';
import { refs } from '#client/resources.ts';
import { createApiClient } from '#client/rest-client.ts';
import type { Host, Program } from '#kernel/host.ts';
import { NetworkError } from '#kernel/network/network-error.ts';
import type { Task } from '#kernel/task.ts';
import {
  encodeCertificate,
  encodePrivateKey,
  issueCertificate,
} from '#wire/security/tls-handshake.ts';
import { imageProgram } from '#images/image-content.ts';

const hundredYearsMs = 36_500 * 86_400_000;

export const certgen: Program = {
  name: imageProgram('kube-webhook-certgen'),
  *main(host, args) {
    const flags = parseFlags(args.slice(1), []);
    const { server, tls, tokenFile } = loadInClusterConfig(host);
    const client = createApiClient(host, {
      server,
      tls,
      tokenFile,
      userAgent: 'kube-webhook-certgen',
    });
    const log = (level: string, message: string): void =>
      host.output.error(
        `{"level":"${level}","msg":${JSON.stringify(message)},"time":"${formatTime(host.clock.wallMs())}"}\n`,
      );

    try {
      if (args[0] === 'create') yield* create(host, client, flags, log);
      else if (args[0] === 'patch') yield* patch(client, flags, log);
      else
        host.output.write(
          'Use this to create a ca and signed certificates and patch admission webhooks\n',
        );
      return 0;
    } catch (error) {
      if (!isRequestError(error)) throw error;
      log('fatal', error.message);
      return 1;
    } finally {
      client.close();
    }
  },
};

type Log = (level: string, message: string) => void;

function* create(host: Host, client: ApiClient, flags: Flags, log: Log): Task<void> {
  const namespace = flags.get('namespace') ?? 'default';
  const name = flags.get('secret-name') ?? '';
  const existing = yield* ignoring(isNotFound, client.get(refs.secrets, namespace, name));
  if (existing !== undefined) return log('info', 'secret already exists');

  const notBeforeMs = host.clock.wallMs() - 300_000;
  const validity = { notBeforeMs, notAfterMs: notBeforeMs + hundredYearsMs };
  const authority = issueCertificate(host.random, {
    commonName: 'nil1',
    isCa: true,
    usages: [],
    ...validity,
  });
  const names = (flags.get('host') ?? '').split(',');
  const own = issueCertificate(
    host.random,
    { commonName: 'nil2', usages: ['server auth'], dnsNames: names, ...validity },
    authority,
  );
  log('info', 'creating new secret');
  yield* client.create<Secret>(refs.secrets, namespace, {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name, namespace },
    data: {
      [flags.get('ca-name') ?? 'ca']: encodeBase64(encodeCertificate(authority.certificate)),
      [flags.get('cert-name') ?? 'cert']: encodeBase64(encodeCertificate(own.certificate)),
      [flags.get('key-name') ?? 'key']: encodeBase64(encodePrivateKey(own.privateKey)),
    },
  });
}

function* patch(client: ApiClient, flags: Flags, log: Log): Task<void> {
  const secretName = flags.get('secret-name') ?? '';
  const secret = yield* client.get<Secret>(
    refs.secrets,
    flags.get('namespace') ?? 'default',
    secretName,
  );
  const caBundle = secret.data?.['ca'];
  if (caBundle === undefined) throw new NetworkError('EPROTO', `no ca in secret '${secretName}'`);

  const kinds = {
    validating: 'validatingwebhookconfigurations',
    mutating: 'mutatingwebhookconfigurations',
  };

  for (const [kind, resource] of Object.entries(kinds)) {
    if (!flags.bool(`patch-${kind}`, true)) continue;

    const name = flags.get('webhook-name') ?? '';
    const ref = { group: 'admissionregistration.k8s.io', version: 'v1', resource };
    log(
      'info',
      `patching webhook configurations '${name}' ${kind}=true, failurePolicy=${flags.get('patch-failure-policy') ?? ''}`,
    );

    const configuration = yield* client.get<WebhookConfiguration>(ref, '', name);
    const failurePolicy = flags.get('patch-failure-policy') ?? '';
    const webhooks = (configuration.webhooks ?? []).map((webhook) => ({
      ...webhook,
      clientConfig: { ...webhook.clientConfig, caBundle },
      ...(failurePolicy === '' ? {} : { failurePolicy }),
    }));
    yield* client.update(ref, '', { ...configuration, webhooks });
  }

  log('info', 'Patched hook(s)');
}
