import type { RiskReviewCompleted } from '@safeguard/contracts';
import type { DemoUserName } from '@safeguard/identity';
import { onRecord, RunningService, TODAY } from '../../../test/running-service.js';
import type { ReadinessView } from './readiness.dto.js';

let service: RunningService;
let intake: { close(): Promise<void> };
beforeAll(async () => {
  service = await RunningService.start({ COUNTRY_RISK_DEMONSTRATION: 'false', COUNTRY_RISK_SNAPSHOT: 'false' });
  intake = await service.asIntake();
});
afterAll(async () => {
  await intake.close();
  await service.stop();
});

/** One harmless figure for each dimension but D3. */
const FIGURES = {
  ...{ 'ucdp-deaths': '0', 'wgi-rule-of-law': '70', 'missing-treaties': '0', 'gender-inequality-index': '0.1' },
  ...{ 'human-development-index': '0.85', 'inform-access-to-health-care': '2', 'inform-risk-class': 'Low' },
  ...{ 'displaced-per-thousand': '0.5', 'travel-warning-us': '1' },
};
const NOTHING = { finding: 'none', source: 'https://example.org/checked' };
/** A TIP tier is valid for 24 months. */
const editionOf = (publisher: string, referenceEnd: string) => ({ publisher, edition: `Report ${referenceEnd.slice(0, 4)}`, referenceEnd });
type Edition = ReturnType<typeof editionOf>;

async function enter(country: string, indicator: string, value: string, edition: Edition): Promise<void> {
  const entry = { ...edition, indicator, value, referencePeriod: edition.referenceEnd, licence: 'facts', source: 'a test' };
  expect((await service.enter(`/api/countries/${country}/indicators`, entry)).status).toBe(201);
}
async function prepare(country: string, tiers: Edition): Promise<void> {
  for (const [indicator, value] of Object.entries(FIGURES)) await enter(country, indicator, value, editionOf('Others', TODAY));
  await enter(country, 'tip-tier', '1', tiers);
  const checks = { conflict: NOTHING, disasters: NOTHING, unhcrPosition: NOTHING, suspensionOrders: NOTHING };
  await service.enter('/api/readiness/checks', { countries: [country], ...checks });
}
const confirm = (edition: Edition, analyst: DemoUserName) =>
  service.enter('/api/readiness/edition-confirmations', { ...edition, source: `Checked by ${analyst}` }, analyst);
async function extend(edition: Edition): Promise<unknown> {
  expect((await confirm(edition, 'ana.analyst')).body).toMatchObject({ isExtended: false });
  return (await confirm(edition, 'anton.analyst')).body;
}
const listed = async ({ publisher, edition }: Edition, analyst: DemoUserName = 'ana.analyst') =>
  ((await service.read(analyst, '/api/readiness')).body as ReadinessView).editions.find(
    (one) => one.publisher === publisher && one.edition === edition,
  );
const refusal = async (edition: Edition) =>
  ((await confirm(edition, 'ana.analyst')).body as { errors?: { rule: string }[] }).errors?.[0]?.rule;
async function tierIn({ reviewId }: RiskReviewCompleted): Promise<object | undefined> {
  const { identical, destination } = (await service.asMonitor('get', `/api/risk-reviews/${reviewId}`)).body as {
    identical: boolean;
    destination: { dimensions: { indicators: { indicator: string }[] }[] };
  };
  expect(identical).toBe(true);
  return destination.dimensions.flatMap(({ indicators }) => indicators).find(({ indicator }) => indicator === 'tip-tier');
}

test('two analysts extend an expired edition by three months; the new review shows this and the old review replays', async () => {
  const tiers = editionOf('Expired', '2024-10-31');
  await prepare('MD', tiers);
  const file = onRecord({ destinationCountry: 'MD', destinationRegion: 'MD-CU' });
  const [before] = await service.submit([file]);
  expect(before?.destinationLevel).toBe('unknown');

  expect((await confirm(tiers, 'ana.analyst')).body).toEqual({ isExtended: false, months: 3, staleOn: '2027-02-01' });
  expect((await confirm(tiers, 'ana.analyst')).body).toMatchObject({
    status: 409,
    type: expect.stringContaining('second-analyst') as unknown,
  });
  expect(await listed(tiers)).toMatchObject({ status: 'expired', extension: null, pending: { isOwn: true } });
  expect(await listed(tiers, 'anton.analyst')).toMatchObject({ pending: { isOwn: false, source: 'Checked by ana.analyst' } });
  expect((await confirm(tiers, 'anton.analyst')).body).toEqual({ isExtended: true, months: 3, staleOn: '2027-02-01' });

  const after = await service.reviewOf(file.caseRef, ({ version }) => version === 2);
  expect(after.destinationLevel).toBe('low');
  const extension = { months: 3, confirmedOn: TODAY, source: 'Checked by ana.analyst' };
  expect(await tierIn(after)).toMatchObject({ fresh: true, staleOn: '2027-02-01', extension });
  expect(await tierIn(before!)).toMatchObject({ fresh: false, staleOn: '2026-11-01' });
  expect(await listed(tiers)).toMatchObject({ status: 'current', staleOn: '2027-02-01', extension, next: null, pending: null });
  expect(await refusal(tiers)).toBe('not-due');
});

test('a review that would expire with the edition is replaced as soon as the edition is extended', async () => {
  const tiers = editionOf('Expiring', '2024-11-25');
  await prepare('AL', tiers);
  const file = onRecord({ destinationCountry: 'AL', destinationRegion: 'AL-11' });
  const [before] = await service.submit([file]);
  expect(before?.validUntil).toBe('2026-11-26T00:00:00.000Z');
  await extend(tiers);
  const after = await service.reviewOf(file.caseRef, ({ version }) => version === 2);
  expect(after.outcomeDigest).toBe(before?.outcomeDigest);
  expect(after.validUntil > '2026-11-27').toBe(true);
  expect(await tierIn(after)).toMatchObject({ extension: { months: 3 } });
});

test('refuses an edition that is superseded, and figures that are not annual', async () => {
  const [older, newer] = [editionOf('Superseded', '2024-11-30'), editionOf('Superseded', '2025-11-30')];
  await enter('AM', 'tip-tier', '2', older);
  await confirm(older, 'anton.analyst');
  await enter('AZ', 'tip-tier', '2', newer);
  expect(await refusal(older)).toBe('not-newest');
  const [advice, treaties] = [editionOf('Advice', '2026-08-31'), editionOf('Treaties', '2024-11-30')];
  await enter('AM', 'travel-warning-ca', '0', advice);
  await enter('AM', 'missing-treaties', '0', treaties);
  expect([await refusal(advice), await refusal(treaties)]).toEqual(['not-newest', 'not-newest']);
});

test('shows 60 days ahead which destination becomes unknown, and the file that renews it', async () => {
  await prepare('RS', editionOf('Soon', '2025-01-10'));
  await prepare('ME', editionOf('Later', '2025-02-10'));
  const { outlook } = (await service.read('ana.analyst', '/api/readiness')).body as ReadinessView;
  expect(outlook.filter(({ becomeUnknown }) => becomeUnknown.length > 0)).toMatchObject([
    { on: '2027-01-11', becomeUnknown: ['RS'], dimensions: [{ code: 'D3', sources: [{ source: 'us-tip' }] }] },
  ]);
});

test('names known later editions, both in the list and in the response to a confirmation', async () => {
  const inform = editionOf('INFORM Risk Index (European Commission JRC, IASC)', '2025-05-31');
  await enter('KG', 'inform-conflict-intensity', '0', inform);
  const laterEditions = ['2026 v0.7.2', 'Mid 2026 v0.7.3'];
  expect(await listed(inform)).toMatchObject({ laterEditions, laterEdition: 'Mid 2026 v0.7.3' });
  expect((await confirm(inform, 'ana.analyst')).body).toMatchObject({ isExtended: false, laterEditions });
});

test('the database rejects an extension confirmed by one analyst, confirmed late, or longer than twelve months', async () => {
  const change = (assignments: string) => service.rows(`UPDATE edition_extension SET ${assignments} WHERE publisher = 'Expired'`);
  await expect(change('confirmed_by = asked_by')).rejects.toThrow('edition_extension_second');
  await expect(change("confirmed_at = asked_at + interval '72 hours'")).rejects.toThrow('edition_extension_in_time');
  await expect(change('months = 15')).rejects.toThrow('edition_extension_months');
});

test('a first confirmation lapses after 72 hours, and extensions end at twelve months', async () => {
  const tiers = editionOf('Late', '2024-11-30');
  await enter('GE', 'tip-tier', '1', tiers);
  await confirm(tiers, 'anton.analyst');
  service.clock.advance({ days: 3 });
  for (const [months, staleOn] of [
    [3, '2027-03-01'],
    [6, '2027-05-31'],
    [9, '2027-08-31'],
    [12, '2027-12-01'],
  ] as const) {
    expect(await extend(tiers)).toEqual({ isExtended: true, months, staleOn });
    service.clock.advance({ days: 91 });
  }
  expect(await refusal(tiers)).toBe('extension-limit');
  service.clock.advance({ days: 10 });
  expect(await listed(tiers)).toMatchObject({ status: 'expired', extension: { months: 12 }, next: null });
});
