// Records a scripted scene. Only a worker that was started for that needs this code.
import { recordFootage } from '#scripted/record.ts';
import type { RecordReply, Script } from '#scripted/script.ts';
import { ScriptError } from '#scripted/texts.ts';
import { openCluster } from '#session/run/open-cluster.ts';

function record(script: Script, reply: (reply: RecordReply) => void): void {
  try {
    const footage = recordFootage(script, openCluster, (first) =>
      reply({ kind: 'first-frame', footage: first }),
    );
    reply({ kind: 'recorded', footage });
  } catch (error) {
    if (!(error instanceof ScriptError)) throw error;
    reply({ kind: 'mistake', mistake: error.mistake });
  }
}

export default () => ({ record });
