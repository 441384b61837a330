// A workload's settings hold an address for which there is no Service. That the program calls it is
// a guess.
import { defineTexts } from '#actions/text.ts';
import { findMeant } from '#api/meta/distance.ts';
import { isSystemNamespace } from '../../apps/application.ts';
import { kubectl, type Rule } from '../problem.ts';

const texts = defineTexts('problem.unknown-host', {
  title: { en: 'No Service is named {{host}}', ko: '{{host}} 서비스가 없어요' },
  usual: {
    en: '`{{name}}` is configured with host `{{host}}`, but no Service has that name. This only matters if the app connects to it.',
    ko: '`{{name}}`의 설정에 `{{host}}` 호스트가 있는데, 그런 이름의 서비스가 없어요. 앱이 호출하지 않는다면 괜찮아요.',
  },
  meant: {
    en: '`{{name}}` is configured with host `{{host}}`, but no Service has that name. Did you mean `{{meant}}`?',
    ko: '`{{name}}`의 설정에 `{{host}}` 호스트가 있는데, 그런 이름의 서비스가 없어요. 비슷한 이름: `{{meant}}`.',
  },
});

export const unknownHost: Rule = {
  name: 'unknown-host',
  level: 'note',
  lesson: 'dns',
  isSymptom: true,
  *find(app) {
    for (const workload of app.workloads.filter(({ namespace }) => !isSystemNamespace(namespace)))
      for (const {
        name,
        namespace = workload.namespace,
        service,
        isAddress,
        field,
        basis,
      } of app.callsOf(workload)) {
        const meant = findMeant(
          name,
          app.catalog.list('Service', namespace).map((each) => each.name),
        );
        if (service !== undefined || (!isAddress && meant === undefined)) continue;
        const params = { name: workload.name, host: name };
        yield {
          about: workload,
          // A name that nearly matches a Service is probably a typo.
          level:
            basis === 'declared' || (meant !== undefined && basis === 'named') ? 'warning' : 'note',
          certainty: basis === 'declared' ? 'known' : 'assumed',
          field,
          title: texts.title({ host: name }),
          sentence: meant === undefined ? texts.usual(params) : texts.meant({ ...params, meant }),
          commands: [kubectl('get services', { namespace })],
        };
      }
  },
};
