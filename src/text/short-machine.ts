// The one name that a machine has on the map and in sentences. Only commands use its full name.

/** A machine's display name: `w2` for `w2-k8s`. Long cloud node names are abbreviated. */
export function shortMachine(name: string): string {
  // Long cloud node names differ only at the end of their first label.
  const [host = name] = name.length > 20 ? name.split('.') : [];
  if (name.length > 20 && host.length > 12)
    return `${host.slice(0, 3).replace(/-$/, '')}…${host.slice(-4)}`;
  return /^([a-z]+\d+)-k8s$/.exec(host)?.[1] ?? host;
}
