// The dialog that starts another cluster. One link compares the managed clouds, platforms and
// installers, whose facts and dates are in labels.ts.
import { useState, type ReactNode } from 'react';
import { newRun } from '#session/run/opening.ts';
import { useSay } from '../../i18n/say.ts';
import { Button } from '../../design/Button.tsx';
import { DialogFrame } from '../../design/DialogFrame.tsx';
import { DialogTabs } from '../../design/DialogTabs.tsx';
import { switchCluster } from '../../clusters/switch-cluster.ts';
import { usePage } from '../../store/hooks/use-page.ts';
import { ClusterForm } from './ClusterForm.tsx';
import { uiLabels } from '../../labels/ui.ts';
import { providersLabels } from './labels.ts';
import { pageLabels } from '../../labels/page.ts';
import css from './new-cluster.module.css';

const clouds = ['eks', 'aks', 'gke'] as const;
const rows = ['masters', 'price', 'sla', 'network', 'storage', 'upgrades', 'support'] as const;
const others = [
  ['platforms', ['OpenShift', 'IBM Cloud', 'VMware VKS']],
  [
    'installers',
    ['kubeadm', 'kOps', 'Kubespray', 'RKE2', 'k3s', 'minikube', 'kind', 'Typhoon', 'Tectonic'],
  ],
] as const;

export function NewClusterDialog() {
  const page = usePage();
  const say = useSay();
  const [isComparing, setComparing] = useState(false);
  const cloudColumns = clouds.map((cloud) => (
    <section key={cloud} className={css.cloud}>
      <h3>{say(uiLabels[`preset.${cloud}`]())}</h3>
      {rows.map((row) => (
        <p key={row}>
          <b>{say(providersLabels[`row.${row}`]())}</b>
          {say(providersLabels[`${cloud}.${row}`]())}
        </p>
      ))}
      <Button
        onClick={() => {
          page.view.closeDialog();
          switchCluster(page, newRun(cloud));
        }}
      >
        {say(providersLabels.start())}
      </Button>
    </section>
  ));
  const comparison = (columns: ReactNode) => (
    <>
      <p>{say(providersLabels.asOf())}</p>
      <div className={css.columns}>{columns}</div>
    </>
  );
  const tabs = others.map(([title, names]) => ({
    title: say(providersLabels[title]()),
    body: comparison(
      names.map((name) => (
        <p key={name}>
          <b>{name}</b>
          {say(providersLabels[name]())}
        </p>
      )),
    ),
  }));

  return (
    <DialogFrame
      title={say(pageLabels['top.cluster']())}
      closeLabel={say(providersLabels.close())}
      close={() => page.view.closeDialog()}
      focusAfter="[data-more]"
      wide
    >
      {isComparing ? (
        <>
          <DialogTabs
            tabs={[
              { title: say(providersLabels.clouds()), body: comparison(cloudColumns) },
              ...tabs,
            ]}
          />
          <div>
            <Button onClick={() => setComparing(false)}>{say(providersLabels.back())}</Button>
          </div>
        </>
      ) : (
        <div className={css.form}>
          <ClusterForm onCompare={() => setComparing(true)} />
        </div>
      )}
    </DialogFrame>
  );
}
