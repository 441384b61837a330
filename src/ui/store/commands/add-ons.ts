// Installs the add-ons that the user's objects need, by applying their manifests on the laptop as a
// user would.
import { markAutomatic } from '#actions/automatic-line.ts';
import type { AddOn } from '#api/add-ons/add-ons.ts';
import { definedFields } from '#api/meta/defined-fields.ts';
import { takeOffer } from './actions.ts';
import type { Page } from '../page.ts';
import type { EventId } from '../types.ts';

const fileName = 'add-ons.yaml';

/** The manifests load on first use. `kinds` are the CRDs that must be applied first. */
async function manifestsOf(names: readonly AddOn[]) {
  const { addOns } = await import('#api/add-ons/add-ons.ts');
  const text = names.map((name) => addOns[name].manifest).join('---\n');
  const kinds = names.flatMap((name) => addOns[name].kinds ?? []).join('---\n');
  return { file: { name: fileName, text }, kinds: kinds === '' ? undefined : kinds };
}

/** One command that applies the add-ons. */
async function commandFor(names: readonly AddOn[]) {
  const { file, kinds } = await manifestsOf(names);
  const line = `${kinds === undefined ? '' : 'kubectl apply -f - && sleep 2 && '}kubectl apply -f ${fileName}`;
  return { do: 'run', machine: 'laptop', line, file, ...definedFields({ stdin: kinds }) } as const;
}

/** Applies the add-ons that the user has asked for. Their story is only offered. */
export async function installAddOns(page: Page, names: readonly AddOn[]): Promise<void> {
  await takeOffer(page, { command: await commandFor(names) }, false);
}

/**
 * Installs the common add-ons that the applied objects need and this cluster lacks. It does nothing
 * in a lesson, and after the user has undone it once. Returns whether it installed any.
 */
export async function addUsualAddOns(page: Page, apply: EventId): Promise<boolean> {
  if (page.lesson.state.phase !== 'list' || page.apps.state.refusesAddOns) return false;

  const missing = (await page.session.query({ query: 'missing-add-ons' })) ?? [];
  if (missing.length === 0) return false;
  page.apps.noteAdded([...new Set([...page.apps.state.addedByApply, ...missing])], apply);

  const command = await commandFor(missing);
  await takeOffer(page, { command: { ...command, line: markAutomatic(command.line) } }, false);
  return true;
}

/** Deletes the add-ons that Apply has added. */
export async function removeAddOns(page: Page): Promise<void> {
  const { file } = await manifestsOf(page.apps.state.addedByApply);
  page.apps.refuseAddOns();

  const line = `kubectl delete -f ${fileName} --ignore-not-found --wait=false`;
  await takeOffer(page, { command: { do: 'run', machine: 'laptop', line, file } }, false);
}
