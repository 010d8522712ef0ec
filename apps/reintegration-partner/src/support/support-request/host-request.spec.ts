import {
  AttentionCleared,
  AttentionRaised,
  HostSupportChanged,
  HostSupportEnded,
  HostSupportRequested,
  messageOf,
  SupportConfirmed,
  SupportRequested,
  SupportWithdrawn,
} from '@safeguard/contracts';
import { newId } from '@safeguard/platform';
import { COORDINATOR, OTHER, PartnerHarness, TODAY } from '../../../test/harness.js';
import { answerPage } from '../../links/answer-page.js';

const SERVICES = ['SV-03', 'SV-23'] as const;
const UNTIL = '2027-05-29';

let h: PartnerHarness;

beforeAll(async () => {
  h = await PartnerHarness.start();
  await h.watch(HostSupportChanged, SupportRequested, SupportConfirmed, SupportWithdrawn, AttentionRaised, AttentionCleared);
});
afterAll(() => h.stop());
beforeEach(async () => {
  h.clock.set(`${TODAY}T09:00:00.000Z`);
  await h.emptyDirectory();
});

const shelter = (organisation: string, places = 1) => h.partner(organisation, { country: 'GB', services: SERVICES, places });

const requestOf = (overrides: Partial<HostSupportRequested> = {}) =>
  messageOf(HostSupportRequested, {
    ...{ caseRef: newId(), country: 'GB', region: null, from: TODAY, until: UNTIL, services: [...SERVICES], urgent: false },
    ...{ ageBand: 'adult', gender: 'feminine', languages: ['ro'], children: 0, excludedPlaces: [] },
    ...overrides,
  });

const stateOf = (caseRef: string, holds: (state: HostSupportChanged) => boolean = () => true) =>
  h.expectPublished(HostSupportChanged, (state) => state.caseRef === caseRef && holds(state));

async function ask(overrides: Partial<HostSupportRequested> = {}) {
  const request = requestOf(overrides);
  await h.send(request);
  const state = await stateOf(request.caseRef);
  const { rows } = await h.db.query('SELECT support_request_id AS id FROM support_request WHERE case_ref = $1', [request.caseRef]);
  return { request, caseRef: request.caseRef, state, id: rows[0].id as string };
}

const confirm = (user: typeof COORDINATOR, id: string) => h.confirm(user, id, { services: SERVICES, coversFrom: TODAY, coversTo: UNTIL });

const held = async (caseRef: string) =>
  (await h.db.query('SELECT DISTINCT held_from::text, held_until::text FROM reservation WHERE case_ref = $1 AND NOT released', [caseRef]))
    .rows;

test('a shelter confirms an anonymous offer, and its bed is reserved for exactly those days', async () => {
  await shelter('ngo-harbour');
  const { caseRef, id } = await ask();
  const [offer] = (await h.call(COORDINATOR, 'get', '/api/support-requests?open=true')).body.items;
  expect(offer).toMatchObject({
    host: { urgent: false },
    plannedWeeks: { from: TODAY, to: UNTIL },
    answerBy: expect.stringMatching(/^2027-03-08/),
  });
  expect(offer.caseRef).toBeUndefined();
  expect(answerPage(offer, 'en')).toContain('already in United Kingdom');
  expect(answerPage(offer, 'en')).not.toMatch(/arrival|counter-offer/i);
  const question = await h.call(COORDINATOR, 'post', `/api/support-requests/${id}/questions`, { question: 'funding' });
  expect(question.body.type).toMatch(/host-request$/);

  expect((await confirm(COORDINATOR, id)).status).toBe(201);
  const { providers } = await stateOf(caseRef, (state) => state.providers.length > 0);
  expect(providers).toMatchObject([
    { organisation: 'ngo-harbour', name: 'Partner ngo-harbour', services: SERVICES, places: expect.any(Array) },
  ]);
  expect(await held(caseRef)).toEqual([{ held_from: TODAY, held_until: UNTIL }]);
  expect([...h.published(SupportRequested, () => true), ...h.published(SupportConfirmed, () => true)]).toEqual([]);

  expect((await ask({ from: UNTIL, until: '2027-06-05' })).state.nobodyFor).toEqual(SERVICES);
  expect((await ask({ from: '2027-05-30', until: '2027-06-05' })).state.nobodyFor).toEqual([]);
});

test('officers and monitors can neither list, read nor act on a host request, and are never alerted', async () => {
  const { partnerId } = await shelter('ngo-harbour');
  const { caseRef, id } = await ask({ urgent: true, services: [...SERVICES, 'SV-05'] });
  for (const user of ['olga.officer', 'sara.senior', 'mona.monitor'] as const) {
    expect((await h.call(user, 'get', `/api/support-requests?caseRef=${caseRef}`)).body.items).toEqual([]);
    for (const part of ['', '/matching']) expect((await h.call(user, 'get', `/api/support-requests/${id}${part}`)).status).toBe(404);
  }
  expect((await h.call('olga.officer', 'post', `/api/support-requests/${id}/send`, {})).status).toBe(404);

  h.clock.advance({ hours: 4 });
  await h.due();
  await stateOf(caseRef, ({ nobodyFor }) => nobodyFor.length === 3);
  await h.expectPublished(AttentionRaised, ({ reasons }) => reasons.join() === 'T-04');
  expect((await confirm(COORDINATOR, id)).status).toBe(201);
  expect((await h.call(COORDINATOR, 'post', `/api/returns/${caseRef}/concern`, { safety: 'unknown', partnerId })).status).toBe(404);
  const alerts = h.published(AttentionRaised, ({ country }) => country === 'GB');
  expect(new Set(alerts.flatMap(({ audience }) => audience.map(({ role }) => role)))).toEqual(new Set(['partner-coordinator']));
  expect(new Set(alerts.map(({ authority }) => authority))).toEqual(new Set(['(host)']));
});

test('an emergency bed request alerts every shelter asked, with or without a request address, until it gets a reply', async () => {
  await shelter('ngo-harbour');
  await h.partner('ngo-lighthouse', { country: 'GB', services: SERVICES, partner: { contactEmail: 'desk@lighthouse.example' } });
  const { id } = await ask({ urgent: true, emergency: true });
  await h.settled();
  const isOurs = ({ dedupeKey }) => dedupeKey.startsWith('AL-95');
  const alerts = h.published(AttentionRaised, isOurs);
  expect(alerts.map(({ severity, audience }) => `${severity} ${audience[0].organisation}`).sort()).toEqual([
    'critical ngo-harbour',
    'critical ngo-lighthouse',
  ]);
  const [offer] = (await h.call(COORDINATOR, 'get', '/api/support-requests?open=true')).body.items;
  expect(offer.host).toEqual({ urgent: true, emergency: true });
  expect(answerPage(offer, 'en')).toContain('Emergency bed tonight');
  await confirm(COORDINATOR, id);
  await h.settled();
  expect(new Set(h.published(AttentionCleared, isOurs).map(({ dedupeKey }) => dedupeKey))).toEqual(
    new Set(alerts.map(({ dedupeKey }) => dedupeKey)),
  );
});

test('when a shelter withdraws, another is asked for the remaining days', async () => {
  await Promise.all([shelter('ngo-harbour'), shelter('ngo-lighthouse')]);
  const { caseRef, id } = await ask();
  await confirm(COORDINATOR, id);
  h.clock.advance({ days: 10 });
  await h.call(COORDINATOR, 'post', `/api/support-requests/${id}/withdrawal`, { reason: 'safety' });
  expect(await stateOf(caseRef, ({ lost }) => lost)).toMatchObject({ providers: [], nobodyFor: [] });
  expect((await confirm(OTHER, id)).status).toBe(201);
  await stateOf(caseRef, ({ lost, providers }) => !lost && providers[0]?.organisation === 'ngo-lighthouse');
  expect(await held(caseRef)).toEqual([{ held_from: '2027-03-11', held_until: UNTIL }]);
  expect(h.published(SupportWithdrawn, () => true)).toEqual([]);
});

test('a request ends after its last day without an alert, or earlier with a notice to the shelter', async () => {
  await shelter('ngo-harbour', 2);
  const [early, late] = [await ask(), await ask()];
  for (const { id } of [early, late]) await confirm(COORDINATOR, id);
  await h.send(messageOf(HostSupportEnded, { caseRef: early.caseRef }));
  await stateOf(early.caseRef, ({ ended, providers }) => ended && providers.length === 0);
  expect(await h.expectPublished(AttentionRaised, ({ caseRef }) => caseRef === early.caseRef)).toMatchObject({
    code: 'AL-15',
    audience: [{ role: 'partner-coordinator', organisation: 'ngo-harbour' }],
  });
  expect(await held(early.caseRef)).toEqual([]);

  h.clock.set('2027-06-10T09:00:00.000Z');
  await h.due();
  await stateOf(late.caseRef, ({ ended, lost }) => ended && !lost);
  expect(h.published(AttentionRaised, ({ caseRef }) => caseRef === late.caseRef)).toEqual([]);
  expect((await h.call(COORDINATOR, 'get', '/api/support-requests')).body.items).toEqual([]);
});

test('a repeated request asks no partner twice, and a request whose end message arrives first asks no partner', async () => {
  await shelter('ngo-harbour');
  const { request } = await ask();
  await h.send(request);
  const overtaken = requestOf();
  await h.send(messageOf(HostSupportEnded, { caseRef: overtaken.caseRef }));
  await h.send(overtaken);
  await stateOf(overtaken.caseRef, ({ ended }) => ended);
  expect((await h.db.query('SELECT case_ref FROM offer')).rows).toEqual([{ case_ref: request.caseRef }]);
});
