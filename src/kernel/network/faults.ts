// Fault rules for packets between two machines: pass, drop or delay.
import type { Random } from '../host.ts';
import type { FaultRule, Packet, DeliveryDecision } from '../world.ts';

/**
 * Whether the machine is on this side of a rule. `*` means every machine that the other side
 * doesn't list.
 */
function isOnSide(side: readonly string[], otherSide: readonly string[], machine: string): boolean {
  return side.includes(machine) || (side.includes('*') && !otherSide.includes(machine));
}

function applies(rule: FaultRule, packet: Packet): boolean {
  if (rule.family !== undefined && rule.family !== packet.family) return false;

  const { from, to } = packet;
  if (isOnSide(rule.from, rule.to, from.machine) && isOnSide(rule.to, rule.from, to.machine))
    return true;
  return (
    rule.oneWay !== true &&
    isOnSide(rule.to, rule.from, from.machine) &&
    isOnSide(rule.from, rule.to, to.machine)
  );
}

/** Combines all rules: one drop is enough, and delays add up. */
export function decideVerdict(
  rules: Iterable<FaultRule>,
  packet: Packet,
  random: Random,
): DeliveryDecision {
  let delayMs = 0;
  for (const rule of rules) {
    if (!applies(rule, packet)) continue;
    if (rule.kind === 'cut') return 'drop';
    if (rule.kind === 'lossy') {
      if (random.next() < (rule.probability ?? 0.5)) return 'drop';
    } else delayMs += rule.delayMs ?? 0;
  }

  return delayMs > 0 ? { delayMs } : 'pass';
}
