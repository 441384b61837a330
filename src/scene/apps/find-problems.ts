// Runs every rule. To add one, write a file in `rules/` and list it here.
import type { Application } from './application.ts';
import type { Ref } from './catalog.ts';
import { describe, type Problem, type Rule } from './problem.ts';
import { autoscalerWithoutMetrics } from './rules/autoscaler-without-metrics.ts';
import { autoscalerWithoutRequests } from './rules/autoscaler-without-requests.ts';
import { balancerWithoutAddress } from './rules/balancer-without-address.ts';
import { budgetAllowsNothing } from './rules/budget-allows-nothing.ts';
import { callDropped } from './rules/call-dropped.ts';
import { cannotStart } from './rules/cannot-start.ts';
import { claimUnbound } from './rules/claim-unbound.ts';
import { claimWithoutClass } from './rules/claim-without-class.ts';
import { crashLoop } from './rules/crash-loop.ts';
import { dnsBlocked } from './rules/dns-blocked.ts';
import { evicted } from './rules/evicted.ts';
import { finalizerHolds } from './rules/finalizer-holds.ts';
import { imageNotPulled } from './rules/image-not-pulled.ts';
import { ingressWithoutController } from './rules/ingress-without-controller.ts';
import { initWaits } from './rules/init-waits.ts';
import { jobFailed } from './rules/job-failed.ts';
import { missingKey } from './rules/missing-key.ts';
import { missingReference } from './rules/missing-reference.ts';
import { neverReady } from './rules/never-ready.ts';
import { noNodeFits } from './rules/no-node-fits.ts';
import { noNodeHasLabel } from './rules/no-node-has-label.ts';
import { nodeLost } from './rules/node-lost.ts';
import { notSetUp } from './rules/not-set-up.ts';
import { notSimulated } from './rules/not-simulated.ts';
import { outOfMemory } from './rules/out-of-memory.ts';
import { podsRefused } from './rules/pods-refused.ts';
import { policyNotEnforced } from './rules/policy-not-enforced.ts';
import { probeKills } from './rules/probe-kills.ts';
import { quotaExceeded } from './rules/quota-exceeded.ts';
import { refused } from './rules/refused.ts';
import { rolloutPaused } from './rules/rollout-paused.ts';
import { selectorFindsNothing } from './rules/selector-finds-nothing.ts';
import { selectsNoPod } from './rules/selects-no-pod.ts';
import { tooBigForNodes } from './rules/too-big-for-nodes.ts';
import { unknownHost } from './rules/unknown-host.ts';
import { wrongServicePort } from './rules/wrong-service-port.ts';
import { wrongTargetPort } from './rules/wrong-target-port.ts';

/** Causes come before their effects. */
export const rules: readonly Rule[] = [
  refused,
  nodeLost,
  missingReference,
  missingKey,
  selectorFindsNothing,
  wrongTargetPort,
  wrongServicePort,
  claimWithoutClass,
  claimUnbound,
  tooBigForNodes,
  noNodeHasLabel,
  noNodeFits,
  quotaExceeded,
  podsRefused,
  imageNotPulled,
  outOfMemory,
  dnsBlocked,
  callDropped,
  probeKills,
  cannotStart,
  crashLoop,
  neverReady,
  notSetUp,
  initWaits,
  jobFailed,
  evicted,
  rolloutPaused,
  ingressWithoutController,
  autoscalerWithoutMetrics,
  autoscalerWithoutRequests,
  balancerWithoutAddress,
  policyNotEnforced,
  selectsNoPod,
  budgetAllowsNothing,
  finalizerHolds,
  unknownHost,
  notSimulated,
];

const levels = ['broken', 'warning', 'note'];
/**
 * The objects of one file are stored one after the other, so a new one may name another that is
 * about to come.
 */
const settlingMs = 2000;

/**
 * Runs the rules, and returns the worst problems first. An object younger than `youngMs` gets none
 * yet.
 */
export function findProblems(
  app: Application,
  youngMs = settlingMs,
  applied = rules,
): readonly Problem[] {
  const problems: Problem[] = [];
  const explained = new Set<Ref>();
  for (const rule of applied) {
    const findings = [...rule.find(app)].filter(
      ({ about }) => rule.isSymptom !== true || !explained.has(about.ref),
    );
    for (const {
      about,
      field,
      against,
      level = rule.level,
      title,
      sentence,
      affects = [],
      commands = [describe(about)],
      install,
    } of findings) {
      if (level === 'broken') for (const ref of [about.ref, ...affects]) explained.add(ref);
      const stored = app.catalog.find(about.ref)?.object;
      if (
        stored !== undefined &&
        rule !== refused &&
        app.since(stored.metadata.creationTimestamp) < youngMs
      )
        continue;
      problems.push({
        rule: rule.name,
        level,
        object: about.ref,
        title,
        sentence,
        places: [
          { object: about.ref, field: field ?? [] },
          ...(against === undefined ? [] : [against]),
        ],
        affects,
        commands,
        lesson: rule.lesson,
        install,
      });
    }
  }
  return problems.sort((a, b) => levels.indexOf(a.level) - levels.indexOf(b.level));
}
