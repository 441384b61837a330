// The canvas buttons: choose layers, draw a cut, heal, partition the selected machines, and fit the
// view.
import { Eye, HeartPulse, Maximize, Scissors, X } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { Button, IconButton } from '../../design/Button.tsx';
import { healAll, partition } from '../../store/actions.ts';
import { useScene } from '../../store/scene-store.ts';
import { useStory } from '../../store/story-store.ts';
import { useView, chooseMachines, setCamera, setDrawingCut } from '../../store/view-store.ts';
import { useShown, toggleShown } from './shown.ts';
import { MenuButton } from '../../design/MenuButton.tsx';
import { isAttached } from '../../store/attach-mode.ts';
import css from './canvas.module.css';

export function CanvasTools() {
  const { t } = useTranslation();
  const { t: cut } = useTranslation('etcd', { keyPrefix: 'cut' });
  const { t: word } = useTranslation('picture');
  const chosen = useView((view) => view.chosenMachines);
  const isDrawing = useView((view) => view.drawingCut);
  const isMoved = useView((view) => view.camera !== undefined);
  const isHurt = useScene((scene) => scene.faults.size > 0);
  // During a story the subtitle and its buttons take this place.
  const isTold = useStory((story) => story.told !== undefined);
  const clear = () => chooseMachines([]);
  if (isTold) return null;
  return (
    <div className={css.tools}>
      {chosen.length > 0 && !isAttached && (
        <>
          <Button
            kind="danger"
            onClick={() => {
              partition(chosen);
              clear();
            }}
          >
            <Scissors size={14} />
            {t('canvas.partitionOf', { names: chosen.join(', ') })}
          </Button>
          <IconButton label={t('canvas.clear')} onClick={clear}>
            <X size={15} />
          </IconButton>
        </>
      )}
      {isHurt && (
        <Button onClick={() => healAll()}>
          <HeartPulse size={14} />
          {t('canvas.healAll')}
        </Button>
      )}
      {isMoved && (
        <IconButton label={t('canvas.fit')} onClick={() => setCamera(undefined)}>
          <Maximize size={15} />
        </IconButton>
      )}
      <ShowMenu />
      {!isAttached && (
        <Button
          aria-label={cut('draw')}
          aria-pressed={isDrawing}
          onClick={() => setDrawingCut(!isDrawing)}
        >
          <Scissors size={15} />
          {word('cut')}
        </Button>
      )}
    </div>
  );
}

const kinds = isAttached
  ? (['addresses'] as const)
  : (['messages', 'addresses', 'outside'] as const);

/** The menu of optional layers. */
function ShowMenu() {
  const { t } = useTranslation('picture');
  const shown = useShown((all) => all);
  const items = () =>
    kinds.map((kind) => ({
      label: t(`show.${kind}`),
      isChecked: shown[kind],
      run: () => toggleShown(kind),
    }));
  return (
    <MenuButton label={t('show.title')} items={items}>
      <Eye size={15} />
      {t('show.title')}
    </MenuButton>
  );
}
