// Renders the parts of a sentence that are between backticks as code. Nothing is interpreted as
// HTML.
import { Words } from './Words.tsx';

export function Marked({ text }: { readonly text: string }) {
  return text.split('`').map((part, index) =>
    index % 2 === 0 ? (
      part
    ) : (
      <code key={index}>
        <Words text={part} />
      </code>
    ),
  );
}

/** Sets the term of a definition, which is marked `**like this**`, in bold. */
export function Definition({ text }: { readonly text: string }) {
  return text
    .split('**')
    .map((part, at) => (at % 2 === 0 ? <Marked key={at} text={part} /> : <b key={at}>{part}</b>));
}
