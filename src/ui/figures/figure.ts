// Defines a figure: a small cluster, one close-up of it, and the reader's controls. A figure only
// issues commands. Everything that the reader then sees comes from the simulation.
import type { Command } from '#actions/command.ts';
import type { Run } from '#actions/run.ts';
import type { Sentence } from '#text/text.ts';
import type { CloseUp, Subject } from '#scene/model/closeups/close-up.ts';
import type { PodTile } from '#scene/model/closeups/pod-tile.ts';
import { newRun, openingMs } from '#session/run/opening.ts';
import type { Manifest } from './manifests.ts';
import type { SettingName } from './setting-names.ts';

/** All of a figure's state, apart from its simulation. */
export interface FigureState {
  /** The object that the figure is about. */
  readonly main: Manifest;
  readonly others: readonly Manifest[];
  readonly values: Readonly<Partial<Record<SettingName, number>>>;
  /** Counts button presses, starting at 1. Used to number new objects. */
  readonly round: number;
  /** What the reader has picked: a label selector or a resource. */
  readonly selection: string;
}

/** The effect of one control. */
export interface Act {
  readonly commands: readonly Command[];
  /** Whether to show the last command's story step by step, because it happens too fast to see. */
  readonly hasStory?: boolean;
  readonly selection?: string;
}

/** A number that the reader sets. Its name is also the attribute that sets its initial value. */
export interface Setting {
  readonly name: SettingName;
  readonly label: Sentence;
  /** A `switch` has the choices 0 and 1. */
  readonly look: 'stepper' | 'slider' | 'switch';
  readonly choices: readonly number[];
  readonly initial: number;
  /**
   * The path of the field in `spec` that provides the initial value when the author supplies an
   * object.
   */
  readonly field?: readonly string[];
  /**
   * `restart` restarts the figure. Without `change`, the value takes effect on the next button
   * press.
   */
  readonly change?: 'restart' | ((value: number, state: FigureState) => Act);
}

export interface FigureButton<Model> {
  readonly id: string;
  readonly label: Sentence;
  readonly isPrimary?: boolean;
  /** Undefined while the button has nothing to act on. It is then disabled. */
  act(state: FigureState, model: Model): Act | undefined;
}

type CloseUpName = CloseUp['name'];
type ModelOf<Name extends CloseUpName> = Extract<CloseUp, { readonly name: Name }>;

export interface Figure<Name extends CloseUpName = CloseUpName> {
  /** Overrides for the default cluster of one control plane node and three workers. */
  cluster?(state: FigureState): Partial<Pick<Run, 'preset' | 'shape' | 'equipped'>>;
  /** The figure's own objects. The first is the main one. */
  readonly objects: readonly [Manifest, ...Manifest[]];
  /** The kinds that an author's object can have in order to replace the main one. */
  readonly kinds?: readonly string[];
  /** The setup commands, each with the number of seconds to wait after it. */
  setUp(state: FigureState): readonly (readonly [Command, number])[];
  subject(state: FigureState): Extract<Subject, { readonly name: Name }>;
  /** Simulated seconds per real second. */
  readonly speed: number;
  /** The simulation pauses this many simulated seconds after the reader's last action. */
  readonly restsAfter: number;
  /**
   * For a figure that gets taller when it's used: its greatest height in the article's column, in
   * pixels. It starts at that height, so that the text below it doesn't move.
   */
  readonly reservedHeight?: number;
  /** Describes what the reader can do. It's shown until there's another caption to show. */
  readonly hint: Sentence;
  /** Draws the `loop` close-up as copies of an app on servers, without Kubernetes' terms. */
  readonly isPlain?: boolean;
  /** Skips some steps of a story, even though they have this figure's close-up. */
  showsStep?(model: ModelOf<Name>): boolean;
  /**
   * For a close-up of one event: keeps a story's last picture and sentence until the next story.
   */
  readonly keepsLastStep?: boolean;
  /** Whether the caption shows command output, not just errors. */
  readonly showsOutput?: boolean;
  readonly settings?: readonly Setting[];
  readonly buttons?: readonly FigureButton<ModelOf<Name>>[];
  pressMachine?(machine: string, model: ModelOf<Name>): Act;
  pressPod?(pod: PodTile, model: ModelOf<Name>): Act;
  pressLabel?(label: string, state: FigureState): Act;
}

/** The author's options: attributes by name, and the objects from `yaml`. */
export interface FigureOptions {
  readonly attributes?: Readonly<Record<string, string>>;
  readonly objects?: readonly Manifest[] | undefined;
}

function valueOf({ name, choices, initial }: Setting, text: string | undefined): number {
  if (text === undefined) return initial;
  if (text.trim() !== '' && choices.includes(Number(text))) return Number(text);
  throw new Error(`${name}="${text}" is not one of ${choices.join(', ')}.`);
}

function valueInSpec({ field }: Setting, { spec }: Manifest): string | undefined {
  const value = field?.reduce<unknown>(
    (at, key) => (at as Record<string, unknown> | undefined)?.[key],
    spec,
  );

  return typeof value === 'number' ? String(value) : undefined;
}

/** @throws if an attribute has no valid value, or the author's objects do not suit the figure. */
export function firstState(figure: Figure, { attributes, objects }: FigureOptions): FigureState {
  const { kinds = [], settings = [] } = figure;
  const main = objects ? objects.find(({ kind }) => kinds.includes(kind)) : figure.objects[0];
  if (main === undefined)
    throw new Error(
      kinds.length === 0
        ? 'This figure takes no yaml.'
        : `The yaml of this figure needs one of these kinds: ${kinds.join(', ')}.`,
    );

  const values = settings.map((each) => [
    each.name,
    valueOf(each, attributes?.[each.name] ?? valueInSpec(each, main)),
  ]);

  return {
    main,
    others: (objects ?? figure.objects).filter((each) => each !== main),
    values: Object.fromEntries(values) as FigureState['values'],
    round: 1,
    selection: '',
  };
}

/** The run up to the moment when the reader takes over, and that moment in milliseconds. */
export function startOf(figure: Figure, state: FigureState): { run: Run; nowMs: number } {
  const { preset = 'default', ...more } = figure.cluster?.(state) ?? {};
  let nowMs = openingMs(preset);
  const inputs = figure.setUp(state).map(([command, seconds]) => {
    const atMs = nowMs;
    nowMs += 1000 * seconds;
    return { atMs, command };
  });

  return { run: { ...newRun(preset), ...more, inputs }, nowMs };
}
