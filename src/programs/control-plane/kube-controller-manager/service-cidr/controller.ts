// Marks ServiceCIDRs as ready, and removes the finalizer of a deleted one once no Service needs it.
import type { Condition } from '#api/generated/meta-v1.ts';
import type { ServiceCIDR } from '#api/generated/networking-v1.ts';
import { findCondition } from '#api/meta/conditions.ts';
import { parseTime } from '#lib/time.ts';
import { maskIp, parseCidr, type Cidr } from '#api/networking/ip.ts';
import { isConflict, isNotFound } from '#client/api-error.ts';
import { RetryError } from '#client/controller.ts';
import { refs } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import type { ControllerContext } from '../shared/context.ts';

const finalizer = 'networking.k8s.io/service-cidr-finalizer';
/** Time for all API servers to observe that a range is being deleted. */
const graceMs = 10_000;

export function startServiceCidrController(context: ControllerContext): void {
  const name = 'service-cidr-controller';
  const client = context.client('service-cidrs-controller');
  const ranges = context.informer(refs.serviceCidrs);
  const addresses = context.informer(refs.ipAddresses);
  const queue = context.queue(name);
  const leaving = (): void => {
    for (const { metadata } of ranges.list())
      if (metadata.deletionTimestamp !== undefined) queue.add(metadata.name);
  };

  ranges.onChange(({ type, object }) => {
    queue.add(object.metadata.name);
    if (type === 'add') leaving();
  });
  addresses.onChange(leaving);

  const holding = (cidr: string): readonly string[] =>
    ranges
      .list()
      .filter(({ spec }) =>
        (spec.cidrs ?? []).some((each) => holds(parseCidr(each), parseCidr(cidr))),
      )
      .map(({ metadata }) => metadata.name);

  /**
   * Whether other ranges cover all its addresses, or no Service uses an address that only this
   * range covers.
   */
  const isFree = ({ metadata: { name: own }, spec }: ServiceCIDR): boolean => {
    if ((spec.cidrs ?? []).every((cidr) => holding(cidr).some((each) => each !== own))) return true;
    return !addresses.list().some(({ metadata }) => {
      if (metadata.labels?.['ipaddress.kubernetes.io/managed-by'] !== 'ipallocator.k8s.io')
        return false;

      const holders = holding(`${metadata.name}/${metadata.name.includes(':') ? 128 : 32}`);
      return holders.length === 1 && holders[0] === own;
    });
  };

  function* say(range: ServiceCIDR, condition: Omit<Condition, 'lastTransitionTime'>): Task<void> {
    const known = findCondition(range.status?.conditions, 'Ready');
    if (known?.status === condition.status && known.message === condition.message) return;
    yield* client.updateStatus<ServiceCIDR>(refs.serviceCidrs, '', {
      ...range,
      status: { conditions: [{ ...condition, lastTransitionTime: context.now() }] },
    });
  }

  function* settle(range: ServiceCIDR): Task<void> {
    const finalizers = range.metadata.finalizers ?? [];
    const withFinalizers = (next: readonly string[]): Task<ServiceCIDR> =>
      client.update(refs.serviceCidrs, '', {
        ...range,
        metadata: { ...range.metadata, finalizers: next },
      });

    if (range.metadata.deletionTimestamp === undefined) {
      const kept = finalizers.includes(finalizer)
        ? range
        : yield* withFinalizers([...finalizers, finalizer]);

      return yield* say(kept, {
        type: 'Ready',
        status: 'True',
        reason: '',
        message: 'Kubernetes Service CIDR is ready',
      });
    }

    if (!isFree(range))
      return yield* say(range, {
        type: 'Ready',
        status: 'False',
        reason: 'Terminating',
        message:
          'There are still IPAddresses referencing the ServiceCIDR, please remove them or create a new ServiceCIDR',
      });

    const leftMs =
      graceMs - (context.wallMs() - (parseTime(range.metadata.deletionTimestamp) ?? 0));
    if (leftMs > 0) queue.addAfter(range.metadata.name, leftMs);
    else if (finalizers.includes(finalizer))
      yield* withFinalizers(finalizers.filter((each) => each !== finalizer));
  }

  function* reconcile(key: string): Task<void> {
    const range = ranges.get(key);
    if (range === undefined) return;
    try {
      yield* settle({ ...range, apiVersion: 'networking.k8s.io/v1', kind: 'ServiceCIDR' });
    } catch (error) {
      if (isConflict(error)) throw new RetryError('changed meanwhile');
      if (!isNotFound(error)) throw error;
    }
  }

  context.start({ name, queue, workers: 1, watches: [ranges, addresses], reconcile });
}

function holds(outer: Cidr | undefined, inner: Cidr | undefined): boolean {
  if (
    outer === undefined ||
    inner === undefined ||
    outer.ip.family !== inner.ip.family ||
    outer.prefix > inner.prefix
  )
    return false;
  return maskIp(outer.ip, outer.prefix).bits === maskIp(inner.ip, outer.prefix).bits;
}
