import { Transactions } from '@safeguard/persistence';
import { AdjustableClock } from '@safeguard/testing';
import { decodeJwt } from 'jose';
import { randomUUID } from 'node:crypto';
import { DataSource } from 'typeorm';
import { IssuerWorld } from '../../../test/issuer-world.js';
import type { Tokens } from '../../../test/issuer-world.js';
import { cipherOf } from '../../issuer-cipher.js';
import { OperatorLinks } from './operator-link.service.js';
import { staffRoles } from './staff.config.js';

const STAFF = {
  office: ['operator', 'analyst'],
  ministry: ['officer', 'senior-officer'],
  ombudsman: ['monitor'],
  'authority-south': ['officer'],
};

test.each([
  ['[]', 'must be a JSON object'],
  ['{"Ministry":["officer"]}', 'lower-case letters'],
  ['{"ministry":["guardian"]}', 'must give ministry a list of roles out of officer,'],
  ['{"ministry":["officer","monitor"]}', 'put the monitors in another organisation'],
])('ISSUER_STAFF=%s is refused', (text, message) => {
  expect(() => staffRoles(text)).toThrow(message);
});

describe('staff with built-in accounts', () => {
  const clock = new AdjustableClock();
  let world: IssuerWorld;
  let first: string;
  let second: string;
  beforeAll(async () => {
    world = await IssuerWorld.start(clock, { ISSUER_STAFF: JSON.stringify(STAFF), GATEWAY_ORGANISATION_NAMES: '{"office":"Head Office"}' });
  });
  afterAll(() => world.stop());

  const serverLink = async () => {
    const { address, database, folder } = world.issuer;
    const source = await new DataSource({ type: 'postgres', url: database.url('issuer_app') }).initialize();
    const cipher = cipherOf({ ISSUER_KEY_FILE: `${folder}/issuer.key` });
    cipher.onModuleInit();
    const secret = await new OperatorLinks(new Transactions(source), cipher, clock).create('office', 72);
    await source.destroy();
    return `${address}/invitation/${secret}`;
  };
  const join = async (link: string) => ((await world.signInWith((await world.accept(link)).device)) as Tokens).access_token;
  async function call(token: string, path: string, body?: object) {
    const response = await fetch(`${world.issuer.address}/api/${path}`, {
      headers: { authorization: `Bearer ${token}`, 'idempotency-key': randomUUID(), ...(body && { 'content-type': 'application/json' }) },
      ...(body && { method: 'POST', body: JSON.stringify(body) }),
    });
    return { ...((await response.json()) as Record<string, never>), status: response.status } as Record<string, unknown>;
  }
  async function invite(token: string, organisation: string, ...roles: string[]) {
    const email = `${randomUUID()}@staff.example`;
    const answer = await call(token, 'invitations', { organisation, roles, email });
    const link = answer['status'] === 201 ? (/\S+\/invitation\/\S+/.exec(await world.mail.textTo(email))?.[0] ?? '') : '';
    return { answer, email, link, release: (by: string) => call(by, `invitations/${String(answer['invitationId'])}/release`, { email }) };
  }

  test('only the newest link from the server works, and only once', async () => {
    const [older, newer] = [await serverLink(), await serverLink()];
    expect((await world.open(older)).status).toBe(410);
    expect((await world.open(newer)).text).toMatch(/<dd>Head Office<\/dd>[^]*<dd>Operator<\/dd>/);
    first = await join(newer);
    expect((await world.open(newer)).status).toBe(410);
    // authority-south has its own directory.
    const { staff } = await call(first, 'invitations');
    expect(staff).toMatchObject(['office', 'ministry', 'ombudsman'].map((organisation) => ({ organisation })));
  });

  test('the first operator can appoint only one second operator without confirmation', async () => {
    expect((await invite(first, 'ministry', 'officer')).answer).toMatchObject({ state: 'waiting' });
    const [mistyped, meant] = [await invite(first, 'office', 'operator'), await invite(first, 'office', 'operator')];
    expect((await world.open(mistyped.link)).status).toBe(410);
    second = await join(meant.link);
    expect((await invite(first, 'office', 'operator')).answer).toMatchObject({ state: 'waiting' });
  });

  test('an officer joins after the other operator confirms, and cannot manage or create staff', async () => {
    const { link, release } = await invite(first, 'ministry', 'officer');
    expect((await world.open(link)).status).toBe(410);
    expect(await release(first)).toMatchObject({ status: 403, refusal: 'second-operator' });
    expect(await release(second)).toMatchObject({ state: 'open' });
    const officer = await join(link);
    expect(await call(officer, 'accounts')).toMatchObject({ status: 200, items: [] });
    expect(await call(officer, 'invitations')).toMatchObject({ staff: [], items: [] });
    expect((await invite(officer, 'ministry', 'senior-officer')).answer).toMatchObject({ refusal: 'role-not-yours-to-give' });
  });

  test.each([
    ['ministry', ['monitor'], 'role-not-yours-to-give'],
    ['elsewhere', ['officer'], 'role-not-yours-to-give'],
    ['authority-south', ['officer'], 'role-not-yours-to-give'],
    ['office', ['operator', 'analyst'], 'one-role-for-staff'],
    ['ministry', ['partner-coordinator'], 'closed-organisation'],
  ])('an invitation into %s as %j is refused', async (organisation, roles, refusal) => {
    expect((await invite(first, organisation, ...roles)).answer).toMatchObject({ status: 403, refusal });
  });

  test('a list confirms the invitations whose address, role and organisation it names, and only for the other operator', async () => {
    clock.advance({ days: 1 });
    const [monitor, senior] = [await invite(first, 'ombudsman', 'monitor'), await invite(first, 'ministry', 'senior-officer')];
    const people = [
      { email: monitor.email.toUpperCase(), role: 'monitor', organisation: 'ombudsman' },
      { email: senior.email, role: 'officer', organisation: 'ministry' },
    ];
    expect(await call(first, 'invitations/releases', { people })).toMatchObject({ outcomes: ['own-invitation', 'no-match'] });
    expect((await world.open(monitor.link)).status).toBe(410);
    expect(await call(second, 'invitations/releases', { people })).toMatchObject({ outcomes: ['released', 'no-match'] });
    expect((await world.open(senior.link)).status).toBe(410);
    expect(world.waiting.at(-1)).toMatchObject({ until: senior.answer['expiresAt'] });
    await senior.release(second);
    expect(world.waiting.at(-1)).toEqual({ invitedBy: senior.answer['invitedBy'], day: expect.any(String) });

    const token = await join(monitor.link);
    expect(decodeJwt(token)['email']).toBe(monitor.email);
    expect(JSON.stringify(await call(first, 'accounts'))).not.toContain(monitor.email);
  });

  test('only the inviter sees the name and address of an invitation', async () => {
    const typed = { name: 'Ana Analyst', email: 'ana@staff.example' };
    await call(first, 'invitations', { organisation: 'office', roles: ['analyst'], ...typed });
    expect((await call(first, 'invitations'))['items']).toContainEqual(expect.objectContaining({ ...typed, state: 'waiting' }));
    expect(JSON.stringify(await call(second, 'invitations'))).not.toMatch(/Ana Analyst|@staff/);
  });

  test('the list marks the last active account of an organisation or role', async () => {
    const marks = async () => (await call(first, 'accounts'))['items'].map(({ roles, lastOf }) => `${roles} ${lastOf}`).sort();
    expect(await marks()).toEqual(['monitor organisation', 'officer organisation', 'operator null', 'operator null']);
    const { answer, link, release } = await invite(first, 'ministry', 'senior-officer');
    await release(second);
    await join(link);
    expect(await marks()).toEqual(expect.arrayContaining(['officer role', 'senior-officer role']));
    await call(first, `accounts/${String(answer['userId']).split('|')[1]}/end`, {});
    expect(await marks()).toEqual(expect.arrayContaining(['officer organisation', 'senior-officer null']));
  });

  test('deactivating the second operator does not let the first appoint an operator without confirmation again', async () => {
    const [{ account_id: id }] = await world.rows(
      "SELECT account_id FROM invitation WHERE roles = '{operator}' AND invited_by <> 'system' AND accepted_at IS NOT NULL",
    );
    expect(await call(first, `accounts/${id}/end`, {})).toMatchObject({ status: 200 });
    expect((await invite(first, 'office', 'operator')).answer).toMatchObject({ state: 'waiting' });
  });

  test('the database refuses staff invitations without confirmation', async () => {
    const waive = (role: string) => world.rows('UPDATE invitation SET needs_release = false WHERE roles = ARRAY[$1]', [role]);
    await expect(waive('officer')).rejects.toThrow('invitation_roles');
    await expect(waive('operator')).rejects.toThrow('invitation_second_operator');
  });
});
