// Tells a screen reader what the cluster does. It reads the screen instead of the stores, so it never
// says what a lesson hides or slow motion hasn't reached, and it speaks a translated page's language.
import { useEffect, useState } from 'react';
import { Announcements, type Shown } from './announcements.ts';

const everyMs = 300;

/** The most important comes first. */
const sources = [
  { source: '[data-subtitle] [data-sentence]', isAnswer: true },
  { source: '[data-inspector] :is(h2, [data-summary])', isAnswer: true },
  { source: '[data-spoken="chapter"]', isAnswer: true, recurs: true },
  { source: '[data-entry] [data-outcome] > p', isAnswer: false },
  { source: '[data-health]:not([data-health="looking"])', isAnswer: false },
  // A clock would be spoken every second.
  {
    source:
      '[data-workload-outcome]:not([data-is-counting]), [data-workload-outcome][data-is-counting] p',
    isAnswer: false,
  },
  { source: '[data-caption] [data-spoken="true"]', isAnswer: false, recurs: true },
];

function readScreen(): readonly Shown[] {
  // A dialog hides the page behind it, and may have a preview with captions of its own.
  const hidden = '[inert], [aria-hidden="true"], [role="dialog"]';

  return sources.flatMap((each) => {
    const text = [...document.querySelectorAll(each.source)]
      .filter((element) => element.closest(hidden) === null)
      .map(({ textContent }) => textContent)
      .join(': ');

    return text === '' ? [] : { ...each, text };
  });
}

export function Announcer() {
  const [spoken, setSpoken] = useState({ text: '', count: 0 });

  useEffect(() => {
    const announcements = new Announcements();
    const timer = setInterval(() => {
      const text = announcements.next(readScreen(), performance.now());
      if (text !== undefined) setSpoken(({ count }) => ({ text, count: count + 1 }));
    }, everyMs);

    return () => clearInterval(timer);
  }, []);

  return (
    <div className="visually-hidden" aria-live="polite" translate="no" data-announcer>
      {/* A new element is spoken even if it has the same words. */}
      <p key={spoken.count}>{spoken.text}</p>
    </div>
  );
}
