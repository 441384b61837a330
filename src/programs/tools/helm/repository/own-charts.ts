// The charts in our repository, named after the ones that courses install most often.
import { printYaml } from '#lang/yaml/print-yaml.ts';
import { loadChart, type Chart, type Metadata } from '../chart/chart.ts';
import type { Files } from '../files.ts';
import { named, objectHead, starterFiles } from './starter.ts';

function chartOf(metadata: Metadata, files: Files): Chart {
  const readme = `# ${metadata.name}\n\n${metadata.description}. \`helm show values\` lists its settings.\n`;
  return loadChart(
    new Map([
      ...files,
      ['Chart.yaml', printYaml({ apiVersion: 'v2', ...metadata })],
      ['README.md', readme],
    ]),
  );
}

/** The `helm create` chart with a different image. */
function webServer(metadata: Metadata, image: string, port = 80): Chart {
  const files = starterFiles(metadata.name);
  const values = (files.get('values.yaml') ?? '')
    .replace('repository: nginx', `repository: ${image}`)
    .replace('port: 80', `port: ${port}`);

  return chartOf(metadata, new Map([...files, ['values.yaml', values]]));
}

const redisValues = `image:
  repository: redis
  # If this is empty, the tag is appVersion of Chart.yaml.
  tag: ""

auth:
  # If this is empty, the first installation makes one up, and upgrades keep it.
  password: ""

# Keeps the data on a volume. The cluster needs a StorageClass for that.
persistence:
  enabled: false
  size: 1Gi
`;

const redisSecret = `{{- $old := lookup "v1" "Secret" .Release.Namespace (include "CHART.fullname" .) }}
{{- $kept := dig "data" "redis-password" "" $old | b64dec }}
${objectHead('v1', 'Secret')}
data:
  redis-password: {{ coalesce .Values.auth.password $kept (randAlphaNum 16) | toString | b64enc }}
`;

const redisService = `${objectHead('v1', 'Service')}
spec:
  clusterIP: None
  ports:
    - name: redis
      port: 6379
  selector:
    {{- include "CHART.selectorLabels" . | nindent 4 }}
`;

const redisServer = `${objectHead('apps/v1', 'StatefulSet')}
spec:
  serviceName: {{ include "CHART.fullname" . }}
  selector:
    matchLabels:
      {{- include "CHART.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "CHART.labels" . | nindent 8 }}
    spec:
      containers:
        - name: redis
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
          args: [redis-server, --requirepass, $(REDISCLI_AUTH)]
          env:
            - name: REDISCLI_AUTH
              valueFrom:
                secretKeyRef:
                  name: {{ include "CHART.fullname" . }}
                  key: redis-password
          readinessProbe:
            tcpSocket:
              port: 6379
  {{- if .Values.persistence.enabled }}
          volumeMounts:
            - name: data
              mountPath: /data
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: {{ .Values.persistence.size }}
  {{- end }}
`;

const redisFiles = (): Files =>
  named('redis', {
    'values.yaml': redisValues,
    'templates/_helpers.tpl': starterFiles('redis').get('templates/_helpers.tpl') ?? '',
    'templates/secret.yaml': redisSecret,
    'templates/service.yaml': redisService,
    'templates/statefulset.yaml': redisServer,
    'templates/NOTES.txt':
      'To try it, run:\n  kubectl exec --namespace {{ .Release.Namespace }} {{ include "CHART.fullname" . }}-0 -- redis-cli ping\n',
  });

/** The versions of each chart are grouped together, latest first. */
export const ownCharts = (): readonly Chart[] => [
  webServer(
    { name: 'apache', version: '1.0.0', appVersion: '2.4', description: 'The Apache HTTP server' },
    'httpd',
  ),
  webServer(
    { name: 'nginx', version: '1.1.0', appVersion: '1.28', description: 'The nginx web server' },
    'nginx',
  ),
  webServer(
    { name: 'nginx', version: '1.0.0', appVersion: '1.27', description: 'The nginx web server' },
    'nginx',
  ),
  webServer(
    {
      name: 'node',
      version: '1.0.0',
      appVersion: '1.0',
      description: 'A small Node.js application',
    },
    'gcr.io/google-samples/node-hello',
    8080,
  ),
  chartOf(
    {
      name: 'redis',
      version: '1.0.0',
      appVersion: '7.4',
      description: 'One Redis server with a password',
    },
    redisFiles(),
  ),
];

/** Identifies the published chart that one of ours stands in for. It is stored with the release. */
export const standsInFor = 'terrarium.example/stands-in-for';

/** Our chart with the requested version, marked as a stand-in for `published`. */
export function standInChart(own: Chart, version: string, published: string): Chart {
  return chartOf(
    { ...own.metadata, version, annotations: { [standsInFor]: published } },
    own.files,
  );
}
