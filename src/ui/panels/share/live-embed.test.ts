import { expect, test } from 'vitest';
import type { Command } from '#actions/command.ts';
import { shopRun } from '#session/run/opening.ts';
import { parseEmbed } from '../../store/address/embed-options.ts';
import { firstOptions, livePath } from './live-embed.ts';
import { isLocalHost } from './local-host.ts';

const run = (line: string): Command => ({ do: 'run', machine: 'laptop', line });
const powerOff: Command = { do: 'power', machine: 'w1-k8s', on: false };

function hidesDemo(own: readonly string[], command: Command): boolean {
  const first = shopRun();
  const inputs = [...first.inputs, { atMs: 61_000, command }];
  return firstOptions({ ...first, inputs }, own.length > 0 ? 'accompanied' : 'alone').hidesDemo;
}

test.each([
  [['api'], run('kubectl get pods -A'), true],
  [['shop'], run('kubectl create deployment shop --image=nginx'), true],
  [['api'], run('kubectl get pods -n shop-two'), true],
  [['api'], powerOff, true],
  [['api'], run('kubectl scale deployment web -n shop --replicas=1'), false],
  [['api'], run('kubectl logs deploy/cart --namespace=shop'), false],
  [['api'], run('kubectl exec deploy/api -- curl web.shop'), false],
  [[], run('kubectl get nodes'), false],
])('beside %j, after %j, the demo is hidden: %s', (own, command, isHidden) =>
  expect(hidesDemo(own, command)).toBe(isHidden),
);

test('an embed reads the options that Share writes, and an older one keeps its own', () => {
  const read = (path: string) => parseEmbed(new URL(path, 'https://terrarium.test').search);

  for (const options of [
    { controls: ['failures', 'terminal'], hidesDemo: true },
    { controls: [], hidesDemo: false, unlisted: [0, 12] },
  ] as const)
    expect(read(livePath(options, 'x'))).toMatchObject(options);
  expect(read('?embed=v1')).toMatchObject({ controls: ['time', 'subtitle'], hidesDemo: false });
});

test('a local address is this computer or one in its network', () => {
  const local = ['localhost', 'a.localhost', '127.0.0.1', '[::1]', '192.168.0.7', '10.1.2.3', 'pc'];
  const others = ['example.com', '10.example.com', '172.32.0.1', '[2001:db8::1]', 'local.dev'];
  expect([...local, ...others].filter(isLocalHost)).toEqual(local);
});
