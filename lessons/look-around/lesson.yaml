format: 1
id: look-around
k8s: '1.36'
minutes: 6
needs: [first-pod]
covers: [namespace, kube-system, event, log, exec]
docs: reference/kubectl/quick-reference/
setup:
  cluster: default
  seed: 41
  do:
    - run: kubectl run web --image=nginx:1.27
    - run: kubectl run cache --image=redis:7
    - run: kubectl run blog --image=httpd:2.4
    - run: 'quick=''{"spec":{"terminationGracePeriodSeconds":1}}''; say() { kubectl run $1 --image=busybox:1.37 --overrides=$quick -- sh -c "echo $2; sleep 86400"; }; say report ''the last report is written''; say mail-1 ''sent 12 mails''; say mail-2 ''error: the mailbox is full''; say mail-3 ''sent 9 mails''; say mail-4 ''sent 31 mails'''
    - {wait: 15s}
  until: {pods: {mark: ready, count: 8}}
steps:
  - id: get
    picture: machines
    draws: machines
    lit: [Pod/*]
    checks:
      - {id: listed, printed: Running}
    solution: [{run: kubectl get pods}, {wait: 10s}]
  - id: wide
    lit: [Pod/*]
    checks:
      - {id: nodes, printed: NOMINATED NODE}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl get pods -o wide}, {wait: 10s}]
  - id: namespace
    picture: terminal
    opens: [Namespace/default, Namespace/kube-system]
    checks:
      - {id: system, printed: coredns}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl get pods -n kube-system}, {wait: 10s}]
  - id: describe
    picture: inside
    lit: [Pod/web]
    checks:
      - {id: events, printed: 'Events:'}
    solution: [{run: kubectl describe pod web}, {wait: 10s}]
  - id: exec
    picture: terminal
    lit: [Pod/web]
    checks:
      - {id: files, printed: index.html}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl exec web -- ls /usr/share/nginx/html}, {wait: 10s}]
  - id: predict
    picture: machines
    opens: [Pod/report]
    ask: {options: [events, log, status], answer: log, shown-by: logs}
  - id: logs
    picture: terminal
    lit: [Pod/report]
    checks:
      - {id: read, shown: the last report is written}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl logs report}, {wait: 10s}]
  - id: delete
    picture: machines
    lit: [Pod/report]
    checks:
      - {id: gone, pods: {selector: run=report, count: 0}}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl delete pod report}, {wait: 20s}]
  - id: now-you
    lit: [Pod/mail-*]
    checks:
      - {id: read, shown: the mailbox is full}
      - {id: gone, pods: {selector: run=mail-2, count: 0}}
      - {id: others, never: {pods: {mark: ready, names: [mail-1, mail-3, mail-4], count: <3}}}
    hints:
      - {after: 2m, tries: 8, id: h1}
    solution: [{run: kubectl logs mail-2 && kubectl delete pod mail-2}, {wait: 20s}]
