// Reads the two sides of a network fault. Other layers ask these functions, or the facts.
import type { FaultRule } from '#kernel/world.ts';

/** `*` matches every machine not listed on the other side. */
const isOnSide = (
  side: readonly string[],
  otherSide: readonly string[],
  machine: string,
): boolean => side.includes(machine) || (side.includes('*') && !otherSide.includes(machine));

/**
 * Whether the rule applies to the link between machines `a` and `b`. Its `family` and `oneWay` are
 * ignored.
 */
export function affectsLink({ from, to }: FaultRule, a: string, b: string): boolean {
  const crosses = (one: string, other: string) =>
    isOnSide(from, to, one) && isOnSide(to, from, other);

  return crosses(a, b) || crosses(b, a);
}

/** Whether it cuts that link. */
export const separates = (rule: FaultRule, a: string, b: string): boolean =>
  rule.kind === 'cut' && affectsLink(rule, a, b);

/** Whether the rule blocks Raft messages between the members on machines `a` and `b`. */
export const cutsRaft = (rule: FaultRule, a: string, b: string): boolean =>
  a !== b && (rule.family ?? 'raft') === 'raft' && separates(rule, a, b);

/**
 * Whether the rule splits the cluster in two. Cutting the link between just two machines does not,
 * since both can still reach all the others.
 */
export function isolates({ kind, from, to }: FaultRule): boolean {
  return kind === 'cut' && (from.length + to.length > 2 || from.includes('*') || to.includes('*'));
}

/** The machines that a rule names. */
export const machinesOf = ({ from, to }: FaultRule): readonly string[] =>
  [...from, ...to].filter((name) => name !== '*');

const sizeOf = (side: readonly string[]): number => (side.includes('*') ? Infinity : side.length);

/** The rule's two sides, the smaller one first. */
export function sidesOf({ from, to }: FaultRule): readonly [readonly string[], readonly string[]] {
  return sizeOf(from) <= sizeOf(to) ? [from, to] : [to, from];
}

/** Whether the machine's side is no larger than the other. That holds for both ends of one link. */
export function isOnSmallerSide(rule: FaultRule, machine: string): boolean {
  const [small, large] = sidesOf(rule);
  return small.includes(machine) || (sizeOf(small) === sizeOf(large) && large.includes(machine));
}

/**
 * The machines that the rule cuts off: its smaller side, if no traffic passes between that and any
 * other of the cluster's `nodes`.
 */
export function cutOffBy(rule: FaultRule, nodes: readonly string[]): readonly string[] {
  const [small, large] = sidesOf(rule);
  const isTotal =
    large.includes('*') || nodes.every((node) => small.includes(node) || large.includes(node));

  return isolates(rule) && rule.family === undefined && isTotal ? small : [];
}
