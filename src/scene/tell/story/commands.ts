// Splits the effects of a line such as `a; b && c` by command, so that each command is credited
// with its own requests, output and exit code. A pipeline or a loop is one command.
import type { Effect } from '../../judge/effects/effect.ts';

export interface LineCommand {
  /** How many earlier commands used the cluster. A fault's story has one command. */
  readonly index: number;
  /** Includes the cluster's reactions to its writes. */
  readonly effects: Effect[];
}

/** Whether the command itself did or saw this. The cluster's reactions may come during a later one. */
export const isClientSide = ({ actor, data }: Effect): boolean =>
  actor === 'user' || /^(printed|watched|response|net\..*|(core)?dns\..*)$/.test(data.type);

const shellTypes = ['command.started', 'output.redirected', 'printed', 'exit'];
const usesCluster = ({ effects }: LineCommand): boolean =>
  effects.some((effect) => isClientSide(effect) && !shellTypes.includes(effect.data.type));

export class Commands {
  /** The command that is running, or that ran last. */
  latest: LineCommand = { index: 0, effects: [] };
  private readonly all = [this.latest];
  private readonly byEffect = new Map<Effect, { owner: LineCommand; exits: number }>();
  private writer: LineCommand | undefined;
  private exits = 0;

  add(effect: Effect): void {
    const { actor, data } = effect;
    const owner = isClientSide(effect) ? this.latest : (this.writer ?? this.latest);
    owner.effects.push(effect);
    this.byEffect.set(effect, { owner, exits: this.exits });
    if (actor === 'user' && data.type === 'write') this.writer = owner;
    if (data.type !== 'exit') return;
    if (this.exits > 0 || !data.isLast) this.exits++;
    if (data.isLast) return;
    this.latest = { index: this.all.filter(usesCluster).length, effects: [] };
    this.all.push(this.latest);
  }

  ownerOf(effect: Effect): LineCommand {
    return this.byEffect.get(effect)?.owner ?? this.latest;
  }

  /** How many commands had ended before the effect. Always 0 in a line with one command. */
  exitsBefore(effect: Effect): number {
    return this.byEffect.get(effect)?.exits ?? 0;
  }

  /** Whether it's the point of the line: the last command that wrote, or the only one that read. */
  isMain(command: LineCommand): boolean {
    const [only = this.latest, ...others] = this.all.filter(usesCluster);
    return this.writer ? command === this.writer : command === only && others.length === 0;
  }

  /** A `sleep`, `cd` or `echo` next to other commands isn't worth a step. */
  isMinor(command: LineCommand): boolean {
    return !usesCluster(command) && !this.isMain(command);
  }
}
