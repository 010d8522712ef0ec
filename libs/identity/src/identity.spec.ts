import { Controller, Get, Module, Post } from '@nestjs/common';
import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import { createService } from '@safeguard/platform';
import { testIssuer, until } from '@safeguard/testing';
import type { Forgery, TestIssuer, TestUser } from '@safeguard/testing';
import request from 'supertest';
import {
  Allows,
  assertEveryHandlerIsDeclared,
  CurrentCaller,
  DEMO_USERS,
  IdentityModule,
  oidcIssuers,
  Public,
  speaksFor,
} from './index.js';
import type { Caller } from './index.js';
import { callerFromClaims } from './caller-from-claims.js';

@Controller('api')
class ActsController {
  @Get('open') @Public() open(): string {
    return 'open';
  }
  @Get('mine') @Allows('return.read') mine(@CurrentCaller() caller: Caller): Caller {
    return caller;
  }
  @Post('decision') @Allows('return.decide') decide(@CurrentCaller() caller: Caller): string {
    return caller.name;
  }
  @Post('withdrawal') @Allows('return.withdraw') withdraw(): string {
    return 'withdrawn';
  }
  @Get('letters') @Allows('dead-letters.read') letters(): string {
    return 'letters';
  }
}
@Controller('api')
class ForgottenController {
  @Get('forgotten') forgotten(): string {
    return 'forgotten';
  }
}

describe('authentication and authorisation', () => {
  let issuer: TestIssuer;
  let app: NestFastifyApplication;
  const start = async (own: TestIssuer, settings: object = {}): Promise<NestFastifyApplication> => {
    const issuers = oidcIssuers(JSON.stringify(own.issuers.map((each) => ({ ...each, ...settings }))));
    @Module({ imports: [IdentityModule.forRoot(issuers)], controllers: [ActsController, ForgottenController] })
    class ActsModule {}
    return createService({ name: 'acts', module: ActsModule });
  };
  const get = (path: string, token?: string, server = app) =>
    request(server.getHttpServer())
      .get(path)
      .set(token === undefined ? {} : { authorization: `Bearer ${token}` });

  beforeAll(async () => {
    issuer = await testIssuer();
    app = await start(issuer);
  });
  afterAll(async () => {
    await app.close();
    await issuer.close();
  });

  test('a valid token yields the caller, organisation and roles', async () => {
    const response = await get('/api/mine', await issuer.token('olga.officer')).expect(200);
    const url = issuer.issuers[0]?.issuer ?? '';
    expect(response.body).toEqual({
      issuer: url,
      userId: `${url}|olga.officer`,
      organisation: 'authority-north',
      roles: ['officer'],
      name: 'Olga Officer',
      machine: false,
      issuedAt: expect.any(Number),
      authenticatedAt: expect.any(Number),
    });
  });

  test('a request without a token gets 401 with a Bearer challenge, unless the route is public', async () => {
    const response = await get('/api/mine');
    expect({ status: response.status, type: response.body.type }).toEqual({ status: 401, type: '/problems/token-required' });
    expect(response.headers['www-authenticate']).toBe('Bearer realm="safeguard"');
    await get('/api/open').expect(200);
  });

  const FORGERIES: readonly (readonly [string, Forgery])[] = [
    ['expired', { expiresIn: -60 }],
    ['not valid yet', { notBeforeIn: 60 }],
    ['without an end', { without: ['exp'] }],
    ['without a subject', { without: ['sub'] }],
    ['of algorithm none', { signature: 'none' }],
    ['signed with the public key as a secret', { signature: 'hmac-of-public-key' }],
    ['signed by somebody else under our key id', { signature: 'foreign-key' }],
    ['of an unknown key', { kid: 'test-2' }],
    ['for another audience', { claims: { aud: 'somebody-else' } }],
    ['without an audience', { without: ['aud'] }],
    ['of an unknown issuer', { claims: { iss: 'http://127.0.0.1:1' } }],
    ['of an issuer that only looks alike', { claims: { iss: 'http://127.0.0.1:1/' } }],
    ['with a role that does not exist', { claims: { roles: ['officer', 'king'] } }],
    ['with roles as text', { claims: { roles: 'officer' } }],
    ['without roles', { claims: { roles: [] } }],
    ['without organisation', { without: ['organisation'] }],
    ['with a malformed organisation', { claims: { organisation: "north'; --" } }],
    ['of the organisation of our own workers', { claims: { organisation: 'system' } }],
    ['with the role of our own workers', { claims: { roles: ['system'] } }],
    ['with a subject that holds our separator', { claims: { sub: 'a|b' } }],
    ['with an overlong subject', { claims: { sub: 'x'.repeat(201) } }],
    ['with a name that is no text', { claims: { name: { a: 1 } } }],
  ];
  test.each(FORGERIES)('a token %s is refused with 401 invalid-token', async (_, forgery) => {
    const response = await get('/api/mine', await issuer.forgedToken('olga.officer', forgery));
    expect({ status: response.status, type: response.body.type }).toEqual({ status: 401, type: '/problems/invalid-token' });
    expect(response.headers['www-authenticate']).toContain('invalid_token');
  });

  test('an RS256 token is accepted, but not one that uses the public key as an HS256 secret', async () => {
    const rsa = await testIssuer('RS256');
    const server = await start(rsa);
    expect((await get('/api/mine', await rsa.token('olga.officer'), server)).status).toBe(200);
    for (const signature of ['hmac-of-public-key', 'foreign-key', 'none'] as const)
      expect((await get('/api/mine', await rsa.forgedToken('olga.officer', { signature }), server)).status).toBe(401);
    await server.close();
    await rsa.close();
  });

  test.each(['x', 'a.b.c', '', 'x'.repeat(9000), '..', 'e30.e30.e30'])('a malformed token is refused, %#', async (nonsense) => {
    expect((await get('/api/mine', nonsense)).status).toBe(401);
  });

  test('a modified token is refused although the original was just accepted', async () => {
    const token = await issuer.token('olga.officer');
    await get('/api/mine', token).expect(200);
    const [head, claims, signature] = token.split('.') as [string, string, string];
    const senior = Buffer.from(Buffer.from(claims, 'base64url').toString().replace('"officer"', '"operator"')).toString('base64url');
    expect((await get('/api/letters', `${head}.${senior}.${signature}`)).status).toBe(401);
  });

  test('a role without the permission gets 403, and so does any call to an undeclared handler', async () => {
    const response = await get('/api/letters', await issuer.token('olga.officer'));
    expect({ status: response.status, body: response.body }).toMatchObject({
      status: 403,
      body: { type: '/problems/forbidden', act: 'dead-letters.read' },
    });
    await get('/api/letters', await issuer.token('otto.operator')).expect(200);
    for (const name of Object.keys(DEMO_USERS) as (keyof typeof DEMO_USERS)[]) {
      expect((await get('/api/forgotten', await issuer.token(name))).status).toBe(403);
    }
  });

  test('an account with conflicting roles is refused, so operators and overseers cannot also decide', async () => {
    const both = (roles: readonly string[]): TestUser => ({ sub: 'both', organisation: 'operations', roles });
    for (const roles of [
      ['operator', 'officer'],
      ['monitor', 'senior-officer'],
      ['officer', 'senior-officer', 'guardian'],
    ]) {
      const refused = await get('/api/mine', await issuer.token(both(roles)));
      expect({ status: refused.status, type: refused.body.type }).toEqual({ status: 403, type: '/problems/incompatible-roles' });
    }
    await get('/api/mine', await issuer.token('sonja.senior')).expect(200);
  });

  test.each([
    ['a service account without the profile scope', { typ: 'Bearer', client_id: 'cases' }, true],
    ['a person', { typ: 'Bearer', auth_time: 1 }, false],
    ['a person whose client maps client_id', { typ: 'Bearer', client_id: 'cases', auth_time: 1 }, false],
    ['a person at another issuer', { client_id: 'cases' }, false],
  ])('recognises Keycloak’s machines by client_id: %s', (_, claims, machine) => {
    const all = { sub: 'f3a1', azp: 'cases', organisation: 'authority-north', roles: ['officer'], ...claims };
    const [trusted] = oidcIssuers(JSON.stringify(issuer.issuers));
    expect(callerFromClaims(all, trusted!)).toMatchObject({ machine });
  });

  test('a machine account cannot take a human decision, whatever its roles', async () => {
    const keycloakClaims = { preferred_username: 'service-account-cases', azp: 'cases' };
    const entraClaims = [{ oid: 'olga.officer', azp: 'cases' }, { idtyp: 'app' }];
    for (const claims of [{ machine: true }, { client_id: 'olga.officer' }, keycloakClaims, ...entraClaims]) {
      const token = await issuer.forgedToken('olga.officer', { claims });
      await get('/api/mine', token).expect(200);
      const response = await request(app.getHttpServer()).post('/api/decision').set('authorization', `Bearer ${token}`);
      expect({ status: response.status, type: response.body.type }).toEqual({ status: 403, type: '/problems/human-decision' });
    }
    const human = await issuer.token('olga.officer');
    await request(app.getHttpServer()).post('/api/decision').set('authorization', `Bearer ${human}`).expect(201);
    const withdraw = (token: string) => request(app.getHttpServer()).post('/api/withdrawal').set('authorization', `Bearer ${token}`);
    await withdraw(human).expect(201);
    // A token without a sign-in time does not count as a person's, whatever else the issuer omits.
    await withdraw(await issuer.forgedToken('olga.officer', { without: ['auth_time'] })).expect(403);
  });

  test.each([
    ['an hour ago', { claims: { auth_time: Math.floor(Date.now() / 1000) - 3_600 } }],
    ['at a time the issuer does not tell', { without: ['auth_time'] }],
    ['at a time that is none', { claims: { auth_time: 'now' } }],
    ['tomorrow', { claims: { auth_time: Math.floor(Date.now() / 1000) + 86_400 } }],
  ] as const)('a user who signed in %s must sign in again before deciding (RFC 9470)', async (_, forgery: Forgery) => {
    const token = await issuer.forgedToken('olga.officer', forgery);
    await get('/api/mine', token).expect(200);
    const response = await request(app.getHttpServer()).post('/api/decision').set('authorization', `Bearer ${token}`);
    expect({ status: response.status, body: response.body }).toMatchObject({
      status: 401,
      body: { type: '/problems/insufficient-user-authentication', act: 'return.decide', maxAgeSeconds: 900 },
    });
    expect(response.headers['www-authenticate']).toMatch(/error="insufficient_user_authentication".*max_age="900"/);
  });

  test('an issuer can be configured to require a stronger and more recent sign-in', async () => {
    const strict = await start(issuer, { stepUp: { maxAgeSeconds: 60, acrValues: ['phr', 'phrh'] } });
    const decide = async (claims: NonNullable<Forgery['claims']>) =>
      request(strict.getHttpServer())
        .post('/api/decision')
        .set('authorization', `Bearer ${await issuer.forgedToken('olga.officer', { claims })}`);
    const weak = await decide({ acr: 'pwd' });
    expect({ status: weak.status, body: weak.body }).toMatchObject({ status: 401, body: { acrValues: ['phr', 'phrh'] } });
    expect(weak.headers['www-authenticate']).toContain('acr_values="phr phrh"');
    expect((await decide({})).status).toBe(401);
    expect((await decide({ acr: 'phrh', auth_time: Math.floor(Date.now() / 1000) - 61 })).status).toBe(401);
    expect((await decide({ acr: 'phrh' })).status).toBe(201);
    await strict.close();
  });

  test('if a person claim is configured, users in four-eyes roles are refused without it', async () => {
    const naming = await start(issuer, { claims: { person: 'staff' } });
    const mine = async (user: 'olga.officer' | 'omar.officer' | 'mona.monitor', claims = {}) =>
      get('/api/mine', await issuer.forgedToken(user, { claims }), naming);
    const { person } = (await mine('olga.officer', { staff: '4711' })).body;
    expect([person, (await mine('omar.officer', { staff: 4711 })).body.person]).toEqual([expect.stringMatching(/^[0-9a-f]{64}$/), person]);
    for (const claims of [{}, { staff: '' }, { staff: ['4711'] }]) expect((await mine('olga.officer', claims)).status).toBe(401);
    expect((await mine('olga.officer', { machine: true })).status).toBe(200);
    expect((await mine('mona.monitor')).status).not.toBe(401);
    await naming.close();
  });

  test('a machine’s scopes narrow its roles, and an unknown scope allows nothing', async () => {
    const status = async (scope: string) =>
      (await get('/api/mine', await issuer.forgedToken('olga.officer', { claims: { machine: true, scope } }))).status;
    expect(await status('api')).toBe(200);
    expect(await status('email returns')).toBe(200);
    expect(await status('api.read')).toBe(200);
    for (const scope of ['support', 'email', '', 'constructor'])
      expect({ scope, status: await status(scope) }).toEqual({ scope, status: 403 });
    const denied = await get('/api/mine', await issuer.forgedToken('olga.officer', { claims: { machine: true, scope: 'support' } }));
    expect(denied.body).toMatchObject({ type: '/problems/insufficient-scope', act: 'return.read' });
    expect(denied.headers['www-authenticate']).toContain('insufficient_scope');
  });

  test('roles and organisation are read from the issuer’s own claims and mapped by name', async () => {
    const claims = {
      organisation: 'tid',
      roles: 'realm_access.roles',
      organisationNames: { 'tenant-1': 'authority-north' },
      roleNames: { 'Safeguard.Officer': 'officer' },
    };
    const foreign = await start(issuer, { claims });
    const ask = async (tid: string, roles: string[]) =>
      get('/api/mine', await issuer.forgedToken('olga.officer', { claims: { tid, realm_access: { roles } }, without: ['roles'] }), foreign);
    const good = await ask('tenant-1', ['offline_access', 'Safeguard.Officer']);
    expect({ status: good.status, body: good.body }).toMatchObject({
      status: 200,
      body: { organisation: 'authority-north', roles: ['officer'] },
    });
    expect((await ask('tenant-2', ['Safeguard.Officer'])).status).toBe(401);
    expect((await ask('tenant-1', ['offline_access', 'officer'])).status).toBe(401);
    expect((await ask('constructor', ['constructor'])).status).toBe(401);
    await foreign.close();
  });

  test('issuer settings that would let one token be mistaken for another are refused', () => {
    const read =
      (...issuers: object[]) =>
      () =>
        oidcIssuers(JSON.stringify(issuers));
    const one = { issuer: 'https://a.example', audience: 'safeguard', signIn: { id: 'a', label: 'A', clientId: 'web' } };
    expect(read(one)).not.toThrow();
    expect(read({ ...one, audience: 'web' })).toThrow("audience must not be the client's own id");
    expect(read(one, { ...one, signIn: { ...one.signIn, id: 'b' } })).toThrow('the same issuer twice');
    expect(read(one, { ...one, issuer: 'https://b.example' })).toThrow('the same signIn.id twice');
    expect(read({ ...one, claims: { roleNames: { Boss: 'king' } } })).toThrow('names a role that does not exist');
    expect(read({ ...one, claims: { organization: 'x' } })).toThrow('claims is not usable');
    expect(read({ ...one, stepUp: { maxAgeSeconds: 1 } })).toThrow('stepUp is not usable');
    expect(read({ ...one, signIn: { ...one.signIn, clientSecretFile: 'a', clientKeyFile: 'b' } })).toThrow('has a secret and a key');
  });

  test.each([{ organisations: ['ngo-harbour'] }, { claims: { organisationNames: { tenant: 'ngo-harbour' } } }])(
    'an issuer bound to an organisation must list its roles, so that it cannot grant any role: %j',
    (bound) => {
      const issuers = JSON.stringify([{ issuer: 'https://a.example', audience: 'safeguard', ...bound }]);
      expect(() => oidcIssuers(issuers)).toThrow('OIDC_ISSUERS[0].claims.roleNames must name the roles');
    },
  );

  const OF_THE_NORTH = { organisations: ['authority-north'], claims: { roleNames: { officer: 'officer' } } };

  test('an issuer’s tokens are accepted only for the organisations that it is bound to', async () => {
    const bound = await start(issuer, OF_THE_NORTH);
    await get('/api/mine', await issuer.token('olga.officer'), bound).expect(200);
    expect((await get('/api/mine', await issuer.token('oskar.officer'), bound)).status).toBe(401);
    await bound.close();
  });

  test('an unbound issuer cannot authenticate users of an organisation that another issuer is bound to', () => {
    const [open, ministry] = oidcIssuers(
      JSON.stringify([
        { issuer: 'https://open.example', audience: 'safeguard' },
        { issuer: 'https://ministry.example', audience: 'safeguard', ...OF_THE_NORTH },
      ]),
    );
    expect([speaksFor(open!, 'authority-north'), speaksFor(open!, 'ngo-harbour')]).toEqual([false, true]);
    expect([speaksFor(ministry!, 'authority-north'), speaksFor(ministry!, 'ngo-harbour')]).toEqual([true, false]);
  });

  test('a request gets 503 and is not admitted if the issuer’s keys are unreachable', async () => {
    const away = await testIssuer();
    const token = await away.token('olga.officer');
    const server = await start(away);
    await away.goAway();
    const response = await get('/api/mine', token, server);
    expect({ status: response.status, type: response.body.type }).toEqual({ status: 503, type: '/problems/service-unavailable' });
    await server.close();
  });

  test('a token is refused once it expires, although it was accepted before', async () => {
    // The token expired a second ago, so four of the five seconds of tolerance remain.
    const token = await issuer.forgedToken('olga.officer', { expiresIn: -1 });
    expect((await get('/api/mine', token)).status).toBe(200);
    await until(async () => (await get('/api/mine', token)).status === 401);
  });

  test('a handler without a declaration is reported by name', async () => {
    @Module({ controllers: [ActsController] })
    class Declared {}
    @Module({ imports: [Declared], controllers: [ForgottenController] })
    class Forgotten {}
    await expect(assertEveryHandlerIsDeclared(Declared)).resolves.toBeUndefined();
    await expect(assertEveryHandlerIsDeclared(Forgotten)).rejects.toThrow('ForgottenController.forgotten');
  });
});
