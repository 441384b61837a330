// Replays what a real kube-scheduler v1.36 decided: every score of every plugin, the chosen node,
// and the message when there was none.
//
// The recorded nodes had no kubelet, so the node lifecycle controller tainted some of them during
// the recording, and the files don't say which. For each pod, a single set of tainted nodes must
// explain the whole result. The test looks for the set closest to the previous pod's.
import { explainScores } from './explain.ts';
import { describe, expect, test } from 'vitest';
import { readRecording } from '#api/testing/reference.ts';
import type { Node, Pod, Taint } from '#api/generated/core-v1.ts';
import { SchedulerCache } from './cache.ts';
import { decideFeasible, rankNodes } from './decide.ts';
import type { ClusterView } from './framework.ts';
import { fitMessage, postFilterMessage } from './message.ts';
import { decidePreemption } from './preemption.ts';
import { podInfo, type PodInfo } from './pod-info.ts';

interface Result {
  readonly pod: string;
  readonly node: string | null;
  readonly message: string | null;
  readonly scores?: Record<string, Record<string, number>>;
  readonly final?: Record<string, number>;
}

interface Case {
  readonly nodes: readonly Node[];
  readonly pods: readonly Pod[];
  readonly results: readonly Result[];
}

interface Answer {
  readonly best: readonly string[];
  readonly message: string | null;
  readonly scores: unknown;
  readonly totals: unknown;
}

const built = [
  'TaintToleration',
  'NodeAffinity',
  'NodeResourcesFit',
  'NodeResourcesBalancedAllocation',
  'PodTopologySpread',
  'InterPodAffinity',
  'ImageLocality',
];
const hidden: Taint = { key: 'node.kubernetes.io/not-ready', effect: 'NoSchedule' };

function answer(info: PodInfo, view: ClusterView): Answer {
  const outcome = decideFeasible(info, view, new Map(), 0);
  if (outcome.feasible.length === 0) {
    const preemption = decidePreemption(info, view, outcome, new Map(), [], () => '');
    return {
      best: [],
      message: fitMessage(outcome, view, postFilterMessage(preemption.message)),
      scores: undefined,
      totals: undefined,
    };
  }

  if (outcome.feasible.length === 1)
    return {
      best: outcome.feasible.map(({ name }) => name),
      message: null,
      scores: undefined,
      totals: undefined,
    };

  const ranked = rankNodes(info, view, outcome.feasible);
  return {
    best: ranked.best.map(({ name }) => name),
    message: null,
    ...explainScores(ranked, '', Infinity),
  };
}

function agrees(got: Answer, expected: Result): boolean {
  try {
    expectSame(got, expected);
    return true;
  } catch {
    return false;
  }
}

function expectSame(got: Answer, expected: Result): void {
  expect(got.message, expected.pod).toBe(expected.message);
  if (expected.node !== null) expect(got.best, expected.pod).toContain(expected.node);
  expect(got.scores, expected.pod).toEqual(
    expected.scores === undefined
      ? undefined
      : Object.fromEntries(
          Object.entries(expected.scores).filter(([name]) => built.includes(name)),
        ),
  );
  expect(got.totals, expected.pod).toEqual(expected.final);
}

function bits(mask: number): number {
  let count = 0;
  for (let rest = mask; rest > 0; rest >>= 1) count += rest & 1;
  return count;
}

describe('the decisions of a real kube-scheduler', () => {
  for (let number = 1; number <= 6; number++) {
    test(`case ${number}`, () => {
      const given = readRecording<Case>(`scheduler/case-${number}.json`);
      const cache = new SchedulerCache();
      let tainted = 0;
      const taint = (mask: number): void => {
        given.nodes.forEach((node, index) => {
          const taints = [...(node.spec?.taints ?? []), ...((mask >> index) & 1 ? [hidden] : [])];
          cache.node(node.metadata.name)?.setNode({ ...node, spec: { ...node.spec, taints } });
        });
        tainted = mask;
      };

      given.nodes.forEach((node) => cache.setNode(node));

      const view: ClusterView = {
        cache,
        namespaceLabels: () => ({}),
        services: () => [],
        controllerOf: () => undefined,
        volumes: { needs: () => undefined, plan: () => '' },
      };

      for (const expected of given.results) {
        const pod = given.pods.find(({ metadata }) => metadata.name === expected.pod);
        if (pod === undefined) throw new Error(`no pod ${expected.pod}`);

        const info = podInfo({
          ...pod,
          metadata: { ...pod.metadata, namespace: 'default', uid: pod.metadata.name },
        });
        const before = tainted;
        if (!agrees(answer(info, view), expected)) {
          const masks = Array.from({ length: 1 << given.nodes.length }, (_, mask) => mask).sort(
            (left, right) => bits(left ^ before) - bits(right ^ before),
          );
          const found = masks.find((mask) => {
            taint(mask);
            return agrees(answer(info, view), expected);
          });
          if (found === undefined) taint(before);
        }

        expectSame(answer(info, view), expected);
        if (expected.node !== null) cache.assume(info, expected.node);
      }
    });
  }
});
