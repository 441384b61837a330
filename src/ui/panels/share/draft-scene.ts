// Where a figure starts: with what the page shows, or with an example.
import { exampleIn, outlineRun, type DraftEntry, type Outline } from './from-run.ts';
import { minutesAndSeconds } from '../../i18n/format.ts';
import { say } from '../../i18n/say.ts';
import { GroupChoices, notableGroups } from '../../pictures/timeline/open-groups.ts';
import type { Page } from '../../store/page.ts';
import type { Shared } from './pack-moment.ts';

const maxLabelLength = 44;

/** The names of the timeline's open groups. Undefined if nobody has chosen any. */
async function openLanes(page: Page): Promise<readonly string[] | undefined> {
  const { chosen } = page.part(GroupChoices).state;
  const question = page.apps.state.timeline;
  const model = chosen.size > 0 && (await page.session.query({ query: 'timeline', ...question }));
  if (!model) return question.lanes;

  const notable = notableGroups(model);
  const open = model.groups.filter(({ id }) => chosen.get(id) ?? notable.includes(id));

  return ['requests', ...open.map(({ id, workload }) => workload?.name ?? id)];
}

/** `from` is the index of the first input to show. Undefined if the user has done nothing to show. */
export async function outlinePage(
  page: Page,
  { watched: run, momentMs }: Shared,
  from: number | undefined,
): Promise<Outline | undefined> {
  const { language } = page.settings.state;
  return outlineRun(
    {
      run,
      momentMs,
      language,
      view: page.view.state.picture,
      focus: page.focus.state.focus,
      lanes: await openLanes(page),
      ask: (query) => page.session.query(query),
    },
    from,
  );
}

export async function loadExample(page: Page, name: string): Promise<string> {
  const response = await fetch(new URL(`figures/${name}.html`, page.address.pageUrl));
  if (!response.ok) throw new Error(`${response.url}: HTTP ${response.status}`);
  return exampleIn(page.settings.state.language, await response.text());
}

export function describeEntry({ atMs, command, label }: DraftEntry): string {
  const text = command.do === 'run' ? command.line : label && say(label);
  return `${minutesAndSeconds(atMs)} ${(text ?? command.do).slice(0, maxLabelLength)}`;
}
