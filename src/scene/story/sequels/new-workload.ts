// A new Deployment, StatefulSet, DaemonSet or Job comes to life: controllers create pods, the
// scheduler places them, kubelets start them.
import type { Sentence } from '../../sentences.ts';
import { defineTexts } from '#actions/text.ts';
import type { TraceEvent } from '#kernel/world.ts';
import type { Decision } from '#programs/control-plane/kube-controller-manager/events.ts';
import { isWhole, WorkloadSequel, type Workload } from './workload.ts';
import type { Subject } from '../../closeups/subject.ts';
import type { StoryStep } from '../story.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import { ServiceSteps } from './service-steps.ts';
import {
  sharedCreateTexts,
  sharedEndings,
  sharedLabels,
  sharedOffers,
  sharedReportTexts,
} from '../shared-texts.ts';

const titles = defineTexts('title', {
  'new-workload': { en: 'What one command sets in motion', ko: '명령 한 줄로 일어나는 일' },
});

const createTexts = defineTexts('create', {
  set: {
    en: 'The Deployment controller was watching. It creates a ReplicaSet.',
    ko: '지켜보던 디플로이먼트 컨트롤러가 레플리카셋을 만들어요.',
  },
  'each-node': {
    en: {
      one: 'It wants one pod on every node, and creates {{count, word}}.',
      other: 'It wants one pod on every node, and creates {{count, word}}.',
    },
    ko: '노드마다 하나씩 필요해서 파드 {{count}}개를 만들어요.',
  },
  'in-order': {
    en: 'The StatefulSet controller creates {{name}} first. The next one waits until this one is ready.',
    ko: '스테이트풀셋 컨트롤러가 {{name}} 파드부터 만들어요. 다음 파드는 이 파드가 준비될 때까지 기다려요.',
  },
  one: {
    en: 'The {{kind}} controller was watching. It creates a pod.',
    ko: '지켜보던 {{kind, kind}} 컨트롤러가 파드를 만들어요.',
  },
});

const endings = defineTexts('end', {
  'new-workload': {
    en: 'No part gave another an order. Each watched the API server and did its own bit. Now delete a pod and guess who notices.',
    ko: '아무도 서로에게 명령하지 않았어요. 저마다 API 서버를 지켜보다가 자기 일을 했을 뿐이에요. 이제 파드를 하나 지워 보세요. 누가 알아챌까요?',
  },
  job: {
    en: 'A Job wants work to be done, not pods to be there. So this pod is allowed to end.',
    ko: '잡은 파드가 있기를 바라는 게 아니라 일이 끝나기를 바라요. 그래서 이 파드는 끝나도 돼요.',
  },
  'no-pods': {
    en: 'You asked for no pods, so nothing starts.',
    ko: '파드를 0개 요청해서 아무것도 시작되지 않아요.',
  },
});

export class NewWorkload extends WorkloadSequel {
  readonly title = titles['new-workload']();
  /** Set if a Service selects the new pods. */
  private service: ServiceSteps | undefined;
  private isWhole = false;

  get beats(): readonly string[] {
    const beats = ['create', 'choose', 'run', 'report'];
    return this.service === undefined ? beats : [...beats, 'behind', 'rules'];
  }

  override see(event: TraceEvent): void {
    super.see(event);
    const { type } = event.data;
    // A file may list its Service after the workload, so look when the first pod has its node.
    if (type === 'scheduler.bound' && this.request.kind !== 'Job') this.findService();
    this.service?.see(event);
    const mayHaveNews = ['kube-proxy.rules', 'apiserver.stored'].includes(type);
    if (this.isWhole && mayHaveNews) this.tellService(event);
  }

  private findService(): void {
    const pod = this.teller.context.keys.at(`/registry/pods/${this.pods.followed}`, Infinity);
    const labels = (pod as Pod | undefined)?.metadata.labels;
    if (labels !== undefined)
      this.service ??= ServiceSteps.find(this.teller, this.request.namespace, labels);
  }

  override closeUpFor(step: StoryStep): Subject | undefined {
    const { beat } = step;
    if (this.service === undefined || (beat !== 'behind' && beat !== 'rules'))
      return super.closeUpFor(step);
    return { name: 'service', ref: this.service.ref, focus: beat === 'behind' ? 'slice' : 'rules' };
  }

  protected decided(event: TraceEvent, decision: Decision, _key: string): void {
    const { name, kind } = this.request;
    // The pods of a Deployment are created by the controller that watches its ReplicaSet.
    const isOfSet = kind === 'Deployment' && decision.says !== 'new-set';
    const watched = sharedLabels.object({ kind: isOfSet ? 'ReplicaSet' : kind, name });
    const create = (sentence: Sentence, label: Sentence) =>
      this.control(event, 'create', sentence, label, [], watched);
    switch (decision.says) {
      case 'new-set':
        if (this.teller.once('create.set'))
          create(createTexts.set(), sharedLabels.object({ kind: 'ReplicaSet', name }));
        return;
      case 'too-few':
        if (this.teller.once('create.pods'))
          create(
            sharedCreateTexts.pods({
              kind: kind === 'Deployment' ? 'ReplicaSet' : kind,
              count: decision.count,
              wanted: decision.wanted,
            }),
            sharedLabels.pods({ count: decision.count }),
          );
        return;
      case 'nodes':
        if (decision.creating > 0 && this.teller.once('create.pods'))
          create(
            createTexts['each-node']({ count: decision.creating }),
            sharedLabels.pods({ count: decision.creating }),
          );
        return;
      case 'create':
        if (decision.kind === 'Pod' && this.teller.once('create.pods'))
          create(
            (kind === 'StatefulSet' ? createTexts['in-order'] : createTexts.one)({
              kind,
              name: decision.name,
            }),
            sharedLabels.object({ kind: 'Pod', name: decision.name }),
          );
        return;
      default:
    }
  }

  protected judge(event: TraceEvent, workload: Workload): void {
    const { status } = workload;
    this.pods.wanted =
      this.request.kind === 'StatefulSet' ? 1 : (status?.desiredNumberScheduled ?? this.wanted);
    if (this.request.kind === 'Job') {
      if ((status?.failed ?? 0) > 0) return this.teller.fail(sharedEndings['job-failed']());
      if ((status?.succeeded ?? 0) === 0) return;
      this.teller.tell(event, 'report', sharedReportTexts.job(), [
        this.controllers,
        ...this.podThings,
      ]);
      this.teller.finish(endings.job());
      return;
    }
    if (this.wanted === 0 && status?.observedGeneration !== undefined)
      return this.teller.finish(endings['no-pods']());
    const count = status?.desiredNumberScheduled ?? this.wanted;
    const isDone =
      status?.desiredNumberScheduled === undefined
        ? isWhole(workload, this.wanted)
        : count > 0 && status.numberReady === count;
    if (!isDone || !this.teller.has('report.ready') || this.isWhole) return;
    this.isWhole = true;
    this.teller.tell(event, 'report', sharedReportTexts.all({ count }), [
      this.controllers,
      ...this.podThings,
    ]);
    this.tellService(event);
  }

  private tellService(event: TraceEvent): void {
    if (this.service?.tell(event, [...this.pods.ready]) === false) return;
    const name = this.pods.followed.slice(this.pods.followed.indexOf('/') + 1);
    this.teller.finish(
      endings['new-workload'](),
      this.offer(
        sharedOffers['delete-pod']({ pod: this.pods.followedName }),
        `kubectl delete pod ${name}`,
      ),
    );
  }
}
