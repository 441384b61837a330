// Tests which step of a story a lesson holds on screen.
import { expect, it } from 'vitest';
import { verbatim } from '#text/text.ts';
import type { AnnotatedModel } from './model/closeups/annotated.ts';
import type { RequestModel } from './model/closeups/control-plane/request.ts';
import { findKeyMoment } from './key-moment.ts';
import type { Moment } from './record/moments.ts';
import type { Story } from './tell/story/story.ts';

/** A run with one input, whose story has a step for each listing. */
function findHeld(about: string, listings: readonly string[]) {
  const steps = listings.map((listing) => ({
    sentence: verbatim(listing),
    closeUp: { name: 'annotated', lines: listing.split('\n').map((text) => ({ text })) },
  }));
  const scene = {
    moments: { all: [{ id: 1, lane: 'input', atMs: 0 } as Moment] },
    story: () => ({ steps, line: '' }) as unknown as Story,
    closeUp: (subject: unknown) => subject as AnnotatedModel,
    closeUpOf: (_step: unknown, subject: unknown) => subject as AnnotatedModel,
  };

  return findKeyMoment(scene, { closeUp: 'annotated', about, fromMs: 0 }, 0)?.sentence.params[
    'text'
  ];
}

it('holds the step that lists the field, at any depth', () => {
  const listings = ['replicas: 2', 'containers:\n  - name: web\n    lifecycle:', 'paused: true'];
  expect(findHeld('replicas', listings)).toBe(listings[0]);
  expect(findHeld('lifecycle', listings)).toBe(listings[1]);
});

it('holds nothing if the field is only part of another name or a value', () => {
  expect(findHeld('port', ['  targetPort: 80', '  ports:', '  name: port'])).toBeUndefined();
});

it('holds a rejected request, even if a later command succeeds', () => {
  const requests = [{ name: 'request', refusal: { code: 403 } }, { name: 'request' }];
  const scene = {
    moments: { all: requests.map((_, id) => ({ id, lane: 'input', atMs: 0 }) as Moment) },
    story: (root: number) => ({ steps: [{ closeUp: requests[root] }] }) as unknown as Story,
    closeUp: () => undefined,
    closeUpOf: (_step: unknown, subject: unknown) => subject as RequestModel,
  };
  const rootOf = (about?: string) =>
    findKeyMoment(scene, { closeUp: 'request', about, fromMs: 0 }, 0)?.root;

  expect([rootOf('refused'), rootOf()]).toEqual([0, 1]);
});
