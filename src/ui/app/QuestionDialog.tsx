// The dialog for `page.notices.ask`.
import { Button } from '../design/Button.tsx';
import { DialogFrame } from '../design/DialogFrame.tsx';
import { useSay } from '../i18n/say.ts';
import { useNotices } from '../store/use-page.ts';
import css from './notices.module.css';

export default function QuestionDialog() {
  const say = useSay();
  const question = useNotices((state) => state.question);
  if (question === undefined) return null;

  const { title, text, yes, no, answer } = question;
  return (
    <DialogFrame title={say(title)} closeLabel={say(no)} close={() => answer(false)}>
      <p>{say(text)}</p>
      <div className={css.answers}>
        <Button onClick={() => answer(false)} data-answer="no">
          {say(no)}
        </Button>
        <Button kind="primary" onClick={() => answer(true)} data-answer="yes">
          {say(yes)}
        </Button>
      </div>
    </DialogFrame>
  );
}
