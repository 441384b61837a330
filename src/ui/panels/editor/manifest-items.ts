// The part of the file's menu that has to parse YAML: its snippets, and the list of its objects.
import { defineTexts } from '#text/text.ts';
import { lineOf, objectsIn } from '#scene/draw/apps/manifest-lines.ts';
import type { MenuItems } from '../../design/Menu.tsx';
import { say } from '../../i18n/say.ts';
import type { Page } from '../../store/page.ts';
import { Insertions } from './insertions.ts';
import type { OpenFile } from './open-file.ts';
import { snippetsAt, withSnippet, type Snippet } from './snippets.ts';

const texts = defineTexts('manifest-menu', {
  group: 'Edit',
  add: 'Add to {{name}}: a probe, a Service…',
  goTo: 'Go to an object',
  undo: 'Undo the last edit',
  failed: 'This can’t be added without changing other parts of the file.',
});

export function manifestItems(page: Page, { path, text }: OpenFile): MenuItems {
  const insertions = page.part(Insertions);
  const item = (label: string, change: () => void) => ({
    label,
    run() {
      page.files.open(path);
      page.view.report({ type: 'fileOpened' });
      change();
    },
  });

  const insert = (snippet: Snippet) => {
    const after = withSnippet(text, snippet);
    if (after === undefined) page.notices.showProblem(say(texts.failed()));
    else insertions.insert(path, after);
  };

  const group = say(texts.group());
  const snippets = snippetsAt(text, insertions.cursorLine);
  const objects = objectsIn(text).map((each) => ({ ...each, line: lineOf(each, []) }));
  const before = insertions.textBefore(path);
  return [
    snippets[0] !== undefined && {
      group,
      label: say(texts.add({ name: snippets[0].workload })),
      items: snippets.map((each) => item(say(each.label), () => insert(each))),
    },
    objects.length > 1 && {
      group,
      label: say(texts.goTo()),
      items: objects.map(({ kind, name, line }) =>
        item(`${line}: ${kind} ${name}`, () => page.files.goTo(line)),
      ),
    },
    // A phone has no key for this.
    before !== undefined && {
      group,
      ...item(say(texts.undo()), () => page.files.edit(path, before)),
    },
  ];
}
