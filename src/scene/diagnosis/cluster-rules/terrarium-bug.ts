// A simulated program hit a JavaScript error, which a learner might otherwise blame on Kubernetes.
import { defineTexts } from '#actions/text.ts';
import { shortMachine } from '../../history/names.ts';
import { partOfCluster, type Rule } from '../problem.ts';

const texts = defineTexts('problem.terrarium-bug', {
  title: { en: 'You found a bug in Terrarium', ko: 'Terrarium의 버그가 발생했어요' },
  usual: {
    en: 'Our simulation of `{{program}}` on {{machine}} hit a JavaScript error. Real Kubernetes doesn’t do this, and other problems here may follow from it. Your work is still here, and Undo may get you past it.',
    ko: '{{machine}}의 `{{program}}` 시뮬레이션에서 자바스크립트 오류가 났어요. 실제 쿠버네티스의 동작이 아니며, 다른 문제도 이 오류 때문일 수 있어요. 작업한 내용은 그대로 있고, 되돌리면 해결될 수도 있어요.',
  },
});

export const terrariumBug: Rule = {
  name: 'terrarium-bug',
  level: 'broken',
  *find({ observed }) {
    const { bug } = observed.components;
    if (bug === undefined) return;

    // A second process of the same program gets a number.
    const program = bug.author.replace(/^(\w+)-\d+$/, '$1');
    yield {
      about: partOfCluster('Terrarium'),
      title: texts.title(),
      sentence: texts.usual({ program, machine: shortMachine(bug.machine) }),
      evidence: { source: 'log', text: bug.text },
      commands: [],
    };
  },
};
