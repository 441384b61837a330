// Tests which credentials are found in a run's inputs.
import { expect, test } from 'vitest';
import { newRun, shopRun } from '#session/run/opening.ts';
import { findCredentials, textsIn } from './credentials.ts';

const foundIn = (...lines: string[]) =>
  findCredentials(
    textsIn({
      ...newRun('default'),
      inputs: lines.map((line) => ({ atMs: 0, command: { do: 'run', machine: 'laptop', line } })),
    }),
  );

test('a Secret that was made and deleted is named, also from a here-document', () => {
  const typed = ['k apply -f - <<E', 'kind: Secret', 'metadata:', '  name: b', 'data: {}', 'E'];
  const made = 'kubectl create secret generic a --from-literal=x=y';
  expect(foundIn(made, 'kubectl delete secret a', ...typed).secrets).toEqual(['a', 'b']);
});

test.each([
  ['psql postgres://me:hunter2@db', 'me'],
  ['redis://:hunter2@cache', ''],
  ['k run a --env=DB_PASSWORD=hunter2', 'DB_PASSWORD'],
  ['k run a --env="DB_PASS=hunter2"', 'DB_PASS'],
  ['- name: MYSQL_ROOT_PASSWORD\n  value: hunter2', 'MYSQL_ROOT_PASSWORD'],
  ['- name: "STRIPE_KEY" # live\n  value: \'hunter2\'', 'STRIPE_KEY'],
  ['- value: hunter2\n  name: PGPASSWORD\n- value: web\n  name: HOST', 'PGPASSWORD'],
  ['env: [{name: API_TOKEN, value: hunter2}]', 'API_TOKEN'],
  ['{"name":"JWT_SECRET","value":"hunter2"}', 'JWT_SECRET'],
  ['apiKey: hunter2', 'apiKey'],
  ['token: "hunter2"', 'token'],
  ['password: |\n  hunter2', 'password'],
  ['{"user":"me","password":"hunter2"}', 'password'],
  [String.raw`k patch cm a -p "{\"data\":{\"client_secret\":\"hunter2\"}}"`, 'client_secret'],
  ['aws_secret_access_key = hunter2', 'aws_secret_access_key'],
  ['helm install db ./db --set auth.rootPassword=hunter2,replicas=2', 'auth.rootPassword'],
  ['k get pods --token hunter2', '--token'],
  ['args: ["--requirepass", "hunter2"]', '--requirepass'],
  ['args:\n  - --password\n  - hunter2', '--password'],
  ['mysql -u root -phunter2 shop', '-p'],
  ['docker login -u me -p hunter2', '-p'],
  ['curl -u me:hunter2 web', '-u'],
  ['curl -H "Authorization: Bearer hunter2" web', 'Authorization'],
])('%s has a credential', (line, name) =>
  expect(foundIn(line).values).toEqual([{ name, value: 'hunter2', place: undefined }]),
);

test.each([
  'psql postgres://me:hidden@db --password=hidden',
  'k run a --env=DB_PASSWORD=$WORD; curl http://web:80/a@b',
  '- name: DB_PASSWORD\n  valueFrom:\n    secretKeyRef: {name: db, key: password}',
  '- name: DB_PASSWORD\n- value: web\n  name: HOST',
  '- name: HOST\n  value: web\n- name: DB_PASSWORD',
  'automountServiceAccountToken: false\nsecret:\n  secretName: db\nexistingSecret: db',
  'password: {{ .Values.password }}\ntoken: "${TOKEN}"\npasswordFile: db.txt\napiKey: ""',
  'k get secret db; k create token builder --duration 1h; mysql -p shop',
  'kind: Secret\nmetadata:\n  name: sh.helm.release.v1.web.v1\ndata: {release: SDRz}',
])('%s has none', (line) => expect(foundIn(line)).toEqual({ secrets: [], files: [], values: [] }));

test('a long value is found, also with its name after it', () =>
  expect(foundIn(`- value: ${'x'.repeat(200)}\n  name: API_KEY`).values).toMatchObject([
    { name: 'API_KEY' },
  ]));

test('the demo shop has none', () =>
  expect(findCredentials(textsIn(shopRun()))).toEqual({ secrets: [], files: [], values: [] }));
