// Finds the parts of a command that the reader must replace, and the live objects that fit them.
import type { Node, Pod, Service } from '#api/generated/core-v1.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { ascending } from '#api/meta/order.ts';
import { commandLine } from './commands.ts';

export interface Placeholder {
  /** As it appears in the command: `<pod-name>`, or a pod of the author's own cluster. */
  readonly text: string;
  readonly choices: readonly string[];
}

const marked = new RegExp(
  [
    /(?<!<)<\p{L}(?:[\p{L}\w ./|-]*[\p{L}\w])?>/u,
    /(?<=[ /=])[[{][\p{L}\w -]*(?:[Nn]ame|NAME|IP|이름|명)[\]}]/u,
    /(?<=^(?:kubectl|k) [^'"|]*(?<! -- .*)[ /])(?:[A-Z]+[_-])+NAME(?= |$)/u,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gu',
);
/** Kubernetes generates suffixes from consonants and digits. Authors also write `xxxxx`. */
const generatedSuffix =
  /-([b-df-hj-np-tv-xz\d]{8,10}(-[a-z\d]{5})?|[b-df-hj-np-tv-xz\d]{5}|[xy]{3,}(-[xy]{3,})?)$/;

const wordsByKind: Readonly<Record<string, RegExp>> = {
  Pod: /\b(pods?|po|podname|logs|exec|attach|port forward)\b|파드/,
  Node: /\b(nodes?|nodename|drain|cordon|uncordon)\b|노드/,
  Service: /\b(services?|svc|cluster ?ip)\b|서비스/,
  Deployment: /\bdeploy(ments?)?\b|디플로이먼트/,
  ReplicaSet: /\b(replicasets?|rs)\b/,
  StatefulSet: /\b(stateful ?sets?|sts)\b/,
  DaemonSet: /\b(daemonsets?|ds)\b/,
  Job: /\bjobs?\b/,
  ConfigMap: /\b(configmaps?|cm)\b/,
  Secret: /\bsecrets?\b/,
  PersistentVolume: /\bpv\b/,
  PersistentVolumeClaim: /\bpvc\b/,
  StorageClass: /\b(storageclass|sc)\b/,
  Namespace: /\b(namespaces?|ns|n)\b|네임스페이스/,
};
/** The kinds of object that `findPlaceholders` needs. */
export const suggestedKinds = Object.keys(wordsByKind);

const wordsOf = (text: string): string => text.toLowerCase().replace(/[_-]/g, ' ');
const kindIn = (words: string) => suggestedKinds.find((kind) => wordsByKind[kind]?.test(words));

function addressOf(object: ApiObject): string | undefined {
  if (object.kind === 'Pod') return (object as Pod).status?.podIP;
  if (object.kind === 'Service') return (object as Service).spec?.clusterIP;
  return (object as Node).status?.addresses?.[0]?.address;
}

function suggest(text: string, command: string, objects: readonly ApiObject[]): string[] {
  const words = wordsOf(text);
  const ofKind = (kind: string | undefined) => objects.filter((object) => object.kind === kind);
  if (/node ?port/.test(words))
    return (ofKind('Service') as Service[])
      .flatMap(({ spec }) => spec?.ports ?? [])
      .flatMap(({ nodePort }) => nodePort?.toString() ?? []);
  if (/container|컨테이너/.test(words))
    return (ofKind('Pod') as Pod[])
      .flatMap(({ spec }) => spec?.containers ?? [])
      .map(({ name }) => name);
  if (/ip\b|address|주소/.test(words))
    return ofKind(kindIn(words)).flatMap((object) => addressOf(object) ?? []);
  const before = command.slice(0, command.indexOf(text)).trim().split(/\s+/).at(-1) ?? '';
  const kind = kindIn(wordsOf(before)) ?? kindIn(words);
  return ofKind(kind).flatMap(({ metadata }) => metadata.name ?? []);
}

/** Tutorials rarely mean a control plane node or the API server's Service, so those come last. */
function isBuiltIn({ metadata: { name, labels = {} } }: ApiObject): boolean {
  return name === 'kubernetes' || 'node-role.kubernetes.io/control-plane' in labels;
}

function objectsInReach(command: string, objects: readonly ApiObject[]): ApiObject[] {
  const named = / (?:-n|--namespace)[ =]([a-z\d-]+)/.exec(command)?.[1];
  return objects
    .filter(({ metadata: { namespace, deletionTimestamp } }) => {
      if (deletionTimestamp !== undefined) return false;
      if (namespace === undefined) return true;
      return named === undefined
        ? !/^kube-|-system$|^local-path|^ingress-nginx$/.test(namespace)
        : namespace === named;
    })
    .toSorted(
      (a, b) =>
        Number(isBuiltIn(a)) - Number(isBuiltIn(b)) ||
        ascending(a.metadata.name ?? '', b.metadata.name ?? ''),
    );
}

/** Generated names that don't exist here, although objects with the same prefix do. */
function findForeignNames(command: string, objects: readonly ApiObject[]): Placeholder[] {
  const line = commandLine(command);
  if (!/\b(kubectl|k) (?!run |create )/.test(line)) return [];
  const stem = (name: string) => name.replace(generatedSuffix, '');
  return [...new Set(line.match(/[a-z][a-z\d-]+/g))].flatMap((text) => {
    if (stem(text) === text || objects.some(({ metadata }) => metadata.name === text)) return [];
    const kinds = /-\w{8,10}$/.test(text) ? ['ReplicaSet', 'Job', 'ConfigMap', 'Secret'] : ['Pod'];
    const choices = objects
      .filter(
        ({ kind = '', metadata: { name = '' } }) => kinds.includes(kind) && stem(name) !== name,
      )
      .flatMap(({ metadata: { name = '' } }) => (stem(name) === stem(text) ? name : []));
    return choices.length === 0 ? [] : { text, choices };
  });
}

/** Authors also write `kubectl logs ${POD_NAME}` without ever setting the variable. */
function findUnsetNames(command: string, variables: readonly string[]): string[] {
  if (!/^(kubectl|k) /.test(command)) return [];
  const line = commandLine(command).replace(/'[^']*'|\\\$|[|;&][^]*/g, '');
  return (line.match(/\$\{[A-Z_]+_NAME\}|\$[A-Z_]+_NAME\b/g) ?? []).filter(
    (text) => !variables.includes(text.replace(/\W/g, '')),
  );
}

/** `variables` are the names that are set in the shell. */
export function findPlaceholders(
  command: string,
  objects: readonly ApiObject[],
  variables: readonly string[] = [],
): Placeholder[] {
  const reachable = objectsInReach(command, objects);
  const isLiteral = (text: string) =>
    /^<(none|nil|pending|unknown|br|hr)>$/.test(text) || command.includes(`</${text.slice(1)}`);
  const texts = new Set(command.replace(/(^|\s)# .*/gm, '').match(marked));
  for (const text of findUnsetNames(command, variables)) texts.add(text);
  return [...texts]
    .filter((text) => !isLiteral(text))
    .map((text): Placeholder => ({
      text,
      choices: [...new Set(suggest(text, command, reachable))],
    }))
    .concat(findForeignNames(command, reachable));
}
