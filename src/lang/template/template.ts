// Go's text/template, for `kubectl -o go-template` and Helm: an executable set of named templates.
import { isOverflow } from '#lib/stack-overflow.ts';
import { notSimulated } from '#lib/not-simulated.ts';
import { show } from './format.ts';
import { builtins } from './functions.ts';
import {
  parse,
  type Block,
  type Command,
  type Node,
  type Operand,
  type Pipeline,
  type Span,
  type Tree,
} from './parse.ts';
import {
  CallError,
  goType,
  isDict,
  isList,
  isNil,
  isTrue,
  methodOf,
  sortedEntries,
  Struct,
} from './values.ts';
import type { Func, Funcs, Parameter, Value } from './values.ts';

/** An error during template execution. If a function failed, `cause` is its error. */
export class ExecError extends Error {
  /** `name:line:column` */
  readonly place: string;
  /** `executing "name" at <.a.b>` */
  readonly doing: string;
  readonly problem: string;

  constructor({ name, source }: Tree, span: Span, problem: string, cause?: Error) {
    const lines = source.text.slice(0, span.offset).split('\n');
    const place = `${source.name}:${lines.length}:${lines.at(-1)?.length}`;
    const doing = `executing "${name}" at <${span.text}>`;
    super(
      `template: ${place}: ${doing}: ${problem}${cause === undefined ? '' : `: ${cause.message}`}`,
      { cause },
    );
    this.place = place;
    this.doing = doing;
    this.problem = problem;
  }
}

/** Go's `missingkey` option: whether a missing map key yields no value, nil, or an error. */
export type MissingKey = 'default' | 'zero' | 'error';

/** A template runs in one step of the world, so these limits keep it from hanging the page. */
export const templateLimits = {
  steps: 1_000_000,
  depth: 100,
  length: 10_000_000,
  parts: 1_000_000,
};

/** These never look inside the items of a list or map, so their arguments may have any size. */
const shallowFunctions = new Set(
  `and append coalesce concat default dict dig empty eq first get hasKey include index keys kindIs
  kindOf last len list ne not omit or pick pluck prepend required set ternary tpl typeIs typeOf unset`.split(
    /\s+/,
  ),
);

/**
 * Counts a value and everything nested in it, stopping past the limit. A list that contains another
 * twice counts it twice, as printing would: forty such levels produce a value that is small in
 * memory but too large to print.
 */
function countParts(value: Value): number {
  const open = [value];
  let count = 1;
  while (open.length > 0 && count <= templateLimits.parts) {
    const next = open.pop();
    const container = next instanceof Struct ? next.fields : next;
    if (!isList(container) && !isDict(container)) continue;
    for (const item of container.values()) {
      count++;
      open.push(item);
    }
  }

  return count;
}

export class Templates {
  readonly functions: ReadonlyMap<string, Func>;
  readonly missingKey: MissingKey;
  steps = 0;
  private trees = new Map<string, Tree>();
  private depth = 0;

  constructor(functions: Funcs, missingKey: MissingKey) {
    this.functions = new Map(Object.entries({ ...builtins, ...functions }));
    this.missingKey = missingKey;
  }

  /** A later definition replaces an earlier one, unless it is blank. Throws ParseError. */
  add(name: string, text: string): void {
    for (const tree of parse(
      { name, text },
      (word) => word === 'and' || word === 'or' || this.functions.has(word),
    )) {
      const isBlank = tree.nodes.every((node) => node.type === 'text' && node.text.trim() === '');
      if (!isBlank || tree.name === name || !this.trees.has(tree.name))
        this.trees.set(tree.name, tree);
    }
  }

  has(name: string): boolean {
    return this.trees.has(name);
  }

  /** Throws ExecError, or CallError if the template cannot start. */
  execute(name: string, data: Value): string {
    const tree = this.trees.get(name);
    if (tree === undefined) throw new CallError(`template "${name}" not defined`);
    if (this.depth >= templateLimits.depth)
      throw new CallError(`exceeded maximum template depth (${templateLimits.depth})`);
    this.depth++;
    try {
      return new Execution(this, tree, data).run();
    } finally {
      this.depth--;
    }
  }

  /**
   * Executes a string that may use this set's templates. Any templates that it defines are
   * discarded afterward.
   */
  executeText(name: string, text: string, data: Value): string {
    const { trees } = this;
    if (/define|block/.test(text)) this.trees = new Map(trees);
    try {
      this.add(name, text);
      return this.execute(name, data);
    } finally {
      this.trees = trees;
    }
  }
}

const parameterTypes = {
  string: { name: 'string', literal: 'string', fits: (value: Value) => typeof value === 'string' },
  int: { name: 'int', literal: 'integer', fits: (value: Value) => typeof value === 'bigint' },
  bool: { name: 'bool', literal: 'bool', fits: (value: Value) => typeof value === 'boolean' },
  map: { name: 'map[string]interface {}', literal: 'map', fits: isDict },
};

/** The result of the previous command in a pipeline, if there is one. */
type Piped = readonly [] | readonly [Value];

/** One execution of one template. */
class Execution {
  private readonly templates: Templates;
  private readonly tree: Tree;
  private readonly data: Value;
  /** A stack: the innermost variable is last. */
  private readonly variables: { readonly name: string; value: Value }[];
  private output = '';

  constructor(templates: Templates, tree: Tree, data: Value) {
    this.templates = templates;
    this.tree = tree;
    this.data = data ?? undefined;
    this.variables = [{ name: '$', value: this.data }];
  }

  run(): string {
    this.walk(this.tree.nodes, this.data);
    return this.output;
  }

  private fail(span: Span, problem: string, cause?: Error): never {
    throw new ExecError(this.tree, span, problem, cause);
  }

  private spend(span: Span, steps = 1): void {
    this.templates.steps += steps;
    if (this.templates.steps > templateLimits.steps || this.output.length > templateLimits.length)
      this.fail(span, notSimulated('a template that does this much work'));
  }

  private walk(nodes: readonly Node[], dot: Value): 'break' | 'continue' | undefined {
    for (const node of nodes) {
      if (node.type === 'text') this.output += node.text;
      else if (node.type === 'action') {
        const value = this.evaluate(node.pipeline, dot);
        if (node.pipeline.variables.length === 0)
          this.output +=
            value === undefined
              ? '<no value>'
              : this.bounded(node.pipeline.commands[0] as Command, [value], () => show(value));
      } else if (node.type === 'template')
        this.output += this.invoke(
          node.name,
          node.pipeline && this.evaluate(node.pipeline, dot),
          node.span,
        );
      else if ('body' in node) {
        const known = this.variables.length;
        const leaving = node.type === 'range' ? this.range(node, dot) : this.branch(node, dot);
        this.variables.length = known;
        if (leaving !== undefined) return leaving;
      } else return node.type;
    }

    return undefined;
  }

  private invoke(name: string, data: Value, span: Span): string {
    this.spend(span);
    try {
      return this.templates.execute(name, data);
    } catch (error) {
      if (error instanceof CallError) this.fail(span, error.message);
      throw error;
    }
  }

  private branch(node: Block, dot: Value): 'break' | 'continue' | undefined {
    const value = this.evaluate(node.pipeline, dot);
    return isTrue(value)
      ? this.walk(node.body, node.type === 'with' ? value : dot)
      : this.walk(node.otherwise, dot);
  }

  private range(
    { pipeline, body, otherwise }: Block,
    dot: Value,
  ): 'break' | 'continue' | undefined {
    const span = (pipeline.commands.at(-1) as Command).head;
    const entries = this.entriesOf(this.evaluate(pipeline, dot), span);
    if (entries.length === 0) return this.walk(otherwise, dot);

    const known = this.variables.length;
    for (const entry of entries) {
      this.spend(span);
      pipeline.variables.forEach(
        (name, at) => (this.variable(name).value = entry[at + 2 - pipeline.variables.length]),
      );

      const leaving = this.walk(body, entry[1]);
      this.variables.length = known;
      if (leaving === 'break') break;
    }

    return undefined;
  }

  private entriesOf(value: Value, span: Span): readonly (readonly [key: Value, item: Value])[] {
    if (isNil(value)) return [];
    if (isList(value)) return value.map((item, index) => [BigInt(index), item]);
    if (isDict(value)) return sortedEntries(value);
    if (typeof value !== 'bigint')
      this.fail(span, `range can't iterate over ${this.bounded(span, [value], () => show(value))}`);
    this.spend(span, Math.max(0, Number(value)));
    return Array.from({ length: Number(value) }, (_, index) => [BigInt(index), BigInt(index)]);
  }

  private variable(name: string): { value: Value } {
    // The parser also accepts a variable from one branch in the other branch, where it has no
    // value.
    return this.variables.findLast((each) => each.name === name) ?? { value: undefined };
  }

  private evaluate({ commands, variables, assigns }: Pipeline, dot: Value): Value {
    let piped: Piped = [];
    for (const command of commands)
      piped = [this.operand(command.head, dot, command, piped) ?? undefined];
    const [value] = piped;
    for (const name of variables) {
      if (assigns) this.variable(name).value = value;
      else this.variables.push({ name, value });
    }

    return value;
  }

  /** If the operand is the head of `command`, it gets that command's arguments and `piped`. */
  private operand(operand: Operand, dot: Value, command?: Command, piped: Piped = []): Value {
    this.spend(operand);

    const alone: Command = { head: operand, args: [], text: operand.text, offset: operand.offset };
    const { fields } = operand;
    if (operand.type === 'function' && fields.length === 0)
      return this.callFunction(operand.name, command ?? alone, dot, piped);

    const hasArguments = (command?.args.length ?? 0) + piped.length > 0;
    if (hasArguments && fields.length === 0)
      this.fail(operand, `can't give argument to non-function ${operand.text}`);

    let value = this.term(operand, dot, alone);
    for (const [at, name] of fields.entries()) {
      const isLast = at === fields.length - 1;
      const method = methodOf(value, name);
      if (method !== undefined)
        value = this.call(
          name,
          method,
          isLast ? (command ?? alone) : alone,
          dot,
          isLast ? piped : [],
        );
      else if (isLast && hasArguments && isDict(value))
        this.fail(operand, `${name} is not a method but has arguments`);
      else value = this.field(value, name, operand, at > 0);
    }

    return value;
  }

  private term(operand: Operand, dot: Value, alone: Command): Value {
    switch (operand.type) {
      case 'dot':
        return dot;
      case 'literal':
        return operand.value;
      case 'variable':
        return this.variable(operand.name).value;
      case 'function':
        return this.callFunction(operand.name, alone, dot, []);
      case 'pipeline':
        return this.evaluate(operand.pipeline, dot);
    }
  }

  /** `isMember` means that the owner came from a map, so its static type in Go is an interface. */
  private field(owner: Value, name: string, span: Span, isMember: boolean): Value {
    const { missingKey } = this.templates;
    if (owner === undefined)
      return missingKey === 'error'
        ? this.fail(span, `nil data; no entry for key "${name}"`)
        : undefined;
    if (owner === null) this.fail(span, `nil pointer evaluating interface {}.${name}`);
    if (owner instanceof Struct && owner.fields.has(name)) return owner.fields.get(name);
    if (!isDict(owner))
      this.fail(
        span,
        `can't evaluate field ${name} in type ${isMember ? 'interface {}' : goType(owner)}`,
      );
    if (owner.has(name) || missingKey === 'zero') return owner.get(name) ?? null;
    return missingKey === 'error'
      ? this.fail(span, `map has no entry for key "${name}"`)
      : undefined;
  }

  private callFunction(name: string, command: Command, dot: Value, piped: Piped): Value {
    const found = this.templates.functions.get(name);
    if (found !== undefined) return this.call(name, found, command, dot, piped);
    // `and` and `or` short-circuit at the first argument that determines the result.
    if (command.args.length + piped.length === 0)
      this.fail(command.head, `wrong number of args for ${name}: want at least 1 got 0`);

    let value: Value;
    for (const arg of command.args) {
      value = this.operand(arg, dot);
      if (isTrue(value) === (name === 'or')) return value;
    }

    return piped.length > 0 ? piped[0] : value;
  }

  private call(
    name: string,
    { parameters, rest, call }: Func,
    command: Command,
    dot: Value,
    piped: Piped,
  ): Value {
    const count = command.args.length + piped.length;
    if (count < parameters.length || (count > parameters.length && rest === undefined))
      this.fail(
        command.head,
        `wrong number of args for ${name}: want ${rest ? 'at least ' : ''}${parameters.length} got ${count}`,
      );

    const typeAt = (at: number): Parameter => parameters[at] ?? rest ?? 'any';
    const args = command.args.map((arg, at) =>
      this.checked(this.operand(arg, dot), typeAt(at), arg),
    );
    if (piped.length > 0)
      args.push(
        this.checked(piped[0], typeAt(count - 1), command.args.at(-1) ?? command.head, true),
      );
    try {
      const result = this.bounded(command, shallowFunctions.has(name) ? [] : args, () =>
        call(args),
      );
      if (typeof result === 'string' || isList(result))
        this.spend(command, result.length >> (isList(result) ? 4 : 10));
      return result;
    } catch (error) {
      if (error instanceof CallError || error instanceof ExecError)
        this.fail(command, `error calling ${name}`, error);
      throw error;
    }
  }

  /** `walked` are the values that `work` may traverse completely. */
  private bounded<T>(span: Span, walked: readonly Value[], work: () => T): T {
    for (const value of walked) {
      if (typeof value !== 'object') continue;

      const parts = countParts(value);
      if (parts > templateLimits.parts) this.fail(span, notSimulated('a value of this size'));
      this.spend(span, parts >> 6);
    }

    try {
      const result = work();
      if (typeof result !== 'string' || result.length <= templateLimits.length) return result;
    } catch (error) {
      // JavaScript throws this for a string that is too long, and for a map that contains itself.
      if (!isOverflow(error)) throw error;
    }

    return this.fail(span, notSimulated('a value of this size'));
  }

  private checked(value: Value, parameter: Parameter, operand: Operand, isPiped = false): Value {
    if (parameter === 'any') return value;

    const { name, literal, fits } = parameterTypes[parameter];
    if (fits(value)) return value;
    if (value === undefined)
      return parameter === 'map'
        ? new Map()
        : this.fail(operand, `invalid value; expected ${name}`);
    if (operand.type === 'literal' && !isPiped)
      this.fail(operand, `expected ${literal}; found ${operand.text}`);
    return this.fail(
      operand,
      `wrong type for value; expected ${name}; got ${value === null ? 'interface {}' : goType(value)}`,
    );
  }
}
