format: 1
id: images
k8s: '1.36'
minutes: 10
needs: [declare]
covers: [image, Dockerfile, tag, registry, ImagePullBackOff, imagePullPolicy, imagePullSecrets]
docs: concepts/containers/images/
setup:
  cluster: default
  seed: 11
  do:
    - run: mkdir -p /tmp/old && cp Dockerfile /tmp/old && echo Hello > /tmp/old/index.html && docker build -t ann/site:1 /tmp/old && docker login -u ann -p hunter2 && docker push ann/site:1
    - {wait: 5s}
steps:
  - id: build
    picture: images
    lit: [laptop]
    draws: machines
    manifest: Dockerfile
    checks:
      - {id: built, printed: {text: naming to, by: 'ann/site:2'}}
    solution: [{run: 'docker build -t ann/site:2 .'}, {wait: 30s}]
  - id: predict
    ask: {options: [laptop, etcd, registry], answer: registry, shown-by: run}
  - id: run
    picture: start
    lit: [app=site, docker.io]
    manifest: site.yaml
    marks: ['image:']
    checks:
      - {id: stuck, pods: {selector: app=site, mark: failing}}
    solution: [{apply: site.yaml}, {wait: 60s}]
  - id: push
    picture: images
    lit: [laptop, docker.io, app=site]
    checks:
      - {id: ready, pods: {selector: app=site, mark: ready, count: 1}}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: 'docker push ann/site:2'}, {wait: 330s}]
    wrong:
      - id: old-tag
        do:
          - run: docker push ann/site:1
        when: {printed: {text: '1: digest', lacks: ['2: digest']}}
      - id: no-tag
        do: [{run: docker push ann/site}]
        when: {printed: {text: Using default tag, by: push}}
  - id: predict-outage
    picture: machines
    opens: [app=site]
    draws: programs
    ask: {options: [starts, waits], answer: starts, shown-by: cached}
  - id: outage
    picture: machines
    lit: [docker.io]
    checks:
      - {id: dark, moment: {key: input.power-off, params: {machine: docker.io}}}
    solution: [{power-off: docker.io}, {wait: 2s}]
  - id: cached
    holds: start
    lit: [app=site, w1-k8s]
    checks:
      - {id: two, pods: {selector: app=site, mark: ready, count: 2}}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl scale deployment site --replicas=2}, {wait: 20s}]
  - id: now-you
    follows: images
    controls: files
    lit: [docker.io, app=site]
    checks:
      - {id: two, pods: {selector: app=site, image: 'ann/site:3', mark: ready, count: 2}}
      - id: page
        try:
          run: |
            kubectl delete pods -l app=site > /dev/null
            kubectl rollout status deployment site > /dev/null
            kubectl exec deploy/site -- curl -s localhost > page
            grep 'Open now' page && exit
            grep -q 'Open now' /home/learner/index.html && tell other-page || tell other-file
          has: Open now
    hints:
      - {after: 2m, tries: 8, id: h1}
      - {after: 4m, tries: 16, id: h2}
    solution:
      - {power-on: docker.io}
      - {wait: 20s}
      - run: echo Open now > index.html && docker build -t ann/site:3 . && docker push ann/site:3
      - {wait: 10s}
      - run: kubectl set image deployment site site=ann/site:3
      - {wait: 90s}
    wrong:
      - id: registry-off
        do: [{run: 'docker build -t ann/site:3 .'}]
        when: [{ran: [docker build, docker push]}, {machines: {role: registry, on: false}}]
      - id: no-tag
        do: [{power-on: docker.io}, {wait: 20s}, {run: docker push ann/site}]
        when: {printed: {text: Using default tag, by: push}}
      - id: not-pushed
        do:
          - {power-on: docker.io}
          - {wait: 20s}
          - {run: 'kubectl set image deployment site site=ann/site:3'}
          - {wait: 10s}
        when: {pods: {image: 'ann/site:3', mark: failing}}
      - id: not-edited
        do:
          - {power-on: docker.io}
          - {wait: 20s}
          - run: docker build -t ann/site:3 . && docker push ann/site:3 && kubectl set image deployment site site=ann/site:3
          - {wait: 30s}
        when: [{met: two}, {unmet: page, saw: other-file}]
      - id: old-copy
        do:
          - {power-on: docker.io}
          - {wait: 20s}
          - run: docker build -t ann/site:3 . && docker push ann/site:3 && kubectl set image deployment site site=ann/site:3
          - {wait: 30s}
          - run: echo Open now > index.html && docker build -t ann/site:3 . && docker push ann/site:3 && kubectl rollout restart deployment site
          - {wait: 30s}
        when: [{met: two}, {unmet: page, saw: other-page}]
