// The one pod that a flow follows through scheduler, kubelet and runtime. Each other pod gets one
// hop when it is bound.
import { defineTexts } from '#actions/text.ts';
import type { TraceEvent } from '#kernel/world.ts';
import type { TracedEvent } from '../describe-event.ts';
import { hopOf, type HopList } from './hop-list.ts';

const flowTexts = defineTexts('flow', {
  'other-pod': {
    en: 'The same for pod {{pod}}: it goes to {{node}}.',
    ko: '{{pod}} 파드도 마찬가지로 {{node}} 노드로 가요.',
  },
});

const maxOtherPods = 6;

export class FollowedPod {
  /** `namespace/name`; '' until the first pod appears. */
  name = '';
  isReady = false;
  private uid = '';
  private node = '';
  private hasSandbox = false;
  private otherPods = 0;

  constructor(private readonly hops: HopList) {}

  /** How many other pods were bound without getting a hop. */
  get omittedPods(): number {
    return Math.max(0, this.otherPods - maxOtherPods);
  }

  followIfFirst(pod: string): void {
    if (this.name === '') this.name = pod;
  }

  /** `isDeleting`: the user's request was a deletion, so the pod's status is of no interest. */
  see(event: TraceEvent, isDeleting: boolean): void {
    const data = event.data as TracedEvent;
    switch (data.type) {
      case 'scheduler.decided':
        this.followIfFirst(data.pod);
        if (this.matches(data.pod, data.uid)) this.hops.addOnce(`decided ${data.node}`, event);
        return;
      case 'scheduler.bound':
        if (!this.matches(data.pod)) return this.addOtherPod(event, data.pod, data.node);
        this.node = data.node;
        return this.hops.addOnce('bound', event);
      case 'kubelet.pod-seen':
      case 'kubelet.rejected':
      case 'kubelet.volumes-mounted':
      case 'kubelet.mount-failed':
      case 'kubelet.container-started':
      case 'kubelet.container-failed':
      case 'kubelet.container-died':
      case 'kubelet.container-killing':
      case 'kubelet.backoff':
      case 'kubelet.probe':
      case 'kubelet.pod-removed':
        if (data.type === 'kubelet.pod-seen' && data.source === 'api') this.followIfFirst(data.pod);
        if (this.matches(data.pod, data.uid)) this.addOnce(event);
        return;
      case 'kubelet.status':
        if (!this.matches(data.pod, data.uid)) return;
        if (data.ready) this.isReady = true;
        if (!isDeleting && (data.ready || data.phase !== 'Pending')) this.addOnce(event);
        return;
      case 'containerd.sandbox':
      case 'containerd.sandbox-failed':
        if (!this.matches(data.pod) && data.podUid !== this.uid) return;
        if (data.type === 'containerd.sandbox' && data.change === 'created') this.hasSandbox = true;
        this.addOnce(event);
        return;
      case 'calico.address':
        if (this.matches(data.pod)) this.addOnce(event);
        return;
      case 'containerd.pull-started':
      case 'containerd.pulled':
      case 'containerd.pull-failed':
        if (event.machine === this.node && this.hasSandbox)
          this.hops.addOnce(`${data.type} ${data.image}`, event);
        return;
      case 'kube-proxy.rules':
        if (data.changes.length > 0 && (this.isReady || this.name === ''))
          this.hops.addOnce('rules', event);
    }
  }

  /**
   * Whether an event is about this pod. Remembers the first uid, because a replacement may have the
   * same name.
   */
  private matches(pod: string, uid = ''): boolean {
    if (this.uid !== '' && uid !== '') return uid === this.uid;
    const isSame = this.name !== '' && (pod === this.name || this.name.endsWith(`/${pod}`));
    if (isSame && uid !== '') this.uid = uid;
    return isSame;
  }

  /** Adds each sentence once per container and probe. */
  private addOnce(event: TraceEvent): void {
    const hop = hopOf(event);
    if (hop === undefined) return;
    const { key, params } = hop.sentence;
    if (this.hops.isFirst([key, params['container'], params['probe']].join(' ')))
      this.hops.append(hop);
  }

  private addOtherPod(event: TraceEvent, pod: string, node: string): void {
    if (!this.hops.isFirst(`other ${pod}`)) return;
    this.otherPods++;
    if (this.otherPods <= maxOtherPods)
      this.hops.addAs(event, 'bind', flowTexts['other-pod']({ pod, node }));
  }
}
