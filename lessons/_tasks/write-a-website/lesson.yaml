format: 1
id: write-a-website
minutes: 8
needs: [one-computer]
task: {kind: survive}
vary:
  count: [2, 3, 4]
  port: 8080..8099
  image: ['nginx:1.27', 'nginx:1.28']
  app: [bakery, museum, ferry, theater, market]
steps:
  - id: task
    picture: machines
    checks:
      - {id: ready, ready: {deployment: <app>, namespace: default, count: <count>}}
      - id: answers
        try: {run: 'from default app=visitor curl -sSI -m 3 <app>:<port>', has: 200 OK}
      - id: file
        try:
          run: |
            grep -q kind /home/learner/site.yaml || { tell empty; exit 1; }
            kubectl delete service <app> --ignore-not-found > /dev/null
            kubectl delete deployments,pods --all > /dev/null
            kubectl apply -f /home/learner/site.yaml > /dev/null
            kubectl rollout status deployment/<app> --timeout=60s > /dev/null
            sleep 5
            from default app=visitor curl -sS -m 3 -o /dev/null <app>:<port>
            kubectl get deployment <app> -o jsonpath='replicas={.spec.replicas} image={.spec.template.spec.containers[0].image}'
          is: replicas=<count> image=<image>
      - id: spread
        try:
          run: |
            nodes=$(kubectl get endpointslices -l kubernetes.io/service-name=<app> -o jsonpath='{..nodeName}' | tr ' ' '\n' | sort -u | wc -w)
            [ $nodes -ge 2 ] || { tell one-node; exit 1; }
    hints: [{id: h1}, {id: h2}, {id: h3}]
    solution:
      - apply: _site.yaml
    also:
      - - run: kubectl create deployment <app> --image=<image> --replicas=<count> --dry-run=client -o yaml > site.yaml
        - run: kubectl apply -f site.yaml && echo --- >> site.yaml
        - run: kubectl expose deployment <app> --port=<port> --target-port=80 --dry-run=client -o yaml >> site.yaml
        - run: kubectl apply -f site.yaml
    wrong:
      # There is no manifest.
      - stays-red: file
        do:
          - run: kubectl create deployment <app> --image=<image> --replicas=<count>
          - run: kubectl expose deployment <app> --port=<port> --target-port=80
      # The Service isn't in the file.
      - stays-red: file
        do:
          - run: kubectl create deployment <app> --image=<image> --replicas=<count> --dry-run=client -o yaml > site.yaml
          - run: kubectl apply -f site.yaml && kubectl expose deployment <app> --port=<port> --target-port=80
      - stays-red: answers
        do:
          - apply: _site.yaml
          - run: sed -i /targetPort/d site.yaml && kubectl apply -f site.yaml
      # All pods are on one node.
      - stays-red: spread
        do:
          - run: kubectl cordon w2-k8s w3-k8s
          - apply: _site.yaml
