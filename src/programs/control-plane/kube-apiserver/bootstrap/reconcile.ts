// Reconciles existing bootstrap roles and bindings: removed entries are restored and added ones
// stay. An object whose annotation rbac.authorization.kubernetes.io/autoupdate is "false" is left
// alone (k8s.io/component-helpers/auth/rbac/reconciliation).
import type { PolicyRule } from '#api/generated/rbac-v1.ts';
import { sameJson } from '#lib/equality.ts';
import { missingRules } from '../rbac/escalation.ts';
import type { BootstrapObject } from './objects.ts';

const autoUpdate = 'rbac.authorization.kubernetes.io/autoupdate';

/** The reconciled object, or undefined if it needs no change. */
export function reconciled(
  existing: BootstrapObject,
  wanted: BootstrapObject,
): BootstrapObject | undefined {
  if (existing.metadata.annotations?.[autoUpdate] === 'false') return undefined;

  const labels = { ...existing.metadata.labels, ...wanted.metadata.labels };
  const annotations = { ...wanted.metadata.annotations, ...existing.metadata.annotations };
  const content =
    wanted['roleRef'] === undefined
      ? roleContent(existing, wanted)
      : bindingContent(existing, wanted);
  if (
    Object.keys(content).length === 0 &&
    sameJson(labels, existing.metadata.labels ?? {}) &&
    sameJson(annotations, existing.metadata.annotations ?? {})
  )
    return undefined;
  return { ...existing, ...content, metadata: { ...existing.metadata, labels, annotations } };
}

/** A binding's role is immutable, so a binding with a different role must be recreated. */
export const mustBeReplaced = (existing: BootstrapObject, wanted: BootstrapObject): boolean =>
  wanted['roleRef'] !== undefined &&
  existing.metadata.annotations?.[autoUpdate] !== 'false' &&
  !sameJson(existing['roleRef'], wanted['roleRef']);

function roleContent(existing: BootstrapObject, wanted: BootstrapObject): Partial<BootstrapObject> {
  if (wanted['aggregationRule'] !== undefined) {
    const selectorsOf = (role: BootstrapObject): readonly object[] =>
      (role['aggregationRule'] as { readonly clusterRoleSelectors?: readonly object[] } | undefined)
        ?.clusterRoleSelectors ?? [];
    const missing = selectorsOf(wanted).filter(
      (selector) => !selectorsOf(existing).some((each) => sameJson(each, selector)),
    );

    return missing.length === 0
      ? {}
      : { aggregationRule: { clusterRoleSelectors: [...selectorsOf(existing), ...missing] } };
  }

  // Every API server checks every role when it starts, and nearly all are unchanged.
  if (sameJson(existing['rules'], wanted['rules'])) return {};

  const rules = (existing['rules'] as readonly PolicyRule[] | null | undefined) ?? [];
  const missing = missingRules(rules, wanted['rules'] as readonly PolicyRule[]);
  return missing.length === 0 ? {} : { rules: [...rules, ...missing] };
}

function bindingContent(
  existing: BootstrapObject,
  wanted: BootstrapObject,
): Partial<BootstrapObject> {
  const subjectsOf = (binding: BootstrapObject): readonly object[] =>
    (binding['subjects'] as readonly object[] | undefined) ?? [];
  const missing = subjectsOf(wanted).filter(
    (subject) => !subjectsOf(existing).some((each) => sameJson(each, subject)),
  );

  return missing.length === 0 ? {} : { subjects: [...subjectsOf(existing), ...missing] };
}
