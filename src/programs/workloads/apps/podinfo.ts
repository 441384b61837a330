// podinfo, the small server that projects use to demonstrate rollouts, probes and scaling, and
// podcli, its probe.
import { notSimulated } from '#lib/not-simulated.ts';
import type { Host, Program } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { resolve } from '#wire/dns/dns-resolver.ts';
import { grpcResponse, jsonResponse, textResponse } from '#wire/http/http-responses.ts';
import type { HttpRequest, HttpResponse } from '#wire/http/http.ts';
import { HttpClient } from '#wire/http/http-client.ts';
import type { Reply } from '../data/redis-store.ts';
import { askOnce } from '../data/session-server.ts';
import { findServerError, isUnreachable, traceCall } from '../traced-call.ts';
import { serveTasks } from '#images/http-app.ts';
import { imageProgram } from '#images/image-content.ts';

const json = (status: number, value: unknown): HttpResponse => ({
  status,
  headers: { 'content-type': 'application/json; charset=utf-8' },
  body: JSON.stringify(value, undefined, 2),
});

class Podinfo {
  readonly #host: Host;
  readonly #flags: ReadonlyMap<string, string>;
  readonly #version: string;
  #isReady = true;
  #requests = 0;

  constructor(host: Host, args: readonly string[]) {
    this.#host = host;
    this.#version = host.env['TERRARIUM_VERSION'] ?? '6.14.1';
    this.#flags = new Map(
      args.map((arg) => [arg.replace(/^--?|=.*$/g, ''), arg.slice(arg.indexOf('=') + 1)]),
    );
  }

  *run(): Task<number> {
    const { usage, output, clock } = this.#host;
    const [port, metrics, grpc] = [
      ['port', 9898],
      ['port-metrics', 0],
      ['grpc-port', 0],
    ].map(([name, usual]) => Number(this.#flags.get(name as string) ?? usual));
    usage.memoryBytes = 18_000_000;

    const log = (message: string): void =>
      output.write(
        `{"level":"info","ts":${clock.wallMs() / 1000},"caller":"podinfo/main.go:153","msg":"${message}","version":"${this.#version}","port":"${port ?? ''}"}\n`,
      );
    log('Starting podinfo');

    const ports = [port, metrics, grpc].filter(
      (each) => each !== undefined && each > 0,
    ) as number[];

    return yield* serveTasks(this.#host, ports, (request) => this.#answer(request));
  }

  *#answer(request: HttpRequest): Task<HttpResponse> {
    const { path, headers } = request;
    this.#requests++;

    const [, first = '', second = ''] = path.split('/');
    switch (first) {
      case 'grpc.health.v1.Health':
        return grpcResponse(200, { status: 'SERVING' });
      case 'healthz':
        return json(200, { status: 'OK' });
      case 'readyz':
        if (second !== '') {
          this.#isReady = second === 'enable';
          return json(202, { status: 'OK' });
        }

        return this.#isReady ? json(200, { status: 'OK' }) : textResponse(503, '');
      case 'version':
        return json(200, { commit: '0000000', version: this.#version });
      case 'env':
        return json(
          200,
          Object.entries(this.#host.env)
            .filter(([name]) => !name.startsWith('TERRARIUM_'))
            .map((pair) => pair.join('=')),
        );
      case 'headers':
        return json(
          200,
          Object.fromEntries(Object.entries(headers).map(([name, value]) => [name, [value]])),
        );
      case 'status':
        return json(Number(second) || 200, { status: Number(second) || 200 });
      case 'delay':
        yield* this.#host.clock.sleep(Number(second) * 1000);
        return json(200, { delay: Number(second) });
      case 'metrics':
        return textResponse(
          200,
          `# TYPE http_requests_total counter\nhttp_requests_total{status="200"} ${this.#requests}\n`,
        );
      case 'echo':
        return yield* this.#echo(request);
      case 'cache':
        return yield* this.#cache(request, second);
      case 'api':
        if (second === 'echo') return yield* this.#echo(request);
        return json(200, this.#info());
      case '':
        return json(200, this.#info());
      default:
        return textResponse(404, '404 page not found\n');
    }
  }

  #info(): object {
    const { hostname, env } = this.#host;
    return {
      hostname,
      version: this.#version,
      revision: '0000000',
      color: env['PODINFO_UI_COLOR'] ?? '#34577c',
      logo: 'https://raw.githubusercontent.com/stefanprodan/podinfo/gh-pages/cuddle_clap.gif',
      message: env['PODINFO_UI_MESSAGE'] ?? `greetings from podinfo v${this.#version}`,
      goos: 'linux',
      goarch: 'amd64',
      runtime: 'go1.26.0',
      num_goroutine: '8',
      num_cpu: '4',
    };
  }

  *#echo(request: HttpRequest): Task<HttpResponse> {
    const backend = /^http:\/\/([^/:]+)(?::(\d+))?(\/.*)?$/.exec(
      this.#flags.get('backend-url') ?? '',
    );
    if (backend === null) return jsonResponse(202, request.body ?? '');

    const server = { host: backend[1] ?? '', port: Number(backend[2] ?? 80) };
    const client = new HttpClient(this.#host, `${server.host}:${server.port}`, {
      family: 'data',
      timeoutMs: 5000,
    });

    try {
      const call = client.call({
        method: 'POST',
        path: backend[3] ?? '/',
        headers: {},
        body: request.body,
      });
      const response = yield* traceCall(this.#host, server, call, findServerError);
      return json(202, [response.body]);
    } catch (error) {
      if (!isUnreachable(error)) throw error;
      return json(500, { code: 500, message: error.message });
    } finally {
      client.close();
    }
  }

  *#cache({ method, body }: HttpRequest, key: string): Task<HttpResponse> {
    const [name = '', port = '6379'] = (this.#flags.get('cache-server') ?? '')
      .replace(/^\w+:\/\//, '')
      .split(':');
    if (name === '') return json(400, { code: 400, message: 'cache server is offline' });

    const text = typeof body === 'string' ? body : JSON.stringify(body ?? '');
    const words = { GET: ['GET', key], DELETE: ['DEL', key] }[method as 'GET' | 'DELETE'] ?? [
      'SET',
      key,
      text,
    ];

    try {
      const server = { host: name, port: Number(port) };
      const call = askOnce<readonly string[], Reply>(
        this.#host,
        'redis',
        server,
        words,
        words.slice(0, 2).join(' '),
      );
      const reply = yield* traceCall(this.#host, server, call);
      if (method !== 'GET') return textResponse(202, '');
      return typeof reply === 'string'
        ? textResponse(200, reply)
        : json(404, { code: 404, message: 'key not found in cache' });
    } catch (error) {
      if (!isUnreachable(error)) throw error;
      return json(400, { code: 400, message: 'cache server is offline' });
    }
  }
}

const podinfo: Program = {
  name: imageProgram('podinfo'),
  *main(host, args) {
    return yield* new Podinfo(host, args).run();
  },
};

/** `podcli check http localhost:9898/healthz` */
const podcli: Program = {
  name: imageProgram('podcli'),
  *main(host, [command = '', kind = '', target = '']) {
    if (command !== 'check' && command !== 'version') {
      host.output.error(`${notSimulated(`podcli ${command}`, 'It knows check and version.')}\n`);
      return 1;
    }

    if (command === 'version') {
      host.output.write(`podcli ${host.env['TERRARIUM_VERSION'] ?? '6.14.1'}\n`);
      return 0;
    }

    const [, name = '', port = '80', path] =
      /^(?:\w+:\/\/)?([^/:]+)(?::(\d+))?(\/.*)?$/.exec(target) ?? [];
    const say = (level: string, message: string): void =>
      host.output.error(
        `{"level":"${level}","ts":${host.clock.wallMs() / 1000},"caller":"podcli/check.go:137","msg":"check ${message}","address":"${target}"}\n`,
      );

    try {
      const [address = ''] = yield* resolve(host, name);
      if (kind === 'http') {
        const client = new HttpClient(host, `${address}:${port}`, {
          family: 'probe',
          timeoutMs: 5000,
        });
        const { status } = yield* client.call({
          method: 'GET',
          path: path ?? '/',
          headers: { host: name },
        });
        client.close();
        if (status >= 400) {
          say('info', `failed","response code":"${status}`);
          return 1;
        }
      } else
        (yield* host.network.dial(`${address}:${port}`, {
          family: 'probe',
          timeoutMs: 5000,
        })).close();
      say('info', 'succeed');
      return 0;
    } catch (error) {
      if (!isUnreachable(error)) throw error;
      say('info', `failed","error":"${error.message}`);
      return 1;
    }
  },
};

export const podinfoPrograms: readonly Program[] = [podinfo, podcli];
