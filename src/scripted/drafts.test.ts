// Drafts of what a user does. Each must end as the page did, and each frame is compared with what its
// caption claims.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { addOnsFile, markAutomatic } from '#actions/automatic-line.ts';
import type { Command } from '#actions/command.ts';
import type { Run } from '#actions/run.ts';
import { metrics } from '#api/add-ons/metrics.ts';
import { podVerdict } from '#scene/model/facts/verdicts.ts';
import { applyDiff } from '#scene/record/diff.ts';
import type { SceneRecord } from '#scene/record/records.ts';
import { noFocus, rowId } from '#scene/draw/map/focus.ts';
import { playActions } from '#scene/tell/story/testing/play.ts';
import { experiments, scriptOf } from '#scene/draw/timeline/testing/experiments.ts';
import { isOwn } from '#scene/model/application.ts';
import { LocalSession } from '#session/local-session.ts';
import { openCluster } from '#session/run/open-cluster.ts';
import { newRun, shopRun } from '#session/run/opening.ts';
import { CaptionEdits, editAttributes, editStop } from './edit-script.ts';
import { applyCaptions, footageKey, playedStops } from './stops.ts';
import { compareEnding } from './ending.ts';
import {
  findEntryOf,
  outlineRun,
  recordDraft,
  type Outline,
  type Watching,
} from '#ui/panels/share/from-run.ts';
import { findScenes, type FoundScene } from './markup.ts';
import { numberedStill } from './numbered-still.ts';
import { parseScript } from './parse-script.ts';
import { recordFootage, recordScript } from './record.ts';
import { frameMs, readingMs, type Recording, type Stop } from './script.ts';
import { placeArrows } from '#ui/pictures/map/arrows/place-arrows.ts';
import { rectsAlong } from '#ui/pictures/map/arrows/spots.ts';
import { overlap, type Point } from '#ui/pictures/map/layout/geometry.ts';
import { sayIn } from '#ui/i18n/say.ts';
import { planMap, rectOf, type MapShot } from '#ui/pictures/scripted/plan-map.ts';

const parse = (markup: string) => parseScript(findScenes(markup)[0] as FoundScene, 'en');
const play = (markup = '') => recordScript(parse(markup), openCluster);
const typed = (line: string) => ({ do: 'run', machine: 'laptop', line }) as const;
const off = (machine: string): Command => ({ do: 'power', machine, on: false });
/** Without its Service, which some scripts add. */
const [deployment = ''] = readFileSync('src/ui/store/files/hello.yaml', 'utf8').split('---\n');
const apply: Command = {
  ...typed('kubectl apply -f hello.yaml'),
  file: { name: 'hello.yaml', text: deployment },
};

type Choices = Partial<Watching> & { readonly from?: number | undefined };

async function draftRun(run: Run, momentMs: number, choices: Choices = {}) {
  const local = new LocalSession({ open: openCluster, realMs: () => 0 }, () => undefined);
  local.connection.control({ control: 'start', run, untilMs: momentMs, playing: false, speed: 1 });
  local.settle();

  const ask: Watching['ask'] = async (query) => local.query(query);
  const watching = {
    run,
    momentMs,
    ask,
    view: 'machines',
    focus: noFocus,
    language: 'en',
  } as const;
  const outline = (await outlineRun({ ...watching, ...choices }, choices.from)) as Outline;
  const draft = await recordDraft(outline, async (script) => recordFootage(script, openCluster));
  const { footage } = draft;
  const markup = new CaptionEdits().write(draft.markup, footage, draft.script);
  return { outline, markup, footage, recording: applyCaptions(footage, parse(markup)) };
}

/** The commands are 15 seconds apart, and the user watches the last one for `seconds`. */
function draftOf(commands: readonly Command[], seconds = 30, choices: Choices = {}) {
  const { run: base = shopRun() } = choices;
  const inputs = commands.map((command, at) => ({ atMs: 61_000.25 + at * 15_000, command }));
  const run = { ...base, inputs: [...base.inputs, ...inputs] };
  return draftRun(run, (inputs.at(-1)?.atMs ?? 0) + seconds * 1000, { ...choices, run });
}

const hasReadyPods = (records: readonly SceneRecord[], names = '', count = '') =>
  records.filter(
    (each) =>
      each.table === 'pod' &&
      each.mark === 'ready' &&
      names.split(/\W+/).includes(each.name.replace(/-.*/, '')),
  ).length === Number(count);

/** What a caption can claim, and how to look that up in its frame. */
const claims: readonly [
  RegExp,
  (records: readonly SceneRecord[], ...words: string[]) => boolean,
][] = [
  [/(\w[\w, ]*) ha(?:s|ve) (\d+) of \d+ pods? Ready/, hasReadyPods],
  [/Both pods of ([\w, ]+) are Ready/, (records, names) => hasReadyPods(records, names, '2')],
  [
    /All (\d+) pods of ([\w, ]+) are Ready/,
    (records, count, names) => hasReadyPods(records, names, count),
  ],
  [
    /(\w+) loses power/,
    (records, name) =>
      records.some((each) => each.table === 'machine' && each.name === `${name}-k8s` && !each.on),
  ],
  [
    /(?:^|marks )(\w+)(?: is marked| is)? NotReady/,
    (records, name) =>
      records.some(
        (each) => each.table === 'node' && each.name === `${name}-k8s` && each.ready !== 'True',
      ),
  ],
  [
    /lists (\w+) as Ready/,
    (records, name) =>
      records.some(
        (each) => each.table === 'node' && each.name === `${name}-k8s` && each.ready === 'True',
      ),
  ],
  [
    /(\w+) is the (?:new )?leader/,
    (records, name) =>
      records.some(
        (each) =>
          each.table === 'process' &&
          each.machine === `${name}-k8s` &&
          each.raft?.role === 'leader',
      ),
  ],
  [/PodDisruptionBudget (\w+) blocks .* healthy pods? and has (\d+)/, hasReadyPods],
  [
    /is Pending/,
    (records) => records.some((each) => each.table === 'pod' && each.phase === 'Pending'),
  ],
];

function falseCaptions({ frames }: Recording): readonly string[] {
  const table = new Map<string, SceneRecord>();
  return frames.flatMap(({ diff, caption }) => {
    applyDiff(table, diff);

    const isFalse = claims.some(([pattern, holds]) => {
      const words = pattern.exec(caption)?.slice(1);
      return words !== undefined && !holds([...table.values()], ...words);
    });

    return isFalse ? caption : [];
  });
}

/** The chapters whose stop doesn't end with its actor drawn and lit. */
function unlitChapters(recording: Recording): readonly unknown[] {
  const { shots } = planMap(recording, 680);

  return recording.stops
    .filter(({ key }) => key?.startsWith('chapter-'))
    .filter(({ last }) => {
      const [actor = ''] = recording.frames[last]?.staging.lit ?? [];
      const { layout } = shots[last] as MapShot;
      return rectOf(layout, actor) === undefined;
    })
    .map(({ key, last }) => [key, recording.frames[last]?.staging.lit]);
}

/** The chapters whose still is from seconds after their caption appeared. The kubelet's covers every wave. */
const staleChapters = ({ stops, frames }: Recording) =>
  stops.filter(({ key = '', caption, first, last }) => {
    const times = frames
      .slice(first, last + 1)
      .flatMap((frame) => (frame.caption === caption ? frame.sceneMs : []));

    return /^chapter-(?!kubelet)/.test(key) && Math.max(...times) - Math.min(...times) > 4000;
  });

/** The numbers that a frame has on the map. */
function numbersAt(recording: Recording, index: number, width: number): readonly number[] {
  const { diagram, layout } = planMap(recording, width).shots[index] as MapShot;
  const stage = { layout, podsByElementId: new Map(), scrollY: 0 };
  const { numbers } = placeArrows(diagram, stage, () => '');
  const shown = numbers.flatMap(({ chapters, count }) => chapters.slice(0, count));
  return [...new Set(shown.map(({ number }) => number))].toSorted((a, b) => a - b);
}

/** A chapter's stop has its own number, and the still has every number of its key. */
function expectNumbers(recording: Recording): void {
  const still = numberedStill(recording);
  const key = still?.frames[0]?.staging.notes.map((_, at) => at + 1);
  const played = recording.stops.filter(({ isCut }) => !isCut);
  const last = played.findLastIndex((stop) => stop.key?.startsWith('chapter-'));
  const number = played[0]?.key === 'before' ? last : last + 1;

  for (const width of [680, 340]) {
    expect(still && numbersAt(still, 0, width)).toEqual(key);
    if (last >= 0) expect(numbersAt(recording, played[last]?.last ?? 0, width)).toEqual([number]);
  }
}

/** The workers that have no wire to the control plane above them. */
function floatingWorkers(recording: Recording): readonly string[] {
  const { tiles, columns, edges } = (planMap(recording, 680).shots.at(-1) as MapShot).layout;
  if (!tiles.some(({ program }) => program === 'kube-apiserver')) return [];

  return columns
    .filter(
      (column) => !edges.some(({ from, to }) => (from.box === column) !== (to.box === column)),
    )
    .flatMap(({ machines }) => machines);
}

async function expectTrue(name: string, draft: Awaited<ReturnType<typeof draftRun>>) {
  const { outline, markup, recording } = draft;
  const { frames, warnings } = recording;
  await expect(`${markup}\n`).toMatchFileSnapshot(`testdata/${name}.txt`);
  expect(warnings).toEqual([]);
  expect(compareEnding(recording, outline.records)).toBeUndefined();
  expect(falseCaptions(recording)).toEqual([]);
  expect(staleChapters(recording)).toEqual([]);
  if (recording.timeline === undefined) expect(unlitChapters(recording)).toEqual([]);

  for (const text of new Set(frames.map(({ caption }) => caption))) {
    const shownMs = frames.filter(({ caption }) => caption === text).length * frameMs;
    expect(shownMs, text).toBeGreaterThanOrEqual(readingMs(text));
  }
}

const rollOut = typed('kubectl set image -n shop deployment/web *=example.com/shop/web:1.5');

test.each<[string, readonly Command[], number?]>([
  ['apply', [apply]],
  ['rollout', [rollOut]],
  ['worker', [off('w2-k8s')], 400],
  [
    'drain',
    [
      typed('kubectl get nodes'),
      typed('kubectl drian'),
      typed('kubectl drain w1-k8s --ignore-daemonsets'),
    ],
  ],
  ['election', [off('m1-k8s')]],
  ['no-quorum', [off('m1-k8s'), off('m2-k8s'), apply], 90],
  [
    'long',
    [
      apply,
      typed('count=5'),
      typed('kubectl scale deployment hello --replicas=$count'),
      typed('kubectl set image deployment/hello *=nginx:nope'),
      typed('kubectl delete deployment hello'),
    ],
  ],
])(
  'the draft %s is true of each frame, and ends as the page did',
  async (name, commands, seconds) => {
    const draft = await draftOf(commands, seconds, {
      from: ['long', 'no-quorum'].includes(name) ? 1 : undefined,
    });
    await expectTrue(name, draft);
    expectNumbers(draft.recording);
    expect(floatingWorkers(draft.recording)).toEqual([]);
    if (commands.length > 1) return;

    // After a lost worker, the replacements' creation and placement are two stops on top of that.
    const { frames, stops } = draft.recording;
    const birthFrames = stops
      .filter(({ key = '' }) => name === 'worker' && /^chapter-(controllers|scheduler)$/.test(key))
      .reduce((sum, { first, last }) => sum + last - first + 1, 0);
    expect((frames.length - birthFrames) * frameMs).toBeLessThan(33_000);
  },
);

/** Each takes about half a minute, so only `test:long` drafts all ten. */
const isDrafted = (name: string): boolean =>
  process.env['LONG_TESTS'] === '1' || name === 'pre-stop' || name === 'readiness-probe';

test.each(
  experiments
    .map((each, at) => [each.name, at % 2 ? 'timeline' : 'machines', each] as const)
    .filter(([name]) => isDrafted(name)),
)(
  'the experiment %s, drafted as %s, is true and ends as the page did',
  async (name, view, experiment) => {
    const { run } = playActions(scriptOf(experiment)).live;
    await expectTrue(
      `experiment-${name}`,
      await draftRun(run, experiment.after[1] * 1000, { view }),
    );
  },
);

test("a draft repeats the page's own inputs, also those that a script has no word for", async () => {
  const commands: Command[] = [
    typed('kubectl run box -it --image=busybox -- sh'),
    { do: 'input', machine: 'laptop', text: 'echo "</script> {{ x }} ```"\n' },
    { ...typed('kubectl create deployment web --image=nginx'), terminal: 2 },
    { do: 'reboot', machine: 'w1-k8s' },
  ];
  const { markup, recording } = await draftOf(commands, 10, { run: newRun('default') });

  expect(markup.match(/<\/script>|\{\{|```/g)).toEqual(['</script>']);
  expect(recording.run.inputs).toEqual(
    commands.map((command, at) => ({ atMs: 61_100 + at * 15_000, command })),
  );
});

const manifest = '{apiVersion: v1, kind: Namespace, metadata: {name: a}}';
const opening = `kubectl apply -f - <<EOF\n${manifest}`;
const heredoc = `${opening}\nEOF`;
const loop = 'for name in a b; do\nkubectl create \\\nns $name\ndone';
const block = `cat > a.yaml <<EOF\n${manifest}\nEOF\nkubectl apply -f a.yaml`;

test.each([
  ['a pasted here-document', [opening, 'EOF'], [heredoc]],
  ['a typed loop', loop.split('\n'), [loop]],
  ['a paste of two', [`kubectl create ns b\n${opening}`, 'EOF'], ['kubectl create ns b', heredoc]],
  ['a paste that ends with its change', [block], [block]],
])('%s is shown as whole commands', async (_, lines, commands) => {
  const { outline, recording } = await draftOf(lines.map(typed), 5, {
    run: newRun('single'),
    from: commands.length > 1 ? 0 : undefined,
  });

  expect(outline.steps.slice(0, -1)).toMatchObject(commands.map((run) => ({ run, captions: {} })));
  expect(recording.frames.at(-1)?.command?.output).toMatch(/^namespace.* created$/);
});

test("a draft runs on the page's own software", async () => {
  const run = { ...newRun('single'), runtime: 'cri-o', proxyMode: 'ipvs', equipped: true } as const;
  const { recording } = await draftOf([apply], 5, { run });

  expect(recording.run).toMatchObject({ runtime: 'cri-o', proxyMode: 'ipvs', equipped: true });
});

test('an autoscaler ends where the user saw it, and its add-on goes by name', async () => {
  const commands = [
    typed('kubectl create deploy app --image=registry.k8s.io/hpa-example --port=80'),
    typed('kubectl set resources deploy app --requests=cpu=20m; kubectl expose deploy app'),
    typed('kubectl autoscale deploy app --cpu=50% --max=4'),
    { ...typed(markAutomatic('kubectl apply -f a.yaml')), file: { name: 'a.yaml', text: metrics } },
    typed('kubectl run load --image=busybox -- sh -c "while sleep 0.05; do wget -qO- app; done"'),
  ];
  const { outline, markup, recording } = await draftOf(commands, 120, { run: newRun('default') });

  expect(markup).toMatch(/add-ons:\s+- metrics\n/);
  expect(markup).not.toContain('ClusterRole');
  expect(outline.attributes['view']).toBe('apps');
  expect(recording.frames.at(-1)?.caption).toMatch(/^All 4 pods of app are Ready/);
  expect(compareEnding(recording, outline.records)).toBeUndefined();

  const cutShort = play(markup.replace(/at: \S+(?=\n +hide: true\n<)/, 'at: 125s'));
  expect(compareEnding(cutShort, outline.records)?.params).toMatchObject({
    name: 'app',
    figure: expect.stringMatching(/^1\/1/),
    page: expect.stringMatching(/^4\/4/),
  });
});

const bare = (name: string, spec: object) =>
  typed(`kubectl run ${name} --image=nginx --overrides='${JSON.stringify({ spec })}'`);
const large = [{ name: 'api', image: 'nginx', resources: { requests: { cpu: 2 } } }];

test.each<[string, readonly Command[]]>([
  [
    'preemption',
    [
      typed('kubectl create priorityclass high --value=1000'),
      typed('kubectl set resources deploy web --requests=cpu=1500m; kubectl delete rs --all'),
      bare('api', { priorityClassName: 'high', containers: large }),
    ],
  ],
  [
    'refused-eviction',
    [
      typed('kubectl create pdb web --selector=app=web --min-available=5'),
      typed('kubectl drain w1-k8s --ignore-daemonsets'),
    ],
  ],
  [
    'bare-pod',
    [
      bare('solo', { nodeName: 'w1-k8s' }),
      typed('kubectl drain w1-k8s --ignore-daemonsets --force'),
    ],
  ],
])('the draft %s says why a pod goes or stays', async (name, commands) => {
  const web = typed('kubectl create deploy web --image=nginx --replicas=6');
  const choices = { run: newRun('default'), from: commands.length };
  const draft = await draftOf([web, ...commands], 15, choices);

  await expectTrue(name, draft);
  if (name === 'refused-eviction')
    expect(captionOf(draft.recording, 'chapter-eviction-2')).toContain('retry');
});

const saveAndApply = (text: string): Command[] => {
  const file = { name: 'app.yaml', text };
  return [
    { do: 'save', machine: 'laptop', files: [file] },
    { ...typed('kubectl apply -f app.yaml'), file },
  ];
};

const workload = (kind: string, name: string, probes = '') => `apiVersion: apps/v1
kind: ${kind}
metadata: {name: ${name}}
spec:
  replicas: 3
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      containers:
      - name: nginx
        image: nginx
${probes}`;
const probes = `        readinessProbe: {httpGet: {path: /index.html, port: 80}, periodSeconds: 1}
        livenessProbe: {httpGet: {path: /index.html, port: 80}, periodSeconds: 4}
`;

test.each<[string, number, readonly Command[]]>([
  [
    'probes',
    2,
    [
      ...saveAndApply(workload('Deployment', 'web', probes)),
      typed('kubectl exec deploy/web -- rm /usr/share/nginx/html/index.html'),
    ],
  ],
  [
    'init',
    0,
    [
      bare('app', {
        initContainers: [{ name: 'migrate', image: 'busybox', command: ['sleep', '8'] }],
      }),
    ],
  ],
  [
    'rollback',
    2,
    [
      'create deploy web --image=nginx:1.26',
      'set image deploy/web nginx=nginx:1.27',
      'rollout undo deploy/web',
      'delete pod -l app=web',
    ].map((each) => typed(`kubectl ${each}`)),
  ],
  [
    'node-selector',
    1,
    [typed('kubectl label node w2-k8s disk=ssd'), bare('db', { nodeSelector: { disk: 'ssd' } })],
  ],
  [
    'toleration',
    2,
    [
      typed('kubectl taint node w1-k8s gpu=true:NoSchedule'),
      ...saveAndApply(
        `${workload('Deployment', 'web')}---\n${workload('Deployment', 'trainer', '      tolerations: [{key: gpu, operator: Exists}]\n')}`,
      ),
    ],
  ],
  ['stateful-set', 1, saveAndApply(workload('StatefulSet', 'db'))],
  [
    'blue-green',
    2,
    [
      typed(
        'kubectl create deploy blue --image=nginx:1.26 --replicas=2 && kubectl expose deploy blue --name=web --port=80',
      ),
      { do: 'traffic', name: 'client', target: 'web.default', ratePerSecond: 10 },
      typed('kubectl create deploy green --image=nginx:1.27 --replicas=2'),
      typed(`kubectl patch service web -p '{"spec":{"selector":{"app":"green"}}}'`),
    ],
  ],
  [
    'requests',
    2,
    [
      typed(
        'kubectl create deploy web --image=traefik/whoami && kubectl create service nodeport web --tcp=80:80 --node-port=30080; kubectl run client --image=nginx',
      ),
      typed('kubectl get pods -o wide'),
      typed('kubectl exec client -- curl -s web | grep Hostname'),
      typed(`kubectl patch svc web -p '{"spec":{"externalTrafficPolicy":"Local"}}'`),
      typed('curl -m 2 w1-k8s:30080'),
      typed('curl -s w2-k8s:30080 | grep RemoteAddr'),
    ],
  ],
])('the draft %s has a caption of its own for each stop', async (name, from, commands) => {
  const draft = await draftOf(commands, 25, { run: newRun('default'), from });
  await expectTrue(name, draft);

  const { stops, frames } = draft.recording;
  const captions = stops.flatMap(({ step, key, caption, isCut }) =>
    isCut || key === 'before' ? [] : `${step} ${caption}`,
  );
  expect(captions).toEqual([...new Set(captions)]);
  if (name === 'toleration')
    expect(captionOf(draft.recording, 'chapter-scheduler')).toMatch(
      /trainer tolerate .* web don't/,
    );
  if (name === 'probes') expect(captions.at(-1)).toContain('has restarted a container of web-');
  if (name === 'rollback') expect(captions.join()).toContain('web now runs the image nginx:1.26.');
  if (name === 'requests') expect(draft.outline.changeBefore?.index).toBe(0);
  if (name === 'requests') expect(frames.at(-1)?.command?.output).toMatch(/^RemoteAddr/);
});

test('a draft of two calls to a guarded pod starts on Apps, and its captions outlast the picture', async () => {
  const spec = {
    podSelector: { matchLabels: { run: 'backend' } },
    ingress: [{ from: [{ podSelector: { matchLabels: { run: 'frontend' } } }] }],
  };
  const policy = { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', spec };
  const commands = [
    typed('for app in backend frontend other; do kubectl run $app --image=nginx; done'),
    typed('kubectl expose pod backend --port=80'),
    typed(
      `echo '${JSON.stringify({ ...policy, metadata: { name: 'guard' } })}' | kubectl apply -f -`,
    ),
    typed('kubectl exec frontend -- curl -s backend'),
    typed('kubectl exec other -- curl -s -m 2 backend'),
  ];
  const draft = await draftOf(commands, 5, { run: newRun('default'), from: 3 });
  const { outline, footage, recording } = draft;
  await expectTrue('policy', draft);

  expect(outline.attributes['view']).toBe('apps');
  expect(recording.frames.at(-1)?.requests?.map(({ request }) => request.failure?.kind)).toEqual([
    undefined,
    'dropped',
  ]);

  const last = recording.stops.at(-1) as Stop;
  const edited = editStop(draft.markup, recording.stops, last, { caption: 'Not you.' });
  const edits = new CaptionEdits();
  edits.read(footage, parse(edited));

  const moved = editAttributes(edited, { view: undefined, ...outline.pictures.machines });
  const again = recordFootage(parse(moved), openCluster);
  const { frames } = applyCaptions(again, parse(edits.write(moved, again, parse(moved))));
  expect(frames.at(-1)).toMatchObject({ caption: 'Not you.', apps: undefined });
});

const crowded = [
  'create deploy db --image=postgres',
  'create deploy other --image=nginx',
  'create deploy web --image=nginx; kubectl expose deploy web --port=80',
  'create deploy front --image=example.com/front; kubectl set env deploy/front WEB_HOST=web',
].map((each) => `kubectl ${each}`);

async function draftAfter(setup: readonly string[], line: string) {
  const { outline, recording } = await draftOf([setup.join('; '), line].map(typed), 15, {
    run: newRun('single'),
  });
  const captions = playedStops(recording).map(({ caption }) => caption);
  return { show: outline.attributes['show'], text: captions.join('\n') };
}

test("a draft draws its subject and that one's caller, and no crash loop beside them", async () => {
  const { show } = await draftAfter(crowded, 'kubectl scale deploy web --replicas=2');
  expect(show).toMatch(/^web front control-plane/);
});

test("a new pod's request is told in order, with its answer, and its deletion once", async () => {
  const { text } = await draftAfter(
    crowded.slice(2, 3),
    'kubectl run c --rm -it --restart=Never --image=busybox -- wget -qO- web',
  );

  expect(text).toMatch(/CoreDNS resolves.*endpoint of Service web.*HTTP 200.*Pod c was deleted/s);
  expect(text).not.toContain('is gone');
});

test('a preStop hook is followed by SIGTERM, and runs while the endpoint is removed', async () => {
  const containers = [
    { name: 'api', image: 'nginx', lifecycle: { preStop: { sleep: { seconds: 4 } } } },
  ];
  const { text } = await draftAfter(
    [
      bare('api', { containers }).line,
      'kubectl expose pod api --port=80',
      'kubectl run client --image=redis',
    ],
    'kubectl delete pod api',
  );

  expect(text).toMatch(
    /runs the preStop hook.*out of Service api. The preStop hook is still.*sends SIGTERM/s,
  );
  expect(text).not.toMatch(/[{}]|now runs the image/);
});

const slowProbe =
  '        readinessProbe: {httpGet: {path: /, port: 80}, initialDelaySeconds: 4, periodSeconds: 2}\n';
const captionOf = ({ stops }: Recording, key: string) =>
  stops.find((each) => each.key === key)?.caption;

/** The pods in the frame at which a stop rests. */
function podsAt({ stops, frames }: Recording, key: string) {
  const { last = -1 } = stops.find((each) => each.key === key) ?? {};
  const table = new Map<string, SceneRecord>();
  for (const { diff } of frames.slice(0, last + 1)) applyDiff(table, diff);

  return [...table.values()].filter((each) => each.table === 'pod').filter(isOwn);
}

test("a Job's first wave runs in its stop, and its second has a stop of its own", async () => {
  const containers = [{ name: 'work', image: 'busybox', command: ['sleep', '5'] }];
  const template = { spec: { restartPolicy: 'Never', containers } };
  const spec = { completions: 6, parallelism: 2, template };
  const job = { apiVersion: 'batch/v1', kind: 'Job', metadata: { name: 'work' }, spec };
  const { recording } = await draftOf(saveAndApply(JSON.stringify(job)), 40, {
    run: newRun('default'),
  });

  expect(podsAt(recording, 'chapter-kubelet').map(podVerdict)).toEqual(['ready', 'ready']);
  expect(podsAt(recording, 'chapter-wave')).toHaveLength(4);
  expect(captionOf(recording, 'chapter-wave')).toContain('at most 2 pods at a time');
});

test('a crash loop tells the exit, and its still has no later countdown', async () => {
  const crash = typed('kubectl run app --image=busybox -- sh -c "sleep 2; exit 1"');
  const { recording } = await draftOf([crash], 50, { run: newRun('default') });
  const still = numberedStill(recording) as Recording;
  const [card] = planMap(still, 340).shots[0]?.layout.rows[0]?.marks ?? [];

  expect(captionOf(recording, 'chapter-restart')).toMatch(/exits with code 1. .* restarts/);
  expect(card?.timer).toBeUndefined();
  expect(card?.texts[0]?.lines.length).toBeLessThanOrEqual(2);
});

test("a Pending pod's figure counts no node that it doesn't draw", async () => {
  const pod = bare('app', { nodeSelector: { tier: 'premium' } });
  const { recording } = await draftOf([pod], 10, { run: newRun('default') });
  const words = planMap(recording, 340).shots.map(({ layout: { rows, tray } }) =>
    JSON.stringify([rows.map(({ notes }) => notes), tray?.reason]),
  );

  expect(words.at(-1)).toContain('Pending');
  expect(words.join()).not.toContain('0/4');
});

test("a cut-off node's cross and label keep clear of the other nodes' lines", async () => {
  const rule = { kind: 'cut', from: ['w2-k8s'], to: ['*'] } as const;
  const { recording } = await draftOf(
    [
      typed('kubectl create deploy app --image=nginx --replicas=3'),
      { do: 'fault', name: 'cut', rule },
    ],
    380,
    { run: newRun('default') },
  );
  const { last = 0 } = recording.stops.find(({ key }) => key === 'chapter-fault') ?? {};

  for (const width of [680, 370, 340])
    for (const shot of [
      planMap(recording, width).shots[last],
      planMap(numberedStill(recording) as Recording, width).shots[0],
    ]) {
      const { diagram, layout } = shot as MapShot;
      const stage = { layout, podsByElementId: new Map(), scrollY: 0 };
      const { strokes, labels } = placeArrows(diagram, stage, sayIn.en);
      const { x, y } = strokes.find(({ look }) => look === 'silence')?.line.at(-1) as Point;
      const others = layout.edges
        .filter(({ to }) => /^w[13]/.test(to.machine))
        .flatMap(({ line }) => rectsAlong(line));

      for (const mark of [{ x: x - 8, y: y - 8, w: 16, h: 16 }, ...labels])
        expect(others.filter((each) => overlap(each, mark) > 0.5)).toEqual([]);
    }
});

test('a pod is drawn only once etcd has stored it', async () => {
  const { recording } = await draftOf([bare('app', {})], 10, { run: newRun('default') });

  expect(podsAt(recording, 'chapter-request')).toEqual([]);
  expect(podsAt(recording, 'chapter-etcd')).toHaveLength(1);
});

test('a canary starts on Apps, without the stops that only the map can show', async () => {
  const stable = workload('Deployment', 'web');
  const canary = stable.replace('name: web', 'name: canary').replace('replicas: 3', 'replicas: 1');
  const draft = await draftOf(
    [
      ...saveAndApply(stable),
      typed('kubectl expose deploy web --port=80'),
      ...saveAndApply(canary.replaceAll('{app: web}', '{app: web, track: canary}')),
    ],
    15,
    { run: newRun('default') },
  );
  const cutKeys = ({ stops }: Recording) => stops.flatMap(({ key, isCut }) => (isCut && key) || []);

  expect(draft.outline.attributes['view']).toBe('apps');
  expect(captionOf(draft.recording, 'result')).toContain('3 pods of web and 1 of canary');
  expect(cutKeys(draft.recording)).toEqual(['chapter-scheduler', 'chapter-kubelet']);

  const edits = new CaptionEdits();
  edits.read(draft.footage, parse(draft.markup));

  const moved = editAttributes(draft.markup, {
    view: undefined,
    ...draft.outline.pictures.machines,
  });
  const again = recordFootage(parse(moved), openCluster);
  expect(cutKeys(applyCaptions(again, parse(edits.write(moved, again, parse(moved)))))).toEqual([]);
});

test('a rollout names both of its limits, and shows its versions', async () => {
  const limited = workload('Deployment', 'app', slowProbe).replace(
    'replicas: 3',
    '$&\n  strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 2}}',
  );
  const draft = await draftOf(
    [...saveAndApply(limited), typed('kubectl set image deploy/app nginx=nginx:1.28')],
    30,
    { run: newRun('default') },
  );

  await expectTrue('limits', draft);
  expect(captionOf(draft.recording, 'chapter-controllers')).toMatch(
    /maxSurge: 1.*maxUnavailable: 2/,
  );
  expect(draft.outline.attributes['layer']).toBe('versions');

  // The still of its waves has both versions.
  const images = podsAt(draft.recording, 'chapter-kubelet').map(
    ({ containers }) => containers[0]?.image,
  );
  expect(new Set(images).size).toBe(2);
});

test("a drain has its budget on the row, and doesn't count the system's pods", async () => {
  const draft = await draftOf(
    [
      ...saveAndApply(workload('Deployment', 'clock', slowProbe)),
      typed('kubectl create pdb clock --selector=app=clock --max-unavailable=1'),
      typed('kubectl drain w1-k8s --ignore-daemonsets'),
      typed('kubectl uncordon w1-k8s'),
    ],
    5,
    { run: newRun('ha') },
  );
  const row = draft.recording.frames[0]?.details?.rows[rowId('Deployment', 'default', 'clock')];

  await expectTrue('budget', draft);
  expect(draft.outline.first.command).toMatchObject({ line: expect.stringContaining('drain') });
  expect(JSON.stringify(row?.open?.summary)).toContain('maxUnavailable: 1');
  expect(captionOf(draft.recording, 'chapter-eviction')).toContain('PodDisruptionBudget clock');
  expect(captionOf(draft.recording, 'result')).toContain('clock');
  expect(draft.recording.stops.map(({ caption }) => caption).join()).not.toMatch(
    /coredns|and \d (more|other)/,
  );
});

test('load on a cloud has a stop for each autoscaler', async () => {
  const setup = [
    'create deploy api --image=registry.k8s.io/hpa-example --port=80',
    'set resources deploy api --requests=cpu=600m',
    'expose deploy api',
    'autoscale deploy api --cpu=30% --max=7',
  ];
  const load = { do: 'traffic', name: 'client', target: 'api.default', ratePerSecond: 20 } as const;
  const draft = await draftOf([...setup.map((each) => typed(`kubectl ${each}`)), load], 240, {
    run: newRun('gke'),
  });

  await expectTrue('autoscalers', draft);
  expect(draft.recording.stops.map(({ key }) => key)).toEqual(
    expect.arrayContaining(['chapter-pod-autoscaler', 'chapter-node-autoscaler']),
  );
  expect(draft.outline.attributes).toMatchObject({ layer: 'resources', highlight: 'api' });
});

test('edits give the frames of a new recording, and outlast a change of parts', async () => {
  const { footage, markup, recording } = await draftOf([apply], 15, { run: newRun('default') });
  const edit = (text: string, key: string, change: Partial<Stop>) => {
    const { stops } = applyCaptions(footage, parse(text));
    return editStop(text, stops, stops.find((each) => each.key === key) as Stop, change);
  };

  const reworded = edit(edit(markup, 'result', { caption: 'Up: </script>' }), 'chapter-kubelet', {
    caption: 'Mine',
  });
  const edited = edit(reworded, 'chapter-kubelet', { isCut: true });
  const result = applyCaptions(footage, parse(edited));

  expect(footageKey(parse(edited))).toBe(footageKey(parse(markup)));
  expect(JSON.stringify(result.frames)).toBe(JSON.stringify(play(edited).frames));
  expect(playedStops(result)).toHaveLength(playedStops(recording).length - 1);
  expect(edit(edited, 'chapter-kubelet', { isCut: false })).toBe(reworded);

  const edits = new CaptionEdits();
  const narrowed = editAttributes(edited, { show: 'hello' });
  const other = recordFootage(parse(narrowed), openCluster);
  edits.read(footage, parse(edited));

  const { stops, warnings } = applyCaptions(
    other,
    parse(edits.write(narrowed, other, parse(narrowed))),
  );
  expect(warnings).toEqual([]);
  expect(stops.slice(-2)).toMatchObject([
    { caption: 'Mine', isCut: true },
    { caption: 'Up: </script>', isCut: false },
  ]);
});

test("a result's caption outlasts our wording, and is listed once the result is another", async () => {
  const off = { do: 'power', machine: 'w2-k8s', on: false } as const;
  const [early, late] = [await draftOf([off], 20), await draftOf([off], 420)];
  const resultWith = (edits: CaptionEdits, { markup, footage }: typeof early) =>
    captionOf(applyCaptions(footage, parse(edits.write(markup, footage, parse(markup)))), 'result');

  // Format 1 had our sentence in place of the stop's key.
  const edits = new CaptionEdits({ '611 w2-k8s  Words of an older release.': { caption: 'Mine' } });
  expect(resultWith(edits, early)).toBe('Mine');
  expect(Object.keys(edits.save())).toEqual(['611 w2-k8s  result:silent']);
  expect(edits.unused(early.footage, parse(early.markup))).toEqual([]);

  expect(resultWith(edits, late)).toBe(captionOf(late.recording, 'result'));
  expect(edits.unused(late.footage, parse(late.markup))).toMatchObject([{ caption: 'Mine' }]);
});

test('a last exec is shown with its late effect, and an add-on after it is not', async () => {
  const probe = { exec: { command: ['test', '!', '-e', '/tmp/sick'] }, periodSeconds: 3 };
  const spec = { containers: [{ name: 'db', image: 'nginx', readinessProbe: probe }] };
  const { recording } = await draftOf(
    [
      typed(`kubectl run db --image=nginx --overrides='${JSON.stringify({ spec })}'`),
      typed('kubectl exec db -- touch /tmp/sick'),
      { ...typed(`kubectl apply -f ${addOnsFile}`), file: { name: addOnsFile, text: metrics } },
    ],
    15,
  );

  expect(recording.frames.at(-1)).toMatchObject({
    command: { line: 'kubectl exec db -- touch /tmp/sick' },
    segment: { key: 'result', states: expect.arrayContaining(['unready']) },
  });
  expect(captionOf(recording, 'chapter-probe')).toContain('readiness');
  expect(captionOf(recording, 'result')).toContain("hasn't restarted");
  expect(recording.stops.map(({ step, key }) => `${step} ${key}`)).toEqual([
    '1 before',
    '1 chapter-stream',
    '1 chapter-probe',
    '1 result',
  ]);
});

test("a draft has the user's layer and open row, from the entry that they choose", async () => {
  const focus = {
    ...noFocus,
    layer: 'versions',
    subject: [rowId('Deployment', 'shop', 'web')],
  } as const;
  const { markup, recording } = await draftOf([off('m1-k8s'), typed('sleep 1'), rollOut], 30, {
    focus,
    from: 3,
  });

  expect(markup).toContain('highlight="shop/web" layer="versions"');
  expect(markup).toMatch(/power-off: m1-k8s\n +hide: true/);
  expect(recording.frames.at(-1)?.step).toBe(1);
});

test('a workload that has the name of one in another namespace is the one that is drawn', async () => {
  const { recording } = await draftOf([typed('kubectl create deploy web --image=nginx')], 10);
  const { rows } = recording.frames.at(-1)?.staging.focus.narrowed ?? {};

  expect(rows).toEqual(['object:Deployment/default/web']);
});

test('a read during a fault is a stop in its figure, which opens with the fault and ends with the app', async () => {
  const commands = [
    off('m1-k8s'),
    typed('kubectl get nodes'),
    off('m2-k8s'),
    typed('kubectl get pods'),
  ];
  const { recording } = await draftOf(commands, 20);
  const stops = playedStops(recording);
  const read = stops.find(({ caption }) => caption === 'The command still gets an answer.');

  expect(stops[0]?.caption).toBe('m1 loses power.');
  expect(recording.frames[read?.last ?? 0]?.command?.line).toBe('kubectl get nodes');
  expect(stops.at(-1)?.caption).toMatch(/^The command failed.* none of its \d+ requests failed\.$/);
  expect(falseCaptions(recording)).toEqual([]);

  // A phone keeps the control loops' names, and the note about the quorum.
  const { layout } = planMap(recording, 340).shots.at(-1) as MapShot;
  const loops = layout.tiles.filter(({ program = '' }) => /scheduler|controller/.test(program));
  expect(loops.map(({ w }) => w >= 70)).toEqual(Array(6).fill(true));
  expect(layout.headings.map(({ row }) => row)).toContain('etcd');
});

test('visitors that follow a fault are in its draft', async () => {
  const { outline, recording } = await draftOf(
    [
      typed(
        'kubectl create deploy api --image=nginx --replicas=3; kubectl expose deploy api --port=80',
      ),
      off('w2-k8s'),
      { do: 'traffic', name: 'own', target: 'api.default', ratePerSecond: 10 },
    ],
    5,
  );

  expect(outline.first.command.do).toBe('power');
  expect(planMap(recording, 680).shots.at(-1)?.content.visitorIds).toEqual([
    'traffic:web.shop',
    'traffic:own',
  ]);
});

test("an earlier input's chapter comes before what it has made possible", async () => {
  const base = shopRun();
  const inputs = [
    { atMs: 61_000, command: apply },
    { atMs: 75_000, command: off('m1-k8s') },
    { atMs: 81_000, command: typed('kubectl scale deploy hello --replicas=4') },
  ];
  const { recording } = await draftRun({ ...base, inputs: [...base.inputs, ...inputs] }, 105_000);

  expect(recording.stops.map(({ caption }) => caption).join('\n')).toMatch(
    /scheduler on m\d acquires.*scheduler assigns/s,
  );
  expect(falseCaptions(recording)).toEqual([]);
  expect(unlitChapters(recording)).toEqual([]);
});

test('a workload without pods is not counted', async () => {
  const commands = [
    'create deploy canary --image=nginx --replicas=0',
    'scale deploy canary --replicas=1',
  ];
  const { markup, outline } = await draftOf(
    commands.map((each) => typed(`kubectl ${each}`)),
    15,
    {
      language: 'ko',
      from: 2,
    },
  );

  expect(markup).toContain('before: canary에는 파드가 없어요.');
  expect(markup).toMatch(/chapter-controllers: .*[가-힣]/);

  // Captions that were written for the first command lead back to its figure.
  const entryAt = (stepMs: number) => findEntryOf([{ id: '', caption: 'Mine', stepMs }], outline);
  expect([61_100, 76_100, NaN].map((ms) => entryAt(ms)?.index)).toEqual([1, undefined, undefined]);
});

test('rewording one sentence and dropping another leaves the run as it was', async () => {
  const { markup, recording } = await draftOf([apply, off('m1-k8s')]);
  const edited = play(
    markup.replace(/ +(before|cut): .*\n/g, '').replace(/chapter-fault: .*/, 'chapter-fault: Go'),
  );

  expect(edited.frames[0]?.caption).toBe('Go');
  expect(edited.run).toEqual(recording.run);
  expect(falseCaptions(edited)).toEqual([]);
});

test('a result that is told from the start is found to be false', async () => {
  const { markup } = await draftOf([apply]);
  const told = markup.replace(/captions:\n( {4}.*\n)*/, 'say: hello has 3 of 3 pods Ready.\n');
  expect(falseCaptions(play(told))).not.toEqual([]);
});
