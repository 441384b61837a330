// The first visit's suggestions, one click each: a Service, its page, visitors, and a failure.
import { defineTexts } from '#text/text.ts';
import { runFromMenu } from '../../store/commands/actions.ts';
import { sendVisitors } from '../../store/commands/requests.ts';
import { powerOffNext } from './power-off-next.ts';
import type { Page } from '../../store/page.ts';
import { browserTerminal } from '../../store/mirror/terminal-store.ts';
import { useLesson, usePage, useScene, useTerminal } from '../../store/hooks/use-page.ts';
import { firstStepOf, type FirstStep } from './first-offer.ts';

const labels = defineTexts('first-step', {
  expose: 'Add a Service',
  open: 'Open it in the Browser',
  visit: 'Send visitors to hello',
  fail: 'Power off a worker that runs hello',
});

async function take(page: Page, step: FirstStep): Promise<void> {
  switch (step) {
    case 'expose':
      return runFromMenu(page, 'kubectl expose deployment hello --port=80');
    case 'open':
      return (await import('../../store/commands/browser-requests.ts')).openService(
        page,
        'default',
        'hello',
      );
    case 'visit':
      return sendVisitors(page, 'Service/default/hello');
    case 'fail':
      return powerOffNext(page, 'worker');
  }
}

/** Undefined if there is nothing to suggest. A lesson has its own way forward. */
export function useFirstStep() {
  const page = usePage();
  const isInLesson = useLesson(({ phase }) => phase !== 'list');
  const hasBrowsed = useTerminal(({ entries }) => (entries[browserTerminal]?.length ?? 0) > 0);
  const name = useScene((scene) => firstStepOf(scene, hasBrowsed));
  if (name === undefined || isInLesson) return undefined;

  return { name, label: labels[name](), take: () => page.errors.catch(take(page, name)) };
}
