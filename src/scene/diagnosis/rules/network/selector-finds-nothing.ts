// A Service's selector matches no workload in its namespace.
import { defineTexts } from '#actions/text.ts';
import { matchesMap, type Labels } from '#api/meta/labels.ts';
import { parseRef } from '../../../view/catalog.ts';
import { rankApplication } from '../../../view/subject.ts';
import { findNearMiss } from '../../../apps/near-miss.ts';
import { setField, describe, formatLabels, kubectl, type Rule } from '../../problem.ts';
import { isRequested } from '../../routes.ts';

const texts = defineTexts('problem.selector-finds-nothing', {
  title: { en: 'Service {{name}} has no endpoints', ko: '{{name}} 서비스에 엔드포인트가 없어요' },
  usual: {
    en: 'Service `{{name}}` selects `{{selector}}`, but no pods in its namespace match.',
    ko: '`{{name}}` 서비스는 `{{selector}}` 레이블로 파드를 선택하는데, 같은 네임스페이스에 일치하는 파드가 없어요.',
  },
  meant: {
    en: 'Service `{{name}}` selects `{{selector}}`, but the `{{meant}}` pods have `{{labels}}`.',
    ko: '`{{name}}` 서비스는 `{{selector}}` 레이블로 파드를 선택하는데, `{{meant}}`의 파드에는 `{{labels}}` 레이블이 붙어 있어요.',
  },
  unlabeled: {
    en: 'Service `{{name}}` selects `{{selector}}`, but `{{meant}}` has no labels.',
    ko: '`{{name}}` 서비스는 `{{selector}}` 레이블로 파드를 선택하는데, `{{meant}}`에는 레이블이 없어요.',
  },
  differs: {
    en: 'The `{{meant}}` pods match all of the selector of Service `{{name}}` except `{{selector}}`. They have `{{labels}}`.',
    ko: '`{{meant}}`의 파드는 `{{name}}` 서비스의 셀렉터 중 `{{selector}}` 조건만 맞지 않아요. 파드의 레이블: `{{labels}}`.',
  },
  elsewhere: {
    en: 'Service `{{name}}` selects `{{selector}}`, but the matching pods are in namespace `{{elsewhere}}`. A Service only selects pods in its own namespace.',
    ko: '`{{name}}` 서비스의 셀렉터(`{{selector}}`)와 일치하는 파드는 `{{elsewhere}}` 네임스페이스에 있어요. 서비스는 같은 네임스페이스의 파드만 선택해요.',
  },
});

/** Only the labels that differ, which are hard to spot in a long selector. */
function compare(selector: Labels, labels: Labels) {
  const differing = Object.entries(selector).filter(([key, value]) => labels[key] !== value);
  const actual = Object.entries(labels).filter(
    ([key, value]) => Object.hasOwn(selector, key) && selector[key] !== value,
  );

  return {
    selector: formatLabels(Object.fromEntries(differing)),
    labels: formatLabels(actual.length > 0 ? Object.fromEntries(actual) : labels),
  };
}

export const selectorFindsNothing: Rule = {
  name: 'selector-finds-nothing',
  level: 'broken',
  lesson: 'expose',
  *find(app) {
    for (const service of app.catalog.list('Service')) {
      const { selector = {}, type } = service.object.spec ?? {};
      if (
        Object.keys(selector).length === 0 ||
        type === 'ExternalName' ||
        app.selectedBy(service).length > 0 ||
        // A StatefulSet adds this label to each pod, and creates its pods one at a time.
        Object.hasOwn(selector, 'statefulset.kubernetes.io/pod-name')
      )
        continue;
      // The root cause is that its workload was rejected.
      if (
        app.observed.refusals.some(({ object }) => parseRef(object).namespace === service.namespace)
      )
        continue;

      const meant = findNearMiss(app, service);
      const elsewhere = app.workloads.find(
        (each) => !rankApplication(app).isDemo(each) && matchesMap(selector, each.labels),
      )?.namespace;
      const sought = { name: service.name, selector: formatLabels(selector) };
      let sentence = texts.usual(sought);
      if (elsewhere !== undefined) sentence = texts.elsewhere({ ...sought, elsewhere });
      else if (meant !== undefined && Object.keys(meant.labels).length === 0)
        sentence = texts.unlabeled({ ...sought, meant: meant.name });
      else if (meant !== undefined && Object.keys(selector).length > 2)
        sentence = texts.differs({
          name: service.name,
          meant: meant.name,
          ...compare(selector, meant.labels),
        });
      else if (meant !== undefined)
        sentence = texts.meant({
          ...sought,
          meant: meant.name,
          labels: formatLabels(meant.labels),
        });

      // Tutorials often create a Service before its pods.
      const isEarly =
        meant === undefined &&
        elsewhere === undefined &&
        !isRequested(app, service) &&
        app.callersOf(service).length === 0;
      yield {
        about: service,
        level: isEarly ? 'note' : 'broken',
        field: ['spec', 'selector'],
        against: meant && { object: meant.ref, field: [...meant.template, 'metadata', 'labels'] },
        title: texts.title({ name: service.name }),
        sentence,
        repair:
          meant && elsewhere === undefined
            ? setField(service, ['spec', 'selector'], meant.labels)
            : undefined,
        why: { subject: { name: 'service', ref: service.ref } },
        commands: [describe(service), kubectl('get pods --show-labels', service)],
      };
    }
  },
};
