// A node cannot get a container's image.
import { findMissingImage } from '#wire/missing-images.ts';
import { containersWhere, describe, type Rule } from '../problem.ts';

/** Any other message means that the registry did not answer. */
const causes = [
  ['invalid', /^InvalidImageName/],
  ['never', /^ErrImageNeverPull/],
  ['limit', /toomanyrequests/i],
  ['missing', /not found/i],
  ['denied', /denied|unauthorized|authorization failed/i],
] as const;

export const imageNotPulled: Rule = {
  name: 'image-not-pulled',
  level: 'broken',
  lesson: 'images',
  *find(app) {
    for (const { workload, pod, container, field, status } of containersWhere(app, ({ state }) =>
      /Image/.test(state?.waiting?.reason ?? ''),
    )) {
      const { image = '' } = container;
      const failure = app.catalog
        .warningsOf(pod)
        .find(({ message }) => message.startsWith(`Failed to pull image "${image}"`));
      const message = `${status.state?.waiting?.reason} ${failure?.message ?? status.state?.waiting?.message}`;
      const meant = findMissingImage(image)?.meant;
      const cause = causes.find(([, pattern]) => pattern.test(message))?.[0] ?? '';
      const context =
        meant !== undefined && (cause === 'missing' || cause === 'denied') ? 'meant' : cause;
      yield {
        about: workload,
        field: [...field, 'image'],
        params: { context, image, meant: meant ?? '' },
        commands: [describe(pod)],
      };
    }
  },
};
