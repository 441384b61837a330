// The sentences for a real cluster's stories. Each states only what the API shows.
import { defineTexts } from '#text/text.ts';

export const titles = defineTexts('real.title', {
  created: '{{kind}} {{name}} was created',
  changed: '{{kind}} {{name}} was changed',
});

export const steps = defineTexts('real', {
  created: '{{manager}} created {{kind}} {{name}} in the namespace {{namespace}}.',
  changed: '{{manager}} changed {{fields, and}} in {{kind}} {{name}}.',
  'created-by-unknown':
    "A client created {{kind}} {{name}}. The object doesn't record which client.",
  'changed-by-unknown':
    "A client changed {{fields, and}} in {{kind}} {{name}}. The object doesn't record which client.",
  stored: 'The API server stored it as version {{version}}. This page cannot see inside etcd.',
  'replica-set':
    'The Deployment controller uses ReplicaSet {{replicaSet}} for revision {{revision}}.',
  pod: '{{ownerKind}} {{owner}} owns a new pod, {{pod}}.',
  bound: '{{pod}} was assigned to the node {{node}}.',
  event: '{{reporter}} reports {{reason}}: {{message}}',
  ready: 'The kubelet on {{node}} reports that {{pod}} is ready.',
  ended: '{{pod}} finished with status {{status}}.',
  progress: 'Desired: {{wanted}}. Updated: {{updated}}. Old: {{old}}. Available: {{available}}.',
});

export const endings = defineTexts('real.end', {
  done: '{{kind}} {{name}} is rolled out: {{available}} of {{wanted}} available.',
  job: 'Job {{name}} is complete.',
  pod: 'The status of {{name}} is {{status}}. No controller owns this pod.',
  stored: 'Service {{name}} is stored. This page cannot see the forwarding rules on the nodes.',
  failed: '{{kind}} {{name}} has failed: {{message}}',
  paused: 'The rollout of {{name}} is paused, or is waiting for you to delete the old pods.',
  deleted: '{{kind}} {{name}} has since been deleted.',
  superseded: '{{kind}} {{name}} has since been changed again.',
});
