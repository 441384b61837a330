// What a blog, a chat or a phone's keyboard puts in place of plain characters, or around them.

/** What was found in a pasted text. `sign` is the character or the word, as it was written. */
export interface Finding<Cause extends string> {
  readonly cause: Cause;
  readonly sign: string;
  /** 1-based. */
  readonly line: number;
}

/** The findings, by line, and the whole text without them. */
export interface Cleaned<Cause extends string> {
  readonly findings: readonly [Finding<Cause>, ...Finding<Cause>[]];
  readonly text: string;
}

// These go between the brackets of a pattern.
export const spaces = '\\u00a0\\u1680\\u2000-\\u200a\\u202f\\u205f\\u3000';
export const dashes = '\\u2010-\\u2015\\u2212';
export const quotes = '“”„‟″‘’‚‛';
const invisibles = '\\u00ad\\u200b-\\u200f\\u202a-\\u202e\\u2060-\\u2064\\u2066-\\u2069\\ufeff';

export const specialSpace = new RegExp(`[${spaces}]`, 'g');
/** Emoji and some scripts join their letters with U+200C and U+200D. */
export const invisible = new RegExp(`(?!(?<=[^\\0-\\x7f])[\\u200c\\u200d])[${invisibles}]`, 'g');
/** These look the same as `-`, so they may be inside a name too. */
export const lookalikeHyphen = /[\u2010\u2011]/g;
export const fence = /^\s*(```+|~~~+) *([\w-]*)[^`]*$/;

/** `$`, `%`, `user@host:~$`, `[root@host ~]#`, `master $` and busybox's `/ #`. */
export const shellPrompt =
  /^\s*(?:\(\S+\) )?(?:[$%❯➜]|(?:\[ ?[\w.-]+@[^\]]+\]|[\w.-]+@[\w.-]+(?:[: ][^\s$#]*)?|[~/][\w./-]*) ?[$#%]|[\w-]+ ?\$)(?: +|$)/;

export const withPlainSpaces = (text: string): string =>
  text.replace(specialSpace, ' ').replace(invisible, '');

/** An apostrophe stays if it would end a text in single quotes. */
export const withStraightQuotes = (text: string): string =>
  text.replace(/[“”„‟″]/g, '"').replace(/‘/.test(text) ? /[‘‚‛]|(?<!\w)’|’(?!\w)/g : /[‚‛’]/g, "'");

/** A dash at the start of a flag was one hyphen or two, which only the flag's name can tell. */
export function asFlag(dash: string, name: string): string {
  const isShort = /^(?!rm$)([a-z]{1,2}|(?=.*[A-Z])[a-zA-Z]{1,4}|o(yaml|json|wide))$/.test(name);
  return isShort && dash !== '—' && dash.length === 1 ? '-' : '--';
}

/** `U+00A0`. */
export const codeOf = (sign: string): string =>
  `U+${sign.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`;
