// Shown in an empty terminal: five commands to try, with descriptions. Clicking one runs it.
import { useTranslation } from '../../i18n/translate.ts';
import css from './terminal.module.css';

const onLaptop = [
  'kubectl get nodes',
  'kubectl create deployment web --image=nginx',
  'kubectl get pods -o wide',
  'ssh w1-k8s',
  'help',
] as const;
const onNode = [
  'crictl ps',
  'systemctl status kubelet',
  'journalctl -u kubelet -n 20',
  'ip route',
  'help',
] as const;

export function FirstSteps({
  isNode,
  run,
}: {
  readonly isNode: boolean;
  readonly run: (line: string) => void;
}) {
  const { t } = useTranslation('terminal');
  return (
    <div className={css.first}>
      <p>{t(isNode ? 'first.node' : 'first.laptop')}</p>
      <dl>
        {(isNode ? onNode : onLaptop).map((command, index) => (
          <div key={command}>
            <dt translate="no">
              <button type="button" onClick={() => run(command)}>
                {command}
              </button>
            </dt>
            <dd>{t(`${isNode ? 'nodeSteps' : 'laptopSteps'}.${index as 0 | 1 | 2 | 3 | 4}`)}</dd>
          </div>
        ))}
      </dl>
    </div>
  );
}
