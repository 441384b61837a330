// The part of Files that has to parse YAML: the marks in the text, the plan in the picture, and the
// button that applies a whole folder.
import { useEffect } from 'react';
import { Button } from '../../design/Button.tsx';
import { useSay } from '../../i18n/say.ts';
import { useStoreState } from '../../store/base/store.ts';
import { byName, nameOf } from '../../store/files/files-store.ts';
import { usePage } from '../../store/hooks/use-page.ts';
import { applyFileSet } from './apply.ts';
import { fileSetOf } from './file-set.ts';
import { MarksStore, noMarks } from './marks-store.ts';
import { useFoundMarks } from './notes.ts';
import type { OpenFile } from './open-file.ts';
import { UploadStore } from './upload-store.ts';
import { usePlan } from './use-picture.ts';
import { deskLabels } from '../../labels/desk.ts';
import css from './editor.module.css';

interface Props {
  readonly file: OpenFile;
  /** Every file's text, by its absolute path. */
  readonly texts: Readonly<Record<string, string>>;
}

export default function Annotator({ file, texts }: Props) {
  const page = usePage();
  const say = useSay();
  const { names: uploaded, isNew } = useStoreState(page.part(UploadStore), (state) => state);
  const isManifest = file.project?.kind === 'manifest';

  const fileSet = isManifest ? fileSetOf(nameOf(file.path), byName(texts), uploaded) : {};
  const files = Object.keys(fileSet).length;
  const awaitsApplyAll = files > 1 && isNew && uploaded.includes(nameOf(file.path));

  const marks = useFoundMarks(file);
  usePlan(marks.objects, isManifest);
  useEffect(() => {
    page.part(MarksStore).show({ ...marks, unappliedFiles: awaitsApplyAll ? files : 0 });
    return () => page.part(MarksStore).show(noMarks);
  }, [page, marks, awaitsApplyAll, files]);

  if (files < 2) return null;

  return (
    <div className={css.foot}>
      <Button
        kind={awaitsApplyAll ? 'primary' : 'plain'}
        onClick={() => page.errors.catch(applyFileSet(page))}
        data-apply-all
      >
        {say(deskLabels['files.applyAll']({ files }))}
      </Button>
    </div>
  );
}
