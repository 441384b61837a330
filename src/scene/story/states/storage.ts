// The states of claims, volumes and storage classes.
import { defineTexts } from '#actions/text.ts';
import { refOf } from '../../view/catalog.ts';
import { volumeModel } from '../../closeups/volume.ts';
import { kindTerms } from '../explainers/kinds.ts';
import { shortList, spokenName } from '../../history/names.ts';
import { describeValue } from '../reference/values.ts';
import type { DescribeState } from './state.ts';

const texts = defineTexts('state.storage', {
  bound: {
    en: 'The claim {{name}} is bound to the volume {{volume}}. No pod uses it now.',
    ko: '{{name}} 클레임은 {{volume}} 볼륨에 바인딩돼 있어요. 지금 사용하는 파드는 없어요.',
  },
  used: {
    en: 'The claim {{name}} is bound to the volume {{volume}}, and used by {{pods, and}}.',
    ko: '{{name}} 클레임은 {{volume}} 볼륨에 바인딩돼 있고, {{pods, and, 이}} 사용해요.',
  },
  waits: {
    en: 'The claim {{name}} stays Pending until a pod that uses it is scheduled.',
    ko: '클레임 {{name, 은}} 이를 사용하는 파드가 스케줄링될 때까지 Pending 상태예요.',
  },
  Available: {
    en: 'The volume {{name}} is Available. A matching claim can bind to it.',
    ko: '{{name}} 볼륨은 Available 상태예요. 조건에 맞는 클레임이 바인딩할 수 있어요.',
  },
  Released: {
    en: "The volume {{name}} is Released. Its claim is gone, and a new one can't bind to it yet.",
    ko: '{{name}} 볼륨은 Released 상태예요. 클레임은 사라졌고, 새 클레임은 아직 바인딩할 수 없어요.',
  },
  Retain: {
    en: 'If the claim {{claim}} is deleted, the volume {{name}} and its data stay.',
    ko: '{{claim}} 클레임을 삭제해도 {{name}} 볼륨과 데이터는 남아요.',
  },
  Delete: {
    en: 'If the claim {{claim}} is deleted, Kubernetes tries to delete the volume {{name}} and its data.',
    ko: '{{claim}} 클레임을 삭제하면 쿠버네티스가 {{name}} 볼륨과 데이터도 삭제하려고 해요.',
  },
  aboutReclaim: {
    en: 'The **reclaim policy** decides what happens to a volume when its claim is deleted.',
    ko: '클레임을 삭제할 때 볼륨을 어떻게 할지는 **반환 정책(reclaim policy)**이 정해요.',
  },
  default: {
    en: 'Claims that name no StorageClass get {{name}}, the default.',
    ko: '스토리지클래스를 지정하지 않은 클레임은 기본값인 {{name, 을}} 사용해요.',
  },
  named: {
    en: "StorageClass {{name}} isn't the default, so only claims that name it use it.",
    ko: '{{name, 은}} 기본 스토리지클래스가 아니라서 이름을 지정한 클레임만 사용해요.',
  },
});

const shortVolume = (name: string) => spokenName('PersistentVolume', name);

export const claimState: DescribeState<'PersistentVolumeClaim'> = (entry, snapshot) => {
  const { name, ref, object } = entry;
  const model = volumeModel(snapshot, { name: 'volume', ref });
  const pods = shortList(model?.pods.shown.map((pod) => pod.name) ?? []);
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

export const storageClassState: DescribeState<'StorageClass'> = ({ name, object }) => {
  const isDefault = object.metadata.annotations?.['storageclass.kubernetes.io/is-default-class'];
  return {
    sentence: (isDefault === 'true' ? texts.default : texts.named)({ name }),
    about: kindTerms.StorageClass(),
    closeUp: undefined,
  };
};
