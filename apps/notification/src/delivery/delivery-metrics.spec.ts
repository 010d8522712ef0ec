import { metrics } from '@safeguard/platform';
import { alerts, service, useAlertFixture } from '../../test/alert-fixture.js';
import { attention } from '../../test/harness.js';

useAlertFixture();

async function valueOf(series: string): Promise<number | undefined> {
  const line = (await metrics.metrics()).split('\n').find((each) => each.startsWith(`${series} `));
  return line === undefined ? undefined : Number(line.slice(series.length));
}
const undelivered = async () => [
  await valueOf('notification_undelivered{channel="email"}'),
  await valueOf('notification_undelivered_age_seconds{channel="email"}'),
];
async function raiseForSubscriber(): Promise<void> {
  await service.call('olga.officer', 'post', '/api/subscriptions', { channel: 'email', address: 'reader@example.org', topics: ['AL-02'] });
  await service.send(attention());
  await service.due();
}

test('counts mail as undelivered, with its age, until the host accepts it', async () => {
  expect(await undelivered()).toEqual([0, 0]);
  service.mail.refusing = 451;
  await raiseForSubscriber();
  service.clock.advance({ minutes: 20 });
  expect(await undelivered()).toEqual([1, 1_200]);
  service.mail.refusing = null;
  await service.due();
  expect(await undelivered()).toEqual([0, 0]);
});

test('mail that is held for later does not count', async () => {
  service.mail.refusing = 451;
  await raiseForSubscriber();
  await service.rows(`UPDATE delivery SET attempts = 0, attempt_at = '2027-03-02T07:00Z'`);
  expect(await undelivered()).toEqual([0, 0]);
});

test('mail to an unknown address counts as abandoned', async () => {
  const before = await valueOf('notification_abandoned_total{channel="email"}');
  service.mail.refusing = 550;
  await raiseForSubscriber();
  expect(await valueOf('notification_abandoned_total{channel="email"}')).toBe((before ?? 0) + 1);
});

test('an alert is overdue from its deadline, through its escalation, until somebody acknowledges it', async () => {
  const overdue = () => valueOf('notification_alerts_overdue{severity="high"}');
  await raiseForSubscriber();
  const [alert] = await alerts('olga.officer', '?code=AL-02');
  expect(await overdue()).toBe(0);
  service.clock.set('2027-03-02T09:00:01.000Z');
  expect(await overdue()).toBe(1);
  await service.due();
  expect(await overdue()).toBe(1);
  expect((await service.call('olga.officer', 'post', `/api/alerts/${alert!.alertId}/acknowledgement`, {})).status).toBeLessThan(300);
  expect(await overdue()).toBe(0);
});

test('without the database these gauges have no value, and the version is still reported', async () => {
  await service.database.whileUnavailable(async () => {
    expect(await undelivered()).toEqual([undefined, undefined]);
    expect(await metrics.metrics()).toMatch(/^safeguard_build_info\{version="\d+\.\d+\.\d+.*"\} 1$/m);
  });
});
