// The databases whose data an entry has lost. A closed entry keeps this line, since no repair undoes it.
import { defineText } from '#text/text.ts';
import type { Entry } from '#session/protocol.ts';
import { useSay } from '../../i18n/say.ts';
import { useActivity } from '../../store/hooks/use-page.ts';
import css from './activity.module.css';

const lost = defineText('cost.lost-data', 'Data was lost in {{names, and}}');

export function LostData({ entry: { root } }: { readonly entry: Entry }) {
  const say = useSay();
  const names = useActivity(({ outcome }) => outcome.lostData?.[root]);
  if (names === undefined) return null;

  return (
    <p className={css.cost} data-lost-data>
      {say(lost({ names }))}
    </p>
  );
}
