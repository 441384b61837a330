import { expect, it } from 'vitest';
import { formatText } from '#text/formats.ts';
import { fieldDescription, fieldTexts } from './fields.ts';

it('describes a field with a text that translators get', () => {
  expect(fieldTexts()).toContainEqual(fieldDescription('core.v1.Container', 'image'));
  expect(fieldTexts()).toContainEqual(fieldDescription('core.v1.Container', ''));
});

it('falls back to the common fields only', () => {
  expect(formatText(fieldDescription('apps.v1.Deployment', 'spec')!, {}, 'ko')).toMatch(/요\.$/);
  expect(fieldDescription('apps.v1.Deployment', 'unknown')).toBeUndefined();
  expect(fieldDescription('unknown', '')).toBeUndefined();
});
