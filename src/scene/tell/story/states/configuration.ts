// The state of a ConfigMap or Secret: which pods read it.
import { defineTexts } from '#text/text.ts';
import { isSystemNamespace } from '../../../model/application.ts';
import { configModel } from '../../../model/closeups/configuration/config.ts';
import type { DescribeState } from './state.ts';

const texts = defineTexts('state.configuration', {
  unused: 'No running pod reads {{kind}} {{name}} as a variable or a file.',
  used: {
    one: '{{pod}} sees {{kind}} {{name}} as `{{target}}`.',
    other: '{{count}} pods use {{kind}} {{name}}. {{pod}} sees it as `{{target}}`.',
  },
  stale: '{{kind}} {{name}} has changed, but {{pod}} doesn’t see that in `{{target}}`.',
  aboutKeys: "Each **key** can become a variable or a file, once a pod's spec refers to it.",
});

export const configState: DescribeState<'ConfigMap' | 'Secret'> = (entry, snapshot) => {
  const { ref, namespace, object } = entry;
  const model = configModel(snapshot, { name: 'config', ref });
  if (model === undefined) return undefined;

  const { kind, source: name, pod, podCount: count, uses } = model;
  const step = { about: texts.aboutKeys(), closeUp: 'config' } as const;
  // A typed Secret is usually read by something other than a pod: an Ingress, the kubelet or Helm.
  // So are the system's own objects, which components read through the API.
  const isTyped = 'type' in object && object.type !== 'Opaque';
  if (pod === undefined && (isTyped || isSystemNamespace(namespace))) return undefined;
  if (pod === undefined) return { ...step, sentence: texts.unused({ kind, name }) };

  const use = uses.shown.find(({ isStale }) => isStale) ?? uses.shown[0];
  // The pod hasn't started, or asks for a key that doesn't exist.
  if (use === undefined || (!use.isStale && use.value === undefined)) return undefined;

  const text = use.isStale ? texts.stale : texts.used;
  return { ...step, sentence: text({ kind, name, count, pod: pod.name, target: use.target }) };
};
