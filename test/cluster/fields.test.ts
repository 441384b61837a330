// Regression tests for fields and feature gates that used to do nothing, or too much.
import { afterAll, expect, it } from 'vitest';
import { CheckerSet } from '#chaos/checkers/checker.ts';
import { componentsSendValidObjects } from '#chaos/checkers/checkers.ts';
import { createCluster } from '#cluster/create-cluster.ts';
import { laptopOf } from '../testing/laptop.ts';

const checkers = new CheckerSet([componentsSendValidObjects()]);
const { sh, ask, pass, apply, until } = laptopOf(
  createCluster('default', { seed: 1, onTrace: (event) => checkers.see(event) }).world,
);
pass(60);
afterAll(() => expect(checkers.violations).toEqual([]));

const pod = (name: string, spec: string): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {${spec}}}`;
const busybox = (name: string, script: string, more = ''): string =>
  `{name: ${name}, image: "busybox:1.36", command: [sh, -c, "${script}"], ${more}}`;

it("a container's own restart policy and rules restart it in a pod that never restarts", () => {
  const rule =
    'restartPolicy: Never, restartPolicyRules: [{action: Restart, exitCodes: {operator: In, values: [1]}}]';
  const containers = [
    busybox('a', 'sleep 3; exit 1', 'restartPolicy: OnFailure'),
    busybox('b', 'sleep 3; exit 1', rule),
  ];
  apply(pod('retry', `restartPolicy: Never, containers: [${containers.join()}]`));
  until('kubectl get pod retry -o jsonpath={..restartCount}', /^[2-9] [2-9]$/);
});

it("a pod's memory limit holds for one container, and for all together", () => {
  const stress = (name: string, megabytes: number) =>
    `{name: ${name}, image: polinux/stress, command: [stress, --vm, "1", --vm-bytes, ${megabytes}M, --vm-hang, "1"]}`;
  const limited = 'restartPolicy: Never, resources: {limits: {memory: 100Mi}}';
  apply(pod('one', `${limited}, containers: [${stress('a', 250)}]`));
  apply(pod('two', `${limited}, containers: [${stress('a', 50)}, ${stress('b', 70)}]`));
  until('kubectl get pod one', /OOMKilled/);
  until(
    'kubectl get pod two -o jsonpath={.status.containerStatuses[*].state}',
    /^{"running".*OOMKilled/,
  );
});

it('nginx cannot start as root without the capability CHOWN', () => {
  const nginx = (add: string) =>
    `containers: [{name: c, image: "nginx:1.27", securityContext: {capabilities: {drop: [ALL], add: [${add}]}}}]`;
  apply(`${pod('without', nginx(''))}\n---\n${pod('with', nginx('CHOWN, SETUID, SETGID'))}`);
  until(
    'kubectl logs without',
    /chown\("\/var\/cache\/nginx\/client_temp", 101\) failed \(1: Operation not permitted\)/,
  );
  sh('kubectl wait --for condition=Ready pod/with');
});

it('a resize beyond the node is forbidden', () => {
  apply(
    pod(
      'small',
      `containers: [${busybox('c', 'sleep 9999', 'resources: {requests: {cpu: 10m}}')}]`,
    ),
  );
  sh('kubectl wait --for condition=Ready pod/small');
  expect(
    ask(
      `kubectl patch pod small --subresource resize -p '{"spec":{"containers":[{"name":"c","resources":{"requests":{"cpu":"1000"}}}]}}'`,
    ),
  ).toMatch(
    /forbidden: node didn't have enough allocatable resources: cpu, requested: 1000000, allocatable: \d+/,
  );
});

it('who may only get pods/exec cannot open a WebSocket to it', () => {
  sh(
    'kubectl create role v --verb get,list,watch --resource pods,pods/exec; kubectl create rolebinding v --role v --user reader',
  );
  expect(
    ask(
      "kubectl --as reader get --raw '/api/v1/namespaces/default/pods/small/exec?command=id&stdout=true'",
    ),
  ).toContain('User "reader" cannot create resource "pods/exec"');
});

it('traffic stays on its node with PreferSameNode, and in its zone with PreferSameZone', () => {
  apply(`{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: near}, spec: {selector: {matchLabels: {a: near}}, template: {metadata: {labels: {a: near}},
    spec: {containers: [{name: c, image: "registry.k8s.io/e2e-test-images/agnhost:2.53", args: [serve-hostname]}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: near}, spec: {selector: {a: near}, ports: [{port: 9376}], trafficDistribution: PreferSameNode}}`);
  sh('kubectl rollout status ds/near; sleep 3');

  const address = sh('kubectl get svc near -o jsonpath={.spec.clusterIP}');
  const answering = (): number =>
    new Set(
      sh(`ssh w1-k8s 'for i in $(seq 30); do curl -s ${address}:9376; echo; done'`)
        .trim()
        .split('\n'),
    ).size;
  expect(answering()).toBe(1);
  expect(
    sh(
      'kubectl get endpointslices -l kubernetes.io/service-name=near -o jsonpath={..hints.forNodes[*].name}',
    ),
  ).toContain('w1-k8s');
  sh(`kubectl patch svc near -p '{"spec":{"trafficDistribution":"PreferSameZone"}}'; sleep 3`);
  expect(answering()).toBe(3);
  sh(
    'kubectl label node w1-k8s w2-k8s topology.kubernetes.io/zone=a; kubectl label node w3-k8s topology.kubernetes.io/zone=b',
  );
  sh('kubectl rollout restart ds/near; kubectl rollout status ds/near; sleep 3');
  expect(answering()).toBe(2);
});

it('the API server drops a gated field, and warns of one that is not simulated', () => {
  const set = `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: s}, spec: {replicas: 0, selector: {matchLabels: {a: s}},
    updateStrategy: {rollingUpdate: {maxUnavailable: 3}}, template: {metadata: {labels: {a: s}},
    spec: {hostUsers: false, containers: [${busybox('c', 'true', 'lifecycle: {stopSignal: SIGUSR1}')}]}}}}`;
  expect(apply(set)).toContain(
    'Warning: spec.template.spec.hostUsers: Terrarium does not simulate user namespaces.',
  );
  apply(set.replace('maxUnavailable: 3', 'maxUnavailable: 2'));
  expect(sh('kubectl get statefulset s -o jsonpath={.spec}')).not.toMatch(
    /maxUnavailable|stopSignal/,
  );
});
