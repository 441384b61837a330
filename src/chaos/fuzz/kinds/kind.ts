// The interface of a fuzz target other than API requests.
import type { Random } from '#kernel/host.ts';

/** A description of the problem, or undefined. An exception also counts as a problem. */
export type FuzzProblem = string | undefined;

export interface Kind {
  readonly name: string;
  /** The number of attempts per thousand requests. */
  readonly perThousand: number;
  /** Makes one attempt and reports its input to `note`, so that it can be reproduced. */
  attempt(random: Random, note: (input: string) => void): FuzzProblem | Promise<FuzzProblem>;
  /** Releases any resources that the attempts opened. */
  close?(): void;
}
