// Scripts are played in a real cluster: every example, and the mistakes that authors make.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { filesBelow } from '#test/testing/files.ts';
import { formatText } from '#text/formats.ts';
import { applyDiff } from '#scene/record/diff.ts';
import type { SceneRecord } from '#scene/record/records.ts';
import { rowId } from '#scene/draw/map/focus.ts';
import { openCluster } from '#session/run/open-cluster.ts';
import { figureExamples } from '#ui/panels/share/figure-examples.ts';
import { margin } from '#ui/pictures/map/layout/fit.ts';
import { visitorsOutcome } from '#ui/pictures/map/content/visitors-outcome.ts';
import { planApps } from '#ui/pictures/scripted/plan-apps.ts';
import { sayIn } from '#ui/i18n/say.ts';
import { shortPod } from '#scene/record/names.ts';
import { numberedStill } from './numbered-still.ts';
import { planMap } from '#ui/pictures/scripted/plan-map.ts';
import { exampleIn } from '#ui/panels/share/from-run.ts';
import { findScenes, type FoundScene } from './markup.ts';
import { parseScript } from './parse-script.ts';
import { Cluster } from './cluster.ts';
import { recordFootage, recordScript } from './record.ts';
import { colorNames, type Recording, type Stop } from './script.ts';
import { describeMistake, ScriptError } from './texts.ts';

const sceneIn = (post: string) => findScenes(post)[0] as FoundScene;
const play = (post: string) => recordScript(parseScript(sceneIn(post), 'en'), openCluster);
const scene = (steps: string, attributes = '') =>
  `<terrarium-scene ${attributes}><script type="text/steps">\n${steps}\n</script></terrarium-scene>`;

function mistakeIn(steps: string, language: 'en' | 'ko' = 'en', attributes = ''): string {
  try {
    play(scene(steps, attributes));
    return 'none';
  } catch (error) {
    if (!(error instanceof ScriptError)) throw error;
    return describeMistake(error.mistake, ({ text, params }) => formatText(text, params, language));
  }
}

test.each([1, 2])('a cluster that was prepared with seed %i records the same frames', (seed) => {
  const script = parseScript(sceneIn(scene('- power-off: m1-k8s', 'preset="shop"')), 'en');
  const cluster = new Cluster(openCluster);
  cluster.prepare({ ...script.run, seed });

  expect(recordFootage(script, openCluster, undefined, cluster)).toEqual(
    recordFootage(script, openCluster),
  );
});

test('the menu lists every example', () => {
  const listed = Object.keys(figureExamples).map((name) => `${name}.html`);
  expect(filesBelow('public/figures')).toEqual(listed.sort());
});

test.each(Object.keys(figureExamples))('the example %s meets its goals', (name) => {
  const file = readFileSync(`public/figures/${name}.html`, 'utf8');
  const { warnings, frames } = play(file);
  expect(warnings).toEqual([]);

  // A step's last frame is its still picture, so no message may be under way in it.
  const stills = frames.filter(({ step }, at) => step !== frames[at + 1]?.step);
  expect(stills.flatMap(({ motion }) => motion?.hop?.beat ?? [])).toEqual([]);

  const korean = exampleIn('ko', file);
  expect(korean).not.toContain('en:');
  for (const { say } of parseScript(sceneIn(korean), 'ko').steps)
    expect(say ?? '가').toMatch(/[가-힣]/);
});

test.each([
  ['- say: a\n- power-off: @etcd-leader', /^Line 2: This isn't valid YAML/],
  ['- say: a\n- sya: b', /^Line 2: "sya" isn't known here/],
  ['- say: a\n  layer: pods', /^Line 2: layer: "pods" isn't one of/],
  ['- wait: 5', /^Line 1: wait needs a duration/],
  ['- wait: 9h', /^Line 1: wait is over the limit/],
  ['- say: &a x\n- say: *a', /^Line 2: .*ALIAS/],
  ['- say: a\n- power-off: w9', /^Line 2: No machine is "w9"/],
  ['- say: a\n  show: etdc', /^Line 2: Nothing is named "etdc"/],
  ['- run: kubectl get nope\n  hide: true', /^Line 1: The command failed/],
  ['- {at: 70s, say: a}\n- say: b', /^Line 2: If one step has at/],
  ['- {at: 70s, say: a}\n- {at: 65s, say: b}', /^Line 2: If one step has at/],
  ['- {at: 70s, wait: 5s}', /^Line 1: at can't be combined/],
  ['- input: {do: reboot}', /^Line 1: input: machine/],
  ['- until: {ready: {deployment: web}}', /^Line 1: until: .* last value was 0/],
])('%j is a mistake', (steps, message) => expect(mistakeIn(steps)).toMatch(message));

test.each([
  ['init', 'initializing', ['starting']],
  ['preemption', 'preempted', ['pending']],
])('%s without a caption for %s shows those frames as %s', (name, detail, general) => {
  const draft = readFileSync(`src/scripted/testdata/${name}.txt`, 'utf8');
  const timesOf = (...keys: readonly string[]) => {
    const captions = keys.map((key) => `${key}: Look`).join(', ');
    const { frames, warnings } = play(
      draft.replace(/captions:\n( {4}.*\n)*/, `captions: {${captions}}\n`),
    );
    expect(warnings).toEqual([]);
    return frames.map(({ sceneMs }) => sceneMs);
  };

  expect(timesOf(...general)).toEqual(expect.arrayContaining(timesOf(detail)));
});

/** The pods in `default` at the end of a recording, as `name mark`. */
function lastPods({ frames }: Pick<Recording, 'frames'>): readonly string[] {
  const table = new Map<string, SceneRecord>();
  for (const { diff } of frames) applyDiff(table, diff);
  return [...table.values()]
    .flatMap((each) => (each.table === 'pod' && each.namespace === 'default' ? each : []))
    .map(({ name, mark }) => `${name} ${mark}`)
    .sort();
}

test('a StatefulSet gets its storage, and a pod that turns unready meets an exact count', () => {
  const manifest = `<script type="text/yaml">
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  replicas: 2
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
      - {name: db, image: nginx, readinessProbe: {exec: {command: [test, '!', -e, /tmp/sick]}}}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
</script>`;
  const steps = `- until: {ready: {statefulset: db, count: 2}}
- run: kubectl exec db-0 -- touch /tmp/sick
  until: {ready: {statefulset: db, count: 1}}`;

  const recording = play(scene(steps).replace('<script', `${manifest}<script`));
  expect(lastPods(recording)).toEqual(['db-0 running', 'db-1 ready']);

  // The label tells when the pod turned unready, not when the recorder was sure of it.
  const frames = recording.frames.filter(({ step }) => step === 2);
  const unready = frames.find(({ diff }) =>
    diff.updated.some((each) => each.table === 'pod' && each.mark === 'running'),
  );
  expect(Number(frames.at(-1)?.laterMs) - Number(unready?.laterMs)).toBeLessThan(1000);
});

test("a failing pod's row opens, and an output waits for the map", () => {
  const { frames } = play(
    scene(`- run: kubectl run web --image=nginx:nope
  until: {pods: {status: ErrImagePull}}
- run: kubectl delete pod web`),
  );

  const row = rowId('Pod', 'default', '');
  expect(frames[0]?.staging.focus.subject).not.toContain(row);
  expect(frames.at(-1)?.staging.focus.subject).toContain(row);

  const deleted = frames.findIndex(({ command }) => command?.output.includes('deleted'));
  const stopping = frames.findIndex(({ diff }) =>
    diff.updated.some((each) => each.table === 'pod' && each.mark === 'terminating'),
  );
  expect(stopping).toBeGreaterThan(0);
  expect(deleted).toBeGreaterThan(stopping);
});

test("a pod is shown beside a workload, and a step ends at its goal, before the Job's next pods", () => {
  const { frames } = play(
    scene(`- run: kubectl run lone --image=nginx
  hide: true
- run: kubectl create job batch --image=busybox --dry-run=client -o json -- sleep 3 | jq '.spec.completions = 4' | kubectl apply -f -
  show: batch lone
  say: One
  until: {pods: {status: Completed}}
- until: {pods: {status: Completed, count: 4}}`),
  );

  const rows = [rowId('Job', 'default', 'batch'), rowId('Pod', 'default', '')];
  expect(frames.at(-1)?.staging.focus.narrowed?.rows).toEqual(rows);

  const afterFirst = lastPods({ frames: frames.filter(({ step }) => step === 1) });
  expect(afterFirst.filter((pod) => pod.endsWith(' done'))).toHaveLength(1);
});

test("a step's still has the path of its own request, to the pod that answered", () => {
  const steps = `- run: kubectl create deploy web --image=traefik/whoami --replicas=3; kubectl create service nodeport web --tcp=80 --node-port=30080
  hide: true
- traffic: {target: web.default, rate: 5}
  hide: true
- run: curl -s w1-k8s:30080 | grep Hostname
- run: kubectl scale deploy web --replicas=0
- run: curl -s w1-k8s:30080`;
  const recording = play(scene(steps, 'show="web"'));
  const { frames } = recording;
  const [answered, scaled, refused] = planMap(recording, 680).shots.filter(
    (_, at) => frames[at]?.step !== frames[at + 1]?.step,
  );

  expect(answered?.paths.lines).toMatchObject([{ hasFailed: false }]);
  expect(answered?.paths.stopovers.map(({ text, isLit }) => [text, isLit])).toEqual([
    [':30080', true],
    [':30080', false],
    [':30080', false],
    ['Client', false],
  ]);
  expect(scaled?.paths).toEqual({ lines: [], stopovers: [] });
  expect(refused?.paths.lines).toMatchObject([{ hasFailed: true }]);

  const { x = 0 } = answered?.paths.lines[0]?.legs.at(-1)?.line.at(-1) ?? {};
  const reached = answered?.layout.rows
    .flatMap(({ marks }) => marks)
    .find((mark) => mark.x <= x - margin && x - margin <= mark.x + mark.w);
  const { command } = frames.findLast(({ step }) => step === 1) ?? {};
  expect(command?.output).toBe(`Hostname: ${reached?.pods[0].name}`);
});

test('a master whose node port is called is drawn, with the path from there', () => {
  const steps = `- run: kubectl create deploy web --image=nginx; kubectl create service nodeport web --tcp=80 --node-port=30080
  hide: true
- run: curl -s m-k8s:30080`;
  const { layout, paths } = planMap(play(scene(steps, 'show="web"')), 680).shots.at(-1) ?? {};

  expect(layout?.columns[0]?.machines).toEqual(['m-k8s']);
  expect(paths?.lines[0]?.legs.map(({ stage }) => stage)).toEqual(['call', 'service']);
});

test('a narrow layer keeps its addresses whole, and a still is as tall as its own step', () => {
  const steps = `- run: kubectl create deploy web --image=nginx; kubectl expose deploy web --port=9000 --cluster-ip=10.108.229.208
- run: kubectl scale deploy web --replicas=6`;
  const recording = play(scene(steps, 'show="web kubelet kube-proxy" layer="network"'));
  const { shots, height } = planMap(recording, 340);
  const { nodeNotes = [], rows = [] } = shots.at(-1)?.layout ?? {};
  const lines = [...nodeNotes, ...rows.flatMap(({ notes, marks }) => [...notes, ...marks])]
    .flatMap(({ texts }) => texts)
    .flatMap((text) => text.lines);

  // Two for each node, one for each pod, and the Service's.
  expect(lines.filter((line) => /(\d+\.){3}\d/.test(line))).toHaveLength(13);

  const still = recording.frames.findLastIndex(({ step }) => step === 1);
  expect(planMap(recording, 340, still).height).toBeLessThan(height);
});

test('a request through an Ingress lights the rule that matched, in both pictures', () => {
  const steps = `- run: for app in web api; do kubectl create deploy $app --image=traefik/whoami --replicas=2; kubectl expose deploy $app --port=80; done; kubectl create ingress site --class=nginx --rule='/*=web:80' --rule='/api*=api:80'
  hide: true
- run: curl -s localhost/api/items | grep Hostname
  captions: {action: a, request-rule: b, result: c}`;
  const recording = play(scene(steps, 'view="apps"'));
  const stops = recording.stops.filter(({ isCut }) => !isCut);
  const pod = shortPod(recording.frames.at(-1)?.command?.output.replace('Hostname: ', '') ?? '');

  expect(stops.map(({ segments }) => segments[0]?.text)).toEqual([
    'A client requests /api/items, which reaches the ingress controller.',
    "Ingress site's rule for /api matches, and sends the request to Service api.",
    `The controller picks ${pod}, one of the Service's 2 ready pods. The response is HTTP 200.`,
  ]);

  const type = { say: sayIn.en, measure: (text: string) => text.length * 8 };
  const { shots } = planApps(recording, 680, type);
  const legsAt = ({ last }: Stop) => shots[last]?.paths.lines[0]?.legs.map(({ stage }) => stage);
  expect(stops.map(legsAt)).toEqual([['call'], ['call', 'rule'], ['call', 'rule', 'service']]);
  expect(shots.at(-1)?.paths.stopovers).toMatchObject([{ text: '/api', isLit: true }]);

  const still = numberedStill(recording) as Recording;
  expect(planApps(still, 680, type).shots[0]?.notes).toHaveLength(3);
});

test('a mistake is also told in Korean', () => {
  expect(mistakeIn('- say: a\n- wait: 5', 'ko')).toMatch(/^2번째 줄: wait에는/);
});

test('a script gives the same recording every time', () => {
  const post = scene('- run: kubectl run web --image=nginx\n  say: A pod\n- power-off: w1-k8s');
  const recording = play(post);
  expect(JSON.stringify(play(post))).toBe(JSON.stringify(recording));
});

test.each([
  ['veiw="apps"', /"veiw" isn't known here/],
  ['replicas="3"', /"replicas" isn't known here/],
  ['view="app"', /view: "app" isn't one of/],
  ['view="apps" layer="network"', /layer can't be combined with view="apps"/],
  ['view="apps" highlight="etcd"', /doesn't draw "etcd"/],
  ['preset="shop" nodes="5"', /nodes can't be combined/],
  ['runtime="rkt"', /runtime: "rkt" isn't one of containerd/],
  ['controls="terminal"', /controls: "terminal" isn't one of/],
  ['lang="fr"', /lang: "fr" isn't one of/],
  ['colors="web: pink"', /"pink" isn't one of blue/],
  ['colors="web: green"', /Nothing is named "web"/],
  ['id="a" class="b" data-x="c" style="margin: 0" lang="ko-KR"', /^none$/],
])('the attribute %s is honored or reported', (attributes, message) =>
  expect(mistakeIn('- say: a', 'en', attributes)).toMatch(message),
);

test("Apps has one Ingress, which answers on localhost, and the author's colors", () => {
  const steps = `- run: for a in web api green; do kubectl create deploy $a --image=nginx; kubectl expose deploy $a --port=80; done
  hide: true
- run: kubectl create ingress site --class=nginx --rule='/*=web:80' --rule='/api*=api:80'
  notes: {site: Routes by path, service/web: Balances}
- run: curl -s localhost/`;
  const { frames, warnings, colors } = play(scene(steps, 'view="apps" colors="api: blue"'));
  const { apps, command } = frames.at(-1) ?? {};

  expect(warnings).toEqual([]);
  expect(command?.output).toContain('Welcome to nginx');
  expect(apps?.spaces[0]?.nodes.filter(({ kind }) => kind === 'Ingress')).toHaveLength(1);
  expect(Object.values(colors).map((number) => colorNames[number])).toEqual([
    'yellow',
    'blue',
    'green',
  ]);
});

test("in Markdown, the steps' lines are known, and a quoted scene is ignored", () => {
  const real = '<terrarium-scene>\n\n```steps\n- say: b\n```\n\n</terrarium-scene>';
  const post = `\`\`\`html\n${scene('- say: a')}\n\`\`\`\n${real}`;
  expect(findScenes(post)).toMatchObject([{ steps: '- say: b\n', line: 6, linesBefore: 8 }]);
});

test("each step counts its own visitors' failures", () => {
  const { frames } = play(
    scene(`- run: kubectl create deploy web --image=nginx; kubectl expose deploy web --port=80
  hide: true
- traffic: {target: web.default, rate: 20}
- run: kubectl delete pod -l app=web
- run: kubectl delete pod -l app=web
  hide: true
- say: All is well again.`),
  );

  const failedAfter = (step: number) => {
    const table = new Map<string, SceneRecord>();
    for (const frame of frames) if (frame.step <= step) applyDiff(table, frame.diff);

    const traffic = [...table.values()].filter((each) => each.table === 'traffic');
    return visitorsOutcome(traffic).failed;
  };

  expect([1, 2, 3].map((step) => failedAfter(step) > 0)).toEqual([false, true, false]);
});

test('a countdown starts under the pod that is stopping', () => {
  const recording = play(
    scene(
      `- run: kubectl create deploy web --image=busybox --replicas=4 -- sleep 1d
  hide: true
- run: kubectl rollout restart deploy web
  say: The old pods ignore SIGTERM.`,
      'show="web"',
    ),
  );

  for (const width of [680, 340]) {
    const rows = planMap(recording, width).shots.flatMap(({ layout }) => layout.rows);
    const placed = [...new Set(rows)].flatMap(({ timers, marks }) =>
      timers.map(({ x, y }) =>
        marks.findLast((each) => each.x <= x + 1 && each.y <= y && x < each.x + each.w + 8),
      ),
    );

    expect(placed).not.toEqual([]);
    expect(placed.filter((each) => !each?.pods.some(({ mark }) => mark === 'terminating'))).toEqual(
      [],
    );
  }
});

test.each(['examples.html', 'examples-ko.html'])(
  'the timelines of %s show what they say',
  (file) => {
    const [rollout, masters] = findScenes(readFileSync(`public/${file}`, 'utf8')).map(
      ({ markup }) => {
        const { timeline, warnings } = play(markup);
        expect(warnings).toEqual([]);
        return timeline;
      },
    );
    const failsBetween = (model: typeof rollout, from: number, to: number) =>
      model?.requests[0]?.buckets.some(
        ({ fromMs, toMs, failed }) => failed > 0 && toMs > from * 1000 && fromMs < to * 1000,
      );

    expect(rollout?.groups.map(({ id }) => id)).toEqual(['Deployment/default/web']);
    expect([failsBetween(rollout, 78, 86), failsBetween(rollout, 94, 106)]).toEqual([true, false]);
    expect([failsBetween(masters, 75, 148), failsBetween(masters, 210, 220)]).toEqual([
      false,
      true,
    ]);
  },
);

const articleIn = (file: string) => findScenes(readFileSync(`public/${file}`, 'utf8'));

test('the Korean article has the same figures', () => {
  const withoutWords = (each: FoundScene) => {
    const { steps, run } = parseScript(each, 'en');
    return [
      run,
      steps.map((step) => ({ ...step, say: '', captions: Object.keys(step.captions ?? {}) })),
    ];
  };

  expect(articleIn('article-ko.html').map(withoutWords)).toEqual(
    articleIn('article.html').map(withoutWords),
  );
});

test.each(articleIn('article.html').map(({ attributes, markup }) => [attributes['title'], markup]))(
  'the figure "%s" of the article plays, and loses no request in its last step',
  (_, markup = '') => {
    const { warnings, frames } = play(markup);
    const table = new Map<string, SceneRecord>();
    for (const { diff } of frames) applyDiff(table, diff);

    const seconds = [...table.values()].flatMap((each) =>
      each.table === 'traffic' ? each.seconds : [],
    );
    expect(warnings).toEqual([]);
    expect(seconds.filter(({ failed }) => failed > 0)).toEqual([]);
  },
);
