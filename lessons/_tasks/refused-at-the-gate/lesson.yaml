format: 1
id: refused-at-the-gate
minutes: 7
needs: [security-context]
task: {kind: repair, items: [ckad-security, ckad-access]}
vary:
  cause:
    - root: true
      profile: Unconfined
      escalate: false
      drop: ALL
      fix: kubectl patch deployment <app> -n <ns> -p '{"spec":{"template":{"spec":{"containers":[{"name":"app","securityContext":{"seccompProfile":{"type":"RuntimeDefault"}}}]}}}}'
      en: The container had switched its seccomp profile off.
      ko: 컨테이너가 seccomp 프로파일을 끄고 있었어요.
    - root: true
      profile: RuntimeDefault
      escalate: true
      drop: NET_RAW
      fix: kubectl patch deployment <app> -n <ns> -p '{"spec":{"template":{"spec":{"containers":[{"name":"app","securityContext":{"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]}}}]}}}}'
      en: The container allowed privilege escalation, and dropped only one capability.
      ko: 컨테이너가 권한 상승을 허용하고 캐퍼빌리티를 하나만 없앴어요.
    - root: false
      profile: RuntimeDefault
      escalate: false
      drop: ALL
      fix: kubectl patch deployment <app> -n <ns> -p '{"spec":{"template":{"spec":{"containers":[{"name":"app","securityContext":{"runAsNonRoot":true}}]}}}}'
      en: The container did not set runAsNonRoot.
      ko: 컨테이너에 runAsNonRoot 설정이 없었어요.
  ns: [museum, theater, ferry, market]
  app: [catalog, ledger, menu]
setup:
  do:
    - apply: _app.yaml
    - wait: 5s
steps:
  - id: task
    checks:
      - id: runs
        try:
          run: |
            kubectl set env deployment/<app> -n <ns> ECHO_TEXT="this is <app>" > /dev/null
            kubectl rollout status deployment/<app> -n <ns> --timeout=60s > /dev/null
            sleep 2
            from default app=visitor curl -sS -m 3 <app>.<ns>
          is: this is <app>
      - id: guarded
        try:
          run: |
            kubectl run plain -n <ns> --image=nginx:1.27 --dry-run=server
          has: 'violates PodSecurity "restricted:latest"'
          exit: 1
      - {id: ready, ready: {deployment: <app>, namespace: <ns>, count: 2}}
      - id: same
        kept: {kind: Deployment, namespace: <ns>, name: <app>, fields: [metadata.uid, spec.template.spec.containers.image]}
    hints: [{id: h1}, {id: h2}, {id: h3}]
    solution:
      - run: kubectl events -n <ns>
      - run: |-
          <cause.fix>
    also:
      - - run: kubectl patch deployment <app> -n <ns> -p '{"spec":{"template":{"spec":{"securityContext":{"runAsNonRoot":true,"runAsUser":1000,"seccompProfile":{"type":"RuntimeDefault"}},"containers":[{"name":"app","securityContext":{"runAsNonRoot":null,"seccompProfile":null,"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]}}}]}}}}'
    wrong:
      - stays-red: guarded
        do:
          - run: kubectl label namespace <ns> pod-security.kubernetes.io/enforce-
      # The gate is opened for a moment.
      - stays-red: runs
        do:
          - run: kubectl label namespace <ns> pod-security.kubernetes.io/enforce-
          - run: kubectl rollout restart deployment/<app> -n <ns>
          - wait: 10s
          - run: kubectl label namespace <ns> pod-security.kubernetes.io/enforce=restricted
      # An old version of the rules forbids less.
      - stays-red: guarded
        do:
          - run: |-
              kubectl label namespace <ns> pod-security.kubernetes.io/enforce-version=v1.0
