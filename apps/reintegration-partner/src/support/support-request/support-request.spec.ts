import {
  AttentionRaised,
  ReturnRefused,
  ReturnRevised,
  messageOf,
  SupportConfirmed,
  SupportLapsed,
  SupportRequested,
} from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { newId } from '@safeguard/platform';
import { until } from '@safeguard/testing';
import { COORDINATOR, BASELINE_SERVICES, facts, OTHER, PartnerHarness, person, WINDOW } from '../../../test/harness.js';
import { offeredRequests } from './support-request.queries.js';

interface PlanNode {
  readonly 'Relation Name'?: string;
  readonly 'Actual Rows': number;
  readonly 'Actual Loops': number;
  readonly 'Rows Removed by Filter'?: number;
  readonly Plans?: readonly PlanNode[];
}

let service: PartnerHarness;

beforeAll(async () => {
  service = await PartnerHarness.start();
  await service.watch(SupportRequested, SupportConfirmed, SupportLapsed, AttentionRaised);
});
afterAll(() => service.stop());
beforeEach(() => service.emptyDirectory());

const about = (caseRef: string) => (message: { caseRef: string | null }) => message.caseRef === caseRef;

test('asks suitable partners when facts arrive, and publishes the required services with their reasons', async () => {
  const { partnerId } = await service.partner('ngo-harbour');
  const message = facts();
  const { requestId } = await service.requested(message);
  const requested = await service.expectPublished(SupportRequested, about(message.caseRef));
  expect(requested).toMatchObject({
    supportRequestId: requestId,
    version: 1,
    revision: 1,
    country: 'MD',
    region: 'MD-CU',
    partnersAsked: 1,
  });
  expect(requested.services.map((each) => each.code)).toEqual(BASELINE_SERVICES);
  expect(await service.rows('SELECT partner_id, services, state FROM offer WHERE case_ref = $1', [message.caseRef])).toEqual([
    { partner_id: partnerId, services: BASELINE_SERVICES, state: 'open' },
  ]);
});

test('alerts the authority at once, and only once, to a destination without a partner', async () => {
  const first = facts({ destinationCountry: 'GE', destinationRegion: null });
  const second = facts({ destinationCountry: 'GE', destinationRegion: null });
  await service.requested(first);
  await service.requested(second);
  expect(await service.expectPublished(SupportRequested, about(second.caseRef))).toMatchObject({ partnersAsked: 0 });
  const raised = await service.expectPublished(AttentionRaised, (message) => message.country === 'GE');
  expect(raised).toMatchObject({ code: 'AL-09', reasons: expect.arrayContaining(['nobody-suitable']), caseRef: null });
  await service.settled();
  expect(service.published(AttentionRaised, (message) => message.country === 'GE')).toHaveLength(1);
});

test('asks a new partner for services that none could provide before, and clears the alert', async () => {
  const message = facts({ destinationCountry: 'GE', destinationRegion: null });
  await service.requested(message);
  await service.partner('ngo-harbour', { country: 'GE' });
  await service.due();
  expect(await service.rows('SELECT state FROM offer WHERE case_ref = $1', [message.caseRef])).toEqual([{ state: 'open' }]);
  expect(
    await service.expectPublished(SupportRequested, (each) => each.caseRef === message.caseRef && each.partnersAsked === 1),
  ).toMatchObject({
    version: 2,
    revision: 1,
  });
  expect(await service.rows('SELECT FROM destination_without_partner')).toHaveLength(0);
});

test('asks no partner without a country or date, and does not report a lack of partners', async () => {
  await service.partner('ngo-harbour');
  for (const unknown of [{ destinationCountry: null, destinationRegion: null }, { travelWindow: null }]) {
    const message = facts(unknown);
    await service.requested(message);
    expect(await service.expectPublished(SupportRequested, about(message.caseRef))).toMatchObject({ partnersAsked: 0 });
  }
  expect(await service.rows('SELECT FROM destination_without_partner')).toHaveLength(0);
});

test('creates one request per case from duplicate and concurrent messages', async () => {
  await service.partner('ngo-harbour');
  const messages = Array.from({ length: 60 }, () => facts());
  const ids = messages.map(() => newId());
  for (const round of [1, 2]) {
    await Promise.all(
      messages.map((message, index) => service.send(message, round === 1 ? ids[index] : round === 2 ? ids[index] : undefined)),
    );
  }
  await Promise.all(messages.map((message) => service.send(message)));
  await until(async () => (await service.rows('SELECT FROM support_request')).length === 60);
  await service.settled();
  expect(await service.rows('SELECT FROM support_request')).toHaveLength(60);
  expect(await service.rows('SELECT FROM offer')).toHaveLength(60);
  expect(await service.rows('SELECT FROM dead_letter')).toHaveLength(0);
});

const revised = (message: ReturnType<typeof facts>, revision: number, change: Partial<ReturnRevised> = {}) =>
  messageOf(ReturnRevised, { ...message, revision, ...change });

test('applies the newest of out-of-order revisions, and asks no partner for a stale revision', async () => {
  await service.partner('ngo-harbour');
  const message = facts();
  await service.requested(revised(message, 3));
  await service.send(revised(message, 2));
  await service.send(message);
  await service.settled();
  expect(await service.rows('SELECT revision, request_version FROM support_case')).toEqual([{ revision: 3, request_version: 1 }]);
  expect(await service.rows('SELECT revision FROM support_request')).toEqual([{ revision: 3 }]);
});

test('publishes an unchanged revision too, and keeps its offers and confirmations', async () => {
  await service.partner('ngo-harbour');
  await service.partner('ngo-lighthouse');
  const message = facts();
  const { requestId } = await service.requested(message);
  expect((await service.confirm(COORDINATOR, requestId)).status).toBe(201);
  const next = await service.requested(revised(message, 2));
  expect(await service.expectPublished(SupportRequested, (each) => each.caseRef === message.caseRef && each.revision === 2)).toMatchObject({
    version: 2,
    partnersAsked: 1,
  });
  await service.settled();
  expect(service.published(SupportLapsed, about(message.caseRef))).toEqual([]);
  const seen = await service.call(COORDINATOR, 'get', `/api/support-requests/${next.requestId}`);
  expect(seen.body).toMatchObject({ state: 'confirmed', caseRef: message.caseRef });
});

test('new dates within a confirmation shift its validity; dates outside it move the places and need a reaffirmation', async () => {
  const { partnerId, serviceIds } = await service.partner('ngo-harbour', { places: 1 });
  const message = facts();
  const { requestId } = await service.requested(message);
  await service.confirm(COORDINATOR, requestId);
  await service.requested(revised(message, 2, { travelWindow: { earliest: '2027-03-26', latest: '2027-03-28' } }));
  const again = await service.expectPublished(SupportConfirmed, (each) => each.caseRef === message.caseRef && each.version === 2);
  expect(again.validUntil).toBe('2027-03-31T23:59:59.000Z');

  const outside = { travelWindow: { earliest: '2027-04-26', latest: '2027-04-28' } };
  const moved = await service.requested(revised(message, 3, outside));
  expect(await service.expectPublished(SupportLapsed, about(message.caseRef))).toMatchObject({ version: 3, services: BASELINE_SERVICES });
  const confirmation = `SELECT state, covers_from::text AS from, covers_to::text AS to FROM confirmation`;
  expect(await service.rows(confirmation)).toEqual([{ state: 'moved', from: '2027-04-26', to: '2027-04-28' }]);
  const other = await service.requested(facts(outside));
  expect(await service.rows('SELECT FROM offer WHERE support_request_id = $1', [other.requestId])).toEqual([]);
  const waiting = async () => (await service.call(COORDINATOR, 'get', '/api/support-requests?open=true')).body.items as object[];
  expect(await waiting()).toMatchObject([{ supportRequestId: moved.requestId }]);
  expect((await service.call(COORDINATOR, 'post', `/api/support-requests/${moved.requestId}/reaffirmation`)).status).toBe(200);
  expect(await waiting()).toEqual([]);
  expect(await service.expectPublished(SupportConfirmed, (each) => each.caseRef === message.caseRef && each.version === 4)).toMatchObject({
    coversFrom: '2027-04-26',
    coversTo: '2027-04-28',
  });

  const path = `/api/partners/${partnerId}/services/${serviceIds['SV-23']!}/free-places`;
  expect((await service.call(COORDINATOR, 'post', path, { free: 0, from: '2027-08-10' })).status).toBe(200);
  await service.requested(revised(message, 4, { travelWindow: { earliest: '2027-06-28', latest: '2027-06-30' } }));
  await service.expectPublished(SupportLapsed, (each) => each.caseRef === message.caseRef && each.version === 5);
  expect(await service.rows('SELECT state FROM confirmation')).toEqual([{ state: 'released' }]);
  expect(await service.rows('SELECT FROM capacity_month WHERE 0 < ANY (held)')).toEqual([]);
});

test('does not move reservations of a closed service to other days', async () => {
  const { partnerId, serviceIds } = await service.partner('ngo-harbour');
  const message = facts();
  await service.confirm(COORDINATOR, (await service.requested(message)).requestId);
  const path = `/api/partners/${partnerId}/services/${serviceIds['SV-01']!}`;
  expect((await service.call(COORDINATOR, 'patch', path, { active: false }, { 'if-match': '1' })).status).toBe(200);
  await service.requested(revised(message, 2, { travelWindow: { earliest: '2027-04-26', latest: '2027-04-28' } }));
  expect(await service.rows('SELECT state FROM confirmation')).toEqual([{ state: 'released' }]);
});

test('a moved confirmation lapses without a reaffirmation, and others are asked', async () => {
  await service.partner('ngo-harbour');
  const message = facts();
  const { requestId } = await service.requested(message);
  await service.confirm(COORDINATOR, requestId);
  await service.requested(revised(message, 2, { travelWindow: { earliest: '2027-04-26', latest: '2027-04-28' } }));
  await service.partner('ngo-lighthouse');
  service.clock.advance({ days: 8 });
  await service.due();
  await service.due();
  expect(await service.rows('SELECT state FROM confirmation')).toEqual([{ state: 'lapsed' }]);
  expect(await service.rows('SELECT organisation, state FROM offer ORDER BY 1')).toEqual([
    { organisation: 'ngo-harbour', state: 'released' },
    { organisation: 'ngo-lighthouse', state: 'open' },
  ]);
});

test('extending a travel window that has begun leaves the partner time to reaffirm', async () => {
  await service.partner('ngo-harbour');
  const message = facts();
  await service.confirm(COORDINATOR, (await service.requested(message)).requestId);
  service.clock.set('2027-03-23T09:00:00.000Z');
  const { requestId } = await service.requested(revised(message, 2, { travelWindow: { earliest: '2027-03-22', latest: '2027-04-08' } }));
  service.clock.advance({ days: 1 });
  await service.due();
  expect((await service.call(COORDINATOR, 'post', `/api/support-requests/${requestId}/reaffirmation`)).body.state).toBe('standing');
});

test('ends the confirmation when the region changes, or a person or a place of risk is added', async () => {
  await service.partner('ngo-harbour');
  const changes: Partial<ReturnRevised>[] = [
    { destinationRegion: 'MD-BA' },
    { persons: [person(), person({ role: 'accompanying' })] },
    { excludedPlaces: ['MD-BA'] },
  ];
  for (const change of changes) {
    const message = facts();
    const { requestId } = await service.requested(message);
    expect((await service.confirm(COORDINATOR, requestId)).status).toBe(201);
    await service.requested(revised(message, 2, change));
    await service.expectPublished(SupportLapsed, about(message.caseRef));
  }
  expect(await service.rows(`SELECT FROM confirmation WHERE state = 'standing'`)).toHaveLength(0);
});

test('shows a partner no fact, reason or case reference before it has confirmed', async () => {
  await service.partner('ngo-harbour', { services: [...BASELINE_SERVICES, 'SV-19'] });
  const message = facts({
    facts: { ...facts().facts, otherDebts: 'yes', exploitationTypes: ['canary-exploitation'], controlMethods: ['canary-control'] },
  });
  const { requestId } = await service.requested(message);
  for (const path of [`/api/support-requests/${requestId}`, '/api/support-requests?open=true']) {
    const { body, status } = await service.call(COORDINATOR, 'get', path);
    expect(status).toBe(200);
    const text = JSON.stringify(body);
    for (const forbidden of [
      message.caseRef,
      'canary',
      'otherDebts',
      'reasons',
      'revision',
      WINDOW.earliest.slice(0, 9) + '3',
      '"authority":',
    ]) {
      expect(text).not.toContain(forbidden);
    }
    const [item] = (body.items ?? [body]) as Record<string, unknown>[];
    expect(Object.keys(item ?? {}).sort()).toEqual(
      [
        'accessibility',
        'accompanyingChildren',
        'ageBand',
        'answerBy',
        'authorityName',
        'contactPhone',
        'changes',
        'country',
        'excludedPlaces',
        'funding',
        'languages',
        'notes',
        'number',
        'offeredAt',
        'partnerId',
        'partnerName',
        'paused',
        'plannedWeeks',
        'provisional',
        'region',
        'services',
        'state',
        'supportRequestId',
        'version',
      ].sort(),
    );
    expect(item).toMatchObject({ plannedWeeks: { from: '2027-03-22', to: '2027-03-28' }, ageBand: 'adult' });
  }
  await service.confirm(COORDINATOR, requestId);
  const { body } = await service.call(COORDINATOR, 'get', `/api/support-requests/${requestId}`);
  expect(body).toMatchObject({ caseRef: message.caseRef, plannedDates: WINDOW, dependants: 0, treatmentNeeds: [] });
  expect(JSON.stringify(body)).not.toContain('otherDebts');
});

test('an organisation gets 404 when it reads or changes a request that was not offered to it', async () => {
  await service.partner('ngo-harbour');
  const { requestId } = await service.requested(facts());
  const read = await service.call(OTHER, 'get', `/api/support-requests/${requestId}`);
  expect(read.status).toBe(404);
  expect((await service.call(OTHER, 'get', '/api/support-requests')).body.items).toEqual([]);
  for (const [act, body] of [
    ['decline', { reason: 'capacity' }],
    ['withdrawal', { reason: 'capacity' }],
    ['reaffirmation', {}],
  ] as const) {
    expect((await service.call(OTHER, 'post', `/api/support-requests/${requestId}/${act}`, body)).status).toBe(404);
  }
  expect((await service.confirm(OTHER, requestId)).status).toBe(404);
});

test('the authority and the monitor read needs with their reasons; another authority does not', async () => {
  await service.partner('ngo-harbour');
  const message = facts();
  const { requestId } = await service.requested(message);
  const officer = await service.call('olga.officer', 'get', `/api/support-requests/${requestId}`);
  expect(officer.body).toMatchObject({ caseRef: message.caseRef, revision: 1, current: true, partnersAsked: 1 });
  expect(officer.body.services).toContainEqual({ code: 'SV-01', reasons: ['always'] });
  expect((await service.call('oskar.officer', 'get', `/api/support-requests/${requestId}`)).status).toBe(404);
  expect((await service.call('mona.monitor', 'get', `/api/support-requests?caseRef=${message.caseRef}`)).body.items).toHaveLength(1);
  const open = await service.call('olga.officer', 'get', `/api/support-requests?open=true&caseRef=${message.caseRef}`);
  expect(open.body.items).toHaveLength(1);
});

test('a request for which nobody was found is open until it is superseded or its case is closed', async () => {
  const message = facts();
  const open = async () => (await service.call('olga.officer', 'get', '/api/support-requests?open=true')).body.items as object[];
  await service.requested(message);
  await service.requested(messageOf(ReturnRevised, { ...message, revision: 2 }));
  expect(await open()).toMatchObject([{ revision: 2 }]);
  expect((await service.call('mona.monitor', 'get', '/api/support-requests?open=true')).body.items).toEqual(await open());
  const { caseRef, authority, recordedAt: at } = message;
  await service.send(messageOf(ReturnRefused, { caseRef, authority, at, revision: 2, version: 9, destinationCountry: 'MD' }));
  await service.settled();
  expect(await open()).toEqual([]);
});

test('lists continue from a cursor without gaps or repeats', async () => {
  await service.partner('ngo-harbour', { places: 100 });
  await Promise.all(Array.from({ length: 25 }, () => service.requested(facts())));
  for (const user of [COORDINATOR, 'olga.officer'] as const) {
    const seen: string[] = [];
    for (let path = '/api/support-requests?open=true&limit=10'; ;) {
      const { body } = await service.call(user, 'get', path);
      seen.push(...(body.items as { supportRequestId: string }[]).map((item) => item.supportRequestId));
      if (body.nextCursor === undefined) break;
      path = `/api/support-requests?open=true&limit=10&cursor=${String(body.nextCursor)}`;
    }
    expect(seen).toHaveLength(25);
    expect(new Set(seen).size).toBe(25);
  }
});

test.each([
  ['what a partner has to answer', { organisation: 'ngo-harbour', open: true, arriving: false }],
  ['what a liaison has to answer', { organisation: null, open: true, arriving: false }],
  ['a page of all', { organisation: 'ngo-harbour', open: false, arriving: false }],
] as const)('%s is found without reading old confirmations', async (_, which) => {
  await service.partner('ngo-harbour');
  await service.requested(facts());
  const client = await service.db.connect();
  await client.query(`SET session_replication_role = replica;
    INSERT INTO offer SELECT (jsonb_populate_record(o, jsonb_build_object('offer_id', gen_random_uuid(), 'case_ref', gen_random_uuid(),
      'state', 'confirmed', 'by_liaison', true))).* FROM offer o, generate_series(1, 3000);
    RESET session_replication_role; ANALYZE offer`);
  let read = 0;
  const count = (node: PlanNode): void => {
    if (node['Relation Name'] === 'offer') read += (node['Actual Rows'] + (node['Rows Removed by Filter'] ?? 0)) * node['Actual Loops'];
    for (const each of node.Plans ?? []) count(each);
  };
  const explained = {
    query: async (sql: string, values: unknown[]) => {
      const { rows } = await client.query<{ 'QUERY PLAN': [{ Plan: PlanNode }] }>(`EXPLAIN (ANALYZE, FORMAT JSON) ${sql}`, values);
      for (const row of rows) count(row['QUERY PLAN'][0].Plan);
      return [];
    },
  };
  await offeredRequests(explained as unknown as Tx, { ...which, caseRef: null }, null, 50);
  client.release();
  expect(read).toBeLessThan(300);
});

test.each([
  ['?cursor=nonsense', 400],
  ['?cursor=WyJhIiwiYiJd', 400],
  ['?limit=0', 422],
  ['?open=perhaps', 422],
  ['?unknown=1', 422],
  ['/no-uuid', 400],
])('bad input %s is %i, never 500', async (path, status) => {
  expect((await service.call(COORDINATOR, 'get', `/api/support-requests${path}`)).status).toBe(status);
});
