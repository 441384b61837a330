// `terrarium check` runs a tutorial as a reader would, and reports each block with its line number.
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { readAuthorFiles } from './author-files.ts';
import { check } from './command.ts';

const folder = mkdtempSync(join(tmpdir(), 'tutorial-'));
afterAll(() => rmSync(folder, { recursive: true }));

async function run(...args: string[]) {
  const lines: string[] = [];
  const print = (text: string) => lines.push(text.replace(join(folder, 'post.md'), ''));
  return { code: await check(['--pause=0', ...args], { log: print, error: print }), lines };
}

function post(...blocks: string[]): string {
  const path = join(folder, 'post.md');
  writeFileSync(path, blocks.map((block) => `~~~sh\n${block}\n~~~\n`).join(''));
  return path;
}

test('our example tutorial passes', async () => {
  const { code, lines } = await run('public/first-deployment.md', '--pick-first', '--strict');
  expect(lines.at(-1)).toBe('\npassed: 10, failed: 0, not simulated: 0, needs input: 0');
  expect(code).toBe(0);
});

test('each verdict comes with its line, and a failure exits with 1', async () => {
  const path = post(
    'echo <a>',
    'echo <b>',
    'terraform apply',
    'vi a',
    'echo "open',
    'false\ntrue',
    'true',
  );
  const { code, lines } = await run(path, '--set', '<a>=1');
  expect(lines.slice(0, -1).map((line) => line.split('\n')[0])).toEqual([
    ':1: passed: echo 1',
    ':4: needs input: echo <b>',
    ':7: not simulated: terraform apply',
    ':10: needs input: vi a',
    ':13: failed: echo "open …',
    ':16: failed: false …',
    ':20: passed: true',
  ]);
  expect(code).toBe(1);
});

test('blocks share their shell across a streaming command, and follow a shell into a pod', async () => {
  mkdirSync(join(folder, 'app'));
  writeFileSync(join(folder, 'app/note.txt'), 'hello\n');

  const path = post(
    'cd app; A=1; show() { echo $A $PWD $(cat note.txt); }',
    'kubectl get pods -w',
    'show',
    'kubectl run box --image=busybox -- sleep 999\nkubectl exec -it box -- sh',
    'hostname',
    'ls /nowhere',
    'kubectl get pods -o name',
  );
  const { lines } = await run(path, '--verbose');
  expect(lines[2]).toBe(':7: passed: show\n    | 1 /root/app hello');
  expect(lines[4]).toMatch(/passed[^]*\| box\n/);
  expect(lines[5]).toMatch(/^:17: failed/);
  expect(lines[6]).toMatch(/passed.*\n +\| pod\/box$/);
});

test('a command ends the earlier one that holds its port or its temporary pod', async () => {
  const shell = 'kubectl run box --rm -it --image=busybox -- sh';
  const { code, lines } = await run(
    post('kubectl proxy', shell, 'kubectl proxy', shell, 'hostname'),
    '--verbose',
  );
  expect(lines[2]).toMatch(/ending the earlier command that uses port 8001[^]*Starting to serve/);
  expect(lines[4]).toContain('| box\n');
  expect(code).toBe(0);
});

test('code that a pod skips is reported once, as not simulated', async () => {
  const job = `kubectl create job a --image=python -- python3 -c 'assert 1 == 2'`;
  const { lines } = await run(post(job, 'true'), '--pause=30');
  expect(lines[0]).toMatch(/^:1: not simulated[^]*"python3 -c …" in container a/);
  expect(lines[1]).toBe(':4: passed: true');
});

test('a missing add-on is named once, with a command that fixes it', async () => {
  const claim = `kubectl apply -f - <<EOF
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
EOF`;
  const { lines } = await run(
    post(
      'kubectl create service loadbalancer a --tcp=80',
      claim,
      'kubectl top nodes',
      'kubectl create ingress a --rule=/=a:80',
      'minikube tunnel',
      'sleep 10; kubectl get service a',
    ),
    '--verbose',
  );
  expect(lines.slice(0, 5).map((line) => line.match(/(?<=addons enable )\S+/g))).toEqual([
    ['metallb'],
    ['storage-provisioner'],
    ['metrics-server'],
    ['ingress'],
    null,
  ]);
  expect(lines[5]).toMatch(/LoadBalancer +\S+ +192\.168\./);
});

test("an address in the simulation's own networks is never downloaded", async () => {
  const { lines } = await run(post('curl -sk https://192.168.1.10:6443/livez'), '--verbose');
  expect(lines[0]).toMatch(/^:1: passed.*\n +\| ok$/);
});

test.each([
  ['--preset=gek', /--preset must be one of/],
  ['--nodes=-4', /--nodes must be a whole number/],
  ['--set=a', /expected TEXT=VALUE/],
  ['missing.md', /no such file/],
])('%s is bad input', async (argument, message) =>
  expect(await run(argument, post('ls'))).toEqual({
    code: 2,
    lines: [expect.stringMatching(message)],
  }),
);

test("a tutorial can't read files outside its folder", () => {
  symlinkSync(resolve('package.json'), join(folder, 'link'));
  expect(readAuthorFiles(folder, 'link')).toEqual([]);
  expect(readAuthorFiles('public', '../package.json')).toEqual([]);
});
