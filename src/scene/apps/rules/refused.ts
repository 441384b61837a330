// The API server refused an object of a manifest.
import { parseRef } from '../catalog.ts';
import type { Rule } from '../problem.ts';

export const refused: Rule = {
  name: 'refused',
  level: 'broken',
  lesson: 'refused',
  *find(app) {
    for (const { object, message } of app.observed.refusals) {
      const [, path = '', rest = ''] = /is invalid: \[?([\w.[\]]+): (.*)/s.exec(message) ?? [];
      const field = path
        .split(/[.[\]]+/)
        .flatMap((step) => (step === '' ? [] : [/^\d+$/.test(step) ? Number(step) : step]));
      // The API server prints a whole struct in Go's syntax.
      const words =
        path === ''
          ? message
          : `${path}: ${rest.replace(/^Invalid value: .*\}: /s, '').replace(/\]$/, '')}`;
      yield {
        about: { ...parseRef(object), ref: object },
        field,
        params: { message: words.replaceAll('`', '') },
        commands: [],
      };
    }
  },
};
