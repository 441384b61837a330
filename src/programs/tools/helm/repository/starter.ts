// The chart that `helm create` writes. Courses rely on the real one's values, helper names and
// objects, so ours has the same.
import type { Files } from '../files.ts';

/** In the strings below, CHART is a placeholder for the chart's name. */
const metadata = `apiVersion: v2
name: CHART
description: A Helm chart for Kubernetes

# An application can be installed. A library only lends templates to other charts.
type: application

# The version of this chart. Raise it whenever you change the chart.
version: 0.1.0

# The version of the program that the chart installs. It is the image's tag, unless image.tag is set.
appVersion: "1.16.0"
`;

const values = `# The defaults of CHART. Change them with --set or --values when you install it.

# How many pods run.
replicaCount: 1

image:
  repository: nginx
  pullPolicy: IfNotPresent
  # If this is empty, the tag is appVersion of Chart.yaml.
  tag: ""

# The Secrets with passwords for private registries, such as [{name: my-registry}].
imagePullSecrets: []

# Objects are named RELEASE-NAME. These replace the second half, or the whole.
nameOverride: ""
fullnameOverride: ""

# The identity of the pods.
serviceAccount:
  create: true
  # Whether the pods get a token for the API.
  automount: true
  annotations: {}
  # If this is empty, it is named like the other objects.
  name: ""

service:
  # ClusterIP, NodePort or LoadBalancer.
  type: ClusterIP
  # The port of the Service, and also of the container.
  port: 80

# Lets HTTP requests in from outside, through an ingress controller.
ingress:
  enabled: false
  className: ""
  annotations: {}
  hosts:
    - host: chart-example.local
      paths:
        - path: /
          pathType: ImplementationSpecific
  tls: []

# The same through the Gateway API.
httpRoute:
  enabled: false
  annotations: {}
  parentRefs:
    - name: gateway
      sectionName: http
  hostnames:
    - chart-example.local
  rules:
    - matches:
        - path:
            type: PathPrefix
            value: /headers

# If this is enabled, a HorizontalPodAutoscaler decides how many pods run.
autoscaling:
  enabled: false
  minReplicas: 1
  maxReplicas: 100
  targetCPUUtilizationPercentage: 80

# These go into the container as they are.
securityContext: {}
resources: {}
volumeMounts: []
livenessProbe:
  httpGet:
    path: /
    port: http
readinessProbe:
  httpGet:
    path: /
    port: http

# These go into the pod as they are.
podAnnotations: {}
podLabels: {}
podSecurityContext: {}
volumes: []
nodeSelector: {}
tolerations: []
affinity: {}
`;

const helpers = `{{/* Helm renders no objects from a file whose name begins with _. Other templates include what it defines. */}}

{{/* A label's value and many names may have only 63 characters, and must not end in a dash. */}}
{{- define "CHART.shorten" -}}
{{ trunc 63 . | trimSuffix "-" }}
{{- end }}

{{/* The name of the application. */}}
{{- define "CHART.name" -}}
{{ .Values.nameOverride | default .Chart.Name | include "CHART.shorten" }}
{{- end }}

{{/* The name of the objects: the release's, and the application's unless that is a part of it. */}}
{{- define "CHART.fullname" -}}
{{- $application := .Values.nameOverride | default .Chart.Name }}
{{- $name := .Release.Name }}
{{- if not (contains $application $name) }}
{{- $name = print $name "-" $application }}
{{- end }}
{{- .Values.fullnameOverride | default $name | include "CHART.shorten" }}
{{- end }}

{{/* The chart with its version. A label cannot hold a plus sign. */}}
{{- define "CHART.chart" -}}
{{ print .Chart.Name "-" .Chart.Version | replace "+" "_" | include "CHART.shorten" }}
{{- end }}

{{/* The labels that find the pods of this release. They must never change. */}}
{{- define "CHART.selectorLabels" -}}
app.kubernetes.io/name: {{ include "CHART.name" . }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{/* The labels of every object. */}}
{{- define "CHART.labels" -}}
helm.sh/chart: {{ include "CHART.chart" . }}
{{ include "CHART.selectorLabels" . }}
{{- with .Chart.AppVersion }}
app.kubernetes.io/version: {{ quote . }}
{{- end }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* The service account of the pods. */}}
{{- define "CHART.serviceAccountName" -}}
{{ .Values.serviceAccount.name | default (ternary (include "CHART.fullname" .) "default" .Values.serviceAccount.create) }}
{{- end }}
`;

/** The lines that copy the value at `source` to the field `key`, if it is set. */
function optional(depth: number, key: string, source = `.Values.${key}`): string {
  const lines = [
    `{{- with ${source} }}`,
    `${key}:`,
    `  {{- toYaml . | nindent ${depth + 2} }}`,
    '{{- end }}',
  ];

  return lines.map((line) => ' '.repeat(depth) + line).join('\n');
}

const fullname = '{{ include "CHART.fullname" . }}';

export const objectHead = (
  apiVersion: string,
  kind: string,
  name = fullname,
): string => `apiVersion: ${apiVersion}
kind: ${kind}
metadata:
  name: ${name}
  labels:
    {{- include "CHART.labels" . | nindent 4 }}`;

const deployment = `${objectHead('apps/v1', 'Deployment')}
spec:
  {{- if not .Values.autoscaling.enabled }}
  replicas: {{ .Values.replicaCount }}
  {{- end }}
  selector:
    matchLabels:
      {{- include "CHART.selectorLabels" . | nindent 6 }}
  template:
    metadata:
${optional(6, 'annotations', '.Values.podAnnotations')}
      labels:
        {{- include "CHART.labels" . | nindent 8 }}
        {{- if .Values.podLabels }}
        {{- toYaml .Values.podLabels | nindent 8 }}
        {{- end }}
    spec:
${optional(6, 'imagePullSecrets')}
      serviceAccountName: {{ include "CHART.serviceAccountName" . }}
${optional(6, 'securityContext', '.Values.podSecurityContext')}
      containers:
        - name: {{ .Chart.Name }}
${optional(10, 'securityContext')}
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          ports:
            - name: http
              containerPort: {{ .Values.service.port }}
              protocol: TCP
${['livenessProbe', 'readinessProbe', 'resources', 'volumeMounts'].map((key) => optional(10, key)).join('\n')}
${['volumes', 'nodeSelector', 'affinity', 'tolerations'].map((key) => optional(6, key)).join('\n')}
`;

const service = `${objectHead('v1', 'Service')}
spec:
  type: {{ .Values.service.type }}
  ports:
    - port: {{ .Values.service.port }}
      targetPort: http
      protocol: TCP
      name: http
  selector:
    {{- include "CHART.selectorLabels" . | nindent 4 }}
`;

const serviceAccount = `{{- if .Values.serviceAccount.create }}
${objectHead('v1', 'ServiceAccount', '{{ include "CHART.serviceAccountName" . }}')}
${optional(2, 'annotations', '.Values.serviceAccount.annotations')}
automountServiceAccountToken: {{ .Values.serviceAccount.automount }}
{{- end }}
`;

const ingress = `{{- $ingress := .Values.ingress }}
{{- if $ingress.enabled }}
${objectHead('networking.k8s.io/v1', 'Ingress')}
${optional(2, 'annotations', '$ingress.annotations')}
spec:
  {{- if $ingress.className }}
  ingressClassName: {{ $ingress.className }}
  {{- end }}
  {{- with $ingress.tls }}
  tls:
    {{- range $certificate := . }}
    - hosts:
        {{- range $host := $certificate.hosts }}
        - {{ quote $host }}
        {{- end }}
      secretName: {{ $certificate.secretName }}
    {{- end }}
  {{- end }}
  rules:
    {{- range $site := $ingress.hosts }}
    - host: {{ quote $site.host }}
      http:
        paths:
          {{- range $route := $site.paths }}
          - path: {{ $route.path }}
            {{- if $route.pathType }}
            pathType: {{ $route.pathType }}
            {{- end }}
            backend:
              service:
                name: {{ include "CHART.fullname" $ }}
                port:
                  number: {{ $.Values.service.port }}
          {{- end }}
    {{- end }}
{{- end }}
`;

const httpRoute = `{{- $route := .Values.httpRoute }}
{{- if $route.enabled }}
${objectHead('gateway.networking.k8s.io/v1', 'HTTPRoute')}
${optional(2, 'annotations', '$route.annotations')}
spec:
${optional(2, 'parentRefs', '$route.parentRefs')}
${optional(2, 'hostnames', '$route.hostnames')}
  rules:
    {{- range $rule := $route.rules }}
    - matches:
        {{- toYaml $rule.matches | nindent 8 }}
${optional(6, 'filters', '$rule.filters')}
      backendRefs:
        - name: {{ include "CHART.fullname" $ }}
          port: {{ $.Values.service.port }}
          weight: 1
    {{- end }}
{{- end }}
`;

const autoscaler = `{{- $scaling := .Values.autoscaling }}
{{- if $scaling.enabled }}
${objectHead('autoscaling/v2', 'HorizontalPodAutoscaler')}
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: ${fullname}
  minReplicas: {{ $scaling.minReplicas }}
  maxReplicas: {{ $scaling.maxReplicas }}
  metrics:
    {{- $targets := dict "cpu" $scaling.targetCPUUtilizationPercentage "memory" $scaling.targetMemoryUtilizationPercentage }}
    {{- range $resource, $percent := $targets }}
    {{- if $percent }}
    - type: Resource
      resource:
        name: {{ $resource }}
        target:
          type: Utilization
          averageUtilization: {{ $percent }}
    {{- end }}
    {{- end }}
{{- end }}
`;

const test = `${objectHead('v1', 'Pod', `"${fullname}-test-connection"`)}
  annotations:
    "helm.sh/hook": test
spec:
  containers:
    - name: wget
      image: busybox
      command: ['wget']
      args: ['${fullname}:{{ .Values.service.port }}']
  restartPolicy: Never
`;

const notes = `To reach {{ .Release.Name }} at http://localhost:8080, run:
  kubectl port-forward --namespace {{ .Release.Namespace }} service/${fullname} 8080:{{ .Values.service.port }}
`;

export const named = (name: string, texts: Readonly<Record<string, string>>): Files =>
  new Map(Object.entries(texts).map(([path, text]) => [path, text.replaceAll('CHART', name)]));

export const starterFiles = (name: string): Files =>
  named(name, {
    'Chart.yaml': metadata,
    'values.yaml': values,
    '.helmignore':
      '# Files that are no part of the chart, one pattern on each line.\n.git/\n.idea/\n.vscode/\n.DS_Store\n*.bak\n*.swp\n*~\n',
    'templates/_helpers.tpl': helpers,
    'templates/deployment.yaml': deployment,
    'templates/service.yaml': service,
    'templates/serviceaccount.yaml': serviceAccount,
    'templates/ingress.yaml': ingress,
    'templates/httproute.yaml': httpRoute,
    'templates/hpa.yaml': autoscaler,
    'templates/tests/test-connection.yaml': test,
    'templates/NOTES.txt': notes,
  });
