// CEL's cost limits (k8s.io/apiserver/pkg/apis/cel).

/** The limit for one evaluation of one expression. */
export const perCallLimit = 1_000_000;
/** The total budget for all rules in one request. */
export const runtimeCostBudget = 10_000_000;
/** The total budget for the match conditions of one webhook or policy. */
export const conditionsCostBudget = 2_500_000;
/** The error for an exhausted budget. */
export const outOfBudget =
  'validation failed due to running out of cost budget, no further validation rules will be run';
