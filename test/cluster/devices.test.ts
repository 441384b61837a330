// Tests dynamic resource allocation in a full cluster, using the example driver and three workers
// with two GPUs each.
import { readFileSync } from 'node:fs';
import { afterEach, beforeAll, expect, it } from 'vitest';
import { createCluster } from '#cluster/create-cluster.ts';
import { laptopOf } from '../testing/laptop.ts';

const { sh, ask, apply, until, pass, world } = laptopOf(
  createCluster('default', { seed: 3 }).world,
);
const driver = readFileSync('src/ui/panels/editor/examples/devices.yaml', 'utf8');

const resource = (kind: string, name: string, spec: string): string =>
  `---\n{apiVersion: resource.k8s.io/v1, kind: ${kind}, metadata: {name: ${name}}, spec: {${spec}}}\n`;
const gpu = (more = '', name = 'gpu'): string =>
  `{name: ${name}, exactly: {deviceClassName: gpu, ${more}}}`;
const selector = (expression: string): string =>
  `selectors: [{cel: {expression: "${expression}"}}]`;
const claim = (requests = gpu(), more = ''): string =>
  resource('ResourceClaim', 'shared', `devices: {requests: [${requests}], ${more}}`);
const template = resource(
  'ResourceClaimTemplate',
  'own',
  `spec: {devices: {requests: [${gpu()}]}}`,
);
const own = 'resourceClaimTemplateName: own';
const pod = (
  name: string,
  { source = 'resourceClaimName: shared', spec = '', use = '', script = 'export; sleep 9999' } = {},
): string => `---
{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {terminationGracePeriodSeconds: 1, resourceClaims: [{name: c, ${source}}],
 containers: [{name: main, image: 'ubuntu:22.04', command: [bash, -c, '${script}'], resources: {claims: [{name: c, ${use}}]}}],
 ${spec}}}\n`;
const on = (node: string) => ({ spec: `nodeSelector: {kubernetes.io/hostname: ${node}}` });
const running = (count: number): string =>
  until('kubectl get pods | grep -c "1/1 *Running"', new RegExp(`^${count}\n`), 90);
const preparedOnW1 = (): number => Number(ask('ssh w1-k8s ls /var/run/cdi | grep -vc common'));

beforeAll(() => {
  pass(30);
  apply(driver);
  sh('kubectl rollout status -n kube-system ds/gpu-driver');
});
afterEach(
  () =>
    void sh('kubectl delete pods,resourceclaims,resourceclaimtemplates,quota --all --timeout=60s'),
);

it("runs the editor's example", () => void until('kubectl logs trainer', /GPU_DEVICE_0=gpu-0/, 30));

it('allocates a shared claim once, and frees it after its last pod', () => {
  const large = "device.capacity['gpu.example.com'].memory.compareTo(quantity('10Gi')) >= 0";
  apply(
    pod('a', on('w1-k8s')) +
      pod('b') +
      pod('c') +
      claim(gpu(selector(`${large} && device.attributes['gpu.example.com'].index == 1`))),
  );
  running(3);
  apply(pod('direct', { spec: 'nodeName: w1-k8s' }) + pod('elsewhere', on('w2-k8s')));
  running(4);
  for (const name of ['a', 'b', 'direct'])
    expect(sh(`kubectl logs ${name}`)).toMatch(
      /declare -x GPU_DEVICE_1="gpu-1"[^]*NODE_NAME="w1-k8s"/,
    );
  expect(sh('kubectl describe pod elsewhere')).toContain(
    '1 resourceclaim not available on the node',
  );
  expect(sh('kubectl delete pod elsewhere a b direct; kubectl get resourceclaims')).toContain(
    'allocated,reserved',
  );
  expect(preparedOnW1()).toBe(1);
  sh('kubectl delete pod c');
  until('kubectl get resourceclaims', /shared +pending/, 5);
  expect(preparedOnW1()).toBe(0);
});

it('gives each pod of a burst its own device, and the next pod the first one that is freed', () => {
  apply([...'abcdefg'].map((name) => pod(name, { source: own })).join(''));
  until('kubectl describe pod a', /FailedResourceClaimCreation.*resource claim template "own"/, 5);
  apply(template);
  running(6);

  const results = sh(
    `kubectl get resourceclaims -o jsonpath='{.items[*].status.allocation.devices.results}'`,
  ).split(' ');
  expect(new Set(results).size).toBe(6);
  expect(sh('kubectl get events')).toMatch(/3 cannot allocate all claims. still not schedulable/);
  sh('kubectl delete $(kubectl get pods -o name --field-selector=status.phase=Running | head -1)');
  running(6);
  expect(sh('kubectl get resourceclaims --no-headers')).toMatch(
    /^(\w-c-\w{5} +allocated,reserved .*\n){6}$/,
  );
});

it('deletes the generated claim of a finished pod, whatever the length of its name', () => {
  apply(
    template +
      pod('p'.repeat(63), {
        source: own,
        spec: 'restartPolicy: Never',
        script: 'env | grep GPU_DEVICE',
      }),
  );
  until('kubectl get pods', /Completed/, 30);
  until('kubectl get resourceclaims', /No resources/, 5);
});

it('leaves a pod alone until its claim exists, and runs it if its status says that it needs none', () => {
  apply(pod('a', { source: own }));
  pass(2);
  expect(sh('kubectl get pod a -o yaml')).not.toContain('PodScheduled');
  sh(
    `kubectl patch pod a --subresource=status -p '{"status":{"resourceClaimStatuses":[{"name":"c"}]}}'`,
  );
  running(1);
});

it('retries when the class appears or changes, and gives a container only its request', () => {
  const sharing =
    '{kind: GpuConfig, sharing: {strategy: SpacePartitioning, spacePartitioningConfig: {partitionCount: 4}}}';
  apply(
    claim(`${gpu()}, {name: second, exactly: {deviceClassName: split}}`) +
      pod('a', { use: 'request: second' }),
  );
  until(
    'kubectl describe pod a',
    /available: request second: device class split does not exist. no new claims/,
    5,
  );
  apply(resource('DeviceClass', 'split', selector('false')));
  until('kubectl describe pod a', /cannot allocate all claims/, 5);
  apply(
    resource(
      'DeviceClass',
      'split',
      `config: [{opaque: {driver: gpu.example.com, parameters: ${sharing}}}]`,
    ),
  );
  running(1);
  expect(sh('kubectl exec a -- env')).toContain('GPU_DEVICE_1_PARTITION_COUNT=4');
  expect(sh('kubectl exec a -- env')).not.toContain('GPU_DEVICE_0');
});

it('reports a selector that fails at run time as an error of the scheduler', () => {
  apply(claim(gpu(selector("device.attributes['gpu.example.com'].fast"))) + pod('a'));
  until(
    'kubectl get pod a -o json',
    /selector #0: CEL runtime error: no such key: fast",\s+[^}]*SchedulerError/,
    5,
  );
});

it('prefers the node with the first choice; without a driver the pod cannot start there, but can be deleted', () => {
  const choices = `{name: best, deviceClassName: fpga}, {name: other, deviceClassName: gpu}`;
  apply(resource('DeviceClass', 'fpga', selector("device.driver == 'fpga.io'")));
  apply(
    resource(
      'ResourceSlice',
      'fpga',
      'driver: fpga.io, nodeName: w3-k8s, pool: {name: p, resourceSliceCount: 1}, devices: [{name: d}]',
    ),
  );
  apply(claim(`{name: any, firstAvailable: [${choices}]}`) + pod('a'));
  until(
    'kubectl describe pod a',
    /FailedPrepareDynamicResources.*DRA driver fpga.io is not registered/,
    10,
  );
  sh('kubectl delete resourceslice fpga');
});

it('refuses invalid claims, admin access without the label, and devices beyond the quota', () => {
  expect(apply(claim('{name: gpu}'))).toContain(
    'exactly one of `exactly` or `firstAvailable` is required',
  );
  expect(apply(claim(gpu(selector('device.colour'))))).toMatch(
    /compilation failed: .*undefined field 'colour'/,
  );
  expect(apply(claim(gpu('adminAccess: true')))).toContain('admin access to devices requires');
  sh('kubectl label ns default resource.kubernetes.io/admin-access=true');
  sh(
    'kubectl create quota gpus --hard=gpu.deviceclass.resource.k8s.io/devices=1,count/resourceclaims.resource.k8s.io=1; sleep 2',
  );
  expect(apply(claim(gpu('count: 2')))).toContain(
    'exceeded quota: gpus, requested: gpu.deviceclass.resource.k8s.io/devices=2',
  );
  expect(apply(claim(gpu('adminAccess: true')))).toContain('created');
  expect(apply(claim())).toContain('field is immutable');
  expect(apply(resource('ResourceClaim', 'empty', ''))).toContain(
    'used: count/resourceclaims.resource.k8s.io=1',
  );
  expect(
    ask('kubectl get resourceclaim shared --as=system:node:w1-k8s --as-group=system:nodes'),
  ).toContain('no relationship found');
});

it('keeps the device across a reboot, and unprepares it if the pod went while the kubelet was down', () => {
  apply(claim() + pod('a', on('w1-k8s')));
  running(1);
  world.machine('w1-k8s').powerOff();
  world.machine('w1-k8s').powerOn();
  until('kubectl get pod a', /1\/1 +Running +1 /, 60);
  expect(sh('kubectl exec a -- env')).toContain('GPU_DEVICE_0=gpu-0');
  expect(sh(`ssh w1-k8s 'crictl exec $(crictl ps -q --name main) sh -c env'`)).toContain(
    'GPU_DEVICE_0=gpu-0',
  );
  sh(
    'ssh w1-k8s systemctl stop kubelet; kubectl delete pod a --force; ssh w1-k8s systemctl start kubelet',
  );
  expect(preparedOnW1()).toBe(1);
  pass(40);
  expect(preparedOnW1()).toBe(0);
});

it('without the driver, slices go after 30 s and a pod stays Terminating until it is back', () => {
  apply(claim() + pod('a'));
  running(1);
  sh(
    'kubectl delete -n kube-system ds/gpu-driver; sleep 5; kubectl delete pod a --wait=false; sleep 15',
  );
  expect(sh('kubectl get resourceslices --no-headers')).toMatch(
    /^(w\d-k8s-gpu.example.com-.*\n){3}$/,
  );
  until('kubectl get resourceslices', /No resources/, 20);
  expect(sh('kubectl get pods')).toContain('Terminating');
  apply(driver);
  until('kubectl get pod a', /NotFound/, 30);
});
