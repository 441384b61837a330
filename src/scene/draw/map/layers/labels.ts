// The Labels layer: labels and taints, and how they compare with the selectors that look for them.
import { defineTexts } from '#text/text.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import { matchesMap, type Labels } from '#api/meta/labels.ts';
import { shortTaint, blockingTaints } from '../../../model/closeups/match/nodes.ts';
import { selectorOf } from '../../../record/reducers/summary.ts';
import type { Entry } from '../../../model/catalog.ts';
import { quote, type Fact, type Layer, type LayerView } from '../layer.ts';

const texts = defineTexts('map.labels', {
  title: 'Labels',
  legend: 'Node labels',
  selects: 'selects {{labels}}',
  wantsNode: 'needs a node with {{labels}}',
  differs: '{{label}}, not {{wanted}}',
  lacks: 'lacks {{label}}',
  none: 'no labels',
  onlyStandard: 'standard labels only',
  taint: 'taint {{taint}}',
  tolerates: 'tolerates {{taint}}',
  untolerated: "doesn't tolerate {{taint}}",
});

/** Kubernetes adds these by itself, so they're shown only if a selector asks for them. */
const standardKeys =
  /^([a-z]+\.)?kubernetes\.io\/(arch|os|hostname|instance-type|exclude-from-external-load-balancers|controller-uid|job-name|job-completion-index|pod-index|pod-name)$|^(pod-template-(hash|generation)|controller-(revision-hash|uid))$/;

const format = (key: string, value: string): string => {
  const name = key.replace(/^[\w.-]*kubernetes\.io\//, '…/');
  return value === '' ? name : `${name}=${value}`;
};

const formatAll = (labels: Labels): string =>
  Object.entries(labels)
    .map(([key, value]) => format(key, value))
    .join(', ');

/** Each of a selector's labels, marked by whether `labels` has it. */
function compare(selector: Labels, labels: Labels): readonly Fact[] {
  return Object.entries(selector).map(([key, wanted]): Fact => {
    const value = labels[key];
    if (value === wanted) return quote(format(key, value), { tone: 'good' });
    if (value === undefined)
      return { text: texts.lacks({ label: format(key, wanted) }), tone: 'bad' };
    return { text: texts.differs({ label: format(key, value), wanted }), tone: 'bad' };
  });
}

/**
 * The selector that a pod is compared with: the selected object's. Without one, that of a Service that
 * selects the pod, or else of one that selects no pod at all.
 */
function selectorFor({ namespace, object }: Entry<Pod>, { app, selected }: LayerView): Labels {
  const chosen = selected?.namespace === namespace ? selectorOf(selected.object) : null;
  if (chosen !== null) return chosen;

  const services = app.catalog
    .list('Service', namespace)
    .filter((service) => Object.keys(service.object.spec?.selector ?? {}).length > 0);
  const service =
    services.find((each) => matchesMap(each.object.spec?.selector, object.metadata.labels)) ??
    services.find((each) => app.selectedBy(each).length === 0);

  return service?.object.spec?.selector ?? {};
}

const otherLabels = (all: Labels, selector: Labels = {}): readonly Fact[] =>
  Object.entries(all)
    .filter(([key]) => !standardKeys.test(key) && selector[key] === undefined)
    .map(([key, value]) => quote(format(key, value)));

export const labels: Layer = {
  title: texts.title(),
  legend: texts.legend(),
  fields:
    /^(Pod|Node) metadata\.labels|^Service spec\.selector|spec\.(taints|tolerations|nodeSelector|affinity)/,

  node({ object: { metadata, spec } }) {
    const own = otherLabels(metadata.labels ?? {});
    const taints = (spec?.taints ?? []).map((taint): Fact => ({
      text: texts.taint({ taint: shortTaint(taint) }),
      tone: 'warn',
    }));

    return [...(own.length > 0 ? own : [{ text: texts.onlyStandard() }]), ...taints];
  },

  row({ spec: { nodeSelector, tolerations = [] } }) {
    const wanted = nodeSelector && texts.wantsNode({ labels: formatAll(nodeSelector) });
    const tolerated = tolerations.map((each) => texts.tolerates({ taint: shortTaint(each) }));
    return [wanted ?? [], tolerated].flat().map((text) => ({ text }));
  },

  pod(pod, view) {
    const own = pod.object.metadata.labels ?? {};
    const selector = selectorFor(pod, view);
    const facts = [...compare(selector, own), ...otherLabels(own, selector)];
    if (facts.length > 0) return facts;

    return [{ text: Object.keys(own).length > 0 ? texts.onlyStandard() : texts.none() }];
  },

  service(service, { app }) {
    const selector = formatAll(service.object.spec?.selector ?? {});
    if (selector === '') return [];

    const text = texts.selects({ labels: selector });
    return [{ text, tone: app.selectedBy(service).length === 0 ? 'bad' : undefined }];
  },

  waiting({ object: { spec } }, { object: node }) {
    const blocking = blockingTaints(node, spec?.tolerations).map((taint): Fact => ({
      text: texts.untolerated({ taint: shortTaint(taint) }),
      tone: 'bad',
    }));

    return [...compare(spec?.nodeSelector ?? {}, node.metadata.labels ?? {}), ...blocking];
  },
};
