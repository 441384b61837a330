// The timeline's own words. Those of its lanes come with the model.
import { defineTexts, verbatim, type Sentence } from '#actions/text.ts';

export const texts = defineTexts('timeline.chart', {
  loading: { en: 'Loading the timeline…', ko: '타임라인 불러오는 중…' },
  requests: { en: 'Requests', ko: '요청' },
  failedOver: {
    en: '{{failed, number}} failed, over {{time}}',
    ko: '{{time}} 동안 {{failed, number}}개 실패',
  },
  failing: {
    en: '{{failed, number}} failed in {{time}}, still failing',
    ko: '{{time}}째 실패 중, {{failed, number}}개',
  },
  failedIn: { en: '{{failed, number}} in {{time}}', ko: '{{time}}, {{failed, number}}개' },
  noneFailed: { en: 'none failed', ko: '실패 없음' },
  counts: {
    en: '{{ok, number}} answered, {{failed, number}} failed',
    ko: '성공 {{ok, number}}개, 실패 {{failed, number}}개',
  },
  stray: { en: 'got requests after it stopped', ko: '멈춘 뒤에도 요청이 옴' },
  legend: { en: 'Key:', ko: '범례:' },
  range: { en: 'Time range', ko: '시간 범위' },
  everything: { en: 'Everything', ko: '전체' },
  cursor: {
    en: 'Timeline. Left and right choose a moment, up and down a lane, and Enter reviews it.',
    ko: '타임라인. 좌우 키로 시점을, 위아래 키로 줄을 고르고 Enter로 그 시점을 봐요.',
  },
  table: { en: 'The timeline as a table', ko: '표로 본 타임라인' },
  lane: { en: 'Lane', ko: '줄' },
  intervals: { en: 'Intervals', ko: '구간' },
  inputs: { en: 'What you did', ko: '한 일' },
  visitors: { en: 'Visitors', ko: '방문자' },
  sendVisitors: { en: 'Send visitors to {{name}}', ko: '{{name}}에 방문자 보내기' },
  needsService: {
    en: 'Add a Service, and you can send it visitors.',
    ko: '서비스를 추가하면 방문자를 보낼 수 있어요.',
  },
  tooOld: { en: "The map can't rewind this far.", ko: '이 시점까지는 맵을 되감을 수 없어요.' },
  seconds: { en: '{{seconds}} s', ko: '{{seconds}}초' },
  minutes: { en: '{{minutes}} min', ko: '{{minutes}}분' },
  both: { en: '{{minutes}} min {{seconds}} s', ko: '{{minutes}}분 {{seconds}}초' },
});

/** `51 s` or `5 min 52 s`, and `6 min` if it only has to be rough. */
export function duration(ms: number, isRough = false): Sentence {
  const seconds = Math.round(ms / 1000);
  if (seconds < 120) return texts.seconds({ seconds });
  if (isRough || seconds % 60 === 0) return texts.minutes({ minutes: Math.round(seconds / 60) });
  return texts.both({ minutes: Math.floor(seconds / 60), seconds: seconds % 60 });
}

export const nothing = verbatim('');
