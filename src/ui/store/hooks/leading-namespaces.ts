// Which of the user's namespaces stay open when a picture lacks room for all of them.
import { useShallow } from 'zustand/shallow';
import { isBuiltIn } from '#scene/model/subject.ts';
import { useFocus, useLesson, useScene } from './use-page.ts';

/**
 * Those that the latest input touched. After a reload no input is known, so it's the namespace of
 * the newest workload. Undefined keeps all of them open, as a lesson's author expects.
 */
export function useLeadingNamespaces(): readonly string[] | undefined {
  const touched = useFocus((state) => state.touchedNamespaces);
  // Slow motion may not have shown the input's new workloads yet.
  const isCurrent = useFocus(({ changedRows }) => changedRows.length > 0);
  const isInLesson = useLesson(({ phase }) => phase !== 'list');

  return useScene(
    useShallow(({ objects, pods }) => {
      if (isInLesson) return undefined;
      if (isCurrent) return touched;

      const workloads = [...objects.values(), ...pods.values()]
        .filter((each) => each.owner === null && !isBuiltIn(each))
        .filter((each) => each.table === 'pod' || each.image !== undefined);
      if (workloads.some(({ namespace }) => touched.includes(namespace))) return touched;

      const newest = workloads.toSorted((a, b) => a.createdMs - b.createdMs).at(-1);
      return newest && [newest.namespace];
    }),
  );
}
