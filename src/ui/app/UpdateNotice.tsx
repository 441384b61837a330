// Notifies the user that there is a newer build. The page never reloads on its own in
// the middle of a lesson.
import { Button } from '../design/Button.tsx';
import { useNotices, usePage } from '../store/hooks/use-page.ts';
import { updatedText } from '../design/load-error.ts';
import { useSay } from '../i18n/say.ts';
import { panelsLabels } from '../labels/panels.ts';
import css from './notices.module.css';

export function UpdateNotice() {
  const page = usePage();
  const say = useSay();
  const update = useNotices((state) => state.update);
  if (update === undefined) return null;
  return (
    <div className={css.notice} data-update>
      <span>{say(updatedText())}</span>
      <Button kind="primary" onClick={update}>
        {say(panelsLabels['offline.reload']())}
      </Button>
      <Button onClick={() => page.notices.postponeUpdate()}>
        {say(panelsLabels['offline.later']())}
      </Button>
    </div>
  );
}
