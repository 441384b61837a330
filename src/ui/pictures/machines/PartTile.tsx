// A machine's programs: a tile for each control plane component, and a chip for each agent.
import { memo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { componentElementId } from '#scene/story/story.ts';
import { useTranslation } from '../../i18n/translate.ts';
import { Pictogram } from '../../design/pictograms.tsx';
import { useSay } from '../../i18n/say.ts';
import { usePage, useScene, useStory, useView } from '../../store/use-page.ts';
import type { agents, Part, Rect } from './layout.ts';
import { useIsOnWay } from './light.ts';
import { chipProcess, processLook } from './looks.ts';
import { etcdFactsAt, partLook } from './machine-look.ts';
import css from './part.module.css';

function usePart(machine: string, program: string) {
  const process = useScene((scene) => chipProcess(scene.processesByMachine.get(machine), program));
  const id = `process:${machine}/${process?.name ?? program}`;
  const isChosen = useView((view) => view.selected === id);
  const isInStep = useStory(
    ({ highlighted }) => highlighted?.has(componentElementId(machine, program)) === true,
  );
  const isOnWay = useIsOnWay(machine, program);
  return { process, id, isChosen, isLit: isInStep || isOnWay, look: processLook(process, true) };
}

interface TileProps extends Rect {
  readonly machine: string;
  readonly part: Part;
  /**
   * Whether it's the only instance of its component, in which case it isn't marked as the leader.
   */
  readonly isAlone: boolean;
}

/** `roomy` has a second line. `upright` stacks icon and name. `flat` has only one line. */
function shapeOf({ w, h }: Pick<Rect, 'w' | 'h'>): 'roomy' | 'upright' | 'flat' {
  if (h < 54) return 'flat';
  return w >= 136 ? 'roomy' : 'upright';
}

export const PartTile = memo(function PartTile({ machine, part, isAlone, x, y, w, h }: TileProps) {
  const { t } = useTranslation();
  const { t: word } = useTranslation('picture');
  const say = useSay();
  const { process, id, isChosen, isLit, look } = usePart(machine, part);
  const etcd = useScene(useShallow((scene) => etcdFactsAt(scene, machine)));
  const { tone, text, leads } = partLook(part, process, etcd);
  const name = word(`part.${part}`);
  const shape = shapeOf({ w, h });
  const hasBadge = leads && !isAlone;
  // On a narrow tile, the failure reason replaces the icon.
  const hasOnlyReason = shape === 'upright' && tone === 'failing';
  const hasPictogram = shape === 'flat' ? w >= 170 : !hasOnlyReason;
  return (
    <button
      type="button"
      tabIndex={-1}
      className={css.tile}
      data-shape={shape}
      data-tone={tone}
      data-look={look}
      data-light={isLit ? 'lit' : undefined}
      data-chosen={isChosen}
      data-thing={id}
      style={{ left: x, top: y, width: w, height: h }}
      aria-label={t('process.label', {
        name,
        machine,
        state: hasBadge ? word('leads') : say(text),
      })}
    >
      {hasPictogram && <Pictogram of={part} size={18} />}
      <b>{name}</b>
      {(shape === 'roomy' || hasOnlyReason) && <span>{say(text)}</span>}
      {hasBadge && (
        <i data-corner={shape === 'flat' && w < 96}>
          {shape === 'flat' && w < 130 ? '★' : word('leads')}
        </i>
      )}
    </button>
  );
});

interface AgentProps {
  readonly machine: string;
  readonly agent: (typeof agents)[number];
  /** Whether to show the agent even when it's idle and healthy. */
  readonly isAskedFor: boolean;
}

export const AgentChip = memo(function AgentChip({ machine, agent, isAskedFor }: AgentProps) {
  const { can } = usePage();
  const { t } = useTranslation();
  const { process, id, isChosen, isLit, look } = usePart(machine, agent);
  const hasFailed = look === 'exited' || look === 'frozen';
  // Omit an agent that isn't running if it's optional: Calico, or any agent on a real cluster.
  const isMissing = (agent === 'calico-node' || !can.showInternals) && process === undefined;
  if (isMissing || !(isAskedFor || isLit || isChosen || hasFailed)) return null;

  const name = t(`process.${agent}`);
  const label = t('process.label', { name, machine, state: t(`state.${look}`, { code: '' }) });
  return (
    <button
      type="button"
      tabIndex={-1}
      className={css.agent}
      data-look={look}
      data-light={isLit ? 'lit' : undefined}
      data-chosen={isChosen}
      data-thing={id}
      aria-label={label}
      title={label}
    >
      {name}
    </button>
  );
});
