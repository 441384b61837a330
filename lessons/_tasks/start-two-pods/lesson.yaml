format: 1
id: start-two-pods
minutes: 3
needs: [first-pod]
task: {kind: build}
vary:
  image: ['nginx:1.27', 'httpd:2.4', 'nginx:1.28']
  site: [bakery, museum, garden, cinema, library]
  cache: [sessions, baskets, scores, counters]
setup:
  do:
    - run: kubectl run web --image=nginx:1.27
    - wait: 10s
steps:
  - id: task
    picture: machines
    checks:
      - {id: site, pods: {namespace: default, names: [<site>], image: '<image>', mark: ready, count: 1}}
      - {id: cache, pods: {namespace: default, names: [<cache>], image: 'redis:7', mark: ready, count: 1}}
    hints: [{id: h1}, {id: h2}]
    solution:
      - run: kubectl run <site> --image=<image>
      - run: kubectl run <cache> --image=redis:7
    also:
      - - run: kubectl run <cache> --image redis:7 --dry-run=client -o yaml | kubectl apply -f -
        - run: kubectl run <site> --image <image> --port 80 --dry-run=client -o yaml | kubectl create -f -
    wrong:
      # The images are swapped.
      - stays-red: site
        do:
          - run: kubectl run <site> --image=redis:7
          - run: kubectl run <cache> --image=<image>
      # The version is missing.
      - stays-red: cache
        do:
          - run: kubectl run <site> --image=<image>
          - run: kubectl run <cache> --image=redis
