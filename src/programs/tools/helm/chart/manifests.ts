// Splits rendered templates into documents, separates the hooks, and sorts the rest into install
// order.
import { jsonKindOf } from '#lang/go/go-value.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { ascending } from '#lib/order.ts';
import { tryParseYaml } from '#lang/yaml/parse-yaml.ts';
import { HelmError } from '../errors.ts';
import type { Files } from '../files.ts';
import type { Hook } from '../release/release.ts';
import type { Chart } from './chart.ts';

/** Whatever a template produced, without validation. */
export type Draft = Partial<Omit<ApiObject, 'metadata'>> & {
  readonly metadata?: Partial<ApiObject['metadata']>;
};

export interface Document {
  readonly path: string;
  readonly text: string;
}

const installOrder =
  `PriorityClass Namespace NetworkPolicy ResourceQuota LimitRange PodSecurityPolicy PodDisruptionBudget ServiceAccount
  Secret SecretList ConfigMap StorageClass PersistentVolume PersistentVolumeClaim CustomResourceDefinition ClusterRole ClusterRoleList
  ClusterRoleBinding ClusterRoleBindingList Role RoleList RoleBinding RoleBindingList Service DaemonSet Pod ReplicationController ReplicaSet
  Deployment HorizontalPodAutoscaler StatefulSet Job CronJob IngressClass Ingress APIService MutatingWebhookConfiguration
  ValidatingWebhookConfiguration`.split(/\s+/);

/** Other kinds come last, in alphabetical order. */
function byKind(a: { readonly kind: string }, b: { readonly kind: string }): number {
  const rank = (kind: string): number =>
    installOrder.includes(kind) ? installOrder.indexOf(kind) : installOrder.length;

  return rank(a.kind) - rank(b.kind) || ascending(a.kind, b.kind);
}

/** As in Helm, only the last document keeps its trailing whitespace. */
export function splitManifest(text: string): string[] {
  const parts = text.trimStart().split(/(?:^|\n)---\s*/);
  return parts
    .map((part, at) => (at < parts.length - 1 ? part.trimEnd() : part))
    .filter((part) => part !== '');
}

/**
 * Returns undefined for a document that contains only comments. `context` is the prefix for error
 * messages.
 */
export function parseDraft(text: string, context: string): Draft | undefined {
  const { value, problem } = tryParseYaml(text);
  if (problem !== undefined)
    throw new HelmError(`${context}: error converting YAML to JSON: ${problem.message}`);
  if (value === null) return undefined;
  if (typeof value === 'object' && !Array.isArray(value)) return value;
  throw new HelmError(
    `${context}: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ${jsonKindOf(value)} into Go value of type util.SimpleHead`,
  );
}

export const isNotes = (path: string): boolean => path.endsWith('NOTES.txt');
export const joinDocuments = (documents: readonly Document[]): string =>
  documents.map(({ path, text }) => `---\n# Source: ${path}\n${text}\n`).join('');
export const hookDocuments = (hooks: readonly Hook[]): Document[] =>
  hooks.map(({ path, manifest }) => ({ path, text: manifest }));

export function sortManifests(rendered: Files): {
  readonly documents: readonly Document[];
  readonly hooks: readonly Hook[];
} {
  const documents: (Document & { readonly kind: string })[] = [];
  const hooks: Hook[] = [];
  for (const path of [...rendered.keys()].filter((each) => !isNotes(each)).sort()) {
    for (const text of splitManifest(rendered.get(path) ?? '')) {
      const draft = parseDraft(text, `YAML parse error on ${path}`);
      const kind = String(draft?.kind ?? '');
      const annotation = (name: string): string[] =>
        String(draft?.metadata?.annotations?.[`helm.sh/${name}`] ?? '')
          .toLowerCase()
          .match(/[^\s,]+/g) ?? [];
      const events = annotation('hook').map((event) => (event === 'test-success' ? 'test' : event));
      if (events.length === 0) documents.push({ path, text, kind });
      else {
        const [name, weight] = [
          String(draft?.metadata?.name ?? ''),
          Math.trunc(Number(annotation('hook-weight')[0])) || 0,
        ];
        hooks.push({
          name,
          kind,
          path,
          manifest: text,
          events,
          weight,
          delete_policies: annotation('hook-delete-policy'),
          last_run: { phase: '' },
        });
      }
    }
  }

  return { documents: documents.sort(byKind), hooks: hooks.sort(byKind) };
}

/** The files of every `crds` folder. They aren't templates. */
export function crdDocuments(chart: Chart, folder = chart.metadata.name): Document[] {
  const own = [...chart.files]
    .filter(([path]) => /^crds\/.*\.(ya?ml|json)$/.test(path))
    .map(([path, text]) => ({ path: `${folder}/${path}`, text }));

  return [
    ...own,
    ...chart.subcharts.flatMap((each) =>
      crdDocuments(each, `${folder}/charts/${each.metadata.name}`),
    ),
  ];
}
