// Finds the commands, flags and fields that a step's solution needs but that the course hasn't
// shown yet. Hints don't count for their own step, since they appear only after a failure.
import type { Lesson, LessonStep } from '../lesson.ts';
import { commandsOf, mentions } from '../tutor/words.ts';

/** In a solution, `sed` and here-documents represent using the editor. */
function needsOf({ solution }: LessonStep): readonly string[] {
  const lines = solution.flatMap((action) => (action.do === 'run' ? commandsOf(action.line) : []));
  return lines
    .filter((line) => !line.startsWith('sed '))
    .flatMap((line) => [
      ...line.matchAll(/(?<=\b(?:kubectl|helm|docker|kubeadm) )[a-z-]+|(?<= )--?[a-z][\w-]*/g),
      ...line.matchAll(/(?<=^ *(?:- )?)\w+(?=:)|(?<=")\w+(?=":)/gm),
    ])
    .map(([word]) => word);
}

/** Each finding is `lesson/step: word`. `course` must be in teaching order. */
export function findUntaught(course: readonly Lesson[]): readonly string[] {
  const found = new Set<string>();
  let shown = '';
  for (const { id, steps, prose, files } of course) {
    const visible = Object.entries(files).filter(([name]) => !name.startsWith('_'));
    shown += visible.map(([, text]) => `${text}\n`).join('');
    for (const step of steps) {
      const section = prose['en']?.steps[step.id];
      shown += JSON.stringify(section?.blocks);
      for (const word of needsOf(step))
        if (!mentions(shown, word)) found.add(`${id}/${step.id}: ${word}`);
      shown += JSON.stringify(section?.texts);
    }

    shown += JSON.stringify(prose['en']?.end);
  }

  return [...found];
}
