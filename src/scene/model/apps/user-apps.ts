// Groups the user's workloads into apps: those that call each other or share an entrance.
import { memoizeByIdentity } from '#lib/memoize.ts';
import { isLasting, type Application, type Workload } from '../application.ts';
import { parseRef, type Ref } from '../catalog.ts';
import { calleesOf } from '../causes/dependencies.ts';
import { usersWorkloads } from '../facts/workload.ts';
import { sitesOf } from '../sites.ts';
import { rankApplication, ranks } from '../subject.ts';

/** A Service, with the workloads behind it. Any one of them can answer. */
export interface Backends {
  readonly service: Ref;
  readonly workloads: readonly Workload[];
}

export interface Dependency extends Backends {
  readonly caller: Workload;
  /** Its settings only suggest the call. */
  readonly isGuessed: boolean;
}

export interface UserApp {
  /** The workload behind its front door, after which it's named. */
  readonly front: Workload;
  readonly workloads: readonly Workload[];
  readonly dependencies: readonly Dependency[];
  /** Where its users come in. Without an HTTP Service, those are the workloads that nothing calls. */
  readonly entrances: readonly Backends[];
}

function findDependencies(app: Application, all: readonly Workload[]): readonly Dependency[] {
  return all.flatMap((caller) =>
    calleesOf(app, caller).flatMap((service) => {
      const workloads = app.selectedBy(service).filter((each) => all.includes(each));
      const { basis } = app.callsOf(caller).find((call) => call.service === service) ?? {};
      return workloads.length === 0 || workloads.includes(caller)
        ? []
        : { caller, service: service.ref, workloads, isGuessed: basis === 'guessed' };
    }),
  );
}

function toApp(
  app: Application,
  workloads: readonly Workload[],
  dependencies: readonly Dependency[],
): UserApp {
  const isCalled = (workload: Workload) =>
    dependencies.some((each) => each.workloads.includes(workload));
  const isVisited = ({ service }: Backends) =>
    rankApplication(app).rankOf(parseRef(service)) === ranks.visited;
  const sites = sitesOf(app)
    .map((site) => ({
      service: site.service,
      workloads: workloads.filter(({ ref }) => site.workloads.includes(ref)),
      isPublic: site.way !== 'ClusterIP',
    }))
    .filter((site) => site.workloads.length > 0);
  const uncalled = workloads.filter((each) => !isCalled(each));

  const entrances = [
    [...sites.filter(isVisited), ...sites.filter(({ isPublic }) => isPublic)],
    sites.filter((site) => !site.workloads.some(isCalled)),
    (uncalled.length > 0 ? uncalled : workloads).map((each) => ({
      service: '',
      workloads: [each],
    })),
  ].find(({ length }) => length > 0) as readonly Backends[];

  return { front: entrances[0]?.workloads[0] as Workload, workloads, dependencies, entrances };
}

/** An app of one workload, such as an add-on. */
export const appOfOne = (app: Application, workload: Workload): UserApp =>
  toApp(app, [workload], []);

/** The one that matters most is first. Jobs belong to none, because they aren't meant to keep running. */
export const userAppsOf = memoizeByIdentity((app: Application): readonly UserApp[] => {
  const all = usersWorkloads(app).filter(isLasting);
  const dependencies = findDependencies(app, all);
  const doors = Map.groupBy(
    sitesOf(app),
    ({ entrance, object }) => entrance?.route?.host ?? object,
  );
  const links = [
    ...dependencies.map(({ caller, workloads }) => [caller, ...workloads].map(({ ref }) => ref)),
    ...[...doors.values()].map((sites) => sites.flatMap(({ workloads }) => workloads)),
  ];

  const groups = new Map(all.map(({ ref }) => [ref, [ref]]));
  for (const link of links) {
    const joined = [...new Set(link.flatMap((ref) => groups.get(ref) ?? []))];
    for (const ref of joined) groups.set(ref, joined);
  }

  return [...Map.groupBy(all, ({ ref }) => groups.get(ref)).values()].map((workloads) =>
    toApp(
      app,
      workloads,
      dependencies.filter(({ caller }) => workloads.includes(caller)),
    ),
  );
});
