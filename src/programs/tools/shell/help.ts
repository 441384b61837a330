// `help` and `history`: one short screen for a new user, and the lines typed so far.
import type { Shell } from './shell-api.ts';

interface Example {
  readonly command: string;
  readonly about: string;
}

const onLaptop: readonly Example[] = [
  { command: 'kubectl get nodes', about: 'the machines of the cluster' },
  {
    command: 'kubectl create deployment web --image=nginx --replicas=3',
    about: 'run three copies of a web server',
  },
  { command: 'kubectl get pods -o wide', about: 'the copies, and on which machine each runs' },
  {
    command: 'kubectl describe deployment web',
    about: 'everything about it, and what happened to it',
  },
  { command: 'kubectl delete deployment web', about: 'remove it again' },
];

const onNode: readonly Example[] = [
  { command: 'crictl ps', about: 'the containers that run here' },
  { command: 'systemctl status kubelet', about: 'the agent that starts them' },
  { command: 'journalctl -u kubelet -n 20', about: 'its log' },
  { command: 'ip route', about: "the way to other machines' pods" },
  { command: 'iptables-save', about: "kube-proxy's rules for Services" },
];

export function helpText(shell: Shell): string {
  const { os, host } = shell;
  const isNode = os?.units().some((unit) => unit.name === 'kubelet') === true;
  const examples = isNode ? onNode : onLaptop;
  const where = isNode
    ? `You are on ${host.hostname}, a machine of the cluster.`
    : `You are on ${host.hostname}. kubectl talks to the cluster from here.`;
  const widest = Math.max(...examples.map(({ command }) => command.length));
  return [
    `${where} Try:`,
    '',
    ...examples.map(({ command, about }) => `  ${command.padEnd(widest)}  ${about}`),
    '',
    'Tab completes a word. Up brings the last line back. Ctrl-C stops a command. clear empties the screen.',
    isNode
      ? 'exit leaves a shell that ssh opened.'
      : 'ssh and the name of a node opens a shell there; exit comes back.',
    '',
  ].join('\n');
}

export function historyText(lines: readonly string[], last = lines.length): string {
  const from = Math.max(0, lines.length - last);
  return lines
    .slice(from)
    .map((line, index) => `${String(from + index + 1).padStart(5)}  ${line}\n`)
    .join('');
}
