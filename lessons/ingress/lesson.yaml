format: 1
id: ingress
k8s: '1.36'
minutes: 8
needs: [expose]
covers: [Ingress, ingress controller, IngressClass]
docs: concepts/services-networking/ingress/
setup:
  cluster: default
  seed: 38
  apply: [apps.yaml]
  until: {pods: {mark: ready, count: 2}}
steps:
  - id: predict
    picture: manifest
    manifest: ingress.yaml
    marks: ['rules:']
    ask: {options: [proxy, api, none], answer: none, shown-by: rule}
  - id: rule
    picture: apps
    holds: path
    lit: [Ingress/shop, Service/shop]
    checks:
      - {id: rule, object: {kind: Ingress, namespace: default, name: shop}}
      - {id: refused, printed: 'curl: (7)'}
    solution:
      - run: kubectl create ingress shop --class=nginx --rule='shop.example/*=shop:80'
      - {wait: 1s}
      - run: 'curl -sS -H ''Host: shop.example'' w1-k8s:30080'
      - {wait: 10s}
  - id: controller
    picture: machines
    draws: workers
    layer: network
    opens: [Namespace/ingress-nginx]
    lit: [Deployment/ingress-nginx/*, Service/ingress-nginx/*]
    manifest: ingress-nginx.yaml
    marks: ['controller: k8s.io', 'type: NodePort']
    checks:
      - {id: ready, pods: {namespace: ingress-nginx, selector: app.kubernetes.io/name=ingress-nginx, mark: ready, count: 1}, for: 2s}
    solution: [{apply: ingress-nginx.yaml}, {wait: 60s}]
  - id: shop
    picture: apps
    holds: path
    lit: [Ingress/shop, Service/shop, Deployment/shop]
    checks:
      - {id: shop, printed: 'Hostname: shop'}
    hints:
      - {after: 45s, id: h1}
    solution: [{run: 'curl -sS -H ''Host: shop.example'' w1-k8s:30080'}, {wait: 10s}]
    wrong:
      - id: host
        do:
          - run: "curl -sS -H 'Host: shop' w1-k8s:30080"
        when: {printed: {text: '404 Not Found', by: 'curl'}}
  - id: blog
    picture: match
    lit: [Ingress/blog]
    checks:
      - {id: blog, printed: 'Hostname: blog'}
    hints:
      - {after: 45s, id: h1}
    solution:
      - run: kubectl create ingress blog --class=nginx --rule='blog.example/*=blog:80'
      - {wait: 2s}
      - run: 'curl -sS -H ''Host: blog.example'' w1-k8s:30080'
      - {wait: 10s}
    wrong:
      - id: form
        do:
          - run: kubectl create ingress blog --class=nginx --rule='blog.example=blog'
        when: {printed: 'should be in format'}
  - id: now-you
    lit: [Ingress/shop]
    checks:
      - id: news
        try:
          run: |
            for path in news news/today news/1987/may; do
              echo "/$path:" $(curl -sS -m 2 -H 'Host: shop.example' w1-k8s:30080/$path | grep Hostname)
            done
          has: ['/news: Hostname: blog', 'today: Hostname: blog', 'may: Hostname: blog']
      - id: shop
        try:
          run: 'curl -sS -m 2 -H ''Host: shop.example'' w1-k8s:30080/cart'
          has: 'Hostname: shop'
    hints:
      - {after: 2m, tries: 8, id: h1}
    solution: [{run: 'kubectl create ingress news --class=nginx --rule=''shop.example/news*=blog:80'''}, {wait: 3s}]
    wrong:
      - id: exact
        stays-red: news
        do:
          - run: kubectl create ingress news --class=nginx --rule=shop.example/news/today=blog:80
        when: {unmet: news, saw: 'may: Hostname: shop'}
