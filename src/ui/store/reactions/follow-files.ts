// Rereads the laptop's files after each input, finished command or change of an editor.
import type { Stores } from './stores.ts';

export function followFiles({ errors, files, run, session, terminal }: Stores): void {
  session.onRestart((shown) => files.showRun(shown));
  run.subscribe((now, before) => {
    if (now.inputs !== before.inputs || now.run !== before.run) errors.catch(files.refresh());
  });
  terminal.subscribe(({ busy, edits }, before) => {
    if (busy !== before.busy || edits !== before.edits) errors.catch(files.refresh());
  });
}
