import { AttentionCleared, AttentionRaised } from '@safeguard/contracts';
import { COORDINATOR, BASELINE_SERVICES, facts, OPERATOR, OTHER, PartnerHarness, TODAY } from '../../../test/harness.js';

let service: PartnerHarness;
beforeAll(async () => {
  service = await PartnerHarness.start();
  await service.watch(AttentionRaised, AttentionCleared);
});
afterAll(() => service.stop());
beforeEach(async () => {
  service.clock.set(`${TODAY}T09:00:00.000Z`);
  await service.emptyDirectory();
});

const SHELTER = [...BASELINE_SERVICES, 'SV-03', 'SV-04'];
const homeless = () => facts({ facts: { ...facts().facts, safeHousing: 'no' } });

test("a coordinator sets one night's free beds in one call; reservations stay, and nothing more is booked", async () => {
  const { partnerId, serviceIds } = await service.partner('ngo-harbour', { services: SHELTER, places: 3 });
  const path = `/api/partners/${partnerId}/services/${serviceIds['SV-03']!}/free-places`;
  const { requestId } = await service.requested(homeless());
  expect((await service.confirm(COORDINATOR, requestId, { services: SHELTER })).status).toBe(201);
  const [second, third] = [await service.requested(homeless()), await service.requested(homeless())];

  const stale = await service.call(COORDINATOR, 'post', path, { free: 2, seen: 3, from: '2027-03-30' });
  expect(stale.body).toMatchObject({ status: 412, type: '/problems/revision-changed' });

  // Walk-in clients have filled one night in the middle of every stay.
  const counted = await service.call(COORDINATOR, 'post', path, { free: 0, seen: 2, from: '2027-03-30' });
  expect(counted.status).toBe(200);
  expect(counted.body.days).toEqual([{ day: '2027-03-30', places: 1, held: 1, free: 0 }]);
  const refused = await service.confirm(COORDINATOR, second.requestId, { services: SHELTER });
  expect(refused.body).toMatchObject({ status: 409, left: expect.arrayContaining([{ service: 'SV-03', free: 0 }]) });

  // Raising the usual capacity does not undo the count for that night.
  const [{ version }] = (await service.rows<{ version: number }>('SELECT version FROM partner_service WHERE partner_service_id = $1', [
    serviceIds['SV-03'],
  ])) as [{ version: number }];
  const more = await service.call(COORDINATOR, 'patch', path.replace('/free-places', ''), { places: 9 }, { 'if-match': String(version) });
  expect(more.status).toBe(200);
  expect((await service.confirm(COORDINATOR, second.requestId, { services: SHELTER })).status).toBe(409);

  expect((await service.call(COORDINATOR, 'post', path, { free: 1, from: '2027-03-30' })).status).toBe(200);
  expect((await service.confirm(COORDINATOR, second.requestId, { services: SHELTER })).status).toBe(201);
  expect((await service.confirm(COORDINATOR, third.requestId, { services: SHELTER })).status).toBe(409);
  const shown = await service.call(COORDINATOR, 'get', `${path}?from=2027-03-29&days=2`);
  expect(shown.body.days).toEqual([
    { day: '2027-03-29', places: 9, held: 2, free: 7 },
    { day: '2027-03-30', places: 2, held: 2, free: 0 },
  ]);
});

test('lowering the usual capacity caps the nights counted by hand, but never below their reservations', async () => {
  const { partnerId, serviceIds } = await service.partner('ngo-harbour', { services: SHELTER, places: 5 });
  const path = `/api/partners/${partnerId}/services/${serviceIds['SV-03']!}`;
  await service.call(COORDINATOR, 'post', `${path}/free-places`, { free: 4, from: TODAY, to: '2027-05-15' });
  await service.confirm(COORDINATOR, (await service.requested(homeless())).requestId, { services: SHELTER });
  const lower = (places: number) => service.call(COORDINATOR, 'patch', path, { places }, { 'if-match': '1' });
  expect((await lower(0)).body.type).toBe('/problems/capacity-below-held');
  expect((await lower(2)).status).toBe(200);
  expect((await service.call(COORDINATOR, 'get', `${path}/free-places?from=2027-03-22&days=1`)).body.days).toMatchObject([
    { held: 1, free: 1 },
  ]);
});

test.each([
  ['capacity', 0],
  ['funding', 1],
])('a bed that is withdrawn for %s leaves %i free for the next', async (reason, free) => {
  const { partnerId, serviceIds } = await service.partner('ngo-harbour', { services: SHELTER, places: 1 });
  const { requestId } = await service.requested(homeless());
  await service.confirm(COORDINATOR, requestId, { services: SHELTER });
  await service.call(COORDINATOR, 'post', `/api/support-requests/${requestId}/withdrawal`, { reason });
  const path = `/api/partners/${partnerId}/services/${serviceIds['SV-03']!}/free-places?from=2027-03-21&days=2`;
  expect((await service.call(COORDINATOR, 'get', path)).body.days).toMatchObject([{ free: 1 }, { held: 0, free }]);
});

test('an update without dates sets the free places for every day from now on and keeps reservations', async () => {
  const { partnerId, serviceIds } = await service.partner('ngo-harbour', { places: 5 });
  const { requestId } = await service.requested(facts());
  expect((await service.confirm(COORDINATOR, requestId)).status).toBe(201);
  const path = `/api/partners/${partnerId}/services/${serviceIds['SV-23']!}/free-places`;
  expect((await service.call(COORDINATOR, 'post', path, { free: 2 })).body.places).toBe(2);
  expect((await service.call(COORDINATOR, 'get', `${path}?from=2027-03-21&days=2`)).body.days).toEqual([
    { day: '2027-03-21', places: 2, held: 0, free: 2 },
    { day: '2027-03-22', places: 3, held: 1, free: 2 },
  ]);
});

test('a machine account’s update without dates can close any day, but cannot reopen reserved or closed days', async () => {
  const { partnerId, serviceIds } = await service.partner('ngo-harbour', { places: 2 });
  await service.confirm(COORDINATOR, (await service.requested(facts())).requestId);
  const path = `/api/partners/${partnerId}/services/${serviceIds['SV-23']!}/free-places`;
  await service.call(COORDINATOR, 'post', path, { free: 0, from: '2027-03-21' });
  const authorization = `Bearer ${await service.issuer.forgedToken(COORDINATOR, { claims: { machine: true } })}`;
  const after = async (free: number) => {
    await service.call(COORDINATOR, 'post', path, { free }, { authorization });
    const { body } = await service.call(COORDINATOR, 'get', `${path}?from=2027-03-20&days=3`);
    return (body.days as { free: number }[]).map((day) => day.free);
  };
  expect(await after(2)).toEqual([2, 0, 1]);
  expect(await after(0)).toEqual([0, 0, 0]);
  expect(await after(3)).toEqual([3, 0, 2]);
});

test('reserves each service only for its own period, so that a single place becomes free again afterwards', async () => {
  await service.partner('ngo-harbour', { places: 1 });
  const first = await service.requested(facts());
  expect((await service.confirm(COORDINATOR, first.requestId)).status).toBe(201);
  const kept = await service.rows<{ code: string; from: string; until: string }>(
    `SELECT s.code, min(c.month + d.n::integer - 1)::text AS from, max(c.month + d.n::integer - 1)::text AS until
     FROM capacity_month c JOIN partner_service s USING (partner_service_id), unnest(c.held) WITH ORDINALITY AS d (held, n)
     WHERE d.held = 1 GROUP BY 1 ORDER BY 1`,
  );
  // The confirmation covers the period until 28 March. Places are reserved from then for a day, 14 days, three months or a year
  // (docs/reference/generated/codes.md#services).
  const until = { 'SV-01': '2027-03-28', 'SV-02': '2027-03-28', 'SV-24': '2027-04-10', 'SV-26': '2028-03-26' };
  expect(kept).toEqual(BASELINE_SERVICES.map((code) => ({ code, from: '2027-03-22', until: { ...until }[code] ?? '2027-06-25' })));

  const later = { travelWindow: { earliest: '2027-07-05', latest: '2027-07-07' } };
  const second = await service.requested(facts(later));
  const services = BASELINE_SERVICES.filter((code) => code !== 'SV-26');
  expect(await service.rows('SELECT services FROM offer WHERE support_request_id = $1', [second.requestId])).toEqual([{ services }]);
  const confirmation = { services, coversFrom: '2027-07-05', coversTo: '2027-07-07' };
  expect((await service.confirm(COORDINATOR, second.requestId, confirmation)).status).toBe(201);
});

test.each([
  ['SV-23', { free: 1, to: '2027-03-30' }, '#/from', 'first-day'],
  ['SV-03', { free: 1, from: '2027-02-01' }, '#/from', 'not-past'],
  ['SV-03', { free: 1, from: '2027-03-30', to: '2027-03-29' }, '#/to', 'after-from'],
  ['SV-03', { free: 1, from: '2027-03-30', to: '2028-03-29' }, '#/to', 'most-days'],
  ['SV-03', { free: -1, from: '2027-03-30' }, '#/free', 'min'],
  ['SV-03', { free: 1, from: '30.3.2027' }, '#/from', 'is-day'],
  ['SV-03', { free: 1, from: null }, '#/from', 'is-day'],
  ['SV-03', { free: 1, from: '2027-03-30', to: null }, '#/to', 'is-day'],
])('%s %j is refused at %s: %s', async (code, body, pointer, rule) => {
  const { partnerId, serviceIds } = await service.partner('ngo-harbour', { services: SHELTER });
  const answer = await service.call(COORDINATOR, 'post', `/api/partners/${partnerId}/services/${serviceIds[code]!}/free-places`, body);
  expect(answer).toMatchObject({ status: 422, body: { errors: [{ pointer, rule }] } });
});

test("only an operator may update another partner's capacity", async () => {
  const { partnerId, serviceIds } = await service.partner('ngo-harbour');
  const path = `/api/partners/${partnerId}/services/${serviceIds['SV-23']!}/free-places`;
  expect((await service.call(OTHER, 'post', path, { free: 1 })).status).toBe(404);
  expect((await service.call(OTHER, 'post', `/api/partners/${partnerId}/counted`)).status).toBe(404);
  expect((await service.call(OPERATOR, 'post', path, { free: 1 })).status).toBe(200);
});

test('sends one reminder about capacity figures that are 14 days old, which stays open until the partner responds', async () => {
  const { partnerId } = await service.partner('ngo-harbour');
  const key = `AL-09:capacity:${partnerId}`;
  const asked = () => service.published(AttentionRaised, ({ dedupeKey }) => dedupeKey === key);
  service.clock.advance({ days: 13 });
  await service.due();
  await service.settled();
  expect(asked()).toEqual([]);
  service.clock.advance({ days: 1 });
  await service.due();
  await service.due();
  const expected = {
    severity: 'info',
    audience: [{ role: 'partner-coordinator', organisation: 'ngo-harbour' }],
    reasons: ['capacity', 'reminder'],
  };
  expect(await service.expectPublished(AttentionRaised, ({ dedupeKey }) => dedupeKey === key)).toMatchObject(expected);
  expect((await service.call(COORDINATOR, 'post', `/api/partners/${partnerId}/counted`)).status).toBe(200);
  await service.due();
  await service.expectPublished(AttentionCleared, ({ dedupeKey }) => dedupeKey === key);
  await service.settled();
  expect(asked()).toHaveLength(1);
  service.clock.advance({ days: 14 });
  await service.due();
  await service.settled();
  expect(asked()).toHaveLength(2);
});
