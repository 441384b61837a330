// Validates, applies, undoes and describes any action by dispatching to its kind.
import type * as v from 'valibot';
import type { World } from '#kernel/world.ts';
import type { Refusal } from './refusal.ts';
import type { ActionKind, FaultChange, Mark, MenuEntry, MenuTarget } from './action-kind.ts';
import { requireMachine } from './checks.ts';
import * as kinds from './kinds.ts';

/**
 * An action that a user or a fault schedule applies to a world. It is plain data, so a run can
 * record and replay it.
 */
export type Action = Readonly<v.InferOutput<(typeof kinds)[keyof typeof kinds]['schema']>>;

type AnyKind = ActionKind<v.GenericSchema<unknown, Action>>;

export const actionSchemas = Object.values(kinds).map((kind) => kind.schema);

const kindsByName = new Map<string, AnyKind>();
for (const kind of Object.values(kinds)) {
  const { entries } = 'options' in kind.schema ? kind.schema.options[0] : kind.schema;
  kindsByName.set(entries.do.literal, kind as unknown as AnyKind);
}

function kindOf(action: Action): AnyKind {
  const kind = kindsByName.get(action.do);
  if (kind === undefined) throw new Error(`unknown action "${action.do}"`);
  return kind;
}

export function isAction(command: { readonly do: string }): command is Action {
  return kindsByName.has(command.do);
}

/** Returns the reason why the action can't run now, or undefined if it can. */
export function validateAction(world: World, action: Action): Refusal | undefined {
  const missing = 'machine' in action ? requireMachine(world, action.machine) : undefined;
  return missing ?? kindOf(action).validate?.(world, action);
}

/** Does not validate: throws a plain Error if the machine or process does not exist. */
export function applyAction(world: World, action: Action): void {
  kindOf(action).apply(world, action);
}

/**
 * The actions that end these faults now. Skips faults that cannot be undone or have already ended.
 */
export function undoActions(world: World, actions: readonly Action[]): readonly Action[] {
  return actions
    .flatMap((action) => kindOf(action).undo?.(action) ?? [])
    .filter((undo) => validateAction(world, undo) === undefined);
}

/** Call this before `applyAction`: it may read state that the action destroys. */
export function describeAction(world: World | undefined, action: Action): Mark {
  return kindOf(action).describe(action, world);
}

/** Call this before `applyAction`, too. */
export function faultsOf(world: World, action: Action): readonly FaultChange[] {
  return kindOf(action).faults?.(action, world) ?? [];
}

export function menuEntries(target: MenuTarget): readonly MenuEntry<Action>[] {
  return [...kindsByName.values()].flatMap((kind) => kind.menu?.(target) ?? []);
}
