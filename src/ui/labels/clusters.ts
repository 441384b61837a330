// The labels of saved clusters.
import { defineTexts } from '#text/text.ts';

export const clustersLabels = defineTexts('clusters:', {
  title: 'Clusters',
  close: 'Close',
  text: 'Every cluster you work on is saved in this browser. To move to another device, import a backup there.',
  none: 'Nothing is saved yet. Your first command or edit saves the cluster.',
  unavailable:
    "Your saved cluster couldn't be opened because browser storage is unavailable. It hasn't been changed. Try again later from Clusters.",
  noStorage: "Browser storage isn't available to this page.",
  name: 'Name',
  shown: 'Open now',
  actions: { one: '{{count}} action', other: '{{count}} actions' },
  unreadable: 'Damaged, or saved by a newer version',
  open: 'Open',
  rename: 'Rename',
  save: 'Save name',
  export: 'Export',
  import: 'Import a file',
  delete: 'Delete',
  deleteForGood: 'Delete permanently',
  keep: 'Keep it',
  busy: 'This cluster is open in another tab. Close that tab first.',
  notACluster: "This file doesn't contain a cluster or a backup that this version can read.",
  elsewhere: 'This cluster is open in another tab. Work here is saved as a copy.',
  missing: 'That cluster is no longer saved in this browser.',
  notYours:
    'This address works only in the browser that saved the cluster. To send a cluster, make a link with Share.',
  damaged: "This version can't read your saved cluster. It's still in Clusters.",
  unsaved: "Your work isn't saved. Browser storage is full or blocked.",
  download: 'Download',

  'stopped.crashed.title': 'The simulation stopped',
  'stopped.crashed.text': 'This is a bug in Terrarium. Your work is safe.',
  'stopped.silent.title': 'The simulation stopped responding',
  'stopped.silent.text': 'It was shut down. Your work is safe.',
  'stopped.unfinished.title': 'This cluster stopped last time',
  'stopped.unfinished.text':
    'It grew too large, or the tab or the simulation crashed. A replay might stop again.',
  'stopped.full.title': 'This cluster needs too many objects',
  'stopped.full.limit':
    'Terrarium simulates at most {{most, number}} objects in this cluster, including pods.',
  'stopped.full.text': 'It stopped before the tab ran out of memory. Your work is safe.',
  'stopped.undo': 'Undo the last action',
  'stopped.back': 'Go back to before the last action',
  'stopped.replay': 'Replay everything',
  'stopped.new': 'Start a new cluster',

  'offer.long':
    'This run takes a while to replay. You can start right away from a copy of its objects and files.',
  'offer.differs': 'This version replays your cluster differently. The original stays in Clusters.',
  'offer.stopped': 'You can also continue from the last saved objects and files.',
  'offer.objects': 'Download the objects',
  'offer.wait': 'Wait for the replay',
});
