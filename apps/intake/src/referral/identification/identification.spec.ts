import { AttentionRaised } from '@safeguard/contracts';
import type { DemoUserName } from '@safeguard/identity';
import request from 'supertest';
import type { ActingIntake } from '../../../test/acting-intake.js';
import {
  activeAlerts,
  alertFor,
  attempt,
  decide,
  fileOf,
  invite,
  passTo,
  record,
  refer,
  referralForm,
  refusalOf,
  startWithMechanisms,
  WHY,
} from '../../../test/referral-setup.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await startWithMechanisms();
});
afterAll(() => intake.stop());
// This day is a Wednesday.
beforeEach(() => passTo(intake, '2027-09-01T10:00:00Z'));

const reasons = WHY;
const votes = (...cast: string[]) => cast.map((vote, index) => ({ member: `Member ${String(index)}`, vote, reasons }));

/** Returns the problem type with its blocking condition or first invalid field. */
async function refused(user: DemoUserName, id: string, path: string, body: object): Promise<string> {
  const response = await attempt(intake, user, id, path, { reasons, ...body });
  const { obstacle, errors } = response.body;
  return [refusalOf(response), obstacle ?? errors?.[0].pointer].join(' ').trim();
}

async function refusedPerson(differences: object = {}): Promise<string> {
  const id = await refer(intake, differences);
  await invite(intake, id, 'rita.representative');
  await decide(intake, id, 'initial', 'negative', { notifiedOn: '2027-09-01' });
  return id;
}

describe('decisions', () => {
  test('need reasons, an open step, and somebody other than the referrer', async () => {
    const id = await refer(intake, {}, 'ivan.identifier');
    const initial = { step: 'initial', outcome: 'positive' };
    expect(await refused('ida.identifier', id, 'decisions', { ...initial, reasons: ' ' })).toBe('422 invalid-fields #/reasons');
    expect(await refused('ida.identifier', id, 'decisions', { ...initial, step: 'first' })).toBe('422 invalid-fields #/step');
    expect(await refused('ida.identifier', id, 'decisions', { ...initial, happenedAt: '2027-08-01T10:00:00Z' })).toBe(
      '422 invalid-fields #/happenedAt',
    );
    expect(await refused('ida.identifier', id, 'decisions', { ...initial, notifiedOn: '2027-08-31' })).toBe(
      '422 invalid-fields #/notifiedOn',
    );
    expect(await refused('ida.identifier', id, 'decisions', { ...initial, step: 'final' })).toBe('409 step-not-open not-started');
    expect(await refused('ivan.identifier', id, 'decisions', initial)).toBe('403 separation-of-duties');
    await invite(intake, id, 'iris.identifier');
    expect(await refused('iris.identifier', id, 'decisions', initial)).toBe('403 not-your-body');
    const both = await Promise.all(
      ['positive', 'negative'].map((outcome) => refused('ida.identifier', id, 'decisions', { ...initial, outcome })),
    );
    expect(both.toSorted()).toEqual(['201', '409 step-not-open already-answered']);
  });

  test('of a panel need its quorum, a majority and reasons for dissent', async () => {
    const id = await refer(intake, { mechanism: 'ge' });
    const panel = (positions?: object[]) => refused('ida.identifier', id, 'decisions', { step: 'status', outcome: 'positive', positions });
    expect(await panel()).toBe('422 invalid-fields #/positions');
    expect(await panel(votes('for', 'for'))).toBe('422 invalid-fields #/positions');
    expect(await panel(votes('for', 'against', 'abstain'))).toBe('422 invalid-fields #/outcome');
    expect(await panel([...votes('for', 'for'), { member: 'member 0', vote: 'for' }])).toBe('422 invalid-fields #/positions/2/member');
    expect(await panel([...votes('for', 'for'), { member: 'C', vote: 'against' }])).toBe('422 invalid-fields #/positions/2/reasons');
    expect(await panel(votes('for', 'for', 'against'))).toBe('201');
  });

  test('a body without accounts decides once by link, and its confirmation outweighs the panel’s refusal', async () => {
    const id = await refer(intake, { mechanism: 'ge' });
    expect((await decide(intake, id, 'status', 'negative', { positions: votes('against', 'against', 'for') })).state).toBe('contested');
    const asked = { step: 'status', body: 'law-enforcement', asks: 'decision', subject: 'Your file <b>17</b>' };
    await record(intake, 'ida.identifier', id, 'answer-links', asked);
    const path = (await fileOf(intake, id)).answerLinks?.[0]?.path ?? '';
    const server = () => request(intake.app.getHttpServer());
    const post = (fields: object) => server().post(path).type('form').send(fields);

    const page = await server().get(`${path}?lang=fr`);
    for (const words of ['Décision sur un signalement', 'Law enforcement', 'Your file &#60;b&#62;17']) expect(page.text).toContain(words);
    expect((await server().get(path.replace(/.$/, (last) => (last === '0' ? '1' : '0')))).status).toBe(404);
    const incomplete = await post({ outcome: 'positive', reasons });
    expect([incomplete.status, incomplete.text.includes(reasons)]).toEqual([422, true]);
    const answer = { outcome: 'positive', reasons, signedBy: 'Investigator Beridze' };
    const tooLong = await post({ ...answer, reasons: 'x'.repeat(8_012) });
    for (const part of ['x'.repeat(8_012), 'at most 8,000 characters. Too many: 12.']) expect(tooLong.text).toContain(part);
    expect([(await post(answer)).status, (await post(answer)).status]).toEqual([200, 200]);
    expect((await post({ ...answer, outcome: 'negative' })).status).toBe(404);

    const file = await fileOf(intake, id);
    expect(file).toMatchObject({ state: 'confirmed', challenge: 'none', answerLinks: [] });
    expect(file.records.at(-1)).toMatchObject({
      facts: { body: 'law-enforcement', source: 'link' },
      content: { signedBy: answer.signedBy },
    });
  });

  test('a missed deadline grants a step if the mechanism says so, and a panel can decide the next step by link', async () => {
    const [id, british] = [await refer(intake, { mechanism: 'template', urgency: ['detained'] }), await refer(intake)];
    await passTo(intake, '2027-10-15T10:00:00Z');
    const file = await fileOf(intake, id);
    expect(file).toMatchObject({ state: 'reasonable-grounds', dueFor: 'final' });
    expect(file.records.at(-1)).toMatchObject({
      facts: { source: 'silence' },
      happenedAt: expect.stringMatching(/^2027-09-03T10:0/),
      mayRetract: false,
    });
    expect(await fileOf(intake, british)).toMatchObject({ state: 'referred', isOverdue: true });

    const link = { step: 'final', body: 'panel', asks: 'decision', subject: 'Case 5' };
    expect((await attempt(intake, 'ida.identifier', id, 'answer-links', link)).body.obstacle).toBe('opinion-missing');
    await record(intake, 'ida.identifier', id, 'opinions', {
      step: 'final',
      outcome: 'positive',
      reasons,
      document: 'Letter of 14 October',
    });
    await record(intake, 'ida.identifier', id, 'answer-links', link);
    const path = (await fileOf(intake, id)).answerLinks?.[0]?.path ?? '';
    const post = async (members: number) => {
      const rows = Array.from({ length: members }, (_, row) => ({ [`member-${row}`]: `M${row}`, [`vote-${row}`]: 'for' }));
      const fields = Object.assign({ outcome: 'positive', reasons, signedBy: 'Chair' }, ...rows);
      return (await request(intake.app.getHttpServer()).post(path).type('form').send(fields)).status;
    };
    expect([await post(2), await post(3)]).toEqual([422, 200]);
    expect(await fileOf(intake, id)).toMatchObject({ state: 'confirmed', permit: { status: 'valid', validUntil: '2028-10-15' } });
  });

  test('in Belgium permits need a statement, and the prosecutor’s own identifier confirms', async () => {
    const id = await refer(intake, { mechanism: 'be' });
    const documentedDecision = { outcome: 'positive', document: 'File 4711' };
    expect(await refused('ida.identifier', id, 'decisions', { step: 'document', ...documentedDecision })).toBe(
      '409 step-not-open opinion-missing',
    );
    await record(intake, 'ida.identifier', id, 'opinions', { step: 'document', outcome: 'positive', reasons });
    expect(await refused('ida.identifier', id, 'decisions', { step: 'document', outcome: 'positive' })).toBe(
      '422 invalid-fields #/document',
    );
    await decide(intake, id, 'document', 'positive', documentedDecision);
    expect(await refused('ida.identifier', id, 'decisions', { step: 'statement', ...documentedDecision })).toBe(
      '409 step-not-open cooperation-missing',
    );
    await record(intake, 'ida.identifier', id, 'cooperation', { given: true });
    await decide(intake, id, 'statement', 'positive', documentedDecision);
    await record(intake, 'ida.identifier', id, 'permits', { event: 'requested' });
    expect((await fileOf(intake, id)).permit).toEqual({ status: 'valid', validUntil: '2027-12-01' });

    await passTo(intake, '2027-11-24T00:00:00+01:00');
    // No counsellor or lawyer has been invited, so the keeper is alerted.
    expect(await alertFor(intake, id, 'permit')).toMatchObject({ code: 'AL-54', audience: [{ role: 'identifier' }] });
    await passTo(intake, '2027-12-02T00:00:00+01:00');
    expect((await fileOf(intake, id)).permit.status).toBe('requested');
    expect(await refused('ida.identifier', id, 'decisions', { step: 'recognition', ...documentedDecision })).toBe('403 not-your-body');
    await invite(intake, id, 'iris.identifier');
    await record(intake, 'iris.identifier', id, 'decisions', { step: 'recognition', outcome: 'positive', reasons });
    expect(await fileOf(intake, id)).toMatchObject({ state: 'confirmed', permit: { status: 'valid', validUntil: '2028-06-02' } });
  });

  test('a mistaken decision can be retracted only after the records that depend on it', async () => {
    const id = await refusedPerson();
    const [decision, notification] = (await fileOf(intake, id)).records.slice(-2).map(({ recordId }) => ({ recordId, reasons }));
    expect(await refused('ida.identifier', id, 'retractions', { ...decision })).toBe('409 not-retractable');
    expect(await refused('rita.representative', id, 'retractions', { ...notification })).toBe('409 not-retractable');
    await record(intake, 'ida.identifier', id, 'retractions', { ...notification });
    expect((await record(intake, 'ida.identifier', id, 'retractions', { ...decision })).state).toBe('referred');
    expect((await fileOf(intake, id)).records.filter(({ isRetracted }) => isRetracted).map(({ kind }) => kind)).toEqual([
      'decision',
      'notification',
    ]);
  });
});

describe('challenges', () => {
  test('a dismissed review restarts the review window from its notification, extended to the next working day', async () => {
    const id = await refusedPerson();
    await record(intake, 'rita.representative', id, 'challenges', { type: 'review', reasons });
    await passTo(intake, '2027-10-07T10:00:00Z');
    expect(await fileOf(intake, id)).toMatchObject({ state: 'contested', dueFor: 'review' });
    expect(await refused('ida.identifier', id, 'review-decisions', { outcome: 'dismissed' })).toBe('403 separation-of-duties');
    const { recordId } = await record(intake, 'ivan.identifier', id, 'review-decisions', { outcome: 'dismissed', reasons });
    expect(await fileOf(intake, id)).toMatchObject({ state: 'contested', dueFor: 'notification', reviewWindow: { through: null } });
    await record(intake, 'rita.representative', id, 'notifications', { recordId, notifiedOn: '2027-10-07' });
    // The thirtieth day is a Saturday.
    expect((await fileOf(intake, id)).reviewWindow?.through).toBe('2027-11-08');
    await passTo(intake, '2027-11-09T00:00:00Z');
    expect(await fileOf(intake, id)).toMatchObject({ state: 'refused', challenge: 'exhausted' });
    expect(await refused('rita.representative', id, 'challenges', { type: 'review' })).toBe('409 review-not-open');
  });

  test('an allowed review sets the refusal aside, and the step is due again', async () => {
    const id = await refusedPerson();
    await record(intake, 'rita.representative', id, 'challenges', { type: 'review', reasons });
    await passTo(intake, '2027-09-20T10:00:00Z');
    expect((await record(intake, 'ivan.identifier', id, 'review-decisions', { outcome: 'allowed', reasons })).state).toBe('referred');
    expect((await fileOf(intake, id)).dueAt).toMatch(/^2027-09-27T10:0/);
    expect((await decide(intake, id, 'initial', 'positive')).state).toBe('reasonable-grounds');
  });

  test('a court challenge can be recorded at any time, and opens a closed file again', async () => {
    const id = await refusedPerson();
    await passTo(intake, '2027-12-01T10:00:00Z');
    expect((await record(intake, 'ida.identifier', id, 'closing', { reasons })).state).toBe('closed');
    const { recordId: challengeId, state } = await record(intake, 'rita.representative', id, 'challenges', { type: 'court', reasons });
    expect([state, (await fileOf(intake, id)).eraseAt]).toEqual(['contested', null]);
    expect(await refused('ida.identifier', id, 'challenge-outcomes', { challengeId, outcome: 'withdrawn' })).toBe('403 forbidden');
    await record(intake, 'ida.identifier', id, 'challenge-outcomes', { challengeId, outcome: 'dismissed', reasons, document: 'CO/1/2027' });
    expect(await fileOf(intake, id)).toMatchObject({ state: 'refused', challenge: 'exhausted' });
  });

  test('new facts can reopen only a refusal', async () => {
    const id = await refusedPerson();
    expect((await record(intake, 'ida.identifier', id, 'reopenings', { reasons })).state).toBe('referred');
    expect(await activeAlerts(intake, id)).toEqual([expect.stringMatching(/^AL-52:received/)]);
    expect(await refused('ida.identifier', id, 'reopenings', {})).toBe('409 not-refused');
    expect(await refused('rita.representative', id, 'challenges', { type: 'review' })).toBe('409 not-refused');
  });
});

describe('a refused step that gives no status', () => {
  const document = 'File 4711';
  const statusesOf = async (id: string) => (await fileOf(intake, id)).steps.map(({ status }) => status).join(' ');

  async function refusedPermit(): Promise<string> {
    const id = await refer(intake, { mechanism: 'be' });
    await invite(intake, id, 'rita.representative');
    await record(intake, 'ida.identifier', id, 'opinions', { step: 'document', outcome: 'positive', reasons });
    await decide(intake, id, 'document', 'positive', { document });
    await decide(intake, id, 'statement', 'negative', { document, notifiedOn: '2027-09-01' });
    await record(intake, 'ida.identifier', id, 'cooperation', { given: true });
    return id;
  }

  test.each([
    ['review', 'review-decisions'],
    ['court', 'challenge-outcomes'],
  ])('is decided again after a successful challenge (%s)', async (type, route) => {
    const id = await refusedPermit();
    expect(await fileOf(intake, id)).toMatchObject({
      ...{ state: 'reasonable-grounds', challenge: 'none', closingBlocks: ['challenge-open', 'reflection-running'] },
      refusals: [{ step: 'statement', isOfStatus: false, reviewWindow: { through: '2027-10-01', isOpen: true } }],
    });
    const { recordId: challengeId } = await record(intake, 'rita.representative', id, 'challenges', { type, reasons });
    expect((await fileOf(intake, id)).challenge).toBe(`${type}-pending`);
    await record(intake, 'ivan.identifier', id, route, { challengeId, outcome: 'allowed', reasons, document });
    await decide(intake, id, 'statement', 'positive', { document });
    expect(await statusesOf(id)).toBe('positive positive open');
  });

  test('is the only step reopened on new facts, and the person keeps their status', async () => {
    const id = await refusedPermit();
    await passTo(intake, '2027-12-01T10:00:00Z');
    expect(await refused('ida.identifier', id, 'reopenings', { step: 'document' })).toBe('409 not-refused');
    expect((await record(intake, 'ida.identifier', id, 'reopenings', { reasons })).state).toBe('reasonable-grounds');
    expect(await statusesOf(id)).toBe('positive open waiting');
    expect(await fileOf(intake, id)).toMatchObject({ dueFor: 'statement', refusals: [], reflection: { status: 'ended' } });
  });

  test('is challenged separately from a refused status', async () => {
    const id = await refer(intake, { mechanism: 'ge' });
    await invite(intake, id, 'rita.representative');
    await decide(intake, id, 'questionnaire', 'negative');
    await decide(intake, id, 'status', 'negative', { positions: votes('against', 'against', 'against') });
    await record(intake, 'rita.representative', id, 'challenges', { type: 'review', reasons });
    const { recordId } = await record(intake, 'rita.representative', id, 'challenges', { type: 'review', step: 'questionnaire', reasons });
    await record(intake, 'ivan.identifier', id, 'review-decisions', { challengeId: recordId, outcome: 'allowed', reasons });
    expect(await fileOf(intake, id)).toMatchObject({ state: 'contested', refusals: [{ step: 'status', reviewId: expect.any(String) }] });
  });
});

describe('an existing caseload', () => {
  const referredAt = '2027-03-01T09:00:00.000Z';
  const confirmation = async (id: string) => ({ recordIds: (await fileOf(intake, id)).unconfirmedDates, reasons });

  test('keeps its real dates, and periods ended by those dates remain open until a second identifier confirms the dates', async () => {
    const id = await refer(intake, { referredAt });
    await decide(intake, id, 'initial', 'positive', { happenedAt: '2027-03-04T09:00:00Z' });
    await decide(intake, id, 'final', 'negative', { happenedAt: '2027-06-01T09:00:00Z', notifiedOn: '2027-06-02' });
    await invite(intake, id, 'rita.representative');
    const file = await fileOf(intake, id);
    expect(file).toMatchObject({
      ...{ referredAt, state: 'contested', challenge: 'review-pending', dueFor: 'date-confirmation' },
      reflection: { status: 'running', through: '2027-06-01' },
      reviewWindow: { isOpen: true, through: '2027-07-02' },
    });
    const late = file.records.filter(({ isEnteredLater }) => isEnteredLater);
    expect(late.map(({ kind }) => kind)).toEqual(['form', 'decision', 'decision', 'notification']);
    await intake.drain();
    const alert = intake.notification.neighbour.of(AttentionRaised, id).findLast(({ code }) => code === 'AL-78');
    expect(alert?.['audience']).toMatchObject([{ role: 'identifier' }, { role: 'monitor' }, { role: 'representative' }]);

    const checked = await confirmation(id);
    expect(await refused('ida.identifier', id, 'date-confirmations', checked)).toBe('403 separation-of-duties');
    expect((await record(intake, 'ivan.identifier', id, 'date-confirmations', checked)).state).toBe('refused');
    expect([(await fileOf(intake, id)).reflection.status, await activeAlerts(intake, id)]).toEqual(['ended', []]);
    expect(await refused('ivan.identifier', id, 'date-confirmations', checked)).toBe('409 dates-not-open');
  });

  test.each([
    ['2027-08-09', 'ended'],
    ['2027-08-08', 'running'],
    ['2027-03-01', 'running'],
  ])('a late entry needs confirmation if it leaves less than a week: referred on %s, reflection is later %s', async (day, status) => {
    const id = await refer(intake, { mechanism: 'ge', referredAt: `${day}T09:00:00Z` });
    await passTo(intake, '2027-10-01T10:00:00Z');
    expect((await fileOf(intake, id)).reflection.status).toBe(status);
  });

  test('raises one alert for all overdue work on a file, and replaces it when that work changes', async () => {
    const id = await refer(intake, { referredAt, ageGroup: 'child', consent: 'child' });
    await decide(intake, id, 'initial', 'positive', { happenedAt: '2027-08-25T09:00:00Z' });
    await intake.drain();
    expect(intake.notification.neighbour.of(AttentionRaised, id)).toMatchObject([
      { code: 'AL-52', dueAt: '2027-03-03T09:00:00.000Z', reasons: expect.arrayContaining(['step-overdue', 'guardian-overdue']) },
      { code: 'AL-52', reasons: ['referral', 'guardian-overdue'] },
    ]);
  });

  test('gets no automatic positive decision for a missed deadline before the real decision can be entered', async () => {
    const [decided, silent] = [
      await refer(intake, { mechanism: 'template', referredAt }),
      await refer(intake, { mechanism: 'template', referredAt }),
    ];
    expect((await decide(intake, decided, 'initial', 'negative', { happenedAt: '2027-03-02T09:00:00Z' })).state).toBe('contested');
    await passTo(intake, '2027-09-09T10:00:00Z');
    expect((await fileOf(intake, silent)).state).toBe('reasonable-grounds');
  });

  test.each(['2027-09-02T10:00:00Z', '2025-12-31T10:00:00Z'])(
    'cannot be referred in the future or before the encounter: %s',
    async (at) => {
      const { body } = await intake.post('fiona.responder', '/api/referrals', referralForm({ referredAt: at }));
      expect(body.errors).toMatchObject([{ pointer: '#/referredAt' }]);
    },
  );

  test.each([
    { ageGroup: 'child', consent: 'child' },
    { consent: 'unable', unableReasons: reasons },
  ])('a wish to share is kept and reported where it is not consent: %j', async (person) => {
    const { body } = await intake.post('fiona.responder', '/api/referrals', referralForm({ ...person, shareWithReturn: true }));
    expect(body.sharingAwaitsConsent).toBe(true);
    expect(await fileOf(intake, body.referralId)).toMatchObject({ person: { shareWithReturn: true }, consents: [] });
  });
});

test('reflection is granted or extended, never shortened, and only an adult’s counsellor records a waiver', async () => {
  const id = await refusedPerson();
  await record(intake, 'ida.identifier', id, 'reflection', { through: '2027-10-15', reasons });
  expect((await fileOf(intake, id)).reflection).toMatchObject({ status: 'running', through: '2027-10-15' });
  expect(await refused('ida.identifier', id, 'reflection', { through: '2027-10-14' })).toBe('422 invalid-fields #/through');
  expect(await refused('rita.representative', id, 'reflection-waivers', {})).toBe('403 forbidden');
  await invite(intake, id, 'konrad.counsellor');
  await record(intake, 'konrad.counsellor', id, 'reflection-waivers', { reasons });
  expect((await fileOf(intake, id)).reflection.status).toBe('waived');

  const child = await refer(intake, { mechanism: 'ge', ageGroup: 'child', consent: 'child' });
  await invite(intake, child, 'konrad.counsellor');
  expect(await refused('konrad.counsellor', child, 'reflection-waivers', {})).toBe('409 not-waivable');
  expect(await refused('konrad.counsellor', child, 'age', { ageGroup: 'adult' })).toBe('403 forbidden');
});

test('a decision is refused if the file has changed since it was read', async () => {
  const id = await refer(intake);
  const { revision } = await fileOf(intake, id);
  await invite(intake, id, 'rita.representative');
  const decision = { step: 'initial', outcome: 'positive', reasons };
  const send = async (read) => (await intake.post('ida.identifier', `/api/referrals/${id}/decisions`, decision, { revision: read })).status;
  expect([await send(revision), await send((await fileOf(intake, id)).revision)]).toEqual([412, 201]);
});

describe('a mistyped date', () => {
  const confirm = (user: DemoUserName, id: string, recordId: string) =>
    attempt(intake, user, id, 'date-confirmations', { recordIds: [recordId], reasons });

  test('an extension is shortened only by two identifiers, and never below the legal minimum', async () => {
    const id = await refer(intake, { mechanism: 'ge' });
    expect(await refused('ida.identifier', id, 'reflection', { through: '2072-10-15' })).toBe('422 invalid-fields #/through');
    expect(await refused('ida.identifier', id, 'date-corrections', { through: '2027-09-15' })).toBe('422 invalid-fields #/through');
    await record(intake, 'ida.identifier', id, 'reflection', { through: '2029-10-15', reasons });
    const { recordId } = await record(intake, 'ida.identifier', id, 'date-corrections', { through: '2027-09-15', reasons });
    expect(refusalOf(await confirm('ida.identifier', id, recordId))).toBe('403 separation-of-duties');
    expect(await fileOf(intake, id)).toMatchObject({ reflection: { through: '2029-10-15' }, unconfirmedDates: [recordId] });
    await confirm('ivan.identifier', id, recordId);
    expect(await fileOf(intake, id)).toMatchObject({ reflection: { through: '2027-10-01' }, unconfirmedDates: [] });
    await record(intake, 'ida.identifier', id, 'reflection', { through: '2027-11-15', reasons });
    expect((await fileOf(intake, id)).reflection.through).toBe('2027-11-15');
  });

  test('the referral’s date and its deadlines change once a second identifier confirms the correction', async () => {
    const id = await refer(intake, { mechanism: 'ge' });
    const referredAt = '2027-07-20T10:00:00.000Z';
    expect(await refused('ida.identifier', id, 'date-corrections', { referredAt: '2027-09-01T20:00:00Z' })).toBe(
      '422 invalid-fields #/referredAt',
    );
    const { recordId } = await record(intake, 'ida.identifier', id, 'date-corrections', { referredAt, reasons });
    expect(await fileOf(intake, id)).toMatchObject({ isOverdue: false, reflection: { status: 'running' } });
    const confirmation = await confirm('ivan.identifier', id, recordId);
    expect(await fileOf(intake, id)).toMatchObject({ referredAt, isOverdue: true, reflection: { status: 'ended' }, unconfirmedDates: [] });
    const listed = async () =>
      (await intake.outside.query('SELECT referred_at FROM referral WHERE referral_id = $1', [id])).rows[0].referred_at;
    expect(await listed()).toEqual(new Date(referredAt));
    await record(intake, 'ivan.identifier', id, 'retractions', { recordId: confirmation.body.recordId, reasons });
    expect((await listed()).toISOString()).toMatch(/^2027-09-01/);
  });
});

test.each(['allowed', 'dismissed'])('a review alerts the identifiers until it is %s, and then the lawyer', async (outcome) => {
  const id = await refusedPerson();
  const reviewAlerts = async () => (await activeAlerts(intake, id)).map((key) => key.slice(0, 5)).filter((code) => /8[12]/.test(code));
  await record(intake, 'rita.representative', id, 'challenges', { type: 'review', reasons });
  expect(await reviewAlerts()).toEqual(['AL-81']);
  await record(intake, 'ivan.identifier', id, 'review-decisions', { outcome, reasons });
  expect(await reviewAlerts()).toEqual(['AL-82']);
  await intake.drain();
  const raised = (wanted: string) => intake.notification.neighbour.of(AttentionRaised, id).filter(({ code }) => code === wanted);
  expect(raised('AL-81')).toMatchObject([{ audience: [{ role: 'identifier', organisation: 'authority-north' }] }]);
  expect(raised('AL-82')).toMatchObject([{ audience: [{ role: 'representative' }] }]);
  const { recordId } = (await fileOf(intake, id)).records.findLast(({ kind }) => kind === 'challenge-outcome');
  const letter = await intake.get('rita.representative', `/api/referrals/${id}/decisions/${recordId}/letter?language=en`);
  expect(letter.body.sections[0].paragraphs.at(-1)).toMatch(outcome === 'allowed' ? /review was successful/ : /review was dismissed/);
  if (outcome === 'dismissed') return;
  await record(intake, 'ivan.identifier', id, 'decisions', { step: 'initial', outcome: 'positive', reasons });
  await intake.drain();
  expect(raised('AL-82').at(-1)).toMatchObject({ reasons: expect.arrayContaining(['refusal-reversed']) });
});
