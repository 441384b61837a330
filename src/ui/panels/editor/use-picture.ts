// Ties the open file to the picture: its unapplied objects are drawn dashed, and its lines and
// their objects light each other.
import { useEffect } from 'react';
import { pointAt, showPlan } from '../../store/apps-store.ts';
import { lineOf, objectAt, type WrittenObject } from '#scene/apps/manifest-lines.ts';
import { useLesson } from '../../store/lesson-state.ts';
import { scene } from '../../store/scene-store.ts';
import { offerEdit } from '../../store/unapplied-edit.ts';
import { useView } from '../../store/view-store.ts';
import { sendFile } from './apply.ts';
import type { Marks, OpenFile } from './notes.ts';

/** A file may leave the namespace to kubectl. Then the cluster knows it. */
function refOf({ kind, namespace, name }: WrittenObject): string {
  const { objects, pods } = scene.store.getState();
  const stored =
    kind === 'Pod'
      ? [...pods.values()]
      : [...objects.values()].filter((object) => object.kind === kind);
  const spaces = stored.filter((object) => object.name === name).map((object) => object.namespace);
  return `${kind}/${namespace ?? spaces.find((space) => space === 'default') ?? spaces[0] ?? 'default'}/${name}`;
}

export const pointAtLine = (objects: readonly WrittenObject[], line: number | undefined): void => {
  const object = line === undefined ? undefined : objectAt(objects, line);
  pointAt(object && refOf(object));
};

export function usePlan(objects: readonly WrittenObject[], isPlanned: boolean): void {
  useEffect(
    () => showPlan(isPlanned ? objects.map(({ value }) => value) : []),
    [objects, isPlanned],
  );
  useEffect(() => () => showPlan([]), []);
}

/**
 * Asks for a forecast while the file differs from the cluster and is valid. In a lesson the learner
 * finds out by applying it.
 */
export function useForecast(
  { path, project }: OpenFile,
  { objects, differing, notes }: Marks,
): void {
  const isInLesson = useLesson(({ phase }) => phase !== 'list');
  const name = project?.kind === 'manifest' ? project.name : undefined;
  const isWanted =
    differing.length > 0 && !isInLesson && notes.every(({ column }) => column === undefined);
  useEffect(() => {
    if (!isWanted || name === undefined) return undefined;
    const apply = () => void sendFile({ path, project: { kind: 'manifest', name } }, 'apply');
    offerEdit({ objects: objects.map(({ value }) => value), apply });
    return () => offerEdit(undefined);
  }, [isWanted, objects, path, name]);
}

/** The first line of the object that is chosen in the picture, if this file has it. */
export function useChosenLine(objects: readonly WrittenObject[]): number | undefined {
  const selected = useView((view) => view.selected) ?? '';
  const { objects: records, pods } = scene.store.getState();
  const record = records.get(selected) ?? pods.get(selected);
  const ref =
    record && `${'kind' in record ? record.kind : 'Pod'}/${record.namespace}/${record.name}`;
  const object = objects.find((each) => each.name === record?.name && refOf(each) === ref);
  return object && lineOf(object, []);
}
