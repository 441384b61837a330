// Checks that a picture draws what its sentence is about, before a step gets that picture.
import type { Sentence } from '#text/text.ts';
import { closeUpOf, type Subject } from '../../model/closeups/close-up.ts';
import { spokenName } from '../../record/names.ts';
import { parseRef, type Ref } from '../../model/catalog.ts';
import type { Snapshot } from '../../model/snapshot.ts';
import { nameOf } from './explainer.ts';

const wordsIn = (text: string): readonly string[] => text.split(/[^\w-]+/);

/** The values that a sentence shows, in the order of its English text. */
function shownValues({ text, params }: Sentence): readonly string[] {
  if ('parts' in text) return text.parts.flatMap(shownValues);

  const placeholders = [...JSON.stringify(text.en).matchAll(/\{\{(\w+)/g)];
  return placeholders.map(([, name = '']) => String(params[name]));
}

/** Those of `objects` that a sentence is about: the first that it names, and others of that kind. */
function subjectsOf(sentence: Sentence, objects: Iterable<Ref>): readonly Ref[] {
  const byName = new Map([...objects].map((ref) => [nameOf(ref), ref]));
  const named = shownValues(sentence)
    .flatMap(wordsIn)
    .flatMap((word) => byName.get(word) ?? []);

  return named.filter((ref) => parseRef(ref).kind === parseRef(named[0] ?? '').kind);
}

/**
 * False if the sentence is about some of `objects`, and the picture has none of them: it shows
 * another object, or its list has no room for them. A pod that doesn't exist yet can't be missed.
 */
export function drawsSubject(
  picture: Subject,
  sentence: Sentence,
  objects: Iterable<Ref>,
  snapshot: Snapshot,
): boolean {
  const subjects = subjectsOf(sentence, objects).map(parseRef);
  const existing = subjects.filter(
    ({ kind, namespace, name }) => kind !== 'Pod' || snapshot.get('Pod', namespace, name),
  );
  if (existing.length === 0) return true;

  const drawn = new Set(wordsIn(JSON.stringify(closeUpOf(snapshot, picture) ?? '')));
  return existing.some(({ kind, name }) => drawn.has(name) || drawn.has(spokenName(kind, name)));
}
