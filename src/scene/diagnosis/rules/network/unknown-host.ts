// A workload's settings contain an address with no matching Service. We only assume that the
// program connects to it.
import { defineTexts } from '#actions/text.ts';
import { findMeant } from '#api/meta/distance.ts';
import { isOwn } from '../../../view/application.ts';
import { rankApplication } from '../../../view/subject.ts';
import { kubectl, type Rule } from '../../problem.ts';

const texts = defineTexts('problem.unknown-host', {
  title: { en: 'Host {{host}} doesn’t resolve', ko: '{{host}} 호스트를 찾을 수 없어요' },
  usual: {
    en: '`{{name}}` is configured with host `{{host}}`, but no Service has that name. This only matters if the app connects to it.',
    ko: '`{{name}}`의 설정에 `{{host}}` 호스트가 있는데, 그런 이름의 서비스가 없어요. 앱이 호출하지 않는다면 괜찮아요.',
  },
  elsewhere: {
    en: '`{{name}}` looks up `{{host}}` in namespace `{{namespace}}`, but that Service is in `{{elsewhere}}`. Use `{{host}}.{{elsewhere}}`.',
    ko: '`{{name}}`에서 `{{namespace}}` 네임스페이스의 `{{host}}` 서비스를 찾는데, 이 서비스는 `{{elsewhere}}`에 있어요. `{{host}}.{{elsewhere}}` 주소를 사용하세요.',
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
    for (const workload of app.workloads.filter(isOwn))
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
        if (service !== undefined) continue;

        // In `db.example`, the second label may be a domain rather than a namespace.
        const isInCluster =
          basis !== 'guessed' &&
          (isAddress || app.catalog.get('Namespace', '', namespace) !== undefined);
        const elsewhere = app.catalog
          .list('Service')
          .find(
            (each) => isInCluster && each.name === name && !rankApplication(app).isDemo(each),
          )?.namespace;
        const hasNearMatch = (meant ?? elsewhere) !== undefined;
        if (!isAddress && !hasNearMatch) continue;

        const params = { name: workload.name, host: name };
        let sentence = texts.usual(params);
        if (meant !== undefined) sentence = texts.meant({ ...params, meant });
        else if (elsewhere !== undefined)
          sentence = texts.elsewhere({ ...params, namespace, elsewhere });
        yield {
          about: workload,
          // A name that nearly matches a Service is probably a typo.
          level: basis === 'declared' || (hasNearMatch && basis === 'named') ? 'warning' : 'note',
          certainty: basis === 'declared' ? 'known' : 'assumed',
          cause: `${namespace}/${name}`,
          field,
          title: texts.title({ host: name }),
          sentence,
          commands: [kubectl('get services', { namespace })],
        };
      }
  },
};
