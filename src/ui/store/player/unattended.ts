// Pauses the cluster while the user is away: when the tab is hidden, or after a long time without
// input. Every simulated hour makes a later replay take longer. Embeds have their own rule.
import type { Page } from '../page.ts';

const maxIdleMinutes = 20;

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
  for (const type of ['pointermove', 'pointerdown', 'keydown', 'wheel'])
    addEventListener(type, arrive, { capture: true, passive: true });
  setInterval(() => {
    if (++quietMinutes >= maxIdleMinutes) leave();
  }, 60_000);
}
