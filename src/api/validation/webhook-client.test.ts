import { describe, expect, it } from 'vitest';
import type { WebhookClientConfig } from '../generated/admissionregistration-v1.ts';
import { formatFieldError } from './field-error.ts';
import { validateWebhookClient } from './webhook-client.ts';

const problems = (config: WebhookClientConfig): string[] => {
  const errors: Parameters<typeof validateWebhookClient>[0] = [];
  validateWebhookClient(errors, config, 'at');
  return errors.map(formatFieldError);
};

const service = (more: object): WebhookClientConfig => ({
  service: { namespace: 'a', name: 'b', ...more },
});

describe('the client configuration of a webhook', () => {
  it('takes a Service with or without a path, an empty one too', () => {
    for (const path of [undefined, '', '/', '/a', '/a/b.c/'])
      expect(problems(service(path === undefined ? {} : { path }))).toEqual([]);
  });

  it('says what is wrong with a Service', () => {
    expect(problems(service({ path: '//' }))).toEqual([
      'at.service.path: Invalid value: "//": segment[0] may not be empty',
    ]);
    expect(problems(service({ path: 'apath' }))).toEqual([
      'at.service.path: Invalid value: "apath": must start with a \'/\'',
    ]);
    expect(problems(service({ path: '/a//b' }))).toEqual([
      'at.service.path: Invalid value: "/a//b": segment[1] may not be empty',
    ]);
    expect(problems({ service: { port: 0 } as never })).toEqual([
      'at.service.name: Required value',
      'at.service.namespace: Required value',
      'at.service.port: Invalid value: 0: port is not valid: must be between 1 and 65535, inclusive',
    ]);
  });

  it('requires either a Service or a URL, and allows only host and path in a URL', () => {
    expect(problems({})).toEqual(['at: Required value: exactly one of url or service is required']);
    expect(problems({ url: 'https://a/b' })).toEqual([]);
    expect(problems({ url: 'http://u@a/b?c' })).toHaveLength(3);
  });
});
