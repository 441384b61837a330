// The labels of the terminal's first steps and its editor.
import { defineTexts } from '#text/text.ts';

export const terminalLabels = defineTexts('terminal:', {
  suggestions: 'Suggestions',
  search: 'search: ',
  noMatch: 'no matches',

  'first.laptop':
    'This is your laptop. kubectl talks to the cluster from here. Click a command, or type one.',
  'first.node': 'This is a machine in the cluster. Click a command, or type one.',

  'laptopSteps.0': "list the cluster's nodes",
  'laptopSteps.1': 'run a web server',
  'laptopSteps.2': "see where it's running",
  'laptopSteps.3': 'open a shell on a node; type exit to return',
  'laptopSteps.4': 'more to try',

  'nodeSteps.0': "list this node's containers",
  'nodeSteps.1': 'check the kubelet',
  'nodeSteps.2': 'read its logs',
  'nodeSteps.3': 'show routes to pods on other nodes',
  'nodeSteps.4': 'more to try',
});
