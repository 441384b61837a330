// Formatters for wording that depends on a parameter's value: Korean particles after names, numbers
// as words, lists. In a text: `{{node, 이}}` is "w2가" or "w1이"; `{{nodes, and}}` joins "w1, w3";
// `{{kind, kind}}` names a kind; `{{count, word}}` is "three"; `{{to, code, 으로}}` puts the
// particle after the backticks. `{{node, machine}}` is the name on the map, "w2" for `w2-k8s`.
import { particleFormats, renderText, type Format } from './render-text.ts';
import { shortMachine } from './short-machine.ts';
import { defineTexts, findSentence } from './text.ts';
import type { Sentence, Text, Texts } from './text.ts';

const numbers = [
  'no',
  'one',
  'two',
  'three',
  'four',
  'five',
  'six',
  'seven',
  'eight',
  'nine',
  'ten',
];

const lists = defineTexts('format.list', {
  pair: '{{first}} and {{last}}',
  several: '{{names}} and {{last}}',
  shortened: '{{names}} and {{more}} more',
  object: '{{kind}} {{name}}',
  pods: '{{count}} pods',
  podsOf: { one: 'one {{workload}} pod', other: '{{count}} {{workload}} pods' },
  workloads: '{{count}} workloads',
});

const render = ({ text, params }: Sentence, language: string): string =>
  formatText(text, params, language);

/** Translates an item such as `Deployment web`, and leaves any other as it is. */
function withKind(item: string, language: string): string {
  const [, kind = '', name = ''] = /^(\w+) ([a-z][\w.*-]*)$/.exec(item) ?? [];
  return Object.hasOwn(kinds, kind) ? render(lists.object({ kind, name }), language) : item;
}

function joined(list: string, language: string): string {
  const others = list.split(', ').map((item) => withKind(item, language));
  const last = others.pop() ?? '';
  if (others.length === 0) return last;

  const names = others.join(', ');
  const more = /^\+(\d+)$/.exec(last)?.[1];
  if (more !== undefined) return render(lists.shortened({ names, more }), language);
  if (others.length === 1) return render(lists.pair({ first: names, last }), language);
  return render(lists.several({ names, last }), language);
}

/** A workload's name, followed by the random suffix that Kubernetes gives each of its pods. */
const generatedName = /^(\S+)-[bcdfghjklmnpqrstvwxz2456789]{5}$/;

/**
 * Counts pods with generated names: "2 web pods", or "6 pods" unless all are known to be web's.
 * A name such as `db-0` means something, so a list of those stays a list.
 */
function countPods(list: string, language: string): string {
  const [listed = '', more = 0] = list.split(', +');
  const workloads = listed.split(', ').map((name) => generatedName.exec(name)?.[1]);
  const [workload] = workloads;
  const hasKinds = /\w \w/.test(listed);
  if (workload === undefined || hasKinds) return joined(list, language);

  const count = workloads.length + Number(more);
  if (more === 0 && new Set(workloads).size === 1)
    return render(lists.podsOf({ workload, count }), language);
  return render(lists.pods({ count }), language);
}

/** Names up to three workloads, and counts a longer list. */
function countWorkloads(list: string, language: string): string {
  const [listed = '', more] = list.split(', +');
  if (more === undefined) return joined(list, language);

  return render(lists.workloads({ count: listed.split(', ').length + Number(more) }), language);
}

/** The kinds that a language may have its own word for. */
const kinds = defineTexts('format.kind', {
  Pod: 'Pod',
  Node: 'Node',
  Service: 'Service',
  Deployment: 'Deployment',
  ReplicaSet: 'ReplicaSet',
  StatefulSet: 'StatefulSet',
  DaemonSet: 'DaemonSet',
  Job: 'Job',
  CronJob: 'CronJob',
  Namespace: 'Namespace',
  ConfigMap: 'ConfigMap',
  Secret: 'Secret',
  Ingress: 'Ingress',
  ServiceAccount: 'ServiceAccount',
  PersistentVolumeClaim: 'PersistentVolumeClaim',
  PersistentVolume: 'PersistentVolume',
  EndpointSlice: 'EndpointSlice',
  NetworkPolicy: 'NetworkPolicy',
  ResourceQuota: 'ResourceQuota',
  User: 'User',
  Group: 'Group',
  Role: 'Role',
  RoleBinding: 'RoleBinding',
  ClusterRole: 'ClusterRole',
  ClusterRoleBinding: 'ClusterRoleBinding',
});

/** The display names of programs. */
const programs = defineTexts('format.part', {
  'kube-scheduler': 'scheduler',
  'kube-controller-manager': 'controller manager',
  'kube-apiserver': 'API server',
  'pvc-protection-controller': 'PVC protection controller',
  'pv-protection-controller': 'PV protection controller',
  'attachdetach-controller': 'attach/detach controller',
  'certificate-controller': 'certificate controller',
  coredns: 'CoreDNS',
  'cronjob-controller': 'CronJob controller',
  'daemon-set-controller': 'DaemonSet controller',
  'deployment-controller': 'Deployment controller',
  'endpointslice-controller': 'EndpointSlice controller',
  'generic-garbage-collector': 'garbage collector',
  'horizontal-pod-autoscaler': 'HPA controller',
  'job-controller': 'Job controller',
  'load-balancer': 'load balancer',
  'namespace-controller': 'namespace controller',
  'node-controller': 'node controller',
  'persistent-volume-binder': 'volume controller',
  'pod-garbage-collector': 'pod garbage collector',
  'replicaset-controller': 'ReplicaSet controller',
  'replication-controller': 'replication controller',
  'root-ca-cert-publisher': 'root CA publisher',
  'service-account-controller': 'ServiceAccount controller',
  'statefulset-controller': 'StatefulSet controller',
  'taint-eviction-controller': 'taint eviction controller',
  user: 'You',
  visitors: 'visitors',
});

const nameFrom =
  (names: Texts): Format =>
  (value, language) => {
    const name = findSentence(names, value);
    return name === undefined ? value : render(name, language);
  };

const asWord = (value: string): string => numbers[Number(value)] ?? value;

/** A program that is named after its role takes an article: "the scheduler", but "kubectl". */
const endsInRole =
  /(kubelet|scheduler|controller|manager|server|collector|publisher|balancer|operator|provisioner|autoscaler)$/;

const withArticle =
  (article: string): Format =>
  (name) =>
    endsInRole.test(name) ? `${article} ${name}` : name;

const formats: Readonly<Record<string, Format>> = {
  ...particleFormats,
  code: (value) => `\`${value}\``,
  and: joined,
  word: asWord,
  number: (value) => value.replace(/\B(?=(\d{3})+$)/g, ','),
  pods: countPods,
  workloads: countWorkloads,
  Pods: (list, language) => countPods(list, language).replace(/^one (?=\S+ pod)/, 'One '),
  all: (value) => (value === '2' ? 'Both' : `All ${asWord(value)}`),
  capital: (value) => value.replace(/^./, (first) => first.toUpperCase()),
  part: nameFrom(programs),
  the: withArticle('the'),
  The: withArticle('The'),
  kind: nameFrom(kinds),
  a: (kind) => `${/^([AEIO]|HTTP)/.test(kind) ? 'an' : 'a'} ${kind}`,
  machine: (names) => names.split(', ').map(shortMachine).join(', '),
};

/** Fills in a text's placeholders, with every format. See `renderText`. */
export const formatText = (text: Text, params: Sentence['params'], language: string): string =>
  renderText(text, params, language, formats);

/**
 * Makes one sentence of several, with `separator` between them and `end` after them. Each part keeps
 * its own parameters. For code that reads them, the result has them all, and one whose name is
 * already taken gets the number of its part.
 */
export function joinSentences(parts: readonly Sentence[], separator = ' ', end = ''): Sentence {
  const params: Record<string, string | number> = {};
  parts.forEach((part, index) => {
    for (const [name, value] of Object.entries(part.params))
      params[Object.hasOwn(params, name) ? `${name}${index}` : name] = value;
  });

  return { key: parts.map(({ key }) => key).join(' '), params, text: { parts, separator, end } };
}
