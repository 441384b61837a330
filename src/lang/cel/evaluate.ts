// Compiles a checked expression to closures. Evaluation counts its cost and stops when the budget
// is exceeded.
import { type Frame, type Step, spend } from './budget.ts';
import { qualifiedName, type Expression } from './expression.ts';
import type { FunctionTable } from './function.ts';
import type { Scope } from './check.ts';
import { selectField, indexed, orElse, logic, operators } from './operators.ts';
import {
  callCost,
  foldCost,
  isAccess,
  isCheaperBranch,
  isConstant,
  isConstantSet,
} from './runtime-cost.ts';
import * as types from './types.ts';
import {
  BuiltMap,
  CelError,
  CelList,
  isMap,
  noSuchOverload,
  none,
  Optional,
  TypeValue,
  type CelValue,
} from './values.ts';

/** `names` are the variables that it reads. */
export function makeStep(
  expression: Expression,
  scope: Scope,
): { readonly step: Step; readonly names: ReadonlySet<string> } {
  const maker = new StepCompiler(scope);
  return { step: maker.make(expression), names: maker.names };
}

class StepCompiler {
  readonly names = new Set<string>();
  private readonly scope: Scope;
  private readonly functions: FunctionTable;
  private readonly locals: string[] = [];

  constructor(scope: Scope) {
    this.scope = scope;
    this.functions = scope.functions;
  }

  make(expression: Expression): Step {
    if (
      (expression.kind === 'list' || expression.kind === 'map' || expression.kind === 'call') &&
      isConstant(expression)
    )
      return once(this.plan(expression));
    return this.plan(expression);
  }

  private plan(expression: Expression): Step {
    switch (expression.kind) {
      case 'literal': {
        const { value } = expression;
        return () => value;
      }
      case 'name':
        return this.name(expression.name) ?? fail(`no such attribute(s): ${expression.name}`);
      case 'select':
        return this.select(expression);
      case 'call':
        return this.call(expression);
      case 'list': {
        const items = expression.items.map(({ value, optional }) => ({
          step: this.make(value),
          optional,
        }));

        return (frame) => {
          spend(frame, 10);

          const out: CelValue[] = [];
          for (const { step, optional } of items) {
            const value = step(frame);
            if (!optional) out.push(value);
            else if (value instanceof Optional && value.value !== undefined) out.push(value.value);
          }

          return new CelList(out);
        };
      }
      case 'map': {
        const entries = expression.entries.map(({ key, value, optional }) => ({
          key: this.make(key),
          value: this.make(value),
          optional,
        }));

        return (frame) => {
          spend(frame, 30);

          const out = new BuiltMap();
          for (const entry of entries) {
            const key = entry.key(frame);
            if (out.get(key) !== undefined) throw new CelError(`Failed with repeated key`);
            put(out, key, entry.value(frame), entry.optional);
          }

          return out;
        };
      }
      case 'object': {
        const type = this.scope.objects(expression.name);
        const fields = expression.fields.map(({ name, value, optional }) => ({
          name,
          step: this.make(value),
          optional,
        }));

        return (frame) => {
          spend(frame, 40);

          const out = new BuiltMap(type);
          for (const { name, step, optional } of fields) put(out, name, step(frame), optional);
          return out;
        };
      }
      case 'macro':
        return this.macro(expression);
    }
  }

  private name(name: string): Step | undefined {
    const local = this.locals.lastIndexOf(name);
    if (local >= 0)
      return (frame) => {
        spend(frame, 1);
        return frame.locals[local] as CelValue;
      };

    if (this.scope.variables.has(name)) {
      this.names.add(name);
      return (frame) => {
        spend(frame, 1);

        const value = frame.names(name);
        if (value === undefined) throw new CelError(`no such attribute(s): ${name}`);
        return value;
      };
    }

    const type = types.namedTypes.get(name) ?? this.scope.objects(name);
    return type === undefined ? undefined : () => new TypeValue(type);
  }

  private select(expression: Expression & { kind: 'select' }): Step {
    const whole = qualifiedName(expression);
    if (whole !== undefined && !this.locals.includes(whole.split('.')[0] as string)) {
      const named = this.name(whole);
      if (named !== undefined) return named;
    }

    const of = this.make(expression.of);
    const { field, test, optional } = expression;
    // An optional access that finds nothing costs nothing.
    const own = isAccess(expression.of) ? 0 : 1;
    if (test)
      return (frame) => {
        const value = of(frame);
        spend(frame, own);
        if (value instanceof Optional)
          return (
            value.value !== undefined && isMap(value.value) && value.value.get(field) !== undefined
          );
        if (!isMap(value)) throw noSuchOverload();
        return value.get(field) !== undefined;
      };

    return (frame) => {
      const value = of(frame);
      if (!optional) spend(frame, own + 1);

      const found = selectField(value, field, optional);
      if (optional) spend(frame, own + (found === none ? 0 : 1));
      return found;
    };
  }

  private call(expression: Expression & { kind: 'call' }): Step {
    const { name, target, args } = expression;
    switch (name) {
      case '_&&_':
      case '_||_':
        return logic(
          name === '_||_',
          this.make(args[0] as Expression),
          this.make(args[1] as Expression),
        );
      case '_?_:_': {
        const [condition, yes, no] = [
          this.make(args[0] as Expression),
          this.branch(args[1] as Expression),
          this.branch(args[2] as Expression),
        ];

        return (frame) => {
          const value = condition(frame);
          if (typeof value !== 'boolean') throw noSuchOverload();
          return value ? yes(frame) : no(frame);
        };
      }
      case '_[_]':
      case '_[?_]': {
        const [of, index] = [this.make(args[0] as Expression), this.branch(args[1] as Expression)];
        const optional = name === '_[?_]';
        const own = isAccess(args[0] as Expression) ? 0 : 1;
        return (frame) => {
          const value = of(frame);
          const at = index(frame);
          if (!optional) spend(frame, own + 1);

          const found = indexed(value, at, optional);
          if (optional) spend(frame, own + (found === none ? 0 : 1));
          return found;
        };
      }
      default:
    }

    const fixed = args.length === 2 ? operators[name] : undefined;
    if (fixed !== undefined && target === undefined) {
      const [left, right] = args.map((each) => this.make(each)) as [Step, Step];
      const within = args[1] as Expression;
      const isFree = name === '@in' && isConstantSet(within);
      if (isFree && within.kind === 'list' && within.items.length === 0) return () => false;
      return (frame) => {
        const a = left(frame);
        const b = right(frame);
        if (!isFree) spend(frame, callCost(name, false, [a, b]));
        return fixed(a, b);
      };
    }

    if (target === undefined) return this.invoke(name, false, args);

    const whole = qualifiedName(target);
    if (
      whole !== undefined &&
      this.functions.has(`${whole}.${name}`) &&
      !this.locals.includes(whole) &&
      !this.scope.variables.has(whole)
    )
      return this.invoke(`${whole}.${name}`, false, args);
    if ((name === 'orValue' || name === 'or') && args.length === 1)
      return orElse(this.make(target), this.make(args[0] as Expression), name === 'orValue');
    return this.invoke(name, true, [target, ...args]);
  }

  private invoke(name: string, isMember: boolean, args: readonly Expression[]): Step {
    const steps = args.map((each) => this.make(each));
    const { functions } = this;
    return (frame) => {
      const values = steps.map((step) => step(frame));
      const overload = functions.find(name, isMember, values);
      if (overload === undefined) throw noSuchOverload();
      spend(frame, callCost(name, isMember, values));
      return overload.call(...values);
    };
  }

  /** As a conditional's branch or as an index, an access costs one less. */
  private branch(expression: Expression): Step {
    const step = this.make(expression);
    if (!isCheaperBranch(expression)) return step;
    return (frame) => {
      const value = step(frame);
      frame.budget.left += 1;
      return value;
    };
  }

  private macro(expression: Expression & { kind: 'macro' }): Step {
    const { name, variables, steps } = expression;
    const range = this.make(expression.range);
    const depth = this.locals.length;
    this.locals.push(...variables);

    const inner = steps.map((each) => this.make(each));
    this.locals.length = depth;

    const last = inner.at(-1) as Step;
    const condition =
      inner.length === 2 || ['all', 'exists', 'exists_one', 'filter'].includes(name)
        ? inner[0]
        : undefined;

    const set = (frame: Frame, values: readonly CelValue[]): void => {
      for (let i = 0; i < variables.length; i++) frame.locals[depth + i] = values[i] as CelValue;
    };

    if (name === 'bind')
      return (frame) => {
        set(frame, [range(frame)]);
        return last(frame);
      };

    const hasName = expression.range.kind === 'name';
    if (name === 'optMap' || name === 'optFlatMap')
      return (frame) => {
        const value = range(frame);
        if (!(value instanceof Optional)) throw noSuchOverload();
        // This expands to `x.hasValue() ? optional.of(... x.value() ...) : optional.none()`, with
        // an extra binding if x is not a name.
        spend(frame, hasName ? 1 : 2);

        const costIfPresent = name === 'optMap' ? 3 : 2;
        spend(frame, value.value === undefined ? 1 : costIfPresent);
        if (value.value === undefined) return none;
        set(frame, [value.value]);

        const result = last(frame);
        return name === 'optMap' ? new Optional(result) : result;
      };

    const pairs = variables.length === 2;
    const { before, early, end } = foldCost(name);
    const walk = (frame: Frame, visit: (key: CelValue, value: CelValue) => boolean): CelValue => {
      const value = range(frame);
      if (value instanceof CelList) {
        for (let i = 0; i < value.items.length; i++) {
          const item = value.items[i] as CelValue;
          spend(frame, before);
          set(frame, pairs ? [BigInt(i), item] : [item]);
          if (!visit(pairs ? BigInt(i) : item, item)) continue;
          if (i + 1 < value.items.length) spend(frame, early);
          break;
        }
      } else if (value !== null && isMap(value)) {
        const keys = value.keys();
        for (const [i, key] of keys.entries()) {
          spend(frame, before);

          const item = value.get(key) as CelValue;
          set(frame, pairs ? [key, item] : [key]);
          if (!visit(key, item)) continue;
          if (i + 1 < keys.length) spend(frame, early);
          break;
        }
      } else throw noSuchOverload();
      spend(frame, end);
      return value;
    };

    return fold(name, walk, condition, last);
  }
}

function put(out: BuiltMap, key: CelValue, value: CelValue, optional: boolean): void {
  if (!optional) out.put(key, value);
  else if (value instanceof Optional && value.value !== undefined) out.put(key, value.value);
}

function fold(
  name: string,
  walk: (frame: Frame, visit: (key: CelValue, value: CelValue) => boolean) => CelValue,
  condition: Step | undefined,
  last: Step,
): Step {
  const { yes } = foldCost(name);
  const test = (frame: Frame): boolean => {
    const value = condition === undefined ? true : condition(frame);
    if (typeof value !== 'boolean') throw noSuchOverload();
    if (value) spend(frame, yes);
    return value;
  };

  switch (name) {
    case 'all':
    case 'exists': {
      const decides = name === 'exists';
      return (frame) => {
        // An error is raised only if no element determines the result.
        let problem: CelError | undefined;
        let decided = false;
        walk(frame, () => {
          try {
            decided = test(frame) === decides;
          } catch (error) {
            if (!(error instanceof CelError)) throw error;
            problem ??= error;
          }

          return decided;
        });
        if (decided) return decides;
        if (problem !== undefined) throw problem;
        return !decides;
      };
    }
    case 'exists_one':
      return (frame) => {
        let count = 0;
        walk(frame, () => {
          if (test(frame)) count++;
          return false;
        });

        return count === 1;
      };
    case 'filter':
      return (frame) => {
        const out: CelValue[] = [];
        walk(frame, (key) => {
          if (test(frame)) out.push(key);
          return false;
        });

        return new CelList(out);
      };
    case 'map':
    case 'transformList':
      return (frame) => {
        const out: CelValue[] = [];
        walk(frame, () => {
          if (test(frame)) out.push(last(frame));
          return false;
        });

        return new CelList(out);
      };
    default:
      return (frame) => {
        const out = new BuiltMap();
        walk(frame, (key) => {
          if (!test(frame)) return false;

          const value = last(frame);
          if (name === 'transformMap') out.put(key, value);
          else if (isMap(value)) {
            for (const each of value.keys()) {
              if (out.get(each) !== undefined)
                throw new CelError(`insert failed: key ${String(each)} already exists`);
              out.put(each, value.get(each) as CelValue);
            }
          } else throw noSuchOverload();
          return false;
        });

        return out;
      };
  }
}

/** A constant is evaluated once and costs nothing. */
function once(step: Step): Step {
  let made: CelValue | undefined;
  return (frame) => (made ??= step({ ...frame, budget: { left: Infinity } }));
}

const fail =
  (message: string): Step =>
  () => {
    throw new CelError(message);
  };
