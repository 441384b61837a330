// Tests which tools stay open when another is opened.
import { expect, it } from 'vitest';
import { fakePage } from './testing/fake-page.ts';

it('keeps the terminal and the newest other tool, and turns a phone to the last one opened', () => {
  const { view } = fakePage().page;
  for (const drawer of ['files', 'terminal', 'browser', 'etcd', 'etcd'] as const)
    view.openDrawer(drawer);
  expect(view.state).toMatchObject({ drawers: ['etcd', 'terminal'], phoneTab: 'more' });

  view.openDrawer('terminal');
  expect(view.state).toMatchObject({ drawers: ['etcd', 'terminal'], phoneTab: 'terminal' });
});
