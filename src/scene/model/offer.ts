// What a story or a diagnosis suggests that the user does next.
import type { Command } from '#actions/command.ts';
import type { Sentence } from '#text/text.ts';

/** A command that the page offers, with the label of its button. */
export interface Offer {
  readonly label: Sentence;
  readonly command: Command;
  /** It breaks something that works, to show what happens. */
  readonly isExperiment?: true;
  /**
   * Additional commands to run right after it, for example to power on three control plane nodes.
   */
  readonly then?: readonly Command[];
}
