// Figures about what an application depends on: the network, permissions and configuration.
import { defineTexts } from '#text/text.ts';
import type { Figure } from './figure.ts';
import { deployment, nginx, pod, range, refTo, send, service, shell } from './manifests.ts';

const texts = defineTexts('figure', {
  pathHint: 'Send a request from one pod to a Service.',
  sendRequest: 'Send a request',
  backends: 'Pods',
  policy: 'NetworkPolicy',
  accessHint: 'Make a request as this ServiceAccount, with and without the binding.',
  binding: 'RoleBinding',
  pods: 'List pods',
  secrets: 'List Secrets',
  configHint: 'Change the value, then compare the file with the variable. Time runs at 10×.',
  changeValue: 'Change the value',
  replacePod: 'Replace the pod',
});

const client = pod(
  'client',
  {
    nodeName: 'w1-k8s',
    containers: [{ name: 'client', image: 'curlimages/curl', command: ['sleep', 'infinity'] }],
  },
  { app: 'client' },
);
const frontendOnly = {
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: 'frontend-only' },
  spec: {
    podSelector: { matchLabels: { app: 'web' } },
    ingress: [{ from: [{ podSelector: { matchLabels: { app: 'frontend' } } }] }],
  },
};
const request = 'kubectl exec client -- curl -sS -m 1 -o /dev/null web';

export const path: Figure<'path'> = {
  objects: [service],
  setUp: ({ main, values: { replicas = 2, policy } }) => [
    // The pods run on a different node from the client, so that every request crosses the network.
    [send([main, client, deployment(replicas, { nodeName: 'w2-k8s' })]), 20],
    [shell(request), 2],
    ...(policy === 1 ? [[send([frontendOnly]), 2] as const] : []),
  ],
  subject: ({ main }) => ({ name: 'path', ref: refTo(main) }),
  // The story also follows `kubectl exec` to the client, which isn't this figure's topic.
  showsStep: ({ stops }) => stops[0]?.pod !== undefined,
  keepsLastStep: true,
  speed: 10,
  restsAfter: 10,
  reservedHeight: 510,
  hint: texts.pathHint(),
  settings: [
    {
      name: 'replicas',
      label: texts.backends(),
      look: 'stepper',
      choices: range(0, 3),
      initial: 2,
      change: (value) => ({
        commands: [shell(`kubectl scale deployment web --replicas=${value}`)],
      }),
    },
    {
      name: 'policy',
      label: texts.policy(),
      look: 'switch',
      choices: [0, 1],
      initial: 0,
      change: (value) => ({ commands: [send([frontendOnly], value === 1 ? 'apply' : 'delete')] }),
    },
  ],
  buttons: [
    {
      id: 'send',
      label: texts.sendRequest(),
      isPrimary: true,
      act: () => ({ commands: [shell(request)], hasStory: true }),
    },
  ],
};

const user = 'system:serviceaccount:default:app';
const bind = 'kubectl create rolebinding read-pods --role=pod-reader --serviceaccount=default:app';

export const access: Figure<'access'> = {
  objects: [{ apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'app' } }, pod('web')],
  setUp: ({ main, others, values }) => [
    [send([main, ...others]), 1],
    [shell('kubectl create role pod-reader --verb=get,list,watch --resource=pods'), 1],
    ...(values.binding === 1 ? [[shell(bind), 1] as const] : []),
  ],
  subject({ main, selection: resource }) {
    if (resource === '') return { name: 'access', ref: refTo(main) };

    const asked = { verb: 'list', group: '', resource, name: '' };
    return { name: 'access', requester: { user, groups: [], namespace: 'default', asked } };
  },
  showsOutput: true,
  speed: 1,
  reservedHeight: 460,
  restsAfter: 1,
  hint: texts.accessHint(),
  settings: [
    {
      name: 'binding',
      label: texts.binding(),
      look: 'switch',
      choices: [0, 1],
      initial: 1,
      change: (value) => ({
        commands: [shell(value === 1 ? bind : 'kubectl delete rolebinding read-pods')],
        selection: '',
      }),
    },
  ],
  buttons: (['secrets', 'pods'] as const).map((resource) => ({
    id: resource,
    label: texts[resource](),
    act: () => ({
      commands: [shell(`kubectl get ${resource} -o name --as=${user}`)],
      selection: resource,
    }),
  })),
};

const colors = ['blue', 'green', 'red', 'yellow', 'purple'];
const settings = (color = 'blue') => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'settings' },
  data: { color },
});
const configured = deployment(1, {
  containers: [
    {
      ...nginx,
      env: [{ name: 'COLOR', valueFrom: { configMapKeyRef: { name: 'settings', key: 'color' } } }],
      volumeMounts: [{ name: 'settings', mountPath: '/config' }],
    },
  ],
  volumes: [{ name: 'settings', configMap: { name: 'settings' } }],
});

export const config: Figure<'config'> = {
  objects: [settings(), configured],
  setUp: ({ main, others }) => [[send([main, ...others]), 15]],
  subject: ({ main }) => ({ name: 'config', ref: refTo(main) }),
  speed: 10,
  restsAfter: 100,
  hint: texts.configHint(),
  buttons: [
    {
      id: 'replace',
      label: texts.replacePod(),
      act: () => ({ commands: [shell('kubectl delete pod -l app=web --wait=false')] }),
    },
    {
      id: 'change',
      label: texts.changeValue(),
      isPrimary: true,
      act(_, { entries }) {
        const next = colors[colors.indexOf(entries.shown[0]?.value ?? '') + 1];
        return { commands: [send([settings(next)])] };
      },
    },
  ],
};
