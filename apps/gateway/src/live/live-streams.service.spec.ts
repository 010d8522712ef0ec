import { accountPseudonym, AlertRaised, messageOf, ReturnStatusChanged } from '@safeguard/contracts';
import { Module } from '@nestjs/common';
import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import { MESSAGING_SQL, MessagingModule, Outbox } from '@safeguard/messaging';
import { PersistenceModule, SYSTEM, Transactions } from '@safeguard/persistence';
import { createService, loadConfig, newId } from '@safeguard/platform';
import { testDatabase, testSchema, testIssuer, testVhost, until } from '@safeguard/testing';
import type { TestDatabase, TestIssuer, TestVhost } from '@safeguard/testing';
import type { DemoUserName } from '@safeguard/identity';
import { get } from 'node:http';
import type { IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { DataSource } from 'typeorm';
import { Probe } from '../../../../libs/messaging/test/harness.js';
import { sessionStore } from '../../test/session-store.js';
import type { SessionStore } from '../../test/session-store.js';
import { GatewayConfig } from '../gateway.config.js';
import { gatewayOptions } from '../gateway.service-options.js';

/** Collects a stream's text as it arrives. */
class Watcher {
  text = '';
  ended = false;
  constructor(readonly response: IncomingMessage) {
    response.setEncoding('utf8');
    response.on('data', (chunk: string) => (this.text += chunk));
    response.on('close', () => (this.ended = true));
  }
  get kinds(): string[] {
    return [...this.text.matchAll(/^event: (?!heartbeat)(.+)$/gm)].map((match) => match[1] ?? '');
  }
}

describe('live streams', () => {
  let issuer: TestIssuer;
  let sessions: SessionStore;
  let vhost: TestVhost;
  let database: TestDatabase;
  let publisher: NestFastifyApplication;
  let gateway: NestFastifyApplication;
  const watchers: Watcher[] = [];

  const open = async (user: DemoUserName, headers: Record<string, string> = {}): Promise<IncomingMessage> => {
    const authorization = `Bearer ${await issuer.token(user)}`;
    const { port } = gateway.getHttpServer().address() as AddressInfo;
    return new Promise((resolve, reject) => {
      get({ port, host: '127.0.0.1', path: '/api/alerts/stream', headers: { authorization, ...headers }, agent: false }, resolve).on(
        'error',
        reject,
      );
    });
  };
  const watch = async (user: DemoUserName, headers?: Record<string, string>): Promise<Watcher> => {
    const watcher = new Watcher(await open(user, headers));
    watchers.push(watcher);
    await until(() => watcher.kinds.includes('resync'));
    return watcher;
  };
  const publish = (...messages: object[]): Promise<void> =>
    publisher.get(Transactions).run(SYSTEM, (tx) => publisher.get(Outbox).add(tx, messages));
  const alert = (role: string, organisation?: string): AlertRaised =>
    messageOf(AlertRaised, {
      alertId: newId(),
      version: 1,
      code: 'AL-02',
      severity: 'high',
      caseRef: newId(),
      country: null,
      audience: [organisation === undefined ? { role } : { role, organisation }],
      at: '2030-01-01T00:00:00Z',
    });
  const status = (authority: string, lawyer?: DemoUserName): ReturnStatusChanged =>
    messageOf<ReturnStatusChanged>(ReturnStatusChanged, {
      ...(lawyer && {
        invited: [{ role: 'representative', account: accountPseudonym({ userId: `${issuer.issuers[0]!.issuer}|${lawyer}` }) }],
      }),
      caseRef: newId(),
      revision: 1,
      version: 7,
      authority,
      destinationCountry: null,
      at: '2030-01-01T00:00:00Z',
      from: null,
      to: 'under-review',
      reasons: ['SG-03'],
    });

  beforeAll(async () => {
    sessions = await sessionStore();
    [issuer, vhost, database] = await Promise.all([testIssuer(), testVhost(), testDatabase('notification', testSchema('', MESSAGING_SQL))]);
    @Module({
      imports: [
        PersistenceModule.forRoot({ url: database.ownerUrl, entities: [] }),
        MessagingModule.forRoot({ service: 'notification', url: vhost.url }),
      ],
    })
    class PublisherModule {}
    publisher = await createService({ name: 'notification', module: PublisherModule });
    const away = 'http://127.0.0.1:1';
    const config = loadConfig(GatewayConfig, {
      INTAKE_URL: away,
      COUNTRY_RISK_URL: away,
      REINTEGRATION_PARTNER_URL: away,
      NOTIFICATION_URL: away,
      ...sessions.environment,
      AMQP_URL: vhost.url,
      OIDC_ISSUERS: JSON.stringify(issuer.issuers),
      GATEWAY_HEARTBEAT_SECONDS: '1',
      GATEWAY_STREAMS_PER_CALLER: '40',
    });
    gateway = await createService(gatewayOptions(config));
    await gateway.listen(0, '127.0.0.1');
    const first = await watch('mona.monitor');
    // The feed is live once something arrives.
    await until(async () => {
      await publish(alert('monitor'));
      return first.kinds.includes('alert.raised');
    });
    // Waits until all these alerts have been delivered, including repeats, so that later watchers receive none of them.
    await until(async () => (await publisher.get(DataSource).query<unknown[]>('SELECT FROM outbox LIMIT 1')).length === 0);
    const last = alert('monitor');
    await publish(last);
    await until(() => first.text.includes(last.alertId));
  });
  afterAll(async () => {
    for (const watcher of watchers) watcher.response.destroy();
    await gateway.close();
    await publisher.close();
    await Promise.all([vhost.remove(), database.drop(), sessions.remove(), issuer.close()]);
  });

  test('drops an event of an unknown version or shape, and delivers the next one', async () => {
    const [watcher, probe] = await Promise.all([watch('olga.officer'), Probe.open(vhost.url)]);
    const next = alert('officer');
    await probe.sendEvent(alert('officer'), { headers: { 'cloudEvents:dataschema': 'urn:safeguard:message:alert.raised:99' } });
    await probe.sendEvent(Object.assign(alert('officer'), { caseRef: 'Maria Example' }));
    await probe.sendEvent(next);
    await probe.close();
    await until(() => watcher.text.includes(next.alertId));
    expect(watcher.kinds).toEqual(['resync', 'alert.raised']);
  });

  test('each user receives only the events meant for them', async () => {
    const [north, south, monitor, partner] = await Promise.all(
      (['olga.officer', 'oskar.officer', 'mona.monitor', 'carla.coordinator'] as const).map((user) => watch(user)),
    );
    const marker = alert('officer'); // This goes to all officers, so every earlier event has been delivered when it arrives.
    const last = alert('partner-coordinator');
    await publish(alert('officer', 'authority-north'), status('authority-north'), alert('monitor'), marker, last);
    await until(() => north?.text.includes(marker.alertId) && south?.text.includes(marker.alertId) && partner?.text.includes(last.alertId));
    await until(() => monitor?.kinds.includes('return.status-changed') && monitor.kinds.includes('alert.raised'));
    const receivedKinds = (watcher?: Watcher) => [...(watcher?.kinds ?? [])].filter((kind) => kind !== 'resync').sort();
    expect(receivedKinds(north)).toEqual(['alert.raised', 'alert.raised', 'return.status-changed']);
    expect(receivedKinds(south)).toEqual(['alert.raised']);
    expect(receivedKinds(monitor)).toEqual(['alert.raised', 'return.status-changed']);
    expect(receivedKinds(partner)).toEqual(['alert.raised']);
  });

  test('a lawyer is notified only of changes to cases that they were invited to', async () => {
    const lawyer = await watch('rita.representative');
    const [others, own] = [status('authority-north'), status('authority-north', 'rita.representative')];
    await publish(others, own);
    await until(() => lawyer.text.includes(own.caseRef));
    expect(lawyer.text).not.toContain(others.caseRef);
  });

  test('an event carries only its kind, case and version, and nothing of the review', async () => {
    const watcher = await watch('olga.officer');
    const change = status('authority-north');
    await publish(change);
    await until(() => watcher.text.includes(change.caseRef));
    const data = /data: (\{"kind":"return.status-changed".*\})/.exec(watcher.text)?.[1] ?? '{}';
    expect(JSON.parse(data)).toEqual({ kind: 'return.status-changed', caseRef: change.caseRef, version: 7 });
    expect(watcher.text).not.toContain('SG-03');
  });

  test('a stream begins with a resync event regardless of the client’s last event id, and heartbeats keep it open', async () => {
    const watcher = await watch('olga.officer', { 'last-event-id': 'x'.repeat(500) });
    expect(watcher.response.headers).toMatchObject({
      'content-type': 'text/event-stream; charset=utf-8',
      'cache-control': 'no-store',
      'x-content-type-options': 'nosniff',
    });
    expect(watcher.text).toMatch(/^retry: 3000\n\nevent: resync\n/);
    await until(() => watcher.text.split('event: heartbeat\ndata: {"kind":"heartbeat","live":true,"seconds":1}').length > 2);
  });

  test('a reconnecting client gets its missed events, or a resync if it is too late', async () => {
    const first = await watch('olga.officer');
    const known = alert('officer');
    await publish(known);
    await until(() => first.text.includes(known.alertId));
    const lastEventId = [...first.text.matchAll(/^id: (.+)$/gm)].at(-1)?.[1] ?? '';
    first.response.destroy();
    const [missed, notTheirs, other] = [alert('officer'), alert('officer', 'authority-south'), await watch('oskar.officer')];
    await publish(missed, notTheirs);
    await until(() => other.text.includes(notTheirs.alertId) && other.text.includes(missed.alertId));
    const again = new Watcher(await open('olga.officer', { 'last-event-id': lastEventId }));
    await until(() => again.kinds.includes('resumed'));
    expect(again.kinds).not.toContain('resync');
    expect(again.text).toContain(missed.alertId);
    expect(again.text).not.toContain(notTheirs.alertId);
    again.response.destroy();
    const late = await watch('olga.officer', { 'last-event-id': newId() });
    expect(late.text).toContain('{"kind":"resync","reason":"window-exceeded"}');
  });

  test('a stream ends when the token that opened it expires', async () => {
    const watcher = await watch('olga.officer', { authorization: `Bearer ${await issuer.forgedToken('olga.officer', { expiresIn: 2 })}` });
    await until(() => watcher.ended);
    expect(watcher.response.complete).toBe(true);
  });

  test('many clients can watch at once', async () => {
    const users = ['olga.officer', 'omar.officer', 'sonja.senior', 'oskar.officer'] as const;
    const many = await Promise.all(Array.from({ length: 100 }, (_, index) => watch(users[index % users.length] ?? 'olga.officer')));
    const message = alert('officer');
    await publish(message);
    await until(() => many.every((watcher) => watcher.text.includes(message.alertId)));
    for (const watcher of many) watcher.response.destroy();
  });

  test('limits the number of streams per caller', async () => {
    const own = await Promise.all(Array.from({ length: 40 }, () => watch('milan.monitor')));
    const refused = await open('milan.monitor');
    expect({ status: refused.statusCode, type: refused.headers['content-type'] }).toMatchObject({
      status: 429,
      type: expect.stringContaining('problem+json'),
    });
    refused.destroy();
    for (const watcher of own) watcher.response.destroy();
    await until(async () => {
      const again = await open('milan.monitor');
      again.destroy();
      return again.statusCode === 200;
    });
  });

  test('a shutdown ends streams at once instead of waiting for them', async () => {
    const watcher = await watch('olga.officer');
    await gateway.close();
    await until(() => watcher.ended);
  });
});
