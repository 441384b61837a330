// The playing chapter's words.
import type { Chapter } from '#scene/tell/story/chapters.ts';
import { useSay } from '../i18n/say.ts';
import { Marked } from '../design/Marked.tsx';

/** A longer value would push the sentence out of its two lines. */
const maxSettingLength = 36;

/** If a setting decided, the sentence ends with it. Activity explains it, and links to its line. */
export function ChapterSentence({ chapter }: { readonly chapter: Chapter }) {
  const text = useSay()(chapter.sentence);
  const setting = chapter.settings
    .map(({ sentence }) => String(sentence.params['setting']))
    .find((each) => each.includes(': ') && each.length <= maxSettingLength && !text.includes(each));

  return (
    <>
      <span data-spoken="chapter">
        <Marked text={text} />
      </span>
      {setting && <Marked text={` (\`${setting}\`)`} />}
    </>
  );
}
