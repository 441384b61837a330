format: 1
id: majority
k8s: '1.36'
minutes: 9
needs: [raft-leader]
covers: [quorum, majority]
docs: tasks/administer-cluster/configure-upgrade-etcd/
setup:
  cluster: ha
  seed: 18
  apply: [web.yaml]
  until: {pods: {selector: app=web, mark: ready, count: 3}}
steps:
  - id: recall
    picture: machines
    lit: [m*/etcd]
    ask: {options: [oldest, vote, you], answer: vote}
  - id: predict
    picture: machines
    lit: [m*/etcd]
    ask: {options: [none, one, two], answer: one, shown-by: second}
  - id: first
    holds: election
    lit: [m*/etcd]
    checks:
      - {id: two, etcd: {healthy: 2, leader: true, agreed: true}, for: 2s}
      - {id: workers, machines: {role: worker, on: false, count: 0}, hold: true, meter: false}
    hints:
      - {after: 30s, id: h1}
    solution: [{power-off: '@etcd-follower'}, {wait: 10s}]
    also:
      - [{power-off: '@etcd-leader'}, {wait: 10s}]
      - [{power-off: m3-k8s}, {wait: 10s}]
    wrong:
      - id: too-many
        do: [{power-off: m1-k8s}, {power-off: m2-k8s}]
        when: {machines: {role: master, on: false, count: '>=2'}}
      - id: worker
        do: [{power-off: w1-k8s}]
        when: [{fault: {on: worker}}, {machines: {role: master, on: false, count: 0}}]
  - id: second
    holds: election
    lit: [m*/etcd]
    checks:
      - {id: lost, moment: {key: moment.quorum-lost}}
      - {id: last, machines: {role: master, count: 1}, hold: true}
      - {id: workers, machines: {role: worker, on: false, count: 0}, hold: true, meter: false}
    hints:
      - {after: 30s, id: h1}
    solution: [{power-off: '@etcd-follower'}, {wait: 15s}]
    also:
      - [{power-off: '@etcd-leader'}, {wait: 15s}]
    wrong:
      - id: worker
        do: [{power-off: w1-k8s}]
        when: [{fault: {on: worker}}, {machines: {role: master, on: false, count: 1}}]
      - id: all-on
        do: [{power-on: '@off'}]
        when: {machines: {role: master, on: false, count: 0}}
  - id: read
    picture: election
    lit: [laptop, m*/etcd]
    checks:
      - {id: failed, printed: [Error from server, Unable to connect, was refused]}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl get pods}, {wait: 70s}]
    wrong:
      - id: quorum-back
        do: [{power-on: '@off'}]
        when: {machines: {role: master, on: false, count: <2}}
  - id: users
    picture: machines
    lit: [m*/etcd, app=web]
    checks:
      - {id: flowing, http: {target: web.default, success: '>=99', seconds: 5}}
    solution: [{traffic: {target: web.default, rate: 10}}, {wait: 15s}]
    wrong:
      - id: kubectl
        do: [{run: kubectl get pods}]
        when: {printed: [Error from server, Unable to connect, was refused]}
  - id: back
    picture: machines
    follows: election
    lit: [m*/etcd]
    checks:
      - {id: regained, etcd: {healthy: '>=2', leader: true, agreed: true}}
    hints:
      - {after: 30s, id: h1}
    solution: [{power-on: '@off'}, {wait: 60s}]
    wrong:
      - id: last-one
        do: [{power-off: m1-k8s}, {power-off: m2-k8s}, {power-off: m3-k8s}]
        when: {machines: {role: master, count: 0}}
  - id: four
    picture: machines
    ask: {options: [one, two, three], answer: one}
  - id: now-you
    picture: machines
    reveals: quorum
    cluster: ha-5
    lit: [m*/etcd]
    checks:
      - {id: most, machines: {role: master, on: false, count: 2}, hold: true, meter: false}
      - {id: works, etcd: {healthy: 3, agreed: true}, for: 5s, while: most}
    hints:
      - {after: 2m, tries: 8, id: h1}
    solution: [{power-off: m4-k8s}, {power-off: m5-k8s}, {wait: 20s}]
    also:
      - [{power-off: m4-k8s}, {power-off: m1-k8s}, {wait: 20s}]
      - [{power-off: m4-k8s}, {power-off: m2-k8s}, {wait: 20s}]
      - [{power-off: m4-k8s}, {power-off: m3-k8s}, {wait: 20s}]
    wrong:
      - id: too-many
        do: [{power-off: m3-k8s}, {power-off: m4-k8s}, {power-off: m5-k8s}]
        when: {machines: {role: master, count: 2}}
      - id: far-too-many
        do: [{power-off: m2-k8s}, {power-off: m3-k8s}, {power-off: m4-k8s}, {power-off: m5-k8s}]
        when: {machines: {role: master, count: <2}}
      - id: worker
        do: [{power-off: w1-k8s}]
        when: [{fault: {on: worker}}, {machines: {role: master, on: false, count: <2}}]
      - {stays-red: most, do: [{power-off: m5-k8s}, {wait: 20s}]}
