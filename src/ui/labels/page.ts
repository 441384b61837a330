// The labels of the page's frame: the top bar, the tabs, the player and stories.
import { defineTexts } from '#text/text.ts';

export const pageLabels = defineTexts('page:', {
  'top.lessons': 'Learn',
  'top.break': 'More failures',
  'top.more': 'More',
  'top.languageLabel': 'Language: English. Switch to Korean',
  'top.cluster': 'New cluster',
  'top.dark': 'Dark',
  'top.light': 'Light',
  'top.help': 'Shortcuts and legend',
  'top.back': 'Back to my cluster',
  'top.previous': 'Back to the previous cluster',
  'top.kept': 'Your previous cluster is in Clusters, in the ⋯ menu.',
  'top.projector': 'Large text for projectors',
  'top.machines': 'All machines',

  'place.ready': '{{ready}} Ready',
  'place.masters': { one: '{{count}} master', other: '{{count}} masters' },
  'place.workers': { one: '{{count}} worker', other: '{{count}} workers' },

  'dock.terminal': 'Terminal',
  'dock.files': 'Files',
  'dock.browser': 'Browser',
  'dock.etcd': 'etcd',

  'story.next': 'Next',
  'story.back': 'Back',
  'story.play': 'Play',
  'story.stop': 'Stop',
  'story.leave': 'Close',
  'story.searching': 'Waiting for the cluster…',
  'story.after': '{{span}} later',
  'story.over': 'The cluster is yours to explore.',
  'story.fast': 'Fast-forwarding to the next event…',
  'story.skipped': 'skipped ahead {{span}}',
  'story.none': 'There are no steps to show, or the details are no longer available.',

  'break.title': 'More failures',
  'break.own':
    'You can also select a machine, component, or connection in the picture and break it yourself.',
  'break.close': 'Close',

  'copy.menu': 'Continue from a copy',
  'copy.opened':
    'This is a copy: a new cluster with your objects, files and volumes. The original keeps its history.',
  'copy.withoutData': "The data in {{names}} couldn't be copied.",

  'time.play': 'Play',
  'time.pause': 'Pause',
  'time.speed': 'Speed: {{speed}}',
  'time.undo': 'Undo',
  'time.undoLong': 'Undo your last action',
  'time.past': "You're viewing {{time}}. Commands still run in the present.",
  'time.skipped': 'Skipped ahead {{span}}.',
  'time.oldest': "Earlier history isn't available for a run this long.",
  'time.unattended': 'The cluster paused while you were away. Click or press a key to resume.',
  'time.undone': 'Your last action was undone.',
  'time.undoneWhat': 'Undone: “{{what}}”',
  'time.slowAfterChange': 'Slow motion after a change',

  'phase.loadingCourse': 'Loading the lessons…',
  'phase.unsupported':
    "This browser can't run the simulation, because it doesn't support module workers.",
  'phase.starting': 'The cluster is starting. Your input runs as soon as it’s ready.',
  'phase.replaying': 'Starting the cluster… {{percent}}%',
  'phase.replayingAgain': 'Replaying the run… {{percent}}%',
  'phase.secondsLeft': 'about {{seconds}} s left',
  'phase.minutesLeft': 'about {{minutes}} min left',
  'phase.cancel': 'Cancel',

  'bare.init':
    '1. The first control plane node generates certificates and starts the control plane.',
  'bare.network': '2. Nodes become Ready once pods have a network.',
  'bare.join': '3. This prints the join command. Run it on each machine you want to add.',
});
