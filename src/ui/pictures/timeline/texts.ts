// The timeline's own words. Those of its lanes come with the model.
import { defineTexts, verbatim, type Sentence } from '#text/text.ts';

export const texts = defineTexts('timeline.chart', {
  loading: 'Loading the timeline…',
  requests: 'Requests',
  failedOver: '{{failed, number}} failed, over {{time}}',
  failing: '{{failed, number}} failed in {{time}}, still failing',
  failedIn: '{{failed, number}} in {{time}}',
  noneFailed: 'none failed',
  counts: '{{ok, number}} answered, {{failed, number}} failed',
  stray: 'got requests after it stopped',
  legend: 'Legend:',
  range: 'Time range',
  everything: 'Everything',
  cursor: 'Timeline. Left and right choose a moment, up and down a lane, and Enter reviews it.',
  table: 'The timeline as a table',
  lane: 'Lane',
  intervals: 'Intervals',
  inputs: 'What you did',
  visitors: 'Visitors',
  sendVisitors: 'Send visitors to {{name}}',
  needsService: 'Add a Service, and you can send it visitors.',
  tooOld: "The map can't rewind this far.",
  seconds: '{{seconds}} s',
  minutes: '{{minutes}} min',
  both: '{{minutes}} min {{seconds}} s',
});

/** `51 s` or `5 min 52 s`, and `6 min` if it only has to be rough. */
export function duration(ms: number, isRough = false): Sentence {
  const seconds = Math.round(ms / 1000);
  if (seconds < 120) return texts.seconds({ seconds });
  if (isRough || seconds % 60 === 0) return texts.minutes({ minutes: Math.round(seconds / 60) });
  return texts.both({ minutes: Math.floor(seconds / 60), seconds: seconds % 60 });
}

export const nothing = verbatim('');
