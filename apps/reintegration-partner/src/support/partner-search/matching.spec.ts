import { messageOf, REGION_CONTAINERS, regionContains, ReturnRevised } from '@safeguard/contracts';
import { facts, PartnerHarness, COORDINATOR, OPERATOR, OTHER } from '../../../test/harness.js';

let service: PartnerHarness;

beforeAll(async () => {
  service = await PartnerHarness.start();
});
afterAll(() => service.stop());
beforeEach(() => service.emptyDirectory());

test('explains the choice of partners to the authority, and reveals nearness to a place of risk to nobody else', async () => {
  const first = await service.partner('ngo-harbour', { partner: { specialisations: ['trafficking'] } });
  const second = await service.partner('ngo-lighthouse', { services: ['SV-01'], partner: { specialisations: [] } });
  const near = await service.partner('ngo-near', { place: { premises: ['MD-CU'] }, partner: { languages: ['fr'] } });
  const full = await service.partner('ngo-full', { services: ['SV-01'], places: 0 });
  await service.partner('ngo-north', { place: { regions: ['MD-BA'] } });
  const { requestId } = await service.requested(facts({ excludedPlaces: ['MD-CU'] }));
  const path = `/api/support-requests/${requestId}/matching`;
  const { body } = await service.call('olga.officer', 'get', path);
  expect(body).toMatchObject({ suitable: 2, notSuitable: 2, elsewhere: 1, shortNotice: [] });
  expect(body.partners).toEqual([
    expect.objectContaining({
      partnerId: first.partnerId,
      name: expect.stringMatching(/./),
      rank: 1,
      asked: expect.objectContaining({ state: 'open' }),
    }),
    expect.objectContaining({ partnerId: second.partnerId, rank: 2, asked: null, gives: ['SV-01'] }),
  ]);
  expect(body.excluded).toHaveLength(2);
  expect(body.excluded).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ partnerId: near.partnerId, obstacles: ['place-excluded', 'language'] }),
      expect.objectContaining({ partnerId: full.partnerId, obstacles: ['capacity', 'service'] }),
    ]),
  );
  expect((await service.confirm(COORDINATOR, requestId)).status).toBe(201);
  const confirmedPartners = [
    expect.objectContaining({ partnerId: first.partnerId, asked: expect.objectContaining({ state: 'confirmed' }) }),
  ];
  for (const reader of ['olga.officer', 'mona.monitor'] as const)
    expect((await service.call(reader, 'get', path)).body.partners).toEqual(expect.arrayContaining(confirmedPartners));
  const monitor = await service.call('mona.monitor', 'get', path);
  expect(JSON.stringify(monitor.body)).not.toContain('place-excluded');
  expect((await service.call('oskar.officer', 'get', path)).status).toBe(404);
  for (const user of [COORDINATOR, OPERATOR]) expect((await service.call(user, 'get', path)).status).toBe(403);
});

test('a partner that the person names is barred from every revision, and not told why; a senior officer can undo it', async () => {
  const { partnerId } = await service.partner('ngo-harbour');
  const message = facts();
  const { requestId } = await service.requested(message);
  expect((await service.confirm(COORDINATOR, requestId, { conditions: ['arrival-by-day'] })).status).toBe(201);
  await service.partner('ngo-lighthouse');
  const at = (what: string): string => `/api/support-requests/${requestId}/${what}`;
  const statusOf = async (user: Parameters<typeof service.call>[0], what: string, body: object = { partnerId }) =>
    (await service.call(user, 'post', at(what), body)).status;
  const sees = async (user: typeof COORDINATOR): Promise<number> =>
    (await service.call(user, 'get', '/api/support-requests')).body.items.length;
  expect((await service.call('olga.officer', 'get', at('notes'))).body.conditions).toEqual(['arrival-by-day']);
  expect([
    await statusOf('oskar.officer', 'bar'),
    await statusOf(OTHER, 'bar'),
    await statusOf('olga.officer', 'bar', { partnerId: requestId }),
  ]).toEqual([404, 403, 422]);
  expect([await statusOf('olga.officer', 'bar', { partnerId: 'x' }), await statusOf('olga.officer', 'bar')]).toEqual([422, 200]);
  expect([await sees(COORDINATOR), await sees(OTHER), (await service.confirm(COORDINATOR, requestId)).status]).toEqual([0, 1, 404]);
  const outcomeSql = `SELECT k.state, k.end_reason, o.decline_reason FROM confirmation k JOIN offer o USING (case_ref, partner_id) WHERE case_ref = $1`;
  expect(await service.rows(outcomeSql, [message.caseRef])).toEqual([{ state: 'lapsed', end_reason: 'time', decline_reason: null }]);
  expect((await service.call('olga.officer', 'get', at('matching'))).body).toMatchObject({ suitable: 1, barred: [{ partnerId }] });
  const moved = (revision: number, latest: string) =>
    messageOf(ReturnRevised, { ...message, revision, travelWindow: { earliest: '2027-03-22', latest } });
  await service.requested(moved(2, '2027-03-25'));
  expect(await sees(COORDINATOR)).toBe(0);
  expect([await statusOf('olga.officer', 'bar/end'), await statusOf('sara.senior', 'bar/end')]).toEqual([403, 200]);
  await service.requested(moved(3, '2027-03-26'));
  expect(await sees(COORDINATOR)).toBe(1);
});

test('lists each service for which the travel window gives less than the usual notice', async () => {
  await service.partner('ngo-harbour');
  const { requestId } = await service.requested(facts({ travelWindow: { earliest: '2027-03-04', latest: '2027-03-05' } }));
  const { body } = await service.call('olga.officer', 'get', `/api/support-requests/${requestId}/matching`);
  expect(body.shortNotice).toContainEqual({ code: 'SV-16', readyFrom: '2027-03-08' });
  expect(body.shortNotice).not.toContainEqual(expect.objectContaining({ code: 'SV-01' }));
});

test('the database and matching agree on which regions contain which', async () => {
  const codes = [...REGION_CONTAINERS].flatMap(([region, containers]) => [region, ...containers]).filter((_, index) => index % 17 === 0);
  const pairs = [...codes, 'GB-ENG', 'GB-KEN', 'MD-CU'].flatMap((one) =>
    ['PH-14', 'PH-LAS', 'GB-ENG', 'GB-KEN', one].map((of) => [of, one]),
  );
  for (const [region, containers] of REGION_CONTAINERS)
    for (const container of containers) pairs.push([container, region], [region, container]);
  const rows = await service.rows<{ said: string }>(
    `SELECT region_contains(p[1], p[2]) AS said FROM unnest(string_to_array('${pairs.map((pair) => pair.join(' ')).join(',')}', ',')) WITH ORDINALITY
       AS u (pair, at), string_to_array(pair, ' ') AS p ORDER BY at`,
  );
  expect(rows.map(({ said }) => said)).toEqual(pairs.map(([container = '', region = '']) => regionContains(container, region)));
});
