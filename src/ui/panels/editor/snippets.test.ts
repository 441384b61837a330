// Inserts every snippet into whole manifests, and applies the result to a cluster.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { Workbench } from '#scene/draw/apps/testing/workbench.ts';
import { checkYaml } from '#session/yaml/yaml-check.ts';
import { completeYaml } from '#session/yaml/yaml-completion.ts';
import { explainYaml } from '#session/yaml/yaml-help.ts';
import { snippetsAt, withSnippet } from './snippets.ts';

/** Without its Service, which is one of the snippets. */
const [starter = ''] = readFileSync('src/ui/store/files/hello.yaml', 'utf8').split('---\n');
const published = process.env['TERRARIUM_MANIFESTS'];
const commentsIn = (text: string) => text.match(/#.*/g);

function withAll(text: string): string {
  const [snippet] = snippetsAt(text, 1);
  if (snippet === undefined) return text;

  const after = withSnippet(text, snippet);
  expect(after, snippet.name).toBeDefined();
  expect(commentsIn(after ?? '')).toEqual(commentsIn(text));
  return withAll(after ?? '');
}

it('gives the starter all nine, and it then runs without a problem', () => {
  expect(snippetsAt(starter, 1)).toHaveLength(9);

  const bench = new Workbench();
  bench.apply(
    withAll(
      starter.replace('nginx', 'nginx # ours\n# the end').replace('replicas: 3', 'replicas: 4'),
    ),
  );
  bench.run(
    'kubectl rollout status deployment hello --timeout=60s; kubectl get service,pdb,hpa hello',
  );
  bench.wait(20);
  expect(bench.apps().problems.filter(({ level }) => level === 'broken')).toEqual([]);
  expect(bench.attempt('kubectl get deployment hello >&2').errors).toContain('4/4');
});

it.skipIf(published === undefined).each(['guestbook', 'voting-app', 'wordpress'])(
  'can be added to %s',
  (name) => {
    const text = readFileSync(`${published}/${name}.yaml`, 'utf8');
    expect(snippetsAt(text, 1).length).toBeGreaterThan(5);
    new Workbench().apply(withAll(text));
  },
);

it('uses the namespace, and the port of the container at the cursor', () => {
  const text = `${starter.replace('{name: hello}', '{name: hello, namespace: a}')}      - {name: db, image: redis, ports: [{containerPort: 6379}]}\n`;
  const all = snippetsAt(text, 14).map((snippet) => withSnippet(text, snippet) ?? '');
  expect(all[0]).toMatch(/readinessProbe.*tcpSocket.*6379.*name: db/);
  expect(all.at(-1)).toMatch(/HorizontalPodAutoscaler[^]*namespace: a/);
  expect(all.flatMap((each) => checkYaml(each).problems)).toEqual([]);
});

it('raises no exception for half-written YAML', () => {
  const whole = withAll(starter);
  const lines = whole.split('\n');
  const cut = Array.from({ length: 700 }, (_, length) => whole.slice(0, length));
  const mistyped = ['resources', 'tolerations', 'lifecycle', 'ports'].flatMap((field) =>
    ['', '1', 'a', '[]', '[1]', '{}', '[null]'].flatMap((value) =>
      [6, 8].map((indent) => `${starter}${' '.repeat(indent)}${field}: ${value}`),
    ),
  );

  for (const text of [
    ...cut,
    ...mistyped,
    ...lines.map((_, at) => lines.toSpliced(at, 1).join('\n')),
  ]) {
    const line = text.split('\n').length;
    expect(() => {
      for (const snippet of snippetsAt(text, line)) withSnippet(text, snippet);
      completeYaml(text, line, 99);
      explainYaml(text, 5, 4);
    }, text).not.toThrow();
  }
});
