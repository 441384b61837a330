// Tests databases as Helm charts and tutorials set them up: start scripts, probes, init scripts,
// password files, and their tools.
import { beforeAll, expect, it } from 'vitest';
import { createCluster } from '#cluster/create-cluster.ts';
import { laptopOf } from '../testing/laptop.ts';

const { world, sh, ask, pass, apply } = laptopOf(createCluster('default', { seed: 1 }).world);

const files = {
  password: 'secret\n',
  'redis.conf': 'dir /data\nmaxmemory 2mb',
  'start.sh':
    '#!/bin/bash\nA=(--requirepass "$(< /conf/password)")\nA+=(--include /conf/redis.conf)\nexec redis-server "${A[@]}"',
  'ping.sh':
    '#!/bin/bash\n[ "$(REDISCLI_AUTH=$(< "$(dirname "$0")/password") timeout -s 15 $1 redis-cli ping)" = PONG ]',
  'mongo.sh': `#!/usr/bin/env bash\n. /opt/bitnami/scripts/libos.sh && exec mongosh --eval 'if (!(db.hello().isWritablePrimary || db.hello().secondary)) { throw new Error("no") }'`,
};
const initScripts = {
  '1.sql':
    "/* start */ CREATE TABLE cats (id INT, name varchar(9));\nINSERT INTO cats VALUES (1, 'O''Hara');",
  '2.js': 'db.cats.insertOne({ name: "Tom" })',
};
const volumes = [
  { name: 'conf', configMap: { name: 'conf', defaultMode: 0o755 } },
  { name: 'init', configMap: { name: 'init' } },
  { name: 'data', emptyDir: {} },
];

function pod(
  name: string,
  image: string,
  env: object,
  probe: readonly string[],
  dataFolder = '/data',
  more = {},
) {
  const mounts = { conf: '/conf', init: '/docker-entrypoint-initdb.d', data: dataFolder };
  const container = {
    name: 'c',
    image,
    env: Object.entries(env).map(([key, value]) => ({ name: key, value })),
    readinessProbe: { exec: { command: probe } },
    securityContext: { readOnlyRootFilesystem: image.includes('bitnami') },
    volumeMounts: Object.entries(mounts).map(([volume, mountPath]) => ({
      name: volume,
      mountPath,
    })),
    ...more,
  };

  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: { containers: [container], volumes },
  };
}

const passwordFile = '/conf/password';
const isReady = ['sh', '-c', '-e', 'exec pg_isready -h 127.0.0.1'];
const charts = [
  pod('redis', 'bitnami/redis:7.4.1-debian-12-r0', {}, ['/conf/ping.sh', '1'], '/data', {
    command: ['bash', '-ec', '/conf/start.sh'],
  }),
  pod(
    'bpg',
    'bitnamilegacy/postgresql:17',
    { POSTGRES_PASSWORD_FILE: passwordFile },
    isReady,
    '/bitnami/postgresql',
  ),
  pod(
    'pg',
    'public.ecr.aws/docker/library/postgres:16',
    { POSTGRES_PASSWORD_FILE: passwordFile },
    isReady,
  ),
  pod(
    'mysql',
    'bitnami/mysql:8.4',
    { MYSQL_ROOT_PASSWORD: 'x', MYSQL_DATABASE: 'shop' },
    ['mysqladmin', 'status', '-px'],
    '/bitnami/mysql',
  ),
  pod(
    'mongo',
    'bitnami/mongodb',
    { MONGODB_ROOT_PASSWORD: 'x' },
    ['/conf/mongo.sh'],
    '/bitnami/mongodb',
  ),
  pod('rabbit', 'mirror.gcr.io/rabbitmq:4', {}, [
    'curl',
    '-f',
    '--user',
    'a:b',
    '127.0.0.1:15672/api/health/checks/alarms',
  ]),
  pod(
    'nginx',
    'registry-1.docker.io/bitnami/nginx',
    {},
    ['curl', '-f', 'localhost:8080'],
    '/opt/bitnami/nginx/tmp',
  ),
  pod('unknown', 'acme/api', {}, ['/health'], '/data', {
    command: ['sh', '-ec', '. /etc/api/env.sh; exec /api'],
  }),
  pod('whoami', 'traefik/whoami', {}, ['true']),
  pod('echo', 'registry.k8s.io/echoserver:1.10', {}, ['true']),
];

beforeAll(() => {
  pass(40);

  const maps = Object.entries({ conf: files, init: initScripts }).map(([name, data]) => ({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name },
    data,
  }));
  apply(JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [...maps, ...charts] }));
  pass(50);
});

it('all become ready', () =>
  expect(sh('kubectl get pods --no-headers').match(/1\/1 +Running +0 /g)).toHaveLength(
    charts.length,
  ));

const mongosh = 'mongosh -u root -p x --eval';
it.each([
  [
    'redis',
    'redis-cli ping; redis-cli --no-auth-warning -a secret config get maxmemory',
    /^NOAUTH.*\nmaxmemory\n2097152\n$/,
  ],
  [
    'redis',
    String.raw`printf '*2\r\n$4\r\nAUTH\r\n$6\r\nsecret\r\nPING\r\n' | telnet localhost 6379`,
    /^Connected.*\n\+OK\r\n\+PONG\r\n$/,
  ],
  [
    'redis',
    'export REDISCLI_AUTH=secret; redis-cli set a 1 ex 2; sleep 3; redis-cli exists a',
    /^OK\n0\n$/,
  ],
  ['redis', 'top -bn1', /%CPU COMMAND\n[^]* 8m .* redis-server /],
  ['bpg', 'psql -U postgres -c "select 1"', /fe_sendauth: no password supplied/],
  [
    'pg',
    'psql -U postgres -h localhost -tAc "select name from cats"; psql --version',
    /^O'Hara\npsql \(PostgreSQL\) 16\n$/,
  ],
  [
    'pg',
    'PGPASSWORD=wrong psql -U postgres -h $(hostname -i) -c "select 1"',
    /password authentication failed for user "postgres"/,
  ],
  [
    'pg',
    `psql -U postgres -c "create user ann password 'p'"; psql postgres://ann:p@$(hostname -i)/postgres -tAc "select user"`,
    /\nann\n$/,
  ],
  [
    'pg',
    `export PGUSER=postgres; createdb b; psql b -qc 'create table t (a int primary key)' -c 'insert into t values (1)'
    psql b -c 'begin; delete from t; rollback; select count(*) from t'; echo $?
    psql b -qc 'insert into t values (2); insert into t values (1)'; psql b -tAc 'select count(*) from t'`,
    /^Terrarium does not simulate the statement "begin"\..*\n1\nERROR: {2}duplicate key .* "t_pkey"\nDETAIL.*\n1\n$/,
  ],
  [
    'pg',
    'psql --csv -U postgres; echo $?',
    /^psql: Terrarium does not simulate the option --csv\..*\n2\n$/,
  ],
  [
    'mysql',
    `export MYSQL_PWD=x; mysql shop -e 'insert into cats values (7, "Kit")'; mysql -sNe 'select * from shop.cats'; mysqldump shop`,
    /^1\tO'Hara\n7\tKit\nTerrarium does not simulate mysqldump\.\n/,
  ],
  [
    'mongo',
    `${mongosh} 'db.cats.findOne()' --quiet; ${mongosh} 'use b; db.c.insertMany([{_id: 1, a: 1}, {_id: 2, a: 2}]); db.c.find({a: 2})'`,
    /name: 'Tom' }\n\[ \{ _id: 2, a: 2 \} \]\n$/,
  ],
  [
    'mongo',
    `mongosh --eval 'db.cats.find()'; mongosh --eval 'quit(db.runCommand({ping: 1}).ok ? 7 : 2)'; echo $?`,
    /requires authentication\n7\n$/,
  ],
  [
    'rabbit',
    'curl -X PUT localhost:15672/api/queues/%2f/jobs; rabbitmqctl list_queues',
    /\nname\tmessages\njobs\t0\n$/,
  ],
  [
    'whoami',
    'curl -s localhost',
    /HTTP\/1.1\nHost: localhost\nUser-Agent: curl.*\nAccept: \*\/\*\n$/,
  ],
  ['echo', 'curl -s $(hostname -i):8080', /client_address=[\d.]+\n/],
  [
    'mongo',
    `mongosh --eval "$(seq 20000 | sed 's/.*/[/')"; echo $?`,
    /^Terrarium does not simulate the statement .*\n1\n$/,
  ],
  [
    'echo',
    'curl https://kubernetes.io; wget nope',
    /^curl: \(6\) .*\nTerrarium has no internet.*\nwget: bad address 'nope'\ncommand/,
  ],
])('in %s: %s', (name, script, expected) =>
  expect(ask(`kubectl exec -i ${name} -- sh <<'EOF'\n${script}\nEOF\n`)).toMatch(expected),
);

it('a script on a volume needs the right to be executed', () => {
  sh(`kubectl create configmap plain --from-literal='a.sh=#!/bin/sh'`);

  const container = {
    name: 'c',
    image: 'busybox',
    command: ['/s/a.sh'],
    volumeMounts: [{ name: 's', mountPath: '/s' }],
  };
  const spec = { containers: [container], volumes: [{ name: 's', configMap: { name: 'plain' } }] };
  apply(JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'plain' }, spec }));
  pass(10);
  expect(sh('kubectl describe pod plain')).toContain('exec: "/s/a.sh": permission denied');
});

it('a server that a start script replaced itself with gets SIGTERM', () => {
  const startedMs = world.nowMs;
  expect(sh('kubectl logs -f redis & sleep 1; kubectl delete pod redis; wait')).toContain(
    'ready to exit, bye bye',
  );
  expect(world.nowMs - startedMs).toBeLessThan(10_000);
});
