format: 1
id: first-manifest
k8s: '1.36'
minutes: 9
needs: [look-around]
covers: [manifest, object, spec, imperative, dry run]
docs: concepts/overview/working-with-objects/
setup:
  cluster: default
  seed: 42
steps:
  - id: recall
    picture: manifest
    manifest: pod.yaml
    draws: machines
    ask: {options: [describe, logs, exec], answer: describe}
  - id: apply
    picture: machines
    lit: [Pod/web]
    manifest: pod.yaml
    checks:
      - {id: ready, pods: {image: 'nginx:1.27', mark: ready}}
    solution: [{apply: pod.yaml}, {wait: 30s}]
    wrong:
      - id: only-read
        do: [{run: cat pod.yaml}]
        when: [{printed: {text: 'kind: Pod', by: cat}}, {pods: {count: 0}}]
  - id: explain
    excerpt: ['FIELD:', "  command\t", "  env\t", "  image\t", "  ports\t"]
    picture: terminal
    manifest: pod.yaml
    marks: ['containers:']
    checks:
      - {id: fields, printed: imagePullPolicy}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl explain pod.spec.containers}, {wait: 10s}]
    wrong:
      - id: too-high
        do: [{run: kubectl explain pod.spec}]
        when: [{ran: explain}, {not: {printed: 'error:'}}]
      - id: no-field
        do: [{run: kubectl explain pod.spec.container}]
        when: {printed: {text: does not exist, by: explain}}
  - id: generate
    picture: machines
    holds: annotated
    lit: [Pod/cache]
    opens: [Pod/*]
    controls: files
    checks:
      - {id: ready, pods: {image: 'redis:7', mark: ready}}
      - id: file
        try:
          run: grep 'image:' /home/learner/cache.yaml
          has: redis:7
    hints:
      - {after: 45s, id: h1}
    solution:
      - run: kubectl run cache --image=redis:7 --dry-run=client -o yaml > cache.yaml
      - {wait: 2s}
      - run: kubectl apply -f cache.yaml
      - {wait: 30s}
    wrong:
      - id: no-file
        do: [{run: kubectl apply -f cache.yaml}]
        when: {printed: '"cache.yaml" does not exist'}
      - id: other-file
        do: [{run: kubectl apply -f pod.yaml}]
        when: {printed: {text: pod/web, by: apply}}
      - id: not-saved
        do: [{run: 'kubectl run cache --image=redis:7 --dry-run=client -o yaml'}]
        when: {printed: {text: 'kind: Pod', by: dry-run}}
      - id: no-manifest
        do: [{run: 'kubectl run cache --image=redis:7'}]
        when: {unmet: file}
      - id: only-file
        do: [{run: 'kubectl run cache --image=redis:7 --dry-run=client -o yaml > cache.yaml'}, {run: kubectl get pod cache}]
        when: {printed: 'pods "cache" not found'}
  - id: broken
    picture: terminal
    manifest: mail.yaml
    checks:
      - {id: refused, printed: error parsing}
    solution: [{apply: mail.yaml}, {wait: 10s}]
    wrong:
      - id: fixed-early
        do: [{run: sed -i 's/^ *image/      image/' mail.yaml && kubectl apply -f mail.yaml}]
        when: {pods: {names: [mail]}}
  - id: mend
    picture: machines
    lit: [Pod/mail]
    manifest: mail.yaml
    marks: ['image:']
    checks:
      - {id: ready, pods: {names: [mail], mark: ready}}
    hints:
      - {after: 45s, id: h1}
    demo:
      - edit: mail.yaml
        replace:
          'image:': '  image:'
      - apply: mail.yaml
    solution: [{run: 'sed -i ''s/^ *image/      image/'' mail.yaml && kubectl apply -f mail.yaml'}, {wait: 30s}]
    wrong:
      - id: still-broken
        do: [{run: kubectl apply -f mail.yaml}]
        when: {printed: {text: error parsing mail.yaml}}
  - id: now-you
    picture: machines
    holds: annotated/env
    lit: [Pod/blog]
    manifest: pod.yaml
    marks: ['env:']
    checks:
      - {id: ready, pods: {image: 'httpd:2.4', mark: ready}}
      - id: mode
        try:
          run: kubectl exec blog -- printenv MODE
          has: draft
      - id: written
        try:
          run: |
            kubectl get pod blog --show-managed-fields -o jsonpath='manager: {.metadata.managedFields[*].manager}'
          lacks: kubectl-run
    hints:
      - {after: 2m, tries: 8, id: h1}
      - {after: 4m, tries: 16, id: h2}
    solution:
      - run: |-
          kubectl apply -f - <<'EOF'
          apiVersion: v1
          kind: Pod
          metadata:
            name: blog
          spec:
            containers:
              - name: httpd
                image: httpd:2.4
                env:
                  - name: MODE
                    value: draft
          EOF
      - {wait: 30s}
    wrong:
      - id: imperative
        stays-red: written
        do:
          - run: kubectl run blog --image=httpd:2.4 --env=MODE=draft
        when: {unmet: written}
      - id: same-name
        do: [{run: 'sed ''s/nginx:1.27/httpd:2.4/; s/COLOR/MODE/'' pod.yaml | kubectl apply -f -'}]
        when: {printed: 'Pod "web" is invalid'}
      - id: env-map
        do: [{run: 'sed ''s/name: web/name: blog/; /value:/d; s/- name: COLOR/MODE: draft/'' pod.yaml | kubectl apply -f -'}]
        when: {printed: [EnvVar, 'env[0].MODE']}
      - id: immutable
        do:
          - {run: 'sed ''s/name: web/name: blog/'' pod.yaml | kubectl apply -f -'}
          - {run: 'sed ''s/name: web/name: blog/; s/COLOR/MODE/'' pod.yaml | kubectl apply -f -'}
        when: {printed: pod updates may not change}
      - id: no-mode
        do: [{run: 'sed ''s/name: web/name: blog/; s/nginx:1.27/httpd:2.4/'' pod.yaml | kubectl apply -f -'}]
        when: [{unmet: mode}, {pods: {names: [blog], mark: ready}}]
