format: 1
id: deleted-again
k8s: "1.36"
minutes: 6
needs: [declare]
incident:
  level: 2
  source: 'Skyscanner Engineering, "How a couple of characters brought down our site", 2021'
  clue: "one on each line: web"
setup:
  cluster: default
  seed: 115
  apply: [web.yaml]
  do:
    - traffic: {target: web.default, rate: 5}
    - run: sleep 2; sh sync.sh
    - wait: 10s
steps:
  - id: fix
    checks:
      - {id: well, http: {target: web.default, success: ">=99", seconds: 5}, for: 30s, hold: true}
      # The learner can overwrite the file, so its image and its count are asked for too.
      - id: same
        try:
          run: kubectl diff -f /home/learner/web.yaml && kubectl get deployment web -o jsonpath='{.spec.replicas} of {..image}'
          is: 3 of nginx:1.27
    hints:
      - {after: 120s, id: h1}
      - {after: 240s, id: h2}
      - {after: 360s, id: h3}
    solution:
      - run: echo web >> apps.txt
      - wait: 120s
    wrong: [{do: [{apply: web.yaml}, {wait: 45s}], stays-red: well}]
  - id: cause
    ask: {options: [a, b, c], answer: a}
  - id: prevent
    ask: {options: [budget, refuse], answer: refuse}
