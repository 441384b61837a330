// Shows the machines as one row of names when a close-up leaves no room for the map.
import { useShallow } from 'zustand/shallow';
import { truncate } from '#scene/model/closeups/pod-tile.ts';
import { shortMachine } from '#scene/record/names.ts';
import { useSay } from '../i18n/say.ts';
import { useScene } from '../store/hooks/use-page.ts';
import { useLitMachines } from './map/light.ts';
import { isNodeRole } from './map/machines/looks.ts';
import { uiLabels } from '../labels/ui.ts';
import css from './picture.module.css';
import { machineFacts } from '../store/mirror/scene-store.ts';

const maxShown = 7;

export function MachineStrip() {
  const say = useSay();
  const machines = useScene((scene) => scene.machines);
  const failing = useScene(
    useShallow((scene) =>
      [...scene.machines.keys()].filter(
        (name) =>
          (scene.nodes.get(name)?.ready ?? 'True') !== 'True' ||
          machineFacts(scene).node(name).isCutOff,
      ),
    ),
  );
  const lit = useLitMachines((names) => names.join(' ')).split(' ');
  const cluster = [...machines.values()]
    .filter(({ role }) => isNodeRole(role))
    .sort((a, b) => Number(a.role === 'worker') - Number(b.role === 'worker'));
  const hasFailed = ({ name, on }: (typeof cluster)[number]) => !on || failing.includes(name);
  // Failed machines take priority, and the row grows to up to twice its length to fit them.
  const limit = Math.max(maxShown, Math.min(cluster.filter(hasFailed).length, 2 * maxShown));
  const matters = cluster.filter((each) => hasFailed(each) || lit.includes(each.name));
  const kept = new Set(truncate(matters, limit, hasFailed).shown);
  const { shown, more } = truncate(cluster, limit, (machine) => kept.has(machine));
  return (
    <ul className={css.strip} data-keeps-colors aria-label={say(uiLabels['canvas.label']())}>
      {shown.map(({ name, role, on }) => {
        const trouble = failing.includes(name) ? 'notReady' : 'ready';
        const state = on ? trouble : 'off';
        return (
          <li
            key={name}
            data-strip={name}
            data-role={role}
            data-state={state}
            data-lit={lit.includes(name)}
          >
            {shortMachine(name).slice(name.length > 20 ? -4 : 0)}
            <span className="visually-hidden">{say(uiLabels[`machine.${state}`]())}</span>
          </li>
        );
      })}
      {more > 0 && <li data-more-machines>+{more}</li>}
    </ul>
  );
}
