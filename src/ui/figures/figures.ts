// Every figure, by the name of its close-up.
import type { CloseUpName } from '#scene/closeups/subject.ts';
import * as controlPlane from './control-plane.ts';
import type { Figure } from './figure.ts';
import * as workloads from './workloads.ts';

const all: { readonly [Name in CloseUpName]: Figure<Name> } = { ...controlPlane, ...workloads };

export const figureNames = Object.keys(all).sort() as readonly CloseUpName[];

/** @throws if there is no such figure. The message lists those that exist. */
export function figureNamed(name: string): Figure {
  if (Object.hasOwn(all, name)) return all[name as CloseUpName] as Figure;
  throw new Error(`There is no figure "${name}". There are: ${figureNames.join(', ')}.`);
}
