// The visitors that came by themselves after the first Apply, and the failure to try next.
import { defineTexts } from '#text/text.ts';
import { useSay } from '../../i18n/say.ts';
import { traffic } from '../../store/commands/actions.ts';
import { usePage } from '../../store/hooks/use-page.ts';
import { useFirstFailure, useFirstVisitors } from '../story/use-first-visitors.ts';
import css from './activity.module.css';

const texts = defineTexts('first-visitors', {
  calling: '{{rate, visitor|visitors}} a second are calling {{name}}.',
  stop: 'Stop',
  stopLabel: 'Stop the visitors',
});

export function FirstVisitors() {
  const page = usePage();
  const say = useSay();
  const visitors = useFirstVisitors();
  const failure = useFirstFailure();
  if (visitors === undefined) return null;

  const [name = ''] = visitors.name.split('.');
  return (
    <p className={css.aside} data-first-visitors>
      {say(texts.calling({ rate: visitors.ratePerSecond, name }))}{' '}
      <button
        type="button"
        aria-label={say(texts.stopLabel())}
        onClick={() => traffic(page, visitors, 0)}
        data-stop-visitors
      >
        {say(texts.stop())}
      </button>
      {failure && (
        <button
          type="button"
          className={css.forward}
          onClick={failure.take}
          data-suggestion="fail"
          data-offer
        >
          {say(failure.label)}
        </button>
      )}
    </p>
  );
}
