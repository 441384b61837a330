// Mistakes that we saw a beginner make.
import { expect, it } from 'vitest';
import { inEnglish, readAdvice } from '../testing/in-english.ts';
import type { Learner } from '../testing/learner.ts';
import { open, reach } from '../testing/open-step.ts';

it('names a typo and a wrong number, and offers to skip only the right wait', () => {
  const learner = open('declare', 'more');
  const { machine } = learner;
  learner.type('kubctl scale deployment web --replicas=5');
  expect(machine.state).toMatchObject({
    canSkip: false,
    advice: { fix: { sentence: { params: { word: 'kubctl', meant: 'kubectl' } } } },
  });
  learner.type('kubectl scale deployment web --replicas=2');
  expect(machine.state).toMatchObject({
    canSkip: false,
    advice: { remark: { sentence: { key: 'tutor.replicas', params: { value: '2' } } } },
  });
  learner.send({ do: 'run', machine: 'laptop', line: 'kubectl scale deploy web --replicas 5' });
  learner.pass(200);
  expect(machine.state).toMatchObject({ canSkip: true, advice: { remark: undefined } });
});

it('names the pods that are too many, and Undo takes the mistake back', () => {
  const learner = open('labels', 'now-you');
  const { machine } = learner;
  learner.type('kubectl label pods --all owner=ann');
  learner.type('kubectl get pods');
  expect(machine.state.advice).toMatchObject({
    remark: { sentence: { key: 'tutor.labelledAll' } },
    fix: { line: expect.stringMatching(/^kubectl label( pod\/\w+){3} owner-$/) },
    brokenGoals: { only: { params: { count: 3 } } },
    deadEnd: 'blocked',
  });
  machine.undoMistake();
  learner.pass(1000);
  expect(machine.state).toMatchObject({ hasActed: false, advice: { deadEnd: undefined } });
  expect(machine.state.step?.checks[0]?.state).toBe('red');
});

it('says that a step is lost when the wrong pod was deleted', () => {
  const learner = open('look-around', 'now-you');
  learner.type('kubectl delete pod mail-1');
  expect(learner.machine.state.advice).toMatchObject({
    remark: { sentence: { key: 'tutor.deleted', params: { name: 'mail-1' } } },
    deadEnd: 'lost',
    undoCount: 1,
  });
});

it('lets the learner search in peace, and does not reward a guess', () => {
  const learner = open('look-around', 'now-you');
  learner.type('kubectl logs mail-1');
  expect(learner.machine.state.advice.remark).toBeUndefined();
  learner.type('kubectl delete pod mail-2');
  expect(learner.machine.state).toMatchObject({
    step: { done: false },
    advice: { deadEnd: 'blocked', undoCount: 1 },
  });
});

it('gives nothing away to a learner who reads in a loop', () => {
  const learner = open('look-around', 'now-you');
  learner.type('for pod in mail-1 mail-2; do kubectl logs $pod; done');
  expect(learner.machine.state.advice.remark).toBeUndefined();
});

it('does not take such a loop for the fix, in a guided step that reads first', () => {
  const learner = open('debugging', 'logs');
  learner.type('for app in web api; do kubectl logs deploy/$app; done');
  learner.pass(3000);
  expect(learner.machine.state.advice.remark).toBeUndefined();
  learner.type('kubectl set env deployment api DB_NAME=db');
  expect(learner.machine.state.advice.remark).toBeDefined();
});

it('does not take a number that is only passed, and has rehearsed the solution ahead', () => {
  const learner = open('declare', 'more');
  const { machine } = learner;
  learner.realMs += 3000;
  machine.prepareTutor();
  machine.prepareTutor();
  expect(learner.trials).toBe(1);
  learner.type('kubectl scale deployment web --replicas=7');
  // One rehearsal waits, and another tries the solution from here. The remark needs only the first.
  expect(learner.trials).toBe(3);
  learner.pass(15_000);
  expect(machine.state.step?.checks).toMatchObject([{ state: 'red', now: { value: 7 } }]);
  expect(machine.state.advice.remark?.sentence.params).toMatchObject({ value: '7' });
});

it('says that a command has read the saved file, and not the text in the editor', () => {
  const learner = open('first-manifest', 'mend');
  learner.page.unsaved = 'mail.yaml';
  learner.type('kubectl apply -f mail.yaml');
  expect(learner.machine.state.advice.remark?.sentence).toMatchObject({
    key: 'tutor.unsaved',
    params: { name: 'mail.yaml' },
  });
  learner.page.unsaved = undefined;
  learner.type('kubectl apply -f mail.yaml');
  expect(readAdvice(learner.machine.state.advice)).toMatch(/indentation.*Line it up/);
});

it('does not take a list of everything for a selection', () => {
  const learner = open('labels', 'select');
  learner.type('kubectl get pods');
  expect(learner.machine.state.step?.done).toBe(false);
  learner.type('kubectl get pods --selector env=prod');
  expect(learner.machine.state.step?.done).toBe(true);
});

/** The card's text, in English. */
const readCard = ({ machine }: Learner): string => readAdvice(machine.state.advice);

it('names a stray space, half a command and an open gap, and takes none for the right command', () => {
  const learner = open('first-pod', 'run');
  const answers = [
    'kubectl run cache --image= redis:7',
    'kubectl run cache',
    '--image=redis:7',
    'kubectl run cache —image=redis:7',
    'kubectl logs ...',
    'kubectl run cache --image=redis 7',
  ].map((line) => {
    learner.type(line);
    return readCard(learner);
  });
  const part = 'That’s only part of the command. Run `kubectl run cache --image=redis:7`.';
  expect(answers).toEqual([
    'That command failed. Replace `--image= redis:7` with `--image=redis:7`.',
    part,
    part,
    'The command contains `—`, which isn’t a plain hyphen. Replace `—image=redis:7` with `--image=redis:7`.',
    '`...` is a blank. Replace it with the missing text.',
    'The `cache` Pod now has `image` set to `redis`. The step asks for `redis:7`.',
  ]);
});

it('shows the solution also when the learner has already edited the file', () => {
  const learner = open('expose', 'port');
  learner.type("sed -i 's/targetPort: 80/targetPort: 8080/' api-service.yaml");
  expect(readCard(learner)).toContain('`api-service.yaml` is saved');
  expect(learner.solveStep()).toBe(true);
});

it.each([
  ['look-around/exec', ['ls /usr/share/nginx/html'], 'That ran on your laptop, not inside a pod.'],
  [
    'look-around/namespace',
    ['kubectl get pods -n kube system'],
    'Replace `kube system` with `kube-system`.',
  ],
  ['look-around/wide', ['kubectl get pods -0 wide'], 'Replace `-0` with `-o`.'],
  [
    'look-around/logs',
    ['kubectl logs pod report'],
    'not as a resource type. Run `kubectl logs report`.',
  ],
  ['look-around/get', ['ㅏㅕㅠㄷㅊ시 get pods'], 'That’s in Korean. Switch your keyboard'],
  ['first-manifest/generate', ['kubectl apply -f cache.yaml'], 'An earlier command in this step'],
  [
    'first-manifest/generate',
    [
      'kubectl run cache --image=redis:7 --dry-run=client > cache.yaml',
      'kubectl apply -f cache.yaml',
    ],
    '`cache.yaml` doesn’t contain a manifest.',
  ],
  [
    'first-pod/run',
    ['kubectl run cache --image=redis:6', 'kubectl run cache --image=redis:7'],
    'Delete it with `kubectl delete pods cache`',
  ],
  ['first-pod/now-you', ['kubectl run web --image=httpd:2.4'], 'needs a different name'],
  ['look-around/logs', ['kubectl logs report -n kube-system'], '`default`, not in `kube-system`'],
  ['look-around/wide', ['kubectl get pods -o node'], 'Replace `node` with `wide`.'],
  ['look-around/wide', ['kubectl label node w1 disk=ssd'], 'Replace `w1` with `w1-k8s`.'],
  ['first-pod/where', ['kubectl nodes get'], 'Replace `nodes get` with `get nodes`.'],
  ['look-around/get', ['kubectl get pods -'], 'The Pod `-` wasn’t found.'],
  ['labels/select', ['kubectl get pods -l 키=prod'], 'That selector isn’t valid.'],
  ['expose/create', ['curl w1:30080'], 'The full name is `w1-k8s`.'],
  [
    'expose/wrong',
    ['kubectl exec deploy/client -- curl -sS api'],
    '`api` couldn’t be resolved. That’s the right command, but you skipped something before it.',
  ],
  ['labels/now-you', ['kubectl label pod ant owner=ann-'], 'Replace `owner=ann-` with `owner-`.'],
  ['declare/now-you', ['kubectl create deployment --image=httpd:2.4'], 'exactly one name'],
  ['declare/now-you', ['kubectl apply -f'], '`-f` needs a value'],
  [
    'declare/now-you',
    ['kubectl create deployment blog --image=httpd:2.4'],
    'The `blog` Deployment now has `replicas` set to `1`. The step asks for `3`.',
  ],
  [
    'expose/create',
    ['kubectl expose deployment web --port=8', 'kubectl delete deployment web'],
    'You deleted the Deployment `web`.',
  ],
  [
    'first-manifest/generate',
    [
      'kubectl apply -f cache.yaml',
      'kubectl run cache --image=redis:7 --dry-run=client -o yaml > cache.yaml',
    ],
    'it ran too early. Run `kubectl apply -f cache.yaml`.',
  ],
  [
    'declare/less',
    ["sed -i 's/replicas: 3/replicas: two/' web.yaml; kubectl apply -f web.yaml"],
    '`replicas` has the wrong type. It must be an integer',
  ],
  [
    'declare/less',
    ["sed -i 's/replicas: 3/replicas: 4/' web.yaml; kubectl apply -f web.yaml"],
    'You asked for 4 replicas.',
  ],
  ['declare/less', ['kubectl scale deployment web --replicas=2'], 'without using `web.yaml`'],
  ['declare/more', ['kubectl scale rs -l app=web --replicas=5'], 'managed by the Deployment `web`'],
  ['labels/now-you', ['kubectl label pods blog owner=ann'], 'Replace `blog` with `-l app=blog`.'],
  ['labels/label', ['kubectl label pod elk prod=env'], 'The two sides of `prod=env` are swapped.'],
  [
    'namespaces/now-you',
    ['kubectl create namespace blog', 'kubectl create quota mine --hard=pods=3'],
    'That command used the `default` namespace, not `blog`.',
  ],
])('in %s, answers %j', (place, lines, expected) => {
  const [id = '', stepId = ''] = place.split('/');
  const learner = open(id, stepId);
  for (const line of lines) learner.type(line);
  expect(readCard(learner)).toContain(expected);
});

it('leaves a name to the learner if the step doesn’t choose one', () => {
  const learner = open('namespaces', 'now-you');
  learner.type('kubectl create namespace blog');
  learner.type('kubectl create quota mine --hard=pods=3 -n blog');
  expect(readCard(learner)).toBe('');
});

it('gives the full name of a pod that the picture has shortened', () => {
  const learner = open('declare', 'delete');
  const pod = [...learner.page.records()].find(
    (record) => record.table === 'pod' && record.namespace === 'default',
  );
  const name = pod?.table === 'pod' ? pod.name : '';
  learner.type(`kubectl delete pod web-${name.slice(-5)}`);
  expect(readCard(learner)).toContain(`The full name is \`${name}\`.`);
});

it('names an unapplied file and a wrong field, also while the right command fails or hangs', () => {
  const learner = reach('expose', 'port');
  const call = 'kubectl exec deploy/client -- curl -sS api';
  learner.type("sed -i 's/- port: 80/- port: 8080/' api-service.yaml");
  learner.type(call);
  expect(readCard(learner)).toContain('`api-service.yaml` is saved');
  learner.type(`${call} -m 2`);
  expect(readCard(learner)).toContain('`api-service.yaml` is saved');
  learner.type('kubectl apply -f api-service.yaml');

  const misplaced = 'You put `8080` in `port`. In this step, it belongs in `targetPort`.';
  expect(readCard(learner)).toBe(misplaced);
  learner.send({ do: 'run', machine: 'laptop', line: call });
  learner.pass(5000);
  expect(readCard(learner)).toBe(misplaced);
});

it('says which plug was pulled', () => {
  const learner = reach('one-computer', 'plug');
  learner.send({ do: 'power', machine: 'm-k8s', on: false });
  learner.pass(5000);
  expect(learner.machine.state.advice).toMatchObject({
    remark: { sentence: { params: { machine: expect.stringMatching(/^m/) } } },
    deadEnd: 'blocked',
  });
});

it('reports the diagnosis when the learner uses another object than the solution', () => {
  const learner = reach('expose', 'now-you');
  const diagnosis = {
    key: expect.stringContaining('wrong-target-port'),
    params: { name: 'public' },
  };
  learner.type(
    "sed -i 's/app: web/app: api/; s/30080/30090/' public.yaml; kubectl apply -f public.yaml",
  );
  learner.pass(5000);
  expect(learner.machine.state.advice.remark?.sentence).toMatchObject(diagnosis);
  learner.type('curl -m 2 w1-k8s:30090');
  expect(learner.machine.state.advice.remark?.sentence).toMatchObject(diagnosis);
});

it('warns about overlapping selectors even though the goals are met', () => {
  const learner = reach('declare', 'now-you');
  learner.type(
    "sed 's/name: web/name: blog/; s/nginx:1.27/httpd:2.4/; s/replicas: 2/replicas: 3/' web.yaml | kubectl apply -f -",
  );
  learner.pass(40_000, () => learner.machine.state.step?.done === true);
  expect(readCard(learner)).toContain('The `blog` and `web` pods have the same labels');
});

it('suggests only valid fields, and doesn’t call an edit of one’s own a skipped move', () => {
  const learner = reach('refused', 'now-you');
  learner.type("sed -i 's/name: Blog/name: blog/; s/containerPort: 80000/port: 80/' blog.yaml");
  learner.type('kubectl apply -f blog.yaml');
  expect(readCard(learner)).toBe(
    '`ports` has no field `port`. Its fields are `containerPort`, `hostIP`, `hostPort`, `name`, `protocol`.',
  );
  learner.type("sed -i 's/port:/containerPrt:/' blog.yaml");
  learner.type('kubectl apply -f blog.yaml');
  expect(readCard(learner)).toContain('replace `containerPrt` with `containerPort`.');
});

it('says where a field belongs if it’s valid elsewhere in the object', () => {
  const learner = reach('security-context', 'now-you');
  const settings = '{runAsUser: 1000, allowPrivilegeEscalation: false}';
  learner.type(`sed -i 's/^spec:/spec:\\n  securityContext: ${settings}/' tool.yaml`);
  learner.type('kubectl apply -f tool.yaml');
  expect(readCard(learner)).toBe(
    '`allowPrivilegeEscalation` is in the wrong place. It’s a field of `spec.containers.securityContext`.',
  );
});

it('names what is down before it says what follows from that', () => {
  const learner = open('three-api-servers', 'now-you');
  learner.type('ssh m3-k8s systemctl stop kubelet');
  learner.pass(5000);
  expect(inEnglish(learner.machine.state.advice.remark?.facts)).toMatch(/kubelet.*m3/);
  expect(readCard(learner)).toContain('Running containers aren’t affected');
});

it('stays quiet about a problem that the step is meant to cause', () => {
  const learner = reach('admission', 'deployment');
  learner.type('kubectl create deployment blog --image=nginx:latest --replicas=1');
  learner.pass(5000);
  expect(learner.machine.state.advice.remark).toBeUndefined();
});
