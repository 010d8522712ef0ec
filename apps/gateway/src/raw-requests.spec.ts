import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import { CLIENT_NETWORK_HEADER, createService, loadConfig } from '@safeguard/platform';
import { testIssuer, until } from '@safeguard/testing';
import type { TestIssuer } from '@safeguard/testing';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import { connect } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import { GatewayConfig } from './gateway.config.js';
import { gatewayOptions } from './gateway.service-options.js';
import { DutyNumbers } from './proxy/duty-numbers.worker.js';
import { sessionStore } from '../test/session-store.js';
import type { SessionStore } from '../test/session-store.js';

/** Disables the gateway's own polling, because the tests count the requests that reach the upstream. */
const NO_POLLING = [[DutyNumbers, { byAuthority: new Map() }]] as const;

/** Sends hostile raw bytes to the gateway, in front of an upstream that records what reaches it. */
describe('raw requests', () => {
  let issuer: TestIssuer;
  let sessions: SessionStore;
  let upstream: Server;
  let gateway: NestFastifyApplication;
  let config: GatewayConfig;
  let token: string;
  const reached: { line: string; body: string; headers: IncomingMessage['headers'] }[] = [];
  const endless = new Set<ServerResponse>();

  /** Returns the response once the gateway closes the connection or, if it stays open, falls silent. */
  const send = (bytes: string, patienceMs = 60_000): Promise<string> =>
    new Promise((resolve) => {
      let answer = '';
      const socket = connect((gateway.getHttpServer().address() as AddressInfo).port, '127.0.0.1', () => socket.write(bytes, 'latin1'));
      socket.on('data', (data) => {
        answer += data.toString('latin1');
        if (!bytes.includes('connection: close')) socket.setTimeout(500);
      });
      socket.on('error', () => undefined);
      socket.setTimeout(patienceMs, () => socket.destroy());
      socket.on('close', () => {
        resolve(answer);
      });
    });
  const statuses = (answer: string): number[] => [...answer.matchAll(/HTTP\/1\.1 (\d{3})/g)].map((match) => Number(match[1]));
  const head = (line: string, ...headers: string[]): string =>
    [`${line} HTTP/1.1`, 'host: x', `authorization: Bearer ${token}`, ...headers, '', ''].join('\r\n');

  beforeAll(async () => {
    issuer = await testIssuer();
    sessions = await sessionStore();
    token = await issuer.token('olga.officer');
    upstream = createServer((request, response) => {
      let body = '';
      request.on('data', (chunk: Buffer) => (body += chunk.toString()));
      request.on('end', () => {
        reached.push({ line: `${String(request.method)} ${String(request.url)}`, body, headers: request.headers });
        if (request.url?.endsWith('/never') === true) return;
        if (request.url?.endsWith('/endless') === true) {
          endless.add(response.on('close', () => endless.delete(response)));
          response.write('{');
          return;
        }
        response
          .setHeader('set-cookie', 'inner=1')
          .setHeader('server', 'inner')
          .setHeader('x-inner', '1')
          .setHeader('etag', '"3"')
          .end('{}');
      });
    });
    await new Promise<void>((resolve) => upstream.listen(0, '127.0.0.1', resolve));
    const address = `http://127.0.0.1:${String((upstream.address() as AddressInfo).port)}`;
    config = loadConfig(GatewayConfig, {
      INTAKE_URL: address,
      COUNTRY_RISK_URL: address,
      REINTEGRATION_PARTNER_URL: address,
      NOTIFICATION_URL: address,
      ...sessions.environment,
      AMQP_URL: 'amqp://127.0.0.1:1',
      GATEWAY_UPSTREAM_CONNECTIONS: '16',
      OIDC_ISSUERS: JSON.stringify(issuer.issuers),
    });
    gateway = await createService(gatewayOptions(config), NO_POLLING);
    await gateway.listen(0, '127.0.0.1');
  });
  beforeEach(() => {
    reached.length = 0;
  });
  afterAll(async () => {
    await gateway.close();
    upstream.closeAllConnections();
    upstream.close();
    await issuer.close();
    await sessions.remove();
  });

  test('a request smuggled in the body of another never reaches a service', async () => {
    const hidden = head('GET /api/returns/hidden');
    await send(
      head('POST /api/returns', 'content-type: application/json', `content-length: 5`, 'transfer-encoding: chunked') + `0\r\n\r\n${hidden}`,
    );
    await send(head('POST /api/returns', 'content-type: application/json', 'content-length: 5', 'content-length: 0') + `12345${hidden}`);
    await send(head('POST /api/returns', 'content-type: application/json', 'transfer-encoding: chunked, identity') + `0\r\n\r\n${hidden}`);
    await send(head('POST /api/returns', 'content-type: application/json', 'transfer-encoding : chunked') + `0\r\n\r\n${hidden}`);
    expect(reached.map(({ line }) => line).filter((line) => line.includes('hidden'))).toEqual([]);
  });

  test('anonymous clients with unfinished request bodies hold a limited number of slots, and block no signed-in user', async () => {
    const link = 'POST /api/evidence-links/x HTTP/1.1\r\nhost: x\r\ncontent-type: application/json\r\n';
    const answered = async (): Promise<number[]> => statuses(await send(`${link}connection: close\r\ncontent-length: 2\r\n\r\n{}`));
    let begun = 0;
    upstream.on('request', () => (begun += 1));
    const { port } = gateway.getHttpServer().address() as AddressInfo;
    const stalled = Array.from({ length: 16 }, () => connect(port, '127.0.0.1').on('error', () => undefined));
    for (const socket of stalled) socket.write(`${link}content-length: 1000\r\n\r\n{`);
    await until(() => begun === 16);
    expect(statuses(await send(head('GET /api/returns', 'connection: close'), 5_000))).toEqual([200]);
    expect(await answered()).toEqual([429]);
    for (const socket of stalled) socket.destroy();
    await until(async () => (await answered())[0] === 200);
  });

  test('an external user who never finishes sending request bodies blocks no other organisation', async () => {
    const guest = `authorization: Bearer ${await issuer.token('rita.representative')}`;
    let begun = 0;
    upstream.on('request', () => (begun += 1));
    const { port } = gateway.getHttpServer().address() as AddressInfo;
    const stalled = Array.from({ length: 16 }, () => connect(port, '127.0.0.1').on('error', () => undefined));
    for (const socket of stalled)
      socket.write(
        `POST /api/returns HTTP/1.1\r\nhost: x\r\n${guest}\r\ncontent-type: application/json\r\ncontent-length: 100000\r\n\r\n{`,
      );
    await until(() => begun === 16);
    const answer = await send(head('GET /api/returns', 'connection: close'), 5_000);
    for (const socket of stalled) socket.destroy();
    expect(statuses(answer)).toEqual([200]);
  });

  test('pipelined requests release their slots when their connection is dropped', async () => {
    const link = 'GET /api/evidence-links/x HTTP/1.1\r\nhost: x\r\n';
    const { port } = gateway.getHttpServer().address() as AddressInfo;
    const socket = connect(port, '127.0.0.1').on('error', () => undefined);
    socket.write(head('GET /api/returns/never') + `${link}\r\n`.repeat(16));
    await until(() => reached.length > 0);
    socket.destroy();
    await until(async () => statuses(await send(`${link}connection: close\r\n\r\n`))[0] === 200);
  });

  test('pipelined downloads release their service connections when the client’s connection is dropped', async () => {
    const { port } = gateway.getHttpServer().address() as AddressInfo;
    const socket = connect(port, '127.0.0.1').on('error', () => undefined);
    socket.write(head('GET /api/returns/endless').repeat(3));
    await new Promise((resolve) => socket.once('data', resolve));
    socket.destroy();
    expect(statuses(await send(head('GET /api/returns', 'connection: close')))).toEqual([200]);
    await until(() => endless.size === 0);
  });

  test('an unread download is ended after a minute, and releases its connection', async () => {
    const accepted = new Promise<Socket>((resolve) => gateway.getHttpServer().once('connection', resolve));
    const socket = connect((gateway.getHttpServer().address() as AddressInfo).port, '127.0.0.1').on('error', () => undefined);
    socket.write(head('GET /api/returns/endless'));
    const ours = await accepted;
    try {
      await until(() => ours.bytesWritten > 0);
      for (const response of endless) response.write(Buffer.alloc(32 * 1_048_576));
      await until(() => ours.writableNeedDrain);
      expect(ours.timeout).toBe(60_000);
      ours.setTimeout(50);
      await until(() => endless.size === 0);
    } finally {
      socket.destroy();
    }
  });

  test('limits the pipelined requests that queue behind a request still awaiting its response', async () => {
    const { port } = gateway.getHttpServer().address() as AddressInfo;
    const socket = connect(port, '127.0.0.1').on('error', () => undefined);
    socket.resume().write(head('GET /api/returns/never') + 'GET /health/live HTTP/1.1\r\nhost: x\r\n\r\n'.repeat(100));
    await until(() => socket.destroyed).finally(() => socket.destroy());
  });

  test('a body on a GET is not forwarded, and the next request on the connection is parsed correctly', async () => {
    const answer = await send(
      head('GET /api/returns', 'content-type: application/json', 'content-length: 5') +
        'hello' +
        head('GET /api/returns/next', 'connection: close'),
    );
    expect(statuses(answer)).toEqual([200, 200]);
    expect(reached.map(({ line, body }) => `${line} ${body}`)).toEqual(['GET /api/returns ', 'GET /api/returns/next ']);
    for (const { headers } of reached) expect(headers['content-length']).toBeUndefined();
  });

  test('data that follows a refused upload is not parsed as a request', async () => {
    const answer = await send(
      head('POST /api/returns', 'content-type: application/json', 'content-length: 2000000') + head('GET /api/returns/hidden'),
    );
    expect(statuses(answer)).toEqual([413]);
    expect(reached).toEqual([]);
  });

  test('the gateway itself rejects a body of undeclared length once it is too large', async () => {
    const post = head('POST /api/returns', 'content-type: application/json', 'transfer-encoding: chunked', 'connection: close');
    const chunked = (bytes: number): string => `${post}${bytes.toString(16)}\r\n${'x'.repeat(bytes)}\r\n0\r\n\r\n`;
    expect(statuses(await send(chunked(1_048_577)))).toEqual([413]);
    expect(statuses(await send(chunked(1_048_576)))).toEqual([200]);
    expect(reached.map(({ body }) => body.length)).toEqual([1_048_576]);
  });

  test('line breaks in a URL or a header cannot inject headers', async () => {
    await send(head('GET /api/returns/a%0d%0ax-inner:1'));
    await send(
      `GET /api/returns HTTP/1.1\r\nhost: x\r\nauthorization: Bearer ${token}\r\nif-match: "3"\nx-user: root\r\nconnection: close\r\n\r\n`,
    );
    expect(reached.filter(({ headers }) => headers['x-inner'] !== undefined || headers['x-user'] !== undefined)).toEqual([]);
  });

  test('oversized or malformed request heads are refused, and the next client is served', async () => {
    expect(statuses(await send(head('GET /api/returns', `x-long: ${'a'.repeat(40_000)}`)))).toEqual([431]);
    expect(statuses(await send(head(`GET /api/returns?q=${'a'.repeat(40_000)}`)))[0]).toBeGreaterThanOrEqual(400);
    expect(statuses(await send('GET /api/returns HTTP/1.1\r\n\r\n'))).toEqual([400]);
    expect(await send('GET / HTTP/9.9\r\n\r\n')).toContain('content-type: application/problem+json');
    expect(statuses(await send('\x16\x03\x01\x02\x00\x01\x00'))).toEqual([400]);
    expect(statuses(await send(head('BREW /api/returns', 'connection: close')))[0]).toBeGreaterThanOrEqual(400);
    expect(statuses(await send(head('CONNECT /api/returns')))).not.toContain(200);
    expect(reached).toEqual([]);
    expect(statuses(await send(head('GET /api/returns', 'connection: close')))).toEqual([200]);
  });

  test('a client that disconnects mid-body leaves no pending request, and no service failure is logged', async () => {
    const warnings: unknown[] = [];
    gateway.useLogger({ log: () => undefined, warn: (entry: unknown) => warnings.push(entry), error: () => undefined });
    const half = (length: string) => send(head('POST /api/returns', 'content-type: application/json', length) + 'half', 200);
    await Promise.all([half('content-length: 1000'), half('content-length: 100000')]);
    expect(reached).toEqual([]);
    expect(statuses(await send(head('GET /api/returns', 'connection: close')))).toEqual([200]);
    expect(warnings).not.toContainEqual(expect.objectContaining({ service: 'intake' }));
  });

  test('a client that disconnects, at once or before its response begins, causes no error log', async () => {
    const errors: unknown[] = [];
    gateway.useLogger({ log: () => undefined, warn: () => undefined, error: (entry: unknown) => errors.push(entry) });
    const { port } = gateway.getHttpServer().address() as AddressInfo;
    const hasty = connect(port, '127.0.0.1', () => hasty.write(head('GET /api/returns'), () => hasty.resetAndDestroy()));
    await new Promise((resolve) => hasty.on('close', resolve));
    await send(head('GET /api/returns', 'connection: close'));

    const asked = new Promise<ServerResponse>((resolve) => upstream.once('request', (_request, response) => resolve(response)));
    const accepted = new Promise<Socket>((resolve) => gateway.getHttpServer().once('connection', resolve));
    const impatient = connect(port, '127.0.0.1');
    impatient.write(head('POST /api/returns/never', 'content-type: application/json', 'content-length: 2') + '{}');
    const [late, ours] = await Promise.all([asked, accepted]);
    await until(() => late.req.complete);
    impatient.destroy();
    await until(() => ours.closed);
    late.flushHeaders();
    await until(() => late.closed);
    await send(head('GET /api/returns', 'connection: close'));
    expect(errors).toEqual([]);
  });

  test('a complete write is forwarded although its client disconnected during the token check', async () => {
    const unseen = await issuer.token('rita.representative');
    const socket = connect((gateway.getHttpServer().address() as AddressInfo).port, '127.0.0.1');
    socket
      .end(head('POST /api/returns/stop', 'content-type: application/json', 'content-length: 2').replace(token, unseen) + '{}')
      .resume();
    await until(() => reached.length > 0);
    expect(reached).toMatchObject([{ body: '{}', headers: { [CLIENT_NETWORK_HEADER]: '127.0.0.0/24' } }]);
  });

  test("a service's internal response headers are not forwarded", async () => {
    const answer = await send(head('GET /api/returns', 'connection: close'));
    expect(answer).toMatch(/etag: "3"/i);
    expect(answer).not.toMatch(/set-cookie|x-inner|server: inner/i);
  });

  test('ignores a token in the query or in a second Authorization header', async () => {
    const answer = await send(`GET /api/returns?access_token=${token} HTTP/1.1\r\nhost: x\r\nconnection: close\r\n\r\n`);
    expect(statuses(answer)).toEqual([401]);
    const twice = await send(
      `GET /api/returns HTTP/1.1\r\nhost: x\r\nauthorization: Basic eA==\r\nauthorization: Bearer ${token}\r\nconnection: close\r\n\r\n`,
    );
    expect(statuses(twice)).toEqual([401]);
  });

  test('many pipelined requests on one connection get their responses in order', async () => {
    const answer = await send(
      Array.from({ length: 20 }, (_, index) => head(`GET /api/returns/${String(index)}`)).join('') +
        head('GET /api/returns', 'connection: close'),
    );
    expect(statuses(answer)).toHaveLength(21);
    await until(() => reached.length === 21);
  });

  test('a shutdown finishes the requests in progress, and does not wait for idle connections', async () => {
    const app = await createService(gatewayOptions(config), NO_POLLING);
    await app.listen(0, '127.0.0.1');
    const server = app.getHttpServer();
    const open = () => connect((server.address() as AddressInfo).port, '127.0.0.1');
    const [unused, reading, writing] = [open(), open(), open()];
    const answers = Promise.all([unused, reading, writing].map((socket) => text(socket)));
    reading.write(head('GET /api/returns/endless'));
    await until(() => reading.bytesRead > 0);
    writing.write(head('POST /api/returns', 'content-type: application/json', 'content-length: 2') + '{');
    await once(server, 'request');
    const closed = app.close();
    await until(() => !server.listening);
    writing.write('}');
    for (const response of endless) response.end('}');
    await until(() => unused.closed && reading.closed && writing.closed, 5_000).finally(() => server.closeAllConnections());
    await closed;
    expect(await answers).toEqual(['', expect.stringContaining('}\r\n0\r\n'), expect.stringMatching(/200 OK[^]*connection: close/)]);
  });

  test('forwards a disconnected client’s queued request only if it is a complete write, and limits the wait in the queue', async () => {
    const narrow = Object.assign(new GatewayConfig(), config, { GATEWAY_UPSTREAM_CONNECTIONS: 1, GATEWAY_UPSTREAM_TIMEOUT_SECONDS: 1 });
    const app = await createService(gatewayOptions(narrow), NO_POLLING);
    await app.listen(0, '127.0.0.1');
    const server = app.getHttpServer();
    const ask = (line: string, more: string[] = [], body = ''): Socket => {
      const socket = connect((server.address() as AddressInfo).port, '127.0.0.1');
      socket.write(head(line, 'connection: close', ...more) + body);
      return socket;
    };
    const json = ['content-type: application/json', 'content-length: 2'];
    const warnings: unknown[] = [];
    app.useLogger({ log: () => undefined, warn: (entry: unknown) => warnings.push(entry), error: () => undefined });
    try {
      ask('GET /api/returns/imports/never').resume();
      const [, held] = (await once(upstream, 'request')) as [unknown, ServerResponse];
      expect(statuses(await text(ask('POST /api/returns/late', json, '{}')))).toEqual([503]);
      for (const begin of [
        () => ask('GET /api/returns/left'),
        () => ask('POST /api/returns/half', json, '{'),
        () => ask('POST /api/returns/stop', json, '{}'),
      ]) {
        const leaving = begin();
        const [{ socket }] = (await once(server, 'request')) as [IncomingMessage];
        leaving.destroy();
        await until(() => socket.closed);
      }
      held.end();
      expect(statuses(await text(ask('GET /api/returns/next')))).toEqual([200]);
      expect(reached.map(({ line, body }) => line + body)).toEqual([
        'GET /api/returns/imports/never',
        'POST /api/returns/stop{}',
        'GET /api/returns/next',
      ]);
      expect(warnings).not.toContainEqual(expect.objectContaining({ service: 'intake' }));
    } finally {
      await app.close();
    }
  });
});
