// A database writes to a directory that is deleted along with its pod.
import { defineTexts } from '#actions/text.ts';
import { declaredVolumeOf } from '#wire/database-images.ts';
import { findDatabaseStorage, isWithin, losesData } from '../../../apps/database-storage.ts';
import { rankApplication } from '../../../view/subject.ts';
import { setField, type Rule } from '../../problem.ts';

const texts = defineTexts('problem.data-not-persisted', {
  title: {
    en: '{{name}} loses its data when its pod is replaced',
    ko: '파드가 교체되면 {{name}}의 데이터가 사라져요',
  },
  usual: {
    en: '`{{name}}` stores its data in `{{directory}}`, which isn’t on a persistent volume. Mount a PersistentVolumeClaim to keep it.',
    ko: '`{{name}}`의 데이터 디렉터리(`{{directory}}`)가 퍼시스턴트 볼륨에 있지 않아요. 데이터를 보존하려면 PVC를 마운트하세요.',
  },
  emptyDir: {
    en: '`{{name}}` stores its data in `{{directory}}`, on volume `{{volume}}`. That’s an `emptyDir`, which is deleted with the pod. Use a PersistentVolumeClaim instead.',
    ko: '`{{name}}`의 데이터 디렉터리(`{{directory}}`)가 있는 `{{volume}}` 볼륨은 `emptyDir`이라서 파드와 함께 삭제돼요. 대신 PVC를 사용하세요.',
  },
  elsewhere: {
    en: '`{{name}}` stores its data in `{{directory}}`, but its volume is mounted at `{{mountPath}}`.',
    ko: '`{{name}}`의 데이터는 `{{directory}}`에 저장되는데, 볼륨은 `{{mountPath}}`에 마운트돼 있어요.',
  },
  subdirectory: {
    en: 'Mount your volume at `{{target}}`, and set `{{variable}}` to `{{value}}`, since a new disk’s `lost+found` stops the database from starting.',
    ko: '볼륨을 `{{target}}`에 마운트하고 `{{variable}}` 값을 `{{value}}` 경로로 지정하세요. 새 디스크의 `lost+found`가 있으면 데이터베이스가 시작되지 않아요.',
  },
  notOnVolume: {
    en: '`{{directory}}` isn’t on your volume at `{{mountPath}}`',
    ko: '`{{directory}}` 경로가 `{{mountPath}}`에 마운트한 볼륨에 있지 않아요',
  },
  shadowed: {
    en: 'Image `{{image}}` declares its own volume at `{{declared}}`, which hides that part of your volume at `{{mountPath}}`',
    ko: '`{{image}}` 이미지가 `{{declared}}`에 자체 볼륨을 선언해서, `{{mountPath}}`에 마운트한 볼륨에는 데이터가 저장되지 않아요',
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
        const volume = workload.spec.volumes?.find((each) => each.name === mount?.name);
        // Demos and tests do this on purpose.
        yield {
          ...base,
          level: 'note',
          isRisk: !rankApplication(app).isSetAside(workload),
          field: storage.field,
          sentence: volume?.emptyDir
            ? texts.emptyDir({ name, directory, volume: volume.name })
            : texts.usual({ name, directory }),
        };
        continue;
      }

      const { mountPath } = unusedMount;
      const { image = '', volumeMounts = [], env = [] } = container;
      const declared = declaredVolumeOf(storage.database);
      const field = [
        ...storage.field,
        'volumeMounts',
        volumeMounts.indexOf(unusedMount),
        'mountPath',
      ];
      const isHidden = isWithin(directory, mountPath);
      const target = isWithin(directory, declared) ? declared : directory;
      const repair = setField(workload, field, target);
      const { needsEmptyDirectory, directorySetting: variable } = storage.database;
      if (needsEmptyDirectory === true && target === directory) {
        const value = `${target}/pgdata`;
        const variables = [
          ...env.filter((each) => each.name !== variable),
          { name: variable, value },
        ];
        yield {
          ...base,
          field,
          facts: [
            isHidden
              ? texts.shadowed({ image, declared, mountPath })
              : texts.notOnVolume({ directory, mountPath }),
          ],
          sentence: texts.subdirectory({ target, variable, value }),
          repair: [...repair, ...setField(workload, [...storage.field, 'env'], variables)],
        };
        continue;
      }

      yield {
        ...base,
        field,
        sentence: isHidden
          ? texts.hidden({ image, declared, mountPath })
          : texts.elsewhere({ name, directory, mountPath }),
        repair,
      };
    }
  },
};
