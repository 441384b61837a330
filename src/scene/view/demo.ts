// Recognizes the demo shop shown on the first visit (`api/add-ons/shop.ts`).
import { memoizeByIdentity } from '#api/meta/memoize.ts';
import { isOwn, isSystemNamespace, type Application, type Workload } from './application.ts';
import type { Entry } from './catalog.ts';

export const demoNamespace = 'shop';
const demoWorkloads = ['web', 'catalog', 'cart'];
const demoImagePrefix = 'example.com/shop/';

/** A pod from `kubectl run -it` is a tool for exploring, not an application. */
const isInteractive = ({ kind, spec }: Workload): boolean =>
  kind === 'Pod' && spec.containers.some(({ stdin }) => stdin === true);

const stateOf = memoizeByIdentity((app: Application): 'absent' | 'alone' | 'set-aside' => {
  const own = app.workloads.filter((each) => isOwn(each) && !isInteractive(each));
  const shop = own.filter(({ namespace }) => namespace === demoNamespace);
  const hasDemoImage = shop.some(({ spec }) =>
    spec.containers[0]?.image?.startsWith(demoImagePrefix),
  );
  // Once the user adds a workload to the shop, treat it as their application rather than the demo.
  if (!hasDemoImage || shop.some(({ name }) => !demoWorkloads.includes(name))) return 'absent';
  return own.length > shop.length ? 'set-aside' : 'alone';
});

/** Whether an object belongs to the demo shop. */
export const isDemo = (app: Application, { namespace }: Pick<Entry, 'namespace'>): boolean =>
  namespace === demoNamespace && stateOf(app) !== 'absent';

/** Whether an object belongs to the demo shop, and the user has moved on to their own workloads. */
export const isSetAside = (app: Application, { namespace }: Pick<Entry, 'namespace'>): boolean =>
  namespace === demoNamespace && stateOf(app) === 'set-aside';

type Named = Pick<Entry, 'namespace' | 'name'>;

/** Whether the cluster or an add-on has made the object. */
export const isBuiltIn = ({ namespace, name }: Named): boolean =>
  isSystemNamespace(namespace) || name === 'kubernetes' || name === 'kube-root-ca.crt';

function rankOf(object: Named): number {
  if (isBuiltIn(object)) return 2;
  return object.namespace === demoNamespace ? 1 : 0;
}

/** A comparator for choosing examples: the user's objects, then the shop's, then the cluster's. */
export const ownFirst = (a: Named, b: Named): number => rankOf(a) - rankOf(b);
