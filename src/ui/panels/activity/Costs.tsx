// What an entry cost the visitors. It stays visible when the entry is closed, so that two attempts compare.
import { Fragment } from 'react';
import { defineText } from '#text/text.ts';
import { involveSeveral, stoppedOutside } from '#scene/record/stop-places.ts';
import type { Entry } from '#session/protocol.ts';
import { useSay } from '../../i18n/say.ts';
import { usePage, useActivity } from '../../store/hooks/use-page.ts';
import { StoppedAt } from './StoppedAt.tsx';
import css from './activity.module.css';
import { describeCost, sharesCost } from './cost-sentence.ts';

const timeline = defineText('cost.timeline', 'Timeline');

interface Props {
  readonly entry: Entry;
  /** Whether to say where the requests stopped. */
  readonly hasPlaces?: boolean;
  /** The workloads about which a verdict says where the requests stopped, and why. */
  readonly explained?: readonly string[];
}

export function Costs({ entry, hasPlaces = false, explained = [] }: Props) {
  const { root, isFault, costs = [] } = entry;
  const page = usePage();
  const say = useSay();
  const isShared = useActivity(({ entries }) => sharesCost({ root, costs }, entries));

  return costs.map((cost) => {
    const { service, failed, isMeanwhile, stops = [] } = cost;
    // A fault's entry already says what is broken, so one place would only repeat that.
    const arePlacesNews =
      explained.length > 0
        ? stoppedOutside(stops, explained)
        : !isFault || isMeanwhile || involveSeveral(stops);

    return (
      <Fragment key={`${service} ${isMeanwhile}`}>
        <button
          type="button"
          className={css.cost}
          onClick={() => page.apps.showTimeline({ entry: root })}
          data-cost={isMeanwhile ? undefined : failed}
          data-failed-later={cost.later && true}
          data-meanwhile={isMeanwhile && failed}
        >
          <span>{say(describeCost(cost, isShared, say))}</span>
          <span>{say(timeline())}</span>
        </button>
        {hasPlaces && arePlacesNews && <StoppedAt stops={stops} />}
      </Fragment>
    );
  });
}
