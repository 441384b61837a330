// The UI text for the pager, and for a command that is waiting for a download.
import { defineTexts } from '#text/text.ts';

export const texts = defineTexts('terminal', {
  pager: 'Pager',
  pagerKeys: 'Space and b: page down and up. /: search. n: next match. q: quit.',
  search: 'Search',
  notFound: 'Pattern not found',
  quit: 'Quit',
  waitsForFile:
    'This command is waiting for a download. Downloads only start for commands that you enter yourself, so stop it and run it again.',
});
