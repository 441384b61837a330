import { expect, it } from 'vitest';
import { findMissingImage } from '#wire/images/missing-images.ts';
import { nextImagesOf } from './next-images.ts';

it.each([
  ['nginx', 'nginx:1.28'],
  ['nginx:1.27.3-alpine', 'nginx:1.28.0-alpine'],
  ['nginx:1.99', 'nginx:1.27'],
  ['ngnix', 'nginx'],
  ['redis:7', 'redis:8'],
  ['example.com:5000/app', 'example.com:5000/app:v2'],
  ['example.com/app:v2@sha256:00', 'example.com/app:v3'],
])('after %s comes %s, or an image that is missing', (image, expected) => {
  const { working, broken } = nextImagesOf(image);
  expect(working).toBe(expected);
  expect(findMissingImage(broken)).toBeDefined();
});
