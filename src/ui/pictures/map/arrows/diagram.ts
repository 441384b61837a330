// Decides which of a story's arrows the map shows: the current chapter's with the earlier ones faint,
// or all of them once the story is told.
import type { Chapter } from '#scene/tell/story/chapters.ts';
import { sectionAt } from '#scene/tell/story/contents.ts';
import { arrowsOfStep, isSameHop, reverses, withArrows } from '#scene/tell/story/diagram.ts';
import type { Arrow, ElementId, StoryStep } from '#scene/tell/story/story.ts';
import type { Motion, Outcome, ShownStory } from '#session/protocol.ts';

export type Numbered = Pick<Chapter, 'number' | 'kind' | 'actor' | 'acting'>;

export interface LitChapter {
  /** Undefined for arrows that belong to no chapter, such as a familiar request. */
  readonly chapter: Numbered | undefined;
  readonly arrows: readonly Arrow[];
}

export interface Diagram {
  readonly lit: readonly LitChapter[];
  readonly faint: readonly Arrow[];
  /** The lit arrows that may have a label, most important first. */
  readonly labeled: readonly Arrow[];
  /** Set for a figure, whose reader can't point at a chapter to find the numbers behind a "+n". */
  readonly showsEveryNumber?: boolean;
}

export const noDiagram: Diagram = { lit: [], faint: [], labeled: [] };

/** `own` are the messages of this very moment, and `known` those of its chapter so far. */
export function atMoment(
  chapter: Numbered | undefined,
  own: readonly Arrow[],
  known: readonly Arrow[],
  faint: readonly Arrow[],
): Diagram {
  const others = known.filter((arrow) => !own.some((each) => isSameHop(each, arrow)));
  // A watch event and the request that answers it are read together.
  const partners = others.filter((arrow) =>
    own.some((each) => reverses(each, arrow) && each.isWatch !== arrow.isWatch),
  );
  // The chapter's number goes by the order of its arrows, and mustn't move with each hop.
  const added = own.filter((arrow) => !known.some((each) => isSameHop(each, arrow)));

  // While an answer travels, it takes the place of its request.
  const answerTo = (arrow: Arrow) =>
    arrow.isWatch ? undefined : added.find((each) => !each.isWatch && reverses(each, arrow));
  const arrows = [...new Set([...known.map((each) => answerTo(each) ?? each), ...added])];

  return {
    lit: [{ chapter, arrows }],
    faint,
    labeled: own.length > 0 ? [...own, ...partners] : known,
  };
}

const arrowsOutside = (chapters: readonly Chapter[], chapter: Chapter | undefined) =>
  chapters.filter(({ number }) => number !== chapter?.number).flatMap(({ diagram }) => diagram);

/** The whole story, with every number. */
export const wholeDiagram = (chapters: readonly Chapter[]): Diagram => ({
  ...noDiagram,
  lit: chapters.map((chapter) => ({ chapter, arrows: chapter.diagram })),
});

export const diagramOfChapter = (chapter: Chapter): Diagram =>
  atMoment(chapter, [], chapter.diagram, []);

/** Whether a command has worked, and has been played. Its story may stay open for a minute, in case a pod still fails. */
export const hasSucceeded = (motion: Motion | undefined, { results }: Outcome): boolean =>
  motion?.chapters[0] !== undefined && !motion.hop && results?.[motion.root]?.tone === 'good';

/** A fault's story goes on for minutes, so each of its pauses shows all that has happened. */
export const isTold = ({ hop, isOver, line }: Motion, isSuccess: boolean): boolean =>
  hop === undefined && (isOver || isSuccess || line === '');

export function diagramOfMotion(motion: Motion, isSuccess = false): Diagram {
  const { hop, chapters } = motion;
  if (isTold(motion, isSuccess)) return wholeDiagram(chapters);

  const chapter = hop ? hop.chapter : (motion.lastTold ?? chapters.at(-1));
  const known = chapter?.diagram ?? [];
  const diagram = atMoment(chapter, hop?.arrows ?? [], known, arrowsOutside(chapters, chapter));
  return hop ? diagram : { ...diagram, labeled: [] };
}

/** A step without arrows has the number on a component that it lights, which may not be its chapter's actor. */
export function actedIn(chapter: Numbered, highlighted: readonly ElementId[]): Numbered {
  const lit = highlighted.filter((id) => /^(part|machine):/.test(id));
  const actor = lit.find((id) => id === chapter.actor) ?? lit[0] ?? chapter.actor;
  return { ...chapter, actor };
}

/** `stage` is the index of the step's detail that is shown, if one is. */
export function diagramOfStep(shown: ShownStory, stage: number | undefined): Diagram {
  const { story, contents = { sections: [], steps: [] }, isAtEnd } = shown;
  if (isAtEnd) return wholeDiagram(contents.sections.flatMap(({ chapter }) => chapter ?? []));

  // Only what has been told so far is drawn, although the chapters know their whole future.
  const told = story.steps.flatMap((step, at) => {
    const isOpen = at === story.steps.length - 1;
    const details = step.details?.slice(0, isOpen && stage !== undefined ? stage + 1 : undefined);
    const placeOf = (each: StoryStep, index?: number) => ({
      step: each,
      section: sectionAt(contents, { step: at + 1, stage: index }),
    });

    const stages = details?.map(placeOf) ?? [];
    return isOpen && stage !== undefined ? stages : [...stages, placeOf(step)];
  });
  const current = told.at(-1);
  if (current === undefined) return noDiagram;

  const bySection = Map.groupBy(told, ({ section }) => section);
  const arrowsIn = (places: typeof told = []) =>
    withArrows(
      [],
      places.flatMap(({ step }) => arrowsOfStep(step)),
    );
  const known = arrowsIn(bySection.get(current.section));
  const faint = [...bySection].flatMap(([section, places]) =>
    section === current.section ? [] : arrowsIn(places),
  );

  const { arrows, highlighted, messages = [], stillArrows = [] } = current.step;
  const own = arrows.length > 0 ? arrows : [...messages, ...stillArrows];
  const chapter = current.section?.chapter;
  if (own.length > 0) return atMoment(chapter, own, known, faint);

  const lit = [{ chapter: chapter && actedIn(chapter, highlighted), arrows: known }];
  return { lit, faint, labeled: [] };
}
