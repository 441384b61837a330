import { describe, expect, it } from 'vitest';
import { encodeBase64 } from '#lib/base64.ts';
import { formatTime } from '#lib/time.ts';
import type { Host } from '#kernel/host.ts';
import { createRandom } from '#kernel/random.ts';
import type { HttpRequest } from '#wire/http/http.ts';
import type { Peer } from '#wire/http/http-server.ts';
import { encodeToken, legacyIssuer } from '#wire/security/service-account-token.ts';
import {
  encodeCertificate,
  encodePrivateKey,
  issueCertificate,
} from '#wire/security/tls-handshake.ts';
import type { Certificate } from '#wire/security/tls.ts';
import type { Config } from '../config.ts';
import { cachesWith, type State } from '../testing/literal-state.ts';
import { Authenticator } from './authenticate.ts';

const nowSeconds = 1_800_000_000;
const nowMs = nowSeconds * 1000;
const random = createRandom(1);
const validity = { notBeforeMs: nowMs - 5000, notAfterMs: nowMs + 5000 };
const newAuthority = () => issueCertificate(random, { commonName: 'ca', isCa: true, ...validity });
const trusted = newAuthority();
const impostor = newAuthority();
const files: Record<string, string> = {
  'ca.crt': encodeCertificate(trusted.certificate),
  'sa.key': encodePrivateKey(trusted.privateKey),
  'tokens.csv': 'sesame,bob,7,"ops,devs"\n#retired,eve,8',
};
const host = {
  clock: { wallMs: () => nowMs },
  disk: { readText: (path: string) => files[path] },
  trace: { report: () => undefined },
} as unknown as Host;
const defaults: Partial<Config> = {
  clientCaFile: 'ca.crt',
  tokenAuthFile: 'tokens.csv',
  serviceAccountKeyFiles: ['sa.key'],
  serviceAccountIssuer: 'issuer',
  apiAudiences: ['api'],
  anonymousAuth: true,
  enableBootstrapTokenAuth: true,
};

interface Attempt {
  readonly token?: string;
  readonly certificate?: Certificate;
  readonly state?: State;
  readonly config?: Partial<Config>;
}

/** The user's name and groups, or `401` and the reason. */
function identify({ token, certificate, state = {}, config }: Attempt): string {
  const authenticator = new Authenticator(
    host,
    { ...defaults, ...config } as Config,
    cachesWith(state),
  );
  const headers = token === undefined ? {} : { authorization: `Bearer ${token}` };
  const result = authenticator.authenticate({ headers } as HttpRequest, { certificate } as Peer);
  return 'user' in result
    ? [result.user.name, ...result.user.groups].join(' ')
    : `401 ${result.problem}`;
}

const invalidToken = '401 invalid bearer token';
const deleted = (agoMs: number) => ({ deletionTimestamp: formatTime(nowMs - agoMs) });

it.each([
  [{}, 'system:anonymous system:unauthenticated'],
  [{ config: { anonymousAuth: false } }, '401 no credentials'],
  [{ token: 'sesame' }, 'bob ops devs system:authenticated'],
  [{ token: 'Sesame' }, invalidToken],
  [{ token: 'retired' }, invalidToken],
  [{ token: 'a.b.c' }, invalidToken],
])('%j is %s', (attempt, expected) => expect(identify(attempt)).toBe(expected));

describe('a client certificate', () => {
  const ada = { commonName: 'ada', organizations: ['devs'], usages: ['client auth'] } as const;
  const issue = (change = {}, authority = trusted) =>
    issueCertificate(random, { ...ada, ...validity, ...change }, authority).certificate;

  it('wins over a token, but only if it is valid', () => {
    expect(identify({ certificate: issue(), token: 'sesame' })).toBe(
      'ada devs system:authenticated',
    );
    expect(identify({ certificate: issue({}, impostor), token: 'sesame' })).toMatch(/^bob /);
  });

  it.each([
    ['from another CA with the same name', issue({}, impostor)],
    ['with an edited subject', { ...issue(), subject: { commonName: 'root', organizations: [] } }],
    ['that has expired', issue({ notAfterMs: nowMs - 1000 })],
    ['that is not valid yet', issue({ notBeforeMs: nowMs + 1000 })],
    ['for a server', issue({ usages: ['server auth'] })],
  ])('%s is rejected, not anonymous', (_, certificate) =>
    expect(identify({ certificate })).toMatch(/^401 x509: /),
  );
});

describe('a service account token', () => {
  const sub = 'system:serviceaccount:shop:robot';
  const robot = `${sub} system:serviceaccounts system:serviceaccounts:shop system:authenticated`;
  const claims = {
    aud: ['api'],
    iss: 'issuer',
    jti: 'id',
    sub,
    iat: nowSeconds,
    nbf: nowSeconds,
    exp: nowSeconds + 600,
    'kubernetes.io': {
      namespace: 'shop',
      serviceaccount: { name: 'robot', uid: 'account-1' },
      pod: { name: 'web', uid: 'pod-1' },
      secret: { name: 'key', uid: 'secret-1' },
    },
  };
  const token = encodeToken(claims, trusted.privateKey);
  const legacyToken = encodeToken(
    {
      iss: legacyIssuer,
      sub,
      'kubernetes.io/serviceaccount/namespace': 'shop',
      'kubernetes.io/serviceaccount/secret.name': 'key',
      'kubernetes.io/serviceaccount/service-account.name': 'robot',
      'kubernetes.io/serviceaccount/service-account.uid': 'account-1',
    },
    trusted.privateKey,
  );
  const state: State = {
    'serviceaccounts/shop/robot': { metadata: { uid: 'account-1' } },
    'pods/shop/web': { metadata: { uid: 'pod-1' } },
    'secrets/shop/key': {
      metadata: { uid: 'secret-1' },
      data: { token: encodeBase64(legacyToken) },
    },
  };

  it.each([
    [{}, robot],
    [{ aud: ['vault', 'api'] }, robot],
    [{ aud: ['vault'] }, 'is invalid for the target audiences ["api"]'],
    [{ iss: 'other' }, invalidToken],
    [{ exp: nowSeconds - 61 }, 'has expired'],
    [{ nbf: nowSeconds + 60 }, robot],
    [{ nbf: nowSeconds + 61 }, 'is not valid yet'],
  ])('with %j: %s', (change, expected) => {
    const changed = encodeToken({ ...claims, ...change }, trusted.privateKey);
    expect(identify({ token: changed, state })).toContain(expected);
  });

  it('needs a trusted signature', () =>
    expect(identify({ token: encodeToken(claims, impostor.privateKey), state })).toBe(
      invalidToken,
    ));

  it.each([
    ['bound', 'serviceaccounts/shop/robot', token],
    ['bound', 'pods/shop/web', token],
    ['bound', 'secrets/shop/key', token],
    ['legacy', 'serviceaccounts/shop/robot', legacyToken],
    ['legacy', 'secrets/shop/key', legacyToken],
  ])('that is %s ends when %s is deleted or recreated', (_, key, given) => {
    const { [key]: _deleted, ...rest } = state;
    const recreated = { ...rest, [key]: { metadata: { uid: 'new' } } };
    expect(identify({ token: given, state })).toBe(robot);
    expect(identify({ token: given, state: rest })).toMatch(/^401 /);
    expect(identify({ token: given, state: recreated })).toMatch(/^401 /);
  });

  it.each([
    [60_000, robot],
    [61_000, 'has been invalidated'],
  ])("%i ms after its pod's deletion: %s", (agoMs, expected) => {
    const pod = { metadata: { uid: 'pod-1', ...deleted(agoMs) } };
    expect(identify({ token, state: { ...state, 'pods/shop/web': pod } })).toContain(expected);
  });
});

describe('a bootstrap token', () => {
  const token = 'abcdef.0123456789abcdef';

  function secret(
    change: Record<string, string> = {},
    fields = {},
    namespace = 'kube-system',
  ): State {
    const values = {
      'token-id': 'abcdef',
      'token-secret': '0123456789abcdef',
      'usage-bootstrap-authentication': 'true',
      'auth-extra-groups': 'system:bootstrappers:workers',
      expiration: formatTime(nowMs + 1000),
      ...change,
    };
    const data = Object.fromEntries(
      Object.entries(values).map(([key, value]) => [key, encodeBase64(value)]),
    );

    return {
      [`secrets/${namespace}/bootstrap-token-abcdef`]: {
        type: 'bootstrap.kubernetes.io/token',
        data,
        ...fields,
      },
    };
  }

  it('gets the groups in its Secret', () =>
    expect(identify({ token, state: secret() })).toBe(
      'system:bootstrap:abcdef system:bootstrappers system:bootstrappers:workers system:authenticated',
    ));

  it('needs --enable-bootstrap-token-auth', () =>
    expect(identify({ token, state: secret(), config: { enableBootstrapTokenAuth: false } })).toBe(
      invalidToken,
    ));

  it.each([
    ['holds another value', secret({ 'token-secret': 'ffffffffffffffff' })],
    ['holds another id', secret({ 'token-id': 'ffffff' })],
    ['is not for authentication', secret({ 'usage-bootstrap-authentication': 'false' })],
    ['has expired', secret({ expiration: formatTime(nowMs - 1000) })],
    ['has a malformed expiration', secret({ expiration: 'tomorrow' })],
    ['claims a foreign group', secret({ 'auth-extra-groups': 'system:masters' })],
    ['has another type', secret({}, { type: 'Opaque' })],
    ['is being deleted', secret({}, { metadata: deleted(0) })],
    ['is in another namespace', secret({}, {}, 'default')],
  ])('is rejected if its Secret %s', (_, state) =>
    expect(identify({ token, state })).toBe(invalidToken),
  );
});
