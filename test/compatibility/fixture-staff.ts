import { Transactions } from '@safeguard/persistence';
import { AdjustableClock } from '@safeguard/testing';
import { randomUUID } from 'node:crypto';
import { DataSource } from 'typeorm';
import { OperatorLinks } from '../../apps/issuer/src/account/invitation/operator-link.service.js';
import { cipherOf } from '../../apps/issuer/src/issuer-cipher.js';
import type { Tokens } from '../../apps/issuer/test/issuer-world.js';
import { oneTimeCode, startIssuer } from './stored-issuer.js';

type IssuerData = Parameters<typeof startIssuer>[1];

/** What `return-safeguard invite-operator` does on the server. */
async function firstOperatorSecret(data: IssuerData, clock: AdjustableClock): Promise<string> {
  const source = await new DataSource({ type: 'postgres', url: data.DATABASE_URL }).initialize();
  const cipher = cipherOf(data);
  cipher.onModuleInit();
  const secret = await new OperatorLinks(new Transactions(source), cipher, clock).create('office', 72);
  await source.destroy();
  return secret;
}

/** Two operators with passkeys admit an officer who uses an authenticator app. Returns what that officer needs to sign in. */
export async function storeStaff(data: IssuerData): Promise<{ key: string; secret: string }> {
  const clock = new AdjustableClock();
  const world = await startIssuer(clock, data);
  async function joinAsOperator(link: string, name: string) {
    const { device } = await world.accept(link, undefined, name);
    const { access_token: token } = (await world.signInWith(device)) as Tokens;
    return async (path: string, body: object) => {
      const headers = { authorization: `Bearer ${token}`, 'idempotency-key': randomUUID(), 'content-type': 'application/json' };
      const response = await fetch(world.issuer.address + path, { method: 'POST', headers, body: JSON.stringify(body) });
      if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
      return (await response.json()) as { invitationId: string };
    };
  }
  const linkTo = async (email: string) => /\S+\/invitation\/\S+/.exec(await world.mail.textTo(email))![0];

  try {
    const first = await joinAsOperator(`${world.issuer.address}/invitation/${await firstOperatorSecret(data, clock)}`, 'Oda Operator');
    await first('/api/invitations', { organisation: 'office', roles: ['operator'], email: 'omar@office.example' });
    const second = await joinAsOperator(await linkTo('omar@office.example'), 'Omar Operator');
    const email = 'olive@staff.example';
    const { invitationId } = await first('/api/invitations', { organisation: 'ministry', roles: ['officer'], email });
    await second(`/api/invitations/${invitationId}/release`, { email });

    const link = await linkTo(email);
    const prepared = await world.send(link, { name: 'Olive Officer', way: 'code' });
    const [secret = '', key = ''] = prepared.codes;
    const { status } = await world.send(link, { ceremony: prepared.field('ceremony'), code: oneTimeCode(secret, clock.now()) });
    expect(status).toBe(200);
    return { key, secret };
  } finally {
    await world.stop();
  }
}
