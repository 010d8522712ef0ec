import { oidcIssuers, TokenVerifier } from '@safeguard/identity';
import { KeyFileCipher } from '@safeguard/platform';
import { AdjustableClock, Browser, until } from '@safeguard/testing';
import type { SoftwareAuthenticator } from '@safeguard/testing';
import { decodeJwt } from 'jose';
import { join } from 'node:path';
import { IssuerWorld, REDIRECT } from '../../test/issuer-world.js';
import type { Tokens } from '../../test/issuer-world.js';

describe('an attacker with a lost device', () => {
  let world: IssuerWorld;
  let lost: SoftwareAuthenticator;
  let recovery: string;
  beforeAll(async () => {
    world = await IssuerWorld.start(new AdjustableClock());
  });
  afterAll(() => world.stop());
  beforeEach(async () => {
    const { device, page } = await world.accept(await world.link({ roles: ['partner-coordinator'], organisation: 'ngo-harbour' }));
    [lost, recovery] = [device, page.codes[0] ?? ''];
  });

  async function recoveryLink(): Promise<string> {
    const sent = await new Browser().open(`${world.issuer.address}/recovery`, { method: 'POST', body: new URLSearchParams({ recovery }) });
    return new URL(sent.headers.get('location') ?? '', world.issuer.address).href;
  }
  const recoverAccount = async (): Promise<SoftwareAuthenticator> => (await world.accept(await recoveryLink())).device;
  const isAskedToSignIn = async (browser: Browser): Promise<boolean> => (await world.beginSignIn(browser)).page.status === 200;
  const listStatusOf = async ({ access_token: token }: Tokens): Promise<number> =>
    (await fetch(`${world.issuer.address}/api/accounts`, { headers: { authorization: `Bearer ${token}` } })).status;

  test('cannot finish a sign-in that they began before the recovery', async () => {
    const browser = new Browser();
    const { page } = await world.beginSignIn(browser);
    const { options, ceremony } = page.question;
    const body = new URLSearchParams({ ceremony, answer: lost.signIn(options, world.issuer.address) });
    const next = (await browser.open(page.url, { method: 'POST', body })).headers.get('location') ?? '';
    await recoverAccount();
    expect((await browser.open(new URL(next, page.url).href)).status).toBe(400);
    expect(await isAskedToSignIn(browser)).toBe(true);
  });

  test('keeps no session that a request in flight wrote back', async () => {
    const browser = new Browser();
    await world.signInWith(lost, browser);
    const [kept] = await world.rows(`SELECT json_agg(r)::text AS sessions FROM provider_record r WHERE model = 'Session'`);
    await recoverAccount();
    await world.rows(
      'INSERT INTO provider_record SELECT * FROM json_populate_recordset(NULL::provider_record, $1) ON CONFLICT DO NOTHING',
      [kept?.['sessions']],
    );
    expect(await isAskedToSignIn(browser)).toBe(true);
  });

  test('cannot use an old token at the issuer, while the owner can sign in', async () => {
    const stolen = (await world.signInWith(lost)) as Tokens;
    expect(await listStatusOf(stolen)).toBe(200);
    const device = await recoverAccount();
    expect(await listStatusOf(stolen)).toBe(401);
    const second = Math.floor(Date.now() / 1_000);
    await until(() => Math.floor(Date.now() / 1_000) > second);
    const own = (await world.signInWith(device)) as Tokens;
    expect(decodeJwt(own.access_token).sub).toBe(decodeJwt(stolen.access_token).sub);
    expect(await listStatusOf(own)).toBe(200);
    expect((await world.token({ grant_type: 'refresh_token', refresh_token: own.refresh_token })).status).toBe(200);
  });

  test.each(['deactivated', 'recovered'])('holds a token that every service refuses once the account is %s', async (how) => {
    const service = new TokenVerifier(oidcIssuers(JSON.stringify([{ issuer: world.issuer.address, audience: 'safeguard' }])));
    const isAccepted = ({ access_token: token }: Tokens) => service.verify(token).then(Boolean, () => false);
    const colleague = await world.accept(await world.link({ roles: ['partner-coordinator'], organisation: 'ngo-harbour' }));
    const [stolen, unrelated] = [(await world.signInWith(lost)) as Tokens, (await world.signInWith(colleague.device)) as Tokens];
    expect(await isAccepted(stolen)).toBe(true);
    const device = how === 'recovered' ? await recoverAccount() : undefined;
    if (device === undefined)
      await world.ask('carla.coordinator', 'POST', `/api/accounts/${String(decodeJwt(stolen.access_token).sub)}/end`);
    await until(async () => !(await isAccepted(stolen)));
    expect(await isAccepted(unrelated)).toBe(true);
    if (device !== undefined) await until(async () => isAccepted((await world.signInWith(device)) as Tokens));
  });

  test.each(['ended', 'set up anew'])('cannot return through an invitation that was being mailed while the account was %s', async (how) => {
    const { access_token: token } = (await world.signInWith(lost)) as Tokens;
    const before = world.mail.connections;
    const email = `thief${String(before)}@home.example`;
    let greet = (): void => undefined;
    world.mail.hanging = new Promise((resolve) => (greet = resolve));
    const answer = fetch(`${world.issuer.address}/api/invitations`, {
      method: 'POST',
      headers: { authorization: `Bearer ${token}`, 'idempotency-key': 'k', 'content-type': 'application/json' },
      body: JSON.stringify({ roles: ['partner-coordinator'], organisation: 'ngo-harbour', email }),
    });
    await until(() => world.mail.connections > before);
    await (how === 'ended'
      ? world.ask('carla.coordinator', 'POST', `/api/accounts/${String(decodeJwt(token).sub)}/end`)
      : recoverAccount());
    greet();
    expect((await answer).status).toBe(401);
    expect((await world.open(/\S+\/invitation\/\S+/.exec(await world.mail.textTo(email))?.[0] ?? '')).status).toBe(410);
  });

  test('cannot recover an ended account, even with a link created as it ended', async () => {
    const { sub } = decodeJwt(((await world.signInWith(lost)) as Tokens).access_token);
    const link = await recoveryLink();
    await world.ask('carla.coordinator', 'POST', `/api/accounts/${String(sub)}/end`);
    expect((await world.open(link)).status).toBe(410);
    await world.rows('UPDATE invitation SET revoked_at = NULL, revoked_by = NULL WHERE account_id = $1', [sub]);
    expect((await world.accept(link)).page).toMatchObject({ status: 403, codes: [] });
  });

  test('cannot revoke the owner’s recovery link', async () => {
    const link = await recoveryLink();
    const [row] = await world.rows('SELECT invitation_id AS id FROM invitation WHERE renews ORDER BY 1 DESC LIMIT 1');
    expect((await world.ask('carla.coordinator', 'POST', `/api/invitations/${String(row?.['id'])}/revocation`)).status).toBe(404);
    expect((await world.open(link)).status).toBe(200);
  });

  test('must sign in again eight hours after the last sign-in, however often the session was used', async () => {
    const browser = new Browser();
    await world.signInWith(lost, browser);
    const cipher = new KeyFileCipher({
      file: join(world.issuer.folder, 'issuer.key'),
      variable: 'ISSUER_KEY_FILE',
      context: 'safeguard:issuer',
    });
    cipher.onModuleInit();
    // The provider accepts no test clock, so the sign-in time is moved back instead.
    const pass = async (hours: number): Promise<void> => {
      for (const { sealed } of await world.rows(`SELECT sealed FROM provider_record WHERE model = 'Session'`)) {
        const session = (await cipher.decrypt('provider-record', '', String(sealed))) as { loginTs: number };
        const older = await cipher.encrypt('provider-record', '', { ...session, loginTs: session.loginTs - hours * 3_600 });
        await world.rows('UPDATE provider_record SET sealed = $2 WHERE sealed = $1', [sealed, older]);
      }
    };
    await pass(7);
    expect(await isAskedToSignIn(browser)).toBe(false);
    await pass(1);
    expect(await isAskedToSignIn(browser)).toBe(true);
    expect((await world.signInWith(lost, browser)).status).toBe(200);
  });

  test('gets no token without the gateway, even if no client secret is configured', async () => {
    const browser = new Browser();
    await world.signInWith(lost, browser);
    const without = { ...world.settings, ISSUER_CLIENT_SECRET_FILE: '' };
    const signIn = { id: 'outside', label: 'By invitation', clientId: 'safeguard-gateway' };
    const OIDC_ISSUERS = JSON.stringify([{ issuer: world.issuer.address, audience: 'safeguard', signIn }]);
    await expect(world.issuer.restart({ ...without, OIDC_ISSUERS })).rejects.toThrow('ISSUER_CLIENT_SECRET_FILE');
    for (const settings of [without, world.settings]) {
      await world.issuer.restart(settings);
      const { page, verifier } = await world.beginSignIn(browser);
      const code = new URL(page.url).searchParams.get('code') ?? '';
      const form = { grant_type: 'authorization_code', code, code_verifier: verifier, redirect_uri: REDIRECT, client_secret: '' };
      expect(await world.token(form)).toMatchObject({ status: 401, error: 'invalid_client' });
    }
  });
});
