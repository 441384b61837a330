format: 1
id: find-the-failing-pod
minutes: 4
needs: [look-around]
task: {kind: repair}
vary:
  pods:
    - {bad: 1, a: 2, b: 3}
    - {bad: 2, a: 3, b: 1}
    - {bad: 3, a: 1, b: 2}
  app: [printer, billing, courier, scanner]
  ns: [office, depot, harbor, clinic]
  order: 1000..9999
setup:
  do:
    - run: |-
        kubectl create namespace <ns>
        sleep 1
        for n in 1 2 3; do
          [ $n = <pods.bad> ] && line='error: order <order> is stuck' || line='all orders are done'
          kubectl run <app>-$n -n <ns> --image=busybox:1.37 -- sh -c "echo $line; trap exit TERM; sleep 86400 & wait"
        done
    - wait: 12s
steps:
  - id: task
    checks:
      # The goals name no pod when they fail, which would give the answer away.
      - id: gone
        try:
          run: |
            if kubectl get pod <app>-<pods.bad> -n <ns> > /dev/null 2>&1; then tell still-there; exit 1; fi
      - id: others
        try:
          run: |
            for n in <pods.a> <pods.b>; do
              kubectl logs <app>-$n -n <ns> 2> /dev/null | grep -q 'are done' || { tell too-many; exit 1; }
            done
    hints: [{id: h1}, {id: h2}]
    solution:
      - run: kubectl get namespaces
      - run: kubectl get pods -n <ns>
      - run: kubectl logs <app>-<pods.bad> -n <ns>
      - run: kubectl delete pod <app>-<pods.bad> -n <ns>
    also:
      - - run: for pod in $(kubectl get pods -n <ns> -o name); do kubectl logs $pod -n <ns> | grep error && kubectl delete $pod -n <ns> --now; done
    wrong:
      - stays-red: others
        do: [{run: kubectl delete pods --all -n <ns>}]
      - stays-red: others
        do: [{run: kubectl delete namespace <ns>}]
      - stays-red: gone
        do: [{run: kubectl delete pod <app>-<pods.a> -n <ns>}]
