// Authentication by service account tokens and client certificates.
import { describe, expect, it } from 'vitest';
import { encodeBase64 } from '#lib/base64.ts';
import type { ApiClient } from '#client/contract.ts';
import { encodeToken } from '#wire/security/service-account-token.ts';
import { catching } from './testing/refusals.ts';
import { accountKey, startTestApiserver, shortLivedIdentity } from './testing/test-apiserver.ts';
import { core, review, account } from './testing/access-objects.ts';
import type { Any } from './testing/any.ts';

describe('tokens', () => {
  it('have an audience and an expiry, and become invalid with their bound object', () => {
    const { run, world } = startTestApiserver();
    const token = (client: ApiClient, spec: object) =>
      catching(function* () {
        return (yield* client.subresource<Any>(
          'POST',
          core('serviceaccounts'),
          'default',
          'robot',
          'token',
          {
            apiVersion: 'authentication.k8s.io/v1',
            kind: 'TokenRequest',
            spec,
          } as unknown as Any,
        ))['status'].token as string;
      });
    const who = (client: ApiClient, text: string, audiences?: readonly string[]) =>
      review(client, 'authentication.k8s.io', 'TokenReview', {
        token: text,
        ...(audiences === undefined ? {} : { audiences }),
      });
    const made = run(function* (client) {
      yield* client.create(core('serviceaccounts'), 'default', account('robot'));
      yield* client.create(core('serviceaccounts'), 'default', account('default'));
      yield* client.create(core('secrets'), 'default', {
        apiVersion: 'v1',
        kind: 'Secret',
        metadata: { name: 's' },
      } as Any);

      const pod = yield* client.create<Any>(core('pods'), 'default', {
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name: 'p' },
        spec: { serviceAccountName: 'robot', containers: [{ name: 'c', image: 'x' }] },
      } as Any);

      return {
        plain: yield* token(client, { expirationSeconds: 600 }),
        vault: yield* token(client, { audiences: ['vault'] }),
        secret: yield* token(client, {
          boundObjectRef: { apiVersion: 'v1', kind: 'Secret', name: 's' },
        }),
        pod: yield* token(client, {
          boundObjectRef: { apiVersion: 'v1', kind: 'Pod', name: 'p', uid: pod.metadata.uid },
        }),
        short: yield* token(client, { expirationSeconds: 5 }),
        long: yield* token(client, { expirationSeconds: 2 ** 33 }),
        wrong: yield* token(client, {
          boundObjectRef: { apiVersion: 'v1', kind: 'Pod', name: 'p', uid: 'other' },
        }),
        odd: yield* token(client, {
          boundObjectRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'p' },
        }),
      };
    }) as Record<string, string>;
    expect([made['short'], made['odd']]).toEqual([
      'TokenRequest.authentication.k8s.io "" is invalid: spec.expirationSeconds: Invalid value: 5: may not specify a duration less than 10 minutes',
      'cannot bind token to object of type apps/v1, Kind=Deployment',
    ]);
    expect(made['wrong']).toContain(
      'Operation cannot be fulfilled on Pod "p": the UID in the bound object reference (other) does not match the UID in record',
    );

    const seen = run(function* (client) {
      const all = [
        yield* who(client, made['plain'] as string),
        yield* who(client, made['vault'] as string),
        yield* who(client, made['vault'] as string, ['vault', 'x']),
        yield* who(client, made['pod'] as string),
        yield* who(client, made['secret'] as string),
      ] as Any[];
      yield* client.delete(core('secrets'), 'default', 's');
      return [
        ...all,
        yield* who(client, made['secret'] as string),
        yield* who(client, 'a.b.c'),
      ] as Any[];
    }) as Any[];
    expect(seen[0]).toMatchObject({
      authenticated: true,
      user: {
        username: 'system:serviceaccount:default:robot',
        groups: [
          'system:serviceaccounts',
          'system:serviceaccounts:default',
          'system:authenticated',
        ],
      },
    });
    expect(seen[1]?.['error']).toContain('is invalid for the target audiences');
    expect(seen[2]).toMatchObject({ authenticated: true, audiences: ['vault'] });
    expect(seen[3]?.['user'].extra['authentication.kubernetes.io/pod-name']).toEqual(['p']);
    expect(seen[4]).toMatchObject({ authenticated: true });
    expect(seen[5]?.['error']).toBe(
      '[invalid bearer token, service account token has been invalidated]',
    );
    expect(seen[6]?.['error']).toBe('invalid bearer token');
    world.run(world.nowMs + 700_000);
    expect(run((client) => who(client, made['plain'] as string))).toEqual({
      user: {},
      error: '[invalid bearer token, service account token has expired]',
    });
  });
});

describe('legacy tokens', () => {
  it('are good as long as their secret holds them', () => {
    const { run } = startTestApiserver();
    const secrets = core('secrets');
    const result = run(function* (client) {
      const { metadata } = yield* client.create(
        core('serviceaccounts'),
        'default',
        account('robot'),
      );
      const claims = {
        iss: 'kubernetes/serviceaccount' as const,
        'kubernetes.io/serviceaccount/namespace': 'default',
        'kubernetes.io/serviceaccount/secret.name': 's',
        'kubernetes.io/serviceaccount/service-account.name': 'robot',
        'kubernetes.io/serviceaccount/service-account.uid': metadata.uid ?? '',
        sub: 'system:serviceaccount:default:robot',
      };
      const token = encodeToken(claims, accountKey);
      yield* client.create(secrets, 'default', {
        apiVersion: 'v1',
        kind: 'Secret',
        metadata: { name: 's' },
        data: { token: encodeBase64(token) },
      } as Any);

      const good = yield* review(client, 'authentication.k8s.io', 'TokenReview', { token });
      yield* client.delete(secrets, 'default', 's');
      return [
        (good as Any)['user'].username,
        yield* review(client, 'authentication.k8s.io', 'TokenReview', { token }),
      ];
    });
    expect(result).toEqual([
      'system:serviceaccount:default:robot',
      { user: {}, error: '[invalid bearer token, Token has been invalidated]' },
    ]);
  });
});

describe('a client certificate', () => {
  it('is refused once it expires, even on an open connection', () => {
    const { run } = startTestApiserver();
    const result = run(
      function* (client, host) {
        const ask = () =>
          catching(function* () {
            return (yield* client.raw('GET', '/api/v1/namespaces/default')).status;
          });
        const before = yield* ask();
        yield* host.clock.sleep(120_000);
        return [before, yield* ask()];
      },
      { tls: shortLivedIdentity(90_000, 'late', 'system:masters'), maxMs: 300_000 },
    );
    expect(result).toEqual([200, 'Unauthorized']);
  });
});
