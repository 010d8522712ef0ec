import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PartnerOut } from '@safeguard/contracts';
import { until } from '@safeguard/testing';
import { evaluate, testControl } from '../../deploy/local/servers/rabbitmq.mjs';
import { requestResend } from '../../libs/messaging/src/index.js';
import { Probe, submitted } from '../../libs/messaging/test/harness.js';
import { FORBIDDEN, outcomeOf } from '../deployment/broker-refusals.js';
import { register, tally } from './load.js';
import type { Part, RunningSystem } from './running-system.js';
import { settingsOf } from './second-replicas.js';

interface Answer {
  readonly items: readonly { readonly deadLetterId?: string; readonly caseRef?: string }[];
}

/** Waits for a value with these properties, and shows the difference if none comes. */
async function untilMatches(read: () => Promise<object>, expected: Record<string, unknown>): Promise<void> {
  const matcher = expect.objectContaining(expected) as { asymmetricMatch(value: object): boolean };
  await until(async () => matcher.asymmetricMatch(await read())).catch(async () => {
    expect(await read()).toMatchObject(expected);
  });
}

/** Defines the tests of the bundled broker's accounts and alarms. The caller starts and removes the system that `running` returns. */
export function describeLimitedBroker(running: () => RunningSystem): void {
  const read = (file: string) => JSON.parse(readFileSync(join(running().folder, file), 'utf8')) as Record<string, string>;
  const accountOf = (service: string): string => settingsOf(running(), service as Part)['AMQP_URL'] ?? '';
  const mainAccount = (): string =>
    Object.assign(new URL(accountOf('intake')), { username: 'safeguard', password: read('secrets/passwords.json')['broker'] }).href;

  async function call(user: string, path: string, body?: object): Promise<{ status: number; body: Answer }> {
    const authorization = `Bearer ${await running().token(user)}`;
    const response = await fetch(`${running().address}/api/${path}`, {
      headers: { authorization, 'content-type': 'application/json', 'idempotency-key': randomUUID() },
      ...(body && { method: 'POST', body: JSON.stringify(body) }),
    });
    return { status: response.status, body: JSON.parse((await response.text()) || '{}') as Answer };
  }

  describe('each service has a broker account of its own', () => {
    test.each(FORBIDDEN)('%s may not %s', async (service, _what, attempt) => {
      expect(await outcomeOf(accountOf(service), attempt)).toContain('ACCESS_REFUSED');
    });

    test('every service resends its messages', async () => {
      await register(running(), 'resent', 2, () => undefined);
      expect(await requestResend(mainAccount(), 60_000)).toEqual([]);
      const settled = { returns: 2, reviewedOtherThanOnce: 0, onTheWay: 0, unsent: 0, deadLetters: 0 };
      await untilMatches(() => tally(running(), 'resent'), settled);
    });

    test('a service stores, replays and discards a dead letter', async () => {
      const probe = await Probe.open(mainAccount());
      await probe.sendEvent(submitted(), { key: PartnerOut.type });
      await probe.close();
      const letters = 'dead-letters/intake';
      const next = async () => (await call('otto.operator', letters)).body.items[0]?.deadLetterId;
      const why = 'This test sent a message that intake does not take.';
      expect(await call('otto.operator', `${letters}/${await until(next)}/replay`, { why })).toMatchObject({ status: 204 });
      expect(await call('otto.operator', `${letters}/${await until(next)}/discard`, { why })).toMatchObject({ status: 204 });
    });
  });

  test.each([
    ['memory', 'rabbit_alarm:set_alarm({{resource_limit, memory, node()}, []}).'],
    ['disk', 'rabbit_alarm:set_alarm({{resource_limit, disk, node()}, []}).'],
  ])('during a broker %s alarm, no service is reported as ready, and a return can still be stopped', async (resource, raise) => {
    const epmdPort = Number(read('rabbitmq/epmd.json')['mark']?.split(' ')[1]);
    const control = { ...testControl(), home: join(running().folder, 'rabbitmq'), epmdPort };
    await register(running(), `alarm-${resource}`, 1, () => undefined);
    const { body } = await call('olga.officer', 'returns');
    await evaluate(control, raise);
    try {
      const degraded = { status: 'not-ready', checks: expect.objectContaining({ messaging: 'up', publishing: 'down' }) as object };
      const all = { intake: degraded, 'country-risk': degraded, 'reintegration-partner': degraded, notification: degraded };
      await untilMatches(async () => (await call('otto.operator', 'health')).body, all);
      const own = await fetch(`http://127.0.0.1:${settingsOf(running(), 'intake')['PORT'] ?? ''}/health/ready`);
      expect([own.status, await own.json()]).toMatchObject([200, { status: 'degraded' }]);
      const stop = await call('sara.senior', `returns/${body.items[0]?.caseRef ?? ''}/stop`, { reasons: 'A court has ordered a stay.' });
      expect(stop).toMatchObject({ status: 201 });
    } finally {
      await evaluate(control, `rabbit_alarm:clear_alarm({resource_limit, ${resource}, node()}).`);
    }
    await running().ready();
  });
}
