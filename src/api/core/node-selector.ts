// Matches a pod's nodeSelector and required node affinity against nodes, for the kubelet, the
// scheduler and DaemonSets.
import type { NodeSelectorTerm } from '../generated/core-v1.ts';
import { compileRequirements, compileSelector, type Labels } from '../meta/compiled-selector.ts';

/** The pod spec fields that restrict which nodes it can run on. */
export interface NodeChoice {
  readonly nodeSelector?: Readonly<Record<string, string>>;
  readonly affinity?: {
    readonly nodeAffinity?: {
      readonly requiredDuringSchedulingIgnoredDuringExecution?: {
        readonly nodeSelectorTerms: readonly NodeSelectorTerm[];
      };
    };
  };
}

export type NodeMatcher = (name: string, labels: Labels) => boolean;

/** `undefined` matches any node. */
export function requiredNodes({ nodeSelector, affinity }: NodeChoice): NodeMatcher | undefined {
  const required = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  const hasSelector = nodeSelector !== undefined && Object.keys(nodeSelector).length > 0;
  if (!hasSelector && required === undefined) return undefined;

  const bySelector = hasSelector ? compileSelector({ matchLabels: nodeSelector }) : () => true;
  const terms = required?.nodeSelectorTerms.map(compileNodeTerm);
  return (name, labels) =>
    bySelector(labels) && (terms === undefined || terms.some((matches) => matches(name, labels)));
}

/**
 * Compiles a node selector term, which requires all its label and field expressions. An empty term
 * matches nothing.
 */
export function compileNodeTerm(term: NodeSelectorTerm): NodeMatcher {
  const expressions = term.matchExpressions ?? [];
  const fields = term.matchFields ?? [];
  if (expressions.length === 0 && fields.length === 0) return () => false;

  const byLabels = compileRequirements(expressions);
  const byFields = compileRequirements(fields);
  return (name, labels) =>
    (expressions.length === 0 || byLabels(labels)) &&
    (fields.length === 0 || byFields({ 'metadata.name': name }));
}
