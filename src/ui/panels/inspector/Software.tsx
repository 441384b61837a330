// Shown on the kube-proxy and container runtime cards: which one is running, and a menu that starts
// a cluster with a different one.
import type { ProcessRecord } from '#scene/records.ts';
import { useTranslation } from '../../i18n/translate.ts';
import { chipProgram } from '../../pictures/machines/layout.ts';
import { MenuButton } from '../../design/MenuButton.tsx';
import { softwareMenu } from '../../store/switch-cluster.ts';
import { useProcessView } from '../../store/use-answer.ts';
import { usePage } from '../../store/use-page.ts';
import css from '../panels.module.css';

export function Software({ process }: { readonly process: ProcessRecord }) {
  const page = usePage();
  const { t } = useTranslation('about');
  const isProxy = chipProgram(process) === 'kube-proxy';
  // Prefer the running process's mode, because the user may have changed its ConfigMap.
  const rules = useProcessView<{ readonly mode: string } | null>(
    isProxy
      ? { query: 'view', machine: process.machine, process: process.name, view: 'rules' }
      : undefined,
  );
  if (!isProxy && chipProgram(process) !== 'containerd') return null;

  const menu = softwareMenu(page, isProxy ? 'proxyMode' : 'runtime');
  return (
    <>
      <p className={css.about}>
        {isProxy ? rules && t('proxyMode', { mode: rules.mode }) : t('runtimeIs')}
      </p>
      {menu !== false && (
        <div className={css.act}>
          <MenuButton label={menu.label} items={() => menu.items}>
            {menu.label}…
          </MenuButton>
        </div>
      )}
    </>
  );
}
