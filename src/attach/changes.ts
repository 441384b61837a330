// The changes that an attached page offers, as data: the requests and the equivalent kubectl
// arguments. write.ts sends them.
import * as v from 'valibot';
import { parseYamlNodes, toValue } from '#lang/yaml/parse-yaml.ts';
import { kinds, resources, type Target } from './resources.ts';

export type Write = { readonly target: Target } & (
  | { readonly verb: 'patch' | 'scale' | 'apply'; readonly body: object }
  | { readonly verb: 'delete'; readonly uid: string }
);
export interface Change {
  readonly args: readonly string[];
  readonly writes: readonly Write[];
}

export const fieldManager = 'terrarium';
const named = ({ kind, namespace, name }: Target) => [
  `${kind.toLowerCase()}/${name}`,
  '-n',
  namespace,
];

export function kubectlLine(args: readonly string[]): string {
  return ['kubectl', ...args]
    .map((word) => (/^[\w@:=./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`))
    .join(' ');
}

export function scale(target: Target, replicas: number): Change {
  return {
    args: ['scale', ...named(target), `--replicas=${replicas}`],
    writes: [{ verb: 'scale', target, body: { spec: { replicas } } }],
  };
}

export function restart(target: Target, now: Date): Change {
  const metadata = { annotations: { 'kubectl.kubernetes.io/restartedAt': now.toISOString() } };
  return {
    args: ['rollout', 'restart', ...named(target)],
    writes: [{ verb: 'patch', target, body: { spec: { template: { metadata } } } }],
  };
}

export function cordon(target: Target, on: boolean): Change {
  return {
    args: [on ? 'cordon' : 'uncordon', target.name],
    writes: [{ verb: 'patch', target, body: { spec: { unschedulable: on } } }],
  };
}

/** The uid prevents deleting a newer pod with the same name. */
export function deletePod(target: Target, uid: string): Change {
  return {
    args: ['delete', ...named(target), '--wait=false'],
    writes: [{ verb: 'delete', target, uid }],
  };
}

const manifestSchema = v.looseObject({
  apiVersion: v.string(),
  kind: v.picklist(kinds, ({ received }) => `this page cannot apply ${received}; use kubectl`),
  metadata: v.looseObject({ name: v.string(), namespace: v.optional(v.string()) }),
});

/**
 * A server-side apply that never forces conflicts. Throws if the text is empty, is not YAML, or has
 * a kind outside `resources`.
 */
export function apply(yaml: string, defaultNamespace: string): Change {
  const writes = parseYamlNodes(yaml).flatMap((node): Write[] => {
    const value = toValue(node);
    if (value === null) return [];

    const body = v.parse(manifestSchema, value);
    const { kind, apiVersion, metadata } = body;
    if (apiVersion !== resources[kind][0])
      throw new Error(`this page applies a ${kind} only as ${resources[kind][0]}; use kubectl`);
    return [
      {
        verb: 'apply',
        target: { kind, namespace: metadata.namespace || defaultNamespace, name: metadata.name },
        body,
      },
    ];
  });
  if (writes.length === 0) throw new Error('no objects passed to apply');

  // kubectl rejects -n if a manifest specifies a different namespace.
  const scope = writes.every(({ target }) => target.namespace === defaultNamespace)
    ? ['-n', defaultNamespace]
    : [];

  return {
    args: ['apply', '--server-side', `--field-manager=${fieldManager}`, ...scope, '-f', '-'],
    writes,
  };
}
