// The words that several overviews share.
import { defineTexts, type Sentence } from '#text/text.ts';

export const common = defineTexts('overview', {
  status: 'Status',
  address: 'Address',
  pods: 'Pods',
  images: 'Images',
  none: 'none',
  off: 'powered off',
  running: 'running',
  stopped: 'not running',
  unready: 'not ready',
  noEndpoint: 'not a ready endpoint',
  deleted: 'deleted',
  more: 'and {{count}} more',
  share: '{{count}} of {{all}}',
  secondsAgo: '{{count}} s ago',
  minutesAgo: '{{count}} min ago',
  program: '{{program, part}}',
  as: 'as {{user}}',
});

export const ago = (ms: number): Sentence =>
  ms < 120_000
    ? common.secondsAgo({ count: Math.floor(ms / 1000) })
    : common.minutesAgo({ count: Math.floor(ms / 60_000) });
