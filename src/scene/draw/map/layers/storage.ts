// The Storage layer: each pod's configuration and volumes, and the node that holds their data. It
// names a Secret, and never reads one.
import { defineTexts } from '#text/text.ts';
import type { Volume } from '#api/generated/core-v1.ts';
import { isBuiltIn } from '../../../model/apps/cards.ts';
import { disksOf, nodeOfVolume } from '../../../model/apps/disks.ts';
import { shortMachine } from '../../../record/names.ts';
import type { FolderRecord } from '../../../record/records.ts';
import { isAlive, isOwn, type Application } from '../../../model/application.ts';
import { parseRef } from '../../../model/catalog.ts';
import { referencesOf } from '../../../model/relations.ts';
import { quote, type Fact, type Layer } from '../layer.ts';

const texts = defineTexts('map.storage', {
  title: 'Storage',
  legend: 'Volumes',
  missing: '{{kind}} {{name}} is missing',
  claim: '{{name}}, {{size}}',
  claimOn: '{{name}}, {{size}}, on {{node}}',
  attached: '{{name}}, {{size}}, attached',
  unbound: '{{name}} is {{phase}}',
  emptyDir: 'emptyDir, deleted with the pod',
  nothing: 'no data volumes',
  unused: '{{name}}, {{size}}, no active pod',
  leftBehind: '{{path}} had data when unmounted',
  folderOfNode: 'separate on each node',
  hadData: 'had data when mounted',
  wasEmpty: 'was empty when mounted',
  abandoned: 'had data when unmounted',
});

const icons = { ConfigMap: 'config', Secret: 'secret' } as const;

function describeClaim({ catalog }: Application, namespace: string, name: string): Fact {
  const { spec, status } = catalog.get('PersistentVolumeClaim', namespace, name)?.object ?? {};
  if (spec === undefined && !catalog.knows('PersistentVolumeClaim')) return quote(name);
  if (spec === undefined) return { text: texts.missing({ kind: 'PVC', name }), tone: 'bad' };
  if (status?.phase !== 'Bound')
    return { text: texts.unbound({ name, phase: status?.phase ?? 'Pending' }), tone: 'warn' };

  const size = status.capacity?.['storage'] ?? '';
  const node = nodeOfVolume(catalog.get('PersistentVolume', '', spec.volumeName ?? '')?.object);
  if (node === undefined) return { text: texts.claim({ name, size }) };
  return { text: texts.claimOn({ name, size, node: shortMachine(node) }) };
}

/** Undefined for a volume that only projects other objects. */
function describeVolume(app: Application, namespace: string, volume: Volume): Fact | undefined {
  const { persistentVolumeClaim, hostPath, emptyDir, nfs, name } = volume;
  if (persistentVolumeClaim) return describeClaim(app, namespace, persistentVolumeClaim.claimName);
  if (hostPath) return quote(`hostPath ${hostPath.path}`);
  if (emptyDir) return { text: texts.emptyDir() };
  if (nfs) return quote(`NFS ${nfs.server}:${nfs.path}`);
  return (volume.configMap ?? volume.secret ?? volume.projected) ? undefined : quote(name);
}

/** The kubelet looks into a folder only when it mounts or unmounts it. */
function describeFolder({ isMounted, hasData }: FolderRecord): Fact {
  if (!isMounted) return { text: texts.abandoned(), tone: 'warn', icon: 'volume' };
  return { text: hasData ? texts.hadData() : texts.wasEmpty(), icon: 'volume' };
}

export const storage: Layer = {
  title: texts.title(),
  legend: texts.legend(),
  fields:
    /^(ConfigMap|Secret|PersistentVolume|PersistentVolumeClaim|StorageClass)\b|\.(volumes|volumeMounts|volumeClaimTemplates|envFrom)\b/,

  node({ name: node }, { app }) {
    const used = new Set(
      app.catalog
        .list('Pod')
        .flatMap((pod) => (isAlive(pod) ? referencesOf(pod.object) : []))
        .map(({ target }) => target),
    );
    const disks = disksOf(app.catalog)
      .filter((disk) => disk.node === node)
      .map(({ ref, name, size, isAttached }): Fact =>
        used.has(ref)
          ? { text: texts[isAttached ? 'attached' : 'claim']({ name, size }) }
          : { text: texts.unused({ name, size }), tone: 'warn' },
      );
    const folders = app.infrastructure.folders
      .filter((folder) => folder.node === node && folder.claim === null && isOwn(folder))
      .filter(({ hasData, isMounted }) => hasData && !isMounted)
      .map(({ path }): Fact => ({ text: texts.leftBehind({ path }), tone: 'warn' }));

    return [...disks, ...folders].map((fact): Fact => ({ ...fact, icon: 'volume' }));
  },

  pod({ namespace, object }, { app }) {
    const settings = new Map<string, Fact>();
    for (const { target, beside } of referencesOf(object)) {
      const { kind, name } = parseRef(target);
      if ((kind !== 'ConfigMap' && kind !== 'Secret') || isBuiltIn(target)) continue;

      const icon = icons[kind];
      const isMissing = app.catalog.knows(kind) && app.catalog.find(target) === undefined;
      const tone = beside.optional === true ? undefined : 'bad';
      const missing = { text: texts.missing({ kind, name }), tone, icon } as const;
      settings.set(target, isMissing ? missing : quote(`${kind} ${name}`, { icon }));
    }

    const volumes = (object.spec?.volumes ?? [])
      .flatMap((volume) => describeVolume(app, namespace, volume) ?? [])
      .map((fact): Fact => ({ ...fact, icon: 'volume' }));
    const facts = [...settings.values(), ...volumes];
    return facts.length > 0 ? facts : [{ text: texts.nothing() }];
  },

  /** The same hostPath is a different folder on each node. */
  nodeLines({ namespace, spec }, { app }) {
    return (spec.volumes ?? []).flatMap(({ hostPath }) => {
      const folders = app.infrastructure.folders.filter(
        (folder) =>
          folder.path === hostPath?.path &&
          folder.namespace === namespace &&
          (folder.isMounted || folder.hasData),
      );
      if (hostPath === undefined || folders.length === 0) return [];

      return {
        label: [quote(hostPath.path, { tone: 'title' }), { text: texts.folderOfNode() }],
        cells: Object.fromEntries(folders.map((each) => [each.node, [describeFolder(each)]])),
      };
    });
  },
};
