// Ensures that a container's image is on the node: pull policy, secrets, one pull at a time,
// back-off.
import type { Container, Pod } from '#api/generated/core-v1.ts';
import type { Latch, PrivilegedHost } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { formatDuration } from '#lib/time.ts';
import { decodeBase64 } from '#lib/base64.ts';
import type { ImageRecord, PullImageRequest } from '#wire/node/cri.ts';
import { parseImageName } from '#wire/images/image-name.ts';
import { endWait, startWait } from '#wire/waits.ts';
import { createBackoff } from './backoff.ts';
import type { KubeletEvent } from '../events.ts';
import type { KubeletContext } from '../context.ts';
import { logStartFailure } from '../log.ts';
import { RuntimeFailure } from './runtime-client.ts';
import { podKey, uidOf } from '../types.ts';
import { pauseImage } from '#images/catalog.ts';

export interface ImageProblem {
  readonly reason: 'ErrImagePull' | 'ImagePullBackOff' | 'ErrImageNeverPull' | 'InvalidImageName';
  readonly message: string;
  /** When the pull may be retried. */
  readonly retryMs: number;
}

export class Images {
  /** The runtime's images, as last listed. */
  known: readonly ImageRecord[] = [];
  readonly #kubelet: KubeletContext;
  readonly #host: PrivilegedHost;
  readonly #backoff = createBackoff();
  readonly #present = new Set<string>();
  /** Pods waiting for their turn to pull. Undefined while no pull is running. */
  #turns: Latch[] | undefined;
  readonly #lastError = new Map<string, string>();

  constructor(kubelet: KubeletContext) {
    this.#kubelet = kubelet;
    this.#host = kubelet.host;
  }

  *refresh(): Task<void> {
    try {
      this.known = (yield* this.#kubelet.runtime.call('ImageService/ListImages', {})).images;
    } catch (error) {
      if (!(error instanceof RuntimeFailure)) throw error;
    }
  }

  /** Removes every image except these and the sandbox image. Throws RuntimeFailure. */
  *removeAllBut(used: readonly string[]): Task<void> {
    const kept = [...used, pauseImage]
      .map((image) => parseImageName(image))
      .flatMap((name) => ('problem' in name ? [] : [name.canonical]));

    for (const { id, repoTags, repoDigests } of this.known) {
      const names = [...repoTags, ...repoDigests];
      if (kept.some((name) => names.includes(name) || name.endsWith(id))) continue;
      for (const image of names) {
        yield* this.#kubelet.runtime.call('ImageService/RemoveImage', { image });
        this.#present.delete(image);
      }
    }

    yield* this.refresh();
  }

  forgetPod(uid: string): void {
    this.#backoff.forget(`${uid}_`);
  }

  /** Returns undefined once the image is present. A problem is also recorded as an event. */
  *ensure(pod: Pod, container: Container): Task<ImageProblem | undefined> {
    const problem = yield* this.#findProblem(pod, container);
    // The pod may have been given another image during the backoff.
    if (problem === undefined) endWait(this.#host, pullBackoff(pod, container), 'canceled');
    else this.#kubelet.record(pod, 'Warning', 'Failed', `Error: ${problem.reason}`, container.name);
    return problem;
  }

  *#findProblem(pod: Pod, container: Container): Task<ImageProblem | undefined> {
    const image = container.image ?? '';
    const uid = uidOf(pod);
    const record = (type: 'Normal' | 'Warning', reason: string, message: string): void =>
      this.#kubelet.record(pod, type, reason, message, container.name);

    const refuse = (reason: ImageProblem['reason'], message: string): ImageProblem => {
      const failed = { pod: podKey(pod), uid, container: container.name, reason, message };
      logStartFailure(this.#host, failed);
      return { reason, message, retryMs: 10_000 };
    };

    const name = parseImageName(image);
    if ('problem' in name) {
      const message = `Failed to apply default image tag "${image}": couldn't parse image name "${image}": ${name.problem}`;
      record('Warning', 'InspectFailed', message);
      return refuse('InvalidImageName', message);
    }

    const policy =
      container.imagePullPolicy ??
      (name.tag === 'latest' && name.digest === undefined ? 'Always' : 'IfNotPresent');
    let isPresent = this.#present.has(name.canonical);
    if (!isPresent) {
      const status = yield* this.#kubelet.runtime.call(
        'ImageService/ImageStatus',
        { image },
        `ImageStatus ${image}`,
      );
      isPresent = status.image !== undefined;
      if (isPresent) this.#present.add(name.canonical);
    }

    if (policy !== 'Always' && isPresent) {
      record(
        'Normal',
        'Pulled',
        `Container image "${image}" already present on machine and can be accessed by the pod`,
      );

      return undefined;
    }

    if (policy === 'Never') {
      const message = `Container image "${image}" is not present with pull policy of Never`;
      record('Warning', 'ErrImageNeverPull', message);
      return refuse('ErrImageNeverPull', message);
    }

    const key = `${uid}_${name.canonical}`;
    const waitMs = this.#backoff.remainingSinceUpdate(key, this.#host.clock.nowMs());
    if (waitMs > 0) {
      const untilMs = this.#host.clock.nowMs() + waitMs;
      const sinceMs = untilMs - this.#backoff.delay(key);
      startWait(this.#host, { ...pullBackoff(pod, container), sinceMs, untilMs });

      const message = `Back-off pulling image "${image}"`;
      record('Normal', 'BackOff', message);
      this.#host.trace.emit<KubeletEvent>({
        type: 'kubelet.backoff',
        pod: podKey(pod),
        uid,
        container: container.name,
        what: 'ImagePullBackOff',
        delayMs: this.#backoff.delay(key),
      });

      const last = this.#lastError.get(key);
      return {
        reason: 'ImagePullBackOff',
        message: last === undefined ? message : `${message}: ErrImagePull: ${last}`,
        retryMs: waitMs,
      };
    }

    endWait(this.#host, pullBackoff(pod, container), 'expired');
    return yield* this.#pull(pod, container, image, name.canonical, key);
  }

  *#acquirePullSlot(): Task<void> {
    if (this.#turns === undefined) {
      this.#turns = [];
      return;
    }

    const mine = this.#host.tasks.latch();
    this.#turns.push(mine);

    let isMine = false;
    try {
      yield* mine.wait();
      isMine = true;
    } finally {
      // A pod that is deleted while it waits leaves the queue, or passes its turn on.
      if (!isMine) {
        if (mine.isSet) this.#releasePullSlot();
        else this.#turns = this.#turns.filter((each) => each !== mine);
      }
    }
  }

  #releasePullSlot(): void {
    const next = this.#turns?.shift();
    if (next === undefined) this.#turns = undefined;
    else next.set();
  }

  *#pull(
    pod: Pod,
    container: Container,
    image: string,
    canonical: string,
    key: string,
  ): Task<ImageProblem | undefined> {
    const uid = uidOf(pod);
    const askedMs = this.#host.clock.nowMs();
    this.#kubelet.record(pod, 'Normal', 'Pulling', `Pulling image "${image}"`, container.name);
    this.#host.trace.emit<KubeletEvent>({
      type: 'kubelet.pulling',
      pod: podKey(pod),
      uid,
      container: container.name,
      image,
    });
    // With serializeImagePulls, pull one image at a time.
    if (this.#kubelet.config.serializeImagePulls) yield* this.#acquirePullSlot();

    const startedMs = this.#host.clock.nowMs();
    let imageRef: string;
    try {
      const auth = findCredentials(this.#kubelet.pullSecrets(pod), canonical);
      const request: PullImageRequest = {
        image: canonical,
        ...(auth === undefined ? {} : { auth }),
      };
      imageRef = (yield* this.#kubelet.runtime.call(
        'ImageService/PullImage',
        request,
        `PullImage ${image}`,
      )).imageRef;
    } catch (error) {
      if (!(error instanceof RuntimeFailure)) throw error;
      this.#backoff.next(key, this.#host.clock.nowMs());

      // The CRI client drops gRPC's prefix from an error that has no code of its own.
      const message = error.code === 'Unknown' ? error.description : error.message;
      this.#lastError.set(key, message);
      this.#kubelet.record(
        pod,
        'Warning',
        'Failed',
        `Failed to pull image "${image}": ${message}`,
        container.name,
      );
      this.#host.trace.emit<KubeletEvent>({
        type: 'kubelet.pull-failed',
        pod: podKey(pod),
        uid,
        container: container.name,
        image,
        reason: 'ErrImagePull',
        message,
      });

      return {
        reason: 'ErrImagePull',
        message,
        retryMs: 3000 + this.#host.randomFor(`pull retry ${uid}`).below(2000),
      };
    } finally {
      if (this.#kubelet.config.serializeImagePulls) this.#releasePullSlot();
    }

    const nowMs = this.#host.clock.nowMs();
    this.#present.add(canonical);
    this.#lastError.delete(key);
    if (!this.known.some((each) => each.repoDigests.includes(imageRef))) yield* this.refresh();

    const size =
      this.known.find(
        (each) => each.repoTags.includes(canonical) || each.repoDigests.includes(imageRef),
      )?.sizeBytes ?? 0;
    this.#kubelet.record(
      pod,
      'Normal',
      'Pulled',
      `Successfully pulled image "${image}" in ${shortDuration(nowMs - startedMs)} (${shortDuration(nowMs - askedMs)} including waiting). Image size: ${size} bytes.`,
      container.name,
    );

    return undefined;
  }
}

/** Rounded to milliseconds, as the event prints it. */
const shortDuration = (ms: number): string => formatDuration(Math.round(ms));

/**
 * Credentials for an image's registry from the pod's pull secrets (kubernetes.io/dockerconfigjson).
 */
export function findCredentials(
  secrets: readonly Readonly<Record<string, string>>[],
  canonical: string,
): PullImageRequest['auth'] {
  const registry = canonical.slice(0, canonical.indexOf('/'));
  for (const secret of secrets) {
    let auths: Readonly<
      Record<
        string,
        { readonly auth?: string; readonly username?: string; readonly password?: string }
      >
    > = {};
    try {
      const config = JSON.parse(secret['.dockerconfigjson'] ?? '{}') as { auths?: typeof auths };
      auths = config.auths ?? {};
    } catch {
      continue;
    }

    for (const [server, entry] of Object.entries(auths)) {
      const host = server.replace(/^https?:\/\//, '').replace(/\/.*$/, '');
      if (host !== registry && !(registry === 'docker.io' && host === 'index.docker.io')) continue;
      if (entry.username !== undefined && entry.password !== undefined)
        return { username: entry.username, password: entry.password };

      const [username = '', password = ''] = (decodeBase64(entry.auth ?? '') ?? '').split(':');
      return { username, password };
    }
  }

  return undefined;
}

const pullBackoff = (pod: Pod, { name }: Pick<Container, 'name'>) =>
  ({ reason: 'pull-backoff', subject: podKey(pod), container: name }) as const;
