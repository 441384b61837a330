// The ways in which a manifest arrives: saved by some program, or pasted from a blog or a chat.

const utf16 = (text: string) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le');
const separators = /^---$/gm;

export const pastes: Readonly<Record<string, (text: string) => string | Buffer>> = {
  'UTF-8 with a BOM': (text) => `\ufeff${text}`,
  'UTF-16LE from PowerShell': utf16,
  'UTF-16BE': (text) => utf16(text).swap16(),
  CRLF: (text) => text.replaceAll('\n', '\r\n'),
  'no last newline': (text) => text.trimEnd(),
  'non-breaking indentation': (text) => text.replace(/^ +/gm, (all) => '\u00a0'.repeat(all.length)),
  'every other space non-breaking': (text) => text.replaceAll('  ', '\u00a0 '),
  'every space non-breaking': (text) => text.replaceAll(' ', '\u00a0'),
  'a zero-width space first': (text) => `\u200b${text}`,
  'a zero-width space in empty lines': (text) => text.replace(/^(?=---$)/gm, '\u200b\n'),
  'a fence': (text) => `\`\`\`yaml\n${text}\`\`\`\n`,
  'a whole answer': (text) => `Here is the file:\n\n\`\`\`yaml\n${text}\`\`\`\n\nApply it.\n`,
  'a prompt': (text) => `$ cat app.yaml\n${text}`,
  'a here-document': (text) => `cat <<EOF | kubectl apply -f -\n${text}EOF\n`,
  'en dashes in lists': (text) => text.replace(/^( *)- /gm, '$1– '),
  'curly quotes': (text) => text.replace(/"(.*?)"/g, '“$1”').replace(/'(.*?)'/g, '‘$1’'),
  'two hyphens for the separator': (text) => text.replace(separators, '--'),
  'an em dash for the separator': (text) => text.replace(separators, '—'),
  'no separator': (text) => text.replace(/^---\n/gm, ''),
  'an unclosed quote': (text) => text.replace(/^([^"'#\n]*: (["'])[^"'\n]+)\2$/m, '$1'),
  'an equals sign': (text) => text.replace(/^( *)image: /m, '$1image = '),
};
