// The kubeadm steps that turn bare machines into a cluster.
import { useSay } from '../../i18n/say.ts';
import { LineToRun } from '../LineToRun.tsx';
import { useScene } from '../../store/hooks/use-page.ts';
import { pageLabels } from '../../labels/page.ts';
import css from './story.module.css';

export function BareGuide() {
  const say = useSay();
  const machines = useScene((scene) => scene.machines);
  const master =
    [...machines.values()].find((machine) => machine.role === 'master' && machine.slot === 0)
      ?.name ?? '';
  const balancer = [...machines.values()].find(
    (machine) => machine.role === 'load-balancer',
  )?.address;
  const endpoint =
    balancer === undefined ? '' : `--control-plane-endpoint=${balancer}:6443 --upload-certs `;

  return (
    <ol className={css.guide}>
      <li>
        {say(pageLabels['bare.init']())}
        <LineToRun
          machine={master}
          line={`kubeadm init ${endpoint}--pod-network-cidr=10.244.0.0/16`}
        />
      </li>
      <li>
        {say(pageLabels['bare.network']())}
        <LineToRun
          machine={master}
          line="kubectl --kubeconfig=/etc/kubernetes/admin.conf apply -f /root/calico.yaml"
        />
      </li>
      <li>
        {say(pageLabels['bare.join']())}
        <LineToRun machine={master} line="kubeadm token create --print-join-command" />
      </li>
    </ol>
  );
}
