import request from 'supertest';
import { attention, NotificationHarness } from '../../../test/harness.js';
import { icsOf } from './ics.js';

let service: NotificationHarness;

beforeAll(async () => {
  service = await NotificationHarness.start();
});
afterAll(() => service.stop());
beforeEach(() => service.reset());

const feed = async () => new URL(String((await service.call('olga.officer', 'post', '/api/subscriptions/calendar')).body.url)).pathname;
const read = (path: string) => request(service.app.getHttpServer()).get(path);

test("lists the caller's deadlines, with codes and references only, until they are met", async () => {
  const path = await feed();
  const raised = attention({ dueAt: '2027-03-05T12:00:00.000Z' });
  await service.send(raised, attention({ audience: [{ role: 'officer', organisation: 'authority-south' }] }));
  const { text } = await read(path)
    .expect(200)
    .expect('content-type', /^text\/calendar/);
  expect(text.match(/BEGIN:VEVENT/g)).toHaveLength(1);
  const unfolded = text.replaceAll('\r\n ', '');
  for (const line of ['DTSTART:20270305T120000Z', 'SUMMARY:AL-02 (high)']) expect(unfolded).toContain(line);
  expect(unfolded).toContain(raised.caseRef);
  expect(unfolded).not.toMatch(/SG-|olga/);
});

test('old acknowledged alerts displace no deadline from the feed, and acknowledging removes an acknowledgement deadline', async () => {
  const path = await feed();
  const [taken, ahead] = [attention(), attention({ dueAt: '2027-03-05T12:00:00.000Z' })];
  await service.send(taken, ahead);
  await service.db.query(`UPDATE alert SET state = 'acknowledged', acknowledged_by = 'olga'`);
  const unfolded = async () => (await read(path)).text.replaceAll('\r\n ', '');
  expect(await unfolded()).not.toContain(taken.caseRef);
  await service.db.query(
    `WITH old AS (INSERT INTO alert (alert_id, dedupe_key, code, severity, reasons, audience, state, acknowledged_by, raised_at, due_at)
       SELECT gen_random_uuid(), n, 'AL-08', 'high', '{}', '[]', 'acknowledged', 'olga', '2026-01-01', '2026-01-02' FROM generate_series(1, 500) n RETURNING *)
     INSERT INTO alert_audience (tag, raised_at, alert_id, severity) SELECT 'officer', raised_at, alert_id, severity FROM old`,
  );
  expect(await unfolded()).toContain(ahead.caseRef);
});

test('responds with 404 for a replaced, revoked or forged URL', async () => {
  const first = await feed();
  const second = await feed();
  await read(first).expect(404);
  await read(second).expect(200);
  await read(second.replace(/.\.ics$/, 'x.ics')).expect(404);
  await read(second.replace(/\.ics$/, '.x.ics')).expect(404);
  await read('/api/calendar/none').expect(404);
  expect((await service.call('olga.officer', 'delete', '/api/subscriptions/calendar')).status).toBe(204);
  await read(second).expect(404);
});

test('lines are folded below 75 bytes without breaking a character, and text is escaped', () => {
  const summary = 'مرجع; '.repeat(40);
  const deadline = { id: 'a', version: 1, summary, description: 'a,b\nc\\d', dueAt: new Date(0), link: 'https://example.org/alerts/a' };
  const ics = icsOf([deadline], new Date(0));
  expect(ics.split('\r\n').every((line) => Buffer.byteLength(line) <= 75)).toBe(true);
  const unfolded = ics.replaceAll('\r\n ', '');
  expect(unfolded).toContain(`SUMMARY:${summary.replaceAll(';', '\\;')}`);
  expect(unfolded).toContain('DESCRIPTION:a\\,b\\nc\\\\d');
});
