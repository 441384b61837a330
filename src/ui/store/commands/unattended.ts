// Pauses the cluster while the user is away: when the tab is hidden, or after a long time without
// input. Every simulated hour makes a later replay take longer. Embeds have their own rule.
import type { Page } from '../page.ts';

const maxIdleMinutes = 20;
const restAfterMs = 3 * 60_000;
const inputTypes = ['pointermove', 'pointerdown', 'keydown', 'wheel'];

/** Call once. Drawing the routine dots takes most of an idle page's CPU. A class watches without touching. */
export function restDotsWhenUntouched({ presentation, view }: Page): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const wake = (): void => {
    presentation.setResting(false);
    clearTimeout(timer);
    timer = setTimeout(() => presentation.setResting(!view.state.isProjector), restAfterMs);
  };

  for (const type of [...inputTypes, 'visibilitychange'])
    addEventListener(type, wake, { capture: true, passive: true });
  wake();
}

/** Call once. The cluster resumes when the user returns. */
export function pauseWhenUnattended(page: Page): void {
  let quietMinutes = 0;
  const leave = (): void => {
    // Keep running if an external kubectl may be using the cluster.
    if (!page.run.state.playing || page.apiProxy.isJoined()) return;
    page.notices.setUnattended(true);
    page.session.hold('unattended');
  };

  const arrive = (): void => {
    quietMinutes = 0;
    if (!page.notices.state.isUnattended) return;
    page.notices.setUnattended(false);
    page.session.release('unattended');
  };

  const reportVisibility = (): void =>
    page.session.control({ control: 'visibility', isHidden: document.hidden });

  document.addEventListener('visibilitychange', () => (document.hidden ? leave() : arrive()));
  document.addEventListener('visibilitychange', reportVisibility);
  page.session.onRestart(reportVisibility);
  for (const type of inputTypes) addEventListener(type, arrive, { capture: true, passive: true });
  setInterval(() => {
    if (++quietMinutes >= maxIdleMinutes) leave();
  }, 60_000);
}
