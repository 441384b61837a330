// Why no API server works, or a machine can't reach one. The other abilities' chains continue here.
import { defineTexts } from '#text/text.ts';
import { affectsLink } from '../../record/network-rules.ts';
import type { Application } from '../application.ts';
import { factsOf } from '../facts/facts.ts';
import { stopped, unlessDisturbed, type Standing } from './ability.ts';
import { causeOfOutage, isCertain, processOn, reasonOfMissing, rootOf } from './cause.ts';
import { findSlowDisks, whyDown, type Cause } from './cause.ts';
import { lastErrorOf, type Component } from './last-error.ts';

const texts = defineTexts('ability.api', {
  noQuorum: 'etcd has no quorum',
  noEtcd: 'It needs etcd',
  none: 'No API server works',
  electing: 'etcd is electing a leader',
  alarm: 'etcd rejects writes, because of a {{alarm}} alarm',
  emptied: 'etcd started without its data',
});

/** One of the members, if all that form the cluster have lost their data. A single one catches up. */
export function findEmptyEtcd({ infrastructure, observed }: Application) {
  const members = factsOf(infrastructure).etcd.together.map((machine) => ({
    machine,
    dataDir: observed.components.emptiedDataDirOf(machine) ?? '',
  }));

  return members.every(({ dataDir }) => dataDir !== '') ? members[0] : undefined;
}

/** The machines that are meant to run the API server, the scheduler and the controller manager. */
export const mastersOf = (app: Application): readonly string[] =>
  app.infrastructure.machines
    .filter(({ role }) => role === 'master')
    .map(({ name }) => name)
    // One that hasn't joined yet has neither.
    .filter((name) => app.catalog.get('Node', '', name) ?? processOn(app, name, 'kube-apiserver'))
    .sort();

/** Each instance's cause, if every one of them is down for a reason of its own. */
export function whenAllAreDown(app: Application, program: string): Standing | undefined {
  const instances = mastersOf(app);
  const causes = instances.flatMap((machine) => whyDown(app, machine, program) ?? []);
  const areAllDown = causes.length === instances.length && causes.every(isCertain);

  return areAllDown && causes.length > 0
    ? { state: 'stopped', reason: reasonOfMissing(program, causes), causes }
    : undefined;
}

/** A process that runs, but doesn't do its job. */
export const unready = (app: Application, component: Component): Cause => ({
  ...component,
  kind: 'unready',
  line: lastErrorOf(app, component),
});

/** Why one API server doesn't work, although etcd has a leader. */
export function whyNotServing(app: Application, machine: string): readonly Cause[] {
  const program = 'kube-apiserver';
  const { infrastructure } = app;
  const own = whyDown(app, machine, program);
  if (own !== undefined && isCertain(own)) return [own];

  const { etcd } = factsOf(app);
  const ofEtcd = factsOf(app).hasQuorumAt(machine)
    ? []
    : [
        ...infrastructure.outagesOf(machine, 'etcd'),
        ...etcd.together.flatMap((member) => infrastructure.cutsBetween(machine, member)),
      ];
  if (ofEtcd.length > 0) return ofEtcd.map((outage) => rootOf(app, outage));
  if (own !== undefined || !processOn(app, machine, program)?.refusesCertificates) {
    // Its member may be part of a quorum through the others, and still need the leader.
    const toLeader = infrastructure.outages
      .filter(({ rule }) => rule && etcd.state === 'led' && affectsLink(rule, machine, etcd.leader))
      .map(causeOfOutage);

    // Another follower's disk holds up no request of this server.
    const disks = findSlowDisks(app).filter(
      (disk) => disk.machine === machine || (etcd.state === 'led' && disk.machine === etcd.leader),
    );

    return [own ?? unready(app, { machine, program }), ...toLeader, ...disks];
  }

  const clocks = infrastructure.outages.filter(
    ({ kind, machines }) => kind === 'clock' && machines.includes(machine),
  );

  return [{ kind: 'refusing', machine, program }, ...clocks.map(causeOfOutage)];
}

/** Undefined if an API server works. */
export function whenNoServerWorks(app: Application): Standing | undefined {
  const { etcd, servers } = factsOf(app);
  if (servers.length > 0) return undefined;

  const down = whenAllAreDown(app, 'kube-apiserver');
  if (down !== undefined) return down;
  if (etcd.state === 'electing') return { ...stopped(texts.electing()), state: 'waiting' };
  if (etcd.state !== 'led') {
    const causes = etcd.outages.map((outage) => rootOf(app, outage));
    return stopped(etcd.size > 1 ? texts.noQuorum() : texts.noEtcd(), causes);
  }

  const all = mastersOf(app);
  const causes = all.flatMap((machine) => whyNotServing(app, machine));
  const isOwnFault = all.length === 1 && causes[0]?.program !== 'etcd';
  return stopped(isOwnFault ? undefined : texts.none(), causes);
}

/** Undefined unless etcd answers reads, but rejects writes. */
export function whenWritesAreRejected(app: Application): Standing | undefined {
  const { alarm } = factsOf(app).etcd;
  return alarm && stopped(texts.alarm({ alarm }));
}

/** The roots of a machine's having no working API server. Empty if it has one, or none is known. */
export function whyNoApiFrom(app: Application, machine: string): readonly Cause[] {
  const facts = factsOf(app);
  if (facts.servers.includes(machine)) return [];

  return (
    whenNoServerWorks(app)?.causes ??
    facts.obstaclesToApi(machine).map((outage) => rootOf(app, outage))
  );
}

/** For an ability that goes through the API, and through these workers too. */
export function unlessApiIsErratic(
  app: Application,
  standing: Standing,
  workers: readonly string[] = [],
): Standing {
  // Its API servers then answer from a cache that no longer matches the store.
  if (standing.state !== 'stopped' && findEmptyEtcd(app) !== undefined)
    return { ...stopped(texts.emptied()), state: 'unknown' };

  const own = app.infrastructure.machines
    .filter(({ role }) => role !== 'worker' && role !== 'registry')
    .map(({ name }) => name);
  const uses = (from: string, to: string) =>
    (own.includes(from) || workers.includes(from)) && (own.includes(to) || from === to);

  return unlessDisturbed(app, standing, ['lossy', 'slow', 'clock', 'slow-disk'], uses);
}
