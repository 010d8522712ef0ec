import { randomUUID } from 'node:crypto';
import type { DemoUserName } from '@safeguard/identity';
import { newId } from '@safeguard/platform';
import { until } from '@safeguard/testing';
import { PublicApi } from '../../apps/demonstration/src/public-api.client.js';
import { ReferralsLoader } from '../../apps/demonstration/src/referrals.loader.js';
import {
  baselineCase,
  caseOf,
  changeVettedPartner,
  dayFrom,
  waitForState,
  createReadyCase,
  createReadyHighRiskCase,
  registerCase,
  requestFor,
} from '../e2e/cases.js';
import { recordsWithGeneratedDestinations } from '../e2e/ctdc.js';
import type { Answer, TestSystem } from '../e2e/test-system.js';
import { proposedPublisher } from '../e2e/publishers.js';

/** The id of one example of each entity that has its own screen, under the names that `screens.ts` uses. */
export type Examples = Readonly<Record<string, string>>;

const SUPPORTER_ROLES = {
  'rita.representative': 'representative',
  'gabor.guardian': 'guardian',
  'konrad.counsellor': 'counsellor',
} as const;

/** The indicators are dated last year, because older values would be stale and change no risk level. */
const LAST_YEAR = String(new Date().getUTCFullYear() - 1);
const INDICATORS = `country,region,indicator,value,publisher,edition,reference_period,reference_end,licence,source
GE,,ucdp-deaths,5000,Invented institute,${LAST_YEAR},${LAST_YEAR},${LAST_YEAR}-12-31,none: invented,invented
AL,,ucdp-deaths,12,Invented institute,${LAST_YEAR},${LAST_YEAR},${LAST_YEAR}-12-31,none: invented,invented
`;

function bodyOrThrow({ status, body }: Answer): Answer['body'] {
  if (status >= 300) throw new Error(`${String(status)}: ${JSON.stringify(body)}`);
  return body;
}

const APPROVE = { outcome: 'approve', reasons: 'Every safeguard is satisfied and support is confirmed.' };

async function complaint(system: TestSystem): Promise<string> {
  const taken = {
    authority: 'authority-north',
    subject: 'escort',
    text: 'I asked for an interpreter, and none came.',
    contact: 'By her sister.',
  };
  return (bodyOrThrow(await system.send('mona.monitor', 'post', '/api/complaints', taken)) as { complaintId: string }).complaintId;
}

/** Returns a case with as many fields filled in as possible. */
function fullCase(system: TestSystem): object {
  const file = baselineCase(system) as { persons: { identity: { names: object[] } }[]; evidence: object[] };
  const contact = { emails: ['vivi@invented.example'], phones: ['+1 555 0101'], address: 'Invented Street 1', safeWay: 'By her sister.' };
  const [person] = file.persons;
  const names = [...person!.identity.names, { kind: 'known-as', full: 'Vivi' }];
  return {
    ...file,
    persons: [{ ...person, identity: { ...person!.identity, names, birthPlace: 'Inventia', contact } }],
    evidence: file.evidence.map((record) => ({ ...record, document: 'Folder 12' })),
    responsible: { team: 'north-2' },
  };
}

async function planJourney(system: TestSystem, caseRef: string): Promise<void> {
  const [day, zone] = [dayFrom(system, 21), 'UTC'];
  const times = { departsLocal: `${day}T10:00`, departsZone: zone, arrivesLocal: `${day}T12:00`, arrivesZone: zone };
  const way = { from: 'Vienna', fromCountry: 'AT', to: 'Tirana', toCountry: 'AL', toRegion: 'AL-11', carrier: 'XX 123' };
  const contact = { name: 'Duty desk', organisation: 'ngo-harbour', phone: '+1 555 0100' };
  bodyOrThrow(await system.send('olga.officer', 'post', '/api/journeys', { legs: [{ ...way, ...times, contact }], returns: [caseRef] }));
}

/** Creates a mission with a draft report, and a standalone recommendation. */
async function missionOn(system: TestSystem, caseRef: string): Promise<string> {
  const post = async (path: string, body: object) => bodyOrThrow(await system.send('mona.monitor', 'post', `/api/${path}`, body));
  const { missionId } = await post('missions', { caseRef, announced: true });
  const observation = {
    observedAt: system.clock.now().toISOString(),
    phase: 'waiting',
    topic: 'interpreter',
    finding: 'not-met',
    source: 'seen',
  };
  await post(`missions/${missionId}/observations`, { ...observation, caseRef, note: 'No interpreter could be reached.' });
  await post('recommendations', { authority: 'authority-north', text: 'Keep an interpreter on call until boarding.' });
  return missionId;
}

/** Creates an approved return in which the person was removed early and met by the partner. The first follow-up is overdue. */
async function travelled(system: TestSystem): Promise<Examples> {
  const caseRef = await createReadyCase(system, fullCase(system));
  bodyOrThrow(await system.send('olga.officer', 'post', `/api/returns/${caseRef}/decision`, APPROVE, 1));
  await planJourney(system, caseRef);
  const outside = { by: 'police', knownThrough: 'representative', account: 'Put on a plane in the night.' };
  bodyOrThrow(await system.send('olga.officer', 'post', `/api/returns/${caseRef}/departure-outside`, outside));
  await until(async () => (await system.rows('reintegration-partner', 'SELECT FROM arrival WHERE case_ref = $1', [caseRef])).length > 0);
  const met = { condition: 'safe', at: system.clock.now().toISOString() };
  bodyOrThrow(await system.send('carla.coordinator', 'post', `/api/returns/${caseRef}/arrival`, met));
  const [first] = await system.rows<{ id: string }>(
    'reintegration-partner',
    `UPDATE follow_up SET state = 'overdue', due_at = now() - interval '9 days', wake_at = NULL
     WHERE case_ref = $1 AND position = 1 RETURNING follow_up_id AS id`,
    [caseRef],
  );
  return {
    decided: caseRef,
    mission: await missionOn(system, caseRef),
    followUp: first!.id,
    promised: (await requestFor(system, caseRef)).id,
  };
}

/** Creates one alert that groups the same event across many returns. */
async function groupedAlert(system: TestSystem): Promise<string> {
  const [group] = await system.rows<{ id: string }>(
    'notification',
    `WITH kind AS (SELECT code, (array_agg(alert_id))[1] AS one FROM alert JOIN alert_audience USING (alert_id)
         WHERE state = 'open' AND group_id IS NULL AND NOT is_group AND tag = 'monitor' GROUP BY code ORDER BY count(*) DESC LIMIT 1),
       told AS (INSERT INTO alert (alert_id, dedupe_key, code, severity, country, reasons, audience, raised_at, acknowledge_by, is_group)
         SELECT $1::uuid, 'storm:example', a.code, severity, country, '{}', audience, now(), acknowledge_by, true
           FROM alert a JOIN kind ON one = alert_id RETURNING alert_id AS id),
       heard AS (INSERT INTO alert_audience (tag, raised_at, alert_id, severity)
         SELECT tag, now(), id, severity FROM told, alert_audience JOIN kind ON one = alert_id)
     SELECT id FROM told`,
    [newId()], // the console recognises new alerts by their time-ordered ids
  );
  await system.rows(
    'notification',
    `UPDATE alert a SET group_id = g.alert_id, acknowledge_by = NULL FROM alert g
     WHERE g.alert_id = $1 AND a.code = g.code AND NOT a.is_group AND a.state = 'open'`,
    [group!.id],
  );
  return group!.id;
}

/** Uploads three imports that await applying: returns (some invalid), indicators and partners. */
async function files(system: TestSystem): Promise<Examples> {
  const read = async (user: DemoUserName, path: string, type: string, content: string) =>
    bodyOrThrow(await system.upload(user, path, type, content));
  const rows = recordsWithGeneratedDestinations(6, { earliest: dayFrom(system, 21), latest: dayFrom(system, 23) });
  // Adds an unknown column, whose name the API echoes.
  const remarked = rows.replace(',AL,', ',XX,').replaceAll('\n', ',\n').replace(',\n', ',Remark\n');
  const partners = [
    { id: randomUUID(), name: 'Lantern', description: 'x', locations: [], services: [] },
    { id: 'none', name: 'Nobody', description: 'x' },
  ];
  const [returns, indicators, directory] = await Promise.all([
    read('olga.officer', '/api/returns/imports', 'text/csv', remarked),
    read('ana.analyst', '/api/indicator-imports?source=analyst-table', 'text/csv', INDICATORS),
    read('otto.operator', '/api/partners/imports', 'application/octet-stream', JSON.stringify(partners)),
  ]);
  return {
    returnsFile: returns.jobId,
    indicatorsFile: indicators.importId,
    partnersFile: directory.importId,
    publisher: await proposedPublisher(system),
  };
}

/** Creates a moratorium that has ended with reasons, for a destination that no other example uses. */
async function endedMoratorium(system: TestSystem): Promise<void> {
  const reasons = 'Invented: everybody there was found, and is well.';
  const order = { source: 'monitor', country: 'IS', reasons };
  const { suspensionId } = bodyOrThrow(await system.send('mona.monitor', 'post', '/api/suspensions', order));
  bodyOrThrow(await system.send('mona.monitor', 'post', `/api/suspensions/${suspensionId}/end`, { reasons }));
}

/** Registers two cases with the same common name and birth year, which is a weak identity match. Returns the later case. */
export async function weakIdentityMatch(system: TestSystem, year = 1995): Promise<string> {
  const register = (birthday: string, number: string, birthPlace: string) => {
    const names = [{ given: 'Thi Lan', family: 'Nguyen' }];
    const identity = { names, birthDate: `${String(year)}-${birthday}`, birthPlace, documents: [{ kind: 'passport', number }] };
    return registerCase(system, { persons: [{ identity }] });
  };
  await register('03-04', `XB${String(year)}123`, 'Hanoi');
  return register('10-24', `XC${String(year)}987`, 'Vinh');
}

async function deadLetter(system: TestSystem): Promise<string> {
  const [letter] = await system.rows<{ id: string }>(
    'intake',
    `INSERT INTO dead_letter (dead_letter_id, death_key, queue, type, reason, error, attempts, headers, body, died_at, collected_at)
     VALUES (gen_random_uuid(), gen_random_uuid(), 'intake.events', 'return.unknown', 'unknown-type', 'Nobody handles this type', 1, '{}', '{}', now(), now())
     RETURNING dead_letter_id AS id`,
  );
  await system.rows(
    'intake',
    `INSERT INTO dead_letter_act (dead_letter_act_id, dead_letter_id, act, acted_by, organisation, acted_at, why)
     VALUES (gen_random_uuid(), $1, 'replayed', 'otto.operator', 'operations', now(), 'Invented: its cause was mended')`,
    [letter!.id],
  );
  return letter!.id;
}

/** Sets the funding terms and the partner's contact phone number. */
async function setFundingAndContact(system: TestSystem, partner: { readonly partnerId: string; readonly version: number }): Promise<void> {
  const funding = { payer: 'Invented Fund', currency: 'EUR', most: 3_000, months: 6, paidWithinDays: 30 };
  bodyOrThrow(await system.send('sara.senior', 'post', '/api/funding-terms', funding));
  const contact = { contactPhone: '+1 555 0102' };
  await changeVettedPartner(system, partner, contact);
}

/** Creates a webhook whose deliveries keep failing. */
export async function failingWebhook(system: TestSystem): Promise<void> {
  await system.rows(
    'notification',
    `WITH failing AS (INSERT INTO receiver (lane, failures, failing_since, blocked_until) VALUES ('webhook:x', 3, now(), 'infinity')
         ON CONFLICT (lane) DO UPDATE SET failures = 3 RETURNING lane)
     INSERT INTO delivery (delivery_id, recipient, occasion, channel, lane, address, language, time_zone, content, state, attempts, created_at, attempt_at, last_failure)
     SELECT gen_random_uuid(), 'x', 'x', 'webhook', lane, '', 'en', 'UTC', '{}', 'pending', 3, now(), now() + interval '1 year', 'HTTP 503' FROM failing
     ON CONFLICT DO NOTHING`,
  );
}

/**
 * Creates a case that awaits its second signature. A senior officer signs first, because the case is critical if the destination's risk was
 * already raised.
 */
export async function signedOnce(system: TestSystem): Promise<string> {
  const { caseRef } = await createReadyHighRiskCase(system);
  const { revision } = bodyOrThrow(await caseOf(system, caseRef));
  const { toAnswer } = bodyOrThrow(await system.get('olga.officer', `/api/returns/${caseRef}/decision`));
  const answers = (toAnswer as string[]).map((code) => ({ code, text: 'The safety plan agreed with her answers this.' }));
  bodyOrThrow(await system.send('sara.senior', 'post', `/api/returns/${caseRef}/decision`, { ...APPROVE, answers }, revision));
  return caseRef;
}

/** Returns a request that a liaison has confirmed for a partner without an account. */
async function confirmedByLiaison(system: TestSystem): Promise<string> {
  const facts = { destinationCountry: 'GE', destinationRegion: 'GE-TB', languages: ['en'] } as const;
  const { id } = await requestFor(system, await registerCase(system, baselineCase(system, { facts })), 'leo.liaison');
  const sql = 'SELECT partner_id AS id, services FROM offer WHERE support_request_id = $1 AND by_liaison';
  const [offer] = await system.rows<{ id: string; services: string[] }>('reintegration-partner', sql, [id]);
  const onBehalf = { partnerId: offer?.id, saidBy: 'Head of house', channel: 'phone', numberCalled: '+995 32 000000' };
  const confirmation = { coversFrom: dayFrom(system, 21), coversTo: dayFrom(system, 23), services: offer?.services, onBehalf };
  bodyOrThrow(await system.send('leo.liaison', 'post', `/api/support-requests/${id}/confirmation`, confirmation));
  return id;
}

/** Creates rare states for the full run, such as an objection between two signatures and an ended country event. */
export async function rareExamples(system: TestSystem): Promise<Examples> {
  const caseRef = await signedOnce(system);
  const grounds = 'Invented: her family was threatened again.';
  bodyOrThrow(await system.send('mona.monitor', 'post', `/api/returns/${caseRef}/objections`, { grounds }));
  const event = { country: 'IS', flag: 'crisisEvent', value: 'unknown', source: 'Invented institute', from: dayFrom(system, -3) };
  const { eventId } = bodyOrThrow(await system.send('ana.analyst', 'post', '/api/country-events', event));
  for (const analyst of ['ana.analyst', 'anton.analyst'] as const)
    bodyOrThrow(await system.send(analyst, 'post', `/api/country-events/${eventId}/end`, { reason: 'Invented: nothing happened there.' }));
  await failingWebhook(system);
  return { proposed: caseRef, relayed: await confirmedByLiaison(system) };
}

/** Creates the demonstration's referrals, a return that one of them puts on hold, and a draft. */
async function referrals(system: TestSystem): Promise<Examples> {
  const api = new PublicApi(system.address, system.signInIssuer);
  const { ids, failures } = await new ReferralsLoader(api, () => system.clock.now()).load();
  expect(failures).toEqual([]);
  const [referral = '', matched = '', child = '', contested = ''] = ids;
  const file = (id: string) => api.get<Answer['body']>('ida.identifier', `/api/referrals/${id}`);
  const { names, birthDate } = (await file(matched)).person.identity;
  const facts = { returnBasis: 'forced', destinationCountry: 'NG', gender: 'masculine', nationalities: ['NG'] };
  const held = await registerCase(system, { facts, persons: [{ identity: { names, birthDate } }] });
  await until(async () => (await caseOf(system, held)).body.halts.includes('referral'));
  const form = { ageGroup: 'adult', identity: { names: [{ full: 'Sabina Oltrevan' }] } };
  const { draftId } = await api.post<{ draftId: string }>('fiona.responder', '/api/referral-drafts', { form }, 'draft');
  const offence = { category: 'other', compelled: true, status: 'charged', description: 'Worked without a permit.' };
  await api.post('rita.representative', `/api/referrals/${referral}/offences`, offence, 'offence');
  const decision = (await file(referral)).steps.at(-1).decisionId;
  return { referral, matched, child, contested, held, decision, draft: draftId };
}

/** Creates a local enquiry with one of its questions answered. */
async function enquiry(system: TestSystem): Promise<Examples> {
  const caseRef = await registerCase(system, baselineCase(system));
  const { partnerId } = (await requestFor(system, caseRef)).body;
  const consent = { givenBy: 'person', statement: 'Given today, through an interpreter.' };
  const asked = { partnerId, questions: [{ topic: 'place' }, { topic: 'shelter' }], background: 'She grew up in the town.', consent };
  const { enquiryId } = bodyOrThrow(await system.send('olga.officer', 'post', `/api/returns/${caseRef}/enquiries`, asked));
  const answers = [{ question: 1, outcome: 'favourable', text: 'The town is calm.', source: 'visit', certainty: 'likely' }];
  bodyOrThrow(await system.send('carla.coordinator', 'post', `/api/enquiries/${enquiryId}/answers`, { answers }));
  return { enquiry: enquiryId, enquired: caseRef };
}

/** Returns a support request on which the person wants a call. */
async function requestedCall(system: TestSystem): Promise<string> {
  const caseRef = await createReadyCase(system);
  bodyOrThrow(await system.send('olga.officer', 'post', `/api/returns/${caseRef}/call/request`));
  return (await requestFor(system, caseRef)).id;
}

/** Returns a case with the officer's report on a call. */
async function reportedCall(system: TestSystem): Promise<string> {
  const caseRef = await createReadyCase(system);
  const report = { tookPlace: true, changes: 'She now prefers the shelter in the capital.' };
  bodyOrThrow(await system.send('olga.officer', 'post', `/api/returns/${caseRef}/call/request`));
  bodyOrThrow(await system.send('olga.officer', 'post', `/api/returns/${caseRef}/call/report`, report));
  return caseRef;
}

async function barred(system: TestSystem): Promise<string> {
  const caseRef = await registerCase(system, baselineCase(system, { facts: { realRiskOfHarm: 'yes' }, without: ['EV-01'] }));
  await waitForState(system, caseRef, 'blocked');
  return caseRef;
}

/** Creates the examples around an existing case, and grants its representative, guardian and counsellor access. */
export async function examples(system: TestSystem, caseRef: string): Promise<Examples> {
  for (const [user, role] of Object.entries(SUPPORTER_ROLES)) {
    const invited = { userId: `${system.signInIssuer}|${user}`, role };
    bodyOrThrow(await system.send('olga.officer', 'post', `/api/returns/${caseRef}/access`, invited));
  }
  const asked = async (facts: object, answeredBy: DemoUserName): Promise<string> =>
    (await requestFor(system, await registerCase(system, baselineCase(system, { facts })), answeredBy)).id;
  const [request, onBehalf, cases, letter, read, partners] = await Promise.all([
    asked({}, 'carla.coordinator'),
    asked({ destinationCountry: 'GE', destinationRegion: 'GE-TB' }, 'leo.liaison'),
    travelled(system),
    deadLetter(system),
    files(system),
    system.get('otto.operator', '/api/partners'),
    endedMoratorium(system),
  ]);
  const partner = bodyOrThrow(partners).items[0] as { partnerId: string; version: number };
  await setFundingAndContact(system, partner);
  const matched = { namesake: await weakIdentityMatch(system) };
  return {
    caseRef,
    barred: await barred(system),
    request,
    onBehalf,
    deadLetter: letter,
    partner: partner.partnerId,
    alert: await groupedAlert(system),
    complaint: await complaint(system),
    ...(await enquiry(system)),
    call: await requestedCall(system),
    called: await reportedCall(system),
    ...cases,
    ...read,
    ...matched,
    ...(await referrals(system)),
  };
}
