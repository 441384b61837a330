// The objects and commands that figures are built from.
import type { Command } from '#actions/command.ts';
import type { Container, PodSpec } from '#api/generated/core-v1.ts';
import { refOf } from '#scene/model/catalog.ts';

type Labels = Readonly<Record<string, string>>;

/** Any Kubernetes object. It may come from an author, so only the cluster can validate it. */
export interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string;
    readonly labels?: Labels;
  };
  readonly spec?: object;
}

export const nginx: Container = { name: 'nginx', image: 'nginx:1.27' };

export const pod = (name: string, spec: Partial<PodSpec> = {}, labels: Labels = {}): Manifest => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, labels },
  spec: { containers: [nginx], ...spec },
});

export const deployment = (replicas: number, spec: Partial<PodSpec> = {}): Manifest => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web' },
  spec: {
    replicas,
    selector: { matchLabels: { app: 'web' } },
    template: { metadata: { labels: { app: 'web' } }, spec: { containers: [nginx], ...spec } },
  },
});

export const service: Manifest = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'web' },
  spec: { selector: { app: 'web' }, ports: [{ port: 80 }] },
};

export const withSpec = (object: Manifest, spec: object): Manifest => ({
  ...object,
  spec: { ...object.spec, ...spec },
});

/** Returns a copy with the number appended to its name. The first copy keeps the original name. */
export function numbered(object: Manifest, round: number): Manifest {
  const { metadata } = object;
  const name = round === 1 ? metadata.name : `${metadata.name}-${round}`;
  return { ...object, metadata: { ...metadata, name } };
}

/** Returns the containers, with the first one set to an image tag that no registry has. */
export const withWrongImage = (containers: readonly Container[] = []): readonly Container[] =>
  containers.map((container, at) =>
    at === 0
      ? { ...container, image: `${container.image?.replace(/[:@][^/]*$/, '')}:9.99` }
      : container,
  );

export const namespaceOf = ({ metadata }: Manifest): string => metadata.namespace ?? 'default';
export const refTo = (object: Manifest) =>
  refOf(object.kind, namespaceOf(object), object.metadata.name);
export const podKey = (object: Manifest): string =>
  `${namespaceOf(object)}/${object.metadata.name}`;

export const shell = (line: string): Command => ({ do: 'run', machine: 'laptop', line });

/** Runs `kubectl VERB -f` with these objects. JSON is valid YAML. */
export const send = (objects: readonly Manifest[], verb = 'apply'): Command => ({
  do: 'run',
  machine: 'laptop',
  line: `kubectl ${verb} -f figure.yaml`,
  file: { name: 'figure.yaml', text: objects.map((each) => JSON.stringify(each)).join('\n---\n') },
});

/** Visitors for the Service `web`. */
export const visitors = (ratePerSecond: number): Command => ({
  do: 'traffic',
  name: 'visitors',
  target: 'web.default',
  ratePerSecond,
});

export const power = (machine: string, on: boolean): Command => ({ do: 'power', machine, on });

/** The integers from `first` to `last`. */
export const range = (first: number, last: number): readonly number[] =>
  Array.from({ length: last - first + 1 }, (_, at) => first + at);
