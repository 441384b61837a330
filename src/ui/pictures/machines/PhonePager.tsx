// A phone fits three machines per row. A button shows how many more there are, and pages to them.
import { useTranslation } from '../../i18n/translate.ts';
import type { MachineBox } from './layout.ts';
import { useGraphLayout } from './layout-context.ts';
import { useScene } from '../../store/use-page.ts';
import css from './canvas.module.css';

const nodeRoles = ['master', 'worker', 'etcd'] as const;

export function PhonePager({ turnTo }: { readonly turnTo: (machine: string) => void }) {
  const { t } = useTranslation('picture');
  const { boxes, gap } = useGraphLayout();
  const machines = useScene((scene) => scene.machines);
  return (
    <div className={css.pager} style={{ top: gap.y, height: gap.h }}>
      {[...boxes.values()]
        .filter((box) => box.isFocus)
        .map((box) => {
          const row = neighbors([...machines.values()], box);
          const at = row.indexOf(box.name);
          const hidden = [...row.slice(at), ...row.slice(0, at)].filter((name) => !boxes.has(name));
          const [next] = hidden;
          const role = nodeRoles.find((each) =>
            hidden.every((name) => machines.get(name)?.role === each),
          );

          return (
            next !== undefined && (
              <button key={box.row} type="button" onClick={() => turnTo(next)}>
                +{hidden.length} <br />
                {t(`others.${role ?? 'mixed'}`, { count: hidden.length })}
              </button>
            )
          );
        })}
    </div>
  );
}

/** The machines that share a position on a phone, in order. */
export function neighbors(
  machines: readonly {
    readonly name: string;
    readonly role: MachineBox['role'];
    readonly slot: number;
  }[],
  box: MachineBox,
): readonly string[] {
  const roles = box.role === 'worker' ? ['worker'] : ['master', 'etcd'];
  return machines
    .filter((machine) => roles.includes(machine.role))
    .sort((a, b) => roles.indexOf(a.role) - roles.indexOf(b.role) || a.slot - b.slot)
    .map((machine) => machine.name);
}
