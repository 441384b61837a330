// Names the setting in which two versions of a spec differ, for a flag or a revision.
import { defineTexts, verbatim, type Sentence } from '#text/text.ts';
import { sameJson } from '#lib/equality.ts';
import { shortImage } from '../record/names.ts';

const texts = defineTexts('timeline.setting', {
  adds: 'adds {{field}}',
  removes: 'removes {{field}}',
  changes: 'changes {{field}}',
  restart: 'restart',
});

type Fields = Readonly<Record<string, unknown>>;

/** These only hold other settings, so their names say nothing. */
export const isHolder = (field: string): boolean =>
  /^(spec|template|jobTemplate|metadata|annotations|containers|lifecycle|affinity|\d+)$/.test(
    field,
  );

function describe(field: string, was: unknown, is: unknown): Sentence {
  if (is === undefined) return texts.removes({ field });
  if (field.endsWith('/restartedAt')) return texts.restart();
  if (was === undefined) return texts.adds({ field });
  if (field === 'image') return verbatim(shortImage(String(is), 'tag'));
  if (typeof is === 'number') return verbatim(`${field} ${was} → ${is}`);

  const [oldType, type] = [was, is].map((each) => (each as Fields | null)?.['type']);
  return typeof type === 'string' && type !== oldType
    ? verbatim(oldType ? `${oldType} → ${type}` : type)
    : texts.changes({ field });
}

/** One short phrase for each setting that differs, such as "adds preStop" or "replicas 1 → 3". */
export function changedSettings(
  before: unknown,
  after: unknown,
  ignored: readonly string[] = [],
): readonly Sentence[] {
  const [was, is] = [(before ?? {}) as Fields, (after ?? {}) as Fields];

  return [...new Set([...Object.keys(is), ...Object.keys(was)])]
    .filter((field) => !ignored.includes(field) && !sameJson(was[field], is[field]))
    .flatMap((field) =>
      isHolder(field)
        ? changedSettings(was[field], is[field], ignored)
        : describe(field, was[field], is[field]),
    );
}
