// Reads a Helm chart for its close-up: from the Secrets of a release, or from its folder.
import type { Secret } from '#api/generated/core-v1.ts';
import { decodeBase64, decodeBase64Bytes, decodeUtf8 } from '#lib/base64.ts';
import { memoizeByIdentity } from '#lib/memoize.ts';
import { ascending } from '#lib/order.ts';
import { tryParseYaml } from '#lang/yaml/parse-yaml.ts';
import { gunzip } from '#wire/files/gzip.ts';
import type { Snapshot } from '../../snapshot.ts';

export interface ReleaseName {
  readonly namespace: string;
  readonly name: string;
}

/** Values are keyed by their path, such as `image.tag`. */
export interface ChartSource {
  readonly chart: string;
  readonly defaults: ReadonlyMap<string, string>;
  readonly given: ReadonlyMap<string, string>;
  /** By path, such as `templates/service.yaml`. */
  readonly templates: ReadonlyMap<string, string>;
  /** The rendered manifests. */
  readonly documents: readonly string[];
}

interface Revision extends ChartSource {
  readonly release: string;
  readonly number: number;
  readonly status: string;
}

/** The part of Helm's own JSON that is drawn. */
interface StoredRelease {
  readonly name: string;
  readonly version: number;
  readonly info: { readonly status: string };
  readonly chart: {
    readonly metadata: { readonly name: string };
    readonly templates: readonly { readonly name: string; readonly data: string }[];
    readonly values: unknown;
  };
  readonly config?: unknown;
  readonly manifest?: string;
  readonly hooks?: readonly { readonly manifest: string }[];
}

/** A list's items are left out, because their paths don't tell whether they're secret, as in `env`. */
function flatten(value: unknown, path = ''): readonly (readonly [string, string])[] {
  if (Array.isArray(value)) return [[path, value.length === 0 ? '[]' : '[…]']];
  if (typeof value !== 'object' || value === null)
    return path === '' ? [] : [[path, String(value)]];
  return Object.entries(value).flatMap(([key, each]) =>
    flatten(each, path === '' ? key : `${path}.${key}`),
  );
}

const readTemplates = (files: readonly (readonly [string, string])[]) =>
  new Map(
    files
      .filter(([path]) => /^templates\/.*\.ya?ml$/.test(path))
      .sort(([a], [b]) => ascending(a, b)),
  );

export const isRelease = ({ type }: Secret): boolean => type === 'helm.sh/release.v1';

/** Like Helm, this skips a Secret that it can't read. */
const readRevision = memoizeByIdentity(({ data }: Secret): readonly Revision[] => {
  const bytes = decodeBase64Bytes(decodeBase64(data?.['release'] ?? '') ?? '') ?? [];
  try {
    const stored = JSON.parse(gunzip(decodeUtf8(bytes, true)) ?? '') as StoredRelease;
    const { chart, manifest = '', hooks = [] } = stored;
    return [
      {
        release: stored.name,
        number: stored.version,
        status: stored.info.status,
        chart: chart.metadata.name,
        defaults: new Map(flatten(chart.values)),
        given: new Map(flatten(stored.config)),
        templates: readTemplates(
          chart.templates.map((each) => [each.name, decodeBase64(each.data) ?? '']),
        ),
        documents: [...manifest.split(/^---$/m), ...hooks.map((each) => each.manifest)],
      },
    ];
  } catch {
    return [];
  }
});

/** The last `count` revisions of a release, oldest first. The default is the one with the newest revision. */
export function revisionsOf(
  snapshot: Snapshot,
  release: ReleaseName | undefined,
  count: number,
): readonly Revision[] {
  const secrets = snapshot.list<Secret>('Secret', '').filter(isRelease);
  const newest = secrets.at(-1)?.metadata;
  const { namespace, name } = release ?? {
    namespace: newest?.namespace,
    name: newest?.labels?.['name'],
  };
  const numberOf = ({ metadata }: Secret) => Number(metadata.labels?.['version']);

  return secrets
    .filter(
      ({ metadata }) => metadata.namespace === namespace && metadata.labels?.['name'] === name,
    )
    .sort((a, b) => numberOf(a) - numberOf(b))
    .slice(-count)
    .flatMap((each) => readRevision(each));
}

/** The chart on the laptop whose `Chart.yaml` was written last. */
export function chartOnDisk(snapshot: Snapshot): ChartSource | undefined {
  const all = snapshot
    .files()
    .filter(({ kind, machine }) => kind === 'chart' && machine === 'laptop');
  const folder = all
    .findLast(({ path }) => path.endsWith('/Chart.yaml'))
    ?.path.replace(/[^/]+$/, '');
  if (folder === undefined) return undefined;

  const files = all
    .filter(({ path }) => path.startsWith(folder))
    .map(({ path, value }) => [path.slice(folder.length), String(value)] as const);
  const fieldsOf = (file: string) =>
    new Map(flatten(tryParseYaml(new Map(files).get(file) ?? '').value));

  return {
    chart: fieldsOf('Chart.yaml').get('name') ?? '',
    defaults: fieldsOf('values.yaml'),
    given: new Map(),
    templates: readTemplates(files),
    documents: [],
  };
}
