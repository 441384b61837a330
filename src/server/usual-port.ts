// Serves the page on the same port each time. A browser keeps saved clusters by origin, so another
// port would start with none.
import { once } from 'node:events';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';

/** Vite and `terrarium page` take 5173 and the next few. */
export const usualPorts = { page: 5183, attachedSimulator: 5184 };

/** Resolves with the port, which the system picks if `port` is 0. */
export async function listen(server: Server, port: number, host: string): Promise<number> {
  await once(server.listen(port, host), 'listening');
  return (server.address() as AddressInfo).port;
}

/** Takes a free port if the usual one is taken, and says what that means. */
export async function listenAsUsual(server: Server, usual: number, host: string): Promise<number> {
  try {
    return await listen(server, usual, host);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EADDRINUSE') throw error;

    const port = await listen(server, 0, host);
    console.error(
      `Port ${usual} is taken, so the simulator uses ${port}. Clusters will differ there, because the browser saves them by port.`,
    );

    return port;
  }
}
