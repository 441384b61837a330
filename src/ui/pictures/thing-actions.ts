// Lists what the reader can do to a machine, process, pod, wire or workload. The inspector and the
// context menu show the list.
import { t } from 'i18next';
import { menuEntries } from '#actions/actions.ts';
import { faultSentence } from '#actions/kinds/network-fault.ts';
import { forecastLoss } from '#scene/impact.ts';
import type {
  FaultRecord,
  MachineRecord,
  ObjectRecord,
  PodRecord,
  ProcessRecord,
  WireRecord,
} from '#scene/records.ts';
import { isNodeRole } from './machines/layout.ts';
import { cutSide, partsTheCluster } from './machines/looks.ts';
import { faultBetween } from './machines/WireLayer.tsx';
import type { MenuItem, MenuItems } from '../design/Menu.tsx';
import { say } from '../i18n/say.ts';
import { showPanel } from '../store/show-panel.ts';
import * as act from '../store/actions.ts';
import { refOf } from '#scene/apps/catalog.ts';
import { lookInside } from '../store/apps-store.ts';
import { followRequest, toggleVisitors, visitorsOf } from '../store/requests.ts';
import { recordOf, scene } from '../store/scene-store.ts';
import { chooseTerminal } from '../store/terminal-store.ts';
import { toggleChosen, viewStore, type ThingId, select } from '../store/view-store.ts';

export interface ThingActions {
  readonly name: string;
  /** The most used actions. The inspector shows them as buttons. */
  readonly main: MenuItems;
  readonly more?: MenuItems;
  /** Sentences about the consequences of losing this thing. */
  readonly forecast?: readonly string[];
}

/** Returns undefined if the thing is gone. */
export function actionsFor(thing: ThingId): ThingActions | undefined {
  const record = recordOf(scene.store.getState(), thing);
  switch (record?.table) {
    case 'machine':
      return { ...machineActions(record), forecast: forecastOf(record) };
    case 'process':
      return { ...processActions(record), forecast: forecastOf(record) };
    case 'pod':
      return { ...podActions(record), forecast: forecastOf(record) };
    case 'wire':
      return wireActions(record);
    case 'object':
      return objectActions(record);
    default:
      return undefined;
  }
}

const forecastOf = (lost: MachineRecord | ProcessRecord | PodRecord): readonly string[] =>
  forecastLoss([...scene.records()], lost)
    .slice(0, 3)
    .map(say);

const plain = (label: string, run: () => void): MenuItem => ({ label, run });
const danger = (label: string, run: () => void): MenuItem => ({ label, run, isDanger: true });
const healing = ({ name, rule }: FaultRecord) =>
  plain(`${t('menu.heal')}: ${say(faultSentence(name, rule))}`, () => act.heal(name));

function machineActions({ name, role, on }: MachineRecord): ThingActions {
  const state = scene.store.getState();
  const isNode = isNodeRole(role);
  const node = state.nodes.get(name);
  const isChosen = viewStore.getState().chosenMachines.includes(name);
  const others = [...state.machines.keys()].filter((other) => other !== name);
  const faults = [...state.faults.values()].filter(
    ({ rule }) => rule.from.includes(name) || rule.to.includes(name),
  );
  const isolation = faults.find((fault) => partsTheCluster(fault) && cutSide(fault).includes(name));
  const powerOff = danger(t(role === 'registry' ? 'menu.registryDown' : 'menu.powerOff'), () =>
    act.power(name, false),
  );
  const openTerminal = () => {
    chooseTerminal(name);
    select(undefined);
    showPanel('terminal');
  };
  return {
    name: role === 'client' ? t('role.client') : name,
    main: [
      on ? powerOff : plain(t('menu.powerOn'), () => act.power(name, true)),
      isolation === undefined
        ? danger(t('menu.isolate'), () => act.isolate(name))
        : plain(t('menu.plugIn'), () => act.heal(isolation.name)),
    ],
    more: [
      ...faults.filter((fault) => fault !== isolation).map(healing),
      (isNode || role === 'client') && plain(t('menu.terminal'), openTerminal),
      node !== undefined &&
        plain(t(node.unschedulable ? 'menu.uncordon' : 'menu.cordon'), () =>
          act.cordon(name, !node.unschedulable),
        ),
      node !== undefined && plain(t('menu.drain'), () => act.drain(name)),
      node !== undefined &&
        on &&
        danger(t('menu.exhaustMemory'), () => act.exhaustMemory(name, node.capacity.memoryBytes)),
      {
        label: t('menu.cutTo'),
        items: others.map((other) => danger(other, () => act.cut(name, other))),
      },
      isNode && plain(t(isChosen ? 'menu.unchoose' : 'menu.choose'), () => toggleChosen(name)),
      ...faultItems(name, role, on),
    ],
  };
}

/** The entries that the files in src/actions/kinds offer for a machine. */
function faultItems(machine: string, role: MachineRecord['role'], on: boolean): MenuItems {
  const members = (scene.store.getState().processesByMachine.get(machine) ?? []).filter(
    (one) => one.program === 'etcd',
  );
  const member = members.find((one) => one.state === 'running') ?? members[0];
  const entries = menuEntries({
    machine,
    on,
    etcd: member && { process: member.name, isRunning: member.state === 'running' },
  });
  const itemsOf = (submenu?: string): MenuItems =>
    entries
      .filter((entry) => entry.submenu === submenu)
      .map((entry) => ({
        label: say({ key: entry.label, params: {} }),
        isDanger: entry.isRepair !== true,
        run: () => void act.runMenuEntry(entry),
      }));
  if (!isNodeRole(role)) return role === 'registry' && on ? itemsOf('registry') : [];
  return [
    ...itemsOf(),
    { label: t('disk.menu', { ns: 'etcd' }), items: itemsOf('disk') },
    { label: t('clock.menu', { ns: 'etcd' }), items: itemsOf('clock') },
  ];
}

function processActions({ machine, name, state }: ProcessRecord): ThingActions {
  return {
    name: `${name} · ${machine}`,
    main: [
      state === 'running' && danger(t('menu.freeze'), () => act.freeze(machine, name)),
      state === 'frozen' && plain(t('menu.thaw'), () => act.thaw(machine, name)),
      (state === 'running' || state === 'frozen') &&
        danger(t('menu.kill'), () => act.kill(machine, name)),
    ],
  };
}

function podActions(pod: PodRecord): ThingActions {
  const running = pod.containers.filter(({ state }) => state === 'running');
  return {
    name: pod.name,
    main: [
      plain(t('apps:inside.open'), () => lookInside(refOf('Pod', pod.namespace, pod.name))),
      danger(t('menu.deletePod'), () => act.deletePod(pod)),
      ...running.map(({ name }) =>
        danger(t('menu.killContainer', { name }), () => act.killContainer(pod, name)),
      ),
    ],
  };
}

function wireActions({ from: { machine: a }, to: { machine: b } }: WireRecord): ThingActions {
  const name = `${a} ↔ ${b}`;
  const fault = faultBetween(scene.store.getState().faults.values(), a, b);
  if (fault !== undefined) return { name, main: [healing(fault)] };
  return {
    name,
    main: [
      danger(t('menu.cut'), () => act.cut(a, b)),
      plain(t('menu.slow'), () => act.slow(a, b)),
      plain(t('menu.lossy'), () => act.lossy(a, b)),
    ],
  };
}

function objectActions({ kind, name, namespace, wantedPods = 0 }: ObjectRecord): ThingActions {
  const target = `${kind.toLowerCase()} ${name} -n ${namespace || 'default'}`;
  const scaleTo = (count: number) =>
    plain(
      t('menu.scale', { replicas: count }),
      () => void act.runAndTell(`kubectl scale ${target} --replicas=${count}`),
    );
  const ref = refOf(kind, namespace, name);
  const scales = kind === 'Deployment' || kind === 'StatefulSet';
  return {
    name,
    main: [
      kind === 'Service' && plain(t('apps:card.follow'), () => void followRequest(ref)),
      kind === 'Service' &&
        plain(
          t(visitorsOf(ref) === undefined ? 'apps:service.visit' : 'apps:service.stop'),
          () => void toggleVisitors(ref),
        ),
      scales && wantedPods > 0 && scaleTo(wantedPods - 1),
      scales && scaleTo(wantedPods + 1),
      danger(t('menu.delete'), () => void act.runAndTell(`kubectl delete ${target} --wait=false`)),
    ],
  };
}
