// The state of one CEL evaluation, and the cost budget that stops it.
import type { CelValue } from './values.ts';

/** The remaining cost, shared between related evaluations. */
export interface Budget {
  left: number;
}

export interface Frame {
  readonly names: (name: string) => CelValue | undefined;
  readonly locals: CelValue[];
  readonly budget: Budget;
}

/** Thrown when the budget is spent. No operator catches it. */
export class CostExceeded extends Error {
  constructor() {
    super('operation cancelled: actual cost limit exceeded');
    this.name = 'CostExceeded';
  }
}

export type Step = (frame: Frame) => CelValue;

export function spend(frame: Frame, cost: number): void {
  frame.budget.left -= cost;
  if (frame.budget.left < 0) throw new CostExceeded();
}
