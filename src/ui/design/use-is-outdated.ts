// Lets a component that reports a failed download name a new deployment as the cause.
import { useEffect, useState } from 'react';
import { isOutdated } from './load-error.ts';

/** Asks the host once something `hasFailed` to load. */
export function useIsOutdated(hasFailed: boolean): boolean {
  const [answer, setAnswer] = useState(false);
  useEffect(() => {
    if (hasFailed) isOutdated().then(setAnswer, reportError);
  }, [hasFailed]);

  return hasFailed && answer;
}
