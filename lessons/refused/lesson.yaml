format: 1
id: refused
k8s: '1.36'
minutes: 8
needs: [only-api-server]
covers: [authentication, authorization, validation, token]
docs: concepts/security/controlling-access/
setup:
  cluster: default
  seed: 6
  apply: [web.yaml]
  until: {pods: {selector: app=web, mark: ready, count: 1}}
steps:
  - id: recall
    picture: machines
    opens: [m-k8s]
    ask: {options: [kubelet, server, scheduler], answer: server}
  - id: who
    picture: machines
    holds: request
    lit: [laptop, m-k8s/kube-apiserver]
    checks:
      - {id: unknown, printed: Unauthorized}
    solution: [{run: 'curl -k -H "Authorization: Bearer wrong" https://192.168.1.10:6443/api/v1/pods'}, {wait: 5s}]
  - id: predict
    picture: machines
    ask: {options: [shown, forbidden, empty], answer: forbidden, shown-by: may}
  - id: may
    picture: request
    lit: [laptop, m-k8s/kube-apiserver]
    checks:
      - {id: forbidden, printed: Forbidden}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: kubectl get pods --as=jane}, {wait: 5s}]
  - id: valid
    lit: [m-k8s/kube-apiserver]
    manifest: broken.yaml
    marks: ['selector:', 'labels:']
    checks:
      - {id: invalid, printed: is invalid}
    solution: [{run: kubectl apply -f broken.yaml}, {wait: 5s}]
  - id: fixed
    controls: files
    lit: [m-k8s/kube-apiserver, m-k8s/etcd, app=shop]
    manifest: broken.yaml
    marks: ['selector:', 'labels:']
    checks:
      - {id: stored, object: {kind: Deployment, namespace: default, name: shop}, for: 3s}
    hints:
      - {after: 40s, id: h1}
    demo:
      - edit: broken.yaml
        replace:
          'app: web': 'app: shop'
      - apply: broken.yaml
    solution: [{run: 'sed -i ''s/app: web/app: shop/'' broken.yaml && kubectl apply -f broken.yaml'}, {wait: 5s}]
  - id: now-you
    lit: [m-k8s/kube-apiserver, app=blog]
    checks:
      - {id: ready, ready: {deployment: blog, count: 1}}
      - id: file
        try:
          run: |
            kubectl apply --dry-run=server -f /home/learner/blog.yaml > /dev/null
            kubectl get deployment blog -o jsonpath='containerPort: {..containerPort}'
          is: 'containerPort: 80'
    hints:
      - {after: 2m, tries: 8, id: h1}
    demo:
      - edit: blog.yaml
        replace:
          'name: Blog': 'name: blog'
          '80000': '80'
      - apply: blog.yaml
    solution:
      - run: 'sed -i ''s/name: Blog/name: blog/; s/80000/80/'' blog.yaml && kubectl apply -f blog.yaml'
      - {wait: 30s}
    wrong:
      # The file is left as it is.
      - stays-red: file
        do:
          - run: kubectl create deployment blog --image=nginx:1.27
