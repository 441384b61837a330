// Links the open file to the picture: its unapplied objects are drawn dashed, and selecting a line
// or an object highlights the other.
import { useEffect } from 'react';
import { lineOf, objectAt, type WrittenObject } from '#scene/draw/apps/manifest-lines.ts';
import type { Page } from '../../store/page.ts';
import { usePage, useView } from '../../store/hooks/use-page.ts';

/** If the file omits the namespace, this uses the stored object's namespace, or else `default`. */
function refOf(page: Page, { kind, namespace, name }: WrittenObject): string {
  const { objects, pods } = page.scene.state;
  const stored =
    kind === 'Pod'
      ? [...pods.values()]
      : [...objects.values()].filter((object) => object.kind === kind);
  const spaces = stored.filter((object) => object.name === name).map((object) => object.namespace);
  return `${kind}/${namespace ?? spaces.find((space) => space === 'default') ?? spaces[0] ?? 'default'}/${name}`;
}

export const pointAtLine = (
  page: Page,
  objects: readonly WrittenObject[],
  line: number | undefined,
): void => {
  const object = line === undefined ? undefined : objectAt(objects, line);
  page.apps.pointAt(object && refOf(page, object));
};

export function usePlan(objects: readonly WrittenObject[], isPlanned: boolean): void {
  const page = usePage();
  useEffect(
    () => page.apps.showPlan(isPlanned ? objects.map(({ value }) => value) : []),
    [page, objects, isPlanned],
  );
  useEffect(() => () => page.apps.showPlan([]), [page]);
}

/** The first line of the object selected in the picture, if it's in this file. */
export function useChosenLine(objects: readonly WrittenObject[]): number | undefined {
  const page = usePage();
  const selected = useView((view) => view.selected) ?? '';
  const { objects: records, pods } = page.scene.state;
  const record = records.get(selected) ?? pods.get(selected);
  const ref =
    record && `${'kind' in record ? record.kind : 'Pod'}/${record.namespace}/${record.name}`;
  const object = objects.find((each) => each.name === record?.name && refOf(page, each) === ref);
  return object && lineOf(object, []);
}
