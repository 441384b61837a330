// Which tools stay open when one more is opened.
import { afterEach, expect, it } from 'vitest';
import { openDrawer, viewStore } from './view-store.ts';

afterEach(() => viewStore.setState(viewStore.getInitialState(), true));

it('keeps the two newest drawers besides Files, each once, and turns a phone to the last one opened', () => {
  for (const drawer of ['files', 'terminal', 'browser', 'etcd', 'etcd'] as const)
    openDrawer(drawer);
  expect(viewStore.getState()).toMatchObject({
    drawers: ['files', 'browser', 'etcd'],
    phoneTab: 'more',
  });
  openDrawer('terminal');
  expect(viewStore.getState()).toMatchObject({
    drawers: ['files', 'etcd', 'terminal'],
    phoneTab: 'terminal',
  });
});
