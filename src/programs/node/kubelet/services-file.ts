// Tells the stand-ins on a node which names in their settings are Services (decision 15). A real
// program keeps calling a Service after it's deleted, so a deleted one stays in the list.
import type { Service } from '#api/generated/core-v1.ts';
import { keyOf, type RunningInformer } from '#client/informer.ts';
import type { Host } from '#kernel/host.ts';
import { servicesFile } from '#wire/node/cri.ts';

/** A deleted Service routes to no pod. */
const asDeleted = (service: Service): Service => ({
  ...service,
  spec: { ...service.spec, selector: {} },
});

/** Keeps `servicesFile` up to date. It starts from what the node's previous kubelet wrote. */
export function shareServices({ disk }: Host, services: RunningInformer<Service>): void {
  const earlier = (disk.read(servicesFile) ?? []) as readonly Service[];
  const known = new Map(earlier.map((each) => [keyOf(each), asDeleted(each)]));

  services.onChange(({ type, object }) => {
    known.set(keyOf(object), type === 'delete' ? asDeleted(object) : object);
    disk.write(servicesFile, [...known.values()]);
  });
}
