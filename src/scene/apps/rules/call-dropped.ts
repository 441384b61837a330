// A NetworkPolicy drops a call that a workload's settings name, or the visitors' requests.
import { defineTexts } from '#actions/text.ts';
import type { Rule } from '../problem.ts';

const texts = defineTexts('problem.call-dropped', {
  title: { en: 'A policy drops the requests', ko: '정책이 요청을 버려요' },
  usual: {
    en: '`{{caller}}` calls `{{callee}}` on port `{{port}}`. The policy `{{name}}` applies to this call, and no policy allows it.',
    ko: '`{{caller}}`에서 `{{callee}}`의 `{{port}}` 포트를 호출해요. 이 호출에는 `{{name}}` 정책이 적용되는데, 허용하는 정책이 없어요.',
  },
  visitors: {
    en: 'The visitors call `{{callee}}` on port `{{port}}`. The policy `{{name}}` selects its pods, and no policy lets them in.',
    ko: '방문자가 `{{callee}}`의 `{{port}}` 포트를 호출해요. 그 파드에는 `{{name}}` 정책이 적용되는데, 들여보내는 정책이 없어요.',
  },
});

export const callDropped: Rule = {
  name: 'call-dropped',
  level: 'broken',
  lesson: 'network-policies',
  *find(app) {
    const reported = new Set<string>();
    for (const { source, target, from, transport, direction, policies } of app.observed.drops) {
      const [caller, callee] = [source, target].map((address) =>
        app.workloadOf(app.podAt(address)),
      );
      const isWanted =
        caller === undefined
          ? from.process.startsWith('traffic/')
          : app
              .callsOf(caller)
              .some(({ service }) => service && callee && app.selectedBy(service).includes(callee));
      const policy = app.catalog.find(`NetworkPolicy/${policies[0]}`);
      if (
        transport !== 'tcp' ||
        callee === undefined ||
        policy === undefined ||
        !isWanted ||
        reported.has(`${caller?.ref} ${callee.ref}`)
      )
        continue;
      reported.add(`${caller?.ref} ${callee.ref}`);
      const call = { name: policy.name, callee: callee.name, port: target.split(':')[1] ?? '' };
      yield {
        about: policy,
        field: ['spec', direction],
        affects: [(caller ?? callee).ref],
        title: texts.title(),
        sentence:
          caller === undefined
            ? texts.visitors(call)
            : texts.usual({ ...call, caller: caller.name }),
      };
    }
  },
};
