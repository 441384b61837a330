format: 1
id: nothing-starts
minutes: 8
needs: [broken-kubelet, who-does-what]
task: {kind: repair, items: [cka-fix-components, cka-logs]}
vary:
  cause:
    - break: sed -i 's/- kube-scheduler$/- kube-schedule/' kube-scheduler.yaml
      fix: sed -i 's/- kube-schedule$/- kube-scheduler/' /etc/kubernetes/manifests/kube-scheduler.yaml
      en: The scheduler's manifest ran a command that is not in its image.
      ko: 스케줄러의 매니페스트가 이미지에 없는 명령을 실행하려 했어요.
    - break: sed -i 's/--leader-elect=/--leader-election=/' kube-controller-manager.yaml
      fix: sed -i s/--leader-election=/--leader-elect=/ /etc/kubernetes/manifests/kube-controller-manager.yaml
      en: The controller manager had an unknown flag, so nothing created pods.
      ko: 컨트롤러 매니저에 알 수 없는 플래그가 있어서 파드가 만들어지지 않았어요.
    - break: mv kube-scheduler.yaml ..
      fix: mv /etc/kubernetes/kube-scheduler.yaml /etc/kubernetes/manifests/
      en: The scheduler's manifest was not in the folder that the kubelet reads.
      ko: 스케줄러의 매니페스트가 kubelet이 읽는 디렉터리에 없었어요.
    - break: sed -i 's,--kubeconfig=/etc/kubernetes/controller-manager,--kubeconfig=/etc/kubernetes/controllers,' kube-controller-manager.yaml
      fix: sed -i s/controllers.conf/controller-manager.conf/ /etc/kubernetes/manifests/kube-controller-manager.yaml
      en: The controller manager looked for its kubeconfig under the wrong name.
      ko: 컨트롤러 매니저가 kubeconfig를 잘못된 이름으로 찾고 있었어요.
  ns: [studio, bakery, station, school]
  app: [invoices, coupons, gallery]
setup:
  do:
    - run: |-
        ssh m-k8s "cd /etc/kubernetes/manifests; <cause.break>"
    - wait: 25s
    - apply: _app.yaml
    - wait: 2s
steps:
  - id: task
    checks:
      - {id: ready, ready: {deployment: <app>, namespace: <ns>, count: 2}}
      - id: fresh
        try:
          run: |
            kubectl create deployment trial --image=nginx:1.27 > /dev/null
            kubectl rollout status deployment/trial --timeout=40s
          has: successfully rolled out
      - id: same
        kept: {kind: Deployment, namespace: <ns>, name: <app>, fields: [metadata.uid, spec.template.spec.containers.image]}
    hints: [{id: h1}, {id: h2}, {id: h3}]
    solution:
      - run: kubectl get pods -n kube-system -l tier=control-plane
      - run: |-
          ssh m-k8s "<cause.fix>"
      - wait: 30s
    also:
      - - run: ssh m-k8s 'for part in scheduler controller-manager; do kubeadm init phase control-plane $part --pod-network-cidr=10.244.0.0/16 || kubeadm init phase control-plane $part; done'
        - wait: 30s
    wrong:
      # The pods are placed by hand.
      - stays-red: fresh
        do:
          - run: kubectl patch deployment <app> -n <ns> -p '{"spec":{"template":{"spec":{"nodeName":"w1-k8s"}}}}'
      # The cluster works again, but the application is thrown away.
      - stays-red: same
        do:
          - run: ssh m-k8s "<cause.fix>"
          - run: kubectl delete deployment <app> -n <ns>; kubectl create deployment <app> -n <ns> --image=nginx --replicas=2
          - wait: 30s
