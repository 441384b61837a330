// Compares each forecast in the fault menu with the fault's actual effect.
import { describe, expect, test } from 'vitest';
import { LiveRun } from '#session/run/live-run.ts';
import { openCluster } from '#session/run/open-cluster.ts';
import type { PresetName } from '#actions/run.ts';
import { computeGaps } from '../../record/gaps.ts';
import { forecastLoss } from './impact.ts';
import type { NodeRecord, PodRecord } from '../../record/records.ts';
import { leaderOf } from '../../model/leaders.ts';
import { parseAction } from '../../tell/story/testing/play.ts';
import { say } from '../../tell/story/testing/words.ts';

function start(preset: PresetName) {
  const live = new LiveRun(openCluster, {
    version: 1,
    preset,
    seed: 1,
    epochMs: 1_767_225_600_000,
    inputs: [],
  });
  const records = () => [...live.scene.store.records()];
  const act = (action: string, seconds: number): void => {
    live.perform(parseAction(action));
    live.advance(live.nowMs + seconds * 1000);
  };

  live.advance(60_000);
  act(
    'kubectl create deployment web --image=nginx --replicas=3; kubectl expose deployment web --port=80',
    20,
  );

  return {
    act,
    records,
    pods: (prefix: string) =>
      records().filter(
        (each): each is PodRecord => each.table === 'pod' && each.name.startsWith(prefix),
      ),
    forecast: (id: string) =>
      forecastLoss(records(), live.scene.store.get(id) as Parameters<typeof forecastLoss>[1])
        .map((sentence) => say('en', sentence))
        .join(' '),
  };
}

describe('one master', () => {
  const { act, forecast, pods, records } = start('default');

  test('a pod with an owner comes back, and a bare one does not', () => {
    act('kubectl run bare --image=nginx', 10);

    const [owned] = pods('web-') as [PodRecord];
    expect(forecast(owned.id)).toMatch(
      /ReplicaSet web-\w+ to create a new one\. Without it, Service web keeps 2 of 3 serving pods/,
    );
    expect(forecast(pods('bare')[0]?.id ?? '')).toContain("it won't be replaced");
    act(`kubectl delete pod bare ${owned.name}`, 15);
    expect([pods('web-').length, pods('bare').length]).toEqual([3, 0]);
  });

  test('a Deployment in a stuck rollout has a pod too many, and its work is the rollout', () => {
    const web = () => {
      const objects = records().filter((each) => each.table === 'object');
      return computeGaps(objects, pods('')).find(({ object }) => object.name === 'web');
    };

    expect(web()).toMatchObject({ wanted: 3, present: 3, unready: 0, isRolling: false });
    act('kubectl set image deployment/web nginx=nginx:1.99', 5);
    expect(web()).toMatchObject({ wanted: 3, present: 4, unready: 1, isRolling: true });
  });

  test('without the scheduler a new pod gets no node', () => {
    expect(forecast('process:m-k8s/kube-scheduler')).toContain('pods that need it stay Pending');
    act('freeze m-k8s/kube-scheduler', 0);
    act('kubectl run waits --image=nginx', 10);
    expect(pods('waits')).toMatchObject([{ node: '' }]);
  });

  test('a killed kubelet comes back', () => {
    act('kill w2-k8s/kubelet', 15);
    expect(records().find(({ id }) => id === 'process:w2-k8s/kubelet')).toMatchObject({
      state: 'running',
      incarnation: 2,
    });
  });

  test('without its kubelet a node turns NotReady within a minute', () => {
    expect(forecast('process:w1-k8s/kubelet')).toContain('NotReady within a minute');
    act('freeze w1-k8s/kubelet', 60);
    expect(records().find((each): each is NodeRecord => each.id === 'node:w1-k8s')?.ready).toBe(
      'Unknown',
    );
    expect(forecast('process:w1-k8s/kubelet'), 'it is frozen already').toBe('');
  });

  test('every machine outside the cluster has a sentence', () => {
    const outside = records().filter(
      (each) => each.table === 'machine' && !each.name.endsWith('-k8s'),
    );
    expect(outside.length).toBeGreaterThan(2);
    for (const { id } of outside) expect(forecast(id)).toMatch(/^Without (it|this registry), /);
  });
});

test('an API server that is cut off is not counted among those that are left', () => {
  const { act, forecast } = start('ha');
  act('cut m3-k8s', 5);
  expect(forecast('machine:m1-k8s')).toMatch(/keeps 1 of 3 API servers/);
});

test('an API server that refuses every certificate is not drawn as serving', () => {
  const { act, records } = start('default');
  const refuses = () =>
    records().some((each) => each.table === 'process' && each.refusesCertificates === true);
  act(`{do: skew, machine: m-k8s, ms: ${400 * 86_400_000}}`, 15);
  expect(refuses()).toBe(true);
  act('{do: skew, machine: m-k8s, ms: 0}', 15);
  expect(refuses()).toBe(false);
});

test('among three masters the forecast counts what is left, and a standby takes over', () => {
  const { act, forecast, records } = start('ha');
  const leader = leaderOf(records(), 'kube-scheduler') as string;
  const [other, last] = ['m1-k8s', 'm2-k8s', 'm3-k8s'].filter((name) => name !== leader);
  expect(forecast(`process:${other}/kube-scheduler`)).toContain('nothing changes');
  expect(forecast(`process:${leader}/kube-scheduler`)).toContain('a standby takes over');
  expect(forecast(`machine:${leader}`)).toMatch(
    /etcd still has quorum: 2 of 3.*keeps 2 of 3 API servers/,
  );
  act(`off ${leader}`, 25);
  expect([other, last]).toContain(leaderOf(records(), 'kube-scheduler'));
  expect(forecast(`machine:${other}`)).toMatch(
    /etcd has no quorum, with only 1 of 3.*keeps 1 of 3 API servers/,
  );
});
