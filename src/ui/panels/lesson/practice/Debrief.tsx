// Shown after an incident: the learner's result and timeline, and what happened to the real team.
import { textsIn } from '#actions/credentials.ts';
import { defineTexts } from '#text/text.ts';
import type { Incident, LessonProse } from '#lesson/lesson.ts';
import { actionsBetween, dayMs, type Milestone } from '#lesson/on-call.ts';
import { Marked } from '../../../design/Marked.tsx';
import { useSay } from '../../../i18n/say.ts';
import { span } from '../../../i18n/format.ts';
import { confirmSharing } from '../../credentials.ts';
import { CopyButton } from '../CopyButton.tsx';
import css from '../lesson.module.css';
import { linkTo } from '../links.ts';
import { Inlines } from '../prose/Prose.tsx';
import { Replay } from './Replay.tsx';
import { packReplay } from './replay-link.ts';
import { useLesson, usePage, useRun } from '../../../store/hooks/use-page.ts';
import { useLanguage } from '../../../i18n/set-up.ts';
import { lessonLabels } from '../labels.ts';
import shelf from '../shelf.module.css';

const lostTexts = defineTexts('debrief.lost', {
  ResourceQuota:
    'Your fix removed the quota `{{name}}`. Nothing stops its namespace from using up the cluster now.',
  LimitRange:
    'Your fix removed the LimitRange `{{name}}`. New pods no longer get its defaults and bounds.',
  NetworkPolicy:
    'Your fix removed the NetworkPolicy `{{name}}`. The traffic that it was meant to block is allowed too.',
  PodDisruptionBudget:
    'Your fix removed the PDB `{{name}}`. A drain can now evict all of its pods at once.',
  ValidatingWebhookConfiguration:
    'Your fix removed the webhook `{{name}}`. Its rules aren’t enforced until someone restores it.',
  ValidatingAdmissionPolicyBinding:
    'Your fix removed the binding `{{name}}`. Its admission policy is no longer enforced.',
});

export function Debrief({
  id,
  incident,
  prose,
}: {
  readonly id: string;
  readonly incident: Incident;
  readonly prose: LessonProse;
}) {
  const page = usePage();
  const say = useSay();
  const language = useLanguage();
  const attempt = useLesson((state) => state.attempt);
  const isForeign = useLesson((state) => state.isForeign);
  const { milestones = [], day, usedShowMe, isShared, sawPicture } = attempt;
  const [first, last] = [milestones[0], milestones.at(-1)];
  if (first === undefined || last === undefined) return null;

  const time = span(Math.max(1, Math.round((last.atMs - first.atMs) / 1000)) * 1000);
  const blindly =
    sawPicture === true || isShared === true ? '' : say(lessonLabels['onCall.blind']());
  const result =
    say(lessonLabels['onCall.result']({ time, count: last.lost })) +
    (usedShowMe === true ? say(lessonLabels['onCall.shown']()) : blindly);
  const dates = new Intl.DateTimeFormat(language, {
    day: 'numeric',
    month: 'short',
    timeZone: 'UTC',
  });
  const name = day === undefined ? `“${prose.title}”` : dates.format(day * dayMs);
  return (
    <>
      <section className={shelf.copy}>
        <h3>{say(lessonLabels[isShared === true ? 'onCall.theirs' : 'onCall.yours']())}</h3>
        <p className={css.seen} data-result>
          {result}
        </p>
        {attempt.lostProtections?.map(({ kind, name }, at) => (
          <p key={`${language} ${at}`} className={css.hint} data-lost-protection={kind}>
            <Marked text={say(lostTexts[kind]({ name }))} />
          </p>
        ))}
        <Timeline milestones={milestones} />
      </section>
      <section className={css.next}>
        <h3>{say(lessonLabels['onCall.real']())}</h3>
        <p>
          <Inlines inlines={prose.end.texts['real']} />
        </p>
        <small className={css.soft}>{incident.source}</small>
      </section>
      {isShared !== true && !isForeign && (
        <>
          <CopyButton
            label={say(lessonLabels['onCall.copyResult']())}
            makeText={() => `Terrarium ${name}: ${result}\n${linkTo(page, 'lesson', id)}`}
          />
          <CopyButton
            label={say(lessonLabels['onCall.copyReplay']())}
            makeText={async () =>
              (await confirmSharing(page, textsIn(await page.session.readRun())))
                ? linkTo(page, 'replay', await packReplay(page, id, attempt))
                : undefined
            }
          />
        </>
      )}
    </>
  );
}

/** Each milestone lists the actions that led to it. */
function Timeline({ milestones }: { readonly milestones: readonly Milestone[] }) {
  const say = useSay();
  const moments = useRun((run) => run.moments);
  const actions = actionsBetween(moments, milestones[0]?.atMs ?? 0, Infinity);
  const stops = milestones.map(({ kind, atMs, lost }, index) => ({
    id: kind,
    atMs,
    title: say(lessonLabels[`onCall.milestone.${kind}`]()),
    actions: actions.filter(
      (action) => milestones.findIndex((each, at) => at > 0 && each.atMs >= action.atMs) === index,
    ),
    note: lost > 0 ? say(lessonLabels['onCall.lost']({ lost })) : undefined,
  }));

  return <Replay stops={stops} label={say(lessonLabels['onCall.replay']())} />;
}
