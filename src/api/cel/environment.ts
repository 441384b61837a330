// CEL as the API server uses it: compile an expression against declared variables, then evaluate it
// within a cost budget.
import { isOverflow } from '#lib/stack-overflow.ts';
import { CostExceeded, type Budget, type Step } from '#lang/cel/budget.ts';
import { checkExpression, type Findings, type Scope } from '#lang/cel/check.ts';
import { greatestCost, type Extent } from '#lang/cel/estimate.ts';
import { makeStep } from '#lang/cel/evaluate.ts';
import { FunctionTable, type Library } from '#lang/cel/function.ts';
import { formatLibrary } from './library/format.ts';
import { listLibrary } from './library/lists.ts';
import { networkLibrary } from './library/network.ts';
import { quantityLibrary } from './library/quantity.ts';
import { semverLibrary } from './library/semver.ts';
import { standardLibrary } from './library/standard.ts';
import { stringLibrary } from './library/strings.ts';
import { perCallLimit, runtimeCostBudget } from '#lang/cel/limits.ts';
import { parseExpression } from '#lang/cel/parse.ts';
import { formatProblems } from '#lang/cel/problem.ts';
import { formatType, type CelType } from '#lang/cel/types.ts';
import { CelError, type CelValue } from '#lang/cel/values.ts';

export type { Budget } from '#lang/cel/budget.ts';
export { conditionsCostBudget, outOfBudget, runtimeCostBudget } from '#lang/cel/limits.ts';

export interface EnvironmentOptions {
  readonly variables: Readonly<Record<string, CelType>>;
  /** In addition to the libraries in every Kubernetes environment. */
  readonly libraries?: readonly Library[];
  /** Looks up the object types that expressions can construct. */
  readonly objects?: (name: string) => CelType | undefined;
}

export interface Program {
  readonly text: string;
  readonly type: CelType;
  readonly step: Step;
  /** The variables that it reads. */
  readonly names: ReadonlySet<string>;
}

export type Compiled =
  | { readonly program: Program; readonly error?: undefined }
  | { readonly program?: undefined; /** `ERROR: <input>:1:5: ...` */ readonly error: string };

export type Values = (name: string) => CelValue | undefined;
export type Evaluated =
  | { readonly value: CelValue; readonly error?: undefined }
  | {
      readonly value?: undefined;
      readonly error: string;
      /** It exceeded the cost limit. */ readonly exceeded: boolean;
    };

/** The libraries of every Kubernetes CEL environment, built on first use. */
let base: readonly Library[] | undefined;
let baseTable: FunctionTable | undefined;
const baseLibraries = (): readonly Library[] =>
  (base ??= [
    standardLibrary,
    stringLibrary,
    listLibrary,
    quantityLibrary,
    networkLibrary,
    semverLibrary,
    formatLibrary,
  ].map((each) => each()));

export class Environment {
  private readonly scope: Scope;

  constructor(options: EnvironmentOptions) {
    const functions =
      options.libraries === undefined
        ? (baseTable ??= new FunctionTable(baseLibraries()))
        : new FunctionTable([...baseLibraries(), ...options.libraries]);
    this.scope = {
      variables: new Map(Object.entries(options.variables)),
      functions,
      objects: options.objects ?? (() => undefined),
    };
  }

  compile(text: string): Compiled {
    const { expression, problems } = parseExpression(text);
    if (expression === undefined) return { error: formatProblems(text, problems) };

    const checked = checkExpression(expression, this.scope);
    if (checked.problems.length > 0) return { error: formatProblems(text, checked.problems) };
    return { program: { text, type: checked.type, ...makeStep(expression, this.scope) } };
  }

  /** The maximum cost of an expression for variables of this extent; 0 if it is invalid. */
  estimate(text: string, root: Extent): number {
    const { expression } = parseExpression(text);
    const findings: Findings = { types: new Map(), calls: new Map() };
    if (
      expression === undefined ||
      checkExpression(expression, this.scope, findings).problems.length > 0
    )
      return 0;
    return greatestCost(expression, findings, root);
  }

  /**
   * Like `compile`, but the expression must have one of these types (dyn always matches): `must
   * evaluate to bool`.
   */
  compileTo(text: string, ...wanted: readonly CelType[]): Compiled {
    const compiled = this.compile(text);
    if (compiled.program === undefined) return compiled;

    const { type } = compiled.program;
    if (type.kind === 'dyn' || wanted.some((each) => formatType(each) === formatType(type)))
      return compiled;

    const texts = wanted.map(formatType);
    return {
      error:
        texts.length === 1
          ? `must evaluate to ${texts[0]}`
          : `must evaluate to one of ${texts.join(', ')}`,
    };
  }
}

/**
 * Runs a program. `budget` is shared between evaluations and is exhausted below zero. One
 * evaluation may cost up to `perCallLimit`.
 */
export function evaluate(
  program: Program,
  values: Values,
  budget: Budget = { left: runtimeCostBudget },
): Evaluated {
  const call: Budget = { left: perCallLimit };
  try {
    return { value: program.step({ names: values, locals: [], budget: call }) };
  } catch (error) {
    if (error instanceof CelError) return { error: error.message, exceeded: false };
    if (error instanceof CostExceeded) return { error: error.message, exceeded: true };
    if (isOverflow(error))
      return { error: 'operation cancelled: evaluation is too deep', exceeded: true };
    throw error;
  } finally {
    budget.left -= perCallLimit - call.left;
  }
}
