// Finds the parts of a command that the reader must replace, and the live objects that match them.
import type { Pod } from '#api/generated/core-v1.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { ascending } from '#lib/order.ts';
import { commandLine } from './commands.ts';
import {
  addressesOf,
  findForeignAddresses,
  findForeignNames,
  findForeignNodes,
  namesOf,
  ofKind,
  type Placeholder,
} from './foreign-values.ts';

export type { Placeholder };

const marked = new RegExp(
  [
    /<<[\w-]+>>/u,
    /(?<!<)<\p{L}(?:[\p{L}\w ./|-]*[\p{L}\w])?>/u,
    /(?<=[ /=:])[[{][\p{L}\w -]*(?:[Nn]ame|NAME|IP|[Nn]ode-?[Pp]ort|이름|명)[\]}]/u,
    /(?<=^(?:curl|wget) (?:[^'"|]*[ /])?)(?:[A-Za-z]+_)+(?:ip|IP)(?=:\d)/u,
    /(?<=^(?:kubectl|k) [^'"|]*(?<! -- .*)[ /])(?:[A-Z]+[_-])+NAME(?= |$)/u,
    /(?<=[ /"]|-\w+=)(?:REPLACE|YOUR)[_-][A-Z\d_-]*[A-Z\d](?![\w=])/u,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gu',
);

const wordsByKind: Readonly<Record<string, RegExp>> = {
  Pod: /\b(pods?|po|podname|logs|exec|attach|port forward)\b|파드/,
  Node: /\b(nodes?|nodename|drain|cordon|uncordon)\b|노드/,
  Service: /\b(services?|svc|cluster ?ip)\b|서비스/,
  Deployment: /\bdeploy(ments?)?\b|디플로이먼트/,
  ReplicaSet: /\b(replicasets?|rs)\b/,
  StatefulSet: /\b(stateful ?sets?|sts)\b/,
  DaemonSet: /\b(daemonsets?|ds)\b/,
  EndpointSlice: /\bendpointslices?\b/,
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

const namespaceFlag = / (-n|--namespace)[ =]\S+/;
const wordsOf = (text: string): string => text.toLowerCase().replace(/[_-]/g, ' ');
const kindIn = (words: string) => suggestedKinds.find((kind) => wordsByKind[kind]?.test(words));

function suggest(text: string, command: string, reachable: readonly ApiObject[]): string[] {
  const words = wordsOf(text);
  const before = command.slice(0, command.indexOf(text));

  // `<WEB_POD_IP>` most likely means an object whose name starts with `web`.
  const isNamed = ({ metadata: { name = '' } }: ApiObject) =>
    words.split(/\W+/).includes(name.replace(/-.*/, ''));
  const objects = reachable.toSorted((a, b) => Number(isNamed(b)) - Number(isNamed(a)));
  const addresses = addressesOf(objects);

  // Suggest nothing for a new object's name, because it can't match an existing one.
  if (/\b(create( \w+){1,2}|run) +$|^metadata:\n +name: *$(?![^])/m.test(before.slice(-80)))
    return [];
  if (/\b(file|directory|path|url)\b/.test(words)) return [];

  // In `web-<id>`, it stands for the rest of a generated name.
  const prefix = /(?<=[ /])[a-z\d][\w-]*-$/.exec(before)?.[0];
  // The command says what it needs: `rs web-<pod-template-hash>` isn't a pod.
  if (prefix !== undefined)
    return namesOf(
      ofKind(
        objects,
        kindIn(before.slice(0, -prefix.length).replace(namespaceFlag, '')) ?? kindIn(words),
      ),
    )
      .filter((name) => name.startsWith(prefix))
      .map((name) => name.slice(prefix.length));

  if (/node ?port/.test(words)) return addresses.nodePorts;
  if (/container|컨테이너/.test(words))
    return ofKind<Pod>(objects, 'Pod')
      .flatMap(({ spec }) => (/init/.test(words) ? spec?.initContainers : spec?.containers) ?? [])
      .map(({ name }) => name);
  if (/ip\b|address|주소/.test(words)) {
    const kind = kindIn(words);
    return kind === 'Pod' || kind === 'Node' || kind === 'Service'
      ? addresses[kind]
      : addresses.external;
  }

  // The word before it often names its kind, as in `logs -f <name>`.
  const previous =
    before
      .replace(/ -(f|i|t|it|ti) +$/, (flag) => (/\b(logs|exec) /.test(before) ? '' : flag))
      .trim()
      .split(/[\s>]+/)
      .at(-1) ?? '';
  // After a flag, prefer the placeholder's own words. A flag such as `--ignore-daemonsets` can name
  // a kind but take no value.
  const hints = previous.startsWith('--') ? [words, wordsOf(previous)] : [wordsOf(previous), words];
  return namesOf(ofKind(objects, hints.map(kindIn).find(Boolean)));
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
        // An author who knew the name would have written it, so generated names come first.
        Number(!a.metadata.generateName) - Number(!b.metadata.generateName) ||
        ascending(a.metadata.name ?? '', b.metadata.name ?? ''),
    );
}

/**
 * Finds variables that are used as placeholders: authors write `kubectl logs ${POD_NAME}` without
 * ever setting it.
 */
function findUnsetNames(command: string, variables: readonly string[]): string[] {
  if (!/^(kubectl|k|curl|wget) /.test(command)) return [];

  const line = commandLine(command).replace(/'[^']*'|\\\$|[|;&][^]*/g, '');
  return (line.match(/\$\{[A-Z_]+_(NAME|IP)\}|\$[A-Z_]+_(NAME|IP)\b/g) ?? []).filter(
    (text) => !variables.includes(text.replace(/\W/g, '')),
  );
}

/** Rotates identical lists of choices, so that each placeholder defaults to a different object. */
function spreadChoices(placeholders: readonly Placeholder[]): Placeholder[] {
  return placeholders.map(({ text, choices }, at) => {
    const rivals = placeholders
      .slice(0, at)
      .filter((each) => each.choices.join() === choices.join());

    return { text, choices: [...choices.slice(rivals.length), ...choices.slice(0, rivals.length)] };
  });
}

/**
 * A generated name stands for one object throughout the page. So the object that it was given before
 * comes first, and those that other names stand for come last.
 */
function recallChoices({ text, choices }: Placeholder, chosen: ReadonlyMap<string, string>) {
  const taken = new Set(chosen.values());
  const rank = (choice: string) => (choice === chosen.get(text) ? -1 : Number(taken.has(choice)));
  return { text, choices: choices.toSorted((a, b) => rank(a) - rank(b)) };
}

/**
 * `variables` are the names that are set in the shell, if they are known. `chosen` has the values of
 * earlier placeholders.
 */
export function findPlaceholders(
  command: string,
  objects: readonly ApiObject[],
  variables?: readonly string[],
  chosen: ReadonlyMap<string, string> = new Map(),
): Placeholder[] {
  const reachable = objectsInReach(command, objects);
  const isLiteral = (text: string) =>
    /^<(none|nil|pending|unknown|br|hr)>$/.test(text) || command.includes(`</${text.slice(1)}`);
  const texts = new Set(command.replace(/(^|\s)# .*/gm, '').match(marked));
  for (const text of variables ? findUnsetNames(command, variables) : []) texts.add(text);
  const line = commandLine(command).replace(/(^|\s)# .*/gm, '');
  // Don't check a manifest's addresses, because they may exist only after it's applied.
  const addresses = /^kind:/m.test(line) ? [] : findForeignAddresses(line, reachable, objects);
  const names = findForeignNames(line, reachable).map((each) => recallChoices(each, chosen));
  const markedOnes = [...texts]
    .filter((text) => !isLiteral(text))
    .map((text): Placeholder => ({
      text,
      choices: [...new Set(suggest(text, command, reachable))],
    }));

  return [
    ...spreadChoices([...markedOnes, ...names]),
    ...findForeignNodes(line, reachable),
    ...addresses,
  ];
}
