// Tests ssh from the laptop to a node, and the output of the node's tools.
import { beforeAll, describe, expect, it } from 'vitest';
import type { Mailbox } from '#kernel/host.ts';
import type { World } from '#kernel/world.ts';
import { createCluster } from '#cluster/create-cluster.ts';

let world: World;

function start(line: string): {
  readonly input: Mailbox<string>;
  text(): string;
  readonly ended: () => boolean;
} {
  let output = '';
  const input = world.mailbox<string>();
  const process = world.spawn('laptop', {
    program: 'bash',
    args: ['-c', line],
    env: { HOME: '/root' },
    privileged: true,
    input,
    onOutput: (_, part) => (output += part),
  });

  return { input, text: () => output, ended: () => process.exit !== undefined };
}

function shell(line: string, maxMs = 60_000): string {
  const running = start(line);
  world.run(world.nowMs + maxMs, running.ended);
  return running.text();
}

beforeAll(() => {
  world = createCluster('default', { seed: 4, nodes: 2 }).world;
  world.run(60_000);
});

describe('ssh', () => {
  it('runs one command and returns its exit code', () => {
    expect(shell('ssh w1-k8s hostname; ssh w1-k8s "exit 3"; echo $?')).toBe('w1-k8s\n3\n');
  });
  it('opens a remote shell until exit', () => {
    const session = start('ssh w1-k8s; hostname');
    for (const line of ['cd /tmp\n', 'hostname\n', 'exit\n']) {
      world.run(world.nowMs + 1000);
      session.input.put(line);
    }

    world.run(world.nowMs + 1000, session.ended);
    expect(session.text()).toBe(
      'root@w1-k8s:~# root@w1-k8s:/tmp# w1-k8s\nroot@w1-k8s:/tmp# logout\nConnection to w1-k8s closed.\nlaptop\n',
    );
  });
  it('explains a failed connection', () => {
    expect(shell('ssh nowhere')).toBe(
      'ssh: Could not resolve hostname nowhere: Name or service not known\n',
    );
    expect(shell('ssh docker.io')).toBe(
      'ssh: connect to host docker.io port 22: Connection refused\n',
    );
    world.machine('w2-k8s').powerOff();
    expect(shell('ssh w2-k8s')).toBe('ssh: connect to host w2-k8s port 22: Connection timed out\n');
    world.machine('w2-k8s').powerOn();
  });
});

describe("a node's tools", () => {
  it('crictl lists what runs, reads its log and stops it', () => {
    expect(shell('ssh w1-k8s crictl ps')).toMatch(
      /^CONTAINER .*\n(.* Running .*\n)*.* kube-proxy +0 .* kube-proxy-\w+ +kube-system\n/,
    );
    expect(shell('ssh w1-k8s crictl pods')).toMatch(
      / Ready +kube-proxy-\w+ +kube-system +0 +\(default\)\n/,
    );
    expect(shell('ssh w1-k8s crictl images')).toMatch(
      /\nregistry\.k8s\.io\/kube-proxy +v1\.36\.2 +\w{13} +32MB\n/,
    );
    expect(shell("ssh w1-k8s 'crictl logs $(crictl ps -q --name kube-proxy)'")).toContain(
      '"Using iptables Proxier"',
    );
    shell("ssh w1-k8s 'crictl stop $(crictl ps -q --name kube-proxy)'");
    world.run(world.nowMs + 20_000);
    expect(shell('ssh w1-k8s crictl ps --name kube-proxy')).toMatch(/ Running +kube-proxy +1 /);
    expect(shell('ssh w1-k8s crictl logs nothing')).toBe(
      'FATA[0000] rpc error: code = NotFound desc = could not find container "nothing"\n',
    );
  });
  it('systemctl stops the kubelet, and the journal tells of it', () => {
    expect(shell('ssh w1-k8s systemctl status kubelet')).toMatch(
      /Active: active \(running\) since Thu 2026-01-01 00:00:00 UTC\n/,
    );
    shell('ssh w1-k8s systemctl stop kubelet');
    expect(shell('ssh w1-k8s systemctl status kubelet')).toContain('Active: inactive (dead)');
    expect(shell('ssh w1-k8s journalctl -u kubelet -n 1')).toMatch(
      / w1-k8s systemd\[1\]: Stopped kubelet\.service\.\n$/,
    );
    expect(shell('ssh w1-k8s journalctl --unit kubelet --since -5s')).toMatch(
      /^.*Stopped kubelet.*\n$/,
    );
    shell('ssh w1-k8s systemctl start kubelet');
    expect(shell('ssh w1-k8s journalctl -u kubelet')).toContain(
      '"Successfully registered node" node="w1-k8s"',
    );
  });
  it('crictl pulls an image, and prunes it', () => {
    expect(shell('ssh w1-k8s "crictl pull redis; crictl rmi --prune"')).toMatch(
      /^Image is up to date[^]*Deleted: \S+redis:latest\n/,
    );
    expect(shell('ssh w1-k8s crictl images')).toMatch(/^(?![^]*redis)[^]*kube-proxy[^]*pause/);
  });
  it.each([
    ['ssh w1-k8s sysctl net.ipv4.ip_forward', /^net.ipv4.ip_forward = 1\n$/],
    ['ssh w1-k8s "cat /var/log/pods/*/kube-proxy/0.log"', /^2026-\S+Z stderr F I0101 /],
    ['ssh w1-k8s ip route get 192.168.1.77', /^192.168.1.77 dev eth0 src 192.168.1.101\n$/],
    ['ssh w1-k8s route -n', /^0.0.0.0 +192.168.1.1 +0.0.0.0 +UG +0 +0 +0 eth0$/m],
    [
      'ssh w1-k8s ifconfig eth0',
      /^eth0: flags=4163<UP,BROADCAST,RUNNING,MULTICAST> {2}mtu 1500\n +inet 192.168.1.101 {2}netmask 255.255.255.0\n/,
    ],
    ['ssh w1-k8s journalctl -k', /^Jan 01 00:00:00 w1-k8s kernel: Linux version .*\n$/],
    [
      'ssh w1-k8s iptables -t nat -S POSTROUTING',
      /^-P POSTROUTING ACCEPT\n-A POSTROUTING .* -j KUBE-POSTROUTING\n$/,
    ],
    ['kubectl get --raw /api/v1/nodes/w1-k8s/proxy/configz', /^\{"kubeletconfig":.*"maxPods":110/],
  ])('%s', (line, pattern) => expect(shell(line)).toMatch(pattern));
  it("conntrack shows a node port's rewriting, and iptables and ipset show a NetworkPolicy", () => {
    const overrides = `--overrides='{"spec":{"nodeName":"w1-k8s"}}'`;
    shell(
      `kubectl run web --image=nginx -l app=web ${overrides}; kubectl create service nodeport web --tcp=80 --node-port=30080; sleep 15`,
    );

    const pod = shell('kubectl get pod web -o jsonpath={.status.podIP}');
    expect(shell('curl -so /dev/null w1-k8s:30080; ssh w1-k8s conntrack -L --dport 30080')).toMatch(
      new RegExp(
        `^tcp .* TIME_WAIT src=192.168.1.5 dst=192.168.1.101 .* src=${pod} dst=192.168.1.101 sport=80 `,
      ),
    );

    const spec = '{podSelector: {}, ingress: [{from: [{podSelector: {}}], ports: [{port: 80}]}]}';
    shell(
      `echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: own}, spec: ${spec}}' | kubectl apply -f -; sleep 2`,
    );

    const saved = shell('ssh w1-k8s iptables-save');
    // Calico names the device after the SHA-1 of "default.web".
    expect(shell('ssh w1-k8s ip route')).toContain(`${pod} dev cali68caf03a5f4 scope link`);

    const chain = /-A cali-tw-cali68caf03a5f4 -j (cali-pi-\S+)\n.*RETURN\n.*-j DROP/.exec(
      saved,
    )?.[1];
    const set = new RegExp(
      `-A ${chain} -m set --match-set (\\S+) src .*--dports 80 .*knp.default.own ingress`,
    ).exec(saved)?.[1];
    expect(shell(`ssh w1-k8s ipset list ${set}`)).toContain(`Members:\n${pod}\n`);
  });
  it('ip and iptables-save show what the network add-on and kube-proxy have programmed', () => {
    expect(shell('ssh w1-k8s ip route')).toMatch(
      /^10\.244\.\d\.0\/24 via 192\.168\.1\.102 dev eth0 proto bird$/m,
    );
    // This chain has the same name in every cluster.
    expect(shell('ssh w1-k8s iptables-save')).toContain(
      '-A KUBE-SERVICES -d 10.96.0.1/32 -p tcp -m comment --comment "default/kubernetes:https cluster IP" -m tcp --dport 443 -j KUBE-SVC-NPX46M4PTMTKRN6Y\n',
    );
  });
});
