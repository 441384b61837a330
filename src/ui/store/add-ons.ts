// Installs an add-on that a problem offers, by applying its manifest on the laptop as a person
// would.
import type { AddOn } from '#api/add-ons/add-ons.ts';
import { definedFields } from '#api/meta/defined-fields.ts';
import { takeOffer } from './actions.ts';
import type { Page } from './page.ts';

/** Applies the add-on and tells its story. Its manifest loads on first use. */
export async function installAddOn(page: Page, name: AddOn): Promise<void> {
  const { manifest, kinds } = (await import('#api/add-ons/add-ons.ts')).addOns[name];
  const file = { name: `${name}.yaml`, text: manifest };
  const line = `${kinds === undefined ? '' : 'kubectl apply -f - && sleep 2 && '}kubectl apply -f ${file.name}`;
  await takeOffer(page, {
    command: { do: 'run', machine: 'laptop', line, file, ...definedFields({ stdin: kinds }) },
  });
}
