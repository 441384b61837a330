// The links that the kubelet keeps on a node: `..data` in the volumes that it writes, and
// /var/log/containers. They are computed when a shell reads them, so they cost nothing per pod.
// Source: kubernetes pkg/volume/util/atomic_writer.go, pkg/kubelet/kuberuntime/legacy.go.
import { formatTime } from '#lib/time.ts';
import { hashText } from '#kernel/hash.ts';
import type { ComputedFiles } from '#kernel/host.ts';
import type { ContainerStatus } from '#wire/node/cri.ts';
import type { KubeletContext } from '../context.ts';
import { podNameLabel, podNamespaceLabel } from '../containers/pod-runtime.ts';

/** Splits a path into a volume that the kubelet writes, the first name in it, and the rest. */
const inVolume =
  /^(\/var\/lib\/kubelet\/pods\/[^/]+\/volumes\/kubernetes\.io~(?:configmap|secret|projected|downward-api)\/[^/]+)\/([^/]+)(.*)$/;
const logLinks = '/var/log/containers/';
const logs = '/var/log/pods/';

const logLinkOf = ({ labels, metadata, id }: ContainerStatus): string =>
  `${logLinks}${labels[podNameLabel]}_${labels[podNamespaceLabel]}_${metadata.name}-${id}.log`;

/**
 * The disk stores `VOLUME/key`. A shell sees it as `VOLUME/VERSION/key`, with the links
 * `key -> ..data/key` and `..data -> VERSION`.
 */
export class KubeletFiles implements ComputedFiles {
  readonly #kubelet: Pick<KubeletContext, 'host' | 'runtime'>;

  constructor(kubelet: Pick<KubeletContext, 'host' | 'runtime'>) {
    this.#kubelet = kubelet;
  }

  linkAt(path: string): string | undefined {
    if (path.startsWith(logLinks))
      return this.#containers().find((each) => logLinkOf(each) === path)?.logPath;

    const [, volume, name, rest] = inVolume.exec(path) ?? [];
    if (volume === undefined || rest !== '') return undefined;

    const { disk } = this.#kubelet.host;
    if (name === '..data') return disk.exists(volume) ? this.#versionOf(volume) : undefined;
    return disk.exists(path) ? `..data/${name}` : undefined;
  }

  storedAt(path: string): string {
    const [, volume, name, rest] = inVolume.exec(path) ?? [];
    return volume !== undefined && (name === '..data' || name === this.#versionOf(volume))
      ? volume + rest
      : path;
  }

  /** Whether the path is the log of a container that has printed nothing. */
  isEmptyFile(path: string): boolean {
    return path.startsWith(logs) && this.#containers().some(({ logPath }) => logPath === path);
  }

  list(folder: string): readonly string[] {
    const prefix = folder === '/' ? '/' : `${folder}/`;
    const versions = new Map<string, string>();
    const paths = this.#kubelet.host.disk.list(this.storedAt(folder)).flatMap((path) => {
      const [, volume, name, rest] = inVolume.exec(path) ?? [];
      if (volume === undefined) return path;
      if (!versions.has(volume)) versions.set(volume, this.#versionOf(volume));
      return [
        `${volume}/..data`,
        `${volume}/${name}`,
        `${volume}/${versions.get(volume)}/${name}${rest}`,
      ];
    });
    if ([logLinks, logs].some((each) => each.startsWith(prefix) || prefix.startsWith(each)))
      for (const container of this.#containers())
        paths.push(logLinkOf(container), container.logPath);
    return paths.filter((path) => path.startsWith(prefix));
  }

  /**
   * For example, `..2026_01_01_00_00_42.1234567890`: the time of the last change, and a number
   * derived from the content.
   */
  #versionOf(volume: string): string {
    const { clock, disk } = this.#kubelet.host;
    // The wall clock truncates fractional milliseconds. The margin keeps the result from landing in
    // the previous second.
    const time = formatTime(clock.wallMs() - disk.ageMs(volume) + 2);
    const number = disk
      .list(volume)
      .reduce((hash, path) => hashText(`${hash} ${path} ${disk.readText(path)}`), 0);

    return `..${time.slice(0, -1).replace(/\D/g, '_')}.${number}`;
  }

  #containers(): readonly ContainerStatus[] {
    const { runtime } = this.#kubelet;
    return runtime.podUids().flatMap((uid) => runtime.pod(uid).containers);
  }
}
