// node --test eviction.test.mjs
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { startCluster } from 'kube-terrarium';

test('a dead node loses its pods after five minutes', async (t) => {
  const cluster = await startCluster();
  t.after(() => cluster.stop());

  const pods = async () => (await cluster.run('kubectl get pods --field-selector spec.nodeName=w2-k8s')).stdout;
  await cluster.run('kubectl create deployment web --image=nginx --replicas=3 && kubectl rollout status deployment web');

  await cluster.kill('w2-k8s');
  await cluster.advance('4m');
  assert.match(await pods(), /Running/);
  await cluster.advance('3m');
  assert.match(await pods(), /Terminating/, `see the run: ${await cluster.link()}`);
});
