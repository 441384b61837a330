// The canvas buttons: choose layers, draw a cut, heal, partition the selected machines, and fit the
// view.
import { Eye, HeartPulse, Maximize, Scissors, X } from 'lucide-react';
import { useTranslation } from '../../i18n/translate.ts';
import { Button, IconButton } from '../../design/Button.tsx';
import { healAll, partition } from '../../store/actions.ts';
import { MenuButton } from '../../design/MenuButton.tsx';
import { useView, useScene, useStory, usePage } from '../../store/use-page.ts';
import css from './canvas.module.css';

export function CanvasTools() {
  const page = usePage();
  const { t } = useTranslation();
  const { t: cut } = useTranslation('etcd', { keyPrefix: 'cut' });
  const { t: word } = useTranslation('picture');
  const chosen = useView((view) => view.chosenMachines);
  const isDrawing = useView((view) => view.drawingCut);
  const isMoved = useView((view) => view.camera !== undefined);
  const hasFaults = useScene((scene) => scene.faults.size > 0);
  // During a story, only the story's own controls are shown.
  const hasStory = useStory((story) => story.openStory !== undefined);
  const clear = () => page.view.chooseMachines([]);
  if (hasStory) return null;
  return (
    <div className={css.tools}>
      {chosen.length > 0 && page.can.runCommands && (
        <>
          <Button
            kind="danger"
            onClick={() => {
              partition(page, chosen);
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
      {hasFaults && (
        <Button onClick={() => healAll(page)}>
          <HeartPulse size={14} />
          {t('canvas.healAll')}
        </Button>
      )}
      {isMoved && (
        <IconButton label={t('canvas.fit')} onClick={() => page.view.setCamera(undefined)}>
          <Maximize size={15} />
        </IconButton>
      )}
      <ShowMenu />
      {page.can.runCommands && (
        <Button
          aria-label={cut('draw')}
          aria-pressed={isDrawing}
          onClick={() => page.view.setDrawingCut(!isDrawing)}
        >
          <Scissors size={15} />
          {word('cut')}
        </Button>
      )}
    </div>
  );
}

/** The menu of optional layers. */
function ShowMenu() {
  const page = usePage();
  const { t } = useTranslation('picture');
  const shown = useView((view) => view.layers);
  const kinds = page.can.showInternals
    ? (['system', 'resources', 'addresses', 'messages', 'outside'] as const)
    : (['system', 'resources', 'addresses'] as const);
  const items = () =>
    kinds.map((kind) => ({
      label: t(`show.${kind}`),
      isChecked: shown[kind],
      run: () => page.view.toggleLayer(kind),
    }));

  return (
    <MenuButton label={t('show.title')} items={items}>
      <Eye size={15} />
      {t('show.title')}
    </MenuButton>
  );
}
