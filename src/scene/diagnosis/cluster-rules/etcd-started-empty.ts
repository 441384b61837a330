// etcd found its data directory empty and began a new cluster, so every object is gone.
import { defineTexts } from '#actions/text.ts';
import type { Application } from '../../view/application.ts';
import { findUnmounted } from '../component-errors.ts';
import { readControlPlane } from '../control-plane.ts';
import { partOfCluster, type Rule } from '../problem.ts';
import { systemWorkloads } from '../shared-findings.ts';

const texts = defineTexts('problem.etcd-started-empty', {
  title: { en: 'etcd started without its data', ko: 'etcd가 데이터 없이 시작됐어요' },
  usual: {
    en: 'etcd on `{{machine}}` found no data in `{{dataDir}}`, and started a new, empty cluster. Check `--data-dir` and the volume behind it, or restore a snapshot.',
    ko: '`{{machine}}`의 etcd가 `{{dataDir}}`에서 데이터를 찾지 못해 빈 클러스터를 새로 시작했어요. `--data-dir` 값과 그 볼륨을 확인하거나 스냅샷을 복원하세요.',
  },
  cached: {
    en: 'Until the API server restarts, it may still show the old objects from its cache',
    ko: 'API 서버는 재시작하기 전까지 캐시에 남은 이전 오브젝트를 보여 줄 수 있어요',
  },
});

/** One of the members, if all that form the cluster have lost their data. A single one catches up. */
export function findEmptyEtcd({ infrastructure, observed }: Application) {
  const members = readControlPlane(infrastructure).etcd.together.map(({ machine }) => ({
    machine,
    dataDir: observed.components.emptiedDataDirOf(machine) ?? '',
  }));

  return members.every(({ dataDir }) => dataDir !== '') ? members[0] : undefined;
}

export const etcdStartedEmpty: Rule = {
  name: 'etcd-started-empty',
  level: 'broken',
  *find(app) {
    const member = findEmptyEtcd(app);
    if (member === undefined) return;

    yield {
      about: partOfCluster('etcd'),
      title: texts.title(),
      facts: findUnmounted(app, { ...member, program: 'etcd' }, member.dataDir),
      sentence: texts.usual(member),
      consequences: [texts.cached()],
      explains: systemWorkloads(app),
      commands: [],
    };
  },
};
