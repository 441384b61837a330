// A cluster for our versions of the official conformance tests. Objects are created and inspected
// with kubectl on the laptop, as a user would.
import { expect } from 'vitest';
import { definedFields } from '#lib/defined-fields.ts';
import type { World } from '#kernel/world.ts';
import type { PresetName } from '#actions/run.ts';
import { createCluster } from '#cluster/create-cluster.ts';
import {
  type Answer,
  ApiTestClient,
  type TestRequestOptions,
  type Body,
  type OpenWatch,
} from './api-test-client.ts';

export const agnhost = 'registry.k8s.io/e2e-test-images/agnhost:2.59';
export const busybox = 'registry.k8s.io/e2e-test-images/busybox:1.37.0-9';

export type PatchKind = 'json' | 'merge' | 'strategic-merge' | 'apply';

const patchAs = (kind: PatchKind): Readonly<Record<string, string>> => ({
  'content-type':
    kind === 'apply' ? 'application/apply-patch+yaml' : `application/${kind}-patch+json`,
});

/** A loosely typed API object, for tests. */
export interface TestObject {
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string;
    readonly uid: string;
    readonly resourceVersion: string;
    readonly generation?: number;
    readonly deletionTimestamp?: string;
    readonly labels?: Readonly<Record<string, string>>;
    readonly annotations?: Readonly<Record<string, string>>;
    readonly finalizers?: readonly string[];
    readonly ownerReferences?: readonly {
      readonly kind: string;
      readonly name: string;
      readonly uid: string;
      readonly controller?: boolean;
    }[];
  };
  readonly spec: Json;
  readonly status: Json;
  readonly [field: string]: unknown;
}

export interface CommandResult {
  readonly code: number | undefined;
  readonly text: string;
}

export type Json = Readonly<Record<string, unknown>>;

/** A test pod's container: image, args or command, and any other fields. */
export type ContainerSpec = Json & {
  readonly image?: string;
  readonly args?: readonly string[];
  readonly command?: readonly string[];
};

export class ConformanceBench {
  readonly world: World;
  readonly #apiClient = new ApiTestClient();
  #files = 0;

  constructor(preset: PresetName = 'default', bootMs = 60_000) {
    this.world = createCluster(preset, {
      seed: 7,
      epochMs: Date.parse('2027-03-01T00:00:00Z'),
      extraPrograms: [this.#apiClient.program],
    }).world;
    this.world.run(bootMs);
  }

  /**
   * Sends one request to the API server as the administrator. Errors are returned, not thrown. A
   * patch is a strategic merge unless the headers specify otherwise.
   */
  ask(
    method: string,
    path: string,
    body?: unknown,
    headers?: TestRequestOptions['headers'],
  ): Answer {
    const wanted = headers ?? (method === 'PATCH' ? patchAs('strategic-merge') : undefined);
    return this.#apiClient.ask(this.world, method, path, definedFields({ body, headers: wanted }));
  }

  /** Returns the body of a response, which must be successful. */
  ok(
    method: string,
    path: string,
    body?: unknown,
    headers?: TestRequestOptions['headers'],
    status: number = method === 'POST' ? 201 : 200,
  ): Body {
    const answer = this.ask(method, path, body, headers);
    expect(answer.status, `${method} ${path}: ${JSON.stringify(answer.body)}`).toBe(status);
    return answer.body;
  }

  /** Returns the object in a response, which must be successful. */
  done(method: string, path: string, body?: unknown, patch?: PatchKind): TestObject {
    return this.ok(
      method,
      path,
      body,
      patch === undefined ? undefined : patchAs(patch),
    ) as TestObject;
  }

  /** Returns a rejection such as `403: pods "a" is forbidden: ...`. */
  refused(
    method: string,
    path: string,
    body?: unknown,
    headers?: TestRequestOptions['headers'],
  ): string {
    const { status, body: result } = this.ask(method, path, body, headers);
    expect(status, JSON.stringify(result)).toBeGreaterThanOrEqual(400);
    return `${status}: ${String(result.message)}`;
  }

  /** Creates a namespace, waits for its service account, and returns its path. */
  namespace(name: string, labels: Json = {}): string {
    const path = `/api/v1/namespaces/${name}`;
    this.ok('POST', '/api/v1/namespaces', { metadata: { name, labels } });
    this.until(
      () => String(this.ask('GET', `${path}/serviceaccounts/default`).status),
      '200',
      30_000,
    );

    return path;
  }

  watch(path: string, headers?: TestRequestOptions['headers']): OpenWatch {
    return this.#apiClient.watch(this.world, path, headers);
  }

  /**
   * Compacts etcd up to this revision, as an API server does every five minutes. For the
   * `conformance` preset.
   */
  compact(revision: number): void {
    const pki = '/etc/kubernetes/pki/etcd';
    const process = this.world.spawn('control-plane', {
      program: 'etcdctl',
      args: [
        '--endpoints=https://127.0.0.1:2379',
        `--cacert=${pki}/ca.crt`,
        `--cert=${pki}/server.crt`,
        `--key=${pki}/server.key`,
        'compact',
        String(revision),
      ],
    });
    this.world.run(this.world.nowMs + 20_000, () => process.exit !== undefined);
    expect(process.exit?.code).toBe(0);
  }

  sleep(ms: number): void {
    this.world.run(this.world.nowMs + ms);
  }

  /** A single argument is split on spaces. */
  kubectl(...words: string[]): CommandResult {
    const args = words.length === 1 ? (words[0] as string).split(' ') : words;
    let text = '';
    const process = this.world.spawn('laptop', {
      program: 'kubectl',
      args,
      onOutput: (_, part) => (text += part),
    });
    this.world.run(this.world.nowMs + 120_000, () => process.exit !== undefined);
    return { code: process.exit?.code, text };
  }

  file(content: unknown): string {
    const path = `/tmp/objects-${++this.#files}.json`;
    this.world
      .machine('laptop')
      .writeFile(path, typeof content === 'string' ? content : JSON.stringify(content));

    return path;
  }

  create(...objects: readonly Json[]): void {
    const result = this.kubectl(
      `create -f ${this.file({ apiVersion: 'v1', kind: 'List', items: objects })}`,
    );
    expect(result.code, result.text).toBe(0);
  }

  get<T = Json>(what: string): T {
    const result = this.kubectl(`get ${what} -o json`);
    expect(result.code, result.text).toBe(0);
    return JSON.parse(result.text) as T;
  }

  value(what: string, path: string): string {
    return this.kubectl('get', ...what.split(' '), '-o', `jsonpath={${path}}`).text;
  }

  /** Advances time until `is` holds. On failure, reports the last value seen. */
  until(see: () => string, expected: RegExp | string, timeoutMs = 180_000): void {
    const end = this.world.nowMs + timeoutMs;
    let seen = see();
    const fits = (): boolean =>
      typeof expected === 'string' ? seen === expected : expected.test(seen);

    while (!fits() && this.world.nowMs < end) {
      this.world.run(this.world.nowMs + 1000);
      seen = see();
    }

    if (typeof expected === 'string') expect(seen).toBe(expected);
    else expect(seen).toMatch(expected);
  }

  phase(pod: string, phase: RegExp | string, timeoutMs?: number): void {
    this.until(() => this.value(`pod ${pod}`, '.status.phase'), phase, timeoutMs);
  }

  ready(pod: string): void {
    this.until(
      () => this.value(`pod ${pod}`, '.status.conditions[?(@.type=="Ready")].status'),
      'True',
    );
  }

  logs(pod: string, ...more: string[]): string {
    return this.kubectl('logs', pod, ...more).text;
  }

  exec(pod: string, ...command: string[]): CommandResult {
    return this.kubectl('exec', pod, '--', ...command);
  }
}

/** A pod that runs once. `containers` is keyed by name. */
export function podOf(
  name: string,
  containers: Readonly<Record<string, ContainerSpec>>,
  more: Json = {},
  metadata: Json = {},
): Json {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { name }, ...metadata },
    spec: {
      restartPolicy: 'Never',
      ...more,
      containers: Object.entries(containers).map(([each, spec]) => ({
        name: each,
        image: agnhost,
        ...spec,
      })),
    },
  };
}

export const mounttest = (...flags: readonly string[]): ContainerSpec => ({
  args: ['mounttest', ...flags],
});
export const shell = (script: string): ContainerSpec => ({
  image: busybox,
  command: ['sh', '-c', script],
});

/** One test case: a pod that runs to completion, and its expected log. */
export interface RunToEnd {
  readonly test: string;
  readonly objects?: readonly Json[];
  readonly pod: Json;
  readonly phase?: 'Succeeded' | 'Failed';
  /** The expected text in the log of the named container, or else the first one. */
  readonly says: readonly (string | RegExp)[];
}

/** Creates the pods for all rows together. Each row is then checked separately. */
export function createAll(bench: ConformanceBench, rows: readonly RunToEnd[]): void {
  bench.create(...rows.flatMap((row) => [...(row.objects ?? []), row.pod]));
}

export function checkEnd(bench: ConformanceBench, row: RunToEnd): void {
  const pod = (row.pod['metadata'] as { readonly name: string }).name;
  bench.phase(pod, /Succeeded|Failed/);

  const text = bench.logs(pod, '--all-containers');
  expect({ phase: bench.value(`pod ${pod}`, '.status.phase'), text }, row.test).toMatchObject({
    phase: row.phase ?? 'Succeeded',
  });

  for (const result of row.says) {
    if (typeof result === 'string') expect(text, row.test).toContain(result);
    else expect(text, row.test).toMatch(result);
  }
}
