// Finds the values in a text that look like passwords, keys or tokens. It uses patterns instead of
// a parser, because YAML, JSON and command lines are nested in each other. Every repetition is
// bounded, since the text may be large.

export interface CredentialValue {
  /** The key, variable or flag that has the value. Empty if only its format gave it away. */
  readonly name: string;
  /** Only the start of a long one. */
  readonly value: string;
}

/** Only the end counts, so `passwordFile` and `secretName` aren't among them. */
const sensitiveName =
  /(pass(word|wd|phrase)|(^|[_.-]|require|store|key)pass|[_-]pwd?|secret|token|credentials?|(^|[_.-]|master)auth|(api|access|secret|private|signing|encryption|license|master|account|client)[_.-]?key([_-](base|data))?)$/i;
const sensitiveVariable = /^[A-Z0-9_]+_KEY$/;
/** These name a Secret, or hold something public. */
const harmlessName = /(existing|pull|tls)[\w-]{0,20}secret$|(public|topology|label)_?key$/i;
/** A switch, a reference, a path, a placeholder, or the start of something other than text. */
const harmlessValue =
  /^((true|false|yes|no|on|off|null|none|hidden|enabled|disabled)$|\$[\w({]\D|\$\w$|\{\{|[<[{]|\*\*\*|\.{0,2}\/[\w.-]+\/|--?[a-z-]+$|[|>][+-]?$)/i;

const quote = String.raw`\\?["']?`;
const name = String.raw`(?<name>[\w.-]{1,80})`;
const value = String.raw`(?:\\?"(?<double>[^"\\\n]{1,64})|'(?<single>[^'\n]{1,64})|(?<bare>[^\s"'\\,;}]{1,64}))`;
const fieldOf = (key: string) => String.raw`\b${key}${quote}: {0,9}`;
/** Between two fields of one object. A dash would begin the next object. */
const nextField = String.raw`${quote} {0,9}(?:#[^\n]{0,200})?[,\s]{1,200}${quote}`;

/** Values that count if their name is sensitive. */
const namedPatterns = [
  // `key: value`, `"key":"value"`, `KEY=value` and `key = value`. One may be inside another's value.
  String.raw`(?<![\w.-])${name}(?=(?:\\?["']: {0,9}|: {1,9}(?:[|>][+-]?\s{1,99})?|=| = )${value})`,
  // A container's variable, in either order.
  `${fieldOf('name')}${quote}${name}${nextField}${fieldOf('value')}${value}`,
  `${fieldOf('value')}${value}[^\\s,"']{0,999}${nextField}${fieldOf('name')}${quote}${name}`,
  // `--flag value`, also as two items of a list.
  String.raw`(?<![\w-])(?=--)${name}(?=${quote}(?: {1,9}|,\s{0,99}|\s{1,99}- )${value})`,
].map((source) => new RegExp(source, 'g'));

/** Values that count wherever they are. */
const certainPatterns = [
  String.raw`-----BEGIN (?<bare>[A-Z ]{0,20}PRIVATE KEY)`,
  String.raw`\b(?<bare>AKIA[A-Z0-9]{16}|AIza[\w-]{35}|(?:gh[pousr]_|github_pat_|glpat-|xox[abp]-|sk-|sk_live_)[\w-]{20,99}|eyJ[\w-]{10,999}\.eyJ)`,
  String.raw`:\/\/(?<name>[^\s:/@]{0,99}):(?<bare>[^\s/@]{1,99})@`,
  String.raw`\b(?<name>[Aa]uthorization)${quote}: {0,9}${quote}(?:Bearer|Basic|token) ${value}`,
  String.raw`\bcurl\b[^\n|;]{0,200}? (?<name>-u|--user) ${quote}[^\s:]{1,99}:${value}`,
  String.raw`\b(?:mysql\w{0,5}|mariadb)\b[^\n|;]{0,200}? (?<name>-p)${value}`,
  String.raw`\b(?:(?:docker|podman|registry) login|mongosh|sshpass)\b[^\n|;]{0,200}? (?<name>-p) ${value}`,
  String.raw`\bredis-cli\b[^\n|;]{0,200}? (?<name>-a) ${value}`,
].map((source) => new RegExp(source, 'g'));

const matchesOf = (text: string, patterns: readonly RegExp[]): readonly CredentialValue[] =>
  patterns
    .flatMap((pattern) => [...text.matchAll(pattern)])
    .map(({ groups = {} }) => ({
      name: groups['name'] ?? '',
      value: groups['double'] ?? groups['single'] ?? groups['bare'] ?? '',
    }));

const isSensitive = (each: string): boolean =>
  (sensitiveName.test(each) || sensitiveVariable.test(each)) && !harmlessName.test(each);

export function findCredentialValues(text: string): readonly CredentialValue[] {
  const named = matchesOf(text, namedPatterns).filter((each) => isSensitive(each.name));
  const startOf = (each: CredentialValue) => each.value.slice(0, 16);
  const known = new Set(named.map(startOf));
  const unnamed = matchesOf(text, certainPatterns).filter((each) => !known.has(startOf(each)));

  return [...named, ...unnamed].filter((each) => !harmlessValue.test(each.value));
}
