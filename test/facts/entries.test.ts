// Tests what an entry says about the requests that failed, the workloads that were down, and lost data.
import { expect, it } from 'vitest';
import { describeAction, type Action } from '#actions/actions.ts';
import { redundantIngress } from '#api/add-ons/ingress.ts';
import { factsOf } from '#scene/model/facts/facts.ts';
import { parseAction } from '#scene/tell/story/testing/play.ts';
import { newRun, shopRun } from '#session/run/opening.ts';
import { open, postgres, workload } from './entries.ts';

it('tells of the shop like any other app, also beside one of the user’s', () => {
  const { bench, after } = open({ ...shopRun(), equipped: false });
  after(25);
  after(10, 'kubectl apply -f - < hello.yaml');

  const lost = after(15, 'off w2-k8s');
  expect(lost.health).toBe('Most web requests fail: w2 is powered off');
  expect(lost.places.toSorted()).toEqual(['CoreDNS', 'catalog', 'web']);
  expect([lost.rows, lost.badges]).toEqual([[], ['', 'Not noticed yet']]);
  expect(lost.sentence).toContain('so Services keep sending requests');

  after(30, 'on w2-k8s');
  bench.run('kubectl delete deployment hello');
  bench.apply(workload('mine', { image: 'nginx' }, { pod: { nodeName: 'w1-k8s' } }));
  after(10);
  expect(after(15, 'off w1-k8s')).toMatchObject({
    costs: [expect.anything()],
    rows: expect.arrayContaining([
      expect.stringMatching(/^mine/),
      expect.stringMatching(/^web: .* cart’s only/),
    ]),
  });
});

it('says that a database came back empty, and never advises a second one', () => {
  const { bench, after, nodesOf } = open();
  const env = [{ name: 'DATABASE_URL', value: 'postgres://db:5432/app' }];
  const ports = [{ containerPort: 8080 }];
  bench.apply(workload('db', postgres, { pod: { nodeSelector: { db: 'yes' } } }));
  bench.apply(
    workload('api', { image: 'example/api:1', env, ports }, { pod: { nodeName: 'w3-k8s' } }),
  );
  bench.run('kubectl label node w1-k8s w2-k8s db=yes');
  bench.run('kubectl expose deploy db --port=5432; kubectl expose deploy api --port=8080');
  after(30);
  after(5, 'traffic api.default:8080 2');

  const [node = ''] = nodesOf('db');
  const down = after(70, `off ${node}`);
  expect(down.health).toBe(`All api requests fail: ${node.slice(0, 2)} is powered off`);
  expect(down.rows).toEqual([
    expect.stringMatching(
      /^api: Down \(1:10 so far\) api calls db. db’s only serving pod .* will be lost with the pod.$/,
    ),
  ]);
  expect(down.rules).toContain('data-not-persisted');
  expect(down.hasUnexplainedPlace).toBe(false);

  const back = after(320);
  expect(back.places.slice(0, 2)).toEqual([
    'Service db (no endpoints)',
    `db on ${node.slice(0, 2)}`,
  ]);
  expect(back.rows).toEqual([
    expect.stringMatching(
      /^api: Was down for 5:\d\d .* db wasn’t on a persistent volume, and is lost.*waits for its node/,
    ),
  ]);

  after(40, `on ${node}`);
  expect(after(20, 'kubectl delete pod -l app=db').rows).toEqual([
    expect.stringMatching(/^db: Started again without its data/),
  ]);

  const scaled = after(20, 'kubectl scale deploy db --replicas=2');
  expect([scaled.rules[0], scaled.rows]).toEqual(['data-split', []]);
});

it("blames both a StatefulSet's kind and its claim, and tells namesakes apart", () => {
  const { bench, after } = open();
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  bench.run('kubectl cordon w1-k8s w3-k8s; kubectl create namespace other');
  bench.apply(
    JSON.stringify({
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'data' },
      spec: claim,
    }),
  );
  bench.apply(workload('db', { image: 'nginx' }, { kind: 'StatefulSet', pod: { volumes } }));
  bench.apply(workload('db', { image: 'nginx' }, { kind: 'StatefulSet' }), 'other');
  after(30, 'kubectl uncordon w1-k8s w3-k8s');

  expect(after(5, 'cut w2-k8s').rows.join()).not.toContain('delete');
  after(20, 'heal');
  expect(after(5, 'off w2-k8s').rows).toEqual([
    'default/db: Down until w2 returns (0:05 so far) db’s only serving pod was on w2. Its volume keeps it there, and a StatefulSet would wait for the node on any storage. The data of db is intact, and waits on w2. Our `local-path` storage is local to a node. Yours may not be.',
    'other/db: Down until w2 returns (0:05 so far) db’s only serving pod was on w2. A StatefulSet waits for the node, and doesn’t replace a pod there. w2 is off, so it’s safe to delete its Node, which releases the pod.',
  ]);
});

it('says what a power loss takes from a Redis that only saves snapshots', () => {
  const { bench, after } = open();
  const pod = { nodeName: 'w2-k8s', volumes: [{ name: 'data', hostPath: { path: '/srv/redis' } }] };
  const redis = { image: 'redis', volumeMounts: [{ name: 'data', mountPath: '/data' }] };
  bench.apply(workload('plain', redis, { pod }));
  bench.apply(workload('logged', { ...redis, args: ['--appendonly', 'yes'] }, { pod }));
  after(30, 'kubectl get pods');

  const warned = after(5, 'off w2-k8s').rows.map((row) => [
    row.split(':')[0],
    row.includes('last snapshot'),
  ]);
  expect(Object.fromEntries(warned)).toEqual({ plain: true, logged: false });
});

it('tells what becomes of the files of an unknown image, or what it assumes about them', () => {
  const { bench, after } = open();
  const app = { image: 'example/app:1' };
  const mounting = (mountPath: string) => ({ ...app, volumeMounts: [{ name: 'own', mountPath }] });
  const apply = (name: string, container: object, ...sources: readonly object[]) => {
    const volumes = sources.map((source) => ({ name: 'own', ...source }));
    bench.apply(workload(name, container, { pod: { nodeName: 'w2-k8s', volumes } }));
  };

  apply('uploads', mounting('/app/uploads'), { emptyDir: {} });
  apply('media', mounting('/srv/media'), { hostPath: { path: '/mnt/media' } });
  apply('embedded', { ...app, env: [{ name: 'URL', value: 'sqlite:///./app.db' }] });
  apply('scratch', mounting('/tmp'), { emptyDir: {} });
  apply('known', { image: 'nginx' });
  after(30, 'kubectl get pods');

  expect(after(5, 'off w2-k8s').rows.toSorted()).toEqual([
    expect.stringMatching(/^embedded: .* will be lost with the pod/),
    expect.not.stringContaining('data'),
    expect.stringMatching(/^media: .* intact in a hostPath on w2/),
    expect.stringMatching(/^scratch: .* assumes that scratch stores no data inside its pod/),
    expect.stringMatching(/^uploads: .* will be lost with the pod/),
  ]);
});

it('names the pods whose data is at stake, if the workload has others', () => {
  const { bench, after } = open();
  const app = { image: 'example/app:1', volumeMounts: [{ name: 'own', mountPath: '/uploads' }] };
  const pod = { volumes: [{ name: 'own', emptyDir: {} }] };
  bench.apply(workload('files', app, { replicas: 3, pod }));
  after(30, 'kubectl get pods');

  expect(after(5, 'off w2-k8s').rows).toEqual([
    expect.stringMatching(/The data of files-\w{5} isn’t on a persistent volume/),
  ]);
  expect(after(400).rows).toEqual([
    expect.stringMatching(/without some of its data The data of files-\w{5} wasn’t on/),
  ]);
});

it('sees a call in a URL whose password is a variable, and requests that no verdict explains', () => {
  const { bench, after } = open();
  const env = [
    { name: 'PASS', valueFrom: { secretKeyRef: { name: 'db', key: 'pass' } } },
    { name: 'URL', value: 'postgres://app:$(PASS)@db:5432/app' },
  ];
  bench.run('kubectl create secret generic db --from-literal=pass=example');
  bench.apply(workload('db', postgres, { pod: { nodeName: 'w2-k8s' } }));
  bench.apply(workload('api', { image: 'example/api:1', env }, { pod: { nodeName: 'w1-k8s' } }));
  bench.apply(workload('web', { image: 'nginx' }, { replicas: 6 }));
  bench.run('kubectl expose deploy db --port=5432; kubectl expose deploy web --port=80');
  after(30);
  after(5, 'traffic web.default:80 5');

  expect(after(20, 'off w2-k8s')).toMatchObject({
    rows: [expect.stringMatching(/^api: Down .* api can’t work without db/)],
    hasUnexplainedPlace: true,
  });
});

it('traces a lost DNS record and a failing probe back to the database’s node', () => {
  const { bench, after } = open();
  const site = {
    image: 'example/site:1',
    ports: [{ containerPort: 80 }],
    env: [{ name: 'DB_HOST', value: 'db' }],
  };
  const blog = {
    image: 'wordpress:6',
    env: [
      { name: 'WORDPRESS_DB_HOST', value: 'mysql' },
      { name: 'WORDPRESS_DB_USER', value: 'root' },
      { name: 'WORDPRESS_DB_PASSWORD', value: 'example' },
    ],
    readinessProbe: { httpGet: { port: 80 } },
  };
  const mysql = {
    image: 'mysql:8',
    env: [
      { name: 'MYSQL_ROOT_PASSWORD', value: 'example' },
      { name: 'MYSQL_DATABASE', value: 'wordpress' },
    ],
  };
  const [lost, kept] = ['w2-k8s', 'w1-k8s'].map((nodeName) => ({ pod: { nodeName } }));
  bench.apply(workload('db', { image: 'redis:7' }, lost));
  bench.apply(workload('mysql', mysql, lost));
  bench.apply(workload('site', site, kept));
  bench.apply(workload('blog', blog, kept));
  bench.run('kubectl expose deploy db --port=6379 --cluster-ip=None');
  bench.run('kubectl expose deploy mysql --port=3306; kubectl expose deploy site blog --port=80');
  after(70);
  after(5, 'traffic site.default:80 2');

  const down = after(110, 'off w2-k8s');
  expect(down.rows).toEqual([
    expect.stringMatching(/^site: Down until w2 returns .* site calls db/),
    expect.stringMatching(/^blog: Down until w2 returns .* blog stopped being Ready without mysql/),
  ]);
  expect(down.costs).toEqual(['site']);
  expect(down.places).toContain('Service db (no endpoints)');
  expect(down.quoted).not.toMatch(/timeoutSeconds|tolerationSeconds/);
});

it('links an app to the workload that is down, and says if it only assumes that the app needs it', () => {
  const { bench, after } = open();
  const env = [{ name: 'CACHE_HOST', value: 'cache' }];
  const [lost, kept] = ['w2-k8s', 'w1-k8s'].map((nodeName) => ({ pod: { nodeName } }));
  bench.run('kubectl create namespace idle');
  for (const namespace of ['default', 'idle']) {
    bench.apply(workload('cache', { image: 'nginx' }, lost), namespace);
    // nginx ignores the variable, so it answers without the cache.
    bench.apply(workload('web', { image: 'nginx', env }, kept), namespace);
    bench.run(`kubectl -n ${namespace} expose deploy web cache --port=80`);
  }

  after(30);
  after(5, 'traffic web.default:80 2');

  expect(after(30, 'off w2-k8s').rows.toSorted()).toEqual([
    expect.stringMatching(/^default.web: Partly down .* web calls cache. cache’s only/),
    expect.stringMatching(/^idle.web: Down .* This assumes that web can’t work without cache./),
  ]);
  expect(after(60, 'on w2-k8s').rows).toContainEqual(
    expect.stringMatching(/^default.web: Was partly down .* web calls cache. cache’s only/),
  );
});

it('joins the workloads behind one host, and sees the hostPath behind a claim', () => {
  const { bench, after } = open();
  bench.apply(redundantIngress);
  after(30);

  const size = { storage: '1Gi' };
  const manual = { accessModes: ['ReadWriteOnce'], storageClassName: 'manual' };
  const apply = (kind: string, spec: object) =>
    bench.apply(JSON.stringify({ apiVersion: 'v1', kind, metadata: { name: 'data' }, spec }));
  apply('PersistentVolume', { ...manual, capacity: size, hostPath: { path: '/mnt/data' } });
  apply('PersistentVolumeClaim', { ...manual, resources: { requests: size } });

  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
  bench.run('kubectl cordon w1-k8s w3-k8s');
  bench.apply(workload('files', { image: 'nginx' }, { pod: { volumes } }));
  bench.apply(workload('web', { image: 'nginx' }, { pod: { nodeName: 'w1-k8s' } }));
  bench.run('kubectl expose deploy web files --port=80');
  bench.run(
    'kubectl create ingress site --class=nginx --rule=a.example/=web:80 --rule=a.example/files=files:80',
  );
  after(30, 'kubectl uncordon w1-k8s w3-k8s');

  expect(after(5, 'off w2-k8s').rows).toEqual([
    expect.stringMatching(/^files: Down .* files’s only .* on another node won’t have it.$/),
  ]);
  expect(after(380).rows).toEqual([
    expect.stringMatching(/^files: Was down .* which is still in a hostPath on w2.$/),
  ]);
});

it('names our ingress controller, which takes two lost nodes to stop', () => {
  const { bench, after, nodesOf } = open({ ...newRun('default'), equipped: false });
  bench.apply(redundantIngress);
  after(30);

  const [first, second] = nodesOf('ingress-nginx-controller');
  expect(second).not.toBe(first);
  expect(after(10, `off ${first}`).rows).toEqual([]);
  expect(after(10, `off ${second}`).rows).toEqual([
    expect.stringMatching(/^ingress-nginx-controller: our add-on Down/),
  ]);
});

it('says what a drain waits for, also after a later input', () => {
  const { after } = open({ ...shopRun(), equipped: false });
  after(5, 'kubectl -n shop create pdb catalog --selector=app=catalog --min-available=1');
  after(60, 'off w2-k8s');

  expect(after(25, 'kubectl drain w3-k8s --ignore-daemonsets').sentence).toBe(
    'The eviction of one catalog pod is waiting for PodDisruptionBudget catalog.',
  );
  expect(after(2, 'on w2-k8s').badges).toEqual(['', '', 'Waiting for a budget', 'Powered on']);
});

it('says so if a stand-in only guessed the call that fails', () => {
  const { bench, after } = open({ ...newRun('default'), equipped: false });
  const envFrom = [{ configMapRef: { name: 'shared' } }];
  bench.run('kubectl create configmap shared --from-literal=REDIS_HOST=redis');
  for (const name of ['api', 'jobs'])
    bench.apply(
      workload(name, { image: 'example/api:1', envFrom, ports: [{ containerPort: 80 }] }),
    );
  bench.apply(workload('redis', { image: 'redis' }, { replicas: 0 }));
  bench.run('kubectl expose deploy redis --port=6379; kubectl expose deploy api --port=80');
  after(20);

  expect(after(15, 'traffic api.default:80 2').health).toMatch(
    /^All api requests fail: .*redis.*, assuming that api needs redis$/,
  );
});

it('colors an input by an older problem only if it wrote its field, or made it worse', () => {
  const { bench, after } = open();
  bench.run('kubectl create deployment web --image=nginx --replicas=2');
  expect(after(5, 'kubectl set resources deploy/web --requests=cpu=64').tone).toBe('bad');
  expect(after(3, 'kubectl cordon w1-k8s')).toMatchObject({
    tone: 'neutral',
    sentence: 'w1 is cordoned.',
  });
  expect(after(3, 'kubectl set resources deploy/web --requests=cpu=32').tone).toBe('bad');

  after(5, 'kubectl set resources deploy/web --requests=cpu=0');
  bench.run('kubectl create quota small --hard=pods=2');
  expect(after(23, 'kubectl rollout restart deploy/web').tone).toBe('bad');
  expect(after(1, `kubectl patch quota small -p '{"spec":{"hard":{"pods":"9"}}}'`)).toMatchObject({
    tone: 'neutral',
    rules: ['quota-exceeded'],
  });
});

it('doesn’t blame a label for an older problem that gets worse by itself', () => {
  const { bench, after } = open();
  bench.run('kubectl create deploy db --image=redis:7 --port=6379 && kubectl expose deploy db');
  bench.run('kubectl create deploy web --image=example.com/web:1 --port=80');
  after(15, 'kubectl expose deploy web');
  after(6, 'kubectl set env deploy web DB_HOST=db:6380');
  after(1, 'traffic web.default:80 4');
  expect(after(20, 'kubectl label pods -l app=web team=a')).toMatchObject({
    tone: 'neutral',
    rules: ['wrong-service-port'],
  });
});

it('counts a broken rollout’s pods as the map does, and says that an autoscaler overrode a scale', () => {
  const { bench, after } = open();
  bench.run('kubectl create deployment web --image=nginx --replicas=5');
  after(5);
  expect(after(8, 'kubectl set image deploy/web nginx=nginx:nope').sentence).toContain(
    'No pod of the new version is Ready.',
  );
  expect(after(8, 'kubectl rollout undo deploy/web').told).toContain('3 web pods are gone.');

  after(2, 'kubectl autoscale deploy/web --min=2 --max=5');
  expect(after(18, 'kubectl scale deploy/web --replicas=6')).toMatchObject({
    badge: 'Overridden',
    sentence: expect.stringContaining('from 6 to 5'),
    told: expect.stringContaining('The HPA controller scales web from 6 to 5'),
  });
});

it('charges a slow link with the responses that are late, and a node with its kept connection', () => {
  const { bench, after } = open();
  const ports = [{ containerPort: 8080 }];
  const env = [{ name: 'API_URL', value: 'http://api:8080' }];
  const on = (node: string) => ({ pod: { nodeName: `${node}-k8s` } });
  bench.apply(workload('api', { image: 'example/api:1', ports }, on('w2')));
  bench.apply(workload('ui', { image: 'example/ui:1', env, ports }, on('w1')));
  bench.run('kubectl expose deploy api --port=8080; kubectl expose deploy ui --port=8080');
  after(15);
  after(3, 'traffic ui.default:8080 5');

  const rule = '{kind: slow, from: [w1-k8s], to: [w2-k8s], delayMs: 500}';
  const slow = after(6, `{do: fault, name: slow, rule: ${rule}}`).charged;
  expect(slow).toEqual([expect.stringContaining('latency')]);

  after(3, 'heal');

  const visitors = 'do: traffic, name: client, target: "api.default:8080", ratePerSecond: 5';
  after(2, `{${visitors}, keepAlive: true}`);
  expect(after(4, 'off w2-k8s').charged).toEqual([...slow, 'You powered off w2.']);
  expect(
    describeAction(bench.live.world, parseAction(`{${visitors}}`) as Action).sentence.key,
  ).toBe('input.unkept-traffic');
});

it('misses no pod of a node without a kubelet, and tells of a volume that went with its claim', () => {
  const { bench, after, nodesOf } = open();
  const volumeMounts = [{ name: 'data', mountPath: '/var/lib/postgresql/data' }];
  const set = JSON.parse(workload('db', { ...postgres, volumeMounts }, { kind: 'StatefulSet' }));
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  set.spec.volumeClaimTemplates = [{ metadata: { name: 'data' }, spec }];
  bench.apply(JSON.stringify(set));
  after(20);

  const [node = ''] = nodesOf('db');
  expect(after(3, `ssh ${node} systemctl stop kubelet`).rows).toEqual([]);

  after(3, `ssh ${node} systemctl start kubelet`);
  after(2, 'kubectl delete pvc data-db-0 --wait=false');
  expect(after(30, 'kubectl delete pod db-0').rows).toEqual([
    expect.stringMatching(/^db: Started again without its data The volume of db was deleted/),
  ]);
});

it('counts an etcd member that was added, and has not started', () => {
  const { bench, after } = open(newRun('ha'));
  const files = ['cacert=ca.crt', 'cert=server.crt', 'key=server.key'].map((each) =>
    each.replace(/(.*)=/, '--$1=/etc/kubernetes/pki/etcd/'),
  );
  bench.run(
    `ssh m1-k8s etcdctl ${files.join(' ')} member add m4 --peer-urls=https://10.9.9.9:2380`,
  );
  after(1);

  const { etcd } = factsOf(bench.live.scene.snapshot(bench.live.nowMs));
  expect([etcd.together.length, etcd.size]).toEqual([3, 4]);
});

it('names the ability that has not returned since a fault, and never says that it is over', () => {
  const { bench, after } = open(newRun('default'));
  const certificate = '/etc/kubernetes/pki/apiserver-etcd-client.crt';
  bench.run(`ssh m-k8s mv ${certificate} /root/`);
  expect(after(4, 'kill m-k8s/kube-apiserver')).toMatchObject({
    badge: 'kubectl still down',
    tone: 'bad',
    sentence: expect.stringMatching(
      /^kubectl is still down. The API server on m-k8s has exited repeatedly/,
    ),
  });

  after(1, `ssh m-k8s mv /root/*.crt ${certificate}`);
  expect(after(70)).toMatchObject({ health: 'All pods are ready', badges: [''], sentence: '' });

  const disk = (full: boolean) =>
    `{do: fill-disk, machine: m-k8s, folder: /var/lib/etcd, full: ${full}}`;
  expect(after(20, disk(true)).badge).toBe('Control plane down');
  expect(after(1, disk(false)).badge).toBe('kubectl still down');
});

it('says that names don’t resolve if a lost worker had both DNS pods', () => {
  const { after, nodesOf } = open(newRun('eks'));
  const [node, ...others] = new Set(nodesOf('coredns'));
  expect(others).toEqual([]);
  expect(after(2, `off ${node}`).sentence).toContain('Your pods can’t resolve Service names.');
});
