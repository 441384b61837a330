// Small demo servers whose responses tutorials check.
import type { KnownImage } from './known-image.ts';

const echoed =
  '\n\nHostname: {hostname}\n\nRequest Information:\n\tclient_address={client}\n' +
  '\tmethod={method}\n\treal path={path}\n\trequest_version=1.1\n\nRequest Headers:\n{header-list}\n';
const whoami =
  'Hostname: {hostname}\nIP: 127.0.0.1\nIP: {address}\nRemoteAddr: {remote}\n{method} {path} HTTP/1.1\n{Headers}\n';
const helloApp = (number: string): string =>
  `Hello, world!\nVersion: ${number}.0.0\nHostname: {hostname}\n`;

export const demos: readonly KnownImage[] = [
  {
    repository: 'docker.io/library/hello-world',
    megabytes: 0.01,
    aliases: ['hello'],
    server: {
      exitCode: 0,
      log: [
        '',
        'Hello from Docker!',
        'This message shows that your installation appears to be working correctly.',
        '',
        'For more examples and ideas, visit:',
        ' https://docs.docker.com/get-started/',
        '',
      ],
    },
  },
  {
    repository: 'docker.io/hashicorp/http-echo',
    megabytes: 3,
    user: 65532,
    aliases: ['http-echo'],
    server: {
      ports: [5678],
      log: ['{time} [INFO] server is listening on :{ports}'],
      pages: { '/health': '{"status":"ok"}\n', '/*': '{flag:text|env:ECHO_TEXT}\n' },
      accessLog: '{time} {host} {remote} "{method} {path} HTTP/1.1" 200',
      needs: { variables: ['ECHO_TEXT'], flags: ['text'], otherwise: 'Missing -text option!' },
    },
  },
  {
    repository: 'docker.io/crccheck/hello-world',
    megabytes: 1,
    server: {
      ports: [8000],
      log: ['httpd started'],
      pages: {
        '/*':
          '<xmp>\nHello World\n\n\n                                       ##         .\n' +
          '                                 ## ## ##        ==\n</xmp>\n',
      },
    },
  },
  ...['docker.io/traefik/whoami', 'docker.io/containous/whoami'].map((repository): KnownImage => ({
    repository,
    megabytes: 3,
    aliases: ['whoami'],
    server: {
      ports: [80],
      log: ['{time} Starting up on port {ports}'],
      pages: { '/health': '', '/*': whoami },
    },
  })),
  {
    repository: 'docker.io/nginxdemos/hello',
    megabytes: 10,
    server: {
      ports: [80],
      pages: {
        '/*': 'Server address: {address}:80\nServer name: {hostname}\nDate: {time}\nURI: {path}\nRequest ID: {id}\n',
      },
      accessLog: '{client} - - [{time}] "{method} {path} HTTP/1.1" 200',
    },
  },
  ...[
    'docker.io/kennethreitz/httpbin',
    'docker.io/mccutchen/go-httpbin',
    'docker.io/kong/httpbin',
  ].map((repository): KnownImage => ({
    repository,
    megabytes: 30,
    program: 'httpbin',
    programs: ['httpbin'],
    aliases: ['gunicorn', 'go-httpbin'],
    env: { HTTPBIN_PORT: repository.includes('go-httpbin') ? '8080' : '80' },
  })),
  {
    repository: 'gcr.io/google-samples/hello-app',
    megabytes: 12,
    server: {
      ports: [8080],
      log: ['{time} Server listening on port {ports}'],
      pages: { '/*': helloApp('{major}') },
      accessLog: '{time} Serving request: {path}',
    },
  },
  ...['gcr.io/google-samples/kubernetes-bootcamp', 'docker.io/jocatalin/kubernetes-bootcamp'].map(
    (repository): KnownImage => ({
      repository,
      megabytes: 80,
      newest: '1',
      // The tutorial prints this file.
      files: {
        '/server.js':
          "// Terrarium plays this server. It listens on port 8080, and answers with its pod's name and its version.\n",
      },
      server: {
        ports: [8080],
        log: ['Kubernetes Bootcamp App Started At: {time} | Running On:  {hostname} ', ''],
        pages: { '/*': 'Hello Kubernetes bootcamp! | Running on: {hostname} | v={version}\n' },
        accessLog:
          'Running On: {hostname} | Total Requests: {count} | App Uptime: {uptime} seconds | Log Time: {time}',
      },
    }),
  ),
  ...[
    'registry.k8s.io/echoserver',
    'docker.io/kicbase/echo-server',
    'docker.io/ealen/echo-server',
    'docker.io/jmalloc/echo-server',
  ].map((repository): KnownImage => ({
    repository,
    megabytes: 45,
    server: {
      ports: [repository.includes('ealen') ? 80 : 8080],
      log: ['Echo server listening on port {ports}.'],
      pages: { '/*': echoed },
    },
  })),
  {
    repository: 'docker.io/paulbouwer/hello-kubernetes',
    megabytes: 40,
    server: {
      ports: [8080],
      log: ['Listening on: http://{hostname}:{ports}'],
      pages: { '/*': '<h1>Hello world!</h1>\n<p>pod: {hostname}</p>\n' },
    },
  },
  {
    repository: 'docker.io/ahmet/app-on-two-ports',
    megabytes: 5,
    server: {
      ports: [8000, 5000],
      pages: {
        '/metrics': 'http.requests={count}\ngo.goroutines=5\ngo.cpus=1\n',
        '/*': 'Hello from HTTP server.\n',
      },
    },
  },
  {
    repository: 'registry.k8s.io/liveness',
    megabytes: 2,
    program: 'liveness',
    programs: ['liveness'],
    aliases: ['server'],
  },
  {
    repository: 'registry.k8s.io/serve_hostname',
    megabytes: 2,
    server: { ports: [9376], pages: { '/*': '{hostname}' } },
  },
  {
    repository: 'docker.io/luksa/kubia',
    megabytes: 250,
    server: {
      ports: [8080],
      log: ['Kubia server starting...'],
      pages: { '/*': "You've hit {hostname}\n" },
      accessLog: 'Received request from {remote}',
    },
  },
  {
    repository: 'docker.io/argoproj/rollouts-demo',
    megabytes: 9,
    server: {
      ports: [8080],
      log: ['{time} Listening on :8080'],
      pages: { '/color': '"{tag}"\n', '/*': '{tag}\n' },
    },
  },
  {
    repository: 'gcr.io/google-samples/gb-frontend',
    megabytes: 160,
    program: 'guestbook-frontend',
    programs: ['guestbook-frontend'],
  },
  {
    repository: 'docker.io/dockersamples/examplevotingapp_vote',
    megabytes: 55,
    program: 'voting-app-vote',
    programs: ['voting-app-vote'],
  },
  {
    repository: 'docker.io/dockersamples/examplevotingapp_result',
    megabytes: 90,
    program: 'voting-app-result',
    programs: ['voting-app-result'],
  },
  {
    repository: 'docker.io/dockersamples/examplevotingapp_worker',
    megabytes: 75,
    program: 'voting-app-worker',
    programs: ['voting-app-worker'],
  },
  {
    repository: 'us-central1-docker.pkg.dev/online-boutique-ci/microservices-demo/loadgenerator',
    megabytes: 60,
    program: 'client-loop',
  },
  {
    repository: 'ghcr.io/stefanprodan/podinfo',
    megabytes: 35,
    user: 100,
    program: 'podinfo',
    programs: ['podinfo', 'podcli'],
    newest: '6.14.1',
  },
  {
    repository: 'docker.io/stefanprodan/podinfo',
    megabytes: 35,
    user: 100,
    program: 'podinfo',
    programs: ['podinfo', 'podcli'],
    newest: '6.14.1',
  },
];
