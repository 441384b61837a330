// Starts and stops visitors, which send requests to a Service continuously, and shows their
// results.
import { useMemo, useState } from 'react';
import type { TrafficRecord } from '#scene/history/records.ts';
import { useTranslation } from '../../i18n/translate.ts';
import { Button } from '../../design/Button.tsx';
import { traffic as setTraffic } from '../../store/commands/actions.ts';
import { LineToRun } from '../LineToRun.tsx';
import panels from '../panels.module.css';
import { targetsOf } from './targets.ts';
import { useScene, usePage } from '../../store/use-page.ts';
import css from './browser.module.css';

export function useTargets(): readonly string[] {
  const key = useScene((scene) => [...scene.objects.values()].flatMap(targetsOf).sort().join(' '));
  return useMemo(() => (key === '' ? [] : key.split(' ')), [key]);
}

const rates = [1, 10, 40, 100, 200];

export function Visitors() {
  const page = usePage();
  const { t } = useTranslation();
  const running = [...useScene((scene) => scene.traffic).values()].filter(
    ({ ratePerSecond }) => ratePerSecond > 0,
  );
  const targets = useTargets();
  const [chosen, setChosen] = useState('');
  const [rate, setRate] = useState(10);
  const target = targets.includes(chosen) ? chosen : targets[0];
  if (running.length > 0)
    return running.map((one) => (
      <div key={one.id} className={css.visitors}>
        <Outcome traffic={one} />
        <Button onClick={() => setTraffic(page, one.name, one.target, 0)}>
          {t('traffic.stop')}
        </Button>
      </div>
    ));
  if (target === undefined) return null;
  return (
    <div className={css.visitors}>
      <select
        className={panels.select}
        aria-label={t('traffic.target')}
        value={target}
        onChange={(event) => setChosen(event.target.value)}
        data-traffic-target
      >
        {targets.map((one) => (
          <option key={one}>{one}</option>
        ))}
      </select>
      <select
        className={panels.select}
        aria-label={t('traffic.rate')}
        value={rate}
        onChange={(event) => setRate(Number(event.target.value))}
      >
        {rates.map((one) => (
          <option key={one} value={one}>
            {t('traffic.perSecond', { rate: one })}
          </option>
        ))}
      </select>
      <Button onClick={() => setTraffic(page, 'client', target, rate)}>{t('traffic.start')}</Button>
    </div>
  );
}

/** Results are aggregated over this many seconds. */
const recent = 5;

function outcomeOf(ok: number, failed: number) {
  if (failed === 0) return ok === 0 ? 'waiting' : 'answered';
  return ok === 0 ? 'allFail' : 'someFail';
}

function Outcome({
  traffic: { target, ratePerSecond, seconds },
}: {
  readonly traffic: TrafficRecord;
}) {
  const { t } = useTranslation();
  const lately = seconds.slice(-recent);
  const ok = lately.reduce((sum, second) => sum + second.ok, 0);
  const failed = lately.reduce((sum, second) => sum + second.failed, 0);
  const outcome = outcomeOf(ok, failed);
  const ms = Math.round((lately.findLast((second) => second.ok > 0)?.meanMs ?? 0) * 10) / 10;
  return (
    <p>
      {t('traffic.running', { target, rate: ratePerSecond })}{' '}
      <b data-traffic-outcome={outcome}>
        {t(`traffic.${outcome}`, { ms, failed, all: ok + failed })}
      </b>
    </p>
  );
}

/** Offers to expose the user's first Deployment, or a new one. */
export function MakeService() {
  const { t } = useTranslation();
  const name = useScene(
    ({ objects }) =>
      [...objects.values()].find((one) => one.kind === 'Deployment' && one.namespace === 'default')
        ?.name,
  );
  const create =
    name === undefined ? 'kubectl create deployment web --image=nginx --replicas=3 && ' : '';

  return (
    <>
      <p>{t('traffic.needsService')}</p>
      <LineToRun
        machine="laptop"
        line={`${create}kubectl expose deployment ${name ?? 'web'} --port=80 --type=NodePort`}
      />
    </>
  );
}
