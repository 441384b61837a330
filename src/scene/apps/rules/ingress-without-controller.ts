// An Ingress is stored, and no controller reads it.
import { servesIngresses } from '../add-ons.ts';
import { isRouter } from '../application.ts';
import { describe, type Rule } from '../problem.ts';

export const ingressWithoutController: Rule = {
  name: 'ingress-without-controller',
  level: 'broken',
  lesson: 'ingress',
  *find(app) {
    const classes = app.catalog.list('IngressClass');
    const hasDefault = classes.some(
      ({ object }) =>
        object.metadata.annotations?.['ingressclass.kubernetes.io/is-default-class'] === 'true',
    );
    const takesAll = app.workloads.some(({ spec }) =>
      spec.containers.some(({ args }) =>
        args?.some((arg) => /^--watch-ingress-without-class(=true)?$/.test(arg)),
      ),
    );
    for (const ingress of app.catalog.knows('IngressClass') ? app.catalog.list('Ingress') : []) {
      const { metadata, spec, status } = ingress.object;
      const isTaken =
        (status?.loadBalancer?.ingress ?? []).length > 0 || servesIngresses(app) || takesAll;
      const hasClass =
        spec?.ingressClassName ?? metadata.annotations?.['kubernetes.io/ingress.class'];
      const commands = ['kubectl get ingressclass', describe(ingress)];
      if (isTaken) continue;
      if (!app.workloads.some(isRouter)) yield { about: ingress, install: 'ingress', commands };
      else if (hasClass === undefined && classes.length > 0)
        yield {
          about: ingress,
          field: ['spec'],
          params: {
            context: hasDefault ? 'early' : 'classless',
            classes: classes.map(({ name }) => name).join(', '),
          },
          commands,
        };
    }
  },
};
