// Plays the story scripts and the experiments as a first visit does, and checks each chapter that
// plays, and each pod's birth. `LONG_TESTS=1` plays them all, and prints how often each exception applied.
import { readdirSync, readFileSync } from 'node:fs';
import { afterAll, expect, it } from 'vitest';
import type { Chapter } from '#scene/tell/story/chapters.ts';
import { experiments, followUps } from '#scene/tell/story/testing/experiments.ts';
import { playActions } from '#scene/tell/story/testing/play.ts';
import { say } from '#scene/tell/story/testing/words.ts';
import type { Snapshot } from '#scene/model/snapshot.ts';
import { SlowMotion } from '#session/playback/slow-motion.ts';
import type { LiveRun } from '#session/run/live-run.ts';
import { rowsOf } from '../content/rows.ts';
import { chooseFit } from '../layout/fit.ts';
import { layoutMap } from '../layout/layout.ts';
import { BirthWatch } from '../testing/birth-watch.ts';
import { content } from '../testing/literals.ts';
import { machineOfElement, placeOfActor } from './routes.ts';

const folder = 'src/scene/tell/story/testdata';
const ofStories = readdirSync(folder)
  .filter((name) => name.endsWith('.txt'))
  .map((name) => [name, readFileSync(`${folder}/${name}`, 'utf8').split('----')[0] ?? '']);

const ofExperiments = experiments.flatMap(({ title, fault, followUp, seconds }) => {
  if (followUp === undefined) return [];

  const script = [
    `${fault.hasOneMaster ? 'default' : 'ha'} seed 1`,
    '50s kubectl apply -f - < demo-shop.yaml',
    ...fault.actions.map((action) => `70s ${action}`),
    `${70 + seconds}s ${followUps[followUp].replace('POD', '-l app=web')}`,
  ];

  return [[title, script.join('\n')]];
});

const stride = process.env['LONG_TESTS'] === '1' ? 1 : 40;
const mainBirths = [
  'first-story.txt',
  'scale-up.txt',
  'drain-cordoned.txt',
  'apply-pv.txt',
  'worker-dies.txt',
  'disk-pressure.txt',
];
const scripts = [...ofStories, ...ofExperiments].filter(
  ([name = ''], at) => at % stride === 0 || mainBirths.includes(name),
);

/** The map's pane at 1366x650, and on a phone. */
const sizes = [
  { width: 810, height: 510 },
  { width: 374, height: 420 },
];
const frameMs = 100;
const longestMs = 400_000;

/** Like the page, this makes room for the machine that acts. */
function isDrawn({ actor = '' }: Chapter, now: Snapshot): boolean {
  const machines = now.records('machine');
  const acting = machines.filter(({ name }) => name === machineOfElement(actor));
  const drawn = content(machines, rowsOf(now.records('pod'), now.records('object')), {
    involvedMachines: acting.map(({ name }) => name),
    outside: acting.filter(({ role }) => role === 'registry').map(({ name }) => name),
  });

  return sizes.every((size) => placeOfActor(layoutMap(drawn, size, chooseFit(drawn, size)), actor));
}

/** By number, each chapter that plays for the first time in its kind, and for how long its light stays. */
function play(live: LiveRun, slowMotion: SlowMotion, root: number, births: BirthWatch) {
  const firstShowings = new Map<number, { chapter: Chapter; litMs: number }>();
  const endMs = live.nowMs + longestMs;
  let motion = slowMotion.takeUpdate();

  // A chapter that has begun at the limit plays to its end.
  while (motion?.hop || (live.nowMs < endMs && live.scene.story(root)?.isOver === false)) {
    // A wait passes in larger steps.
    const passedMs = motion?.hop ? frameMs : 5 * frameMs;
    live.advance(live.nowMs + passedMs);
    slowMotion.update(passedMs, 'playing');
    motion = slowMotion.takeUpdate() ?? motion;

    births.look(motion, slowMotion.shownMs);

    const { chapter, acting, isSpotlit } = motion?.hop ?? {};
    if (chapter === undefined) continue;

    const text = `${chapter.actor}: ${say('en', chapter.sentence)}`;
    expect(acting, text).toContain(chapter.actor);

    // The fade also stays for a familiar chapter between two new ones.
    const isFirst =
      motion?.chapters.find(({ kind }) => kind === chapter.kind)?.number === chapter.number;
    if (!isSpotlit || !isFirst) continue;

    const { litMs = 0 } = firstShowings.get(chapter.number) ?? {};
    firstShowings.set(chapter.number, { chapter, litMs: litMs + frameMs });
    if (litMs === 0)
      expect(isDrawn(chapter, live.scene.snapshot(slowMotion.shownMs)), text).toBe(true);
  }

  return [...firstShowings.values()];
}

const tally: Record<string, number> = {};
afterAll(() => void (stride === 1 && console.log(tally)));

it.each(scripts)(
  '%s: each chapter has its actor and its time, and each pod its birth',
  (_, script) => {
    // It follows only the inputs that come after its creation.
    const followers: SlowMotion[] = [];
    const { live, root } = playActions(script, (run, toMs) => {
      if (toMs === run.nowMs && followers.length > 0) return;
      run.advance(toMs);
      followers.push(new SlowMotion(run, new Set()));
    });

    const births = new BirthWatch(live);
    for (const { chapter, litMs } of play(live, followers.at(-1) as SlowMotion, root, births)) {
      const text = say('en', chapter.sentence);
      expect(litMs, text).toBeGreaterThanOrEqual(Math.max(2500, 250 * text.split(' ').length));
    }

    const verdicts = births.judge();
    for (const { verdict } of verdicts) tally[verdict] = (tally[verdict] ?? 0) + 1;
    expect(verdicts.filter(({ verdict }) => verdict === 'unseen')).toEqual([]);
  },
);
