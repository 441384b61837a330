// Annotations on the lines of the open file: YAML errors, cluster problems, and differences from
// the cluster.
import { useEffect, useMemo, useState } from 'react';
import { findSentence, verbatim } from '#text/text.ts';
import { describeRepair, withRepair } from '#lesson/tutor/repairs.ts';
import type { Answers } from '#session/answers.ts';
import { useSay } from '../../i18n/say.ts';
import {
  differingLines,
  findObject,
  lineOf,
  objectsIn,
  type WrittenObject,
} from '#scene/draw/apps/manifest-lines.ts';
import { useShownProblems } from '../../store/hooks/shown-problems.ts';
import { useAnswer } from '../../store/hooks/use-answer.ts';
import type { Project } from '../../store/files/project.ts';
import { usePage, useScene } from '../../store/hooks/use-page.ts';
import type { Marks, Note } from './marks-store.ts';
import type { OpenFile } from './open-file.ts';
import { panelsLabels } from '../../labels/panels.ts';

type Mistake = Answers['check-yaml']['problems'][number];
interface Reading {
  readonly path: string;
  readonly text: string;
  readonly objects: readonly WrittenObject[];
  readonly mistakes: readonly Mistake[];
}
const unread: Reading = { path: '', text: '', objects: [], mistakes: [] };
const pauseMs = 250;

const isUnreadable = ({ kind, severity }: Mistake): boolean =>
  kind === 'syntax' || kind === 'tab' || (kind === 'pasted' && severity === 'error');
const isIncomplete = ({ kind }: Mistake): boolean =>
  kind === 'missing-field' || kind === 'unknown-kind' || kind === 'not-an-object';

/**
 * Whether an error applies to this file. A chart's files aren't manifests, and a kustomization's
 * files may be partial manifests.
 */
function appliesTo(path: string, kind: Project['kind'] | undefined, mistake: Mistake): boolean {
  if (kind !== 'manifest' && !/\.(ya?ml|json)$/.test(path)) return false;
  if (kind === 'chart')
    return (isUnreadable(mistake) || mistake.kind === 'pasted') && !path.includes('/templates/');

  // Kustomize reads `yes` and `on` as strings.
  const isWord = /^(y|n|yes|no|on|off)$/i.test(
    mistake.repair?.slip === 'quote' ? mistake.repair.word : '',
  );

  return kind === 'manifest' || !(isIncomplete(mistake) || isWord);
}

/**
 * Parses the text after a pause in typing. While it isn't valid YAML, the last parsed objects are
 * kept, so that the markers don't flicker.
 */
function useReading({ path, text }: OpenFile): Reading {
  const page = usePage();
  const [reading, setReading] = useState(unread);
  // A file can be open before its kind is installed.
  const kindCount = useScene(
    ({ objects }) =>
      [...objects.values()].filter(({ kind }) => kind === 'CustomResourceDefinition').length,
  );

  useEffect(() => {
    const read = async () => {
      const mistakes = (await page.session.query({ query: 'check-yaml', text }))?.problems ?? [];
      const isYaml = !mistakes.some(isUnreadable);
      setReading((last) => ({
        path,
        text,
        mistakes,
        objects: !isYaml && last.path === path ? last.objects : objectsIn(text),
      }));
    };

    const timer = setTimeout(() => page.errors.catch(read()), pauseMs);
    return () => clearTimeout(timer);
  }, [page, path, text, kindCount]);

  return reading.path === path ? reading : unread;
}

function fixOf({ params: { field, near } }: Mistake): Note['fix'] {
  return near === undefined
    ? undefined
    : { from: String(field).replace(/.*\./, ''), to: String(near) };
}

/** A mistake with a repair is marked on the line to change, which may not be where it was noticed. */
function noteOf(mistake: Mistake, text: string, say: ReturnType<typeof useSay>): Note {
  const { repair, kind, params, severity } = mistake;
  // A misspelled field's own note already names the right one, and has a quick fix.
  if (repair === undefined || (repair.slip === 'spelling' && 'near' in params)) {
    const sentence = findSentence(panelsLabels, `problem.yaml.${kind}`, { ...params });
    return {
      ...mistake,
      repair: undefined,
      fix: fixOf(mistake),
      message: say(sentence ?? verbatim(mistake.message)),
    };
  }

  const { sentence, detail } = describeRepair(repair);
  // A beginner learns from correcting their own slip, but not from cleaning up after a blog.
  const hasButton = ['pasted', 'curly', 'unclosed', 'equals'].includes(repair.slip);
  return {
    line: repair.line,
    severity,
    // The backticks stay, because they show where the text to write ends.
    message: repair.slip === 'pasted' ? say(sentence) : `${say(sentence)} ${say(detail)}`,
    repair: hasButton ? { before: text, after: withRepair(text, repair) } : undefined,
  };
}

export function useFoundMarks(file: OpenFile): Marks {
  const say = useSay();
  const { path, text, objects, mistakes } = useReading(file);
  const { isEdited } = file;
  const kind = file.project?.kind;
  const problems = useShownProblems();
  // Kustomize and Helm change a file's content, so only a plain manifest can be compared.
  const stored = useAnswer(
    kind === 'manifest'
      ? { query: 'objects', kinds: [...new Set(objects.map((object) => object.kind))] }
      : undefined,
  );
  const differing = useMemo(
    () => objects.flatMap((object) => differingLines(object, stored ?? [])),
    [objects, stored],
  );
  const placed = useMemo(() => {
    const related: number[] = [];
    const own = mistakes.filter((each) => appliesTo(path, kind, each));
    const notes = own.map((mistake) => noteOf(mistake, text, say));
    if (own.some(isUnreadable)) return { notes, related };

    for (const { rule, title, sentence, level, places } of problems) {
      // A refusal is about the text as it was applied, and a mistake says it better.
      const isRefusal = rule === 'refused';
      if (level === 'note' || (isRefusal && (isEdited || own.length > 0))) continue;

      const [line, ...others] = places.flatMap(({ object, field }) => {
        const written = findObject(objects, object);
        // Without a field, the problem is about the cluster, and no line is at fault.
        return written === undefined || field.length === 0 ? [] : lineOf(written, field);
      });
      const message = isRefusal
        ? String(sentence.params['message'])
        : say(title).replaceAll('`', '');
      // A line that has been changed since is no longer the one that the cluster has trouble with.
      if (line !== undefined && (isRefusal || !differing.includes(line)))
        notes.push({ line, message, severity: level === 'broken' ? 'error' : 'warning' });
      related.push(...others);
    }

    return { notes, related };
  }, [problems, objects, mistakes, differing, path, text, kind, isEdited, say]);

  return useMemo(
    () => ({ path, objects, differing, ...placed }),
    [path, objects, differing, placed],
  );
}
