import { createServer } from 'node:http';
import type { IncomingHttpHeaders, IncomingMessage, Server, ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';

export interface Received {
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
}

type Behaviour = (response: ServerResponse, request: IncomingMessage) => void;

export const accepts: Behaviour = (response) => {
  response.writeHead(204).end();
};
export const answers =
  (status: number, headers: Record<string, string> = {}): Behaviour =>
  (response) => {
    response.writeHead(status, headers).end();
  };
/** Never responds. */
export const hangs: Behaviour = () => undefined;
export const closesMidResponse: Behaviour = (response) => {
  response.writeHead(200, { 'content-length': '1000' });
  response.write('part of');
  setTimeout(() => response.destroy(), 10);
};
/** Sends an endless response. */
export const floods: Behaviour = (response) => {
  response.writeHead(200);
  const more = (): void => {
    if (!response.destroyed && response.write(Buffer.alloc(65_536))) setImmediate(more);
    else response.once('drain', more);
  };
  more();
};

/** A webhook receiver with configurable behaviour, which records every request. */
export class Receiver {
  readonly received: Received[] = [];
  behaviour: Behaviour = accepts;

  private constructor(private readonly server: Server) {}

  static async start(): Promise<Receiver> {
    const server = createServer();
    const receiver = new Receiver(server);
    server.on('request', (request, response) => {
      let body = '';
      request.setEncoding('utf8');
      request.on('data', (chunk: string) => (body += chunk));
      request.on('end', () => {
        receiver.received.push({ headers: request.headers, body });
        receiver.behaviour(response, request);
      });
      response.on('error', () => undefined);
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    return receiver;
  }

  get url(): string {
    return `http://127.0.0.1:${String((this.server.address() as AddressInfo).port)}/hook`;
  }

  get ids(): string[] {
    return this.received.map(({ headers }) => String(headers['webhook-id']));
  }

  async stop(): Promise<void> {
    this.server.closeAllConnections();
    await new Promise((resolve) => this.server.close(resolve));
  }
}
