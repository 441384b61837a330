// A database writes to a directory that is deleted along with its pod.
import { defineTexts } from '#actions/text.ts';
import { declaredVolumeOf } from '#wire/database-images.ts';
import { findDatabaseStorage, isWithin, losesData } from '../../apps/database-storage.ts';
import { setField, type Rule } from '../problem.ts';

const texts = defineTexts('problem.data-not-persisted', {
  title: {
    en: '{{name}} loses its data when its pod is replaced',
    ko: '파드가 교체되면 {{name}}의 데이터가 사라져요',
  },
  usual: {
    en: '`{{name}}` stores its data in `{{directory}}`, which isn’t on a persistent volume. Mount a PersistentVolumeClaim to keep it.',
    ko: '`{{name}}`의 데이터 디렉터리(`{{directory}}`)가 퍼시스턴트 볼륨에 있지 않아요. 데이터를 보존하려면 PVC를 마운트하세요.',
  },
  elsewhere: {
    en: '`{{name}}` stores its data in `{{directory}}`, but its volume is mounted at `{{mountPath}}`.',
    ko: '`{{name}}`의 데이터는 `{{directory}}`에 저장되는데, 볼륨은 `{{mountPath}}`에 마운트돼 있어요.',
  },
  hidden: {
    en: 'Image `{{image}}` declares its own volume at `{{declared}}`, which hides that part of your volume at `{{mountPath}}`. Mount yours at `{{declared}}`.',
    ko: '`{{image}}` 이미지가 `{{declared}}`에 자체 볼륨을 선언해서, `{{mountPath}}`에 마운트한 볼륨에는 데이터가 저장되지 않아요. `{{declared}}`에 마운트하세요.',
  },
});

export const dataNotPersisted: Rule = {
  name: 'data-not-persisted',
  level: 'warning',
  lesson: 'volumes',
  isSymptom: true,
  *find(app) {
    for (const workload of app.workloads) {
      const storage = findDatabaseStorage(app, workload);
      if (storage === undefined || !losesData(storage)) continue;
      const { name } = workload;
      const { container, directory, unusedMount, mount } = storage;
      const base = { about: workload, title: texts.title({ name }) };
      if (unusedMount === undefined || mount !== undefined) {
        // Demos and tests do this on purpose.
        yield {
          ...base,
          level: 'note',
          field: storage.field,
          sentence: texts.usual({ name, directory }),
        };
        continue;
      }
      const { mountPath } = unusedMount;
      const { image = '', volumeMounts = [] } = container;
      const declared = declaredVolumeOf(storage.database);
      const field = [
        ...storage.field,
        'volumeMounts',
        volumeMounts.indexOf(unusedMount),
        'mountPath',
      ];
      yield {
        ...base,
        field,
        sentence: isWithin(directory, mountPath)
          ? texts.hidden({ image, declared, mountPath })
          : texts.elsewhere({ name, directory, mountPath }),
        repair: setField(workload, field, isWithin(directory, declared) ? declared : directory),
      };
    }
  },
};
