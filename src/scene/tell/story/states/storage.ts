// The states of claims, volumes and storage classes.
import { defineTexts } from '#text/text.ts';
import { isDefaultStorageClass } from '#api/core/volume-match.ts';
import { refOf } from '../../../model/catalog.ts';
import { usersOf, volumeModel } from '../../../model/closeups/configuration/volume.ts';
import { kindTerms } from '../explainers/kinds.ts';
import { shortList, shortPod, spokenName } from '../../../record/names.ts';
import { describeValue } from '../reference/values.ts';
import type { DescribeState } from './state.ts';

const texts = defineTexts('state.storage', {
  bound: 'The claim {{name}} is bound to the volume {{volume}}.',
  used: 'The claim {{name}} is bound to the volume {{volume}}, and used by {{pods, pods}}.',
  waits: 'The claim {{name}} stays Pending until a pod that uses it is scheduled.',
  Available: 'The volume {{name}} is Available. A matching claim can bind to it.',
  Released: 'The volume {{name}} is Released. Its old `claimRef` keeps new claims from binding.',
  Retain: 'If the claim {{claim}} is deleted, the volume {{name}} and its data stay.',
  Delete:
    'If the claim {{claim}} is deleted, Kubernetes tries to delete the volume {{name}} and its data.',
  aboutReclaim:
    'The **reclaim policy** decides what happens to a volume when its claim is deleted.',
  default: 'StorageClass {{name}} is marked as a default, for claims that name none.',
  named: "StorageClass {{name}} isn't the default, so only claims that name it use it.",
});

const shortVolume = (name: string) => spokenName('PersistentVolume', name);

export const claimState: DescribeState<'PersistentVolumeClaim'> = (entry, snapshot) => {
  const { name, ref, object } = entry;
  const model = volumeModel(snapshot, { name: 'volume', ref });
  const users = usersOf(snapshot, object, 0).pods;
  const pods = shortList(users.map(({ metadata }) => shortPod(metadata.name)));
  if (model?.claim.phase === 'Pending' && model.storageClass?.waitsForPod && pods === '') {
    const about = describeValue('volumeBindingMode', 'WaitForFirstConsumer');
    return { sentence: texts.waits({ name }), about, closeUp: 'volume' };
  }

  if (model?.claim.phase !== 'Bound') return undefined;

  const volume = shortVolume(object.spec?.volumeName ?? '');
  return {
    sentence: (pods === '' ? texts.bound : texts.used)({ name, volume, pods }),
    about: describeValue('accessModes', object.spec?.accessModes),
    closeUp: 'volume',
  };
};

export const volumeState: DescribeState<'PersistentVolume'> = ({ name: fullName, object }) => {
  const name = shortVolume(fullName);
  const { claimRef, persistentVolumeReclaimPolicy: policy } = object.spec ?? {};
  const phase = object.status?.phase;
  if (phase === 'Available' || phase === 'Released')
    return { sentence: texts[phase]({ name }), closeUp: undefined };
  if (phase !== 'Bound' || (policy !== 'Retain' && policy !== 'Delete')) return undefined;

  const { namespace = '', name: claim = '' } = claimRef ?? {};
  return {
    sentence: texts[policy]({ name, claim }),
    about: texts.aboutReclaim(),
    closeUp: 'volume',
    object: refOf('PersistentVolumeClaim', namespace, claim),
  };
};

export const storageClassState: DescribeState<'StorageClass'> = ({ name, object }) => ({
  sentence: (isDefaultStorageClass(object) ? texts.default : texts.named)({ name }),
  about: kindTerms.StorageClass(),
  closeUp: undefined,
});
