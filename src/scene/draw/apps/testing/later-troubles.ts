// Failures in a cluster that is already running. Each specifies the rule that must find it, and a
// value that the rule's sentence must show.
const policy = {
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: 'closed' },
  spec: { podSelector: {} },
};
const claim = {
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name: 'data' },
  spec: {
    storageClassName: 'fats',
    accessModes: ['ReadWriteOnce'],
    resources: { requests: { storage: '1Gi' } },
  },
};
const on = (node: string) => `--overrides='{"spec":{"nodeName":"${node}"}}'`;

/** Each line causes one failure. `object` is applied after it. */
export const laterTroubles = [
  {
    rule: 'call-dropped',
    shows: '`closed`',
    line: 'kubectl create deployment web --image=nginx && kubectl expose deployment web --port=80 && kubectl run caller --image=busybox --env=WEB=web -- sh -c "while true; do wget -T 2 http://web:80; sleep 5; done"',
    object: policy,
  },
  {
    rule: 'selects-no-pod',
    shows: 'app=wbe',
    line: 'kubectl create pdb spare --selector=app=wbe --min-available=1',
  },
  {
    rule: 'pods-refused',
    shows: 'PodSecurity',
    line: 'kubectl create namespace strict && kubectl label namespace strict pod-security.kubernetes.io/enforce=restricted && kubectl create deployment loose -n strict --image=nginx',
  },
  {
    rule: 'unknown-host',
    shows: '`wbe`',
    line: 'kubectl run lost --image=example.com/lost --env=WEB_URL=http://wbe:80',
  },
  {
    rule: 'autoscaler-without-requests',
    shows: '`nginx`',
    line: 'kubectl autoscale deployment web --max=3',
  },
  { rule: 'claim-unbound', shows: '`fats`', line: 'true', object: claim },
  {
    rule: 'finalizer-holds',
    shows: 'example.com/keep',
    line: `kubectl create configmap kept && kubectl patch configmap kept -p '{"metadata":{"finalizers":["example.com/keep"]}}' && kubectl delete configmap kept --wait=false`,
  },
  {
    rule: 'not-simulated',
    shows: 'does not simulate',
    line: `kubectl run odd --image=nginx --overrides='{"spec":{"hostUsers":false}}'`,
  },
  {
    rule: 'node-lost',
    shows: 'on w3 ',
    line: `kubectl run stranded --image=nginx ${on('w3-k8s')}`,
  },
  {
    rule: 'evicted',
    shows: 'on w2 ',
    line: `kubectl run greedy --image=busybox --overrides='{"spec":{"nodeName":"w2-k8s","containers":[{"name":"greedy","image":"busybox","command":["sh","-c","dd if=/dev/zero of=/big bs=1M count=8; sleep 999"],"resources":{"limits":{"ephemeral-storage":"1Mi"}}}]}}'`,
  },
];
