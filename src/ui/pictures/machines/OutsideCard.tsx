// Draws a machine outside the cluster (the laptop, a registry, the visitors, the provider) as a
// pill.
import { answerWindowSeconds } from '#scene/diagnosis/visitors.ts';
import type { MachineRecord } from '#scene/records.ts';
import { jobOf } from '#scene/well-known.ts';
import { useTranslation } from '../../i18n/translate.ts';
import type { MachineBox } from './layout.ts';
import { useView, useScene } from '../../store/use-page.ts';
import css from './machine.module.css';

interface OutsideProps {
  readonly machine: MachineRecord;
  readonly box: MachineBox;
  readonly light: string | undefined;
}

export function OutsideCard({ machine, box, light }: OutsideProps) {
  const { t } = useTranslation();
  const { t: word } = useTranslation('picture');
  const isChosen = useView((view) => view.selected === `machine:${machine.name}`);
  const job = jobOf(machine);
  const success = useScene((scene) =>
    job === 'traffic' ? successOf(scene.traffic.values()) : undefined,
  );
  const { name } = machine;
  const title = job === 'registry' ? name : t(`role.${job}`);
  return (
    <button
      type="button"
      tabIndex={-1}
      className={css.outside}
      data-thing={`machine:${name}`}
      data-machine={name}
      data-state={machine.on ? 'on' : 'off'}
      data-light={light}
      data-chosen={isChosen}
      data-bad={success !== undefined && success < 100}
      style={{ width: box.w, height: box.h }}
      aria-label={t('machine.label', {
        role: t(`role.${job}`),
        name,
        address: machine.address,
        state: t(machine.on ? 'machine.on' : 'machine.off'),
      })}
    >
      <b>{title}</b>
      {success !== undefined && box.w > 170 && (
        <span>
          {success === 100 ? word('allAnswered') : word('answered', { percent: success })}
        </span>
      )}
    </button>
  );
}

/** The recent success rate in percent, or undefined without requests. */
function successOf(
  traffic: Iterable<{
    readonly seconds: readonly { readonly ok: number; readonly failed: number }[];
  }>,
): number | undefined {
  let ok = 0;
  let all = 0;
  for (const one of traffic)
    for (const second of one.seconds.slice(-answerWindowSeconds)) {
      ok += second.ok;
      all += second.ok + second.failed;
    }

  return all === 0 ? undefined : Math.round((100 * ok) / all);
}
