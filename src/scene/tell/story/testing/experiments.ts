// Every experiment that the failure buttons reach: a fault, then one more input, then the repair.
// The expectations come from how Kubernetes works, and are not recorded from a run.
import type { Stage } from '../../../judge/effects/blocker.ts';

/**
 * A change is `delayed` until the cluster heals itself, or `waits` until the repair. One that
 * `falls short` has done all of its own work, but its workload lacks a pod until the repair.
 */
type Outcome = 'succeeds' | `${'delayed' | 'waits' | 'falls short' | 'fails'} at ${Stage}`;

/** What follows the fault. The deleted pod is on w2, and each of the others adds a pod to every worker. */
export const followUps = {
  apply: 'kubectl apply -f - < hello.yaml',
  scale: 'kubectl -n shop scale deployment web --replicas=6',
  delete: 'kubectl -n shop delete pod POD',
  get: 'kubectl -n shop get pods',
  worker: 'off w3-k8s',
};
type FollowUp = keyof typeof followUps;
/** A follow-up that isn't listed succeeds. */
type Outcomes = Partial<Record<FollowUp, Outcome>>;

interface Fault {
  readonly actions: readonly string[];
  readonly hasOneMaster?: true;
  /** What a learner should take away, in the words of the fault's story and of the repair's. */
  readonly lesson: RegExp;
  /** A frozen static pod has none: its liveness probe gets it restarted before the repair. */
  readonly recovery?: RegExp;
  /** The same, if the repair comes only after the pods' five-minute toleration. */
  readonly lateLesson?: RegExp;
  readonly lateRecovery?: RegExp;
  /** How a blocked story names the fault. */
  readonly name: RegExp;
  readonly after5s: Outcomes;
  readonly after90s: Outcomes;
}

const writes = (outcome: Outcome): Outcomes => ({
  apply: outcome,
  scale: outcome,
  delete: outcome,
});
const requests = (outcome: Outcome): Outcomes => ({ ...writes(outcome), get: outcome });
const unnoticed: Outcomes = { worker: 'waits at controller' };

/** It looks Ready for 50 seconds, and gets new pods. Only its kubelet can finish a deletion. */
const silentWorker = {
  lesson: /marks w2 NotReady/,
  recovery: /eviction of .* is canceled/,
  lateLesson: /evicted.*stay Terminating.*still running/s,
  lateRecovery: /runs the preStop hook.*API server removes/s,
  after5s: writes('waits at kubelet'),
  // Its old pod still counts as one of the six replicas.
  after90s: { scale: 'falls short at kubelet', delete: 'waits at kubelet' },
} as const;

/** Its Lease has to expire, which takes 15 seconds. */
const lostControllers = {
  lesson: /controller manager on m\d acquires the `?kube-controller-manager`? Lease/,
  after5s: { ...writes('delayed at controller'), worker: 'delayed at controller' },
  after90s: {},
} as const;

const faults: Readonly<Record<string, Fault>> = {
  'one worker off': {
    ...silentWorker,
    actions: ['off w2-k8s'],
    name: /w2.* powered off/,
    lateLesson: /evicted.*stay Terminating(?!.*still running)/s,
    lateRecovery: /API server removes/,
  },
  'all workers off': {
    actions: ['off w1-k8s', 'off w2-k8s', 'off w3-k8s'],
    name: /w2.* powered off/,
    lesson: /Requests fail|requests fail/,
    recovery: /succeed again/,
    lateLesson: /No worker is Ready/,
    after5s: writes('waits at kubelet'),
    after90s: writes('waits at scheduler'),
  },
  'a worker isolated': { ...silentWorker, actions: ['cut w2-k8s'], name: /w2 is disconnected/ },
  'a kubelet frozen': {
    ...silentWorker,
    actions: ['freeze w2-k8s/kubelet'],
    name: /kubelet on w2 is frozen/,
  },
  'the leading master off': {
    ...lostControllers,
    actions: ['off {etcd}'],
    name: /m1 is powered off/,
    recovery: /rejoins as a follower/,
  },
  'the leader isolated': {
    ...lostControllers,
    actions: ['cut {etcd}'],
    name: /m1 is disconnected/,
    recovery: /rejoins as a follower/,
  },
  'the controller manager frozen': {
    ...lostControllers,
    actions: ['freeze {kube-controller-manager}/kube-controller-manager'],
    name: /controller manager on m1 is frozen/,
    lateLesson: /failed its liveness probe.*controller manager starts on/s,
  },
  'the scheduler frozen': {
    actions: ['freeze {kube-scheduler}/kube-scheduler'],
    name: /scheduler on m1 is frozen/,
    lesson: /scheduler on m\d acquires the `?kube-scheduler`? Lease/,
    lateLesson: /failed its liveness probe.*scheduler starts on/s,
    after5s: writes('delayed at scheduler'),
    after90s: {},
  },
  'a following master off': {
    actions: ['off {-etcd}'],
    name: /m2 is powered off/,
    lesson: /still has a quorum/,
    recovery: /rejoins as a follower/,
    after5s: {},
    after90s: {},
  },
  'two masters off': {
    actions: ['off m1-k8s', 'off m2-k8s'],
    name: /m1 and m2 are powered off\. etcd has 1 of 3/,
    lesson: /loses its quorum.*still succeed/s,
    recovery: /has a quorum again/,
    // The last API server takes three health checks to be marked down.
    after5s: { ...requests('fails at etcd'), ...unnoticed },
    after90s: { ...requests('fails at balancer'), ...unnoticed },
  },
  'all masters off': {
    actions: ['off m1-k8s', 'off m2-k8s', 'off m3-k8s'],
    name: /m1, m2 and m3 are powered off/,
    lesson: /loses its quorum.*still succeed/s,
    recovery: /has a quorum again/,
    after5s: { ...requests('fails at balancer'), ...unnoticed },
    after90s: { ...requests('fails at balancer'), ...unnoticed },
  },
  'the balancer off': {
    actions: ['off load-balancer'],
    name: /load-balancer is powered off/,
    lesson: /^(?!.*marks m\d).*marks w\d/s,
    recovery: /reports w\d.* as Ready/,
    after5s: requests('fails at balancer'),
    after90s: requests('fails at balancer'),
  },
  'the registry off': {
    actions: ['off docker.io'],
    name: /docker.io is powered off/,
    lesson: /still succeed/,
    recovery: /powers on/,
    // Every worker already has the shop's image.
    after5s: { apply: 'waits at registry' },
    after90s: { apply: 'waits at registry' },
  },
  'the only master off': {
    actions: ['off m-k8s'],
    hasOneMaster: true,
    name: /m-k8s is powered off/,
    // Both CoreDNS pods were scheduled before any worker had joined.
    lesson: /only member is down, so the cluster can’t store.*every endpoint of kube-dns/s,
    recovery: /etcd is running again/,
    after5s: { ...requests('fails at api-server'), ...unnoticed },
    after90s: { ...requests('fails at api-server'), ...unnoticed },
  },
};

export interface Experiment {
  readonly title: string;
  readonly fault: Fault;
  readonly followUp: FollowUp | undefined;
  /** The time from the fault to the follow-up, or to the repair if there is none. */
  readonly seconds: number;
  readonly expected: Outcome;
  /** The time from the follow-up to the repair. By default, that waits until the story rests. */
  readonly repairSeconds?: number;
}

export const experiments = Object.entries(faults).flatMap(([name, fault]): Experiment[] => {
  const experiment = (seconds: number, followUp?: FollowUp): Experiment => ({
    title: `${name}, ${followUp ?? 'repair'} after ${seconds} s`,
    fault,
    followUp,
    seconds,
    expected:
      (followUp && (seconds === 5 ? fault.after5s : fault.after90s)[followUp]) ?? 'succeeds',
  });
  const possible = (Object.keys(followUps) as FollowUp[]).filter(
    (each) => !fault.actions.includes(followUps[each]),
  );

  return [
    ...[5, 90, 420].map((seconds) => experiment(seconds)),
    ...possible.flatMap((each) => [experiment(5, each), experiment(90, each)]),
  ];
});

/** Each command that is held up, again with a user who repairs as soon as they see that. */
export const earlyRepairs = experiments
  .filter(({ followUp, expected }) => followUp !== 'worker' && expected !== 'succeeds')
  .flatMap((experiment): Experiment[] =>
    [2, 8].map((repairSeconds) => ({
      ...experiment,
      title: `${experiment.title}, repaired ${repairSeconds} s later`,
      repairSeconds,
    })),
  );
