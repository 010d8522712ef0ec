import type { ActingIntake } from '../../../test/acting-intake.js';
import { bodyOf, decide, invite, record, refer, startWithMechanisms } from '../../../test/referral-setup.js';
import type { ReferralStatisticsView, SelfAssessmentListView } from './referral-statistics.dto.js';
import { ReferralStatistics } from './referral-statistics.service.js';
import { ReferralStatisticsWorker } from './referral-statistics.worker.js';

const LAWYER = 'rita.representative';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await startWithMechanisms();
  await intake.app.get(ReferralStatisticsWorker).onModuleDestroy();
});
afterAll(() => intake.stop());

const moveTo = (instant: string) => intake.clock.moveTo(new Date(instant));
const five = <T>(work: () => Promise<T>): Promise<T[]> => Promise.all([1, 2, 3, 4, 5].map(work));

async function published(period: string) {
  await intake.app.get(ReferralStatistics).countPeriods();
  const { items } = bodyOf<ReferralStatisticsView>(await intake.get('mona.monitor', '/api/referral-statistics'));
  const { tables } = items.find((each) => each.mechanism === 'gb' && each.period === period);
  return Object.fromEntries(
    tables.map(({ id, total, rows }) => [id, { total, ...Object.fromEntries(rows.map(({ code, value }) => [code, value])) }]),
  );
}

test('each period is counted once, from what was recorded by its end', async () => {
  await moveTo('2041-03-20T10:00:00Z');
  const victims = await five(() => refer(intake));
  await five(() => refer(intake, { gender: 'masculine', exploitationTypes: ['ForcedLabour', 'ForcedCriminality'] }, 'felix.responder'));
  await refer(intake, { consent: 'refused' });
  await moveTo('2041-03-23T10:00:00Z');
  for (const id of victims) await decide(intake, id, 'initial', 'positive');

  await moveTo('2041-06-01T10:00:00Z');
  for (const id of victims) {
    await decide(intake, id, 'final', 'positive');
    await invite(intake, id, LAWYER);
    await record(intake, LAWYER, id, 'legal-aid', { status: 'granted' });
    const claim = { route: 'state-fund', country: 'GB', currency: 'GBP', limitationDate: 'unknown' };
    const { recordId } = await record(intake, LAWYER, id, 'claims', claim);
    await record(intake, LAWYER, id, `claims/${recordId}/state`, { state: 'lodged', amount: 1_200_000 });
  }
  const first = await published('2041-Q1');
  expect(first).toEqual({
    referrals: { total: 10, ngo: 5, 'labour-inspectorate': 5 },
    notifications: { total: null },
    decisions: { 'initial.positive': 5 },
    'decision-days': { initial: 3 },
    backlog: { total: 10, 'in-time': 5, overdue: 5 },
    challenges: {},
  });

  await moveTo('2042-01-01T10:00:00Z');
  expect(await published('2041')).toMatchObject({
    'identified.body': { total: 5, ngo: 5 },
    'identified.citizenship': { total: 5, VN: 5 },
    'identified.exploitation': { total: 5, labour: 5 },
    'presumed.gender': { total: 5, masculine: 5 },
    'presumed.exploitation': { total: 5, multiple: 5 },
    protection: { reflection: 5, 'legal-aid': 5 },
    claims: { 'state-fund': 5 },
    amounts: { 'GBP.claimed': 6_000_000 },
  });
  await intake.outside.query('DELETE FROM referral');
  expect(await published('2041-Q1')).toEqual(first);
  expect((await intake.get('sara.senior', '/api/referral-statistics')).status).toBe(403);
});

test('the self-assessment computes five answers from each description and leaves the others unknown', async () => {
  const { items } = bodyOf<SelfAssessmentListView>(await intake.get('mona.monitor', '/api/referral-statistics/self-assessment'));
  const questionsOf = (id: string) => items.find(({ mechanism }) => mechanism === id).questions;
  const computed = (id: string) => [1, 2, 3, 4, 16].map((number) => questionsOf(id)[number - 1].answer).join(' ');
  expect(['gb', 'ge'].map(computed)).toEqual(['yes yes yes yes yes', 'yes yes yes unknown yes']);
  expect(['gb', 'ge'].map((id) => questionsOf(id)[15].unverified)).toEqual([false, true]);
  expect(questionsOf('be')[2]).toMatchObject({ answer: 'no', computedFrom: 'steps' });
  expect(questionsOf('ge')[0]).toMatchObject({ answer: 'yes', unverified: true });
  expect(questionsOf('gb').map(({ question }) => question)).toEqual(Array.from({ length: 20 }, (_, index) => index + 1));
  expect(questionsOf('gb')[4]).toMatchObject({ answer: 'unknown', computedFrom: null });
});
