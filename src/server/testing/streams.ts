// Real sockets and streams for the API proxy tests.
import { PortForward, type KubeConfig } from '@kubernetes/client-node';
import { connect as connectTls, type ConnectionOptions } from 'node:tls';
import {
  createServer as createTcpServer,
  connect,
  type AddressInfo,
  type Server,
  type Socket,
} from 'node:net';
import { Duplex, PassThrough, Readable, Writable } from 'node:stream';

/** Sits between the client and the proxy, so that tests can cut connections as a network would. */
export class Cutter {
  private readonly sockets = new Set<Socket>();
  private readonly server: Server;
  constructor(port: number) {
    this.server = createTcpServer((client) => {
      const proxy = connect(port, '127.0.0.1');
      for (const socket of [client, proxy]) {
        this.sockets.add(socket);
        socket.on('error', () => undefined);
        socket.on('close', () => this.sockets.delete(socket));
      }

      client.on('close', () => proxy.destroy());
      proxy.on('close', () => client.destroy());
      client.pipe(proxy).pipe(client);
    });
  }
  async listen(): Promise<number> {
    await new Promise<void>((resolve) => this.server.listen(0, '127.0.0.1', resolve));
    return (this.server.address() as AddressInfo).port;
  }
  cut(): void {
    for (const socket of this.sockets) socket.destroy();
  }
  close(): void {
    this.server.close();
    this.cut();
  }
}

export async function until(met: () => Promise<boolean> | boolean): Promise<void> {
  while (!(await met())) await new Promise((resolve) => setTimeout(resolve, 50));
}

export function collect(): { readonly stream: Writable; text(): string } {
  const chunks: Buffer[] = [];
  const stream = new Writable({
    write: (chunk: Buffer, _encoding, done) => (chunks.push(Buffer.from(chunk)), done()),
  });

  return { stream, text: () => Buffer.concat(chunks).toString() };
}

/** The response to `GET path` on a pod's port, over TLS initiated by the client. */
export async function getOverTls(
  config: KubeConfig,
  pod: { readonly namespace: string; readonly name: string },
  port: number,
  path: string,
  options: ConnectionOptions & { readonly authorization?: string } = {},
): Promise<{ readonly subject: string; readonly text: string }> {
  const input = new PassThrough();
  const output = new PassThrough();
  await new PortForward(config).portForward(pod.namespace, pod.name, [port], output, null, input);

  const { authorization, ...tls } = options;
  const socket = connectTls({
    socket: Duplex.from({ readable: Readable.toWeb(output), writable: Writable.toWeb(input) }),
    rejectUnauthorized: false,
    ...tls,
  });

  return await new Promise((resolve, reject) => {
    let text = '';
    socket.on('error', reject);
    socket.on('data', (data: Buffer) => {
      text += data.toString();

      const [head = '', body = ''] = text.split('\r\n\r\n');
      if (body.length > 0 && body.length >= Number(/content-length: (\d+)/i.exec(head)?.[1])) {
        resolve({ subject: String(socket.getPeerCertificate().subject.CN), text });
        socket.destroy();
      }
    });
    socket.write(
      `GET ${path} HTTP/1.1\r\nHost: localhost\r\n${authorization === undefined ? '' : `Authorization: Bearer ${authorization}\r\n`}\r\n`,
    );
  });
}
