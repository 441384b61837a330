// A long list shows its first items, says that there are more, and offers them.
import { useState } from 'react';
import { defineTexts } from '#text/text.ts';
import { useSay } from '../i18n/say.ts';
import { Button } from './Button.tsx';

const texts = defineTexts('showMore', {
  uncounted: 'Show more',
  counted: 'Show more ({{count}} not listed)',
});

/** Each press makes a list this many times as long, so a few reach the end of any. */
export const growth = 4;

/** `count` is how many items are left out, if that is known. */
export function ShowMore({
  count,
  onClick,
}: {
  readonly count?: number;
  readonly onClick: () => void;
}) {
  const say = useSay();
  return (
    <Button kind="quiet" onClick={onClick} data-show-more data-repeats>
      {say(count === undefined ? texts.uncounted() : texts.counted({ count }))}
    </Button>
  );
}

/** Returns the items to draw, and the button for the rest, if there are any. */
export function useFirstItems<T>(items: readonly T[], firstLimit: number) {
  const [limit, setLimit] = useState(firstLimit);
  const count = items.length - limit;
  const more = count > 0 && <ShowMore count={count} onClick={() => setLimit(limit * growth)} />;
  return [items.slice(0, limit), more] as const;
}
