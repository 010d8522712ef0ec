import { All, Body, Controller, Get, Header, Headers, HttpCode, Module, Param, Post, Query, Req, Res } from '@nestjs/common';
import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import { assertEveryHandlerIsDeclared, Allows, CurrentCaller, IdentityModule, Public } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { FORM_TYPE, postedForm } from '@safeguard/pages';
import { createService, loadConfig, PAGE_STYLE_HEADER, styleSource } from '@safeguard/platform';
import { testIssuer } from '@safeguard/testing';
import type { TestIssuer, TestUser } from '@safeguard/testing';
import { IsString, Length } from 'class-validator';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { createHash } from 'node:crypto';
import { createServer } from 'node:http';
import type { Server } from 'node:http';
import { connect } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';
import { Readable } from 'node:stream';
import request from 'supertest';
import { GatewayConfig } from './gateway.config.js';
import { GatewayModule } from './gateway.module.js';
import { gatewayOptions } from './gateway.service-options.js';
import { CATALOGUES } from './page/catalogues.js';
import { DutyNumbers } from './proxy/duty-numbers.worker.js';
import { sessionStore } from '../test/session-store.js';
import type { SessionStore } from '../test/session-store.js';

class ReturnDto {
  @IsString() @Length(1, 900_000) text!: string;
}

@Controller('api/returns')
class ReturnsController {
  @Get() @Allows('return.read') list(@Query() query: Record<string, string>, @Headers() headers: Record<string, string>): unknown {
    return { query, headers };
  }
  @Get('odd/:id') @Allows('return.read') one(@Param('id') id: string): unknown {
    return { id };
  }
  @Post() @HttpCode(201) @Allows('return.register') create(@Body() dto: ReturnDto, @CurrentCaller() caller: Caller): unknown {
    return { length: dto.text.length, by: caller.organisation };
  }
  @Post('imports') @HttpCode(202) @Allows('return.import') async import(@Body() file: Readable): Promise<unknown> {
    let bytes = 0;
    for await (const chunk of file) bytes += (chunk as Buffer).length;
    return { bytes };
  }
}

@Controller('api/returns')
class ArrivalController {
  @Post(':caseRef/arrival') @HttpCode(200) @Allows('arrival.record') arrive(
    @Param('caseRef') caseRef: string,
    @Query() _query: Record<string, string>,
    @Req() call: FastifyRequest,
  ): unknown {
    return { caseRef, url: call.url };
  }
}

@Controller('api/unsubscribe')
class SignedController {
  @Get(':token') @Public() @Header(PAGE_STYLE_HEADER, styleSource('b{}')) ask(@Param('token') token: string): string {
    return token;
  }
  @Post(':token') @Public() end(@Param('token') token: string): string {
    return token;
  }
}

@Controller('api/info')
class PersonPageController {
  @Post() @Public() answer(
    @Body() { text }: ReturnDto,
    @Req() call: FastifyRequest,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): string {
    reply.code(text === 'valid' ? 200 : 404).type('text/html');
    return `<p>${String(call.headers['x-client-network'])}</p>`;
  }
}

@Controller('api')
class GateController {
  @Get('duty-numbers') @Public() numbers(): unknown {
    return { north: '+1 555 0100', south: '+1 555 0101' };
  }
  @Get('info') @Public() home(): string {
    return 'home';
  }
  @All(['interview-links/:token', 'consent-form-links/:token']) @Public() @Header('content-type', 'text/html') form(): string {
    return '<p>Question</p>'.repeat(200);
  }
  @Post('gate/:token') @HttpCode(200) @Public() async answer(@Body() body: unknown): Promise<string> {
    return String((await postedForm(body)).get('action'));
  }
}

describe('the gateway', () => {
  let issuer: TestIssuer;
  let sessions: SessionStore;
  let intake: NestFastifyApplication;
  let partner: NestFastifyApplication;
  /** Simulates a service that never responds, and one that dies in the middle of its response. */
  let slow: Server;
  const held = new Set<Socket>();
  let gateway: NestFastifyApplication;
  let env: NodeJS.ProcessEnv;
  let officer: string;

  const service = async (name: string, ...controllers: (new () => object)[]): Promise<NestFastifyApplication> => {
    @Module({ imports: [IdentityModule.forRoot(issuer.issuers)], controllers })
    class UpstreamModule {}
    const streamedRoutes = [
      { url: '/api/returns/imports', contentTypes: ['text/csv'], limitBytes: 64 * 1_048_576 },
      { url: '/api/gate/:token', contentTypes: [FORM_TYPE], limitBytes: 65_536 },
    ];
    const app = await createService({ name, module: UpstreamModule, streamedRoutes });
    await app.listen(0, '127.0.0.1');
    return app;
  };
  const addressOf = (server: { address(): AddressInfo | string | null }): string =>
    `http://127.0.0.1:${String((server.address() as AddressInfo).port)}`;
  const startGateway = async (changes: NodeJS.ProcessEnv = {}): Promise<NestFastifyApplication> => {
    const app = await createService(gatewayOptions(loadConfig(GatewayConfig, { ...env, ...changes })));
    await app.listen(0, '127.0.0.1');
    return app;
  };
  const http = (app = gateway) => request(app.getHttpServer());
  const bearer = (token: string) => ({ authorization: `Bearer ${token}` });

  beforeAll(async () => {
    issuer = await testIssuer();
    sessions = await sessionStore();
    officer = await issuer.token('olga.officer');
    intake = await service('intake', ReturnsController, PersonPageController, GateController);
    partner = await service('partner', ArrivalController);
    slow = createServer((incoming, response) => {
      if (incoming.url === '/api/rulebook') response.writeHead(200, { 'content-length': '100' }).write('half');
      if (incoming.url === '/api/rulebook') setTimeout(() => response.destroy(), 50);
      if (incoming.url === '/api/indicator-imports') setTimeout(() => response.writeHead(201).end(), 1_500);
    });
    slow.on('connection', (socket) => held.add(socket));
    await new Promise<void>((resolve) => slow.listen(0, '127.0.0.1', resolve));
    env = {
      INTAKE_URL: addressOf(intake.getHttpServer()),
      REINTEGRATION_PARTNER_URL: addressOf(partner.getHttpServer()),
      COUNTRY_RISK_URL: addressOf(slow),
      NOTIFICATION_URL: 'http://127.0.0.1:1',
      ...sessions.environment,
      AMQP_URL: 'amqp://127.0.0.1:1',
      OIDC_ISSUERS: JSON.stringify(issuer.issuers),
      GATEWAY_UPSTREAM_TIMEOUT_SECONDS: '1',
    };
    gateway = await startGateway();
  });
  afterAll(async () => {
    await Promise.all([gateway, intake, partner].map((app) => app.close()));
    for (const socket of held) socket.destroy();
    slow.close();
    await issuer.close();
    await sessions.remove();
  });

  test('every handler declares its access rule', async () => {
    await assertEveryHandlerIsDeclared(GatewayModule.forRoot(loadConfig(GatewayConfig, env)));
  });

  test('forwards a request to the service that owns its path, and returns the response', async () => {
    const response = await http().post('/api/returns').set(bearer(officer)).send({ text: 'a' });
    expect({ status: response.status, body: response.body }).toEqual({ status: 201, body: { length: 1, by: 'authority-north' } });
    const coordinator = await issuer.token('carla.coordinator');
    const arrival = await http().post('/api/returns/abc/arrival?x=1').set(bearer(coordinator));
    expect(arrival.body).toEqual({ caseRef: 'abc', url: '/api/returns/abc/arrival?x=1' });
  });

  test('compresses a long response for clients that accept gzip, without changing its content', async () => {
    const ask = (length: number, encoding: string) =>
      http()
        .get(`/api/returns?text=${'ä'.repeat(length)}`)
        .set({ ...bearer(officer), 'accept-encoding': encoding });
    const [zipped, plain, refused, short] = await Promise.all([
      ask(1_100, 'gzip, br'),
      ask(1_100, 'identity'),
      ask(1_100, 'gzip ;q=0 , br'),
      ask(1, 'gzip, br'),
    ]);
    const answers = [zipped, plain, refused, short];
    expect(answers.map(({ headers }) => headers['content-encoding'])).toEqual(['gzip', undefined, undefined, undefined]);
    expect(zipped.headers['vary']).toBe('accept-encoding');
    expect(zipped.body.query).toEqual({ text: 'ä'.repeat(1_100) });
    expect([plain.body.query, refused.body.query]).toEqual([zipped.body.query, zipped.body.query]);
  });

  test.each([
    ['get', '/api/interview-links/abc', 'gzip'],
    ['post', '/api/interview-links/abc', undefined],
    ['get', '/api/consent-form-links/abc', undefined],
  ] as const)('compresses a page only for a GET request to a route that allows it: %s %s', async (method, path, encoding) => {
    const { headers, text } = await http()[method](path).set('accept-encoding', 'gzip');
    expect([headers['content-encoding'], text]).toEqual([encoding, '<p>Question</p>'.repeat(200)]);
  });

  test('a service receives only the headers that are meant for it', async () => {
    const response = await http()
      .get('/api/returns?state=a&state=b')
      .set({
        ...bearer(officer),
        'x-forwarded-for': '1.2.3.4',
        'x-user': 'root',
        'x-client-network': '203.0.113.0/24',
        'x-caller-roles': 'operator',
        connection: 'close, authorization',
        cookie: 'session=1',
        'if-match': '"3"',
        traceparent: '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',
      });
    const { query, headers } = response.body as { query: unknown; headers: Record<string, string> };
    expect(query).toEqual({ state: ['a', 'b'] });
    expect(Object.keys(headers).sort()).toEqual(
      ['accept-encoding', 'authorization', 'connection', 'host', 'if-match', 'traceparent', 'x-client-network'].filter(
        (name) => headers[name] !== undefined,
      ),
    );
    expect(headers['x-client-network']).toBe('127.0.0.0/24');
    expect(headers['traceparent']).toContain('4bf92f3577b34da6a3ce929d0e0e4736');
    expect(response.headers['x-request-id']).toBe('4bf92f3577b34da6a3ce929d0e0e4736');
  });

  test.each([
    ['expired', { expiresIn: -60 }],
    ['not valid yet', { notBeforeIn: 60 }],
    ['of algorithm none', { signature: 'none' }],
    ['signed with the public key as a secret', { signature: 'hmac-of-public-key' }],
    ['signed by somebody else', { signature: 'foreign-key' }],
    ['of an unknown key', { kid: 'test-2' }],
    ['for another audience', { claims: { aud: 'other' } }],
    ['of another issuer', { claims: { iss: 'http://127.0.0.1:1' } }],
  ] as const)('rejects a token %s', async (_, forgery) => {
    // No service listens behind this path, so the rejection must come from the gateway.
    const response = await http()
      .get('/api/alerts')
      .set(bearer(await issuer.forgedToken('olga.officer', forgery)));
    expect({ status: response.status, type: response.body.type }).toEqual({ status: 401, type: '/problems/invalid-token' });
    expect(response.headers['www-authenticate']).toContain('Bearer');
  });

  test('only the documentation and health checks are available without a token', async () => {
    for (const path of ['/api/returns', '/api/partners', '/api/alerts', '/api/alerts/stream', '/api/health', '/api/dead-letters/intake']) {
      expect({ path, status: (await http().get(path)).status }).toEqual({ path, status: 401 });
    }
    for (const path of ['/health/live', '/health/ready', '/api/docs'])
      expect({ path, status: (await http().get(path)).status }).toEqual({ path, status: 200 });
  });

  test.each([
    '/',
    '/api',
    '/api/nothing',
    '/api/returnsx',
    '/metrics/../api/nothing',
    '/api/returns/../../metrics',
    '/api/returns/%2e%2e/%2e%2e/metrics',
    '/api/returns/..%2f..%2fmetrics',
    '/api/returns//imports',
    '/api/returns/a%00b',
    '/api/returns/a\\..\\b',
    '/api/dead-letters',
    '/api/dead-letters/gateway',
  ])('%s is not exposed', async (path) => {
    const { port } = gateway.getHttpServer().address() as AddressInfo;
    const status = await rawGet(port, path, officer);
    expect([400, 404]).toContain(status);
  });

  test('signed links reach their service without sign-in, and their page may post only to this origin', async () => {
    const pages = await service('notification', SignedController);
    const app = await startGateway({ NOTIFICATION_URL: addressOf(pages.getHttpServer()) });
    const page = await http(app).get('/api/unsubscribe/abc').expect(200);
    expect(page.text).toBe('abc');
    expect(page.headers['content-security-policy']).toContain("form-action 'self'");
    expect(page.headers['content-security-policy']).toContain("default-src 'none'");
    // The page declares its stylesheet, and no other style is applied.
    expect(page.headers['content-security-policy']).toContain(`style-src '${styleSource('b{}')}'`);
    await http(app).post('/api/unsubscribe/abc').expect(201);
    // Messengers and mail hosts add tracking parameters to links.
    await http(app).get('/api/unsubscribe/abc?fbclid=1&utm_source=mail').expect(200);
    await http(app).get('/api/webhooks').expect(401);
    await app.close();
    await pages.close();
  });

  test('metrics are not served through a proxy', async () => {
    await http().get('/metrics').expect(200);
    for (const path of ['/metrics', '/%6Detrics']) {
      const response = await http().get(path).set('x-forwarded-for', '203.0.113.9');
      expect({ status: response.status, type: response.body.type }).toEqual({ status: 404, type: '/problems/not-found' });
    }
  });

  test('rejects an invalid body with the same response as the service', async () => {
    const send = (body: string | Buffer, type = 'application/json') =>
      http()
        .post('/api/returns')
        .set({ ...bearer(officer), 'content-type': type })
        .serialize((data: unknown) => data as string)
        .send(body);
    const statuses = await Promise.all([
      send('{"text":'),
      send(Buffer.from([0x7b, 0x22, 0xff, 0x22, 0x3a, 0x31, 0x7d])),
      send('{"text":1}'),
      send('text', 'text/plain'),
      send('{"text":"a"}', 'text/csv'),
    ]);
    expect(statuses.map((response) => `${String(response.status)} ${String(response.body.type)}`)).toEqual([
      '400 /problems/unreadable-body',
      '400 /problems/unreadable-body',
      '422 /problems/invalid-fields',
      '415 /problems/unsupported-media-type',
      '415 /problems/unsupported-media-type',
    ]);
  });

  test('the gateway rejects a body of ten megabytes, whether or not its length is declared', async () => {
    const body = Buffer.alloc(10 * 1_048_576, 97);
    const declared = await http()
      .post('/api/returns')
      .set({ ...bearer(officer), 'content-type': 'application/json' })
      .serialize((data: unknown) => data as string)
      .send(body);
    expect(declared.body).toMatchObject({ status: 413, limitBytes: 1_048_576, detail: expect.stringContaining('limit of 1 MB') });
    const chunked = await fetch(`${addressOf(gateway.getHttpServer())}/api/returns`, {
      method: 'POST',
      headers: { ...bearer(officer), 'content-type': 'application/json' },
      body: Readable.toWeb(Readable.from([body])) as ReadableStream,
      duplex: 'half',
    });
    expect(chunked.status).toBe(413);
  });

  test('streams a file of ten megabytes to the import endpoint', async () => {
    const response = await fetch(`${addressOf(gateway.getHttpServer())}/api/returns/imports`, {
      method: 'POST',
      headers: { ...bearer(officer), 'content-type': 'text/csv' },
      body: Readable.toWeb(Readable.from(Array.from({ length: 160 }, () => Buffer.alloc(65_536, 97)))) as ReadableStream,
      duplex: 'half',
    });
    expect({ status: response.status, body: await response.json() }).toEqual({ status: 202, body: { bytes: 160 * 65_536 } });
  });

  test('an unreachable service gives a 503 that names it, and a slow one gives a 504', async () => {
    const away = await http().get('/api/subscriptions').set(bearer(officer));
    expect({ status: away.status, body: away.body }).toMatchObject({
      status: 503,
      body: { type: '/problems/service-unavailable', service: 'notification' },
    });
    expect(away.headers['retry-after']).toBe('1');
    const late = await http().get('/api/countries').set(bearer(officer));
    expect({ status: late.status, body: late.body }).toMatchObject({
      status: 504,
      body: { type: '/problems/service-unavailable', service: 'country-risk' },
    });
  });

  test("during an outage, a letter's link shows a message in the visitor's language with a link to retry", async () => {
    const visit = (accept: string) => http().post('/api/unsubscribe/abc').set({ accept, 'accept-language': 'ka, ar-EG;q=0.8' });
    const page = await visit('text/html,*/*');
    expect({ status: page.status, type: page.type }).toEqual({ status: 503, type: 'text/html' });
    expect(page.text).toContain('<html lang="ar" dir="rtl">');
    expect(page.text).toContain('<a href="">');
    expect((await visit('application/json')).body).toMatchObject({ type: '/problems/service-unavailable' });
  });

  test("a link that a mail program has changed shows an explanation in the visitor's language", async () => {
    const visit = (accept: string) => http().get('/api/evidence-links/abc%3E').set({ accept, 'accept-language': 'uk' });
    const page = await visit('text/html,*/*');
    expect({ status: page.status, type: page.type }).toEqual({ status: 404, type: 'text/html' });
    expect(page.text).toContain(CATALOGUES.uk.failures['wrong-address']);
    expect((await visit('application/json')).body).toMatchObject({ type: '/problems/not-found' });
  });

  test("an oversized upload through a letter's link shows an explanation in the visitor's language", async () => {
    const send = (accept: string) =>
      fetch(`${addressOf(gateway.getHttpServer())}/api/evidence-links/abc`, {
        method: 'POST',
        headers: { accept, 'accept-language': 'uk', 'content-type': 'multipart/form-data; boundary=x' },
        body: new Uint8Array(65 * 1_048_576),
      });
    const page = await send('text/html,*/*');
    expect({ status: page.status, text: await page.text() }).toEqual({
      status: 413,
      text: expect.stringMatching(new RegExp(`${CATALOGUES.uk.tooLarge}.*32 МБ`, 's')),
    });
    expect(await (await send('application/json')).json()).toMatchObject({ type: '/problems/too-large' });
  });

  test('file imports get a longer response timeout', async () => {
    await http().post('/api/indicator-imports').set(bearer(officer)).set('content-type', 'text/csv').send('a,b').expect(201);
  });

  test('a truncated response is not passed on as complete', async () => {
    await expect(http().get('/api/rulebook').set(bearer(officer))).rejects.toThrow();
    await http().get('/health/live').expect(200);
  });

  test('every response has the security headers, and the documentation page may run only its own script', async () => {
    for (const path of ['/api/returns', '/api/nothing', '/health/live', '/api/docs']) {
      const { headers } = await http().get(path).set(bearer(officer));
      expect(headers).toMatchObject({
        'x-content-type-options': 'nosniff',
        'x-frame-options': 'DENY',
        'referrer-policy': 'no-referrer',
        'cross-origin-resource-policy': 'same-origin',
      });
      expect(headers['strict-transport-security']).toContain('max-age=');
      expect(headers['content-security-policy']).toContain("default-src 'none'");
      expect(headers['x-powered-by']).toBeUndefined();
    }
    const page = await http()
      .get('/api/docs')
      .expect('content-type', /text\/html/);
    const addresses = [...page.text.matchAll(/(?:src|href)="([^"]+)"/g)].map((match) => match[1] ?? '');
    expect(addresses.length).toBeGreaterThan(2);
    for (const address of addresses) await http().get(address).expect(200);
    expect(page.text).not.toMatch(/<script>|onload=/);
    await http().get('/api/docs/assets/package.json').expect(404);
  });

  test('serves the API reference of all services, also while some are down', async () => {
    const { body } = await http().get('/api/openapi.json').expect(200);
    expect(Object.keys(body.paths)).toEqual(
      expect.arrayContaining(['/api/returns', '/api/returns/{caseRef}/arrival', '/api/alerts/stream']),
    );
    expect(body.paths['/api/returns'].post).toMatchObject({ tags: ['Register returns'], security: [{ bearer: [] }] });
    expect(body.paths['/api/alerts'].get.summary).toEqual(expect.any(String));
  });

  test('operators see which service is ready', async () => {
    const response = await http()
      .get('/api/health')
      .set(bearer(await issuer.token('otto.operator')))
      .expect(200);
    expect(response.body).toMatchObject({
      intake: { status: 'ready' },
      'reintegration-partner': { status: 'ready' },
      notification: { status: 'unreachable' },
    });
    await http().get('/api/health').set(bearer(officer)).expect(403);
  });

  test('a request with a bearer token needs no database, and succeeds while the gateway’s database is down', async () => {
    await sessions.database.whileUnavailable(async () => {
      expect((await http().get('/api/returns').set(bearer(officer))).status).toBe(200);
      const cookie = `safeguard-session=${'a'.repeat(43)}`;
      const session = await http().get('/api/returns').set('cookie', cookie);
      expect(session.status).toBeGreaterThanOrEqual(500);
    });
  });

  test('rate-limits a caller who sends too many requests, without affecting others', async () => {
    const limited = await startGateway({
      GATEWAY_RATE_PER_MINUTE: '5',
      GATEWAY_MACHINE_RATE_PER_MINUTE: '8',
      GATEWAY_REFUSALS_PER_MINUTE: '3',
    });
    const statuses = async (count: number, token: string): Promise<number[]> => {
      const seen: number[] = [];
      for (let i = 0; i < count; i++) seen.push((await http(limited).get('/api/returns').set(bearer(token))).status);
      return seen;
    };
    expect(await statuses(7, officer)).toEqual([200, 200, 200, 200, 200, 429, 429]);
    const refused = await http(limited).get('/api/returns').set(bearer(officer));
    expect(refused.body.type).toBe('/problems/too-many-requests');
    expect(Number(refused.headers['retry-after'])).toBeGreaterThan(0);
    expect(await statuses(2, await issuer.token('omar.officer'))).toEqual([200, 200]);
    const system: TestUser = { sub: 'case-system', organisation: 'authority-north', roles: ['officer'] };
    const machine = await issuer.forgedToken(system, { claims: { machine: true } });
    expect(await statuses(9, machine)).toEqual([...Array<number>(8).fill(200), 429]);
    expect(await statuses(5, 'forged')).toEqual([401, 401, 401, 429, 429]);
    expect(await statuses(1, await issuer.token('sara.senior'))).toEqual([200]);
    await limited.close();
  });

  test('the person’s page accepts valid codes from a rate-limited address, delays unknown codes and hides the address', async () => {
    const app = await startGateway({ GATEWAY_OPEN_RATE_PER_MINUTE: '1' });
    const send = async (text: string) => {
      const sentAt = performance.now();
      const answer = await http(app).post('/api/info').send({ text });
      return { answer: `${String(answer.status)} ${answer.text}`, waitedMs: performance.now() - sentAt };
    };
    const [unknown, valid] = await Promise.all([Promise.all(Array.from({ length: 20 }, () => send('unknown'))), send('valid')]);
    await app.close();
    expect(valid.answer).toBe('200 <p>undefined</p>');
    expect(new Set(unknown.map(({ answer }) => answer))).toEqual(new Set(['404 <p>undefined</p>']));
    // Only a lower bound holds on a busy machine, where the order of the answers is arbitrary.
    expect(Math.min(...unknown.map(({ waitedMs }) => waitedMs))).toBeGreaterThan(900);
  });

  test('serves many gate checks at once to a rate-limited address, and accepts an overlong stop request', async () => {
    const app = await startGateway({ GATEWAY_OPEN_RATE_PER_MINUTE: '1', GATEWAY_UPSTREAM_TIMEOUT_SECONDS: '30' });
    const tap = async (sheet: number, form: string) => (await http(app).post(`/api/gate/north.${sheet}`).type('form').send(form)).text;
    await http(app).post('/api/info/complaint').type('form').send('');
    await http(app).post('/api/info/complaint').type('form').send('').expect(429);
    const answers = await Promise.all(Array.from({ length: 24 }, (_, sheet) => tap(sheet % 8, 'action=check')));
    expect([new Set(answers), await tap(0, `reasons=${'x'.repeat(2_000_000)}&action=stop`)]).toEqual([new Set(['check']), 'stop']);
    await app.close();
  });

  test('while intake is down, the gate and the person’s page give the duty number without naming the product', async () => {
    const stopped = await service('intake', GateController);
    const app = await startGateway({ INTAKE_URL: addressOf(stopped.getHttpServer()) });
    await app.get(DutyNumbers).runDue();
    await stopped.close();
    const gate = await http(app).post('/api/gate/south.x').type('form').send('action=check');
    const card = await http(app).post('/api/info').type('form').send('code=1&authority=north&step=send-urgent');
    const home = await http(app).get('/api/info');
    await app.close();
    expect([gate, card, home].map(({ status, text }) => [status, text.match(/(?<=tel:)[+\d]+|safeguard/gi)])).toEqual([
      [503, ['+15550101']],
      [503, ['+15550100']],
      [503, ['+15550100', '+15550101']],
    ]);
    expect([gate.text, card.text]).toEqual([expect.stringContaining('Do not proceed.'), expect.stringContaining('We cannot tell whether')]);
  });

  test('accepts a slightly mistyped public URL, and shows a neutral explanation page for any other wrong URL', async () => {
    for (const typed of ['/api/info/', '/api/Info', '/api/info.', '/API/INFO?utm_source=mail']) await http().get(typed).expect(200, 'home');
    for (const typed of ['/api/inf', '/API/INF', '/api/info/x', '/apiinfo', '/api']) {
      const { status, text } = await http().get(typed).accept('text/html');
      expect([typed, status, text.includes('incomplete or not valid'), /safeguard/i.test(text)]).toEqual([typed, 404, true, false]);
    }
  });

  test("requests triggered by another site in one user's browser do not lock out others at that address", async () => {
    const app = await startGateway({ GATEWAY_REFUSALS_PER_MINUTE: '2', GATEWAY_OPEN_RATE_PER_MINUTE: '2' });
    const from = (site: string, mode: string, dest: string) => ({ 'sec-fetch-site': site, 'sec-fetch-mode': mode, 'sec-fetch-dest': dest });
    const [picture, frame, link] = [
      from('cross-site', 'no-cors', 'image'),
      from('same-site', 'navigate', 'iframe'),
      from('cross-site', 'navigate', 'document'),
    ];
    for (const headers of [picture, picture, frame, frame])
      for (const path of ['/api/returns', '/auth/me', '/api/answers/x']) await http(app).get(path).set(headers);
    for (const headers of [link, link]) await http(app).get('/api/returns').set(headers);
    const answers = [
      await http(app).get('/api/returns').set(bearer(officer)),
      await http(app)
        .get('/auth/issuers')
        .set(from('same-origin', 'cors', 'empty')),
      await http(app).get('/auth/issuers').set(link),
    ];
    await app.close();
    expect(answers.map(({ status }) => status)).toEqual([200, 200, 200]);
  });

  test('uses the connection’s address as the client address, unless a trusted proxy forwards another address', async () => {
    const statuses = async (app: NestFastifyApplication): Promise<number[]> => {
      const seen: number[] = [];
      for (let i = 0; i < 4; i++) {
        seen.push(
          (
            await http(app)
              .get('/api/returns')
              .set({ ...bearer('forged'), 'x-forwarded-for': `203.0.113.${String(i)}` })
          ).status,
        );
      }
      return seen;
    };
    const direct = await startGateway({ GATEWAY_REFUSALS_PER_MINUTE: '2' });
    expect(await statuses(direct)).toEqual([401, 401, 429, 429]);
    await direct.close();
    const behindProxy = await startGateway({ GATEWAY_REFUSALS_PER_MINUTE: '2', GATEWAY_TRUSTED_PROXIES: '127.0.0.1,::1' });
    expect(await statuses(behindProxy)).toEqual([401, 401, 401, 401]);
    for (const [hops, network] of [
      ['203.0.113.9:4001', '203.0.113.0/24'],
      ['192.0.2.1, [2001:db8::7]:4002, 127.0.0.1:80', '2001:db8:0::/48'],
    ] as const) {
      const { body } = await http(behindProxy).get('/api/returns').set(bearer(officer)).set('x-forwarded-for', hops);
      expect(body.headers['x-client-network']).toBe(network);
    }
    await behindProxy.close();
  });

  test('addresses in one IPv6 /64 share a rate limit', async () => {
    const app = await startGateway({
      GATEWAY_REFUSALS_PER_MINUTE: '2',
      GATEWAY_OPEN_RATE_PER_MINUTE: '2',
      GATEWAY_TRUSTED_PROXIES: '127.0.0.1,::1',
    });
    const statuses = async (path: string): Promise<number[]> => {
      const seen: number[] = [];
      for (const address of ['2001:db8::1', '2001:db8::2', '2001:db8::3', '2001:db8:0:1::1'])
        seen.push(
          (
            await http(app)
              .get(path)
              .set({ ...bearer('forged'), 'x-forwarded-for': address })
          ).status,
        );
      return seen;
    };
    const seen = [await statuses('/api/returns'), await statuses('/auth/issuers')];
    await app.close();
    expect(seen).toEqual([
      [401, 401, 429, 401],
      [200, 200, 429, 200],
    ]);
  });

  test('a certificate-bound token is accepted only with its certificate, forwarded by a trusted proxy', async () => {
    const certificate = Buffer.from('a certificate, as far as digests go');
    const thumbprint = createHash('sha256').update(certificate).digest('base64url');
    const tokenFor = async (cnf: object) => bearer(await issuer.forgedToken('olga.officer', { claims: { cnf } }));
    const bound = await tokenFor({ 'x5t#S256': thumbprint });
    const shown = { 'x-forwarded-for': '203.0.113.1', 'client-cert': `:${certificate.toString('base64')}:` };
    const behindProxy = await startGateway({ GATEWAY_TRUSTED_PROXIES: '127.0.0.1,::1' });
    const ask = async (headers: Record<string, string>, app = behindProxy, path = '/api/returns') =>
      (await http(app).get(path).set(headers)).status;
    expect(await ask({ ...bound, ...shown })).toBe(200);
    expect(await ask(bound)).toBe(401);
    expect(await ask({ ...bound, ...shown, 'client-cert': ':AAAA:' })).toBe(401);
    expect(await ask({ ...bound, ...shown }, gateway)).toBe(401);
    expect(await ask(bound, behindProxy, '/api/alerts/stream')).toBe(401);
    expect(await ask({ ...(await tokenFor({ jkt: thumbprint })), ...shown })).toBe(401);
    await behindProxy.close();
  });

  test('forwards empty bodies, HEAD, and DELETE without content unchanged', async () => {
    expect((await http().head('/api/returns').set(bearer(officer))).status).toBe(200);
    expect((await http().delete('/api/returns/imports').set(bearer(officer))).status).toBe(405);
    expect((await http().post('/api/returns').set(bearer(officer))).body.type).toBe('/problems/invalid-fields');
  });

  test('an unsupported method gets 405 with the allowed methods, from the service or the gateway itself', async () => {
    const answers = [
      [await http().options('/api/returns').set(bearer(officer)), 'GET, HEAD, POST'],
      [await http().get('/api/returns/abc/arrival').set(bearer(officer)), 'POST'],
      [await http().post('/api/openapi.json'), 'GET, HEAD'],
    ] as const;
    for (const [response, allow] of answers) {
      expect({ status: response.status, allow: response.headers['allow'], type: response.body.type }).toEqual({
        status: 405,
        allow,
        type: '/problems/method-not-allowed',
      });
      expect(response.headers['x-content-type-options']).toBe('nosniff');
    }
    expect((await http().patch('/api/returns')).status).toBe(401);
  });
});

/** Sends a path exactly as written, which HTTP clients would normalise. */
function rawGet(port: number, path: string, token: string): Promise<number> {
  return new Promise((resolve) => {
    const socket = connect(port, '127.0.0.1', () => {
      socket.write(`GET ${path} HTTP/1.1\r\nhost: x\r\nauthorization: Bearer ${token}\r\nconnection: close\r\n\r\n`);
    });
    socket.once('data', (data) => {
      resolve(Number(data.toString().slice(9, 12)));
      socket.destroy();
    });
  });
}
