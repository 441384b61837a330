// Compares Helm's output without a cluster to the real Helm 4.2's for the same files and arguments.
// To re-record: `REAL_HELM=/path/to/helm npx vitest run src/programs/tools/helm --update`.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { createWorld } from '#kernel/create-world.ts';
import { run } from '#test/testing/commands.ts';
import { helm } from './main.ts';
import { ownCharts } from './repository/own-charts.ts';
import { filesBelow } from '#test/testing/files.ts';

type Files = Readonly<Record<string, string>>;

const testdata = join(import.meta.dirname, 'testdata');
const charts: Files = Object.fromEntries([
  ...filesBelow(testdata).map((path) => [path, readFileSync(join(testdata, path), 'utf8')]),
  ...ownCharts().flatMap(({ metadata, files }) =>
    [...files].map(([path, text]) => [`${metadata.name}-${metadata.version}/${path}`, text]),
  ),
]);

/** Runs the lines in order, in a folder with these files. Returns their combined output. */
function ours(files: Files, lines: readonly string[]): string {
  const world = createWorld({ seed: 1, programs: [helm] });
  const onDisk = Object.fromEntries(
    Object.entries(files).map(([path, text]) => [`/${path}`, text]),
  );
  world.addMachine({ name: 'laptop', address: '192.168.1.5', files: onDisk }).powerOn();
  return lines
    .map((line) => `$ helm ${line}\n${run(world, 'laptop', 'helm', line.split(' ')).text}`)
    .join('');
}

function real(files: Files, lines: readonly string[]): string {
  const cwd = mkdtempSync(join(tmpdir(), 'helm-'));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), text);
  }

  const printed = lines.map((line) => {
    const { stdout, stderr } = spawnSync(process.env['REAL_HELM'] ?? '', line.split(' '), {
      cwd,
      env: { HOME: cwd },
      encoding: 'utf8',
    });

    return `$ helm ${line}\n${stdout}${stderr}`.replaceAll(cwd, '');
  });
  rmSync(cwd, { recursive: true });
  return printed.join('');
}

const play = (files: Files, lines: readonly string[]): string =>
  (process.env['REAL_HELM'] === undefined ? ours : real)(files, lines).replace(
    /\nUse --debug flag.*\n/g,
    '',
  );

const everything =
  'ingress.enabled=true,ingress.className=nginx,ingress.tls[0].hosts={a.example},ingress.tls[0].secretName=a,autoscaling.enabled=true,autoscaling.targetMemoryUtilizationPercentage=50,podLabels.a=b,podAnnotations.c\\.d/e=f,resources.limits.cpu=1,nodeSelector.disk=ssd,serviceAccount.create=false,livenessProbe=null,imagePullSecrets[0].name=s,httpRoute.enabled=true';

const cases: Readonly<Record<string, readonly string[]>> = {
  // Each Helm renders the chart that it created itself.
  create: [
    'create web',
    'template web',
    `template my-web web -n shop --skip-tests --set ${everything}`,
    'lint web',
  ],
  repository: [
    'template nginx-1.1.0 -s templates/deployment.yaml',
    'template db redis-1.0.0 --set auth.password=1,persistence.enabled=true',
  ],
  functions: ['template functions'],
  shop: [
    'template a shop --include-crds',
    'template a shop --no-hooks --set sessions.enabled=false,tags.watching=true,global.region=west,extra.nested=null,pages.size=null,x[1][0].y=007 --set-string s=true --set-json j=[1,{"k":null}] --set-file f=shop/config/app.ini --set-literal l=a,b=\\c',
    'package shop',
    'template a shop-1.2.0+build.5.tgz -s charts/pages/templates/config.yaml -f shop/charts/cache/values.yaml',
    'template shop --set replicas=many',
    'template shop --set global.region=north',
    'template shop --set greeting=null',
    'template shop --kube-version 1.20.0',
    'template shop/charts/common',
    'template shop --set a',
    'template ./nothing',
    'template shop -s templates/nothing.yaml',
    'show chart shop/charts/cache',
    'status',
  ],
};

test.each(Object.entries(cases))('%s', async (name, lines) => {
  await expect(play(charts, lines)).toMatchFileSnapshot(`testdata/recorded/${name}.txt`);
});

const withTemplate = (text: string): Files => ({
  ...charts,
  'functions/templates/calls.yaml': `a: ${text}\n`,
});

const mistakes = [
  '{{ .Values.no.such }}',
  '{{ .Values.text.such }}',
  '{{ include "broken" . }}',
  '{{ template "broken" . }}',
  '{{ include "demanding" . }}',
  '{{ include "absent" . }}',
  '{{ template "absent" . }}',
  '{{ tpl "{{ .Values.no.such }}" . }}',
  '{{ fail "stop" }}',
  '{{ absent }}',
  '{{ $absent }}',
  '{{ if 1 }}',
  '{{ end }}',
  '{{ .Values.a-b }}',
  '{{ .Values.one }',
  '{{ upper .Values.one }}',
  '{{ upper .Values.no }}',
  '{{ .Values.no | upper }}',
  '{{ upper 1 }}',
  '{{ upper }}',
  '{{ .Values.text 1 }}',
  '{{ eq .Values.one 1 }}',
  '{{ div 1 0 }}',
  '{{ range .Values.text }}{{ end }}',
  'b: c',
];

test('mistakes in a template', async () => {
  const printed = mistakes.map(
    (text) => `${text}\n${play(withTemplate(text), ['template functions'])}\n`,
  );
  const linted = ['b: c', '{{ .Values.no.such }}', '1\nkind: Deployment\nmetadata: {name: A}'].map(
    (text) => play(withTemplate(text), ['lint functions']),
  );
  await expect([...printed, ...linted].join('')).toMatchFileSnapshot(
    'testdata/recorded/mistakes.txt',
  );
});

test.each([
  ['{{ bcrypt "a" }}', 'Terrarium does not simulate the template function bcrypt.'],
  ...['toJson $l', '$l', 'deepCopy $l', 'deepEqual $l $l', 'print $l'].map((use) => [
    `{{ $l := list 1 }}{{ range until 40 }}{{ $l = list $l $l }}{{ end }}{{ ${use} }}`,
    'Terrarium does not simulate a value of this size.',
  ]),
  [
    '{{ range 99 }}{{ range 100000 }}{{ break }}{{ end }}{{ end }}',
    'Terrarium does not simulate a template that does this much work.',
  ],
  [
    '{{ $s := "x" }}{{ range 99 }}{{ $s = print $s $s }}{{ end }}',
    'Terrarium does not simulate a value of this size.',
  ],
  [
    '{{ $d := dict }}{{ toYaml (set $d "d" $d) }}',
    'Terrarium does not simulate a value of this size.',
  ],
  ['{{ $d := dict }}{{ set $d "d" $d }}', 'Terrarium does not simulate a value of this size.'],
  [
    '{{ define "a" }}{{ include "a" . }}{{ end }}{{ include "a" . }}',
    'exceeded maximum template depth',
  ],
])('refuses %s', (text, message) => {
  expect(ours(withTemplate(text), ['template functions'])).toContain(message);
});

test('reads a hexadecimal float', () =>
  expect(ours(withTemplate('{{ mulf 3 0x1p10 }}'), ['template functions'])).toContain('a: 3072'));
