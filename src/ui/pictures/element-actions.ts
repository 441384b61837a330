// Lists what the user can do to a machine, process, pod, connection or workload. The inspector and
// the context menu show the list.
import { menuEntries } from '#actions/actions.ts';
import { faultSentence } from '#actions/kinds/network-fault.ts';
import { forecastLoss } from '#scene/diagnosis/impact.ts';
import type {
  FaultRecord,
  MachineRecord,
  ObjectRecord,
  PodRecord,
  ProcessRecord,
  WireRecord,
} from '#scene/history/records.ts';
import { t } from '../i18n/translate.ts';
import { callsMenu } from './apps/calls.ts';
import { faultBetween } from './map/connections.ts';
import { cutSide, isNodeRole, isPartition } from './map/looks.ts';
import type { MenuItem, MenuItems } from '../design/Menu.tsx';
import { say } from '../i18n/say.ts';
import { showPanel } from '../store/frame/show-panel.ts';
import * as act from '../store/commands/actions.ts';
import { refOf } from '#scene/view/catalog.ts';
import {
  followRequest,
  sendVisitors,
  usualRate,
  visitorRates,
  visitorsOf,
} from '../store/commands/requests.ts';
import { recordOf } from '../store/picture/scene-store.ts';
import type { SelectableId } from '../store/frame/view-store.ts';
import type { Page } from '../store/page.ts';

export interface ElementActions {
  readonly name: string;
  /** The most used actions. The inspector shows them as buttons. */
  readonly main: MenuItems;
  readonly more?: MenuItems;
  /** Sentences describing the consequences of losing this element. */
  readonly forecast?: readonly string[];
}

/** Returns undefined if the element no longer exists. */
export function actionsFor(page: Page, elementId: SelectableId): ElementActions | undefined {
  const record = recordOf(page.scene.state, elementId);
  switch (record?.table) {
    case 'machine':
      return { ...machineActions(page, record), forecast: forecastOf(page, record) };
    case 'process':
      return { ...processActions(page, record), forecast: forecastOf(page, record) };
    case 'pod':
      return { ...podActions(page, record), forecast: forecastOf(page, record) };
    case 'wire':
      return wireActions(page, record);
    case 'object':
      return objectActions(page, record);
    default:
      return undefined;
  }
}

const forecastOf = (
  page: Page,
  lost: MachineRecord | ProcessRecord | PodRecord,
): readonly string[] =>
  forecastLoss([...page.scene.records()], lost)
    .slice(0, 3)
    .map(say);

const plain = (label: string, run: () => void): MenuItem => ({ label, run });
const danger = (label: string, run: () => void): MenuItem => ({ label, run, isDanger: true });
const healing = (page: Page, { name, rule }: FaultRecord) =>
  plain(`${t('menu.heal')}: ${say(faultSentence(name, rule))}`, () => act.heal(page, name));

function machineActions(page: Page, { name, role, on }: MachineRecord): ElementActions {
  const state = page.scene.state;
  const isNode = isNodeRole(role);
  const node = state.nodes.get(name);
  const isChosen = page.view.state.chosenMachines.includes(name);
  const others = [...state.machines.keys()].filter((other) => other !== name);
  const faults = [...state.faults.values()].filter(
    ({ rule }) => rule.from.includes(name) || rule.to.includes(name),
  );
  const isolation = faults.find((fault) => isPartition(fault) && cutSide(fault).includes(name));
  const powerOff = danger(t(role === 'registry' ? 'menu.registryDown' : 'menu.powerOff'), () =>
    act.power(page, name, false),
  );

  const openTerminal = () => {
    page.terminal.choose(name);
    page.view.select(undefined);
    showPanel(page, 'terminal');
  };

  return {
    name: role === 'client' ? t('role.client') : name,
    main: [
      on ? powerOff : plain(t('menu.powerOn'), () => act.power(page, name, true)),
      isolation === undefined
        ? danger(t('menu.isolate'), () => act.isolate(page, name))
        : plain(t('menu.plugIn'), () => act.heal(page, isolation.name)),
    ],
    more: [
      ...faults.filter((fault) => fault !== isolation).map((item) => healing(page, item)),
      (isNode || role === 'client') && plain(t('menu.terminal'), openTerminal),
      node !== undefined &&
        plain(t(node.unschedulable ? 'menu.uncordon' : 'menu.cordon'), () =>
          act.cordon(page, name, !node.unschedulable),
        ),
      node !== undefined && plain(t('menu.drain'), () => act.drain(page, name)),
      node !== undefined &&
        on &&
        danger(t('menu.exhaustMemory'), () =>
          act.exhaustMemory(page, name, node.capacity.memoryBytes),
        ),
      {
        label: t('menu.cutTo'),
        items: others.map((other) => danger(other, () => act.cut(page, name, other))),
      },
      isNode &&
        plain(t(isChosen ? 'menu.unchoose' : 'menu.choose'), () => page.view.toggleChosen(name)),
      ...faultItems(page, name, role, on),
    ],
  };
}

/** The menu entries that the files in src/actions/kinds provide for a machine. */
function faultItems(
  page: Page,
  machine: string,
  role: MachineRecord['role'],
  on: boolean,
): MenuItems {
  const members = (page.scene.state.processesByMachine.get(machine) ?? []).filter(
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
        label: say(entry.label),
        isDanger: entry.isRepair !== true,
        run: () => page.errors.catch(act.runMenuEntry(page, entry)),
      }));
  if (!isNodeRole(role)) return role === 'registry' && on ? itemsOf('registry') : [];
  return [
    ...itemsOf(),
    { label: t('disk.menu', { ns: 'etcd' }), items: itemsOf('disk') },
    { label: t('clock.menu', { ns: 'etcd' }), items: itemsOf('clock') },
  ];
}

function processActions(page: Page, { machine, name, state }: ProcessRecord): ElementActions {
  return {
    name: `${name} · ${machine}`,
    main: [
      state === 'running' && danger(t('menu.freeze'), () => act.freeze(page, machine, name)),
      state === 'frozen' && plain(t('menu.thaw'), () => act.thaw(page, machine, name)),
      (state === 'running' || state === 'frozen') &&
        danger(t('menu.kill'), () => act.kill(page, machine, name)),
    ],
  };
}

function podActions(page: Page, pod: PodRecord): ElementActions {
  const running = pod.containers.filter(({ state }) => state === 'running');
  return {
    name: pod.name,
    main: [
      plain(t('apps:closeUp.life'), () =>
        page.apps.showCloseUp({ name: 'life', pod: `${pod.namespace}/${pod.name}` }),
      ),
      danger(t('menu.deletePod'), () => act.deletePod(page, pod)),
      ...running.map(({ name }) =>
        danger(t('menu.killContainer', { name }), () => act.killContainer(page, pod, name)),
      ),
    ],
  };
}

function wireActions(
  page: Page,
  { from: { machine: a }, to: { machine: b } }: WireRecord,
): ElementActions {
  const name = `${a} ↔ ${b}`;
  const fault = faultBetween(page.scene.state.faults.values(), a, b);
  if (fault !== undefined) return { name, main: [healing(page, fault)] };
  return {
    name,
    main: [
      danger(t('menu.cut'), () => act.cut(page, a, b)),
      plain(t('menu.slow'), () => act.slow(page, a, b)),
      plain(t('menu.lossy'), () => act.lossy(page, a, b)),
    ],
  };
}

const ratesMenu = (page: Page, service: string): MenuItem => ({
  label: t('traffic.rate'),
  items: visitorRates.map((rate) => ({
    label: t('traffic.perSecond', { rate }),
    isChecked: rate === visitorsOf(page, service)?.ratePerSecond,
    run: () => page.errors.catch(sendVisitors(page, service, rate)),
  })),
});

function objectActions(
  page: Page,
  { kind, name, namespace, wantedPods = 0 }: ObjectRecord,
): ElementActions {
  const target = `${kind.toLowerCase()} ${name} -n ${namespace || 'default'}`;
  const scaleTo = (count: number) =>
    plain(t('menu.scale', { replicas: count }), () =>
      act.runFromMenu(page, `kubectl scale ${target} --replicas=${count}`),
    );
  const ref = refOf(kind, namespace, name);
  const submenu = kind === 'Service' ? ratesMenu(page, ref) : callsMenu(page, ref);
  const browse = async () =>
    (await import('../store/commands/browser-requests.ts')).openService(page, namespace, name);
  const scales = kind === 'Deployment' || kind === 'StatefulSet';
  return {
    name,
    main: [
      kind === 'Service' && plain(t('apps:service.open'), () => page.errors.catch(browse())),
      kind === 'Service' &&
        plain(t('apps:card.follow'), () => page.errors.catch(followRequest(page, ref))),
      kind === 'Service' &&
        plain(
          t(visitorsOf(page, ref) === undefined ? 'apps:service.visit' : 'apps:service.stop'),
          () => page.errors.catch(sendVisitors(page, ref, visitorsOf(page, ref) ? 0 : usualRate)),
        ),
      scales && wantedPods > 0 && scaleTo(wantedPods - 1),
      scales && scaleTo(wantedPods + 1),
      danger(t('menu.delete'), () =>
        act.runFromMenu(page, `kubectl delete ${target} --wait=false`),
      ),
    ],
    ...(submenu === false ? {} : { more: [submenu] }),
  };
}
