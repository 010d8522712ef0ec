import { messageOf, ReturnReopened } from '@safeguard/contracts';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import request from 'supertest';
import { baselineEvidence, until } from '@safeguard/testing';
import { importInform2025 } from '../../../test/inform-2025.js';
import { onRecord, RunningService, TODAY } from '../../../test/running-service.js';
import { lockProfilesShared } from '../../country/settlement.queries.js';
import { RenewalService } from '../../review/renewal.service.js';
import { ReplayService } from '../../review/replay.service.js';
import { ReviewService } from '../../review/review.service.js';
import { compileRulebook } from '../../rulebook/compile-rulebook.js';
import type { SafeguardRule } from '../../rulebook/rulebook-content.js';
import { loadRulebook } from '../../rulebook/load-rulebook.js';
import { RulebookService } from '../../rulebook/rulebook.service.js';
import { ComparisonService } from './comparison.service.js';

let service: RunningService;
beforeAll(async () => {
  service = await RunningService.start();
  await importInform2025(service.app);
});
afterAll(() => service.stop());

const crisis = (country: string, region: string | null, value = 'yes') =>
  service.enter('/api/country-events', {
    country,
    ...(region === null ? {} : { region }),
    flag: 'crisisEvent',
    value,
    source: 'invented',
    from: TODAY,
  });
const newest = async (caseRef: string) => {
  const [row] = await service.rows<{ review_version: number; profile_version: number; ends_on: Date; due_on: Date }>(
    'SELECT review_version, profile_version, ends_on, due_on FROM reviewed_return WHERE case_ref = $1',
    [caseRef],
  );
  return row!;
};
const publishedFor = (caseRef: string) => service.published.filter((review) => review.caseRef === caseRef);
const replayed = async () => {
  const mismatches: string[] = [];
  const { replayed: count } = await service.app.get(ReplayService).replayAll((reviewId) => mismatches.push(reviewId));
  expect(mismatches).toEqual([]);
  return count;
};

test('a regional event publishes new reviews for that region’s returns, and confirms other reviews without a message', async () => {
  const near = onRecord({ destinationCountry: 'AM', destinationRegion: 'AM-ER' });
  const far = onRecord({ destinationCountry: 'AM', destinationRegion: 'AM-LO' });
  const [reviewNear, reviewFar] = await service.submit([near, far]);
  const before = await newest(far.caseRef);
  expect((await crisis('AM', 'AM-ER')).status).toBe(201);
  const again = await service.reviewOf(near.caseRef, ({ version }) => version === 2);
  expect(again.safeguards.filter(({ status }) => status === 'open').map(({ code }) => code)).toContain('SG-11');
  await service.drain();
  expect(await service.ask(reviewNear!)).toMatchObject({ stands: false, reasons: ['review-superseded'] });
  expect(await service.ask(reviewFar!)).toEqual({ stands: true, reasons: [] });
  expect(publishedFor(far.caseRef)).toHaveLength(1);
  // The confirmation is recorded once for the destination, and the case row is unchanged.
  expect(await newest(far.caseRef)).toEqual(before);
});

test('a country with a return, a transit or a review in progress is not settled without a comparison', async () => {
  await service.submit([onRecord({ destinationCountry: 'PE', destinationRegion: null }, { transitCountries: ['BR'] })]);
  await service.drain();
  const comparisons = service.app.get(ComparisonService);
  const changed = ['CL', 'PE', 'BR', 'BO'].map((country) => ({ country, version: 1, settledVersion: 0, hasTurned: false }));
  const found = await service.app.get(Transactions).run(SYSTEM, async (tx) => {
    await lockProfilesShared(tx, ['BO']);
    return comparisons.withoutReturns(changed);
  });
  expect(found).toEqual([{ country: 'CL', version: 1, until: (await comparisons.compare(changed[0]!)).until }]);
});

test('equivalent returns share a verdict, and each return has its own replayable review', async () => {
  const alike = Array.from({ length: 40 }, () => onRecord({ destinationCountry: 'AL', destinationRegion: 'AL-11' }));
  const other = onRecord({ destinationCountry: 'AL', destinationRegion: 'AL-11' }, { threatsReceived: 'unknown' });
  await service.submit([...alike, other]);
  expect((await crisis('AL', null)).status).toBe(201);
  await Promise.all([...alike, other].map(({ caseRef }) => service.reviewOf(caseRef, ({ version }) => version === 2)));
  await service.drain();
  const digests = new Set(alike.map(({ caseRef }) => publishedFor(caseRef).at(-1)?.outcomeDigest));
  expect(digests.size).toBe(1);
  expect(digests.has(publishedFor(other.caseRef).at(-1)?.outcomeDigest)).toBe(false);
  for (const { caseRef } of [...alike, other]) {
    const last = publishedFor(caseRef).at(-1)!;
    expect(await service.ask(last)).toEqual({ stands: true, reasons: [] });
  }
  expect(await replayed()).toBeGreaterThan(80);
});

test('a review is repeated two days before it expires (T-02), so that an approval never lapses by itself', async () => {
  const quiet = onRecord({ destinationCountry: 'AM', destinationRegion: 'AM-LO', evidence: [] });
  const [first] = await service.submit([quiet]);
  expect(first!.validUntil.slice(0, 10)).toBe('2026-12-20');
  service.clock.advance({ days: 28 });
  const again = await service.reviewOf(quiet.caseRef, ({ version }) => version === 2);
  // The new review is valid for less than thirty days, until the conflict and disaster checks of 1 November expire.
  expect(again).toMatchObject({ outcomeDigest: first!.outcomeDigest, validUntil: '2027-01-02T00:00:00.000Z' });
  expect(await service.ask(first!)).toEqual({ stands: true, reasons: [] });
  service.clock.set(`${TODAY}T09:00:00Z`);
});

const isOpen = ({ safeguards }: { safeguards: readonly { code: string; status: string }[] }, wanted: string): boolean =>
  safeguards.some(({ code, status }) => code === wanted && status === 'open');

test('adverse evidence dated tomorrow counts at once, but favourable evidence only from tomorrow', async () => {
  const evidence = baselineEvidence(TODAY);
  const tomorrows = { ...evidence.find(({ kind }) => kind === 'EV-09')!, validFrom: '2026-11-21' };
  const [against] = await service.submit([onRecord({ evidence: [...evidence, { ...tomorrows, outcome: 'adverse' }] })]);
  expect(isOpen(against!, 'SG-20')).toBe(true);
  // This case must be unique. The clock is reset after this test, so no other case may share the verdict computed for tomorrow.
  const one = onRecord({ evidence: [...evidence.filter(({ kind }) => kind !== 'EV-09'), tomorrows] }, { boundByOath: 'unknown' });
  const [first] = await service.submit([one]);
  expect([isOpen(first!, 'SG-20'), first!.validUntil.slice(0, 10)]).toEqual([true, '2026-11-21']);
  service.clock.advance({ days: 1 });
  expect(isOpen(await service.reviewOf(one.caseRef, ({ version }) => version === 2), 'SG-20')).toBe(false);
  service.clock.set(`${TODAY}T09:00:00Z`);
});

test("a registration that arrives a day late is reviewed against today's profile of its destination", async () => {
  expect((await crisis('RS', null)).status).toBe(201);
  const [late] = await service.submit([
    onRecord({ recordedAt: '2026-11-19T08:00:00.000Z', destinationCountry: 'RS', destinationRegion: 'RS-00' }),
  ]);
  expect([late!.asOf.slice(0, 10), isOpen(late!, 'SG-11')]).toEqual([TODAY, true]);
});

test.each([[[1, 2]], [[2, 1]]])('of revisions and events %j in one batch the highest counts', async (order) => {
  const { caseRef, authority, recordedAt: at } = onRecord();
  const reviews = service.app.get(ReviewService);
  const revisions = order.map((revision) => onRecord({ caseRef, revision }, { realRiskOfHarm: revision === 2 ? 'yes' : 'no' }));
  const events = order.map((version) =>
    messageOf(ReturnReopened, { caseRef, authority, at, version, revision: 2, destinationCountry: 'GE' }),
  );
  await service.app.get(Transactions).run(SYSTEM, async (tx) => {
    await reviews.reviewReceived(tx, revisions);
    await reviews.recordLifecycle(tx, events, { isOpen: true });
  });
  const published = await service.reviewOf(caseRef);
  expect([published.revision, isOpen(published, 'SG-01')]).toEqual([2, true]);
  const kept = `SELECT stale, event_version FROM review_input i JOIN reviewed_return USING (case_ref) WHERE case_ref = $1 ORDER BY i.revision`;
  expect(await service.rows(kept, [caseRef])).toEqual([true, false].map((stale) => ({ stale, event_version: 2 })));
});

test('a return that cannot share a verdict is not assumed to keep its outcome', async () => {
  const to = { destinationCountry: 'UY', destinationRegion: 'UY-MO' };
  const [alike, turned, otherScheme] = [onRecord(to), onRecord(to), onRecord(to)];
  await service.submit([alike, turned, otherScheme]);
  await service.drain();
  const { profile_version: version } = await newest(alike.caseRef);
  await service.rows(`UPDATE reviewed_return SET profile_version = 0 WHERE country = 'UY'`);
  await service.rows('UPDATE reviewed_return SET signature_ends = $2 WHERE case_ref = $1', [turned.caseRef, TODAY]);
  await service.rows('UPDATE reviewed_return SET scheme = case_ref WHERE case_ref = $1', [otherScheme.caseRef]);
  const { toDestination } = await service.app
    .get(ComparisonService)
    .compare({ country: 'UY', version, settledVersion: 0, hasTurned: false });
  expect(new Set(toDestination)).toEqual(new Set([turned.caseRef, otherScheme.caseRef]));
});

test('evidence added to one return during a comparison does not count for previously equivalent returns', async () => {
  const to = { destinationCountry: 'PY', destinationRegion: 'PY-1' };
  const alike = Array.from({ length: 2 }, () => onRecord({ ...to, evidence: [] }, { boundByOath: 'unknown' }));
  await service.submit(alike);
  await service.drain();
  const renewals = service.app.get(RenewalService);
  const inputsOf = renewals.inputsOf.bind(renewals);
  let revised: string | undefined;
  renewals.inputsOf = async (tx, cases) => {
    renewals.inputsOf = inputsOf;
    revised = cases[0]!.caseRef;
    await service.submit([onRecord({ ...to, caseRef: revised, revision: 2 })]);
    await service.reviewOf(revised, ({ revision }) => revision === 2);
    return inputsOf(tx, cases);
  };
  await crisis('PY', null);
  await service.drain();
  expect(revised).toBeDefined();
  const other = alike.find(({ caseRef }) => caseRef !== revised)!;
  expect(isOpen(await service.reviewOf(other.caseRef, ({ version }) => version === 2), 'SG-20')).toBe(true);
  await service.drain();
});

test('a review that does not match its case is not valid for signing, and the case is reviewed again', async () => {
  const [ready, lacking] = await service.submit([onRecord(), onRecord({ evidence: [] })]);
  await service.drain();
  await service.rows('UPDATE reviewed_return SET outcome_digest = $2, closed_at_revision = revision WHERE case_ref = $1', [
    lacking!.caseRef,
    ready!.outcomeDigest,
  ]);
  expect(await service.ask(lacking!)).toEqual({ stands: false, reasons: ['review-expired'] });
  const again = await service.reviewOf(lacking!.caseRef, ({ version }) => version === 2);
  expect(await service.ask(again)).toEqual({ stands: true, reasons: [] });
});

test('a case that cannot be reviewed blocks no other, and cannot be approved on its old review', async () => {
  const sound = Array.from({ length: 5 }, () => onRecord({ destinationCountry: 'MD', destinationRegion: 'MD-CU' }));
  const broken = onRecord({ destinationCountry: 'MD', destinationRegion: 'MD-CU' }, { ostracismRisk: 'unknown' });
  const [review] = await service.submit([broken, ...sound]);
  await service.rows('UPDATE review_input SET input = $2 WHERE case_ref = $1', [broken.caseRef, 'no JSON']);
  expect((await crisis('MD', null)).status).toBe(201);
  await service.drain();
  for (const { caseRef } of sound) await service.reviewOf(caseRef, ({ version }) => version === 2);
  expect((await service.ask(review!)).reasons).toContain('profile-changed');
  await service.rows('UPDATE reviewed_return SET closed_at_revision = revision WHERE case_ref = $1', [broken.caseRef]);
  await service.rows('DELETE FROM review_input WHERE case_ref = $1', [broken.caseRef]);
  await service.rows('DELETE FROM risk_review WHERE case_ref = $1', [broken.caseRef]);
});

test('destinations that cannot be settled do not block other destinations’ reviews, and are settled later', async () => {
  const cases = ['BA-BIH', 'KG-GB', 'UZ-TK'].map((region) =>
    onRecord({ destinationCountry: region.slice(0, 2), destinationRegion: region }),
  );
  await service.submit(cases);
  await service.drain();
  await service.rows(`CREATE FUNCTION too_slow() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE query_canceled; END $$`);
  await service.rows(
    `CREATE TRIGGER too_slow BEFORE UPDATE ON reviewed_return FOR EACH ROW WHEN (NEW.country IN ('BA', 'KG')) EXECUTE FUNCTION too_slow()`,
  );
  for (const country of ['BA', 'KG', 'UZ']) await crisis(country, null);
  const renewed = () => cases.map(({ caseRef }) => service.published.some((review) => review.caseRef === caseRef && review.version === 2));
  await service.drain();
  expect(renewed()).toEqual([false, false, true]);
  await service.rows('DROP FUNCTION too_slow CASCADE');
  // Failed work is retried after a delay.
  await until(() => service.drain().then(() => renewed().every(Boolean)));
});

test('a new rulebook adds new reviews for open returns, keeps the old ones, and publishes only changed outcomes', async () => {
  const plain = onRecord({ destinationCountry: 'GE', destinationRegion: 'GE-TB' });
  const threatened = onRecord({ destinationCountry: 'GE', destinationRegion: 'GE-TB' }, { threatsReceived: 'yes' });
  const [before, open] = await service.submit([plain, threatened]);
  const stored = await service.rows('SELECT * FROM risk_review ORDER BY review_id');
  const { content, digest } = loadRulebook();
  // A changed title gives the rulebook another digest, but the same outcomes.
  const reworded = (rule: SafeguardRule): SafeguardRule =>
    rule.code === 'SG-05' ? { ...rule, title: `${rule.title}, in other words` } : rule;
  await service.app.close();
  await service.run(compileRulebook({ ...content, safeguards: content.safeguards.map(reworded) }));
  await service.drain();
  const [renewed] = await service.rows<{ rulebook_digest: string; cause: string; outcome_digest: string }>(
    'SELECT rulebook_digest, cause, outcome_digest FROM risk_review WHERE case_ref = $1 AND version = 2',
    [plain.caseRef],
  );
  expect(renewed).toMatchObject({ cause: 'rulebook-changed', outcome_digest: before!.outcomeDigest });
  expect(renewed!.rulebook_digest).not.toBe(digest);
  expect(publishedFor(plain.caseRef)).toHaveLength(1);
  expect(await service.ask(before!)).toEqual({ stands: true, reasons: [] });
  expect(await service.ask(open!)).toEqual({ stands: true, reasons: [] });
  expect((await service.rows('SELECT * FROM risk_review ORDER BY review_id')).slice(0, stored.length)).toEqual(stored);

  // A stronger effect changes the outcome of every case that the rule applies to.
  const advisory = (rule: SafeguardRule): SafeguardRule => (rule.effect === 'advisory' ? { ...rule, effect: 'blocks' } : rule);
  await service.app.close();
  await service.run(compileRulebook({ ...content, safeguards: content.safeguards.map(advisory) }));
  const published = await service.reviewOf(plain.caseRef, ({ version }) => version === 3);
  expect(published.outcomeDigest).not.toBe(before!.outcomeDigest);
  await service.drain();
  expect(await service.ask(before!)).toMatchObject({ stands: false });
  expect(await replayed()).toBeGreaterThan(stored.length);
});

test('an old replica that restarts leaves the later rulebook in force, until an operator rolls back', async () => {
  const inForce = async () => (await service.rows<{ digest: string }>('SELECT digest FROM rulebook_in_force'))[0]?.digest;
  const later = await inForce();
  await service.app.close();
  await service.run();
  expect(await inForce()).toBe(later);
  await service.app.close();
  await service.run(undefined, { COUNTRY_RISK_RULEBOOK_ROLLBACK: 'true' });
  expect([await inForce(), later === loadRulebook().digest]).toEqual([loadRulebook().digest, false]);
});

test('notifies intake when a new rulebook finds that a child is involved, although the outcome is the same', async () => {
  const { content } = loadRulebook();
  const reading = (childrenAlong: boolean) =>
    compileRulebook({ ...content, reading: { ...content.reading, review: { validDays: 29, childrenAlong } } });
  await service.app.close();
  await service.run(reading(false));
  const mother = onRecord({}, { dependentChildren: 'yes' });
  const [first] = await service.submit([mother]);
  await service.app.close();
  await service.run(reading(true));
  const published = await service.reviewOf(mother.caseRef, ({ version }) => version === 2);
  expect([first!.child, published.child, published.outcomeDigest]).toEqual([false, true, first!.outcomeDigest]);
});

test('a replica reviews nothing under a rulebook with an unknown key, and leaves its work pending', async () => {
  const [before] = await service.submit([onRecord()]);
  const later = compileRulebook(JSON.parse(loadRulebook().canonical.replace('"againstAtOnce":', '"stricter":true,$&')));
  await new RulebookService(service.app.get(Transactions), service.clock, later).adoptShipped();
  await expect(service.ask(before!)).rejects.toMatchObject({ name: 'NoAnswer' });
  expect((await service.read('ana.analyst', '/api/rulebook')).status).toBe(503);
  const waiting = service.submit([onRecord()]);
  await until(
    async () =>
      /^messaging_paused_total.*return.submitted/m.exec((await request(service.app.getHttpServer()).get('/metrics')).text) ?? undefined,
  );
  await service.app.get(RulebookService).adoptShipped({ mayGoBack: true });
  await waiting;
  expect(await service.rows('SELECT FROM risk_review WHERE rulebook_digest = $1', [later.digest])).toEqual([]);
});
