// Tests backing up, destroying and restoring an external etcd using only terminal commands.
import { expect, it } from 'vitest';
import { createCluster } from '#cluster/create-cluster.ts';
import { laptopOf } from '../testing/laptop.ts';
import { etcdMachinesOf } from '#cluster/topology.ts';

it('all three members lose their data, and one snapshot brings the cluster back', () => {
  const { world, topology } = createCluster('external-etcd', { seed: 1, nodes: 1 });
  const { sh, ask, pass, until } = laptopOf(world);
  const members = etcdMachinesOf(topology).map(({ name, address }) => ({
    name,
    url: `https://${address}:2380`,
  }));
  pass(30);
  sh('kubectl create configmap before');

  const credentials =
    '--endpoints=https://127.0.0.1:2379 --cacert=$p/ca.crt --cert=$p/server.crt --key=$p/server.key';
  sh(
    `p=/etc/kubernetes/pki/etcd; ssh e1-k8s etcdctl ${credentials} snapshot save /tmp/saved.db && scp e1-k8s:/tmp/saved.db .`,
  );
  expect(ask('scp e1-k8s:nothing .')).toBe('scp: /root/nothing: No such file or directory\n');
  sh('kubectl create configmap after');

  for (const { name } of members)
    sh(`ssh ${name} 'mv /etc/kubernetes/manifests/etcd.yaml /root; sleep 3; rm -rf /var/lib/etcd'`);
  expect(ask('kubectl create configmap during --request-timeout=5s')).not.toContain('created');

  const common = `--data-dir /var/lib/etcd --initial-cluster ${members.map(({ name, url }) => `${name}=${url}`).join()}`;
  for (const { name, url } of members) {
    const own = `--name ${name} --initial-advertise-peer-urls ${url}`;
    sh(
      `scp saved.db ${name}: && ssh ${name} etcdutl snapshot restore saved.db ${common} ${own} --bump-revision 1000000 --mark-compacted`,
    );
    sh(`ssh ${name} mv etcd.yaml /etc/kubernetes/manifests/`);
  }

  expect(until('kubectl get configmaps --request-timeout=5s', /before/)).not.toContain('after');
  sh('kubectl create deployment web --image=nginx');
  until('kubectl get deployment web', /1\/1/);
});
