// Sequences that once failed, as a failure prints them. They run on bare machines.

/** These also run in a real browser (`e2e/user.spec.ts`). */
export const workspaceSequences = {
  "Undo takes back a command's write, also in the editor":
    'upload(a.yaml true),writeFromTerminal(a.yaml >),undo(),apply()',
  'a file that the terminal overwrites keeps both versions':
    'type(b.yaml),writeFromTerminal(b.yaml >),save(),reload()',
  'vi keeps what Files has saved in the meantime, and Undo keeps what was typed':
    'typeInVi(b.yaml),type(b.yaml),save(),leaveVi(:wq),undo(),reload()',
  'a command in the past runs in the present':
    'runLine(),runLine(),scrub(2),runLine(),scrub(2),injectFault(),scrub(2),type(a.yaml),save()',
  'Undo and Redo of Continue from here work after a reload':
    'runLine(),runLine(),runLine(),scrub(3),continueFromHere(),goLive(),runLine(),reload(),undo(),undo(),reload(),redo(),redo(),switchCluster(0)',
};

export const otherSequences = {
  'Undo takes back an upload': 'upload(a.yaml true),upload(a.yaml true),undo(),apply()',
  "vi writes under Files' unsaved text": 'typeInVi(a.yaml),type(a.yaml),leaveVi(:wq),save()',
  'vi opens again after an Undo':
    'typeInVi(a.yaml),undo(),upload(a.yaml true),typeInVi(a.yaml),leaveVi(:wq)',
  'an Undo in a second tab is saved': 'runLine(),openTab(),undo(),reload()',
  'forks within forks':
    'runLine(),runLine(),scrub(2),continueFromHere(),goLive(),runLine(),runLine(),scrub(3),continueFromHere(),undo(),undo(),undo(),undo(),redo(),redo(),redo(),redo()',
  "a link has the editor's text": 'type(a.yaml),shareLink()',
  'a link ends at the moment shown': 'runLine(),writeFromTerminal(a.yaml >),scrub(2),shareLink()',
  "the teacher's table is kept":
    'pasteReport(Kim),pasteReport(Kim),closeDialog(),reload(),backUpAndRestore()',
  "an example's caption and script are kept": 'editCaption(),editScript(),reload()',
  'a cluster that storage has refused can be opened again':
    'type(a.yaml),fillStorage(),runLine(),newCluster(),switchCluster(0)',
  'a tab whose cluster was never stored opens the last one':
    'runLine(),fillStorage(),openTab(),type(a.yaml),reload(),reload()',
  "going back before an Apply doesn't turn a command's output into typing":
    'upload(b.yaml false),writeFromTerminal(b.yaml >),apply(),scrub(0),continueFromHere()',
  'a reload keeps an untouched cluster that the URL no longer names':
    'startExam(),type(a.yaml),submitExam(),reload(),reload(),newCluster(),reload()',
  'an exam that runs out is graded': 'startExam(),runLine(),comeBackLater(1 true)',
  'a retake keeps the best score':
    'startExam(),solveQuestion(),submitExam(),startExam(),submitExam(),backUpAndRestore()',
  'Start again in an exam can be taken back':
    'startExam(),runLine(),restartAndRestore(1),restartAndRestore(2)',
  'an exam follows the tab in which it went on': 'startExam(),runLine(),answerInOtherTab()',
  'a closed tab keeps the open file':
    'type(a.yaml),save(),type(b.yaml),openFile(0),leaveAndReturn(tab)',
  'each cluster has its own open files':
    'type(a.yaml),save(),type(b.yaml),save(),openFile(0),leaveAndReturn(cluster)',
  'a reload keeps the file menu': 'type(a.yaml),save(),type(b.yaml),reload()',
  'a closed file stays closed':
    'type(a.yaml),apply(),type(a.yaml),discard(),reload(),reload(),leaveAndReturn(tab),shareLink()',
  'a link has the file menu': 'type(a.yaml),save(),type(b.yaml),openFile(0),shareLink()',
  "a slow write isn't a refusal":
    'toggleSlowDatabase(),runLine(),wait(),type(a.yaml),wait(),reload()',
  'without locks, each visit opens the same cluster':
    'usePlainHttp(),runLine(),leaveAndReturn(tab),runLine(),leaveAndReturn(tab)',
  "without locks, a live tab isn't a crash, and both tabs keep their work":
    'usePlainHttp(),runLine(),openTab(),wait(),runLine(),switchTab(),runLine(),type(a.yaml),wait(),reload()',
  'a line that is on its way stays in its cluster': 'runLine(),leaveDuring(line)',
  'an upload that is on its way reaches no other cluster': 'leaveDuring(upload)',
  'a late first line gives the new cluster a way back': 'leaveDuring(line),reload()',
  "without locks, two tabs' slow writes are both kept":
    'usePlainHttp(),toggleSlowDatabase(),runLine(),openTab(),runLine(),closeTab()',
  "without locks, finishing a closed tab's write doesn't let a stale tab overwrite it":
    'usePlainHttp(),runLine(),openTab(),type(a.yaml),closeTab(),leaveDuring(line)',
  'a slow database ends the warning once it has room':
    'toggleSlowDatabase(),fillStorage(),type(a.yaml),freeStorage()',
  "without locks, a closed tab's work is listed while storage is full":
    'usePlainHttp(),toggleSlowDatabase(),runLine(),openTab(),runLine(),fillStorage(),closeTab()',
  "a late first line's way back doesn't wait for a slow database":
    'toggleSlowDatabase(),leaveDuring(line),reload()',
  'a cluster that began while storage was full opens at the next visit':
    'fillStorage(),runLine(),freeStorage(),leaveAndReturn(tab)',
  "without locks, a reload shows the other tab's work":
    'usePlainHttp(),type(a.yaml),openTab(),save(),switchTab(),reload()',
  'a second clearing keeps the first reports': 'pasteReport(Kim),clearTwiceAndRestore()',
};
