// Tests the Events that a real API server stores after a recorder has sent them.
import { expect, it } from 'vitest';
import type { Event } from '#api/generated/core-v1.ts';
import { startTestApiserver } from '#programs/control-plane/kube-apiserver/testing/test-apiserver.ts';
import { createEventRecorder } from './event-recorder.ts';

/** `count message` of every stored Event. */
function record(messages: readonly string[]): readonly string[] | string {
  return startTestApiserver().run(function* (client, host) {
    const recorder = createEventRecorder(host, client, { component: 'test' });
    const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web', namespace: 'default' } };
    for (const message of messages) recorder.event(pod, 'Warning', 'Failed', message);
    yield* host.clock.sleep(5000);

    const { items } = yield* client.list<Event>(
      { group: '', version: 'v1', resource: 'events' },
      'default',
    );

    return items.map(({ count, message }) => `${count} ${message}`);
  });
}

it('counts repetitions', () => expect(record(['a', 'b', 'a'])).toEqual(['2 a', '1 b']));

it('drops a flood after 25 events', () =>
  expect(record(Array<string>(40).fill('a'))).toEqual(['25 a']));

it('combines different messages from the tenth on', () => {
  expect(record([...'abcdefghijk']).slice(8)).toEqual([
    '1 i',
    '2 (combined from similar events): k',
  ]);
});
