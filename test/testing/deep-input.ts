// A script that gives each parser about the deepest input that it accepts, and one that is far deeper.
// It runs in Node and in each browser, whose workers have smaller stacks.

/** `r TEXT COUNT` repeats a text, and `nest OPEN INNER CLOSE COUNT` nests one. */
const helpers = String.raw`r() { jq -jn --arg t "$1" "[range($2) | \$t] | join(\"\")"; }
nest() { r "$1" $4; printf %s "$2"; r "$3" $4; }
obj() { echo "apiVersion: v1"; echo "kind: Pod"; echo "metadata: {name: a}"; echo "x: $(nest "{a: " 1 "}" $1)"; }
chart() { mkdir -p c/templates; echo "{name: c, version: 1.0.0}" >c/Chart.yaml; echo "a: $1" >c/templates/a.yaml; helm template c; }
rule() { echo "{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: a}, spec: {matchConstraints: {resourceRules: [{apiGroups: [a], apiVersions: [a], operations: [CREATE], resources: [a]}]}, validations: [{expression: '$1'}]}}" >rule.yaml; kubectl create --dry-run=server -f rule.yaml; }`;

const print = 'kubectl label --local -f - a=b -o';

/** Each line takes its depth from `$n`. */
const cases: readonly (readonly [line: string, accepted: number, refusal: string])[] = [
  [`obj $n | ${print} yaml`, 195, 'max depth'],
  [
    'obj $n >a.yaml; echo "resources: [a.yaml]" >kustomization.yaml; kubectl kustomize .',
    195,
    'max depth',
  ],
  [
    `echo '{"apiVersion":"v1","kind":"Pod","metadata":{"name":"a"},"x":'$(nest [ 1 ] $n)} | ${print} json`,
    250,
    'max depth',
  ],
  [`obj 1 | ${print} jsonpath="$(nest "{range @}" "{.kind}" "{end}" $n)"`, 95, 'too deep'],
  ['nest [ 1 ] $n | jq .', 250, 'depth limit'],
  ['jq -n "$(nest [ 1 ] $n)"', 75, 'too deep'],
  ['jq -n "$(r ".|" $n)1"', 75, 'too deep'],
  ['jq -n "$(r 1+ $n)1"', 310, 'too deep'],
  ['jq -n "$(r .a $n)"', 310, 'too deep'],
  ['chart "{{ $(nest "(print " 1 ")" $n) }}"', 95, 'max expression depth'],
  ['chart "$(nest "{{ if 1 }}" b "{{ end }}" $n)"', 95, 'max expression depth'],
  [
    String.raw`chart "{{ range fromJsonArray \"$(nest [ 1 ] $n)\" }}{{ if kindIs \"string\" . }}{{ fail . }}{{ end }}{{ toJson . | len }}{{ end }}"`,
    250,
    'invalid JSON',
  ],
  ['rule "$(nest "(" true ")" $n)"', 95, 'recursion limit'],
  ['rule "$(nest [ 1 ] $n).size() > 0"', 95, 'recursion limit'],
  ['rule "$(r 1+ $n)1 > 0"', 290, 'recursion limit'],
  ['rule "object$(r .a $n) == 1"', 290, 'recursion limit'],
];

const lines = cases.map(
  ([line, accepted, refusal]) =>
    `for n in ${accepted} 5000; do if (${line}) >out 2>&1; then echo ok; else grep -o "${refusal}" out | head -1; fi; done`,
);

export const deepScript = [helpers, ...lines, 'echo finished\n'].join('\n');

/** What the script prints. */
export const deepOutput = `${cases.map(([, , refusal]) => `ok\n${refusal}\n`).join('')}finished\n`;
