// Searches the notes and the glossary. It matches parts of words instead of tokens, because Korean
// attaches particles to its nouns, and people type half of a field's name.
import type { Inline, Term } from './lesson.ts';
import type { NoteBlock, Notes } from './notes.ts';
import { patternOf, stemsOf, synonymsOf } from './search-words.ts';
import { escapeRegExp } from './tutor/words.ts';

/** A sentence, a command or a line of a file. */
export interface Passage {
  readonly text: string;
  readonly isCode: boolean;
  /** It's one of the everyday questions that its section answers. */
  readonly isQuestion?: boolean;
}

export interface Hit {
  readonly notes: Notes;
  readonly section: string;
  readonly passage: Passage;
}

export interface Results {
  readonly terms: readonly Term[];
  readonly hits: readonly Hit[];
  /** Whether weaker hits were left out, or weren't looked for. */
  readonly isCut: boolean;
  /** Matches what to highlight, in its only group. */
  readonly highlight: RegExp | undefined;
}

interface Section {
  readonly id: string;
  readonly passages: readonly Passage[];
  readonly text: string;
}

interface Page {
  readonly notes: Notes;
  /** The lesson's title and key terms. */
  readonly topic: string;
  /** The topic, and the questions that the lesson answers. */
  readonly about: string;
  readonly sections: readonly Section[];
}

/** One word of a query. The rarer it is in the course, the more it weighs. */
interface Word {
  /** Matches the word and its synonyms. */
  readonly pattern: RegExp;
  readonly weight: number;
  /** 1 if the text has the word, a little less for a synonym, and otherwise 0. */
  readonly matchIn: (text: string) => number;
}

type Scored<T> = T & { readonly score: number };

const maxTerms = 3;
const maxHits = 12;
const maxPages = 8;
const maxHitsPerPage = 3;

/** A section must match this share of the query's weight. */
const minShare = 0.25;
/** A term inside a question is defined only if it has this share. "Pod" rarely does. */
const minTermShare = 0.6;
/** A page must reach this share of the best page's score, and a section of its page's best. */
const minScore = 0.45;

/** Words on fewer pages than this weigh about the same. */
const commonCount = 4;
const synonymMatch = 0.8;
/** What a match counts in a listed question, and in code, if it counts 1 in a sentence. */
const questionWeight = 2;
const codeWeight = 0.5;

const namesOf = ({ en, ko, aliases = [] }: Term): readonly string[] => [
  en,
  // People type ServiceAccount as two words.
  en.replace(/(?<=[a-z]{2})(?=[A-Z])/g, ' '),
  ko,
  ...aliases,
];

/** How much of the query a text has, from 0 to 1. */
function shareIn(text: string, words: readonly Word[]): number {
  let found = 0;
  let total = 0;
  for (const { matchIn, weight } of words) {
    found += weight * matchIn(text);
    total += weight;
  }

  return found / total;
}

/** Sorts by score, and drops what is far behind the best. */
function bestOf<T>(all: readonly Scored<T>[], count: number): readonly Scored<T>[] {
  const sorted = all.toSorted((a, b) => b.score - a.score);
  return sorted.filter(({ score }) => score >= minScore * (sorted[0]?.score ?? 0)).slice(0, count);
}

type ToText = (inlines: readonly Inline[]) => string;

function passagesOf(block: NoteBlock, toText: ToText): readonly Passage[] {
  if (block.kind === 'code') return [{ text: block.text, isCode: true }];
  if (block.kind === 'file')
    return block.lines
      .filter(({ isFolded }) => isFolded !== true)
      .map(({ text }) => ({ text: text.replace(/^[\s+-]+/, ''), isCode: true }));

  return ('inlines' in block ? [block.inlines] : block.items)
    .flatMap((inlines) =>
      toText(inlines)
        .trim()
        .split(/(?<=[.?!])\s+/),
    )
    .map((text) => ({ text, isCode: false }));
}

function toPage(notes: Notes, glossary: readonly Term[], toText: ToText): Page {
  const terms = glossary.filter(({ en }) => notes.covers.includes(en));
  const topic = [notes.title, notes.id, ...terms.flatMap(namesOf)].join('\n');

  const sections = notes.sections.map(({ id, questions, blocks, answer }) => {
    const passages = [
      ...questions.map((text) => ({ text, isCode: false, isQuestion: true })),
      ...[...blocks, ...answer].flatMap((block) => passagesOf(block, toText)),
    ];

    return { id, passages, text: passages.map(({ text }) => text).join('\n') };
  });

  const about = [topic, ...notes.sections.flatMap(({ questions }) => questions)].join('\n');
  return { notes, topic, about, sections };
}

const weightOf = ({ isCode, isQuestion }: Passage): number =>
  (isCode && codeWeight) || (isQuestion ? questionWeight : 1);

/** The sections that have enough of the query, and how much the whole page is about it. */
function matchPage(
  { notes, topic, about, sections }: Page,
  words: readonly Word[],
  phrase: RegExp,
) {
  const inTopic = shareIn(topic, words);
  const matches = sections
    .map((section) => ({ section, share: shareIn(section.text, words) }))
    // A lesson that only matches by its topic is represented by its summary.
    .filter(
      ({ section, share }) => Math.max(share, section.id === 'summary' ? inTopic : 0) >= minShare,
    )
    .map(({ section, share }) => ({ section, share, hasPhrase: phrase.test(section.text) }));

  const subject = shareIn(about, words) + (inTopic + shareIn(notes.title, words)) / 2;
  const best = Math.max(
    0,
    ...matches.map(({ share, hasPhrase }) => share + (hasPhrase ? questionWeight : 0)),
  );

  return { notes, matches, subject, score: best + subject };
}

/** The best passage of each of a page's best sections. `phrase` is the query as it was typed. */
function hitsIn(
  { notes, matches }: ReturnType<typeof matchPage>,
  words: readonly Word[],
  phrase: RegExp,
) {
  const hits = matches.flatMap(({ section: { id, passages }, share, hasPhrase }) => {
    const scores = passages.map(
      (each) =>
        shareIn(each.text, words) * weightOf(each) +
        (hasPhrase && phrase.test(each.text) ? questionWeight : 0),
    );

    const best = Math.max(...scores);
    const passage = passages[scores.indexOf(best)];
    return passage === undefined ? [] : [{ notes, section: id, passage, score: best + share / 2 }];
  });

  return bestOf<Hit>(hits, maxHitsPerPage);
}

export class CourseSearch {
  private readonly pages: readonly Page[];
  /** Each name of each term, as its stems. */
  private readonly names: readonly { readonly term: Term; readonly name: string }[];

  constructor(pages: readonly Notes[], glossary: readonly Term[], toText: ToText) {
    this.pages = pages.map((notes) => toPage(notes, glossary, toText));
    this.names = glossary.flatMap((term) =>
      namesOf(term).map((name) => ({ term, name: stemsOf(name).join(' ') })),
    );
  }

  /** Only the best hits, unless `findsAll`. */
  find(query: string, findsAll = false): Results {
    const stems = stemsOf(query);
    if (stems.length === 0) return { terms: [], hits: [], isCut: false, highlight: undefined };

    const words = this.weigh(stems);
    const sources = words.map(({ pattern }) => pattern.source).join('|');
    return {
      terms: this.findTerms(query, stems.join(' '), words),
      ...this.findHits(words, new RegExp(`(?<![a-z])${escapeRegExp(query.trim())}`, 'i'), findsAll),
      highlight: new RegExp(`((?:${sources})[a-z]*)`, 'i'),
    };
  }

  /** The names of the terms that occur in a query. */
  private namesIn(stemmed: string) {
    return this.names.filter(({ name }) => ` ${stemmed} `.includes(` ${name} `));
  }

  /** The terms with that name, or else those that begin with the query, or else its subject. */
  private findTerms(query: string, stemmed: string, words: readonly Word[]): readonly Term[] {
    const candidates = [
      this.names.filter(({ name }) => name === stemmed),
      this.names.filter(({ name }) => ` ${name}`.includes(` ${stemmed}`)),
      this.namesIn(stemmed)
        .filter(({ name }) => shareIn(name, words) >= minTermShare)
        .toSorted((a, b) => b.name.length - a.name.length)
        .slice(0, 1),
    ];
    const terms = new Set(candidates.find(({ length }) => length > 0)?.map(({ term }) => term));

    const isExact = ({ en, ko }: Term) =>
      [en, ko].some((name) => name.toLowerCase() === query.trim().toLowerCase());

    return [...terms]
      .toSorted((a, b) => Number(isExact(b)) - Number(isExact(a)))
      .slice(0, maxTerms);
  }

  /** A word of a term also matches that term's names, so English finds Korean text. */
  private weigh(stems: readonly string[]): readonly Word[] {
    const named = this.namesIn(stems.join(' '));

    return stems.map((stem) => {
      const names = named
        .filter(({ name }) => name.split(' ').includes(stem))
        .flatMap(({ term }) => [term.en, term.ko]);
      const exact = patternOf([...names, stem]);
      const synonyms = synonymsOf(stem);
      const pattern = patternOf([...names, stem, ...synonyms]);
      const matchIn = (text: string): number => {
        if (!pattern.test(text)) return 0;
        return synonyms.length === 0 || exact.test(text) ? 1 : synonymMatch;
      };

      return { pattern, matchIn, weight: this.rarityOf(pattern) };
    });
  }

  /** Grows as fewer pages have the word. A page that only mentions it counts a third. */
  private rarityOf(pattern: RegExp): number {
    let count = 0;
    for (const { about, sections } of this.pages) {
      if (pattern.test(about)) count += 1;
      else if (sections.some(({ text }) => pattern.test(text))) count += 1 / 3;
    }

    // A word that the course never uses mustn't outweigh the others.
    return count === 0 ? 0.5 : Math.sqrt(this.pages.length / (count + commonCount));
  }

  /** Every lesson's best hit comes before any lesson's second, so that one can't hide the others. */
  private findHits(words: readonly Word[], phrase: RegExp, findsAll: boolean) {
    const [hitLimit, pageLimit] = findsAll ? [Infinity, Infinity] : [maxHits, maxPages];
    const matched = bestOf(
      this.pages.map((page) => matchPage(page, words, phrase)),
      Infinity,
    );
    // Scoring passages takes most of the time, so it's only done for the likeliest pages.
    const likeliest = matched.slice(0, hitLimit);
    const scored = likeliest.flatMap((page) => {
      const [first, ...others] = hitsIn(page, words, phrase);
      return first === undefined ? [] : [{ first, others, score: first.score + page.subject }];
    });

    const ranked = bestOf(scored, Infinity);
    const best = ranked.slice(0, pageLimit);
    const hits = [...best.map(({ first }) => first), ...best.flatMap(({ others }) => others)];
    const isCut =
      hits.length > hitLimit ||
      ranked.length > pageLimit ||
      (hits.length > 0 && matched.length > hitLimit);

    return { hits: hits.slice(0, hitLimit), isCut };
  }
}
