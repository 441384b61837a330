// Checks linearizability: can the operations be ordered, each between its call and its return, so
// that a single register would give the same responses? Uses Wing & Gong's search with Lowe's
// memoization, as Porcupine does. Each object is checked separately.
import { ascending } from '#lib/order.ts';
import type { RegisterAnswer, RegisterCall } from '#programs/outside/checker-client/register.ts';

export interface Operation {
  readonly call: RegisterCall;
  readonly answer: RegisterAnswer;
  readonly calledMs: number;
  /** Infinity if there was no response. */
  readonly returnedMs: number;
}

type State = string | null;

/**
 * The state after the operation, or undefined if a register in this state couldn't have returned
 * that response.
 */
export function stepRegister(
  state: State,
  { call, answer }: Pick<Operation, 'call' | 'answer'>,
): State | undefined {
  const next = effect(state, call);
  if (answer === 'unknown')
    return typeof next === 'object' && next !== null && 'refused' in next ? state : (next as State);
  if (call.op === 'read') return 'value' in answer && answer.value === state ? state : undefined;
  if (typeof next === 'object' && next !== null)
    return 'refused' in answer && answer.refused === next.refused ? state : undefined;
  return 'done' in answer ? next : undefined;
}

function effect(
  state: State,
  call: RegisterCall,
): State | { readonly refused: 'exists' | 'conflict' | 'absent' } {
  switch (call.op) {
    case 'read':
      return state;
    case 'create':
      return state === null ? call.value : { refused: 'exists' };
    case 'swap':
    case 'delete':
      if (state === null) return { refused: 'absent' };
      if (state !== call.expect) return { refused: 'conflict' };
      return call.op === 'swap' ? call.value : null;
    case 'set':
      return state === null ? { refused: 'absent' } : call.value;
  }
}

interface Node {
  readonly operation: Operation;
  /** Index of the operation in the history. */
  readonly id: number;
  /** This call's matching return. Undefined if this node is itself a return. */
  match: Node | undefined;
  before: Node | undefined;
  after: Node | undefined;
}

/**
 * The search's step limit. Correct histories take hundreds of steps; incorrect ones with many lost
 * responses would exhaust memory.
 */
const maxSteps = 500_000;

/**
 * Checks the history of one register that starts in state `initial`. The result is also not `ok` if
 * the search exceeds `maxSteps`. `explored` counts the steps taken. `stored` lists values that the
 * store is known to have held; they affect only the search order.
 */
export function checkLinearizable(
  history: readonly Operation[],
  initial: State = null,
  stored: ReadonlySet<string> = new Set(),
): { readonly ok: boolean; readonly explored: number } {
  // Most operations without a response never took effect. First try without those whose value was
  // never observed, then with all.
  const met = new Set(stored);
  for (const { call, answer } of history) {
    if (typeof answer === 'object' && 'value' in answer && answer.value !== null)
      met.add(answer.value);
    if ('expect' in call) met.add(call.expect);
  }

  const likely = history.filter(
    ({ call, answer }) =>
      answer !== 'unknown' || (call.op !== 'read' && (call.op === 'delete' || met.has(call.value))),
  );
  const first = search(likely, initial);
  if (first.ok || likely.length === history.length) return first;

  const second = search(
    history.filter(({ call, answer }) => answer !== 'unknown' || call.op !== 'read'),
    initial,
  );

  return { ok: second.ok, explored: first.explored + second.explored };
}

function search(
  history: readonly Operation[],
  initial: State,
): { readonly ok: boolean; readonly explored: number } {
  const head = link(history);
  const done = new Uint32Array((history.length + 31) >> 5);
  const tried = new Set<string>();
  const stack: { readonly node: Node; readonly state: State }[] = [];
  let state = initial;
  let explored = 0;
  let mustReturn = history.filter((each) => each.returnedMs !== Infinity).length;
  let node = head.after;
  while (mustReturn > 0) {
    if (++explored > maxSteps) return { ok: false, explored };
    if (node !== undefined && node.match !== undefined) {
      const next = stepRegister(state, node.operation);
      if (next !== undefined) {
        done[node.id >> 5] = (done[node.id >> 5] as number) | (1 << (node.id & 31));

        const key = `${done.join()} ${next ?? ''}`;
        if (!tried.has(key)) {
          tried.add(key);
          stack.push({ node, state });
          state = next;
          lift(node);
          if (node.operation.returnedMs !== Infinity) mustReturn--;
          node = head.after;
          continue;
        }

        done[node.id >> 5] = (done[node.id >> 5] as number) & ~(1 << (node.id & 31));
      }

      node = node.after;
      continue;
    }

    // Reached the end, or a return whose call is not placed yet: backtrack.
    const back = stack.pop();
    if (back === undefined) return { ok: false, explored };
    state = back.state;
    done[back.node.id >> 5] = (done[back.node.id >> 5] as number) & ~(1 << (back.node.id & 31));
    unlift(back.node);
    if (back.node.operation.returnedMs !== Infinity) mustReturn++;
    node = back.node.after;
  }

  return { ok: true, explored };
}

/**
 * Builds a linked list of calls and returns in time order. Operations without a response return
 * last.
 */
function link(history: readonly Operation[]): Node {
  const marks: { readonly atMs: number; readonly isReturn: boolean; readonly node: Node }[] = [];
  history.forEach((operation, id) => {
    const back: Node = { operation, id, match: undefined, before: undefined, after: undefined };
    const call: Node = { operation, id, match: back, before: undefined, after: undefined };
    marks.push(
      { atMs: operation.calledMs, isReturn: false, node: call },
      { atMs: operation.returnedMs, isReturn: true, node: back },
    );
  });
  // On a tie, calls come first, because the operations may have overlapped.
  marks.sort(
    (a, b) =>
      ascending(a.atMs, b.atMs) || Number(a.isReturn) - Number(b.isReturn) || a.node.id - b.node.id,
  );

  const head: Node = {
    operation: history[0] as Operation,
    id: -1,
    match: undefined,
    before: undefined,
    after: undefined,
  };
  let last = head;
  for (const { node } of marks) {
    last.after = node;
    node.before = last;
    last = node;
  }

  return head;
}

function lift(call: Node): void {
  takeOut(call);
  takeOut(call.match as Node);
}

function unlift(call: Node): void {
  putBack(call.match as Node);
  putBack(call);
}

function takeOut(node: Node): void {
  (node.before as Node).after = node.after;
  if (node.after !== undefined) node.after.before = node.before;
}

function putBack(node: Node): void {
  (node.before as Node).after = node;
  if (node.after !== undefined) node.after.before = node;
}
