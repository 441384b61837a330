import { expect, it } from 'vitest';
import { findUnsavedIn } from './draft-store.ts';

const unsaved = {
  '/root/shop/web.yaml': '',
  '/root/pod.yaml': '',
  '/root/unsaved/laptop-1/note': '',
};

it.each([
  ['kubectl apply -f pod.yaml', 'pod.yaml'],
  ['kubectl apply --filename=./pod.yaml', 'pod.yaml'],
  ['cat ~/pod.yaml|kubectl apply -f -', 'pod.yaml'],
  ['kubectl apply -k shop/', 'shop/web.yaml'],
  ['kubectl apply -f .', 'shop/web.yaml'],
  ['kubectl apply -f old-pod.yaml', undefined],
  ['kubectl get pods -n shop', undefined],
  ['echo x > pod.yaml', undefined],
  ['cat pod.yaml >>shop/web.yaml', 'pod.yaml'],
  ['ls unsaved', undefined],
])('%s reads %s', (line, name) => {
  expect(findUnsavedIn(line, unsaved)).toBe(name);
});
