// Compares the close-ups of identities, copies and charts with what the tools print in the same run.
import { beforeEach, describe, expect, it } from 'vitest';
import { Workbench } from '../../draw/apps/testing/workbench.ts';
import type { CloseUp } from './close-up.ts';

let bench: Workbench;
beforeEach(() => {
  bench = new Workbench();
});

function print(line: string): string {
  const { exitCode, errors } = bench.attempt(`(${line}) >&2`);
  expect(exitCode, errors).toBe(0);
  return errors.trim();
}

const draw = <Name extends 'identity' | 'images' | 'backups' | 'chart'>(
  name: Name,
  atMs = bench.live.nowMs,
) => bench.live.scene.closeUp({ name }, atMs) as Extract<CloseUp, { name: Name }>;

/** Runs a line, and lists the close-ups of its story. */
const tell = (line: string) =>
  bench
    .story(bench.attempt(line).root)
    ?.steps.map((step) => bench.live.scene.closeUpOf(step)?.name);

describe('an identity', () => {
  function expectCertificate(pem: string): void {
    const printed = print(`${pem} | openssl x509 -noout -subject -issuer -dates`);
    const field = (pattern: RegExp) => pattern.exec(printed)?.[1] ?? '';
    expect(draw('identity').credential).toEqual({
      kind: 'certificate',
      user: field(/subject=.*CN ?= ?([^,\n]+)/),
      groups: [field(/subject=.*O ?= ?([^,\n]+)/)],
      issuer: field(/issuer=.*CN ?= ?(.+)/),
      validity: {
        fromMs: expect.closeTo(Date.parse(field(/notBefore=(.+)/)), -3.4),
        untilMs: expect.closeTo(Date.parse(field(/notAfter=(.+)/)), -3.4),
      },
    });
  }

  it("is openssl's certificate, before and after it expires", () => {
    const pem = "grep client-certificate-data jane.conf | awk '{print $2}' | base64 -d";
    bench.run(
      'ssh m-k8s kubeadm kubeconfig user --client-name=jane --org=dev --validity-period=20s > jane.conf',
    );
    expect(tell('kubectl --kubeconfig=jane.conf auth whoami')).toContain('identity');
    expect(bench.attempt('kubectl --kubeconfig=jane.conf get pods').errors).toContain('Forbidden');
    expectCertificate(pem);
    expect(draw('identity')).toMatchObject({
      checks: [{ hasPassed: true }, { hasPassed: true }],
      authorization: { user: 'jane', action: 'list pods', isAllowed: false },
    });

    bench.wait(20);
    expect(tell('kubectl --kubeconfig=jane.conf get pods')).toContain('identity');
    expectCertificate(pem);
    expect(draw('identity')).toMatchObject({
      checks: [{ check: 'dates', hasPassed: false }],
      authorization: undefined,
    });
  });

  it("is a kubelet's certificate", () => {
    bench.run('ssh w1-k8s kubectl --kubeconfig=/etc/kubernetes/kubelet.conf auth whoami');
    expectCertificate('ssh w1-k8s cat /var/lib/kubelet/pki/kubelet-client-current.pem');
  });

  it("is a token's claims, without the token", () => {
    const token = print('kubectl create sa app > /dev/null; kubectl create token app');
    const send = (bearer: string) =>
      print(`curl -sk -H 'Authorization: Bearer ${bearer}' https://m-k8s:6443/api/v1/pods`);
    const [, claims = '', signature = ''] = token.split('.');
    const { sub, exp } = JSON.parse(Buffer.from(claims, 'base64url').toString());
    expect(send(token)).toContain('403');
    expect(draw('identity').credential).toMatchObject({
      kind: 'token',
      user: sub,
      validity: { untilMs: exp * 1000 },
    });
    expect(JSON.stringify(draw('identity'))).not.toContain(signature);

    expect(send(`${token}x`)).toContain('401');
    expect(draw('identity').checks).toEqual([{ check: 'signer', hasPassed: false }]);

    bench.run('kubectl delete sa app');
    expect(send(token)).toContain('401');
    expect(draw('identity').otherProblem).toContain('"app" not found');
  });
});

it('draws the digests that docker and crictl print, also after a tag has moved', () => {
  const digestBy = (line: string) => /ann\/site +1 +(\w{12})/.exec(print(line))?.[1];
  bench.run(
    "printf 'FROM nginx:1.27\\nCOPY page /page\\n' > Dockerfile; echo a > page; docker login -u ann -p x",
  );
  expect(tell('docker build -t ann/site:1 .')).toContain('images');

  const builtMs = bench.live.nowMs;
  expect(tell('docker push ann/site:1')).toContain('images');
  bench.run('ssh w2-k8s crictl pull ann/site:1');
  bench.run('echo b > page; docker build --push -t ann/site:1 .');

  const { builders, registries, nodes } = draw('images');
  const latest = [{ name: 'ann/site:1', digest: digestBy('docker images'), differs: false }];
  expect(
    [...builders, ...registries, ...nodes.shown].map(({ copies }) => copies.shown),
  ).toMatchObject([
    latest,
    latest,
    [],
    [{ digest: digestBy('ssh w2-k8s crictl images'), differs: true }],
    [],
  ]);
  expect(draw('images', builtMs - 1).registries[0]?.copies.shown).toEqual([]);

  bench.run('ssh w2-k8s crictl rmi ann/site:1');
  expect(draw('images').nodes.shown[1]?.copies.shown).toEqual([]);
});

describe('a chart', () => {
  function expectRelease(): void {
    const { revisions, values } = draw('chart');
    const history = revisions.map(({ number, status }) => ({ revision: number, status }));
    expect(JSON.parse(print('helm history blog -o json'))).toMatchObject(history);

    const manifest = print('helm get manifest blog');
    for (const { use } of values.shown) expect(manifest).toContain(` ${use?.rendered}\n`);
  }

  it("has helm's values, manifest and history, also after a failed upgrade", () => {
    bench.run('helm create site');
    expect(print('helm show values site')).toContain(draw('chart').values.shown[0]?.text);

    bench.run('helm install blog ./site');
    expect(tell('helm upgrade blog ./site --set replicaCount=2')).toContain('chart');
    expectRelease();
    expect(draw('chart').values.shown.filter(({ isChanged }) => isChanged)).toMatchObject([
      { text: print('helm get values blog -o yaml'), use: { rendered: 'replicas: 2' } },
    ]);

    expect(bench.attempt('helm upgrade blog ./site --set replicaCount=-1').exitCode).toBe(1);
    expectRelease();
    expect(draw('chart').revisions.map(({ status }) => status)).toEqual([
      'superseded',
      'deployed',
      'failed',
    ]);
  });

  it('hides only the values named like credentials, if it has no Secret', () => {
    bench.run('helm create site');
    bench.run('helm install blog ./site --set greeting=hello,password=hunter');
    expect(draw('chart').revisions[0]?.given.shown).toEqual(['greeting: hello', 'password: ••••']);
  });

  it.each(['hunter', 'db://ann:hunter@db', 'aHVudGVy'])(
    "hides %s, a copy of another Secret's value",
    (copy) => {
      bench.run('helm create site; kubectl create secret generic db --from-literal=a=hunter');
      bench.run(`helm install blog ./site --set a=${copy},replicaCount=2`);
      expect(draw('chart').revisions[0]?.given.shown).toEqual(['a: ••••', 'replicaCount: 2']);
      expect(JSON.stringify(draw('chart'))).not.toContain(copy);
    },
  );

  const head = 'apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n';
  it.each([
    ['directly', `${head}  image: {{ .Values.a }}`],
    ['transformed', `${head}  a: {{ index .Values "a" | upper }}`],
    ["as a template's default", `${head}  a: {{ .Values.a | default "hunter" }}`],
    [
      'under a computed kind',
      `${head.replace('Secret', '{{ title "secret" }}')}  a: {{ .Values.a }}`,
    ],
    [
      'in JSON',
      '{"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "db"}, "stringData": {"a": "{{ .Values.a }}"} }',
    ],
  ])('hides a value that reaches a Secret %s', (_, template) => {
    bench.run('helm create site; echo "a: hunter" >> site/values.yaml');
    bench.run('helm install blog ./site --set a=hunter');
    bench.run('cat > site/templates/a.yaml', `${template}\n`);
    bench.run('helm upgrade blog ./site --set a=hunter,replicaCount=2');
    expect(print('kubectl get secret db -o jsonpath={.data.a}{.data.image} | base64 -d')).toMatch(
      /hunter/i,
    );
    expect(JSON.stringify(draw('chart'))).not.toMatch(/hunter/i);
    expect(draw('chart').revisions[1]?.given.shown).toEqual(['a: ••••', 'replicaCount: 2']);

    bench.run('helm uninstall blog');
    expect(draw('chart').release).toBeUndefined();
    expect(JSON.stringify(draw('chart'))).not.toMatch(/hunter/i);
  });
});

it("draws etcdutl's snapshot through a restore, and a damaged one as damaged", () => {
  const pki = '/etc/kubernetes/pki/etcd';
  const etcdctl = `ssh m-k8s etcdctl --endpoints=https://127.0.0.1:2379 --cacert=${pki}/ca.crt --cert=${pki}/server.crt --key=${pki}/server.key`;
  const restore = (file: string, to: string) =>
    `ssh m-k8s etcdutl snapshot restore /root/${file} --data-dir=/var/lib/${to}`;
  const holding = (name: string) => ({ deployments: { shown: [name] } });
  bench.run('kubectl create deployment web --image=nginx --replicas=0');
  expect(tell(`${etcdctl} snapshot save /root/a.db`)).toContain('backups');
  bench.run(
    'kubectl delete deployment web; kubectl create deployment shop --image=nginx --replicas=0',
  );
  expect(tell(restore('a.db', 'new'))).toContain('backups');

  const { revision } = JSON.parse(print('ssh m-k8s etcdutl snapshot status /root/a.db -w json'));
  const contents = { revision, ...holding('web') };
  expect(draw('backups').snapshots.shown).toMatchObject([
    { path: '/root/a.db', contents, isSaved: true, restoredTo: ['/var/lib/new'] },
  ]);
  expect(draw('backups').directories.shown).toMatchObject([
    { path: '/var/lib/etcd', isInUse: true, contents: holding('shop') },
    { path: '/var/lib/new', isInUse: false, contents },
  ]);

  bench.run(
    `ssh m-k8s "sed -i 's#path: /var/lib/etcd#path: /var/lib/new#' /etc/kubernetes/manifests/etcd.yaml"`,
  );
  bench.wait(60);
  expect(print(`${etcdctl} get /registry/deployments/default --prefix --keys-only`)).toBe(
    '/registry/deployments/default/web',
  );
  expect(draw('backups').directories.shown).toMatchObject([
    { isInUse: false, contents: holding('shop') },
    { isInUse: true, contents: holding('web') },
  ]);

  tell(`${etcdctl} snapshot save /root/later.db`);
  expect(draw('backups').snapshots.shown).toMatchObject([
    { path: '/root/a.db', restoredTo: ['/var/lib/new'] },
    { path: '/root/later.db', isSaved: true, restoredTo: [] },
  ]);

  bench.run("ssh m-k8s 'cat a.db > whole.db; head -c 500 a.db > cut.db'");
  // A single flip may hit a field that the hash doesn't cover.
  for (let flips = 0; flips < 8; flips++) bench.live.world.machine('m-k8s').rotFile('/root/a.db');
  for (const file of ['whole.db', 'cut.db', 'a.db']) {
    const isIntact = file === 'whole.db';
    expect(bench.attempt(restore(file, file)).exitCode === 0, file).toBe(isIntact);
    expect(
      draw('backups').snapshots.shown.find(({ path }) => path === `/root/${file}`),
    ).toMatchObject({ contents: isIntact ? contents : undefined });
  }
});
