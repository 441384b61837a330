// Finds names and addresses in a command that come from the author's own cluster, and their
// possible equivalents in this one.
import type { Node, Pod, Service } from '#api/generated/core-v1.ts';
import type { ApiObject } from '#api/meta/object.ts';

export interface Placeholder {
  /**
   * The text as it appears in the command: `<pod-name>`, or a pod from the author's own cluster.
   */
  readonly text: string;
  readonly choices: readonly string[];
}

/** Kubernetes generates suffixes from consonants and digits. Authors also write `xxxxx`. */
const generatedSuffix =
  /-([b-df-hj-np-tv-xz\d]{8,10}(-[a-z\d]{5})?|(\d+-)?[b-df-hj-np-tv-xz\d]{5}|[xy]{3,}(-[xy]{3,})?)$/;
const nodeOperands =
  /(?:\b(?:get|describe|label|taint|annotate|patch|top) nodes? |\b(?:drain|cordon|uncordon) |[ /]nodes?\/)((?:[a-z][a-z\d.-]*[a-z\d](?: +|$|(?=["'])))+)/;
/** The private ranges, and those reserved for documentation. */
const exampleAddress =
  /^(10|172\.(1[6-9]|2\d|3[01])|192\.168|192\.0\.2|198\.51\.100|203\.0\.113)\./;
const firstNodePort = 30_000;

export const ofKind = <T = ApiObject>(objects: readonly ApiObject[], kind: string | undefined) =>
  objects.filter((object) => object.kind === kind) as T[];

export const namesOf = (objects: readonly ApiObject[]): string[] =>
  objects.flatMap(({ metadata }) => metadata.name ?? []);

export function addressesOf(objects: readonly ApiObject[]) {
  const services = ofKind<Service>(objects, 'Service');
  return {
    Pod: ofKind<Pod>(objects, 'Pod').flatMap(({ status }) => status?.podIP ?? []),
    Node: ofKind<Node>(objects, 'Node').flatMap(
      ({ status }) => status?.addresses?.[0]?.address ?? [],
    ),
    Service: services.flatMap(({ spec }) => spec?.clusterIP ?? []).filter((ip) => ip !== 'None'),
    external: services
      .flatMap(({ status }) => status?.loadBalancer?.ingress ?? [])
      .flatMap(({ ip, hostname }) => ip ?? hostname ?? []),
    nodePorts: services
      .flatMap(({ spec }) => spec?.ports ?? [])
      .flatMap(({ nodePort }) => nodePort?.toString() ?? []),
  };
}

function generatedKinds(name: string, line: string): readonly string[] {
  if (/\bendpointslice/.test(line)) return ['EndpointSlice'];
  if (new RegExp(` (rs|replicasets?)(\\.apps)?[ /]${name}`).test(line)) return ['ReplicaSet'];
  return /-\w{8,10}$/.test(name) ? ['ReplicaSet', 'Job', 'ConfigMap', 'Secret'] : ['Pod'];
}

/** Generated names that don't exist here, although objects with the same prefix do. */
export function findForeignNames(line: string, objects: readonly ApiObject[]): Placeholder[] {
  if (!/\b(kubectl|k) (?!run |create )/.test(line)) return [];

  // The pod created by `kubectl debug node/NAME` also has the node in its name.
  const stem = (name: string) =>
    name.replace(generatedSuffix, '').replace(/(?<=^node-debugger)-.*/, '');

  return [...new Set(line.match(/[a-z][a-z\d-]+/g))].flatMap((text) => {
    if (stem(text) === text || namesOf(objects).includes(text)) return [];

    const choices = generatedKinds(text, line)
      .flatMap((kind) => namesOf(ofKind(objects, kind)))
      .filter((name) => stem(name) !== name && stem(name) === stem(text));

    return choices.length === 0 ? [] : { text, choices };
  });
}

/** Rotates the choices by `at`, so that each value in one command gets a different first choice. */
const offer = (text: string, choices: readonly string[], at: number): Placeholder => ({
  text,
  choices: [...choices.slice(at), ...choices.slice(0, at), text],
});

export function findForeignNodes(line: string, objects: readonly ApiObject[]): Placeholder[] {
  const nodes = namesOf(ofKind(objects, 'Node'));
  if (!/^(kubectl|k) /.test(line) || nodes.length === 0) return [];

  const operands = nodeOperands.exec(line)?.[1]?.trim().split(/ +/) ?? [];
  return operands.filter((text) => !nodes.includes(text)).map((text, at) => offer(text, nodes, at));
}

/**
 * Addresses that a command connects to but that don't exist here. That may be intentional, so the
 * address itself is the last choice.
 */
export function findForeignAddresses(
  line: string,
  reachable: readonly ApiObject[],
  all: readonly ApiObject[],
): Placeholder[] {
  if (!/\b(curl|wget|nc|ping|telnet|nslookup|dig) /.test(line)) return [];

  const offered = addressesOf(reachable);
  const known = addressesOf(all);
  const [node = ''] = known.Node;

  function choicesFor(host: string, port: string | undefined): readonly string[] {
    const isLocal = host === 'localhost' || host === '127.0.0.1';
    if (!isLocal && !exampleAddress.test(host)) return [];
    // The nodes' network also has machines that aren't API objects.
    if (Object.values(known).flat().includes(host) || node.startsWith(host.replace(/\d+$/, '')))
      return [];
    // A node port, or the tunnel that minikube or Docker Desktop opens to one.
    if (Number(port) >= firstNodePort)
      return offered.nodePorts.map((each) => `${offered.Node[0]}:${each}`);
    if (isLocal) return [];
    if (new RegExp(`(nslookup +\\S+ +|@)${host}`).test(line))
      return addressesOf(all.filter(({ metadata }) => metadata.name === 'kube-dns')).Service;

    const { Pod: pods, Service: services, external } = offered;
    const hosts = /^(10\.244|172\.17)\./.test(host)
      ? [...pods, ...services]
      : [...external, ...services, ...pods];

    return hosts.map((each) => (port === undefined ? each : `${each}:${port}`));
  }

  const addresses = line.match(/(?<=[\s@]|\/\/)(localhost|\d+(\.\d+){3})(:\d+)?(?![\w.:])/g);
  return [...new Set(addresses)]
    .map((text) => ({ text, choices: choicesFor(text.replace(/:.*/, ''), text.split(':')[1]) }))
    .filter(({ choices }) => choices.length > 0)
    .map(({ text, choices }, at) => offer(text, choices, at));
}
