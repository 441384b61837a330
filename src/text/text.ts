// Typed texts. A text is declared in English next to the code that uses it, and the compiler checks
// the parameters of each use against its placeholders. Other languages are in `locales/`.

/**
 * A template such as `{{node}} has no power.` A placeholder may specify formats, which are listed
 * in `formats.ts`: `{{count, word}}` is "three", `{{left, pod|pods}}` is "1 pod", and
 * `{{node, 이}}` adds the matching Korean particle. With `one` and `other`, and optionally `zero`,
 * the `count` parameter selects the template.
 */
export type Template =
  | string
  | { readonly zero?: string; readonly one: string; readonly other: string };

/**
 * An English template. `extraParams` names parameters that only translations use, as in
 * `{ en: 'It is gone.', extraParams: ['kind'] }`.
 */
export type Declaration =
  | Template
  | { readonly en: Template; readonly extraParams: readonly string[] };

/** A text that translators see. */
export interface SingleText {
  /** Finds its translations. Without one, it's the same in every language. */
  readonly key?: string;
  readonly en: Template;
}

/** Several sentences in a row (`joinSentences`). Each is translated by itself. */
export interface JoinedText {
  readonly parts: readonly Sentence[];
  readonly separator: string;
  readonly end: string;
  /** Leaves out the parts' `**`. */
  readonly isPlain?: boolean;
}

export type Text = SingleText | JoinedText;

/** A text with its parameters. It is plain data, so the worker can send it to the page. */
export interface Sentence {
  /** Identifies the text, for tests and links. No logic may depend on what it spells (scripts/lint/text-keys.ts). */
  readonly key: string;
  readonly params: Readonly<Record<string, string | number>>;
  readonly text: Text;
  /** What it tells, for a figure, whose captions must agree with what it draws. */
  readonly topic?: 'pod-count' | 'filtering' | 'deletion' | 'node';
}

type NameOf<Placeholder> = Placeholder extends `${infer Name},${string}` ? Name : Placeholder;

type PlaceholdersOf<T> = T extends `${string}{{${infer Placeholder}}}${infer Rest}`
  ? NameOf<Placeholder> | PlaceholdersOf<Rest>
  : T extends { readonly other: string }
    ? 'count' | PlaceholdersOf<T[keyof T]>
    : never;

type NamesOf<T> = T extends {
  readonly en: infer En;
  readonly extraParams: readonly (infer Extra)[];
}
  ? PlaceholdersOf<En> | Extra
  : PlaceholdersOf<T>;

/** The page fills in `runtime`, the name of the cluster's container runtime. */
type ParamNames<T extends Declaration> = Exclude<NamesOf<T>, 'runtime'> & string;

/** The parameters of a text: one for each placeholder, and its `extraParams`. */
type ParamsOf<T extends Declaration> = { readonly [Name in ParamNames<T>]: string | number };

/** Turns a text into a sentence. A text without placeholders takes no argument. */
export type SentenceMaker<T extends Declaration> = [ParamNames<T>] extends [never]
  ? () => Sentence
  : (params: ParamsOf<T>) => Sentence;

export const englishOf = (declared: Declaration): Template =>
  typeof declared === 'object' && 'en' in declared ? declared.en : declared;

/**
 * Declares a text.
 *
 * @example
 * const rebooted = defineText('input.reboot', 'You rebooted {{machine}}.');
 * rebooted({ machine: 'w1' });
 */
export function defineText<const T extends Declaration>(
  key: string,
  declared: T,
): SentenceMaker<T> {
  const text = { key, en: englishOf(declared) };
  const make = (params: Sentence['params'] = {}): Sentence => ({ key, params, text });
  return make as SentenceMaker<T>;
}

/** `input` and `reboot` make `input.reboot`. A prefix that ends in a colon, like `ui:`, needs no dot. */
export const keyOfText = (prefix: string, name: string): string =>
  prefix.endsWith(':') ? prefix + name : `${prefix}.${name}`;

/** Declares several texts. The key of each is `prefix`, a dot and its name. */
export function defineTexts<const T extends Readonly<Record<string, Declaration>>>(
  prefix: string,
  texts: T,
): { readonly [Name in keyof T]: SentenceMaker<T[Name]> } {
  const makers = Object.entries(texts).map(([name, text]) => [
    name,
    defineText(keyOfText(prefix, name), text),
  ]);

  return Object.fromEntries(makers);
}

/** Any result of `defineTexts`. */
export type Texts = Readonly<Record<string, (params: never) => Sentence>>;

/**
 * Picks a text by a name that is only known at run time, so the compiler can't check its
 * parameters. Undefined if there is no such text.
 */
export function findSentence(
  texts: Texts,
  name: string,
  params: Sentence['params'] = {},
): Sentence | undefined {
  return Object.hasOwn(texts, name) ? texts[name]?.(params as never) : undefined;
}

/**
 * Adds values that the text does not show, for code that reads the sentence: the timeline pairs a
 * fault with its repair by `name`, for example.
 */
export function withDetails(sentence: Sentence, details: Sentence['params']): Sentence {
  return { ...sentence, params: { ...details, ...sentence.params } };
}

/** Wraps a name or message from the cluster, which is the same in every language. */
export const verbatim = (text: string): Sentence => ({
  key: 'verbatim',
  params: { text },
  text: { en: '{{text}}' },
});
