import { expect, it, onTestFinished } from 'vitest';
import { definitionNames, findDefinition } from './structure.ts';
import { descriptions } from '../generated/descriptions.ts';
import { describe as describeField, provideDescriptions } from './descriptions.ts';
import { ownDescriptionNames } from './own-descriptions.ts';

it('describes only definitions and fields that exist, in whole sentences', () => {
  for (const [definition, fields] of ownDescriptionNames()) {
    const found = findDefinition(definition);
    expect.soft(found, definition).toBeDefined();

    const names = new Set(found?.fields.keys());
    for (const [field, text] of fields) {
      if (field !== '') expect.soft(names.has(field), `${definition}.${field}`).toBe(true);
      expect(text).toMatch(/^\S.*\.$/);
    }
  }

  expect(definitionNames().length).toBeGreaterThan(400);
});

it('is used when the upstream description is not loaded', () => {
  expect(describeField('core.v1.PodSpec', 'containers')).toMatch(/^The containers/);
  expect(describeField('apps.v1.Deployment', 'spec')).toBe('The desired state of the object.');
  expect(describeField('constructor', '__proto__')).toBe('');
});

it('fills the gaps of the generated descriptions', () => {
  provideDescriptions(descriptions);
  onTestFinished(() => provideDescriptions({}));
  expect(describeField('core.v1.PodSpec', 'containers')).toBe(
    descriptions['core.v1.PodSpec']?.['containers'],
  );
  expect(describeField('apps.v1.Deployment', 'spec')).toBe('The desired state of the object.');
});
