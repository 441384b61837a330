// The offer to show an input or a problem on the map, which changes its view only when asked.
import { defineTexts, type Sentence } from '#text/text.ts';
import type { Problem } from '#scene/judge/diagnosis/problem.ts';
import type { ChosenFocus } from '#scene/draw/map/choose-focus.ts';
import { isRowId } from '#scene/draw/map/focus.ts';
import type { Page } from '../page.ts';
import type { EventId } from '../base/types.ts';

const texts = defineTexts('map.offer', {
  show: 'Show on the map',
  revisions: 'Show the revisions',
});

export interface MapOffer {
  readonly label: Sentence;
  readonly showsRevisions: boolean;
  show(): void;
}

/** Undefined if there is no row to open and no layer to show. */
function offerOf(page: Page, chosen: ChosenFocus | undefined): MapOffer | undefined {
  if (chosen === undefined) return undefined;

  const { layer, rows, change } = chosen;
  const subject = rows.length === 1 ? rows : chosen.subject;
  if (layer === 'status' && !subject.some(isRowId)) return undefined;

  const showsRevisions = change === 'rollout' && layer === 'status';
  return {
    label: showsRevisions ? texts.revisions() : texts.show(),
    showsRevisions,
    show() {
      page.view.report({ type: 'pictureChosen', picture: 'machines' });
      page.focus.setNeedsControlPlane(false);
      page.focus.show({ subject, layer });
    },
  };
}

/** The offer for a problem, or for what the input with this event has written so far. */
export async function findOnMap(
  page: Page,
  of: EventId | Pick<Problem, 'object' | 'places'>,
): Promise<MapOffer | undefined> {
  return offerOf(page, await page.session.query({ query: 'focus', of }));
}
