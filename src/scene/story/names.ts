// Names as a person says them: `web-q81z` for `web-766486c5b6-q81z`, `w2` for `w2-k8s`.

/** The letters of which Kubernetes makes its random endings. */
const random = '[bcdfghjklmnpqrstvwxz2456789]';
const ofReplicaSet = new RegExp(`^(.+)-${random}{6,10}-(${random}{5})$`);

/** `default/web-766486c5b6-q81z` or the same without its namespace. */
export function shortPod(name: string): string {
  const plain = name.slice(name.lastIndexOf('/') + 1);
  return plain.replace(ofReplicaSet, '$1-$2');
}

/** A machine's name for display: `w2` for `w2-k8s`. Long names of cloud nodes are abbreviated. */
export function shortMachine(name: string): string {
  // The long names of cloud nodes differ only at the end of their first label.
  const [host = name] = name.length > 20 ? name.split('.') : [];
  if (name.length > 20 && host.length > 12)
    return `${host.slice(0, 3).replace(/-$/, '')}…${host.slice(-4)}`;
  return /^([a-z]+\d+)-k8s$/.exec(host)?.[1] ?? host;
}

/**
 * The host name of an AWS load balancer has 70 characters. It keeps its start and its last three
 * labels; an IP address stays whole.
 */
export const shortAddress = (address: string): string =>
  address.replace(/^(.{6}).{20,}\.([^.]+\.[^.]+\.[^.]+)$/, '$1….$2');

/** An object's name for display. Only those of pods and nodes are shortened. */
export function spokenName(kind: string, name: string): string {
  if (kind === 'Pod') return shortPod(name);
  return kind === 'Node' ? shortMachine(name) : name;
}

/** `docker.io/library/nginx:1.27` is nginx. */
export function shortImage(image: string): string {
  return image.replace(/[:@][^/]*$/, '').replace(/^.*\//, '');
}

/** `w1, w3`: a list as a parameter of a sentence; the texts join it as their language does. */
export function listOf(names: Iterable<string>): string {
  return [...new Set(names)].sort().join(', ');
}

/** Up to three distinct names in their order. The format `and` reads a final `+2` as "2 more". */
export function shortList(names: readonly string[]): string {
  const all = [...new Set(names)];
  return (all.length > 3 ? [...all.slice(0, 2), `+${all.length - 2}`] : all).join(', ');
}
