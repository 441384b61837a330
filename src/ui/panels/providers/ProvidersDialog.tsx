// One card that compares the managed clouds, other platforms and the installers. The facts and
// their dates are in i18n/*/providers.json.
import { newRun } from '#session/opening.ts';
import { useTranslation } from '../../i18n/translate.ts';
import { Button } from '../../design/Button.tsx';
import { DialogFrame } from '../../design/DialogFrame.tsx';
import { DialogTabs } from '../../design/DialogTabs.tsx';
import { switchCluster } from '../../store/switch-cluster.ts';
import { usePage } from '../../store/use-page.ts';
import css from './providers.module.css';

const clouds = ['eks', 'aks', 'gke'] as const;
const rows = ['masters', 'price', 'sla', 'network', 'storage', 'upgrades', 'support'] as const;
const others = [
  ['platforms', ['OpenShift', 'IBM Cloud', 'VMware VKS']],
  [
    'installers',
    ['kubeadm', 'kOps', 'Kubespray', 'RKE2', 'k3s', 'minikube', 'kind', 'Typhoon', 'Tectonic'],
  ],
] as const;

export function ProvidersDialog() {
  const page = usePage();
  const { t } = useTranslation('providers');
  const cloudColumns = clouds.map((cloud) => (
    <section key={cloud} className={css.cloud}>
      <h3>{t(`preset.${cloud}`, { ns: 'ui' })}</h3>
      {rows.map((row) => (
        <p key={row}>
          <b>{t(`row.${row}`)}</b>
          {t(`${cloud}.${row}`)}
        </p>
      ))}
      <Button
        onClick={() => {
          page.view.closeDialog();
          switchCluster(page, newRun(cloud));
        }}
      >
        {t('start')}
      </Button>
    </section>
  ));
  const tabs = others.map(([title, names]) => ({
    title: t(title),
    body: (
      <div className={css.columns}>
        {names.map((name) => (
          <p key={name}>
            <b>{name}</b>
            {t(name)}
          </p>
        ))}
      </div>
    ),
  }));

  return (
    <DialogFrame
      title={t('title')}
      closeLabel={t('close')}
      close={() => page.view.closeDialog()}
      focusAfter="[data-more]"
      wide
    >
      <p>{t('asOf')}</p>
      <DialogTabs
        tabs={[
          { title: t('clouds'), body: <div className={css.columns}>{cloudColumns}</div> },
          ...tabs,
        ]}
      />
    </DialogFrame>
  );
}
