// Opens the story of the learner's last action in this step.
import { defineText } from '#text/text.ts';
import { actionsBetween } from '#lesson/on-call.ts';
import { Button } from '../../../design/Button.tsx';
import { useSay } from '../../../i18n/say.ts';
import { leaveStory, retell } from '../../../store/commands/story-navigation.ts';
import { useLesson, usePage, useRun } from '../../../store/hooks/use-page.ts';

const label = defineText('lesson.explain', 'Explain');
const endLabel = defineText('lesson.endExplanation', 'Back to the lesson');

export function ExplainButton() {
  const page = usePage();
  const say = useSay();
  const fromMs = useLesson((state) => state.stepStartedMs);
  const root = useRun(({ moments }) => actionsBetween(moments, fromMs, Infinity).at(-1)?.id);
  if (root === undefined) return null;
  return (
    <Button onClick={() => page.errors.catch(retell(page, root))} data-explain-step>
      {say(label())}
    </Button>
  );
}

export function EndExplanation() {
  const page = usePage();
  const say = useSay();
  return <Button onClick={() => leaveStory(page)}>{say(endLabel())}</Button>;
}
