// Reads a chart, with its subcharts, from a folder or an archive.
import type { Dict } from '#lang/template/values.ts';
import { tryParseYaml } from '#lang/yaml/parse-yaml.ts';
import type { Disk } from '#kernel/host.ts';
import { gunzip, gzip } from '#wire/files/gzip.ts';
import { readArchive, writeArchive } from '#wire/files/tar.ts';
import { folderMarker } from '#wire/files/folder-marker.ts';
import * as v from 'valibot';
import { HelmError } from '../errors.ts';
import { baseName, cleanPath, filesBelow, globMatcher, type Files } from '../files.ts';
import { parseVersion } from '../semver.ts';
import { parseValues } from './values-file.ts';

/** Helm reads `appVersion: 2` as a string. */
const text = v.pipe(v.union([v.string(), v.number(), v.boolean()]), v.transform(String));
const maybeText = v.optional(text);
const texts = v.optional(v.array(text));

const dependencySchema = v.object({
  name: text,
  version: maybeText,
  repository: v.optional(text, ''),
  condition: maybeText,
  tags: texts,
  'import-values': v.optional(
    v.array(v.union([v.string(), v.object({ child: text, parent: text })])),
  ),
  alias: maybeText,
});

const metadataSchema = v.object({
  name: v.optional(text, ''),
  home: maybeText,
  sources: texts,
  version: v.optional(text, ''),
  description: maybeText,
  keywords: texts,
  maintainers: v.optional(v.array(v.object({ name: maybeText, email: maybeText, url: maybeText }))),
  icon: maybeText,
  apiVersion: maybeText,
  appVersion: maybeText,
  deprecated: v.optional(v.boolean()),
  annotations: v.optional(v.record(v.string(), text)),
  kubeVersion: maybeText,
  dependencies: v.optional(v.array(dependencySchema)),
  type: maybeText,
});

export type Metadata = v.InferOutput<typeof metadataSchema>;
export type Dependency = v.InferOutput<typeof dependencySchema>;

export interface Chart {
  readonly metadata: Metadata;
  readonly values: Dict;
  /** All files, including those of the subcharts. */
  readonly files: Files;
  readonly subcharts: readonly Chart[];
}

/**
 * Does not check for required fields. A chart with API version 1 lists its dependencies in a
 * separate file.
 */
export function readMetadata(files: Files): Metadata {
  const yaml = files.get('Chart.yaml');
  if (yaml === undefined) throw new HelmError('Chart.yaml file is missing');

  const documents = [yaml, files.get('requirements.yaml') ?? ''].map(tryParseYaml);
  const problem = documents.find((each) => each.problem !== undefined)?.problem;
  if (problem !== undefined)
    throw new HelmError(
      `cannot load Chart.yaml: error converting YAML to JSON: ${problem.message}`,
    );

  const withoutNulls = JSON.stringify(
    Object.assign({}, ...documents.map((each) => each.value)),
    (_, value: unknown) => value ?? undefined,
  );
  const { success, output, issues } = v.safeParse(metadataSchema, JSON.parse(withoutNulls));
  if (success) return output;
  throw new HelmError(`cannot load Chart.yaml: ${v.getDotPath(issues[0])}: ${issues[0].message}`);
}

function findMetadataProblem({
  name,
  version,
  type = 'application',
}: Metadata): string | undefined {
  if (name === '') return 'name is required';
  if (name !== baseName(name) || /^\.\.?$/.test(name)) return `name "${name}" is invalid`;
  if (version === '') return 'version is required';
  if (parseVersion(version) === undefined) return `version "${version}" is invalid`;
  return type === 'application' || type === 'library'
    ? undefined
    : 'type must be application or library';
}

/** An archive can contain itself. */
const maxDepth = 10;

export function loadChart(files: Files, depth = 0): Chart {
  const metadata = { apiVersion: 'v1', ...readMetadata(files) };
  const problem = findMetadataProblem(metadata);
  if (problem !== undefined) throw new HelmError(`validation: chart.metadata.${problem}`);
  if (depth > maxDepth) throw new HelmError(`subcharts are nested more than ${maxDepth} deep`);

  const below = filesBelow(files, 'charts');
  const names = new Set(
    [...below.keys()].map((path) => path.replace(/\/.*/, '')).filter((name) => !/^[._]/.test(name)),
  );
  const subcharts = [...names].sort().flatMap((name) => {
    const archive = below.get(name);
    if (archive === undefined) return loadChart(filesBelow(below, name), depth + 1);
    return name.endsWith('.tgz') ? loadChart(unpack(archive, name), depth + 1) : [];
  });

  return {
    metadata,
    files,
    subcharts,
    values: parseValues(files.get('values.yaml') ?? '', 'cannot load values.yaml'),
  };
}

/** Reads the chart at an absolute path. Returns undefined if nothing is there. */
export function readChartFiles(disk: Disk, path: string): Files | undefined {
  const archive = disk.readText(path);
  if (archive !== undefined) return unpack(archive, path);
  if (!disk.exists(path)) return undefined;

  const prefix = path.replace(/\/?$/, '/');
  if (!disk.exists(`${prefix}Chart.yaml`))
    throw new HelmError(
      `unable to detect chart at ${prefix}Chart.yaml: open ${prefix}Chart.yaml: no such file or directory`,
    );

  // The shell represents an empty folder with a file named .folder.
  const isIgnored = ignoreRules(
    `${disk.readText(`${prefix}.helmignore`) ?? ''}\ntemplates/.?*\n${folderMarker}`,
  );
  const names = disk.list(path).map((each) => each.slice(prefix.length));
  return new Map(
    names
      .filter((name) => !isIgnored(name))
      .map((name) => [name, disk.readText(prefix + name) ?? '']),
  );
}

/** A rule without a slash applies in every folder, and one that ends in a slash only to folders. */
function ignoreRules(rules: string): (path: string) => boolean {
  const lines = rules.split('\n').map((line) => line.trim());
  const matchers = lines
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => {
      const glob = line.replace(/^\/|\/$/g, '');
      return globMatcher(
        `${/\/./.test(line) ? '' : '{,**/}'}${glob}${line.endsWith('/') ? '/**' : '{,/**}'}`,
      );
    });

  return (path) => matchers.some((matches) => matches(path));
}

function unpack(archive: string, name: string): Files {
  const tar = gunzip(archive);
  const entries = tar === undefined ? undefined : readArchive(tar);
  if (entries === undefined)
    throw new HelmError(`file '${name}' does not appear to be a gzipped archive`);

  const files = entries
    .filter(({ folder }) => !folder)
    .map((entry) => [cleanPath(entry.name.replace(/^[^/]*\/+/, '')), entry.content] as const);
  if (files.some(([path]) => path.startsWith('..')))
    throw new HelmError('chart illegally references parent directory');
  return new Map(files);
}

export const archiveName = ({ name, version }: Metadata): string => `${name}-${version}.tgz`;

export const pack = ({ metadata, files }: Chart): string =>
  gzip(
    writeArchive(
      [...files].map(([path, content]) => ({
        name: `${metadata.name}/${path}`,
        folder: false,
        content,
      })),
    ),
  );
