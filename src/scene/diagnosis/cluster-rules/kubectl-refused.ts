// The latest kubectl command on a machine couldn't connect or log in, although an API server works.
import { defineTexts } from '#actions/text.ts';
import { shortMachine } from '../../history/names.ts';
import { findBlockedWay, readControlPlane } from '../control-plane.ts';
import { partOfMachine, type Rule } from '../problem.ts';

const texts = defineTexts('problem.kubectl-refused', {
  title: {
    en: 'kubectl on {{machine}} couldn’t connect or log in',
    ko: '{{machine}}의 kubectl이 연결 또는 인증에 실패했어요',
  },
  usual: {
    en: 'An API server is running. Check the server address, the CA and the credentials that this command used.',
    ko: 'API 서버는 실행 중이에요. 이 명령이 사용한 서버 주소, CA, 자격 증명을 확인하세요.',
  },
});

export const kubectlRefused: Rule = {
  name: 'kubectl-refused',
  // The command may have had a typo, or may have been meant to fail.
  level: 'note',
  *find({ infrastructure, observed }) {
    if (readControlPlane(infrastructure).servers.length === 0) return;

    for (const { machine, text } of observed.components.refusals)
      if (findBlockedWay(infrastructure, machine).length === 0)
        yield {
          about: partOfMachine(machine),
          certainty: 'assumed',
          isObserved: true,
          title: texts.title({ machine: shortMachine(machine) }),
          sentence: texts.usual(),
          evidence: { source: 'request', text },
          commands: ['kubectl config view --minify'],
        };
  },
};
