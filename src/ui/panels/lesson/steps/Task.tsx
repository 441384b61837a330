// A step's text, with buttons for any actions in its solution that the text can't offer as a
// command.
import { findSentence, verbatim } from '#text/text.ts';
import type { Action, Block } from '#lesson/lesson.ts';
import { useSay } from '../../../i18n/say.ts';
import { useIsWide } from '../../../design/wide.ts';
import { perform } from '../lesson-player.ts';
import css from '../lesson.module.css';
import { CommandText, Prose } from '../prose/Prose.tsx';
import { usePage } from '../../../store/hooks/use-page.ts';
import { lessonLabels } from '../labels.ts';
import { uiLabels } from '../../../labels/ui.ts';
import { pictureLabels } from '../../../pictures/labels.ts';

interface TaskProps {
  readonly blocks: readonly Block[];
  readonly solution: readonly Action[];
  /**
   * The step's manifest. On a phone it comes after the commands, which it would otherwise push
   * out of view.
   */
  readonly children: React.ReactNode;
}

/** An instruction that takes more of the card than this would hide its own result. */
const maxPinnedShare = 0.5;

/**
 * Pins the instruction while there's room. If the step has a blank, it pins that instead, since the
 * tutor will say how to correct it. What the card scrolls into view stays clear of either.
 */
function pin(instruction: HTMLElement | null): (() => void) | undefined {
  const card = instruction?.parentElement;
  if (!instruction || !card) return undefined;

  const observer = new ResizeObserver(() => {
    const blank = card.querySelector(':scope > [data-commands] [data-fill]');
    const pinned = blank?.closest<HTMLElement>('[data-commands]') ?? instruction;
    const { top, bottom } = pinned.getBoundingClientRect();
    // The commands before the blank may scroll away.
    const shownTop = blank?.getBoundingClientRect().top ?? top;
    const height = bottom - shownTop;

    const fits = height <= card.clientHeight * maxPinnedShare;
    pinned.dataset['pinned'] = String(fits);
    pinned.style.setProperty('--above', `${shownTop - top}px`);
    card.style.scrollPaddingTop = `${fits ? height : 0}px`;
  });

  observer.observe(card);
  observer.observe(instruction);
  return () => observer.disconnect();
}

/** The buttons come before the text's commands if the solution begins with a fault or a repair. */
export function Task({ blocks, solution, children }: TaskProps) {
  const hasRoom = useIsWide();
  const [first, ...rest] = blocks;
  const inlines = first?.kind === 'paragraph' ? first.inlines : [];
  const found = inlines.findIndex((inline) => 'line' in inline);
  const at = found < 0 ? inlines.length : found;
  const words: readonly Block[] =
    first?.kind === 'paragraph'
      ? [{ kind: 'paragraph', inlines: inlines.slice(0, at) }]
      : blocks.slice(0, 1);
  const commands: readonly Block[] =
    found < 0 ? rest : [{ kind: 'paragraph', inlines: inlines.slice(at) }, ...rest];
  const buttons = <ActionButtons solution={solution} />;
  const beginsWithCommand = ['run', 'apply', 'one-of'].includes(solution[0]?.do ?? '');
  return (
    <>
      <div className={css.instruction} ref={pin} data-instruction>
        <Prose blocks={words} />
      </div>
      {hasRoom && children}
      {!beginsWithCommand && buttons}
      {commands.length > 0 && (
        <div data-commands>
          <Prose blocks={commands} />
        </div>
      )}
      {beginsWithCommand && buttons}
      {!hasRoom && children}
    </>
  );
}

function ActionButtons({ solution }: { readonly solution: readonly Action[] }) {
  const say = useSay();
  const isInPicture = solution.some(
    (action) => 'machine' in action && action.do !== 'run' && action.machine.startsWith('@'),
  );

  return (
    <div className={css.actions}>
      {solution.map((action, index) => (
        <ActionButton key={index} action={action} />
      ))}
      {isInPicture && <small className={css.soft}>{say(lessonLabels.inPicture())}</small>}
    </div>
  );
}

function ActionButton({ action }: { readonly action: Action }) {
  const page = usePage();
  const say = useSay();
  const button = (label: React.ReactNode) => (
    <button type="button" className={css.run} onClick={() => perform(page, action)} data-action>
      {label}
    </button>
  );
  if (action.do === 'traffic')
    return button(
      say(lessonLabels[action.rate > 0 ? 'traffic.send' : 'traffic.stop']({ ...action })),
    );
  if (action.do === 'heal-all') return button(say(uiLabels['menu.plugIn']()));
  if (action.do === 'run')
    return action.machine === 'laptop' ? null : button(<CommandText line={action.line} />);
  // No button for a machine given by role (`@`), because the learner has to find it.
  if (!('machine' in action) || action.machine.startsWith('@')) return null;
  if (action.do === 'power')
    return button(
      `${action.machine}: ${say(uiLabels[action.on ? 'menu.powerOn' : 'menu.powerOff']())}`,
    );
  if (!('process' in action)) return null;

  const name = say(
    findSentence(pictureLabels, `part.${action.process}`) ?? verbatim(action.process),
  );

  return button(`${name}: ${say(uiLabels[`menu.${action.do}`]())}`);
}
