// Finds the manifests that are applied in the demo's cluster, although they're the user's first.
import { objectsIn, type WrittenObject } from '#scene/draw/apps/manifest-lines.ts';
import { isSystemNamespace } from '#scene/model/application.ts';
import { templateFields } from '#scene/model/relations.ts';

/** As an object's or a kustomization's namespace, or in the host of one of its Services. */
const namesShop =
  /\bnamespace["']?\s*:\s*["']?shop(?![\w-])|\b(web|catalog|cart)\.shop\b(?!\.(?!svc))/;

const isInSystem = ({ namespace }: WrittenObject): boolean => isSystemNamespace(namespace ?? '');

/** Without a namespace, an object is either in `default`, or belongs to the whole cluster. */
const isOfApp = (object: WrittenObject): boolean =>
  object.namespace === undefined ? Object.hasOwn(templateFields, object.kind) : !isInSystem(object);

/** Whether they refer to the demo, or only install an add-on. */
export function belongsWithDemo(texts: readonly string[]): boolean {
  if (texts.some((text) => namesShop.test(text))) return true;

  const objects = texts.flatMap((text) => objectsIn(text));
  return objects.some(isInSystem) && !objects.some(isOfApp);
}
