format: 1
id: look-around
k8s: '1.36'
minutes: 7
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
    - run: 'quick=''{"spec":{"terminationGracePeriodSeconds":1}}''; say() { kubectl run $1 --image=busybox:1.37 --overrides=$quick -- sh -c "echo $2; sleep 86400"; }; say mail-1 ''sent 12 mails''; say mail-2 ''error: the mailbox is full''; say mail-3 ''sent 9 mails''; say mail-4 ''sent 31 mails'''
    - run: 'kubectl run report --image=busybox:1.37 -- sh -c "echo cannot open sales.csv; exit 1"'
    - {wait: 15s}
  until: {pods: {mark: ready, count: 7}}
steps:
  - id: get
    picture: terminal
    draws: machines
    lit: [Pod/*]
    checks:
      - {id: listed, printed: RESTARTS}
    solution: [{run: kubectl get pods}, {wait: 10s}]
    wrong:
      - id: nodes
        do: [{run: kubectl get nodes}]
        when: {printed: ROLES}
  - id: wide
    picture: machines
    lit: [Pod/*]
    checks:
      - {id: nodes, printed: NOMINATED NODE}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl get pods -o wide}, {wait: 10s}]
    wrong:
      - id: plain
        do: [{run: kubectl get pods}]
        when: {printed: RESTARTS}
      - id: node-list
        do: [{run: kubectl get nodes -o wide}]
        when: {printed: ROLES}
      - id: whole
        do: [{run: kubectl get pods -o yaml}]
        when: {printed: {text: qosClass, by: get}}
  - id: namespace
    picture: terminal
    opens: [Namespace/default, Namespace/kube-system]
    checks:
      - {id: system, printed: coredns}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl get pods -n kube-system}, {wait: 10s}]
    wrong:
      - id: default
        do: [{run: kubectl get pods -n default}]
        when: {printed: {text: mail-1, by: get}}
      - id: empty
        do: [{run: kubectl get pods -n system}]
        when: {printed: {text: No resources found, lacks: [kube-system, default]}}
  - id: describe
    picture: terminal
    lit: [Pod/report]
    checks:
      - {id: events, printed: Back-off restarting}
    solution: [{run: kubectl describe pod report}, {wait: 10s}]
    wrong:
      - id: summary
        do: [{run: kubectl get pod report}]
        when: {printed: RESTARTS}
  - id: exec
    picture: terminal
    lit: [Pod/web]
    checks:
      - {id: files, printed: index.html}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl exec web -- ls /usr/share/nginx/html}, {wait: 10s}]
    wrong:
      - id: laptop
        do: [{run: ls /usr/share/nginx/html}]
        when: [{printed: {text: No such file, by: nginx}}, {not: {ran: exec}}]
      - id: no-program
        do: [{run: kubectl exec web -- /usr/share/nginx/html}]
        when: {ran: -- /usr/share}
      - id: other-pod
        do: [{run: kubectl exec cache -- ls /usr/share/nginx/html}]
        when: [{printed: {text: No such file, by: exec}}, {not: {ran: web}}]
      - id: root
        do: [{run: kubectl exec web -- ls}]
        when: {printed: {text: proc, by: exec}}
  - id: predict
    picture: machines
    opens: [Pod/report]
    ask: {options: [events, log, status], answer: log, shown-by: logs}
  - id: logs
    picture: terminal
    lit: [Pod/report]
    checks:
      - {id: read, printed: {text: cannot open sales.csv, by: logs}}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl logs report}, {wait: 10s}]
    wrong:
      - id: events
        do: [{run: kubectl describe pod report}]
        when: {printed: {text: ['Events:', 'Tolerations:'], by: describe}}
      - id: with-type
        do: [{run: kubectl logs pod report}]
        when: {printed: {text: ['"pod" not found', '"pods" not found'], by: logs}}
      - id: other-pod
        do: [{run: kubectl logs mail-1}]
        when: [{ran: [logs mail-, logs web, logs blog, logs cache]}, {not: {printed: [NotFound]}}]
  - id: phase
    picture: terminal
    lit: [Pod/report]
    checks:
      - {id: listed, printed: {text: report, by: phase}}
    solution: [{run: kubectl get pods --field-selector=status.phase=Running}, {wait: 10s}]
  - id: delete
    picture: machines
    lit: [Pod/report]
    checks:
      - {id: gone, pods: {selector: run=report, count: 0}}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl delete pod report}, {wait: 20s}]
    wrong:
      - id: other-pod
        do: [{run: kubectl delete pod cache}]
        when: {pods: {names: [web, cache, blog, mail-1, mail-2, mail-3, mail-4], count: <7}}
  - id: now-you
    lit: [Pod/mail-*]
    checks:
      - {id: read, printed: {text: the mailbox is full, by: logs}}
      - {id: gone, pods: {selector: run=mail-2, count: 0}}
      - {id: others, never: {pods: {mark: ready, names: [mail-1, mail-3, mail-4], count: <3}}}
    hints:
      - {after: 2m, tries: 8, id: h1}
    solution: [{run: kubectl logs mail-2 && kubectl delete pod mail-2}, {wait: 20s}]
    wrong:
      - id: healthy-gone
        do: [{run: kubectl delete pod mail-1}]
        when: {unmet: others}
      - id: unread
        do: [{run: kubectl delete pod mail-2}]
        when: [{pods: {names: [mail-2], count: 0}}, {unmet: read}]
      - id: events
        do: [{run: kubectl describe pods}]
        when: [{printed: {text: ['Events:', 'Tolerations:', LAST SEEN]}}, {unmet: read}]
      - id: status
        do: [{run: kubectl get pods}]
        when: [{printed: RESTARTS}, {unmet: read}]
      - id: fine
        do: [{run: kubectl logs mail-1}]
        when: [{printed: {text: mails, by: logs}}, {unmet: read}]
