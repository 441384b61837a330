// Generates fuzz requests: some valid, most slightly wrong, some garbage. The same seed generates
// the same requests.
import type { Random } from '#kernel/host.ts';
import type { ExternalRequestHead } from '#actions/command.ts';
import { chance, nastyNames, nastyValue, pick, spoil, spoilText, type Json } from './nasty.ts';
import {
  names,
  namespaces,
  subresources,
  plainPaths,
  queries,
  accepts,
  types,
  patchTypes,
} from './request-parts.ts';
import { goodSample, isGood, sampleOf, type SampleKind } from './samples.ts';

export class RequestMaker {
  private readonly random: Random;
  private readonly kinds: readonly SampleKind[];
  /** The common kinds, which are tried most often. */
  private readonly usual: readonly SampleKind[];

  constructor(random: Random, kinds: readonly SampleKind[]) {
    this.random = random;
    this.kinds = kinds;

    const wanted = [
      'Pod',
      'Deployment',
      'Service',
      'ConfigMap',
      'Secret',
      'Job',
      'StatefulSet',
      'CustomResourceDefinition',
      'Namespace',
      'Ingress',
      'NetworkPolicy',
      'HorizontalPodAutoscaler',
    ];
    this.usual = kinds.filter((kind) => wanted.includes(kind.kind));
  }

  next(): ExternalRequestHead {
    const { random } = this;
    if (chance(random, 0.08)) return this.nonResourceRequest();

    const kind = pick(random, chance(random, 0.6) ? this.usual : this.kinds);
    const method = pick(random, [
      'GET',
      'GET',
      'POST',
      'POST',
      'POST',
      'PUT',
      'PUT',
      'PATCH',
      'PATCH',
      'PATCH',
      'PATCH',
      'DELETE',
    ] as const);
    const name = chance(random, 0.9) ? pick(random, names) : pick(random, nastyNames);
    const onCollection = chance(
      random,
      { POST: 0.95, DELETE: 0.05, GET: 0.6 }[method as string] ?? 0.03,
    );
    const path = this.path(kind, onCollection ? undefined : name);
    const query = this.query(method);
    const headers = this.headers();
    if (method === 'GET')
      return {
        method,
        path,
        query: chance(random, 0.1) ? [...query, ['watch', '1'], ['timeoutSeconds', '1']] : query,
        headers,
      };
    if (method === 'PATCH') return { method, path, query, ...this.patch(kind, name, headers) };
    if (method === 'DELETE')
      return {
        method,
        path,
        query,
        ...(chance(random, 0.5) ? { headers } : this.body(this.deleteOptions(), headers)),
      };
    return { method, path, query, ...this.body(this.object(kind, name, path), headers) };
  }

  /** Requests that create the objects to which most other requests refer. */
  goodOnes(): readonly ExternalRequestHead[] {
    return this.kinds
      .filter((kind) => isGood(kind.kind))
      .map((kind) => {
        const groupPath =
          kind.group === '' ? `/api/${kind.version}` : `/apis/${kind.group}/${kind.version}`;
        const namespacePath = kind.namespaced ? '/namespaces/default' : '';
        return {
          method: 'POST' as const,
          path: `${groupPath}${namespacePath}/${kind.resource}`,
          query: [],
          headers: { 'content-type': 'application/json' },
          body: JSON.stringify(goodSample(kind, 'a')),
        };
      });
  }

  private nonResourceRequest(): ExternalRequestHead {
    const { random } = this;
    const method = pick(random, [
      'GET',
      'GET',
      'POST',
      'PUT',
      'PATCH',
      'DELETE',
      'HEAD',
      'OPTIONS',
    ] as const);
    const [path = '/', query = ''] = pick(random, plainPaths).split('?');
    const head = {
      method,
      path: chance(random, 0.3) ? this.spoilPath(path) : path,
      query: [...new URLSearchParams(query), ...this.query(method)],
    };

    return method === 'GET' || method === 'HEAD'
      ? { ...head, headers: this.headers() }
      : { ...head, ...this.body(nastyValue(random), this.headers()) };
  }

  private path(kind: SampleKind, name: string | undefined): string {
    const { random } = this;
    const base = kind.group === '' ? `/api/${kind.version}` : `/apis/${kind.group}/${kind.version}`;
    const namespaced = chance(random, 0.97) ? kind.namespaced : !kind.namespaced;
    const place =
      namespaced && (name !== undefined || chance(random, 0.9))
        ? `/namespaces/${chance(random, 0.95) ? pick(random, namespaces) : encode(pick(random, nastyNames))}`
        : '';
    const path = `${base}${place}/${kind.resource}${name === undefined ? '' : `/${encode(name)}`}`;
    const whole =
      name !== undefined && chance(random, 0.15) ? `${path}/${pick(random, subresources)}` : path;

    return chance(random, 0.03) ? this.spoilPath(whole) : whole;
  }

  private spoilPath(path: string): string {
    const { random } = this;
    const at = random.below(path.length + 1);
    return (
      path.slice(0, at) +
      pick(random, [
        '%',
        '%zz',
        '%00',
        '%2F',
        '//',
        '/../',
        '/./',
        ';',
        '%c0%af',
        'é',
        '\\',
        '/__proto__',
        '?',
      ]) +
      path.slice(at)
    );
  }

  private query(method: string): readonly (readonly [string, string])[] {
    const { random } = this;
    const found: [string, string][] = [];
    const count = chance(random, 0.5) ? 0 : 1 + random.below(method === 'GET' ? 4 : 3);
    for (let i = 0; i < count; i++) {
      const [name, values] = pick(random, queries);
      found.push([name, pick(random, values)]);
    }

    return found;
  }

  private headers(): Readonly<Record<string, string>> {
    const { random } = this;
    const headers: Record<string, string> = {
      accept: chance(random, 0.8) ? 'application/json' : pick(random, accepts),
    };
    if (chance(random, 0.03))
      headers['impersonate-user'] = pick(random, [
        'jane',
        'system:serviceaccount:default:default',
        '',
        '__proto__',
        'system:anonymous',
      ]);
    if (chance(random, headers['impersonate-user'] === undefined ? 0.002 : 0.3))
      headers['impersonate-group'] = pick(random, ['dev', 'system:masters', '']);
    if (chance(random, headers['impersonate-user'] === undefined ? 0.002 : 0.3))
      headers['impersonate-extra-__proto__'] = 'x';
    if (chance(random, 0.02))
      headers['authorization'] = pick(random, [
        'Bearer a.b.c',
        'Bearer ',
        'Bearer eyJhbGciOiJub25lIn0.e30.',
        'Basic x',
        `Bearer ${'x'.repeat(9000)}`,
        'Bearer abcdef.0123456789abcdef',
      ]);
    if (chance(random, 0.05))
      headers['user-agent'] = pick(random, ['kubectl/v1.36.0', '', 'x'.repeat(4000), '한글', '/']);
    return headers;
  }

  private object(kind: SampleKind, name: string, path: string): Json {
    const { random } = this;
    let value = validBody(random, path, kind, name);
    const times = chance(random, 0.45) ? 0 : 1 + random.below(3);
    for (let i = 0; i < times; i++) value = spoil(random, value);
    return value;
  }

  private deleteOptions(): Json {
    const { random } = this;
    const options: Json = {
      apiVersion: 'v1',
      kind: 'DeleteOptions',
      gracePeriodSeconds: 0,
      propagationPolicy: 'Background',
      preconditions: { uid: 'x' },
    };

    return chance(random, 0.3) ? { gracePeriodSeconds: 0 } : spoil(random, options);
  }

  /** The value as text, usually not truncated. */
  private body(
    value: Json,
    headers: Readonly<Record<string, string>>,
    given?: string,
  ): Pick<ExternalRequestHead, 'headers' | 'body' | 'bytes'> {
    const { random } = this;
    const type = given ?? (chance(random, 0.94) ? 'application/json' : pick(random, types));
    const all = { ...headers, 'content-type': type };
    if ((type.includes('protobuf') || type.includes('cbor')) && chance(random, 0.8))
      return {
        headers: all,
        bytes: Buffer.from(
          random.letters(4 + random.below(60), 'k8s\u0000\u0001\n\u0012ab\u007f'),
        ).toString('base64'),
      };

    const text = JSON.stringify(value);
    return { headers: all, body: chance(random, 0.12) ? spoilText(random, text) : text };
  }

  private patch(
    kind: SampleKind,
    name: string,
    headers: Readonly<Record<string, string>>,
  ): Pick<ExternalRequestHead, 'headers' | 'body' | 'bytes'> {
    const { random } = this;
    const type = pick(random, patchTypes);
    if (type === 'application/json-patch+json') return this.body(this.jsonPatch(), headers, type);

    const sample = sampleOf(random, kind, name);
    let value = chance(random, 0.4)
      ? sample
      : pick<Json>(random, [
          { metadata: { labels: { a: 'b', app: null } } },
          { metadata: { finalizers: ['example.com/x'] } },
          { spec: { replicas: 5 } },
          { spec: { template: { spec: { containers: [{ name: 'c', image: 'nginx:1.28' }] } } } },
          { spec: { template: { spec: { $patch: 'replace', containers: [] } } } },
          { spec: { containers: [{ $patch: 'delete', name: 'c' }] } },
          { metadata: { $retainKeys: ['name'], '$deleteFromPrimitiveList/finalizers': ['x'] } },
          {
            '$setElementOrder/spec': [1],
            spec: {
              '$setElementOrder/ports': [{ port: 80 }],
              ports: [{ port: 80, $patch: 'merge' }],
            },
          },
          { data: { a: null, z: 'y' } },
          { $patch: 'delete' },
          { $patch: 5 },
          { status: { phase: 'x' } },
        ]);
    if (chance(random, 0.6)) value = spoil(random, value);
    return this.body(value, headers, type);
  }

  private jsonPatch(): Json {
    const { random } = this;
    const pointer = (): string =>
      pick(random, [
        '',
        '/',
        '/metadata',
        '/metadata/labels/a',
        '/metadata/labels/app',
        '/metadata/annotations',
        '/spec',
        '/spec/replicas',
        '/spec/template/spec/containers/0',
        '/spec/template/spec/containers/-',
        '/spec/containers/99999999999',
        '/spec/containers/-1',
        '/spec/containers/01',
        '/metadata/__proto__/polluted',
        '/__proto__/polluted',
        '/constructor/prototype/polluted',
        '/metadata/name',
        '/kind',
        '/data/a',
        '/data/a~1b',
        '/data/~2',
        '/x/y/z',
        'metadata',
        '/metadata/ownerReferences/-',
        '/status',
      ]);
    const step = (): Json =>
      pick<Json>(random, [
        { op: 'add', path: pointer(), value: nastyValue(random) },
        { op: 'replace', path: pointer(), value: nastyValue(random) },
        { op: 'remove', path: pointer() },
        { op: 'test', path: pointer(), value: nastyValue(random) },
        { op: 'copy', from: pointer(), path: pointer() },
        { op: 'move', from: pointer(), path: pointer() },
        { op: pick(random, nastyNames), path: pointer() },
        { op: 'add' },
        { path: 5, op: 'add', value: 1 },
        nastyValue(random),
      ]);
    const steps: Json = Array.from({ length: 1 + random.below(4) }, step);
    if (chance(random, 0.05)) return nastyValue(random);
    if (chance(random, 0.01))
      return Array.from({ length: 2000 }, () => ({
        op: 'copy',
        from: '/metadata',
        path: '/metadata/labels/a',
      }));
    return steps;
  }
}

function encode(text: string): string {
  try {
    return encodeURIComponent(text);
  } catch {
    return '%ed%a0%80';
  }
}

function validBody(random: Random, path: string, kind: SampleKind, name: string): Json {
  if (path.endsWith('/scale'))
    return {
      apiVersion: 'autoscaling/v1',
      kind: 'Scale',
      metadata: { name },
      spec: { replicas: 3 },
    } as Json;
  if (path.endsWith('/eviction'))
    return { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } } as Json;
  return sampleOf(random, kind, name);
}
