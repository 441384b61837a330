// The dialogs for `page.notices.ask` and `choose`.
import { Button } from '../design/Button.tsx';
import { DialogFrame } from '../design/DialogFrame.tsx';
import { useSay } from '../i18n/say.ts';
import { useNotices } from '../store/hooks/use-page.ts';
import css from './notices.module.css';

function ChoiceDialog() {
  const say = useSay();
  const choice = useNotices((state) => state.choice);
  if (choice === undefined) return null;

  const { title, text, options, cancel, answer } = choice;
  return (
    <DialogFrame title={say(title)} closeLabel={say(cancel)} close={() => answer()}>
      <p>{say(text)}</p>
      <div className={css.options}>
        {options.map((option) => (
          <Button key={option} translate="no" onClick={() => answer(option)} data-answer={option}>
            {option}
          </Button>
        ))}
      </div>
    </DialogFrame>
  );
}

export default function QuestionDialog() {
  const say = useSay();
  const question = useNotices((state) => state.question);
  if (question === undefined) return <ChoiceDialog />;

  const { title, text, more, yes, no, answer } = question;
  return (
    <DialogFrame title={say(title)} closeLabel={say(no)} close={() => answer(false)}>
      <p>{say(text)}</p>
      {more && <p>{say(more)}</p>}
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
