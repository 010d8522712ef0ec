import { createServer } from 'node:http';
import { connect } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';

export interface HttpProxy {
  readonly url: string;
  /** The `host:port` of each CONNECT request. */
  readonly tunnels: string[];
  /** The `Proxy-Authorization` header of the last CONNECT request. */
  authorization: string | undefined;
  /** Closes connections instead of answering. */
  hangsUp: boolean;
  close(): void;
}

/** An outgoing proxy that connects every tunnel to one port on loopback, whatever host is requested. */
export async function httpProxyTo(port: number): Promise<HttpProxy> {
  const sockets = new Set<Socket>();
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const proxy: HttpProxy = {
    url: `http://127.0.0.1:${String((server.address() as AddressInfo).port)}`,
    tunnels: [],
    authorization: undefined,
    hangsUp: false,
    close: () => {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
  server.on('connect', (request, client: Socket) => {
    proxy.tunnels.push(request.url ?? '');
    proxy.authorization = request.headers['proxy-authorization'];
    if (proxy.hangsUp) {
      client.end();
      return;
    }
    const upstream = connect(port, '127.0.0.1', () => {
      client.write('HTTP/1.1 200 Connection Established\r\n\r\n');
      client.pipe(upstream).pipe(client);
    });
    for (const socket of [client, upstream]) sockets.add(socket.on('error', () => socket.destroy()));
  });
  return proxy;
}
