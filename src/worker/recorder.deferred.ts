// Records a scripted scene. Only a worker that was started for that needs this code.
import { Cluster } from '#scripted/cluster.ts';
import { recordFootage } from '#scripted/record.ts';
import type { Footage, RecordReply, Script } from '#scripted/script.ts';
import { ScriptError } from '#scripted/texts.ts';
import { openCluster } from '#session/run/open-cluster.ts';

function prepare(run: Script['run']): Cluster {
  const cluster = new Cluster(openCluster);
  cluster.prepare(run);
  return cluster;
}

function record(script: Script, reply: (reply: RecordReply) => void, prepared?: Cluster): void {
  const sendPoster = (footage: Footage) => reply({ kind: 'first-frame', footage });
  try {
    reply({ kind: 'recorded', footage: recordFootage(script, openCluster, sendPoster, prepared) });
  } catch (error) {
    if (!(error instanceof ScriptError)) throw error;
    reply({ kind: 'mistake', mistake: error.mistake });
  }
}

export default () => ({ prepare, record });
