// The picture of the `healing` figure: an app's copies on their servers. It's for a reader who knows
// no Kubernetes terms yet, so it names no pod, node or controller.
import { useState } from 'react';
import { defineTexts } from '#text/text.ts';
import type { LoopModel } from '#scene/model/closeups/control-plane/loop.ts';
import type { PodTile } from '#scene/model/closeups/pod-tile.ts';
import { useSay } from '../i18n/say.ts';
import { HostContext, type CloseUpHost } from '../pictures/closeups/context.ts';
import { PodChip } from '../pictures/closeups/parts.tsx';
import css from './figure.module.css';
import parts from '../pictures/closeups/parts.module.css';

const texts = defineTexts('figureServers', {
  count: 'Copies of your app: {{running}} of {{wanted}} running',
  server: 'Server {{number}}',
  copy: 'Copy {{number}}',
  starting: 'starting',
  stopping: 'stopping',
});

/** The workers of the figure's cluster. */
const servers = ['w1', 'w2', 'w3'];

interface ServersProps {
  readonly model: LoopModel;
  readonly host: CloseUpHost;
}

/** The keys of all pods so far. A replacement gets the next number, which tells it from the old one. */
function useSeenPods(pods: readonly PodTile[]): readonly string[] {
  const [seen, setSeen] = useState<readonly string[]>([]);
  const added = pods
    .filter(({ key }) => !seen.includes(key))
    .toSorted((a, b) => servers.indexOf(a.node) - servers.indexOf(b.node));
  if (added.length > 0) setSeen([...seen, ...added.map(({ key }) => key)]);

  return seen;
}

export function Servers({ model: { pods, wanted }, host }: ServersProps) {
  const say = useSay();
  const seen = useSeenPods(pods.shown);
  const nameOf = ({ key }: PodTile) => say(texts.copy({ number: seen.indexOf(key) + 1 }));
  const running = pods.shown.filter(({ state }) => state === 'ready').length;
  const noteOf = ({ state }: PodTile) => {
    if (state === 'ready') return '';
    return say(state === 'pending' || state === 'creating' ? texts.starting() : texts.stopping());
  };

  return (
    <div className={`${parts.closeUp} ${css.servers}`} data-closeup="healing">
      <p role="status" data-is-short={running < wanted}>
        {say(texts.count({ running, wanted }))}
      </p>
      <HostContext value={host}>
        {servers.map((server, at) => (
          <section key={server}>
            <b>{say(texts.server({ number: at + 1 }))}</b>
            {pods.shown
              .filter(({ node }) => node === server)
              .map((pod) => (
                <div key={pod.key} className={parts.arrives}>
                  <PodChip pod={{ ...pod, name: nameOf(pod) }} note={noteOf(pod)} />
                </div>
              ))}
          </section>
        ))}
      </HostContext>
    </div>
  );
}
