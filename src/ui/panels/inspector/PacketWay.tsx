// Traces a packet to a Service or an address through DNS, kube-proxy's rules, routes and links. The
// path is described here and drawn on the picture.
import * as v from 'valibot';
import { useEffect, useId, useMemo } from 'react';
import { useSay } from '../../i18n/say.ts';
import type { Place } from '../../store/base/types.ts';
import panels from '../panels.module.css';
import { targetsOf } from '../browser/targets.ts';
import { useAnswer } from '../../store/hooks/use-answer.ts';
import { useScene, usePage } from '../../store/hooks/use-page.ts';
import type { Page } from '../../store/page.ts';
import { panelsLabels } from '../../labels/panels.ts';
import { useFormState } from '../../store/hooks/use-stored.ts';
import css from './inspector.module.css';

interface WayHop {
  readonly machine: string;
  readonly kind:
    | 'dns'
    | 'local'
    | 'veth'
    | 'nat'
    | 'route'
    | 'link'
    | 'listen'
    | 'refused'
    | 'lost'
    | 'dropped'
    | 'closed';
  readonly what: string;
}
interface Way {
  readonly outcome: 'reached' | 'refused' | 'lost' | 'unreachable' | 'unknown';
  readonly hops: readonly WayHop[];
  /** The receiving process. A container is named `container/pod`, e.g. `coredns/coredns-x`. */
  readonly process?: string;
}

/** The Services that every cluster has. */
const always = ['kubernetes.default:443', 'kube-dns.kube-system:53'];

/** `from`: a pod's record id or a machine's name; `start`: where that is drawn. */
export function PacketWay({ from, start }: { readonly from: string; readonly start: Place }) {
  const page = usePage();
  const say = useSay();
  const listId = useId();
  const services = useScene((scene) =>
    [...scene.objects.values()].flatMap(targetsOf).sort().join(' '),
  );
  const targets = useMemo(
    () => [...(services === '' ? [] : services.split(' ')), ...always],
    [services],
  );
  const [typed, setTyped] = useFormState('packet target', v.string());
  const to = typed ?? targets[0] ?? '';
  const way = useAnswer(to.trim() === '' ? undefined : { query: 'path', from, to: to.trim() });
  useEffect(() => {
    page.view.showPacketPath(
      way === undefined
        ? []
        : placesOf(page, { machine: start.machine, process: start.process }, way),
    );
  }, [page, way, start.machine, start.process]);
  useEffect(() => () => page.view.showPacketPath([]), [page]);
  return (
    <>
      <label className={css.target}>
        {say(panelsLabels['way.to']())}{' '}
        <input
          className={panels.select}
          list={listId}
          value={to}
          spellCheck={false}
          autoComplete="off"
          autoCapitalize="off"
          onChange={(event) => setTyped(event.target.value)}
          data-way-to
        />
      </label>
      <datalist id={listId}>
        {targets.map((target) => (
          <option key={target} value={target}>
            {target}
          </option>
        ))}
      </datalist>
      {way !== undefined && (
        <>
          <p className={css.outcome} data-outcome={way.outcome} role="status">
            {say(panelsLabels[`way.outcome.${way.outcome}`]())}
          </p>
          <ol className={css.way} data-way>
            {way.hops.map((hop, at) => (
              <li key={at}>
                <span>
                  {say(panelsLabels[`way.kind.${hop.kind}`]())} <small>{hop.machine}</small>
                </span>
                <code>{hop.what}</code>
              </li>
            ))}
          </ol>
        </>
      )}
    </>
  );
}

function placesOf(page: Page, start: Place, { hops, process: taker = '' }: Way): readonly Place[] {
  const { podsByNode } = page.scene.state;
  const places: Place[] = [start];
  for (const { machine, kind, what } of hops) {
    // Skip hops that add no location: DNS is queried at the start, a link is between two locations,
    // and `local` and `closed` are where the packet already is.
    if (kind === 'dns' || kind === 'link' || kind === 'local' || kind === 'closed') continue;

    const ip = /\d+\.\d+\.\d+\.\d+$/.exec(what)?.[0] ?? '';
    const processes: Readonly<Record<string, string | undefined>> = {
      veth: podsByNode.get(machine)?.find((pod) => ip !== '' && pod.ip === ip)?.name,
      listen: taker.slice(taker.lastIndexOf('/') + 1),
      nat: 'kube-proxy',
      refused: 'kube-proxy',
      route: 'calico-node',
    };
    const process = processes[kind] ?? '';
    const last = places.at(-1);
    if (last?.machine !== machine || last.process !== process) places.push({ machine, process });
  }

  return places;
}
