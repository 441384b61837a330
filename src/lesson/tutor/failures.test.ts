import { describe, expect, it } from 'vitest';
import type { SceneRecord } from '#scene/record/records.ts';
import type { LearnerCommand } from '#session/protocol.ts';
import { inEnglish } from '../testing/in-english.ts';
import { run, typed } from '../testing/typed.ts';
import { readFailure, vocabularyOf, type FailureContext } from './failures.ts';

const object = (kind: string, name: string, fields = {}) => ({
  table: 'object',
  kind,
  resource: `${kind.toLowerCase()}s`,
  namespace: 'default',
  name,
  ...fields,
});

const records = [
  { table: 'machine', name: 'laptop' },
  { table: 'node', name: 'worker2-k8s' },
  { table: 'pod', namespace: 'default', name: 'web-7d4b9c6f5d-x2k9p', labels: { tier: 'front' } },
  { table: 'pod', namespace: 'default', name: 'client', labels: {} },
  { table: 'pod', namespace: 'shop', name: 'cart', labels: {} },
  object('Deployment', 'web', { wantedPods: 2 }),
  object('Service', 'web'),
  object('ConfigMap', 'settings'),
] as SceneRecord[];

type Setting = Partial<FailureContext & LearnerCommand>;

function read(line: string, output: string, setting: Setting = {}) {
  return readFailure(typed(line, { output, exitCode: 1, ...setting }), {
    records: () => records,
    wanted: [],
    visible: '',
    printed: '',
    isUnaided: false,
    vocabulary: vocabularyOf(['--replicas=3 -o yaml web.yaml nginx backend containers']),
    ...setting,
  });
}

const invalid = (reason: string) => `The Deployment "web" is invalid: ${reason}`;
const unmarshal = (given: string, field: string, type: string) =>
  `json: cannot unmarshal ${given} into Go struct field ${field} of type ${type}`;

it('takes only a bare `...` for a blank', () => {
  const output = 'bash: ech: command not found';
  expect(inEnglish(read('ech ...', output))).toContain('is a blank');
  expect(inEnglish(read('ech "one ... two" wait...', output))).not.toContain('is a blank');
});

it.each([
  [unmarshal('number', 'Secret.data', '[]uint8'), 'The value of `data` has the wrong type.'],
  ['error validating "STDIN": invalid object to validate', '`STDIN` doesn’t contain a manifest.'],
  ['(NotFound): ingresses.networking.k8s.io "a" not found', 'The ingress `a` wasn’t found.'],
  ['(NotFound): pods "client" not found', 'The Pod `client` wasn’t found.'],
])('adds no advice that doesn’t fit to %j', (output, expected) => {
  expect(inEnglish(read('kubectl', output, { wanted: ['kubectl get pod client -o wide'] }))).toBe(
    expected,
  );
});

const errors: readonly (readonly [output: string, remark: string])[] = [
  [
    'bash: ㅏㅕㅠㄷㅊ시: command not found',
    'That’s in Korean. Switch your keyboard to English to type commands.',
  ],
  [
    'Failed to stop kubelet.service: Unit kubelet.service not found.',
    'That ran on your laptop, not on a node. To run it on a node, put `ssh NAME` in front.',
  ],
  [
    'error: rule a/b=web is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]',
    'Write the rule as `host/path=service:port`. It needs the slash and the port.',
  ],
  ['bash: kubctl: command not found', 'The command `kubctl` wasn’t found.'],
  ['bash: get: command not found', '`get` is a kubectl subcommand, not a program.'],
  ['bash: getent: command not found', 'The command `getent` wasn’t found.'],
  ['bash: forget: command not found', 'The command `forget` wasn’t found.'],
  ['bash: nginx: command not found', 'The command `nginx` wasn’t found.'],
  ['exec: "bash": executable file not found in $PATH', 'The command `bash` wasn’t found.'],
  ['error: unknown command "list" for "kubectl"', '`list` isn’t a valid subcommand.'],
  ["error: unknown shorthand flag: '0' in -0", '`-0` has a digit where a letter belongs.'],
  ["error: unknown shorthand flag: '1' in -1", '`-1` has a digit where a letter belongs.'],
  ["error: unknown shorthand flag: 'z' in -z", 'This command has no `-z` flag.'],
  ['error: unknown flag: --replica', 'This command has no `--replica` flag.'],
  ["error: flag needs an argument: 'n' in -n", '`-n` needs a value after it.'],
  ['error: flag needs an argument: --image', '`--image` needs a value after it.'],
  [
    'error: exactly one NAME is required, got 2',
    'The command needs exactly one name for the object.',
  ],
  ['error: required flag(s) "image" not set', 'This command needs the `--image` flag.'],
  [
    'error: invalid argument "two" for "--replicas" flag',
    '`two` isn’t a valid value for `--replicas`.',
  ],
  [
    'error: invalid argument "on" for "-w, --watch" flag',
    '`on` isn’t a valid value for `--watch`.',
  ],
  [
    'error: unable to match a printer suitable for the output format "xml"',
    '`xml` isn’t a valid value for `-o`.',
  ],
  [`error: the server doesn't have a resource type "apps"`, '`apps` isn’t a resource type.'],
  [
    `error: the server doesn't have a resource type "client"`,
    '`client` isn’t a resource type. The resource type goes before the name.',
  ],
  ['error: the path "web.yml" does not exist', 'There is no file `web.yml`.'],
  ['cat: notes.txt: No such file or directory', 'There is no file `notes.txt`.'],
  ["ls: cannot access 'charts': No such file or directory", 'There is no file `charts`.'],
  [
    'error validating "a.yaml": error validating data: invalid object to validate',
    '`a.yaml` doesn’t contain a manifest. Check it with `cat a.yaml`. To generate a manifest, add `-o yaml`.',
  ],
  ['error: unable to find container named "proxy"', 'The pod has no container `proxy`.'],
  ['error: container log-agent is not valid for pod web', 'The pod has no container `log-agent`.'],
  [
    'curl: (6) Could not resolve host: web.default',
    'The name `web.default` couldn’t be resolved. Service names only resolve inside pods.',
  ],
  [
    'ssh: Could not resolve hostname worker2: Name or service not known',
    'The name `worker2` couldn’t be resolved. The picture shortens names. The full name is `worker2-k8s`.',
  ],
  ['curl: (6) Could not resolve host: client', 'The name `client` couldn’t be resolved.'],
  [
    'curl: (7) Failed to connect to web port 8080 after 1 ms',
    'The connection to `web` on port 8080 failed.',
  ],
  [
    'error: exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead',
    '`kubectl exec` needs `--` between the pod name and the command.',
  ],
  [
    'error: you must specify at least one command for the container',
    'Add the command to run after `--`, on the same line.',
  ],
  ['error: Unexpected args: [web.yaml]', 'The file name needs `-f` before it.'],
  [
    "error: 'tier' already has a value (front), and --overwrite is false",
    'The key `tier` already has a value.',
  ],
  [
    'error: invalid label value: "tier=front-": a valid label must be',
    'A label’s value can’t end with a minus sign.',
  ],
  [
    'error: at least one label update is required',
    'Add the label at the end as `key=value`, with no flag before it.',
  ],
  [
    'error converting YAML to JSON: yaml: line 12: did not find expected key',
    'The YAML is invalid near line 12. The error is `did not find expected key`.',
  ],
  [
    'strict decoding error: unknown field "spec.containers[10].cpu"',
    '`containers` has no field `cpu`.',
  ],
  ['strict decoding error: unknown field "spec.container"', '`spec` has no field `container`.'],
  ['strict decoding error: unknown field "labels"', '`labels` isn’t a valid field here.'],
  ['error validating data: kind not set', '`kind` is missing or empty.'],
  ['resource name may not be empty', '`name` is missing or empty.'],
  [invalid('spec.selector: Required value'), '`spec.selector` is missing or empty.'],
  [
    unmarshal('object', 'PodSpec.spec.containers', '[]v1.Container'),
    'The value of `containers` has the wrong type. It must be a list, with a dash before each item.',
  ],
  [
    unmarshal('number', 'EnvVar.spec.containers.env.value', 'string'),
    'The value of `value` has the wrong type. It must be a string, so put it in quotes.',
  ],
  [
    unmarshal('object', 'Container.spec.containers.image', 'string'),
    'The value of `image` has the wrong type.',
  ],
  [unmarshal('number', 'Pod.spec', 'v1.PodSpec'), 'The value of `spec` has the wrong type.'],
  [
    'no matches for kind "Ingress" in version "v1"',
    'This cluster has no `Ingress` kind in API version `v1`.',
  ],
  [
    invalid('spec.selector: Invalid value: {"app":"shop"}: field is immutable'),
    'You can’t make this change to `spec.selector` on an existing object.',
  ],
  [
    'The Pod "client" is invalid: spec: Forbidden: pod updates may not change fields',
    'You can’t make this change to `spec` on an existing object. Most of a pod’s `spec` can only be changed by deleting the pod and creating it again.',
  ],
  [
    invalid('labels: Invalid value: {}: `selector` does not match template `labels`'),
    'The `selector` doesn’t match the labels in the pod `template`. They must agree.',
  ],
  [
    invalid('requests: Invalid value: "2": must be less than or equal to cpu limit of 1'),
    'That would make the request larger than the limit. `requests` is what the scheduler reserves, and `limits` caps actual usage.',
  ],
  [
    'unable to parse requirement: found ":"',
    'That selector isn’t valid. Use a label’s key and value, such as `app=web`.',
  ],
  [
    invalid('spec.type: Unsupported value: "Nodeport": supported values: "ClusterIP", "NodePort"'),
    'The value of `spec.type` was rejected.',
  ],
  [
    invalid('spec.type: Unsupported value: "Public": supported values: "ClusterIP", "NodePort"'),
    'The value of `spec.type` was rejected.',
  ],
  [
    'The request is invalid: patch: Invalid value: "map[]"',
    'The API server couldn’t merge this change. Check the value types and indentation.',
  ],
  [
    invalid("spec.ports[0].nodePort: Forbidden: may not be used when `type` is 'ClusterIP'"),
    '`nodePort` conflicts with another field. See the terminal for details.',
  ],
  [
    invalid('spec.replicas: Invalid value: -1: must be greater than or equal to 0\n'),
    'The value of `spec.replicas` was rejected. The reason: `must be greater than or equal to 0`',
  ],
  [
    invalid('containers[1].name: Duplicate value: "app"'),
    'The value of `containers[1].name` was rejected.',
  ],
  [
    invalid('volumeMounts[0].name: Not found: "data"'),
    'The value of `volumeMounts[0].name` was rejected.',
  ],
  [
    'pods is forbidden: User "jane" cannot list resource "pods" in API group ""',
    '`jane` wasn’t allowed to `list` `pods`.',
  ],
  [
    'The connection to the server 127.0.0.1:6443 was refused',
    'kubectl couldn’t connect to the API server.',
  ],
  ['error: no objects passed to apply', ''],
];

it.each(errors)('explains: %s', (output, remark) => {
  const said = read('command', output);
  expect(inEnglish(said && { ...said, candidates: [] })).toBe(remark);
});

it.each([
  ['$ kubectl get pods', 'bash: $: command not found', 'kubectl get pods'],
  ['kubctl get pods', 'bash: kubctl: command not found', 'kubectl get pods'],
  ['kubectl get pods -1 a=b', "unknown shorthand flag: '1' in -1", 'kubectl get pods -l a=b'],
  ['kubectl apply -f web.yml', 'the path "web.yml" does not exist', 'kubectl apply -f web.yaml'],
  ['kubectl apply web.yaml', 'Unexpected args: [web.yaml]', 'kubectl apply -f web.yaml'],
  ['kubectl exec client ls', 'Use exec [POD] -- [COMMAND] instead', 'kubectl exec client -- ls'],
  ['kubectl logs pod client', '(NotFound): pods "pod" not found', 'kubectl logs client'],
  [
    'kubectl exec cart -- ls',
    '(NotFound): pods "cart" not found',
    'kubectl exec cart -n shop -- ls',
  ],
  ['kubectl cordon worker2', '(NotFound): nodes "worker2" not found', 'kubectl cordon worker2-k8s'],
])('proposes a correction of `%s`', (line, output, corrected) => {
  expect(read(line, output)?.candidates?.map((fix) => fix.line)).toEqual([corrected]);
});

it('copies from the solution only in a guided step', () => {
  const output = 'unable to match a printer suitable for the output format "xml"';
  const propose = (isUnaided: boolean) =>
    read('kubectl get pods -o xml', output, { wanted: ['kubectl get pods -o wide'], isUnaided });

  expect(propose(false)?.candidates).toMatchObject([{ line: 'kubectl get pods -o wide' }]);
  expect(propose(true)?.candidates).toEqual([]);
});

it.each([
  ['curl: (6) Could not resolve host: web', true],
  ['curl: (6) Could not resolve host: bakend', false],
  ['curl: (7) Failed to connect to web port 80', true],
  ['User "jane" cannot list resource "pods"', true],
])('the cluster may be to blame for %j: %s', (output, isSymptom) => {
  expect(read('kubectl exec client -- curl web bakend', output)?.isSymptom).toBe(isSymptom);
});

describe('an object that isn’t found', () => {
  it.each<[line: string, remark: string, wanted?: string]>([
    [
      'pods cart',
      'The Pod `cart` is in the namespace `shop`, not in `default`. `-n` sets the namespace. By default, kubectl uses `default`. Run `kubectl describe pods cart -n shop`.',
    ],
    [
      'pods web',
      '`web` is a Service, not a Pod. Replace `pods web` with `service/web`.',
      'kubectl get svc web',
    ],
    [
      'pods web',
      '`web` is a Deployment, not a Pod. Its pods have longer names, which `kubectl get pods` lists.',
    ],
    ['pods web -n shop', 'The Pod `web` wasn’t found.'],
    ['pods settings', 'The Pod `settings` wasn’t found.'],
    ['configmaps web', 'The ConfigMap `web` wasn’t found.'],
    [
      'pods shop',
      'The Pod `shop` wasn’t found. `shop` is a namespace. Run `kubectl describe pods -n shop`.',
    ],
    ['pods shop -n shop', 'The Pod `shop` wasn’t found.'],
    [
      'pods tier=front',
      'The Pod `tier=front` wasn’t found. `tier=front` is a label, not a name. Run `kubectl describe pods -l tier=front`.',
    ],
    [
      'pods front',
      'The Pod `front` wasn’t found. `tier=front` is a label, not a name. Replace `front` with `-l tier=front`.',
      'kubectl delete pod -l tier=front',
    ],
    ['pods front', 'The Pod `front` wasn’t found.'],
    ['pods pod', 'The Pod `pod` wasn’t found. `pod` was read as a name, not as a resource type.'],
    [
      'pods x2k9p',
      'The Pod `x2k9p` wasn’t found. The picture shortens names. The full name is `web-7d4b9c6f5d-x2k9p`. Replace `x2k9p` with `web-7d4b9c6f5d-x2k9p`.',
    ],
    ['pods clinet', 'The Pod `clinet` wasn’t found. Replace `clinet` with `client`.'],
    ['nodes worker9', 'The Node `worker9` wasn’t found.'],
    ['secrets token', 'The secret `token` wasn’t found.'],
  ])('describe %s: %s', (line, remark, wanted = 'ls') => {
    const [resource, name] = line.split(' ');
    const output = `Error from server (NotFound): ${resource} "${name}" not found`;
    expect(inEnglish(read(`kubectl describe ${line}`, output, { wanted: [wanted] }))).toBe(remark);
  });
});

describe('an object that already exists', () => {
  const output = 'Error from server (AlreadyExists): deployments.apps "web" already exists';

  it.each([
    ['', 'created'],
    [' -n shop', 'exposed'],
  ])('may be deleted if the learner made it%s', (flag, done) => {
    const printed = `deployment.apps/web ${done}`;
    expect(inEnglish(read(`kubectl create -f a.yaml${flag}`, output, { printed }))).toBe(
      `\`web\` already exists. Delete it with \`kubectl delete deployments web${flag}\`, then run your command again.`,
    );
  });

  it('is otherwise left alone', () => {
    expect(read('kubectl create -f a.yaml', output)?.detail?.key).toBe('tutor.otherName');
  });
});

it.each<[line: string, wanted: string, remark: string, output?: string]>([
  [
    'k create po web',
    'ls',
    '`kubectl create` has no `pod` subcommand. `kubectl run` starts a single pod.',
  ],
  [
    'kubectl set image deploy/web nginx:1.27',
    'ls',
    'Write the last argument as `container=image`, since a pod can have several containers.',
  ],
  ['kubectl set image deploy/web app=nginx:1.27', 'ls', ''],
  [
    'kubectl scale ds/agent --replicas=2',
    'ls',
    'This kind of object has no replica count, so it can’t be scaled.',
  ],
  [
    'kubectl apply -f base',
    'ls',
    'A kustomization isn’t a manifest, so `-f` can’t apply it. Replace `-f` with `-k`.',
    'error validating "base/kustomization.yaml"',
  ],
  ['kubectl apply -k base', 'ls', '', 'error reading "base/kustomization.yaml"'],
  ['$ ls', 'ls', 'The `$` is the shell prompt, not part of the command. Run `ls`.'],
  ['kubectl get ...', 'ls', '`...` is a blank. Replace it with the missing text.'],
  [
    'kubectl get pods —watch',
    'ls',
    'The command contains `—`, which isn’t a plain hyphen. Replace `—watch` with `--watch`.',
  ],
  ['kubectl get pods - A', 'kubectl get pods -A', 'That command failed. Replace `- A` with `-A`.'],
  [
    'kubectl get pods -l app:web',
    'kubectl get pods -l app=web',
    'That command failed. Replace `app:web` with `app=web`.',
  ],
  [
    'kubectl pods get',
    'kubectl get pods',
    'That command failed. Replace `pods get` with `get pods`.',
  ],
  [
    'kubectl rolout undo',
    'kubectl rollout undo',
    'That command failed. Replace `rolout` with `rollout`.',
  ],
  [
    'curl backend:80',
    'kubectl exec client -- curl web',
    'That ran on your laptop, not inside a pod. To run it in a pod, put `kubectl exec NAME --` in front.',
  ],
  [
    'crictl pods',
    'ssh worker crictl ps',
    'That ran on your laptop, not on a node. To run it on a node, put `ssh NAME` in front.',
  ],
  ['journalctl', 'ssh worker crictl ps', ''],
  ['kubectl get all', 'ssh master kubectl top nodes', ''],
  [
    'kubectl run web',
    'kubectl run web --image=nginx',
    'That’s only part of the command. Run `kubectl run web --image=nginx`.',
  ],
  [
    'get pods',
    'kubectl get pods',
    '`get` is a kubectl subcommand, not a program. Run `kubectl get pods`.',
    'bash: get: command not found',
  ],
  [
    'cat a.txt',
    'echo hello > a.txt',
    'There is no file `a.txt`. An earlier command in this step creates it.',
    'cat: a.txt: No such file or directory',
  ],
  [
    'kubectl get web',
    'kubectl expose service web --port 80',
    '`web` isn’t a resource type. The resource type goes before the name. Run `kubectl get service web`.',
    `the server doesn't have a resource type "web"`,
  ],
  [
    'kubectl label pod a tier=back',
    'kubectl label node b x=y',
    'The key `tier` already has a value. Run `kubectl label pod a tier=back --overwrite`.',
    "error: 'tier' already has a value (front)",
  ],
])('compares `%s` with the step’s `%s`', (line, wanted, remark, output = '') => {
  const setting = { wanted: ['pwd -P -L', wanted], visible: `Run \`${wanted}\`.` };
  expect(inEnglish(read(line, output, setting))).toBe(remark);
});

const indent = {
  slip: 'indent',
  line: 12,
  word: 'image',
  under: undefined,
  corrected: '  image: a',
  list: undefined,
  isEnough: true,
} as const;

it.each<[string, Setting, string]>([
  [
    'too far left',
    { repair: { ...indent, shift: 2 } },
    '`image` on line 12 has the wrong indentation. Move it two spaces to the right.',
  ],
  [
    'too far right',
    { repair: { ...indent, shift: -1 } },
    '`image` on line 12 has the wrong indentation. Move it one space to the left.',
  ],
  [
    'out of line',
    { repair: { ...indent, shift: 2, under: { key: 'name', line: 11 } } },
    '`image` on line 12 has the wrong indentation. Line it up under `name` on line 11.',
  ],
  [
    'not an integer',
    { wrongType: { field: 'spec.replicas', type: 'integer' } },
    'The value of `replicas` has the wrong type. It must be an integer, without quotes.',
  ],
  [
    'not a boolean',
    { wrongType: { field: 'spec.paused', type: 'boolean' } },
    'The value of `paused` has the wrong type. It must be `true` or `false`, without quotes.',
  ],
  [
    'not a quantity',
    { wrongType: { field: 'limits.cpu', type: 'quantity' } },
    'The value of `cpu` has the wrong type. It must be a quantity, such as `250m` or `128Mi`.',
  ],
  ['of a type without a hint', { wrongType: { field: 'spec', type: 'object' } }, ''],
])('explains a field that is %s', (_, setting, remark) => {
  expect(
    inEnglish(read('kubectl apply -f a.yaml', '', { manifest: '\n'.repeat(12), ...setting })),
  ).toBe(remark);
});

it.each<[string, Setting]>([
  ['succeeded', { exitCode: 0 }],
  ['was interrupted', { exitCode: 130 }],
  ['already ran on a node', { command: run('crictl pods', 'w1'), output: '' }],
  ['the step also runs on the laptop', { wanted: ['ssh w1 crictl ps', 'crictl info'], output: '' }],
  ['starts a hidden solution', { wanted: ['crictl pods --all'], output: '' }],
])('says nothing about a command that %s', (_, setting) => {
  const wanted = ['ssh w1 crictl ps'];
  expect(read('crictl pods', 'crictl: command not found', { wanted, ...setting })).toBeUndefined();
});
