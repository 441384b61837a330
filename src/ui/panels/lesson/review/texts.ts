// The texts of reviews.
import { defineTexts } from '#text/text.ts';

export const reviewTexts = defineTexts('review', {
  place: 'Review · {{at}} of {{all}}',
  skip: 'Skip for today',
  result: 'Review finished: {{passed}} of {{all}} right without help',
  passed: 'Right',
  missed: 'Needs practice',
  exercise: 'The last exercise',
  returnsToday: 'comes back today',
  returns: { one: 'comes back tomorrow', other: 'comes back in {{count}} days' },
  learned: 'won’t come back',
  toReview: { one: '1 question to review', other: '{{count}} questions to review' },
  comingBack: 'Missed questions come back in a review',
  back: 'Back to the course',
});
