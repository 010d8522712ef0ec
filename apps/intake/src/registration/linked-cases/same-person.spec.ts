import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { changedRecords } from '@safeguard/audit';
import { ReturnRevised, ReturnSubmitted } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import { transactionsToken } from '@safeguard/persistence';
import { Portions } from '@safeguard/platform';
import type { Portion } from '@safeguard/platform';
import { AdjustableClock, until, testNow } from '@safeguard/testing';
import type pg from 'pg';
import { APPROVE, REFUSE } from '../../../test/acting-intake.js';
import { act, addPerson, approve, actAs, dayFromNow, OMAR, SARA } from '../../../test/case-file.js';
import type { CaseFile } from '../../../test/case-file.js';
import {
  answer,
  WITHDRAWAL_BY_AUTHORITY,
  identify,
  intake,
  newToken,
  partyOf,
  REASONS,
  register,
  review,
  setUpLinkedCases,
  somebody,
  south,
  view,
} from '../../../test/linked-cases-setup.js';
import type { User } from '../../../test/linked-cases-setup.js';
import { MatchScoringService } from '../matching/match-scoring.service.js';
import { DuplicateRescanService } from './duplicate-rescan.service.js';

setUpLinkedCases();

async function refuse(acts: pg.Client, file: CaseFile): Promise<void> {
  const actId = await act(acts, file.returnId, 'refuse');
  await acts.query(
    `INSERT INTO decision (decision_id, return_id, revision, attempt, step, outcome, decided_by, decided_role, decided_at, act_id)
     VALUES (gen_random_uuid(), $1, 1, 1, 'first', 'refuse', current_setting('app.user_id'), 'officer', guard_now(), $2)`,
    [file.returnId, actId],
  );
  await acts.query(`UPDATE planned_return SET state = 'refused' WHERE return_id = $1`, [file.returnId]);
}

test('a new case is put on hold after a refusal on the person’s earlier case, even under another authority', async () => {
  const person = { identity: { names: [{ given: 'Olena', family: 'Invented' }], birthDate: '1999-03-04' } };
  const again = { identity: { names: [{ full: 'ИНВЕНТЕД Олена' }], birthDate: '1999' } };
  const first = await intake.post('olga.officer', '/api/returns', { persons: [person] });
  expect(first.body.warnings).toBeUndefined();
  const second = await intake.post('omar.officer', '/api/returns', { persons: [again] });
  expect([second.status, second.body.warnings]).toEqual([201, ['same-person']]);
  const { relatedFiles } = await view(second.body);
  expect(relatedFiles).toEqual([
    {
      fileRef: expect.any(String),
      relation: 'earlier',
      authority: 'authority-north',
      caseRef: first.body.caseRef,
      outcome: 'open',
      questions: expect.any(String),
      named: false,
    },
  ]);
  expect((await view(first.body)).relatedFiles).toMatchObject([{ relation: 'later', caseRef: second.body.caseRef }]);
  expect((await intake.alert('AL-29', second.body))['audience']).toContainEqual({
    role: 'senior-officer',
    organisation: 'authority-north',
  });
});

describe('a refusal on a linked case', () => {
  async function registeredAgainAndReviewed(): Promise<CaseFile> {
    const [token, first, file] = [newToken(), await intake.given(), await intake.given()];
    await addPerson(intake.acts, first, token);
    await intake.act('olga.officer', first, 'decision', REFUSE);
    await addPerson(intake.acts, file, token);
    expect((await review('selim.senior', file, (await view(file)).relatedFiles)).status).toBe(200);
    return file;
  }

  test('makes the new case need a second signature', async () => {
    const file = await registeredAgainAndReviewed();
    await expect(approve(intake.acts, file)).rejects.toThrow(/not cleared: G-01/);
    expect((await intake.act('olga.officer', file, 'decision', APPROVE)).body).toMatchObject({ approved: false });
    expect((await intake.act('sara.senior', file, 'second-approval', { reasons: REASONS })).body).toMatchObject({ state: 'approved' });
  });

  test('suspends an approval given with one signature under an earlier release, and states the reason', async () => {
    const file = await registeredAgainAndReviewed();
    await intake.act('olga.officer', file, 'decision', APPROVE);
    await intake.act('sara.senior', file, 'second-approval', { reasons: REASONS });
    const migration = readFileSync('apps/intake/src/database/migrations/202701051354-refused-on-linked-case.data.sql', 'utf8');
    await intake.outside.query(migration);
    expect(await intake.stateOf(file)).toBe('approved');
    await intake.outside.query(`DELETE FROM decision WHERE return_id = $1 AND step = 'second'`, [file.returnId]);
    await intake.outside.query(migration);
    expect((await view(file)).approval.suspensionCause).toMatchObject({ kind: 'second-signature', codes: ['refused-before'] });
  });
});

test('needs one review of linked cases, by somebody other than the registrar', async () => {
  const persons = [{ identity: { names: [{ given: 'Drita', family: 'Madeup-Herself' }], birthDate: '1994-07-08' } }];
  await intake.post('olga.officer', '/api/returns', { persons });
  const file = (await intake.post('sara.senior', '/api/returns', { persons })).body;
  const { relatedFiles } = await view(file);
  expect((await review('sara.senior', file, relatedFiles)).body.type).toBe('/problems/separation-of-duties');
  expect((await review('selim.senior', file, relatedFiles)).status).toBe(200);
  expect((await review('selim.senior', file, relatedFiles)).body.type).toBe('/problems/nothing-held');
});

const rescanBy = (hostClock?: AdjustableClock) => {
  const { app, clock } = intake;
  return new DuplicateRescanService(app.get(transactionsToken('worker')), app.get(Outbox), clock, app.get(MatchScoringService), hostClock);
};

test('the duplicate rescan pages through every action once', async () => {
  const { caseRef } = (await intake.post('olga.officer', '/api/returns', {})).body;
  await intake.act('olga.officer', { caseRef }, 'stop', { reasons: REASONS }, {});
  const seen: string[] = [];
  class OneByOne extends Portions {
    override async take<Row extends { readonly caseRef: string }>(_: number, query: (portion: Portion) => Promise<Row[]>): Promise<Row[]> {
      const rows = await super.take(1, query);
      seen.push(...rows.map((row) => row.caseRef));
      return rows;
    }
  }
  const rescan = rescanBy();
  while ((await rescan.next(new OneByOne())) > 0);
  expect(seen.filter((each) => each === caseRef)).toHaveLength(2);
});

test('relates a case to its family group and linked cases, not to possible matches', async () => {
  const [token, partyId] = [newToken(), randomUUID()];
  await intake.acts.query(
    `INSERT INTO party (party_id, organisation, kind, created_at) VALUES ($1, 'authority-north', 'family', guard_now())`,
    [partyId],
  );
  const before = await identify(intake.acts, await intake.given(), token);
  const [mother, child] = [await identify(intake.acts, await intake.given({ partyId }), token), await intake.given({ partyId })];
  await intake.outside.query(`UPDATE planned_return SET organisation = 'authority-south' WHERE return_id = $1`, [before.returnId]);
  const related = async ({ returnId }: CaseFile) =>
    new Set((await intake.acts.query('SELECT related_cases($1) AS ref', [returnId])).rows.map(({ ref }) => ref));
  const files = [before, mother, child];
  for (const file of files)
    expect(await related(file)).toEqual(new Set(files.filter((other) => other !== file).map(({ caseRef }) => caseRef)));
  await intake.outside.query('UPDATE earlier_file SET by_name = true WHERE $1 IN (return_id, earlier_id)', [before.returnId]);
  expect([await related(before), await related(child)]).toEqual([new Set(), new Set([mother.caseRef])]);
});

test('publishes linked cases with the facts', async () => {
  const persons = [{ identity: { names: [{ given: 'Mirela', family: 'Invented-Twice' }], birthDate: '1997-05-06' } }];
  const register = async (body: object) => (await intake.post('olga.officer', '/api/returns', body)).body as CaseFile;
  const named = async (message: { type: string }, file: CaseFile) => (await intake.lastMessage(intake.partner, message, file))['related'];
  const first = await register({ persons });
  const second = await register({ persons });
  expect([await named(ReturnSubmitted, first), await named(ReturnSubmitted, second)]).toEqual([undefined, [first.caseRef]]);
  const { body: third } = await intake.post('olga.officer', '/api/returns', { persons: [{}] });
  const identified = [{ personRef: third.persons[0].personRef, ...persons[0] }];
  await intake.send('patch', 'olga.officer', `/api/returns/${third.caseRef}`, { persons: identified }, { revision: 1 });
  expect(new Set((await named(ReturnRevised, third)) as string[])).toEqual(new Set([first.caseRef, second.caseRef]));
});

test('puts a match without a birth year on hold, but not a case with only a similar name', async () => {
  const register = async (user: User, identity: object) => (await intake.post(user, '/api/returns', { persons: [{ identity }] })).body;
  const full = (family: string) => ({ names: [{ given: 'Olena', family }], birthDate: '1999-03-04' });
  const withoutBirthYear = (family: string) => ({ names: [{ full: `${family} Olena` }] });
  for (const [family, first, second] of [
    ['Shevchenko', withoutBirthYear, full],
    ['Bondarenko', full, withoutBirthYear],
    ['Tkachenko', withoutBirthYear, withoutBirthYear],
  ] as const) {
    const refused = await register('olga.officer', first(family));
    const beside = await register('olga.officer', second(family));
    expect([beside.warnings, (await view(refused)).halts]).toEqual([undefined, []]);
    expect((await intake.act('omar.officer', refused, 'decision', REFUSE)).status).toBe(200);
    const again = await register('omar.officer', second(family));
    expect(again.warnings).toEqual(['same-person']);
    for (const file of [beside, again]) {
      const { relatedFiles } = await view(file);
      const earlier = { relation: 'earlier', caseRef: refused.caseRef, outcome: 'refused', named: false };
      expect(relatedFiles).toContainEqual(expect.objectContaining(earlier));
      expect((await review('sara.senior', file, [])).body.type).toBe('/problems/outcomes-not-named');
      expect((await review('sara.senior', file, relatedFiles)).status).toBe(200);
    }
  }
  // A different birth year means a different person.
  const other = await register('olga.officer', { ...full('Bondarenko'), birthDate: '1961' });
  expect(other.warnings).toBeUndefined();
});

test('matches a single name by birth date', async () => {
  const register = async (full: string, birthDate?: string) => {
    const identity = { names: [{ full }], ...(birthDate === undefined ? {} : { birthDate }) };
    return (await intake.post('omar.officer', '/api/returns', { persons: [{ identity }] })).body;
  };
  for (const name of ['Sukarno', 'Mohammed Muhammad']) {
    const first = await register(name, '1977-03-04');
    const beside = [await register(name, '1977-03-05'), await register(name, '1977'), await register(name)];
    expect(beside.map(({ warnings }) => warnings)).toEqual([undefined, undefined, undefined]);
    expect((await register(name, '1977-03-04')).warnings).toEqual(['same-person']);
    expect((await intake.act('olga.officer', first, 'decision', REFUSE)).status).toBe(200);
    for (const born of ['1977', '1977-03-06', undefined]) expect((await register(name, born)).warnings).toEqual(['same-person']);
    expect((await register(name, '1978')).warnings).toBeUndefined();
  }
});

test('blocks approval, also in SQL, until a senior officer reviews the linked case', async () => {
  const token = newToken();
  const earlier = await identify(south, await intake.givenBy(south, 'authority-south'), token);
  await refuse(south, earlier);
  const file = await identify(intake.acts, await intake.given(), token);
  await intake.drain();
  expect(await intake.stateOf(file)).toBe('blocked');
  await expect(approve(intake.acts, file)).rejects.toThrow(/not cleared: G-08/);
  const refused = await intake.act('omar.officer', file, 'decision', APPROVE);
  expect([refused.status, refused.body.type]).toEqual([409, '/problems/not-cleared']);
  expect((await intake.act('sara.senior', file, 'stop/end', { reasons: REASONS })).body.type).toBe('/problems/nothing-stopped');

  const [other] = (await view(file)).relatedFiles;
  expect(other).toEqual({ ...other, authority: 'authority-south', caseRef: null, outcome: 'refused', named: false });
  expect((await intake.get('olga.officer', `/api/returns/${earlier.caseRef}`)).status).toBe(404);
  const named = [{ fileRef: other.fileRef, outcome: 'refused' }];
  expect((await review('omar.officer', file, named)).status).toBe(403);
  const wrong = await review('sara.senior', file, [{ fileRef: other.fileRef, outcome: 'open' }]);
  expect([wrong.status, wrong.body.files]).toEqual([409, [{ fileRef: other.fileRef, authority: 'authority-south', outcome: 'refused' }]]);
  const answered = await review('sara.senior', file, named);
  expect([answered.status, answered.body.state]).toEqual([200, 'ready-for-decision']);
  expect((await intake.act('omar.officer', file, 'decision', APPROVE)).body).toMatchObject({
    approved: false,
    state: 'ready-for-decision',
  });
});

test('forbids the registrar to end the hold, also in SQL', async () => {
  const token = newToken();
  await identify(south, await intake.givenBy(south, 'authority-south'), token);
  await actAs(intake.acts, SARA);
  const file = await identify(intake.acts, await intake.given(), token);
  const { rows } = await intake.acts.query<{ stop_id: string }>('SELECT stop_id FROM stop WHERE return_id = $1', [file.returnId]);
  const end = async (): Promise<unknown> =>
    intake.acts.query(
      `INSERT INTO stop_end (stop_end_id, stop_id, return_id, ended_by, ended_role, ended_at, act_id)
       VALUES (gen_random_uuid(), $1, $2, current_setting('app.user_id'), 'senior-officer', guard_now(), $3)`,
      [rows[0]!.stop_id, file.returnId, await act(intake.acts, file.returnId, 'end-stop')],
    );
  await expect(end()).rejects.toThrow('The earlier files of this person are reviewed first');
  await actAs(intake.acts, OMAR);
  await expect(end()).rejects.toThrow('The earlier files of this person are reviewed first');
  await expect(intake.acts.query('DELETE FROM person_token')).rejects.toThrow('permission denied');
  await expect(intake.acts.query('SELECT FROM person_token')).rejects.toThrow('permission denied');
  await expect(intake.acts.query('SELECT FROM earlier_file')).rejects.toThrow('permission denied');
});

test('a reviewed and approved case is put on hold and suspended when its linked case is refused later', async () => {
  const token = newToken();
  const earlier = await identify(intake.acts, await intake.given(), token);
  const file = await identify(intake.acts, await intake.given(), token);
  const [{ fileRef }] = (await view(file)).relatedFiles;
  await review('sara.senior', file, [{ fileRef, outcome: 'open' }]);
  await intake.act('omar.officer', file, 'decision', APPROVE);
  expect(await intake.stateOf(file)).toBe('approved');
  expect((await intake.act('omar.officer', earlier, 'decision', REFUSE)).status).toBe(200);
  expect(await intake.stateOf(file)).toBe('suspended');
  expect((await view(file)).relatedFiles).toMatchObject([{ outcome: 'refused', named: false }]);
  const forOthers = async (user: User) => (await intake.get(user, `/api/returns/${file.caseRef}`)).body.haltsForOthers;
  expect([await forOthers('omar.officer'), await forOthers('sara.senior')]).toEqual([['same-person'], []]);
});

test('links concurrent registrations at signing and by rescan', async () => {
  const token = newToken();
  const [one, other] = [await intake.givenBy(south, 'authority-south'), await intake.given()];
  await south.query('BEGIN');
  await identify(south, one, token);
  await identify(intake.acts, other, token);
  await south.query('COMMIT');
  expect(await intake.count('stop', other)).toBe(0);
  await expect(approve(intake.acts, other)).rejects.toThrow(/not cleared: G-08/);
  expect(await intake.count('stop', other)).toBe(0);
  // The rescan finds the case by its latest action, because the case itself may be an old draft.
  expect(
    (await intake.act('olga.officer', other, 'access', { userId: 'https://id.example|lawyer', role: 'representative' }, {})).status,
  ).toBe(201);
  // Intake was down for an hour before the rescan ran.
  const hostClock = new AdjustableClock();
  for (const hours of [1, -1]) {
    hostClock.advance({ hours });
    await rescanBy(hostClock).next(new Portions());
    expect(await intake.count('stop', other)).toBe(1);
  }
});

test('rejects a review that missed a concurrent objection', async () => {
  const token = newToken();
  const first = await identify(intake.acts, await intake.given(), token);
  const file = await identify(intake.acts, await intake.given(), token);
  const object = () => intake.act('mona.monitor', first, 'objections', { grounds: 'Her uncle sold her and waits for her there.' }, {});
  const shown = async () => {
    const [{ fileRef, questions }] = (await view(file)).relatedFiles;
    return { fileRef, outcome: 'suspended', questions };
  };
  await object();
  const read = await shown();
  expect((await object()).status).toBe(201);
  const late = await answer('sara.senior', file, [read]);
  const { questions: _, ...left } = { ...read, authority: 'authority-north' };
  expect([late.status, late.body.type, late.body.files]).toEqual([409, '/problems/outcomes-not-named', [left]]);
  await actAs(intake.acts, SARA);
  const slipped = intake.acts.query(
    `INSERT INTO earlier_file_review (file_ref, return_id, outcome, shown, reviewed_by, reviewed_at, act_id)
     VALUES ($1, $2, 'suspended', $3, current_setting('app.user_id'), guard_now(), $4)`,
    [read.fileRef, file.returnId, read.questions, await act(intake.acts, file.returnId, 'review-earlier-files')],
  );
  await expect(slipped).rejects.toThrow('What is open on that file is not what was looked at');

  // The objection is lodged but not yet committed when the review arrives, so the review waits for it.
  const again = await shown();
  await intake.outside.query('BEGIN');
  await intake.outside.query(
    `INSERT INTO objection (objection_id, return_id, revision, lodged_by, lodged_role, organisation, lodged_at, act_id)
     VALUES (gen_random_uuid(), $1, 1, 'mona', 'monitor', 'monitor-rapporteur', guard_now(), $2)`,
    [first.returnId, await act(intake.outside, first.returnId, 'object')],
  );
  const answering = answer('sara.senior', file, [again]);
  const waits = `SELECT FROM pg_locks l WHERE NOT l.granted AND l.transactionid = pg_current_xact_id()::xid`;
  await until(async () => (await intake.outside.query(waits)).rowCount === 1);
  await intake.outside.query('COMMIT');
  expect((await answering).body.type).toBe('/problems/outcomes-not-named');
  expect((await answer('sara.senior', file, [await shown()])).body.state).toBe('ready-for-decision');
});

test('evaluates each of many linked cases once', async () => {
  const token = newToken();
  const files: string[] = [];
  for (let count = 0; count < 8; count += 1) files.push((await identify(intake.acts, await intake.given(), token)).returnId);
  await intake.outside.query(`BEGIN; SET LOCAL track_functions = 'pl'`);
  await intake.outside.query('UPDATE planned_return SET guard_version = guard_version + 1 WHERE return_id = ANY ($1)', [files]);
  const judged = await intake.outside.query<{ calls: number }>(
    `SELECT calls::int FROM pg_stat_xact_user_functions WHERE funcname = 'linked_case_outcome'`,
  );
  await intake.outside.query('ROLLBACK');
  expect(judged.rows[0]?.calls).toBeLessThanOrEqual(files.length);
});

test('family members registered together are put on hold for each other only after a refusal', async () => {
  const partyId = await partyOf('family');
  const token = newToken();
  const mother = await identify(intake.acts, await intake.given({ partyId }), token);
  const child = await identify(intake.acts, await intake.given({ partyId }), newToken());
  await identify(intake.acts, child, token);
  expect(await intake.count('stop', child)).toBe(0);
  const again = await identify(intake.acts, await intake.given({ partyId }), token);
  expect(await intake.count('stop', again, `cause = 'same-person'`)).toBe(1);
  await refuse(intake.acts, mother);
  expect(await intake.count('stop', child, `cause = 'same-person'`)).toBe(1);
});

test('a family member’s case is put on hold if that person has another open case', async () => {
  const token = newToken();
  await identify(intake.acts, await intake.given(), token);
  const his = await identify(intake.acts, await intake.given({ partyId: await partyOf('family') }), newToken());
  await identify(intake.acts, his, token);
  expect(await intake.count('stop', his, `cause = 'same-person'`)).toBe(1);
});

test('a case is put on hold for each new objection or stop on its linked case', async () => {
  const token = newToken();
  const first = await identify(intake.acts, await intake.given(), token);
  const file = await identify(intake.acts, await intake.given(), token);
  const name = async (outcome: string): Promise<string> => {
    const [{ fileRef }] = (await view(file)).relatedFiles;
    return (await review('sara.senior', file, [{ fileRef, outcome }])).body.state;
  };
  expect(await name('open')).toBe('ready-for-decision');
  expect((await intake.act('omar.officer', file, 'decision', APPROVE)).body.state).toBe('approved');
  const objection = await intake.act('mona.monitor', first, 'objections', { grounds: 'Her uncle sold her and waits for her there.' }, {});
  expect([objection.status, await intake.stateOf(file)]).toEqual([201, 'suspended']);
  expect((await view(file)).relatedFiles).toMatchObject([{ outcome: 'suspended', named: false }]);
  expect((await intake.act('omar.officer', file, 'reconfirmation', { reasons: REASONS })).status).toBe(409);

  expect(await name('suspended')).toBe('suspended');
  expect((await intake.act('omar.officer', file, 'reconfirmation', { reasons: REASONS })).body.state).toBe('approved');
  // The first case is already blocked, so its state does not change.
  expect((await intake.act('mona.monitor', first, 'stop', { reasons: 'Her uncle waits for her at the airport.' }, {})).status).toBe(201);
  expect(await intake.stateOf(file)).toBe('suspended');
  await expect(approve(intake.acts, file)).rejects.toThrow(/not cleared: .*G-08/);
});

test('needs a new review after a second refusal', async () => {
  const token = newToken();
  const first = await identify(intake.acts, await intake.given(), token);
  const file = await identify(intake.acts, await intake.given(), token);
  const refusal = await intake.act('omar.officer', first, 'decision', REFUSE);
  const [{ fileRef }] = (await view(file)).relatedFiles;
  expect((await review('sara.senior', file, [{ fileRef, outcome: 'refused' }])).body.state).toBe('ready-for-decision');
  expect((await intake.act('omar.officer', file, 'decision', APPROVE)).body).toMatchObject({
    approved: false,
    state: 'ready-for-decision',
  });
  await intake.act('selim.senior', file, 'second-approval', { reasons: REASONS });
  const retraction = { actId: refusal.body.actId, reason: 'wrong-file', explanation: REASONS };
  expect((await intake.act('sara.senior', first, 'retraction', retraction, {})).status).toBe(200);
  expect(await intake.stateOf(file)).toBe('approved');
  expect((await intake.act('omar.officer', first, 'decision', REFUSE)).status).toBe(200);
  expect(await intake.stateOf(file)).toBe('suspended');
  expect(await view(file)).toMatchObject({ turn: { about: 'earlier-file' }, relatedFiles: [{ outcome: 'refused', named: false }] });
});

test('accepts a review that omits a linked case only if that case has ended', async () => {
  const token = newToken();
  const duplicate = await identify(intake.acts, await intake.given(), token);
  const file = await identify(intake.acts, await intake.given(), token);
  expect((await review('sara.senior', file, [])).body.type).toBe('/problems/outcomes-not-named');
  await intake.act('olga.officer', duplicate, 'withdrawal', { by: 'authority', reasons: 'Registered twice by mistake.' });
  expect(await view(file)).toMatchObject({ turn: { about: 'earlier-file' }, relatedFiles: [{ outcome: null, named: true }] });
  expect((await review('sara.senior', file, [])).body.state).toBe('ready-for-decision');
});

test('a linked case that is completed or has no open questions causes no hold', async () => {
  const token = newToken();
  const gone = await identify(intake.acts, await intake.given(), token);
  await intake.act('olga.officer', gone, 'withdrawal', { by: 'authority', reasons: 'The flight is not run any more.' });
  expect(await intake.stateOf(gone)).toBe('withdrawn');
  const file = await identify(intake.acts, await intake.given(), token);
  expect(await intake.count('stop', file)).toBe(0);
  await expect(approve(intake.acts, file)).resolves.toEqual(expect.any(String));
});

test('keeps a refusal in effect after a departure without clearance', async () => {
  const token = newToken();
  const refused = await identify(intake.acts, await intake.given(), token);
  expect((await intake.act('omar.officer', refused, 'decision', REFUSE)).status).toBe(200);
  const left = { by: 'police', knownThrough: 'partner', account: 'Taken to the airport in the night.' };
  expect((await intake.act('olga.officer', refused, 'departure-outside', left)).status).toBe(200);
  const file = await identify(intake.acts, await intake.given(), token);
  expect((await view(file)).relatedFiles).toMatchObject([{ outcome: 'refused', named: false }]);
  await expect(approve(intake.acts, file)).rejects.toThrow(/not cleared: G-08/);
});

test('carries an open question from an ended case to the next', async () => {
  const token = newToken();
  const stoppedCase = await identify(intake.acts, await intake.given(), token);
  expect((await intake.act('olga.officer', stoppedCase, 'stop', { reasons: REASONS })).status).toBe(201);
  await intake.act('olga.officer', stoppedCase, 'withdrawal', { by: 'authority', reasons: 'The plan is given up and made anew.' });
  expect(await intake.stateOf(stoppedCase)).toBe('withdrawn');
  const file = await identify(intake.acts, await intake.given(), token);
  expect((await view(file)).relatedFiles).toMatchObject([{ outcome: 'suspended', named: false }]);
  await expect(approve(intake.acts, file)).rejects.toThrow(/not cleared: G-08/);
});

describe('registering a family member again', () => {
  const companion = (identity: object) => ({ role: 'accompanying', relation: 'child', identity });
  const halts = async (body: object) => (await view(await register(body))).halts;
  async function withdrawnCase(body: object): Promise<CaseFile> {
    const file = await register(body);
    expect((await intake.act('olga.officer', file, 'withdrawal', WITHDRAWAL_BY_AUTHORITY)).status).toBe(200);
    return file;
  }
  /** Creates a family in which the mother's return is withdrawn and her child's is open. */
  async function withdrawnMotherOfOpenCase() {
    const [persons, child] = [[{ identity: somebody() }], somebody()];
    const party = { partyId: (await view(await register({ persons: [{ identity: child }], party: { kind: 'family' } }))).party.partyId };
    await withdrawnCase({ persons, party });
    return { persons, party };
  }

  test('puts the case on hold once if it is outside the family group, and never if it is inside', async () => {
    expect(await halts(await withdrawnMotherOfOpenCase())).toEqual([]);
    const alone = await register({ persons: (await withdrawnMotherOfOpenCase()).persons });
    const { halts: before, relatedFiles } = await view(alone);
    expect([before, relatedFiles]).toMatchObject([['same-person'], [{ outcome: 'suspended' }]]);
    await review('sara.senior', alone, relatedFiles);
    await intake.send('patch', 'olga.officer', `/api/returns/${alone.caseRef}`, { facts: { stateless: 'no' } }, { revision: 1 });
    expect((await view(alone)).halts).toEqual([]);
  });

  test.each<[string, (mother: object, child: object) => object[], string[]]>([
    ['both', (mother, child) => [{ identity: mother }, companion(child)], []],
    ['the mother', (mother) => [{ identity: mother }], ['same-person']],
    ['the child', (_, child) => [{ identity: child }], ['same-person']],
    ['the mother and another child', (mother) => [{ identity: mother }, companion(somebody())], ['same-person']],
  ])('a mother with a child on her passport: %s', async (_, personsAgain, expected) => {
    const numbers = [{ kind: 'passport', number: `FE1234${String(newToken())}` }];
    const [mother, child] = [somebody(), somebody()].map((identity) => ({ ...identity, numbers })) as [object, object];
    await withdrawnCase({ persons: [{ identity: mother }, companion(child)] });
    expect(await halts({ persons: personsAgain(mother, child) })).toEqual(expected);
  });

  test.each(['1980', undefined])('distinguishes a father, born %s, from a son of the same name', async (birthDate) => {
    const numbers = [{ kind: 'passport', number: `FE1234${String(newToken())}` }];
    const full = birthDate === undefined ? 'Ahmed Hassan' : 'Karim Mansour';
    const father = { identity: { names: [{ full }], birthDate, numbers } };
    const son = {
      names: [{ full: birthDate === undefined ? `Omar ${full}` : full }],
      birthDate: String(testNow().getUTCFullYear() - 11),
      numbers,
    };
    await withdrawnCase({ persons: [father, companion(son)] });
    expect(await halts({ persons: [father] })).toEqual(['same-person']);
  });
});

describe('a later question on a case without a birth year holds the linked case', () => {
  const evidenceRecord = (outcome: string, days: number) => ({
    kind: 'EV-17',
    issuerRole: 'physician',
    basis: 'shown',
    outcome,
    validFrom: dayFromNow(days),
  });
  async function pair(family: string): Promise<[unborn: CaseFile, other: CaseFile]> {
    const names = [{ given: 'Iryna', family }];
    const evidence = [
      { ...evidenceRecord('adverse', -2), kind: 'EV-16' },
      { ...evidenceRecord('favourable', -1), kind: 'EV-16' },
    ];
    const withoutBirthYear = await register({ persons: [{ identity: { names } }], evidence });
    const other = await register({ persons: [{ identity: { names, birthDate: '1999-03-04' } }] });
    expect((await view(other)).halts).toEqual([]);
    return [withoutBirthYear, other];
  }

  test('holds the linked case when a fact raises the question', async () => {
    const [withoutBirthYear, other] = await pair('Melnyk');
    await intake.send(
      'patch',
      'olga.officer',
      `/api/returns/${withoutBirthYear.caseRef}`,
      { facts: { realRiskOfHarm: 'yes' } },
      { revision: 1 },
    );
    expect((await view(other)).halts).toEqual(['same-person']);
  });

  test('holds the linked case when the end of a stop is retracted', async () => {
    const names = [{ given: 'Iryna', family: 'Savchuk' }];
    const withoutBirthYear = await register({ persons: [{ identity: { names } }] });
    await intake.act('olga.officer', withoutBirthYear, 'stop', { reasons: REASONS });
    const { actId } = (await intake.act('sara.senior', withoutBirthYear, 'stop/end', { reasons: REASONS })).body;
    const other = await register({ persons: [{ identity: { names, birthDate: '1999-03-04' } }] });
    expect((await view(other)).halts).toEqual([]);
    const back = { actId, reason: 'wrong-case', explanation: 'It was meant for another case of the day.' };
    expect((await intake.act('sara.senior', withoutBirthYear, 'retraction', back)).status).toBeLessThan(300);
    expect((await view(other)).halts).toEqual(['same-person']);
  });

  test('holds the linked case when the evidence that cleared a finding is retracted', async () => {
    const [withoutBirthYear, other] = await pair('Kravets');
    const { evidenceId } = (await view(withoutBirthYear)).evidence.find(({ outcome }: { outcome: string }) => outcome === 'favourable');
    await intake.act('olga.officer', withoutBirthYear, `evidence/${evidenceId as string}/retraction`, { reasons: REASONS });
    expect((await view(other)).halts).toEqual(['same-person']);
  });
});

test('the case of a child who is registered again as an adult is put on hold', async () => {
  const numbers = [{ kind: 'passport', number: 'A12345678' }];
  const aged = (years: number) => [{ identity: { ...somebody(), numbers, birthDate: dayFromNow(-366 * years) } }];
  await intake.act('olga.officer', await register({ persons: aged(15) }), 'withdrawal', WITHDRAWAL_BY_AUTHORITY);
  const again = await register({ persons: aged(15) });
  expect((await view(again)).halts).toEqual([]);
  await intake.act('olga.officer', again, 'withdrawal', WITHDRAWAL_BY_AUTHORITY);
  const evidence = [
    { kind: 'EV-28', outcome: 'favourable', basis: 'shown', issuerRole: 'officer', validFrom: dayFromNow(0), validUntil: dayFromNow(400) },
  ];
  expect((await view(await register({ persons: aged(25), facts: { ageInDoubt: 'no' }, evidence }))).halts).toEqual(['same-person']);
});

test('forbids the user who retracted a refusal to approve the linked case', async () => {
  const token = newToken();
  const first = await identify(intake.acts, await intake.given(), token);
  await intake.act('omar.officer', first, 'decision', REFUSE);
  const { rows } = await intake.outside.query('SELECT act_id FROM decision WHERE return_id = $1', [first.returnId]);
  const back = { actId: rows[0].act_id, reason: 'wrong-case', explanation: 'It was meant for another case of the day.' };
  expect((await intake.act('sara.senior', first, 'retraction', back)).body.state).toBe('ready-for-decision');
  await intake.act('sara.senior', first, 'withdrawal', WITHDRAWAL_BY_AUTHORITY);
  const file = await identify(intake.acts, await intake.given(), token);
  expect((await intake.act('sara.senior', file, 'decision', APPROVE)).body.type).toBe('/problems/separation-of-duties');
  expect((await intake.act('selim.senior', file, 'decision', APPROVE)).body.state).toBe('approved');
});

async function approvedBeforeStopEnded(): Promise<CaseFile> {
  const token = newToken();
  const first = await identify(intake.acts, await intake.given(), token);
  await intake.act('olga.officer', first, 'stop', { reasons: REASONS });
  const file = await identify(intake.acts, await intake.given(), token);
  await review('selim.senior', file, (await view(file)).relatedFiles);
  expect((await intake.act('sara.senior', file, 'decision', APPROVE)).body.state).toBe('approved');
  expect((await intake.act('sara.senior', first, 'stop/end', { reasons: REASONS })).status).toBe(200);
  return file;
}

test('keeps an approval whose signatory later ends a stop on the linked case', async () => {
  const file = await approvedBeforeStopEnded();
  expect((await intake.outside.query('SELECT signature_obstacles($1, 1, 1) AS codes', [file.returnId])).rows).toEqual([{ codes: [] }]);
  // That signatory may no longer reconfirm the approval or sign a new one.
  await intake.act('olga.officer', file, 'stop', { reasons: REASONS });
  await intake.act('selim.senior', file, 'stop/end', { reasons: REASONS });
  const confirms = async (user: User) => (await intake.act(user, file, 'reconfirmation', { reasons: REASONS })).body;
  const { rows: signers } = await intake.outside.query('SELECT decided_by FROM decision WHERE return_id = $1', [file.returnId]);
  const sara = signers.map(({ decided_by }) => decided_by as string);
  const barred = await intake.acts.query(`SELECT accounts_barred_from_step('reconfirmation', $1, $2) AS accounts`, [file.returnId, sara]);
  expect(barred.rows).toEqual([{ accounts: sara }]);
  expect((await confirms('sara.senior')).type).toBe('/problems/separation-of-duties');
  expect(await confirms('sonja.senior')).toMatchObject({ state: 'approved' });
});

test('a stop on the later case holds the earlier one', async () => {
  const token = newToken();
  const first = await identify(intake.acts, await intake.given(), token);
  const later = await identify(intake.acts, await intake.given(), token);
  expect((await intake.act('omar.officer', first, 'decision', APPROVE)).body.state).toBe('approved');
  expect((await intake.act('mona.monitor', later, 'stop', { reasons: 'Her uncle waits for her at the airport.' }, {})).status).toBe(201);
  expect(await intake.stateOf(first)).toBe('suspended');
  const [{ fileRef, ...other }] = (await view(first)).relatedFiles;
  expect(other).toMatchObject({ relation: 'later', outcome: 'suspended', named: false });
  expect((await intake.act('omar.officer', first, 'reconfirmation', { reasons: REASONS })).status).toBe(409);
  expect((await review('sara.senior', first, [{ fileRef, outcome: 'open' }])).body.type).toBe('/problems/outcomes-not-named');
  expect((await review('sara.senior', first, [{ fileRef, outcome: 'suspended' }])).status).toBe(200);
  expect((await intake.act('omar.officer', first, 'reconfirmation', { reasons: REASONS })).body.state).toBe('approved');
});

test('reviews many linked cases in rounds and bars each reviewer from approving', async () => {
  const others = [];
  while (others.length < 101) others.push((await intake.given()).returnId);
  const file = await intake.given();
  await intake.outside.query('INSERT INTO earlier_file (return_id, earlier_id, found_at) SELECT $1, unnest($2::uuid[]), guard_now()', [
    file.returnId,
    others,
  ]);
  await intake.outside.query('SELECT hold_linked_cases($1)', [[file.returnId]]);
  const round = async (user: User) => (await review(user, file, (await view(file)).relatedFiles)).body;
  const first = await round('sonja.senior');
  expect([first, (await view(file)).halts]).toMatchObject([{ furtherFiles: true }, ['same-person']]);
  expect([await round('sara.senior'), (await view(file)).halts]).toMatchObject([{ furtherFiles: false }, []]);
  for await (const { place } of changedRecords(intake.outside)) expect(place).not.toContain(first.actId);
  const { rows } = await intake.outside.query('SELECT conflicting_accounts($1, NULL, NULL, NULL) AS barred', [file.returnId]);
  expect(rows[0].barred).toContainEqual(expect.stringContaining('sonja.senior'));
  expect((await intake.act('sonja.senior', file, 'decision', APPROVE)).body.type).toBe('/problems/separation-of-duties');
  await intake.act('selim.senior', file, 'retraction', { actId: first.actId, reason: 'wrong-case', explanation: REASONS });
  expect((await view(file)).halts).toEqual(['same-person']);
});
