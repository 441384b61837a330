// Tests small slips in manifests and scripts. The messages are those of kubectl v1.36 against a real
// API server, unless a test names its source.
import { beforeAll, expect, it } from 'vitest';
import { Workbench } from '#scene/draw/apps/testing/workbench.ts';

let bench: Workbench;
beforeAll(() => {
  bench = new Workbench();
});

const output = (line: string, stdin?: string) => bench.attempt(`{ ${line}; } >&2`, stdin).errors;
const object = (kind: string, rest: string) => `apiVersion: v1\nkind: ${kind}\n${rest}`;

it.each([
  [object('pod', 'metadata: {name: a}'), 'pod in version "v1" cannot be handled as a Pod'],
  [object('Configmap', 'metadata: {name: a}'), 'no matches for kind "Configmap"'],
  [object('Pod', 'metadata: {name: 1}'), 'number into Go struct field ObjectMeta.metadata.name of'],
  [object('Pod', 'metadata: {name: a, namespace: true}'), 'ObjectMeta.metadata.namespace of'],
  [object('Pod', 'metadata: [a]'), 'array into Go struct field metadataOnlyObject.metadata'],
  [object('Pod', 'metadata:\n\u00a0name: a'), 'resource name may not be empty'],
  [object('Secret', 'metadata: {name: a}\ndata:\n\u00a0k: v'), 'unknown field "\\u00a0k"'],
  [
    object('Secret', 'metadata: {name: "a\u00a0"}'),
    '"a\\u00a0" is invalid: metadata.name: Invalid value: "a\\u00a0"',
  ],
  [
    object('Service', 'metadata: {name: a}\nspec: {ports: [{targetPort: 0.5}]}'),
    'number 0.5 into Go struct field ServicePort.spec.ports.targetPort',
  ],
  ['apiVersion: 1\nkind: Pod', "apiVersion isn't string type"],
])('reveals the slip in %j', (manifest, message) => {
  expect(output('kubectl apply -f -', manifest)).toContain(message);
});

it.each([
  ['create', '{"a":"","b":"dg=="}'],
  ['apply', '{"b":"dg=="}'],
])('kubectl %s stores a Secret with a blank value as %s', (verb, data) => {
  const manifest = object('Secret', `metadata: {name: ${verb}}\ndata:\n  a:\n  b: dg==`);
  expect(output(`kubectl ${verb} -f - -o jsonpath={.data}`, manifest)).toBe(data);
});

// TerminatePod, in the kubelet's status manager.
it.each([
  ['main', 'containers: [{name: c, image: ngnix}]', 'ContainerStatusUnknown'],
  [
    'init',
    'initContainers: [{name: i, image: ngnix}], containers: [{name: c, image: nginx}]',
    'ContainerStatusUnknown PodInitializing',
  ],
])('ends the waiting %s container of a pod that has failed', (name, spec, reasons) => {
  bench.apply(
    object('Pod', `metadata: {name: ${name}}\nspec: {activeDeadlineSeconds: 5, ${spec}}`),
  );
  bench.wait(20);

  const path =
    '{.status.initContainerStatuses[*].state.*.reason} {.status.containerStatuses[*].state.*.reason}';
  expect(output(`kubectl get pod ${name} -o jsonpath='${path}'`).trim()).toBe(reasons);
});

// getJobFromTemplate2, in the CronJob controller.
it("annotates a Job with its time in the CronJob's zone", () => {
  bench.run('kubectl create cronjob a --image=busybox --schedule="* * * * *" -- true');
  bench.run(`kubectl patch cronjob a -p '{"spec": {"timeZone": "Pacific/Marquesas"}}'`);
  bench.wait(65);
  expect(output('kubectl get jobs -o yaml')).toMatch(/scheduled-timestamp: \S+:00-09:30/);
});

// ResourceLocation, in the Service registry.
it('proxies to a named port of a Service only if the URL asks for it', () => {
  bench.run('kubectl create deployment docs --image=nginx');
  bench.apply(
    object(
      'Service',
      'metadata: {name: docs}\nspec: {selector: {app: docs}, ports: [{name: site, port: 80}]}',
    ),
  );
  bench.run('kubectl rollout status deployment docs && sleep 2');

  const ask = (id: string) =>
    output(`kubectl get --raw /api/v1/namespaces/default/services/${id}/proxy/`);
  expect(ask('docs')).toContain('no endpoints available for service "docs"');
  expect(ask('docs:web')).toContain('no endpoints available for service "docs:web"');
  expect(ask('docs:81')).toContain('no service port 81 found for service "docs"');
  for (const id of ['docs:site', 'docs:80']) expect(ask(id)).toContain('nginx');
});

it.each([
  ['/bin/sh', /not found\n127\n$/],
  ['/usr/bin/env bash', /'bash\\r': No such file or directory\n127\n$/],
])("doesn't find the interpreter %s before a Windows line ending", (interpreter, error) => {
  bench.run(`printf '#!${interpreter}\\r\\necho ran\\r\\n' >a.sh; chmod +x a.sh`);
  expect(output('./a.sh; echo $?')).toMatch(error);
});
