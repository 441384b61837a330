// The code for queries that the page doesn't send on initial load.
import { completeOn } from '#cluster/completion.ts';
import { traceRequests } from '#scene/tell/story/traced-requests.ts';
import { answerOverview } from './answer-overview.ts';
import { clusterNames, installedDefinitions } from './cluster-names.ts';
import { packetPath } from './packet-path.ts';
import { checkAndRepair } from '../yaml/repair.ts';
import { completeYaml } from '../yaml/yaml-completion.ts';
import { explainYaml } from '../yaml/yaml-help.ts';

export default () => ({
  answerOverview,
  completeOn,
  clusterNames,
  packetPath,
  traceRequests,
  checkAndRepair,
  installedDefinitions,
  completeYaml,
  explainYaml,
});
