format: 1
id: write-a-pod
minutes: 5
needs: [first-manifest]
task: {kind: build}
vary:
  env:
    - {name: THEME, value: dark}
    - {name: REGION, value: north}
    - {name: SEASON, value: winter}
    - {name: STAGE, value: preview}
  image: ['nginx:1.27', 'httpd:2.4', 'nginx:1.28']
  app: [menu, gallery, tickets, recipes, atlas]
steps:
  - id: task
    checks:
      - {id: runs, pods: {namespace: default, names: [<app>], image: '<image>', mark: ready, count: 1}}
      - id: variable
        try: {run: kubectl exec <app> -- printenv <env.name>, is: <env.value>}
      - id: file
        try:
          run: |
            grep -q kind /home/learner/pod.yaml || { tell empty; exit 1; }
            kubectl delete pod <app> --now --ignore-not-found > /dev/null
            kubectl apply -f /home/learner/pod.yaml > /dev/null
            kubectl wait pod/<app> --for=condition=Ready --timeout=40s > /dev/null
            echo $(kubectl get pod <app> -o jsonpath='{.spec.containers[0].image}') <env.name>=$(kubectl exec <app> -- printenv <env.name>)
          has: ['<image> <env.name>=<env.value>']
    hints: [{id: h1}, {id: h2}, {id: h3}]
    solution:
      - apply: _pod.yaml
    also:
      - - run: kubectl run <app> --image=<image> --env=<env.name>=<env.value> --dry-run=client -o yaml > pod.yaml
        - run: kubectl create -f pod.yaml
    wrong:
      # There is no manifest.
      - stays-red: file
        do: [{run: 'kubectl run <app> --image=<image> --env=<env.name>=<env.value>'}]
      # The manifest differs from the pod.
      - stays-red: file
        do:
          - run: kubectl run <app> --image=<image> --dry-run=client -o yaml > pod.yaml
          - run: kubectl run <app> --image=<image> --env=<env.name>=<env.value>
      # It was never applied.
      - stays-red: runs
        do:
          - run: kubectl run <app> --image=<image> --env=<env.name>=<env.value> --dry-run=client -o yaml > pod.yaml
