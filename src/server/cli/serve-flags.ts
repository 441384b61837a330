// Parses and validates the flags of `npm run serve`.
import { isIP } from 'node:net';
import { parseArgs } from 'node:util';
import { definedFields } from '#lib/defined-fields.ts';
import { parseDuration } from '#lib/time.ts';
import { presetNames, type PresetName } from '#actions/run.ts';
import { parseImageName } from '#wire/images/image-name.ts';
import { isLoopback } from '../proxy/access-rules.ts';
import type { ServeOptions } from '../serve-cluster.ts';
import { usualPorts } from '../usual-port.ts';

export class ServeFlagsError extends Error {}

/** The bare preset has no API server to serve. */
const served: readonly PresetName[] = presetNames.filter((name) => name !== 'bare');

export const usage = `usage: terrarium [flags]          start a cluster for kubectl and tests (in a checkout: npm run serve -- [flags])
       terrarium page [--port N]  serve the web UI
       terrarium attach [--help]  show your real cluster in the web UI
       terrarium check FILE.md    run a tutorial's code blocks
       terrarium export DIR       copy the web UI's static files to your site
       terrarium --version

  --preset NAME      ${served.join(', ')} (default)
  --nodes N          number of nodes (set by the preset)
  --seed N           the random seed; the same seed gives the same cluster (1)
  --plain            use kubeadm's defaults: no StorageClass, and self-signed kubelet certificates
  --speed N          simulated seconds per real second, 0.01 to 1000 (1)
  --starts-ago TIME  start the clock in the past, such as 2h; skipping and --speed then end at the present
  --webhook-port N   let the cluster call webhooks at https://127.0.0.1:N on this machine; repeatable
  --port N           HTTPS port, or 0 for any free port (0; with --state 6443, so that its kubeconfig stays valid)
  --https / --no-https
  --http [PORT]      also serve plain HTTP without authentication, on loopback only (a free port)
  --host ADDRESS     the address to listen on; anything other than loopback is reachable from the network (127.0.0.1)
  --allow-host NAME  an additional hostname that clients can use; repeatable
  --apply PATH       apply this file, folder or kustomization before printing KUBECONFIG; repeatable
  --missing-image NAME
                     make pulls of this image fail; omit the tag to match all tags; repeatable
  --record           keep every input in memory, for /terrarium/v1/snapshot and link
  --state FILE       save the run to this file, and resume it if the file exists
  --page [PORT]      serve the built page and use the cluster in the open tab (${usualPorts.page})
  --help`;

export type ServeFlags = Omit<ServeOptions, 'onCrash' | 'onReplay'> & {
  readonly pagePort?: number | 'usual';
  readonly plain?: boolean;
  readonly apply?: readonly string[];
};

const bareValues = { '--http': '0', '--page': 'usual' };

/** `--http` and `--page` take an optional value, which parseArgs does not support. */
function withDefaults(args: readonly string[]): string[] {
  return args.map((arg, at) =>
    (arg === '--http' || arg === '--page') && !/^\d+$/.test(args[at + 1] ?? '')
      ? `${arg}=${bareValues[arg]}`
      : arg,
  );
}

function parse(args: readonly string[]) {
  try {
    return parseArgs({
      args: withDefaults(args),
      options: {
        preset: { type: 'string' },
        nodes: { type: 'string' },
        plain: { type: 'boolean' },
        seed: { type: 'string' },
        speed: { type: 'string', default: '1' },
        'starts-ago': { type: 'string' },
        'webhook-port': { type: 'string', multiple: true },
        port: { type: 'string' },
        https: { type: 'boolean', default: true },
        http: { type: 'string' },
        page: { type: 'string' },
        host: { type: 'string', default: '127.0.0.1' },
        'allow-host': { type: 'string', multiple: true },
        apply: { type: 'string', multiple: true },
        'missing-image': { type: 'string', multiple: true },
        record: { type: 'boolean' },
        state: { type: 'string' },
        help: { type: 'boolean', short: 'h' },
      },
      allowNegative: true,
    }).values;
  } catch (error) {
    throw new ServeFlagsError((error as Error).message.replace(/\. To specify.*$/s, ''));
  }
}

function number(name: string, text: string, least: number, most: number, whole: boolean): number {
  const value = Number(text);
  if (
    text.trim() === '' ||
    !Number.isFinite(value) ||
    value < least ||
    value > most ||
    (whole && !Number.isInteger(value))
  )
    throw new ServeFlagsError(
      `--${name} must be a ${whole ? 'whole ' : ''}number from ${least} to ${most}, not ${JSON.stringify(text)}`,
    );
  return value;
}

function readStartsAgo(text: string): number {
  const ms = parseDuration(text) ?? -1;
  if (ms < 0 || ms > 8760 * 3_600_000)
    throw new ServeFlagsError(
      `--starts-ago must be a duration from 0s to 8760h, such as 2h, not ${JSON.stringify(text)}`,
    );
  return ms;
}

/**
 * Rejects flags that conflict with `--page`: the page controls the cluster, its speed and its
 * recording.
 */
function rejectFlagsWithPage(given: Readonly<Record<string, unknown>>): void {
  for (const name of [
    'preset',
    'nodes',
    'plain',
    'seed',
    'state',
    'http',
    'apply',
    'missing-image',
    'record',
    'starts-ago',
    'webhook-port',
  ])
    if (given[name] !== undefined)
      throw new ServeFlagsError(`--${name} does not go with --page: the page has its own`);
  if (given['https'] === false)
    throw new ServeFlagsError('--no-https does not go with --page: kubectl needs HTTPS');
  if (!isLoopback(String(given['host'])))
    throw new ServeFlagsError('--page is for this machine: leave --host out');
}

export function readServeFlags(args: readonly string[]): ServeFlags | 'help' {
  const given = parse(args);
  if (given.help === true) return 'help';
  if (given.state?.trim() === '') throw new ServeFlagsError('--state must name a file');
  for (const image of given['missing-image'] ?? [])
    if ('problem' in parseImageName(image))
      throw new ServeFlagsError(`--missing-image must name an image, not ${JSON.stringify(image)}`);
  if (given.state !== undefined && given['starts-ago'] !== undefined)
    throw new ServeFlagsError(
      '--starts-ago does not go with --state: a saved run keeps its own clock',
    );

  const preset = (given.preset ?? 'default') as PresetName;
  if (!presetNames.includes(preset))
    throw new ServeFlagsError(
      `there is no preset ${JSON.stringify(preset)}; there are ${served.join(', ')}`,
    );
  if (!served.includes(preset))
    throw new ServeFlagsError(
      `preset ${preset} is machines without a cluster: there is nothing to serve`,
    );

  const { host } = given;
  const defaultPort = given.state === undefined ? '0' : '6443';
  if (host !== 'localhost' && isIP(host) === 0)
    throw new ServeFlagsError(
      `--host must be an address, not ${JSON.stringify(host)}; names go to --allow-host`,
    );
  if (given.http !== undefined && !isLoopback(host))
    throw new ServeFlagsError(
      `--http asks nobody who they are: with --host ${host} anyone on the network would be the administrator. Leave one of them out`,
    );
  if (given.page !== undefined) rejectFlagsWithPage(given);
  if (given.https === false && given.http === undefined)
    throw new ServeFlagsError('--no-https without --http leaves nothing to serve');
  return {
    preset,
    host,
    port:
      given.https === false
        ? undefined
        : number('port', given.port ?? defaultPort, 0, 65_535, true),
    ...definedFields({
      httpPort: given.http === undefined ? undefined : number('http', given.http, 0, 65_535, true),
    }),
    speed: number('speed', given.speed, 0.01, 1000, false),
    seed: number('seed', given.seed ?? '1', 0, 2 ** 31, true),
    ...definedFields({
      nodes: given.nodes === undefined ? undefined : number('nodes', given.nodes, 0, 5000, true),
      startsAgoMs:
        given['starts-ago'] === undefined ? undefined : readStartsAgo(given['starts-ago']),
      webhookPorts: given['webhook-port'] && [
        ...new Set(
          given['webhook-port'].map((port) => number('webhook-port', port, 1, 65_535, true)),
        ),
      ],
      apply: given.apply,
      missingImages: given['missing-image'],
      record: given.record || undefined,
      plain: given.plain || undefined,
      allowedHosts: given['allow-host'],
      stateFile: given.state,
      pagePort:
        given.page === undefined || given.page === 'usual'
          ? given.page
          : number('page', given.page, 0, 65_535, true),
      chosen:
        given.preset === undefined && given.seed === undefined && given.nodes === undefined
          ? undefined
          : true,
    }),
  };
}
