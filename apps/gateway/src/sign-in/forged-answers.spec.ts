import { Browser, testCertificate, untilWaitingForLock } from '@safeguard/testing';
import { jwtVerify } from 'jose';
import { randomUUID, X509Certificate } from 'node:crypto';
import { rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import pg from 'pg';
import { HostileIssuer } from '../../test/hostile-issuer.js';
import type { TokenForgery } from '../../test/hostile-issuer.js';
import { SignInWorld } from '../../test/sign-in-world.js';
import { Sessions } from '../session/session.service.js';
import { clientAuthentication } from '../session/client-authentication.client.js';
import { SignIn } from './sign-in.service.js';

const AN_HOUR_AGO = Math.floor(Date.now() / 1_000) - 3_600;
const A_WHILE_AGO = AN_HOUR_AGO + 2_400;

describe('invalid responses from an issuer', () => {
  let world: SignInWorld;
  let hostile: HostileIssuer;
  let entra: HostileIssuer;
  const clientSecretFile = join(tmpdir(), `client-${randomUUID()}`);
  const clientCertificateFile = `${clientSecretFile}.pem`;
  const { cert, key } = testCertificate('gateway.test');
  let outside: pg.Pool;

  beforeAll(async () => {
    [hostile, entra] = await Promise.all([HostileIssuer.start(), HostileIssuer.start()]);
    await writeFile(clientSecretFile, 'first');
    await writeFile(clientCertificateFile, `${cert}${key}`);
    const signIn = { id: 'hostile', label: 'Hostile', clientId: 'safeguard-gateway', clientSecretFile };
    const stepUp = { acrValues: ['phr'] };
    const north = { audience: 'safeguard', organisations: ['authority-north'], claims: { roleNames: { officer: 'officer' } } };
    world = await SignInWorld.start([
      { issuer: hostile.address, ...north, signIn, stepUp },
      {
        issuer: entra.address,
        ...north,
        signIn: { ...signIn, id: 'entra', personClaim: 'oid', clientSecretFile: undefined, clientCertificateFile },
      },
    ]);
    outside = new pg.Pool({ connectionString: world.store.database.superUrl }).on('error', () => undefined);
  });
  afterAll(async () => {
    await outside.end();
    await world.stop();
    await Promise.all([hostile.close(), entra.close(), rm(clientSecretFile), rm(clientCertificateFile)]);
  });
  beforeEach(() => {
    hostile.kid = 'own';
    hostile.unavailablePaths = [];
    hostile.refreshToken = undefined;
    hostile.refusal = undefined;
    hostile.forgery = {};
    hostile.lifeSeconds = 600;
  });

  /** Starts a sign-in and simulates the issuer's immediate redirect back. */
  const comeBack = async (
    browser: Browser,
    path = '/auth/sign-in?issuer=hostile',
    more: Record<string, string> = {},
  ): Promise<Response> => {
    const begun = await browser.open(`${world.address}${path}`);
    const to = begun.headers.get('location');
    if (to === null) throw new Error(`the sign-in did not begin: ${await begun.text()}`);
    const asked = new URL(to).searchParams;
    const isEntra = to.startsWith(`${entra.address}/`);
    (isEntra ? entra : hostile).nonce = asked.get('nonce') ?? '';
    const back = new URLSearchParams({ code: 'c', state: asked.get('state') ?? '', ...more });
    return browser.open(`${world.address}/auth/callback/${isEntra ? 'entra' : 'hostile'}?${back.toString()}`);
  };
  const typeOf = async (response: Response): Promise<string> =>
    `${String(response.status)} ${String(((await response.json()) as { type?: string }).type)}`;

  test('a changed client secret is used from the next sign-in', async () => {
    await comeBack(new Browser());
    await writeFile(clientSecretFile, 'second');
    await comeBack(new Browser());
    expect(hostile.clientSecret).toBe('second');
  });

  test('a valid response starts a session', async () => {
    const browser = new Browser();
    expect((await comeBack(browser)).status).toBe(303);
    expect(await world.me(browser)).toMatchObject({ organisation: 'authority-north', issuer: 'hostile' });
  });

  test.each([
    ['the same object', 'o-1', 'o-1', 303],
    ['another object', 'o-1', 'o-2', 403],
    ['no object', undefined, undefined, 403],
  ])('where the subject differs per application, as at Entra ID, handles two tokens that name %s', async (_, oid, ofAccess, status) => {
    entra.forgery = { id: { sub: 'for-the-client', oid }, access: { sub: 'for-the-api', oid: ofAccess } };
    expect((await comeBack(new Browser(), '/auth/sign-in?issuer=entra')).status).toBe(status);
  });

  test('with a certificate, the client assertion is as Entra ID documents it', async () => {
    entra.forgery = { id: { oid: 'o-1' }, access: { oid: 'o-1' } };
    expect((await comeBack(new Browser(), '/auth/sign-in?issuer=entra')).status).toBe(303);
    const { publicKey, fingerprint256 } = new X509Certificate(cert);
    const { protectedHeader, payload } = await jwtVerify(entra.clientAssertion ?? '', publicKey, { requiredClaims: ['jti', 'nbf', 'exp'] });
    const thumbprint = Buffer.from(fingerprint256.replaceAll(':', ''), 'hex').toString('base64url');
    expect(protectedHeader).toEqual({ alg: 'PS256', typ: 'JWT', 'x5t#S256': thumbprint });
    expect(payload).toMatchObject({ aud: `${entra.address}/token`, iss: 'safeguard-gateway', sub: 'safeguard-gateway' });
  });

  test('a certificate file without the matching private key is rejected, and the error names the setting', async () => {
    const file = `${clientCertificateFile}.wrong`;
    for (const content of [cert, `${testCertificate('other.test').cert}${key}`]) {
      await writeFile(file, content);
      await expect(clientAuthentication({ clientCertificateFile: file } as never)).rejects.toThrow('clientCertificateFile must hold');
    }
    await rm(file);
  });

  test('the log names the issuer’s error codes, but not its description', async () => {
    const [signIn, warnings] = [world.gateway.get(SignIn), [] as object[]];
    const logger = signIn['logger'];
    Object.assign(signIn, { logger: { warn: (fields: object) => warnings.push(fields) } });
    hostile.refusal = { error: 'invalid_client', error_description: 'AADSTS7000222: The secret has expired for Olga.' };
    await comeBack(new Browser()).finally(() => Object.assign(signIn, { logger }));
    expect(warnings).toMatchObject([
      { issuer: 'hostile', issuerError: 'invalid_client AADSTS7000222' },
      { issuer: 'hostile', reason: 'not-confirmed' },
    ]);
  });

  const FORGERIES: readonly (readonly [string, TokenForgery])[] = [
    ['an id token of another issuer', { id: { iss: 'http://127.0.0.1:1' } }],
    ['an id token for another client', { id: { aud: 'somebody-else' } }],
    ['an id token for several clients, ours not the one it was made for', { id: { aud: ['safeguard-gateway', 'x'], azp: 'x' } }],
    ['an id token of another sign-in', { id: { nonce: 'other' } }],
    ['an id token of no sign-in', { id: { nonce: undefined } }],
    ['an id token that ended', { id: { exp: AN_HOUR_AGO } }],
    ['an id token not valid yet', { id: { nbf: AN_HOUR_AGO + 7_200 } }],
    ['an id token of algorithm none', { signature: 'none' }],
    ['an id token signed with the public key as a secret', { signature: 'hmac-of-public-key' }],
    ['an id token signed by somebody else', { signature: 'foreign-key' }],
    ['an id token of an unknown key', { signature: 'unknown-key' }],
    ['an access token of another person than the id token', { access: { sub: 'sara' } }],
    ['an access token for another audience', { access: { aud: 'somebody-else' } }],
    ['an access token of another issuer', { access: { iss: 'http://127.0.0.1:1' } }],
    ['an access token of an organisation it does not speak for', { access: { organisation: 'authority-south' } }],
    ['an access token of a role that does not exist', { access: { roles: ['king'] } }],
    ['an access token of a machine', { access: { machine: true } }],
    ['an access token that ended', { access: { exp: AN_HOUR_AGO } }],
  ];
  test.each(FORGERIES)('%s starts no session', async (_, forgery) => {
    hostile.forgery = forgery;
    const browser = new Browser();
    expect(await typeOf(await comeBack(browser))).toBe('403 /problems/sign-in-refused');
    expect(browser.received.join()).not.toContain('safeguard-session=');
  });

  test('a response that names another issuer (RFC 9207) starts no session', async () => {
    const response = await comeBack(new Browser(), undefined, { iss: world.issuers[0]?.issuer ?? '' });
    expect(await typeOf(response)).toBe('403 /problems/sign-in-refused');
  });

  test('a denial by the issuer starts no session', async () => {
    const response = await comeBack(new Browser(), undefined, { error: 'access_denied' });
    expect(await response.json()).toMatchObject({ status: 403, reason: 'not-confirmed' });
  });

  test('step-up: a user who signed in twenty minutes ago cannot decide until the issuer confirms a new authentication', async () => {
    const stale = { id: { auth_time: A_WHILE_AGO }, access: { auth_time: A_WHILE_AGO } };
    const browser = new Browser();
    hostile.forgery = stale;
    expect((await comeBack(browser)).status).toBe(303);
    const decide = async (): Promise<Response> => {
      const { csrfToken } = await world.me(browser);
      return world.post({ browser, csrf: csrfToken }, '/api/returns/decision');
    };
    expect(await world.me(browser)).toMatchObject({ freshSeconds: 0 });
    const refused = await decide();
    expect(refused.headers.get('www-authenticate')).toMatch(/error="insufficient_user_authentication".*max_age="900"/);
    expect(await refused.json()).toMatchObject({ type: '/problems/insufficient-user-authentication', status: 401, maxAgeSeconds: 900 });
    // The session is still valid. Its authentication is too old only for this action.
    expect((await browser.open(`${world.address}/api/returns`)).status).toBe(200);

    expect(await typeOf(await comeBack(browser, '/auth/step-up'))).toBe('403 /problems/sign-in-refused');
    hostile.forgery = { access: { auth_time: AN_HOUR_AGO } };
    expect(await typeOf(await comeBack(browser, '/auth/step-up'))).toBe('403 /problems/sign-in-refused');
    expect((await decide()).status).toBe(401);

    hostile.forgery = {};
    expect((await comeBack(browser, '/auth/step-up')).status).toBe(303);
    expect((await decide()).status).toBe(200);
  });

  test('signing out everywhere requires a new authentication of ordinary strength, and every sign-in asks for auth_time', async () => {
    const browser = new Browser();
    const omar = { sub: 'omar' };
    hostile.forgery = { id: omar, access: omar };
    await comeBack(browser);
    const askedBy = (response: Response) => Object.fromEntries(new URL(response.headers.get('location') ?? '').searchParams);
    expect(askedBy(await browser.open(`${world.address}/auth/step-up`))).toMatchObject({
      prompt: 'login',
      max_age: '900',
      acr_values: 'phr',
    });
    const { csrfToken: csrf } = await world.me(browser);
    expect((await world.post({ browser, csrf }, '/auth/sign-out-everywhere')).status).toBe(200);
    hostile.forgery = { id: { ...omar, auth_time: A_WHILE_AGO }, access: omar };
    const repeatedRequest = askedBy(await comeBack(browser));
    expect(repeatedRequest).toMatchObject({ prompt: 'login', max_age: '900' });
    expect(repeatedRequest).not.toHaveProperty('acr_values');
    const ordinary = askedBy(await browser.open(`${world.address}/auth/sign-in?issuer=hostile`));
    expect(ordinary).toMatchObject({ max_age: '1800' });
    expect(ordinary).not.toHaveProperty('prompt');
  });

  test.each([
    ['as old as a session that timed out', AN_HOUR_AGO + 1_800],
    ['of no known time', undefined],
  ])('an authentication %s starts no session, and a new one is requested once', async (_, provedAt) => {
    const old = { id: { auth_time: provedAt }, access: { auth_time: provedAt } };
    const browser = new Browser();
    const askedAgain = async (answer: TokenForgery): Promise<Response> => {
      hostile.forgery = old;
      const asked = new URL((await comeBack(browser)).headers.get('location') ?? '', world.address).searchParams;
      expect(asked.get('prompt')).toBe('login');
      hostile.nonce = asked.get('nonce') ?? '';
      hostile.forgery = answer;
      return browser.open(`${world.address}/auth/callback/hostile?code=c&state=${asked.get('state') ?? ''}`);
    };
    expect(await (await askedAgain(old)).json()).toMatchObject({ status: 403, reason: 'not-proved-now' });
    expect(browser.received.join()).not.toContain('safeguard-session=');
    expect((await askedAgain({})).status).toBe(303);
  });

  test('a session without a refresh token ends when its access token expires', async () => {
    const browser = new Browser();
    await comeBack(browser);
    world.clock.advance({ minutes: 9 });
    expect((await browser.open(`${world.address}/api/returns`)).status).toBe(200);
    world.clock.advance({ minutes: 2 });
    expect(await typeOf(await browser.open(`${world.address}/api/returns`))).toBe('401 /problems/session-ended');
  });

  const logOut = async (claims: object, header?: object, signature?: TokenForgery['signature']): Promise<number> => {
    const events = { 'http://schemas.openid.net/event/backchannel-logout': {} };
    const honest = { iss: hostile.address, aud: 'safeguard-gateway', sub: 'olga', jti: 'j', iat: Math.floor(Date.now() / 1_000), events };
    const body = new URLSearchParams({ logout_token: await hostile.sign({ ...honest, ...claims }, signature, header) });
    return (await fetch(`${world.address}/auth/back-channel-logout/hostile`, { method: 'POST', body })).status;
  };
  const statusOf = async (browser: Browser): Promise<number> => (await browser.open(`${world.address}/auth/me`)).status;

  test.each<[string, Parameters<typeof logOut>]>([
    ['no event', [{ events: undefined }]],
    ['another event', [{ events: { other: {} } }]],
    ['a nonce', [{ nonce: 'n' }]],
    ['no subject', [{ sub: undefined }]],
    ['another client', [{ aud: 'somebody-else' }]],
    ['the type of an access token', [{}, { typ: 'at+jwt' }]],
    ['a type that is no text', [{}, { typ: 1 }]],
    ['a foreign signature', [{}, {}, 'foreign-key']],
  ])('a logout with %s ends no session', async (_, token) => {
    const browser = new Browser();
    await comeBack(browser);
    expect([await logOut(...token), await statusOf(browser)]).toEqual([400, 200]);
  });

  test.each(['JWT', 'logout+jwt', 'application/logout+jwt'])('a logout of type %s ends the session', async (typ) => {
    const browser = new Browser();
    await comeBack(browser);
    expect([await statusOf(browser), await logOut({}, { typ }), await statusOf(browser)]).toEqual([200, 200, 401]);
  });

  test.each([
    ['the account', 302, {}],
    ['the session', 302, { sid: 'hers' }],
    ['another account', 303, { sub: 'sara' }],
    ['another session', 303, { sid: 'other' }],
  ])('a sign-in during which a logout of %s arrives is answered with %i, and the next one succeeds', async (_, status, ended) => {
    hostile.forgery = { id: { sid: 'hers' } };
    const browser = new Browser();
    const finish = (sent: Response): Promise<Response> => {
      const asked = new URL(sent.headers.get('location') ?? '').searchParams;
      hostile.nonce = asked.get('nonce') ?? '';
      return browser.open(`${world.address}/auth/callback/hostile?code=c&state=${asked.get('state') ?? ''}`);
    };
    const begun = await browser.open(`${world.address}/auth/sign-in?issuer=hostile`);
    expect(await logOut(ended)).toBe(200);
    const answer = await finish(begun);
    expect([answer.status, await statusOf(browser)]).toEqual([status, status === 302 ? 401 : 200]);
    const next = await (status === 302 ? finish(answer) : comeBack(browser));
    expect([next.status, await statusOf(browser)]).toEqual([303, 200]);
  });

  test.each([
    ['the account', {}],
    ['the session', { sid: 'hers' }],
  ])('a logout of %s waits for a session that is being written, and ends it', async (_, ended) => {
    hostile.forgery = { id: { sid: 'hers' } };
    const [browser, holder] = [new Browser(), await outside.connect()];
    await comeBack(new Browser()); // This gives the logout something to audit too, so that it waits in any case.
    await holder.query('BEGIN; LOCK TABLE audit_entry IN SHARE MODE');
    const signingIn = comeBack(browser);
    await untilWaitingForLock(outside);
    const loggingOut = logOut(ended);
    await untilWaitingForLock(outside, 2);
    holder.release(true);
    expect([(await signingIn).status, await loggingOut, await statusOf(browser)]).toEqual([303, 200, 401]);
  });

  test('an issuer’s logout record is kept for an hour', async () => {
    await outside.query(`DELETE FROM issuer_logout;
      INSERT INTO issuer_logout VALUES ('older', now() - interval '61 minutes'), ('newer', now() - interval '55 minutes')`);
    await world.gateway.get(Sessions).purge();
    expect((await outside.query('SELECT name_hash FROM issuer_logout')).rows).toEqual([{ name_hash: Buffer.from('newer') }]);
  });

  test.each([
    ['is refused', 'another', {}],
    ['is for another person', 'r', { sub: 'sara' }],
    ['gives a token that services refuse', 'r', { organisation: 'authority-south' }],
  ])('a renewal that %s ends the session permanently, although its token is still valid', async (_, refreshToken, access) => {
    hostile.refreshToken = 'r';
    const browser = new Browser();
    await comeBack(browser);
    const copy = new Browser();
    for (const cookie of browser.cookies(world.address)) copy.cookies(world.address).set(...cookie);
    world.clock.advance({ minutes: 9 });
    hostile.unavailablePaths = ['/token'];
    expect(await statusOf(copy)).toBe(200);
    Object.assign(hostile, { unavailablePaths: [], refreshToken, forgery: { access } });
    expect(await statusOf(browser)).toBe(401);
    Object.assign(hostile, { refreshToken: 'r', forgery: {} });
    expect(await statusOf(copy)).toBe(401);
  });

  test.each([
    ['invalid_grant', 401],
    ['interaction_required', 401],
    ['consent_required', 401],
    ['temporarily_unavailable', 503],
  ])('a token of 90 minutes is renewed every ten, and the answer %s gives %i', async (error, status) => {
    Object.assign(hostile, { refreshToken: 'r', lifeSeconds: 5_400 });
    const browser = new Browser();
    await comeBack(browser);
    world.clock.advance({ minutes: 10 });
    expect([await statusOf(browser), hostile.refreshToken]).toEqual([200, 'r+']);
    world.clock.advance({ minutes: 10 });
    hostile.refusal = { error, error_description: 'AADSTS50076: invented' };
    expect(await statusOf(browser)).toBe(status);
  });

  test('a token that cannot be renewed is used for its whole life', async () => {
    hostile.lifeSeconds = 5_400;
    const browser = new Browser();
    await comeBack(browser);
    world.clock.advance({ minutes: 20 });
    expect(await statusOf(browser)).toBe(200);
  });

  test('a logout is accepted although the issuer’s clock is ahead or its key is new', async () => {
    const sendLogout = (aheadSeconds: number): Promise<number> => logOut({ iat: Math.floor(Date.now() / 1_000) + aheadSeconds });
    expect([await sendLogout(30), await sendLogout(600)]).toEqual([200, 400]);
    hostile.kid = 'next';
    expect(await sendLogout(0)).toBe(200);
  });

  test.each([
    ['takes no token back', 0],
    ['has outlived our session', 31],
  ])('a user who signs out is sent to sign out at an issuer that %s', async (_, minutes) => {
    hostile.refreshToken = 'r';
    const browser = new Browser();
    await comeBack(browser);
    const session = { browser, csrf: (await world.me(browser)).csrfToken };
    hostile.unavailablePaths = ['/revoke'];
    world.clock.advance({ minutes });
    expect((await world.post({ browser, csrf: 'x' }, '/auth/sign-out')).status).toBe(403);
    const response = await world.post(session, '/auth/sign-out');
    expect(await response.json()).toEqual({ endSession: expect.stringContaining(`${hostile.address}/end?`) });
    expect(response.headers.get('clear-site-data')).toBe('"storage"');
    expect((await world.post(session, '/auth/sign-out')).status).toBe(401);
  });

  test('a session survives a renewal whose new signing key cannot be fetched, although refresh tokens are single-use', async () => {
    hostile.refreshToken = 'r';
    const browser = new Browser();
    await comeBack(browser);
    world.clock.advance({ minutes: 11 });
    hostile.kid = 'next';
    hostile.unavailablePaths = ['/jwks'];
    expect(await statusOf(browser)).toBe(503);
    hostile.unavailablePaths = [];
    expect(await statusOf(browser)).toBe(200);
  });
});
