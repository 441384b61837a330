// A sentence whose parts between backticks are the reader's own names and values. They are set as
// code; nothing is read as HTML.
export function Marked({ text }: { readonly text: string }) {
  return text
    .split('`')
    .map((part, index) => (index % 2 === 0 ? part : <code key={index}>{part}</code>));
}
