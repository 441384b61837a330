// The words of the frame.
import { defineTexts } from '#text/text.ts';

export const tabNames = defineTexts('tab', {
  card: 'Lesson',
  activity: 'Activity',
  files: 'Files',
  terminal: 'Terminal',
  problems: 'Problems',
  browser: 'Browser',
  etcd: 'etcd',
  closeup: 'Close-up',
  details: 'Details',
});

export const texts = defineTexts('frame', {
  tabs: 'Page sections',
  news: 'Has something new',
  enlarge: 'Enlarge over the picture',
  restore: 'Show the picture again',
  closeDetails: 'Close Details',
  dismissCloseUp: 'Hide the close-up',
  collapse: 'Hide the left column',
  expand: 'Show the left column',
  worker: 'Power off a worker',
  master: 'Power off a master',
  moreFailures: 'More failures…',
  more: 'More…',
  done: 'Done',
  startOver: 'Start over',
  leave: 'Leave the lesson',
  clearChosen: 'Clear',
});
