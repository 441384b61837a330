// Figures about the control plane: a request, a write, an election, a lease, a control loop and
// scheduling.
import type { Command } from '#actions/command.ts';
import { defineTexts } from '#text/text.ts';
import type { LeaseModel } from '#scene/model/closeups/control-plane/lease.ts';
import type { Act, Figure, FigureState } from './figure.ts';
import {
  deployment,
  namespaceOf,
  nginx,
  numbered,
  pod,
  podKey,
  power,
  range,
  refTo,
  send,
  shell,
  withSpec,
} from './manifests.ts';

const texts = defineTexts('figure', {
  requestHint: 'Send a request and follow it through the API server.',
  send: 'Send it',
  stranger: 'As an unknown user',
  wrongField: 'With an invalid field',
  writeHint: 'Click a member to power it off, then try a write.',
  write: 'Write',
  slow: 'Slow disk on e1',
  electionHint: 'Click a member to power it off or on.',
  members: 'Members',
  cut: 'Disconnect the leader',
  reconnect: 'Reconnect',
  leaseHint: 'Freeze the leader and watch its lease expire.',
  freeze: 'Freeze the leader',
  kill: 'Kill it',
  wake: 'Unfreeze it',
  healingHint: 'Click a copy to destroy it.',
  loopHint: 'Click a pod to delete it, or change the replica count.',
  replicas: 'replicas',
  choiceHint: "Add pods until one doesn't fit.",
  cpu: 'CPUs',
  taint: 'Taint w1',
  addPod: 'Add a pod',
});

const told = (...commands: readonly Command[]): Act => ({ commands, hasStory: true });

export const request: Figure<'request'> = {
  objects: [deployment(1)],
  kinds: ['Deployment', 'StatefulSet', 'DaemonSet', 'Job', 'Pod', 'Service', 'ConfigMap'],
  setUp: ({ main, others }) => [[send([...others, main], 'create'), 2]],
  subject: () => ({ name: 'request' }),
  speed: 1,
  reservedHeight: 580,
  restsAfter: 2,
  hint: texts.requestHint(),
  buttons: [
    {
      id: 'stranger',
      label: texts.stranger(),
      act: ({ main, round }) => told(send([numbered(main, round)], 'create --as=stranger')),
    },
    {
      id: 'wrong-field',
      label: texts.wrongField(),
      act({ main, round }) {
        const copy = numbered(main, round);
        const hasReplicas = main.spec !== undefined && 'replicas' in main.spec;
        const wrong = hasReplicas
          ? withSpec(copy, { replicas: -3 })
          : { ...copy, metadata: { ...copy.metadata, labels: { tier: 'not valid!' } } };

        return told(send([wrong], 'create'));
      },
    },
    {
      id: 'send',
      label: texts.send(),
      isPrimary: true,
      act: ({ main, round }) => told(send([numbered(main, round)], 'create')),
    },
  ],
};

/** etcd has dedicated machines here, so that powering them on or off affects only etcd. */
const withMembers = (etcdMachines: number) => ({ shape: { masters: 1, etcdMachines, workers: 1 } });

const note = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'note' } };
const slowDisk = (isSlow: number): Command => ({
  do: 'fsync',
  machine: 'e1-k8s',
  ms: isSlow === 1 ? 500 : 1,
});

interface Members {
  readonly members: readonly { readonly machine: string; readonly state: string }[];
}
const togglePower = (machine: string, { members }: Members): Command =>
  power(
    machine,
    members.some((each) => each.machine === machine && each.state === 'off'),
  );

export const write: Figure<'write'> = {
  cluster: () => withMembers(3),
  objects: [note],
  setUp: ({ main, values }) => [
    [slowDisk(values.slow ?? 0), 1],
    [send([main], 'create'), 2],
  ],
  subject: () => ({ name: 'write' }),
  speed: 1,
  restsAfter: 12,
  hint: texts.writeHint(),
  settings: [
    {
      name: 'slow',
      label: texts.slow(),
      look: 'switch',
      choices: [0, 1],
      initial: 0,
      change: (value) => ({ commands: [slowDisk(value)] }),
    },
  ],
  buttons: [
    {
      id: 'write',
      label: texts.write(),
      isPrimary: true,
      act: ({ main, round }) => told(send([numbered(main, round)], 'create')),
    },
  ],
  pressMachine: (machine, model) => ({ commands: [togglePower(machine, model)] }),
};

export const election: Figure<'election'> = {
  cluster: ({ values }) => withMembers(values.members ?? 3),
  objects: [note],
  setUp: () => [],
  subject: () => ({ name: 'election' }),
  speed: 1,
  restsAfter: 20,
  reservedHeight: 550,
  hint: texts.electionHint(),
  settings: [
    {
      name: 'members',
      label: texts.members(),
      look: 'stepper',
      choices: range(1, 7),
      initial: 3,
      change: 'restart',
    },
  ],
  buttons: [
    {
      id: 'cut',
      label: texts.cut(),
      act(_, { leader, cuts, members }) {
        if (leader === undefined || cuts.length > 0 || members.length < 2) return undefined;
        return told({ do: 'fault', name: 'cut', rule: { kind: 'cut', from: [leader], to: ['*'] } });
      },
    },
    {
      id: 'reconnect',
      label: texts.reconnect(),
      act: (_, { cuts }) => (cuts.length > 0 ? told({ do: 'heal', name: 'cut' }) : undefined),
    },
  ],
  pressMachine: (machine, model) => told(togglePower(machine, model)),
};

const process = 'kube-scheduler';

export const lease: Figure<'lease'> = {
  cluster: () => ({ preset: 'ha' }),
  objects: [note],
  setUp: () => [],
  subject: () => ({ name: 'lease', program: process }),
  speed: 3,
  restsAfter: 40,
  reservedHeight: 535,
  hint: texts.leaseHint(),
  buttons: [
    {
      id: 'wake',
      label: texts.wake(),
      act(_, { candidates }) {
        const frozen = candidates.find(({ state }) => state === 'frozen');
        return frozen && { commands: [{ do: 'thaw', machine: frozen.machine, process }] };
      },
    },
    ...(['kill', 'freeze'] as const).map((verb) => ({
      id: verb,
      label: texts[verb](),
      isPrimary: verb === 'freeze',
      act(_: FigureState, { candidates, holder }: LeaseModel): Act | undefined {
        const runs = candidates.some((each) => each.machine === holder && each.state === 'running');
        return runs ? { commands: [{ do: verb, machine: holder, process }] } : undefined;
      },
    })),
  ],
};

export const loop: Figure<'loop'> = {
  objects: [deployment(3)],
  kinds: ['Deployment', 'ReplicaSet', 'StatefulSet'],
  setUp: ({ main, others, values }) => [
    [send([...others, withSpec(main, { replicas: values.replicas })]), 20],
  ],
  subject: ({ main }) => ({ name: 'loop', ref: refTo(main) }),
  speed: 1,
  restsAfter: 15,
  hint: texts.loopHint(),
  settings: [
    {
      name: 'replicas',
      label: texts.replicas(),
      look: 'stepper',
      choices: range(0, 6),
      initial: 3,
      field: ['replicas'],
      change(value, { main }) {
        const target = `${main.kind}/${main.metadata.name} -n ${namespaceOf(main)}`;
        return told(shell(`kubectl scale ${target} --replicas=${value}`));
      },
    },
  ],
  pressPod({ key }) {
    const [namespace, name] = key.split('/');
    return told(shell(`kubectl delete pod ${name} -n ${namespace} --wait=false`));
  },
};

export const healing: Figure<'loop'> = {
  objects: [deployment(3)],
  setUp: ({ main }) => [[send([main]), 20]],
  subject: loop.subject,
  isPlain: true,
  // At full speed, the replacement is there before the reader has looked.
  speed: 0.25,
  restsAfter: 4,
  hint: texts.healingHint(),
  pressPod: ({ key }) => ({
    commands: [shell(`kubectl delete pod ${key.split('/')[1]} --wait=false >/dev/null 2>&1`)],
  }),
};

const requesting = (name: string, cpu: number, nodeName?: string) =>
  pod(name, {
    containers: [{ ...nginx, resources: { requests: { cpu: String(cpu) } } }],
    ...(nodeName === undefined ? {} : { nodeName }),
  });
const newPod = ({ values, round }: FigureState) =>
  numbered(requesting('web', values.cpu ?? 1), round);
const taint = (isOn: number): Command =>
  shell(`kubectl taint node w1-k8s reserved=yes:NoSchedule${isOn === 1 ? '' : '-'}`);

export const choice: Figure<'choice'> = {
  objects: [requesting('db', 2, 'w2-k8s'), requesting('cache', 1, 'w3-k8s')],
  setUp: (state) => [
    [send([state.main, ...state.others]), 5],
    ...(state.values.taint === 1 ? [[taint(1), 1] as const] : []),
    [send([newPod(state)]), 2],
  ],
  subject: (state) => ({ name: 'choice', pod: podKey(newPod(state)) }),
  speed: 1,
  reservedHeight: 520,
  restsAfter: 5,
  hint: texts.choiceHint(),
  settings: [
    { name: 'cpu', label: texts.cpu(), look: 'stepper', choices: [0.5, 1, 2, 3, 4], initial: 1 },
    {
      name: 'taint',
      label: texts.taint(),
      look: 'switch',
      choices: [0, 1],
      initial: 0,
      change: (value) => ({ commands: [taint(value)] }),
    },
  ],
  buttons: [
    {
      id: 'add',
      label: texts.addPod(),
      isPrimary: true,
      act: (state) => told(send([newPod(state)])),
    },
  ],
};
