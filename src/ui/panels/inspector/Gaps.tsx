// Shows the work of the workload controllers: each object's desired and current pod counts, and the
// difference.
import { computeGaps, type Gap } from '#scene/record/gaps.ts';
import { useFirstItems } from '../../design/ShowMore.tsx';
import { useSay } from '../../i18n/say.ts';
import { useScene, usePage } from '../../store/hooks/use-page.ts';
import { rankScene } from '../../store/mirror/scene-store.ts';
import { aboutLabels } from '../../labels/about.ts';
import panels from '../panels.module.css';
import css from './inspector.module.css';

const maxRows = 40;

export function Gaps() {
  const page = usePage();
  const say = useSay();
  const scene = useScene((state) => state);
  const { objects, pods } = scene;
  const gaps = computeGaps([...objects.values()], pods.values()).toSorted((a, b) =>
    rankScene(scene).compare(a.object, b.object),
  );

  const work = ({ wanted, present, unready, isRolling }: Gap): string => {
    if (isRolling) return say(aboutLabels['gaps.roll']());
    if (wanted !== present)
      return say(
        aboutLabels[wanted > present ? 'gaps.add' : 'gaps.remove']({
          pods: Math.abs(wanted - present),
        }),
      );
    return unready > 0
      ? say(aboutLabels['gaps.wait']({ pods: unready }))
      : say(aboutLabels['gaps.none']());
  };

  const [listed, more] = useFirstItems(gaps, maxRows);

  return (
    <>
      <table className={css.gaps} data-gaps>
        <caption className={panels.soft}>
          {say(aboutLabels['gaps.about']())}{' '}
          {gaps.some(({ object }) => object.kind === 'Deployment') &&
            say(aboutLabels['gaps.passes']())}
        </caption>
        <thead>
          <tr>
            {(['object', 'wanted', 'present', 'work'] as const).map((column) => (
              <th key={column}>{say(aboutLabels[`gaps.${column}`]())}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {listed.map((gap) => (
            <tr
              key={gap.object.id}
              data-open={gap.wanted !== gap.present || gap.isRolling || gap.unready > 0}
            >
              <td>
                <button
                  type="button"
                  className={panels.link}
                  onClick={() => page.view.select(gap.object.id)}
                >
                  {gap.object.kind} {gap.object.name}
                </button>
              </td>
              <td>{gap.wanted}</td>
              <td>{gap.present}</td>
              <td>{work(gap)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {more}
    </>
  );
}
