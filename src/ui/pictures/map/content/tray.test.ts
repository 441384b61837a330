// Which pods are in the tray, on literal rows.
import { expect, it } from 'vitest';
import { pod } from '../testing/literals.ts';
import { rowsOf } from './rows.ts';
import { trayPodsOf } from './tray.ts';

it('has the new Pending pods, and an older one only while the playback holds it', () => {
  const pods = [
    pod('new', '', { mark: 'pending', createdMs: 5000 }),
    pod('held', '', { mark: 'pending', createdMs: 1000 }),
    pod('old', '', { mark: 'pending', createdMs: 1000 }),
  ];

  expect(trayPodsOf(rowsOf(pods, []), ['pod:held'], 5000)).toEqual(['pod:new', 'pod:held']);
});
