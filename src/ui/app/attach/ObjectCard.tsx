// The selected object of a real cluster: its state, the available actions, its owner, pods, events
// and YAML.
import { useState } from 'react';
import { X } from 'lucide-react';
import { printYaml } from '#lang/yaml/print-yaml.ts';
import { getObject } from '#attach/api-client.ts';
import { cordon, deletePod, restart, scale } from '#attach/changes.ts';
import { compareNames } from '#attach/picture.ts';
import type { Kind, Target } from '#attach/resources.ts';
import { useSay } from '../../i18n/say.ts';
import { Button, IconButton } from '../../design/Button.tsx';
import { Field, Fields } from '../../design/Field.tsx';
import { useCluster, AttachStore } from './attach-store.ts';
import { Events, List, nodeRow, objectRow, podRow } from './lists.tsx';
import type { Page } from '../../store/page.ts';
import { useScene, usePage } from '../../store/hooks/use-page.ts';
import { attachLabels } from './labels.ts';
import { parseElementId } from '../../store/workspace/element-id.ts';
import panels from '../../panels/panels.module.css';
import css from './attach.module.css';

interface Subject extends Target {
  readonly uid: string;
  readonly facts: readonly string[];
  readonly owner?: { readonly uid: string } | null;
  readonly node?: string;
}

/** `key` is a node's name, or the uid of any other object. */
function findSubject(page: Page, key: string): Subject | undefined {
  const cluster = page.part(AttachStore);
  const pod = cluster.cache.pods.items.get(key)?.record;
  if (pod !== undefined)
    return {
      ...pod,
      kind: 'Pod',
      facts: [pod.status, pod.ip, ...pod.containers.map(({ image }) => image)],
    };

  const object = cluster.cache.objects.items.get(key)?.record;
  if (object !== undefined)
    return { ...object, kind: object.kind as Kind, facts: [object.summary] };

  const [node] = cluster.cache.nodes.group(key);
  if (node === undefined) return undefined;

  const conditions = (node.status?.conditions ?? []).filter(
    ({ type, status }) => type === 'Ready' || status === 'True',
  );
  const taints = (node.spec?.taints ?? []).map((taint) => `${taint.key}:${taint.effect}`);
  const facts = [
    node.status?.nodeInfo?.kubeletVersion ?? '',
    ...conditions.map(({ type, status }) => `${type}=${status}`),
    ...taints,
  ];

  return { kind: 'Node', namespace: '', name: key, uid: node.metadata?.uid ?? '', facts };
}

export function ObjectCard({ elementId }: { readonly elementId: string }) {
  const page = usePage();
  const say = useSay();
  useCluster();

  const { table, rest } = parseElementId(
    useScene((scene) => scene.processes.get(elementId)?.pod ?? elementId),
  );
  const subject = findSubject(page, rest);
  return (
    <div className={css.body} data-inspector>
      <header>
        <h2>
          {subject?.name ??
            (table === 'machine' || table === 'process' ? rest : say(attachLabels.none()))}
        </h2>
        <IconButton label={say(attachLabels.close())} onClick={() => page.view.select(undefined)}>
          <X size={16} />
        </IconButton>
      </header>
      {subject === undefined ? (
        <p>{say(attachLabels.noObject())}</p>
      ) : (
        <Details subject={subject} />
      )}
    </div>
  );
}

const byName = (a: { record: { name: string } }, b: typeof a) =>
  compareNames(a.record.name, b.record.name);

function Details({ subject }: { readonly subject: Subject }) {
  const page = usePage();
  const cluster = page.part(AttachStore);
  const say = useSay();
  const [yaml, setYaml] = useState('');
  const { kind, namespace, name, uid, facts, node } = subject;
  const owner = cluster.cache.objects.items.get(subject.owner?.uid ?? '');
  const pods =
    kind === 'Node' ? cluster.cache.pods.group(`node:${name}`) : cluster.cache.podsOf(uid);
  const loadYaml = () =>
    getObject(cluster.apiBase, subject).then(
      (object) => setYaml(printYaml(object)),
      (error: Error) => setYaml(error.message),
    );

  return (
    <>
      <p>{[kind, namespace, ...facts].filter(Boolean).join(' · ')}</p>
      {cluster.settings.canWrite ? (
        <Actions subject={subject} />
      ) : (
        <p>{say(attachLabels['change.hint']())}</p>
      )}
      <List
        title={say(attachLabels.owner())}
        items={owner === undefined ? [] : [owner]}
        row={objectRow}
      />
      <List
        title={say(attachLabels.node())}
        items={node ? [node] : []}
        row={(name) => nodeRow(page, name)}
      />
      <List
        title={say(attachLabels.owned())}
        items={cluster.cache.objects
          .group(uid)
          .sort((a, b) => b.record.createdMs - a.record.createdMs)}
        row={objectRow}
      />
      <List
        title={say(attachLabels.pods())}
        items={pods.sort(byName)}
        row={(item) => podRow(page, item)}
      />
      {/* A kubelet puts its node's name in the place of the uid. */}
      <Events
        events={[
          ...cluster.cache.events.group(uid),
          ...(kind === 'Node' ? cluster.cache.events.group(name) : []),
        ]}
      />
      <details
        onToggle={({ currentTarget }) => currentTarget.open && page.errors.catch(loadYaml())}
      >
        <summary>YAML</summary>
        <pre className={panels.code}>{yaml}</pre>
      </details>
    </>
  );
}

function Actions({ subject }: { readonly subject: Subject }) {
  const page = usePage();
  const cluster = page.part(AttachStore);
  const say = useSay();
  const { kind, uid } = subject;
  const [replicas, setReplicas] = useState(
    String(cluster.cache.objects.items.get(uid)?.object.spec?.replicas ?? 1),
  );
  const isCordoned = cluster.cache.nodes.items.get(uid)?.spec?.unschedulable === true;
  const canScale = kind === 'Deployment' || kind === 'StatefulSet';
  return (
    <Fields>
      {canScale && (
        <>
          <Field label={say(attachLabels['change.replicas']())}>
            <input
              inputMode="numeric"
              size={3}
              value={replicas}
              onChange={({ target }) => setReplicas(target.value)}
            />
          </Field>
          <Button
            disabled={!/^\d{1,9}$/.test(replicas)}
            onClick={() => cluster.openDialog(scale(subject, Number(replicas)))}
          >
            {say(attachLabels['change.scale']())}
          </Button>
        </>
      )}
      {(canScale || kind === 'DaemonSet') && (
        <Button onClick={() => cluster.openDialog(restart(subject, new Date()))}>
          {say(attachLabels['change.restart']())}
        </Button>
      )}
      {kind === 'Pod' && (
        <Button onClick={() => cluster.openDialog(deletePod(subject, uid))}>
          {say(attachLabels['change.delete']())}
        </Button>
      )}
      {kind === 'Node' && (
        <Button onClick={() => cluster.openDialog(cordon(subject, !isCordoned))}>
          {say(attachLabels[isCordoned ? 'change.uncordon' : 'change.cordon']())}
        </Button>
      )}
    </Fields>
  );
}
