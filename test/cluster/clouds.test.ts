// Tests managed clusters from a user's perspective: system pods, load balancers, disks, and nodes
// that come and go.
import { describe, expect, it } from 'vitest';
import type { ProviderId } from '#programs/cloud/provider/providers.ts';
import { createCluster } from '#cluster/create-cluster.ts';
import { laptopOf, type Laptop } from '../testing/laptop.ts';

const clusters = new Map<ProviderId, Laptop>();

/** Tests for the same provider share a cluster. */
function on(provider: ProviderId): Laptop {
  const laptop = clusters.get(provider) ?? laptopOf(createCluster(provider, { seed: 1 }).world);
  if (!clusters.has(provider)) laptop.pass(70);
  clusters.set(provider, laptop);
  return laptop;
}

/** `<workload> <READY> x<pods>` for kube-system. */
function systemPods({ sh }: Laptop): string[] {
  const rows = sh('kubectl get pods -n kube-system --no-headers').trim().split('\n');
  const names = rows.map((row) =>
    row.replace(/(-gke-demo\S+|(-[b-df-hj-np-tv-z2-9]{6,10})?-\w{5}) +(\S+) +Running +0 .*/, ' $3'),
  );

  return [...new Set(names)]
    .map((name) => `${name} x${names.filter((each) => each === name).length}`)
    .sort();
}

const database = (storageClass: string): string => `
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
 spec: {${storageClass} accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /data}]}]
      volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]`;

describe('EKS', () => {
  it('shows its nodes and system pods, and no masters', () => {
    const { sh, ask } = on('eks');
    expect(systemPods(on('eks'))).toEqual([
      'aws-node 2/2 x3',
      'coredns 1/1 x2',
      'kube-proxy 1/1 x3',
      'metrics-server 1/1 x2',
    ]);
    expect(sh('kubectl get nodes -o wide --no-headers -L topology.kubernetes.io/zone')).toMatch(
      /^(ip-192-168-\S+ec2.internal +Ready +<none> .*v1.36.3-eks-cb19647 .*Amazon Linux.*2.2.1\+unknown +us-east-1[ab]\n){3}$/,
    );
    expect(sh('kubectl version')).toContain('Server Version: v1.36.3-eks-cb19647');
    expect(sh('kubectl top nodes')).toMatch(/internal +\d+m/);
    expect(ask('ssh master-1 true')).toMatch(/refused/i);
    expect(ask('az vmss list-instances')).toBe('az: this cluster runs on EKS\n');
  });

  it('gives a LoadBalancer Service a host name, and takes it back', () => {
    const { sh, ask, until } = on('eks');
    sh(
      'kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80 --type=LoadBalancer',
    );

    const name = until(
      'kubectl get svc web -o jsonpath={.status.loadBalancer.ingress[0].hostname}',
      /elb.amazonaws.com$/,
    );
    until(`curl -s -m 2 ${name}`, /Welcome to nginx/);
    expect(sh(`kubectl exec deploy/web -- curl -s ${name}`)).toContain('Welcome');
    sh('kubectl delete svc,deploy web');
    expect(ask(`curl ${name}`)).toContain('Could not resolve host');
  });

  it('provisions no disk until the EBS add-on is installed', () => {
    const { sh, apply, until, pass } = on('eks');
    apply(database('storageClassName: gp2,'));
    pass(20);
    expect(sh('kubectl describe pvc data')).toMatch(
      /Pending[^]*external provisioner 'ebs.csi.aws.com'/,
    );
    expect(sh('kubectl get csinodes --no-headers')).toMatch(/^(ip-\S+ +0 .*\n){3}$/);
    sh('aws eks create-addon --addon-name aws-ebs-csi-driver');
    until('kubectl get pods -l app=db', /Running/);
    expect(sh('kubectl get csinodes -o jsonpath={..nodeID}')).toMatch(/^(i-0\w{16} ?){3}$/);
    expect(sh('kubectl get nodes -l topology.ebs.csi.aws.com/zone=us-east-1b -o name')).toMatch(
      /^node\S+\n$/,
    );
    expect(sh('aws ec2 describe-volumes')).toContain('pvc-');
    sh('kubectl delete deploy/db pvc/data');
    until('kubectl get pv,volumeattachments', /No resources/);
    expect(sh('aws ec2 describe-volumes')).not.toContain('pvc-');
  });

  it('gives up on a node that does not register in 15 minutes, and backs off', () => {
    const { sh, pass, world } = on('eks');
    sh('kubectl delete deploy,svc --all; kubectl create deployment big --image=nginx --replicas=0');
    sh(
      'kubectl set resources deploy big --requests=cpu=1; kubectl scale deploy big --replicas=4; sleep 20',
    );

    const instance = /ip-\S+/.exec(sh('aws ec2 describe-instances | grep pending'))?.[0] ?? '';
    world.addFault('no route', { kind: 'cut', from: [instance], to: ['*'] });
    pass(930);
    expect(sh('kubectl get events -n kube-system | grep configmap/')).toMatch(
      /ScaleUpTimedOut .* register within 15m[^]*DeleteUnregistered/,
    );
    expect(sh('kubectl get events')).toContain(
      "pod didn't trigger scale-up: 1 in backoff after failed scale-up",
    );
    expect(sh('kubectl get cm -n kube-system cluster-autoscaler-status -o yaml')).toMatch(
      /cloudProviderTarget: 3[^]*status: Backoff/,
    );
  });
});

describe('AKS', () => {
  const node = (serial: number): string => `aks-nodepool1-12071592-vmss00000${serial}`;

  it('has its system pods', () => {
    expect(systemPods(on('aks'))).toEqual([
      ...[
        'azure-cns 2/2 x3',
        'azure-ip-masq-agent 1/1 x3',
        'cloud-node-manager 1/1 x3',
        'coredns 1/1 x2',
        'coredns-autoscaler 1/1 x1',
      ],
      ...[
        'csi-azuredisk-node 3/3 x3',
        'csi-azurefile-node 4/4 x3',
        'konnectivity-agent 1/1 x2',
        'konnectivity-agent-autoscaler 1/1 x1',
      ],
      ...['kube-proxy 1/1 x3', 'metrics-server 2/2 x2'],
    ]);
  });

  it('moves a disk with its data off a dead node: after six minutes, and only within the zone', () => {
    const { sh, apply, until, pass, world } = on('aks');
    sh(`kubectl cordon ${node(1)} ${node(2)}`);
    apply(database(''));
    sh('kubectl expose deployment db --port=80 --type=LoadBalancer');
    until('kubectl get pods', /Running/);
    sh(
      `kubectl exec deploy/db -- sh -c 'echo kept > /data/row; sync'; kubectl uncordon ${node(1)}`,
    );
    world.machine(node(0)).powerOff();
    until(`kubectl describe node ${node(0)}`, /node.cloudprovider.kubernetes.io\/shutdown/);
    sh('kubectl delete pod -l app=db --force');
    until('kubectl describe pod', /1 node\(s\) didn't match PersistentVolume's node affinity/);
    sh(`kubectl uncordon ${node(2)}`);
    pass(330);
    expect(sh('kubectl describe pod')).toMatch(
      /ContainerCreating[^]*Multi-Attach error .* exclusively attached/,
    );
    until('kubectl get pods', /1\/1 +Running/);
    expect(sh('kubectl exec deploy/db -- cat /data/row')).toBe('kept\n');
    // The load balancer has stopped sending traffic to the dead node.
    expect(world.view('cloud-lb', 'cloud-load-balancer', 'backends')).toMatchObject([
      { healthy: false },
      { healthy: true },
      { healthy: true },
    ]);
    for (let request = 0; request < 10; request++)
      expect(sh('curl -s -m 1 203.0.113.10')).toContain('Welcome');
  });

  it('grows a full disk under its running pod', () => {
    const { sh, ask, until } = on('aks');
    expect(ask('kubectl exec deploy/db -- fallocate -l 2G /data/big')).toContain(
      'No space left on device',
    );
    expect(sh('kubectl exec deploy/db -- df -h /data')).toMatch(/\/dev\/sdb +1.0G .* 100% \/data/);

    const request = (storage: string) =>
      sh(
        `kubectl patch pvc data -p '{"spec":{"resources":{"requests":{"storage":"${storage}"}}}}'`,
      );
    request('8Ei');
    expect(sh('sleep 30; kubectl describe pvc data')).toMatch(
      /ControllerResizeError[^]*VolumeResizeFailed +\d+s +ext.*32767/,
    );
    request('3Gi');
    until('kubectl describe pvc data', /Capacity: +1Gi[^]*FileSystemResizePending/, 15);
    expect(sh('kubectl get pv; az disk list')).toMatch(/ 3Gi [^]* 3 /);

    const done = until(
      'kubectl describe pvc data',
      /ExternalExpanding[^]*Resizing[^]*ResizeRequired[^]*ResizeSuccessful/,
    );
    expect(done).toMatch(/Capacity: +3Gi/);
    expect(done).not.toContain('Conditions');
    expect(sh('kubectl exec deploy/db -- sh -c "fallocate -l 2G /data/big; df -h /data"')).toMatch(
      / 3.0G +2.0G /,
    );
  });

  it('hands a raw disk to one pod after another as a device', () => {
    const { sh, ask, apply, until } = on('aks');
    const raw = database('volumeMode: Block,')
      .replace('volumeMounts', 'volumeDevices')
      .replace('mountPath: /data', 'devicePath: /dev/xvda');
    apply(raw.replace(/\b(data|db)\b/g, 'raw'));
    until(
      'kubectl describe pod -l app=raw',
      /Ready: +True[^]*SuccessfulMountVolume.*globalMapPath[^]*volumeMapPath/,
    );
    expect(
      sh(
        'kubectl exec deploy/raw -- sh -c "echo kept > /dev/xvda; test -b /dev/xvda && ls -l /dev/xvda"',
      ),
    ).toMatch(/^brw-rw----/);
    sh('kubectl delete pod -l app=raw; kubectl rollout status deploy/raw');
    expect(sh('kubectl exec deploy/raw -- cat /dev/xvda')).toBe('kept\n');
    expect(
      ask('kubectl exec deploy/raw -- dd if=/dev/zero of=/dev/xvda bs=1M count=1025'),
    ).toContain('No space left on device');
    sh('kubectl delete deploy/raw pvc/raw');
  });

  it('removes the Node of a deleted instance, and replaces the instance', () => {
    const { sh, until } = on('aks');
    sh('az vmss delete-instances --instance-ids 0');
    until('kubectl get events', /because it does not exist in the cloud provider/);
    expect(until('kubectl get nodes', /vmss000003 +Ready/, 150)).not.toContain(node(0));
    expect(sh(`ssh ${node(3)} hostname`)).toContain(node(3));
    until('kubectl get csinodes --no-headers', /^(\S+vmss00000[123] +1 .*\n){3}$/);
  });
});

describe('GKE', () => {
  it('has its system pods', () => {
    expect(systemPods(on('gke'))).toEqual([
      ...[
        'event-exporter-gke 2/2 x1',
        'fluentbit-gke 3/3 x3',
        'gke-metrics-agent 3/3 x3',
        'konnectivity-agent 2/2 x3',
      ],
      ...[
        'konnectivity-agent-autoscaler 1/1 x1',
        'kube-dns 4/4 x2',
        'kube-dns-autoscaler 1/1 x1',
        'kube-proxy 1/1 x3',
      ],
      ...[
        'l7-default-backend 1/1 x1',
        'metrics-server-v1.36.0 1/1 x1',
        'node-local-dns 2/2 x3',
        'pdcsi-node 3/3 x3',
      ],
    ]);
  });

  it('gives an Ingress without a class an HTTP load balancer, which asks only pods that pass its health check', () => {
    const { sh, ask, until } = on('gke');
    sh(
      'kubectl create ingress site --rule="site.example/app*=app:8080,tls=site" --rule="site.example/sick=sick:80"',
    );
    sh('kubectl create ingress other --class=nginx --rule="/*=app:8080"');
    until(
      'kubectl describe ingress site',
      /Translation failed: invalid ingress spec: could not find service "default\/app"/,
    );
    sh(
      'openssl req -x509 -keyout k -out c -subj /CN=site.example; kubectl create secret tls site --key=k --cert=c',
    );
    sh(
      'kubectl create deploy app --image=gcr.io/google-samples/hello-app:1.0; kubectl expose deploy app --port=8080',
    );
    sh(
      'kubectl run sick --image=nginx --port=80 --expose; kubectl wait --for=condition=Ready pod/sick',
    );
    sh('kubectl exec sick -- sh -c "cd /usr/share/nginx/html; echo up > sick; rm index.html"');
    until(
      'kubectl get ingress site -o yaml',
      /backend-80-\w+":"HEALTHY".*app-8080-\w+":"HEALTHY".*"UNHEALTHY"/,
    );
    expect(sh('kubectl describe ingress site')).toContain('IP is now 203.0.113.100');
    expect(sh('kubectl get ingress --no-headers')).toMatch(
      /^other +nginx +\* +80 .*\nsite +<none> +\S+ +203.0.113.100 /,
    );

    const get = (path: string): string =>
      ask(
        `curl -s -m 2 --cacert c --resolve site.example:443:203.0.113.100 https://site.example${path}`,
      );
    expect(get('/app/x')).toContain('Hello, world!');
    expect(get('/apple')).toContain('response 404 (backend NotFound)');
    expect(get('/sick')).toContain('502 Server Error');
    expect(ask('curl -s 203.0.113.100/app')).toContain('response 404');
    sh('kubectl delete ingress --all; kubectl delete deploy/app pod/sick; sleep 3');
    expect(ask('curl -m 2 203.0.113.100')).toContain('timed out');
  });

  it('admits only the source ranges of a LoadBalancer Service, and drops its address with the type', () => {
    const { sh, until } = on('gke');
    sh(
      'kubectl create deploy lb --image=nginx; kubectl expose deploy lb --port=80 --type=LoadBalancer',
    );

    const change = (spec: object): string =>
      sh(`kubectl patch svc lb -p '${JSON.stringify({ spec })}'`);
    change({ loadBalancerSourceRanges: ['192.168.1.0/24'] });
    until('curl -m 1 203.0.113.10', /Welcome/);
    change({ loadBalancerSourceRanges: ['9.9.9.0/24'] });
    until('curl -m 1 203.0.113.10', /timed out/);
    change({ type: 'ClusterIP', loadBalancerSourceRanges: null });
    expect(
      sh('kubectl get svc lb -o jsonpath={.status}; kubectl delete deploy lb >/dev/null'),
    ).toBe('{"loadBalancer":{}}');
  });

  it('adds a node for a pending pod and later removes one, with a master down', () => {
    const { sh, until, pass, world } = on('gke');
    world.machine('master-1').powerOff();
    pass(20);
    sh(
      'kubectl create deployment web --image=nginx --replicas=0; kubectl set resources deploy web --requests=memory=1500Mi',
    );
    sh('kubectl scale deploy web --replicas=4');
    until('kubectl get events', /pod triggered scale-up: \[\{default-pool 3->4 \(max: 6\)\}\]/);
    until('kubectl get deploy web', /4\/4/);
    sh('kubectl set resources deploy web --requests=memory=64Gi');
    until('kubectl get events', /pod didn't trigger scale-up: 1 Insufficient memory/);
    sh(
      'kubectl set resources deploy web --requests=memory=10Mi; kubectl create pdb web --selector=app=web --max-unavailable=0',
    );
    until(
      'kubectl get cm -n kube-system cluster-autoscaler-status -o yaml',
      /not enough pod disruption budget/,
    );
    sh('kubectl delete pdb web');
    pass(480);
    expect(sh('kubectl get nodes --no-headers')).toMatch(/^(\S+ +Ready .*\n){4}$/);
    until('kubectl get nodes --no-headers', /^(\S+ +Ready .*\n){3}$/, 300);
    expect(sh('kubectl get deploy web')).toContain('4/4');
    expect(sh('kubectl get events -n kube-system')).toMatch(/Scale-down: .*node \S+ removed/);
  });

  it('adds a node in the zone that a pending pod needs', () => {
    const { sh, until } = on('gke');
    for (const zone of ['us-central1-a', 'us-central1-b']) {
      const selector = `topology.kubernetes.io/zone=${zone}`;
      const overrides = JSON.stringify({
        spec: { nodeSelector: { 'topology.kubernetes.io/zone': zone } },
      });
      sh(
        `kubectl cordon -l ${selector}; kubectl run ${zone} --image=nginx --overrides='${overrides}'`,
      );
    }

    until('kubectl get pods -l run --no-headers | grep -c us-central.*Running', /^2/, 240);
    expect(sh('kubectl get nodes --no-headers | wc -l')).toBe('5\n');
  });
});
