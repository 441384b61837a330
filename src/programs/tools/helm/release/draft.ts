// Renders a chart into a revision that is not stored yet.
import { formatNanoTime } from '#lib/time.ts';
import { toJson, type Dict } from '#lang/template/values.ts';
import type { Host } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import type { Chart } from '../chart/chart.ts';
import { joinDocuments, sortManifests } from '../chart/manifests.ts';
import { render, type LookupArguments, type RenderOptions } from '../chart/render.ts';
import { checkSchemas } from '../chart/schema.ts';
import { computeValues } from '../chart/values.ts';
import { HelmError } from '../errors.ts';
import type { Files } from '../files.ts';
import { satisfies } from '../semver.ts';
import type { Cluster } from './cluster.ts';
import { storedChart, type Release } from './release.ts';

export interface Order {
  readonly name: string;
  /** The chart, with its subcharts resolved. */
  readonly chart: Chart;
  readonly given: Dict;
  readonly checksSchemas: boolean;
}

const namePattern = String.raw`^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$`;

export function checkReleaseName(name: string): void {
  if (name.length > 53 || !new RegExp(namePattern).test(name))
    throw new HelmError(
      `release name check failed: release name "${name}": invalid release name, must match regex ${namePattern} and the length must not be longer than 53`,
    );
}

/** The maximum length of a chain of lookups in which each depends on the previous result. */
const maxRounds = 8;

/**
 * A template can't wait for the network, so this renders, fetches what `lookup` requested, and
 * renders again.
 */
function* renderWithLookups(
  cluster: Cluster,
  attempt: (lookup: (...args: LookupArguments) => unknown) => Files,
): Task<Files> {
  const answers = new Map<string, unknown>();
  for (let round = 1; ; round++) {
    const open = new Map<string, LookupArguments>();
    const isLast = (): boolean => open.size === 0 || round === maxRounds;
    try {
      const rendered = attempt((...args) => {
        if (!answers.has(args.join(' '))) open.set(args.join(' '), args);
        return answers.get(args.join(' '));
      });
      if (isLast()) return rendered;
    } catch (error) {
      if (isLast() || !(error instanceof HelmError)) throw error;
    }

    for (const [key, args] of open) answers.set(key, yield* cluster.lookup(...args));
  }
}

/** Without a cluster, `lookup` finds nothing. */
export function* renderOrder(
  host: Host,
  { chart, given, checksSchemas }: Order,
  options: RenderOptions,
  cluster?: Cluster,
): Task<Files> {
  const { type, kubeVersion } = chart.metadata;
  if (type === 'library') throw new HelmError('library charts are not installable');
  if (checksSchemas) checkSchemas(host, chart, computeValues(chart, given));
  if (kubeVersion && !satisfies(options.capabilities.kubeVersion, kubeVersion))
    throw new HelmError(
      `chart requires kubeVersion: ${kubeVersion} which is incompatible with Kubernetes ${options.capabilities.kubeVersion}`,
    );

  const attempt = (more?: Partial<RenderOptions>): Files =>
    render(host, chart, computeValues(chart, given), { ...options, ...more });

  return cluster === undefined
    ? attempt()
    : yield* renderWithLookups(cluster, (lookup) => attempt({ lookup }));
}

/** `previous` is the latest revision of that name, if there is one. */
export function* draftRelease(
  cluster: Cluster,
  order: Order,
  previous: Release | undefined,
  isUpgrade: boolean,
  looksUp: boolean,
): Task<Release> {
  const { host, namespace } = cluster;
  const { name, chart, given } = order;
  const revision = (previous?.version ?? 0) + 1;
  const options = {
    release: { name, namespace, revision, isUpgrade },
    capabilities: yield* cluster.capabilities(),
  };
  const rendered = yield* renderOrder(host, order, options, looksUp ? cluster : undefined);
  const { documents, hooks } = sortManifests(rendered);
  const now = formatNanoTime(host.clock.wallMs());
  return {
    name,
    namespace,
    version: revision,
    info: {
      first_deployed: (isUpgrade ? previous?.info.first_deployed : undefined) ?? now,
      last_deployed: now,
      status: isUpgrade ? 'pending-upgrade' : 'pending-install',
      description: isUpgrade ? 'Preparing upgrade' : 'Initial install underway',
      notes: rendered.get(`${chart.metadata.name}/templates/NOTES.txt`) ?? '',
    },
    chart: storedChart(chart),
    config: given.size === 0 ? undefined : toJson(given),
    manifest: joinDocuments(documents),
    hooks,
    apply_method: 'ssa',
  };
}
