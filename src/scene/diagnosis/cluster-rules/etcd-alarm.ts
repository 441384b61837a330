// etcd has raised an alarm, and rejects writes until someone clears it.
import { defineTexts } from '#actions/text.ts';
import { partOfCluster, type Rule } from '../problem.ts';
import { readControlPlane } from '../control-plane.ts';
import { withoutWrites } from '../shared-findings.ts';

const texts = defineTexts('problem.etcd-alarm', {
  title: { en: 'etcd is rejecting writes', ko: 'etcd가 쓰기를 거부해요' },
  headline: {
    en: 'Changes are blocked: etcd raised a {{alarm}} alarm',
    ko: '아무것도 바꿀 수 없어요: etcd에 {{alarm}} 경보가 있어요',
  },
  NOSPACE: {
    en: 'Its database has reached its storage quota. Compact and defragment it, then disarm the alarm.',
    ko: '데이터베이스가 용량 한도에 도달했어요. 컴팩션과 조각 모음을 한 뒤 경보를 해제하세요.',
  },
  CORRUPT: {
    en: 'One member’s data doesn’t match the others. Replace that member.',
    ko: '한 멤버의 데이터가 다른 멤버와 달라요. 그 멤버를 교체해야 해요.',
  },
});

export const etcdAlarm: Rule = {
  name: 'etcd-alarm',
  level: 'broken',
  *find(app) {
    const { together } = readControlPlane(app.infrastructure).etcd;
    const alarm = together.find((member) => member.alarm !== undefined)?.alarm;
    if (alarm === undefined) return;

    const { consequences, explains } = withoutWrites(app);
    yield {
      about: partOfCluster('etcd'),
      title: texts.title(),
      headline: texts.headline({ alarm }),
      sentence: texts[alarm](),
      // Reads still work, so kubectl does get a response.
      consequences: consequences.slice(1),
      explains,
      commands: ['etcdctl alarm list'],
    };
  },
};
