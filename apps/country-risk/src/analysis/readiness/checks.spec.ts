import { dayOf } from '@safeguard/contracts';
import type { RiskReviewCompleted } from '@safeguard/contracts';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { baselineEvidence, baselineWindow, until } from '@safeguard/testing';
import { onRecord, RunningService, TODAY } from '../../../test/running-service.js';
import { readProfile } from '../../country/profile.js';
import { ProfileService } from '../../country/profile.service.js';
import { staleIndicators } from '../../country-data/indicator/stale-indicators.js';
import { loadRulebook } from '../../rulebook/load-rulebook.js';
import type { ReadinessView } from './readiness.dto.js';

let service: RunningService;
beforeAll(async () => {
  service = await RunningService.start({ COUNTRY_RISK_DEMONSTRATION: 'false', COUNTRY_RISK_SNAPSHOT: 'true' });
});
afterAll(() => service.stop());

const NOTHING = { finding: 'none', source: 'https://example.org/checked' };
const ALL_CLEAR = {
  ...{ conflict: NOTHING, disasters: NOTHING, unhcrPosition: NOTHING, suspensionOrders: NOTHING },
  treaties: { notPartyTo: [], source: 'https://treaties.un.org/' },
};
const IN_THE_NORTH_EAST = { finding: 'confirmed', source: 'ACLED weekly update', regions: ['NG-BO', 'NG-YO'] };
const record = (countries: string[], checks: object = ALL_CLEAR) => service.enter('/api/readiness/checks', { countries, ...checks });
const readiness = async () => ((await service.read('ana.analyst', '/api/readiness')).body as ReadinessView).destinations;
const readinessOf = async (code: string) => (await readiness()).find(({ country }) => country === code)!;
const statusesOf = async (code: string) => (await readinessOf(code)).checks.map(({ status }) => status);
const awaited = async (code: string) =>
  ((await service.read('olga.officer', `/api/countries/${code}`)).body as { awaitingAnalyst: object }).awaitingAnalyst;
const openOf = ({ safeguards }: RiskReviewCompleted) => safeguards.filter(({ status }) => status === 'open').map(({ code }) => code);
const TO_MOLDOVA = { destinationCountry: 'MD', destinationRegion: 'MD-CU' };

test('lists countries with open returns first, counted in fives, and one form clears all safeguards of a harmless return to Moldova', async () => {
  const file = onRecord(TO_MOLDOVA, { transitCountries: ['RO'] });
  const [waiting] = await service.submit([file]);
  expect(openOf(waiting!)).toEqual(expect.arrayContaining(['SG-11', 'SG-14']));
  expect((await readiness()).slice(0, 3)).toMatchObject([
    { country: 'MD', status: 'incomplete', openReturns: 5, transitReturns: 0 },
    { country: 'RO', status: 'incomplete', openReturns: 0, transitReturns: 5 },
    { openReturns: 0, transitReturns: 0 },
  ]);
  expect(await awaited('MD')).toMatchObject({
    checks: ['conflict', 'disasters', 'unhcrPosition', 'suspensionOrders'],
    reports: [],
  });

  expect((await record(['RO', 'MD'], { ...ALL_CLEAR, treaties: null })).body).toMatchObject({
    changedCountries: ['MD', 'RO'],
    eventIds: [],
  });
  const again = await service.reviewOf(file.caseRef, ({ version }) => version === 2);
  expect(openOf(again)).toEqual([]);
  expect(again.overallLevel).toBe('standard');
  expect(await awaited('MD')).toEqual({ checks: [], dimensions: [], reports: [] });
  const moldova = await readinessOf('MD');
  expect(moldova).toMatchObject({ status: 'complete', missingTreaties: 0 });
  expect(moldova.checks[0]).toEqual({
    check: 'conflict',
    status: 'current',
    checkedOn: TODAY,
    staleOn: '2027-01-21',
    source: NOTHING.source,
  });
});

test('a check with a finding creates an event and an alert; a later check that finds nothing does not end the event', async () => {
  const alerts = await service.alerts();
  const file = onRecord({ destinationCountry: 'AL', destinationRegion: 'AL-11' });
  await service.submit([file]);
  const findings = {
    suspensionOrders: { finding: 'confirmed', source: 'Court order 12/26' },
    disasters: { finding: 'unverified', source: 'Press report of floods' },
  };
  expect((await record(['AL'], { ...ALL_CLEAR, ...findings })).body).toMatchObject({ eventIds: { length: 2 } });
  await until(() => Promise.resolve(alerts.find(({ code, country }) => code === 'AL-08' && country === 'AL')));
  expect((await record(['AL'])).status).toBe(201);
  await service.drain();
  expect(openOf(await service.reviewOf(file.caseRef, ({ version }) => version === 2))).toEqual(expect.arrayContaining(['SG-11', 'SG-14']));
  expect(await awaited('AL')).toMatchObject({ checks: [], reports: ['crisisEvent'] });
  expect((await readinessOf('AL')).events).toEqual([
    { flag: 'crisisEvent', value: 'unknown', source: 'Press report of floods' },
    { flag: 'returnsSuspended', value: 'yes', source: 'Court order 12/26' },
  ]);
});

test('a conflict in named regions affects only those regions, and raises one alert', async () => {
  const alerts = await service.alerts();
  await service.submit([onRecord({ destinationCountry: 'NG', destinationRegion: 'NG-ED' })]);
  expect((await record(['NG'], { ...ALL_CLEAR, conflict: IN_THE_NORTH_EAST })).status).toBe(201);
  const read = async (query: string) => (await service.read('olga.officer', `/api/countries/NG${query}`)).body;
  expect((await read('?region=NG-BO')).flagValues).toMatchObject({ crisisEvent: 'yes', regionAffected: 'yes' });
  expect((await read('?region=NG-ED')).flagValues).toMatchObject({ crisisEvent: 'no', regionAffected: 'no' });
  expect(await read('')).toMatchObject({ awaitingAnalyst: { checks: [], reports: [] }, regionalSource: 'ucdp-events' });
  expect((await service.read('olga.officer', '/api/countries/MD')).body.regionalSource).toBeUndefined();
  await service.drain();
  expect(alerts.filter(({ code, country, caseRef }) => code === 'AL-08' && country === 'NG' && caseRef === null)).toHaveLength(1);
});

test('leaves unanswered checks missing', async () => {
  expect((await record(['AM'], { conflict: NOTHING, disasters: null })).status).toBe(201);
  expect(await statusesOf('AM')).toEqual(['current', 'missing', 'missing', 'missing', 'current']);
});

test.each([
  ['no answer', { countries: ['KE'] }, '#'],
  ['no finding', { countries: ['KE'], conflict: { source: 'ACLED' } }, '#/conflict/finding'],
  ['a blank source', { countries: ['KE'], conflict: { finding: 'none', source: '    ' } }, '#/conflict/source'],
  ['no treaty answer', { countries: ['KE'], treaties: { source: 'UNTC' } }, '#/treaties/notPartyTo'],
  ['a list for an answer', { countries: ['KE'], conflict: [] }, '#/conflict'],
  ['a region of another country', { countries: ['KE'], conflict: IN_THE_NORTH_EAST }, '#/conflict/regions'],
  ['regions for several countries', { countries: ['NG', 'KE'], conflict: IN_THE_NORTH_EAST }, '#/conflict/regions'],
  ['an unknown country', { countries: ['KE', 'XX'], conflict: NOTHING }, '#/countries'],
])('refuses a form with %s and records nothing', async (_name, form, pointer) => {
  const { status, body } = await service.enter('/api/readiness/checks', form);
  expect(status).toBe(422);
  expect(body).toMatchObject({ errors: expect.arrayContaining([expect.objectContaining({ pointer })]) as unknown });
  expect(await statusesOf('KE')).toEqual(['missing', 'missing', 'missing', 'missing', 'current']);
});

test('replaces a worse same-day treaty check only if the analyst has seen it, and otherwise records nothing', async () => {
  await record(['VN'], { treaties: { notPartyTo: ['refugee-convention'], source: 'UN Treaty Collection' } });
  expect((await record(['TH', 'VN'])).status).toBe(412);
  expect((await statusesOf('TH')).slice(0, 4)).not.toContain('current');
  const { waitingImportId } = (await record(['VN'], { treaties: { ...ALL_CLEAR.treaties, valueSeen: '1' } })).body;
  expect(await readinessOf('VN')).toMatchObject({ missingTreaties: 1, notPartyTo: ['refugee-convention'] });
  await service.applyAsSecondAnalyst(waitingImportId);
  expect(await readinessOf('VN')).toMatchObject({ missingTreaties: 0 });
});

test('only analysts may read readiness and record checks', async () => {
  expect((await service.read('olga.officer', '/api/readiness')).status).toBe(403);
  expect((await service.enter('/api/readiness/checks', { countries: ['KE'], ...ALL_CLEAR }, 'olga.officer')).status).toBe(403);
});

test('shows a check as expiring for its last two weeks, then as expired', async () => {
  await record(['GE']);
  service.clock.advance({ days: 47 });
  expect(await statusesOf('GE')).toEqual(['current', 'current', 'current', 'current', 'current']);
  service.clock.advance({ days: 1 });
  expect(await statusesOf('GE')).toEqual(['expiring', 'expiring', 'current', 'current', 'current']);
  service.clock.advance({ days: 14 });
  expect(await statusesOf('GE')).toEqual(['expired', 'expired', 'current', 'current', 'current']);
  expect(await awaited('GE')).toMatchObject({ checks: ['conflict', 'disasters'] });
});

test('a review that would expire with a country check is replaced as soon as the check is renewed', async () => {
  await record(['UY']);
  service.clock.advance({ days: 55 });
  const today = dayOf(service.clock.now());
  const dated = { recordedAt: service.clock.now().toISOString(), evidence: baselineEvidence(today), travelWindow: baselineWindow(today) };
  const file = onRecord({ destinationCountry: 'UY', destinationRegion: 'UY-MO', ...dated });
  const [before] = await service.submit([file]);
  expect(before?.validUntil).toBe('2027-03-22T00:00:00.000Z');
  await record(['UY']);
  const after = await service.reviewOf(file.caseRef, ({ version }) => version === 2);
  expect(after.outcomeDigest).toBe(before?.outcomeDigest);
  expect(after.validUntil > '2027-03-23').toBe(true);
});

test('the checks last a year in the EU, the EEA and Switzerland, and as before elsewhere and under an earlier rulebook', async () => {
  const countries = ['BG', 'NO', 'CH', 'RS', 'GB'];
  await record(countries, { ...ALL_CLEAR, treaties: null });
  const regular = async (code: string) => [...new Set((await statusesOf(code)).slice(0, 4))].join();
  service.clock.advance({ days: 340 });
  expect(await Promise.all(countries.map(regular))).toEqual(['current', 'current', 'current', 'expired', 'expired']);

  const profiles = await service.app.get(Transactions).run(SYSTEM, (tx) => service.app.get(ProfileService).current(tx, countries));
  const rules = loadRulebook().content.destination;
  const today = dayOf(service.clock.now());
  const suspendedUnder = (own: typeof rules) => readProfile(profiles.get('BG')!, own, today, null).flags['returnsSuspended'];
  expect([suspendedUnder(rules), suspendedUnder({ ...rules, longerChecks: undefined })]).toEqual(['no', 'unknown']);
  const isWarnedOf = (code: string) => staleIndicators(profiles, rules, today, [code]).stale.includes('conflicts-looked-up');
  expect(['BG', 'RS'].map(isWarnedOf)).toEqual([false, true]);

  service.clock.advance({ days: 30 });
  expect(await regular('BG')).toBe('expired');
});
