// An Ingress is stored, and no controller reads it.
import { defineTexts } from '#actions/text.ts';
import { servesIngresses } from '../../apps/add-ons.ts';
import { isRouter } from '../../apps/application.ts';
import { describe, type Rule } from '../problem.ts';

const texts = defineTexts('problem.ingress-without-controller', {
  title: { en: 'No controller handles the Ingress', ko: '인그레스를 처리할 컨트롤러가 없어요' },
  usual: {
    en: 'Ingress `{{name}}` has no effect, because this cluster has no ingress controller.',
    ko: '`{{name}}` 인그레스는 저장됐지만 이 클러스터에 인그레스 컨트롤러가 없어요. 규칙이 적용되지 않아요.',
  },
  classless: {
    en: 'Ingress `{{name}}` has no class, and there’s no default IngressClass. Set `ingressClassName` to `{{classes}}`.',
    ko: '`{{name}}` 인그레스에 클래스가 없고, 기본 클래스도 없어요. `ingressClassName`을 지정하세요: `{{classes}}`.',
  },
  early: {
    en: 'Ingress `{{name}}` was created before the default IngressClass, so it has no class. Set `ingressClassName` to `{{classes}}`.',
    ko: '`{{name}}` 인그레스는 기본 클래스보다 먼저 만들어져서 클래스가 없어요. `ingressClassName`을 지정하세요: `{{classes}}`.',
  },
});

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
      const { name } = ingress;
      const title = texts.title();
      if (!app.workloads.some(isRouter))
        yield {
          about: ingress,
          title,
          sentence: texts.usual({ name }),
          level: 'warning',
          cause: 'no controller',
          install: 'ingress',
          commands,
        };
      else if (hasClass === undefined && classes.length > 0)
        yield {
          about: ingress,
          field: ['spec'],
          title,
          sentence: (hasDefault ? texts.early : texts.classless)({
            name,
            classes: classes.map((each) => each.name).join(', '),
          }),
          commands,
        };
    }
  },
};
