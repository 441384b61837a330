// Replaces the reader's cluster with another one, and says where the old one is.
import { t } from 'i18next';
import { cloudPresets, proxyModes, runtimeNames, type Run } from '#actions/run.ts';
import { loadCopy } from '#session/load-copy.ts';
import type { OwnCopy } from '#session/own-copy.ts';
import type { MenuItems } from '../design/Menu.tsx';
import { startRun } from './boot.ts';
import { drafts } from './drafts.ts';
import { keeper } from './kept/this-tab.ts';
import { showNews, showProblem } from './notices.ts';
import { runStore } from './run-store.ts';
import { session } from './session-client.ts';
import { setCard } from './view-store.ts';

export function switchCluster(run: Run): void {
  if (keeper.store.getState().held !== undefined) {
    setCard('play');
    showNews(t('top.kept', { ns: 'page' }));
  }
  startRun(run);
}

/** Starts a new cluster from the copy of another one, which stays as it is. */
export function openCopy(copy: OwnCopy): void {
  const { run, momentMs } = loadCopy(copy);
  const texts = drafts.all();
  setCard('play');
  startRun(run, { untilMs: momentMs });
  // The text in the editor comes along, and this gives the copy a record of its own.
  drafts.replace({ ...texts });
  showNews(t('copy.opened', { ns: 'page' }));
  if (copy.withoutData.length > 0)
    showProblem(
      t('copy.withoutData', { ns: 'page', names: copy.withoutData.slice(0, 5).join(', ') }),
    );
}

export async function continueFromCopy(): Promise<void> {
  const copy = await session.query({ query: 'copy' });
  if (copy !== undefined) openCopy(copy);
}

const software = { proxyMode: proxyModes, runtime: runtimeNames };

/**
 * A submenu that starts the present preset again with another kube-proxy mode or container runtime.
 */
export function softwareMenu(
  field: keyof typeof software,
): { readonly label: string; readonly items: MenuItems } | false {
  const { run } = runStore.getState();
  // A provider chooses for its customers, and on bare machines the user runs kubeadm.
  if (
    run === undefined ||
    run.preset === 'bare' ||
    run.preset === 'conformance' ||
    cloudPresets.includes(run.preset)
  )
    return false;
  const items = software[field].map((value) => ({
    label: t(`software.${value}`),
    isChecked: value === (run[field] ?? software[field][0]),
    run: () => switchCluster({ ...run, inputs: [], [field]: value }),
  }));
  return { label: t(`software.${field}`), items };
}
