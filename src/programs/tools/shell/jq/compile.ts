// Compiles a jq filter to a function. Not supported: def, foreach, label, destructuring, modules
// and reading further inputs.
import { functions } from './functions.ts';
import {
  childOf,
  childrenOf,
  describe,
  descendantsOf,
  type Filter,
  isTrue,
  type Item,
  JqError,
  JqSyntaxError,
} from './values.ts';
import {
  type Json,
  member,
  metered,
  operate,
  pathsOf,
  type Scope,
  spend,
  textOf,
  valuesOf,
  withoutPaths,
  withPath,
} from './values.ts';

const tokenPattern =
  /^(?:\s|#.*)*(\.\.|\d+(?:\.\d+)?|[.$@]?[A-Za-z_]\w*|\/\/=?|[|+\-*/%=!<>]=|\S|$)/;
const literals = new Map<string, Json>(Object.entries({ true: true, false: false, null: null }));
/** Lowest precedence first. */
const levels = [
  [','],
  ['//'],
  ['=', '|=', '+=', '-=', '*=', '/=', '%=', '//='],
  ['or'],
  ['and'],
  ['==', '!=', '<', '<=', '>', '>='],
  ['+', '-'],
  ['*', '/', '%'],
];

const identity: Filter = (input) => [input];
const constant =
  (value: Json): Filter =>
  () => [{ value }];

/** Runs `next` for each result of `first`, passing that result and their shared input. */
const forEach = (
  first: Filter,
  next: (item: Item, input: Item, scope: Scope) => Iterable<Item>,
): Filter =>
  function* (input, scope) {
    for (const item of first(input, scope)) {
      spend(scope);
      yield* next(item, input, scope);
    }
  };

const pipe = (first: Filter, second: Filter): Filter =>
  forEach(first, (item, _, scope) => second(item, scope));
const combine = (
  left: Filter,
  right: Filter,
  run: (a: Json, b: Json, scope: Scope) => Json,
): Filter =>
  metered(
    forEach(right, (b, input, scope) =>
      valuesOf(left(input, scope)).map((a) => ({ value: run(a, b.value, scope) })),
    ),
  );
const choose = (test: Filter, yes: Filter, no: Filter): Filter =>
  forEach(test, ({ value }, input, scope) => (isTrue(value) ? yes : no)(input, scope));
const bind = (scope: Scope, name: string, value: Json): Scope => ({
  ...scope,
  variables: new Map(scope.variables).set(name, value),
});

const attempt = (body: Filter, handler?: Filter): Filter =>
  function* (input, scope) {
    try {
      yield* body(input, scope);
    } catch (error) {
      if (!(error instanceof JqError)) throw error;
      if (handler !== undefined) yield* handler({ value: error.message }, scope);
    }
  };

/** Replaces the value at each path; undefined removes it. */
function update(
  places: Filter,
  value: Json,
  scope: Scope,
  change: (old: Json) => Json | undefined,
): readonly Item[] {
  const removed = [];
  for (const path of pathsOf(places, value, scope)) {
    const next = change(path.reduce(member, value));
    if (next === undefined) removed.push(path);
    else value = withPath(value, path, next, scope);
  }

  return [{ value: withoutPaths(value, removed, scope) }];
}

function join(operator: string, left: Filter, right: Filter): Filter {
  const truth = choose(right, constant(true), constant(false));
  if (operator === 'or') return choose(left, constant(true), truth);
  if (operator === 'and') return choose(left, truth, constant(false));
  if (operator === ',')
    return function* (input, scope) {
      yield* left(input, scope);
      yield* right(input, scope);
    };

  if (operator === '//')
    return (input, scope) => {
      const found = [...attempt(left)(input, scope)].filter(({ value }) => isTrue(value));
      return found.length > 0 ? found : right(input, scope);
    };

  if (operator === '|=')
    return (input, scope) =>
      update(left, input.value, scope, (value) => valuesOf(right({ value }, scope))[0]);
  if (levels[2]?.includes(operator) !== true)
    return combine(left, right, (a, b, scope) => operate(operator, a, b, scope));

  const assign = (old: Json, value: Json, scope: Scope): Json => {
    if (operator === '//=') return isTrue(old) ? old : value;
    return operator === '=' ? value : operate(operator.slice(0, -1), old, value, scope);
  };

  return forEach(right, ({ value }, input, scope) =>
    update(left, input.value, scope, (old) => assign(old, value, scope)),
  );
}

/** Throws JqSyntaxError. */
export function compile(text: string): Filter {
  const compiler = new Compiler(text);
  const filter = compiler.next === '' ? identity : compiler.pipeline();
  compiler.need('');
  return filter;
}

/** A worker's stack is small. A level of nesting takes about four times as much as an operator. */
const maxDepth = 320;
const nestingCost = 4;

class Compiler {
  #rest: string;
  #depth = 0;

  constructor(text: string) {
    this.#rest = text;
  }

  get next(): string {
    return tokenPattern.exec(this.#rest)?.[1] ?? '';
  }
  #pop(): string {
    const token = this.next;
    this.#rest = this.#rest.replace(tokenPattern, '');
    return token;
  }
  #take(token: string): boolean {
    return this.next === token && this.#pop() === token;
  }
  need(token: string): void {
    if (!this.#take(token)) this.#refuse();
  }
  #refuse(): never {
    throw new JqSyntaxError(
      `syntax error, unexpected ${this.next === '' ? 'end of file' : `'${this.next}'`}`,
    );
  }
  #deepen(cost: number): void {
    this.#depth += cost;
    if (this.#depth > maxDepth)
      throw new JqSyntaxError('the filter is too deep for this simulation');
  }
  #nested(read: () => Filter): Filter {
    const depth = this.#depth;
    const filter = read();
    this.#depth = depth;
    return filter;
  }
  #until(close: string): Filter {
    const inner = this.pipeline();
    this.need(close);
    return inner;
  }
  #variable(): string {
    return /^\$\w/.test(this.next) ? this.#pop() : this.#refuse();
  }

  /** `weakest` is 1 where a comma ends the filter. */
  pipeline(weakest = 0): Filter {
    return this.#nested(() => {
      this.#deepen(nestingCost);

      const first = this.#operation(weakest);
      return this.#take('|') ? pipe(first, this.pipeline(weakest)) : first;
    });
  }

  #operation(level: number): Filter {
    const operators = levels[level];
    if (operators === undefined) return this.#binding();

    let left = this.#operation(level + 1);
    while (operators.includes(this.next)) {
      this.#deepen(1);
      left = metered(
        join(
          this.#pop(),
          left,
          this.#nested(() => this.#operation(level + 1)),
        ),
      );
    }

    return left;
  }

  #binding(): Filter {
    const term = this.#term();
    if (!this.#take('as')) return term;

    const name = this.#variable();
    this.need('|');

    const body = this.pipeline();
    return forEach(term, ({ value }, input, scope) => body(input, bind(scope, name, value)));
  }

  #term(): Filter {
    let term = /^\.\w/.test(this.next) ? identity : this.#primary();
    for (;;) {
      const step = this.#step();
      if (step === undefined && !this.#take('?')) return metered(term);
      this.#deepen(1);
      if (step === undefined) term = attempt(term);
      else {
        const isOptional = this.#take('?');
        term = forEach(term, (item, input, scope) => {
          const pick: Filter = () => step(item, input, scope);
          return (isOptional ? attempt(pick) : pick)(input, scope);
        });
      }
    }
  }

  /**
   * `.name`, `."name"`, `[key]`, `[from:to]` or `[]`. A key is computed from the input of the whole
   * term.
   */
  #step(): Parameters<typeof forEach>[1] | undefined {
    const byKey = (key: Filter) => (item: Item, input: Item, scope: Scope) =>
      valuesOf(key(input, scope)).map((each) => childOf(item, each));
    if (/^\.\w/.test(this.next)) return byKey(constant(this.#pop().slice(1)));
    if (this.#take('.') && this.next !== '[')
      return byKey(this.#take('"') ? this.#text() : this.#refuse());
    if (!this.#take('[')) return undefined;
    if (this.#take(']')) return childrenOf;

    const from = this.next === ':' ? constant(null) : this.pipeline();
    if (this.#take(']')) return byKey(from);
    this.need(':');

    const to = this.#take(']') ? constant(null) : this.#until(']');
    return byKey(combine(from, to, (start, end) => ({ start, end })));
  }

  #primary(): Filter {
    if (!/^([\w$@."([{-])/.test(this.next)) this.#refuse();
    if (/^\s*\."/.test(this.#rest)) return identity;

    const token = this.#pop();
    switch (token) {
      case '.':
        return identity;
      case '..':
        return descendantsOf;
      case '"':
        return this.#text();
      case '(':
        return this.#until(')');
      case '[': {
        const inner: Filter = this.#take(']') ? () => [] : this.#until(']');
        return (input, scope) => [{ value: valuesOf(inner(input, scope)) }];
      }
      case '{':
        return this.#object();
      case '-':
        this.#deepen(1);
        return join('-', constant(0), this.#term());
      case 'if':
        return this.#condition();
      case 'try':
        this.#deepen(1);
        return attempt(this.#term(), this.#take('catch') ? this.#term() : undefined);
      case 'reduce':
        return this.#reduction();
    }

    if (/^\d/.test(token)) return constant(Number(token));
    if (literals.has(token)) return constant(literals.get(token) ?? null);
    return token.startsWith('$') || token === 'env' || token === 'now'
      ? variableNamed(token)
      : this.#call(token);
  }

  #call(name: string): Filter {
    const args: Filter[] = [];
    if (this.#take('(')) {
      do args.push(this.pipeline());
      while (this.#take(';'));
      this.need(')');
    }

    const found = functions.get(`${name}/${args.length}`);
    if (found === undefined)
      throw new JqSyntaxError(`${name}/${args.length} is not defined in this simulation's jq`);
    return name.startsWith('@') && this.#take('"') ? this.#text(found()) : found(...args);
  }

  /** Starts after the opening quote. `format` applies to values interpolated with `\(...)`. */
  #text(format = identity): Filter {
    const [whole, body = '', end] =
      /^((?:[^"\\]|\\["\\/bfnrt]|\\u[\da-fA-F]{4})*)("|\\\()/.exec(this.#rest) ?? this.#refuse();
    this.#rest = this.#rest.slice(whole.length);

    const start = JSON.parse(
      `"${body.replace(/[^ -\uffff]/g, (letter) => JSON.stringify(letter).slice(1, -1))}"`,
    ) as string;
    if (end === '"') return constant(start);
    return combine(
      pipe(this.#until(')'), format),
      this.#text(format),
      (value, rest) => start + textOf(value) + textOf(rest),
    );
  }

  #object(): Filter {
    let object = constant({});
    while (!this.#take('}')) {
      const token = /^([\w"(]|\$\w)/.test(this.next) ? this.#pop() : this.#refuse();
      let key = constant(token.replace('$', ''));
      if (token === '"') key = this.#text();
      else if (token === '(') key = this.#until(')');

      const short = token.startsWith('$') ? variableNamed(token) : combine(identity, key, member);
      const entry = combine(this.#take(':') ? this.pipeline(1) : short, key, (value, name) => {
        if (typeof name !== 'string')
          throw new JqError(`Cannot use ${describe(name)} as object key`);
        return { [name]: value };
      });
      object = combine(entry, object, (added, before, scope) => operate('+', before, added, scope));
      if (this.next !== '}') this.need(',');
    }

    return object;
  }

  #condition(): Filter {
    const [test, yes] = [this.#until('then'), this.pipeline()];
    if (this.#take('elif')) return choose(test, yes, this.#condition());

    const no = this.#take('else') ? this.pipeline() : identity;
    this.need('end');
    return choose(test, yes, no);
  }

  #reduction(): Filter {
    const source = this.#term();
    this.need('as');

    const name = this.#variable();
    this.need('(');

    const [start, step] = [this.#until(';'), this.#until(')')];
    return forEach(start, (first, input, scope) => {
      const add = (value: Json, each: Json): Json =>
        valuesOf(step({ value }, bind(scope, name, each))).at(-1) ?? null;

      return [{ value: valuesOf(source(input, scope)).reduce(add, first.value) }];
    });
  }
}

const variableNamed =
  (name: string): Filter =>
  (_, { variables }) => {
    const value = variables.get(name);
    if (value === undefined) throw new JqSyntaxError(`${name} is not defined`);
    return [{ value }];
  };
