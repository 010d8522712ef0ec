import { randomUUID } from 'node:crypto';
import { changedRecords } from '@safeguard/audit';
import {
  ArrivalConfirmed,
  ArrivalMissed,
  ConcernRaised,
  FollowUpOverdue,
  FollowUpRecorded,
  messageOf,
  ReturnRevised,
  ReturnSubmitted,
} from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import { transactionsToken } from '@safeguard/persistence';
import { Portions } from '@safeguard/platform';
import type { Portion } from '@safeguard/platform';
import { SIGNED, until } from '@safeguard/testing';
import type pg from 'pg';
import { ActingIntake, APPROVE, REFUSE } from '../../../test/acting-intake.js';
import { act, addPaper, addPerson, approve, becomes, dayFromNow, OLGA, OMAR, SARA } from '../../../test/case-file.js';
import type { CaseFile } from '../../../test/case-file.js';
import { ErasureService } from '../../privacy/erasure/erasure.service.js';
import { SamePersonWorker } from './same-person.worker.js';
import { DuplicateRescanService } from './duplicate-rescan.service.js';

let intake: ActingIntake;
let south: pg.Client;
beforeAll(async () => {
  intake = await ActingIntake.start();
  south = await intake.connectionsOf('authority-south');
});
afterAll(() => intake.stop());
beforeEach(() => becomes(intake.acts, OLGA));

async function suspendedFor({ returnId }: CaseFile): Promise<string[]> {
  const { rows } = await intake.outside.query('SELECT causes FROM approval_suspension WHERE return_id = $1', [returnId]);
  return rows.flatMap(({ causes }) => causes as string[]);
}

const REASONS = 'The first refusal was for an illness that has since been treated.';
let tokens = 0;
const newToken = (): number => (tokens += 1);

/** What a registration writes about who somebody is. */
async function identify(acts: pg.Client, file: CaseFile, token: number): Promise<CaseFile> {
  await addPerson(acts, file, token);
  return file;
}
async function refuse(acts: pg.Client, file: CaseFile): Promise<void> {
  const actId = await act(acts, file.returnId, 'refuse');
  await acts.query(
    `INSERT INTO decision (decision_id, return_id, revision, attempt, step, outcome, decided_by, decided_role, decided_at, act_id)
     VALUES (gen_random_uuid(), $1, 1, 1, 'first', 'refuse', current_setting('app.user_id'), 'officer', now(), $2)`,
    [file.returnId, actId],
  );
  await acts.query(`UPDATE planned_return SET state = 'refused' WHERE return_id = $1`, [file.returnId]);
}
const view = async (file: Pick<CaseFile, 'caseRef'>) => (await intake.get('olga.officer', `/api/returns/${file.caseRef}`)).body;
type User = Parameters<ActingIntake['post']>[0];
const answer = (user: User, file: CaseFile, files: object[]) => intake.act(user, file, 'earlier-files/review', { files, reasons: REASONS });
/** Says of other files how they stand, as they are shown now. */
async function review(user: User, file: CaseFile, files: readonly { readonly fileRef: string; readonly outcome: string }[]) {
  const shown = (await view(file)).relatedFiles as readonly { fileRef: string; questions: string }[];
  const questionsOf = (of: string) => shown.find(({ fileRef }) => fileRef === of)?.questions;
  return answer(
    user,
    file,
    files.map(({ fileRef, outcome }) => ({ fileRef, outcome, questions: questionsOf(fileRef) })),
  );
}

test('a refusal is not walked around by registering again, in another authority either', async () => {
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

test('earlier files are reviewed once, and not by who registered the later one', async () => {
  const persons = [{ identity: { names: [{ given: 'Drita', family: 'Madeup-Herself' }], birthDate: '1994-07-08' } }];
  await intake.post('olga.officer', '/api/returns', { persons });
  const file = (await intake.post('sara.senior', '/api/returns', { persons })).body;
  const { relatedFiles } = await view(file);
  expect((await review('sara.senior', file, relatedFiles)).body.type).toBe('/problems/separation-of-duties');
  expect((await review('selim.senior', file, relatedFiles)).status).toBe(200);
  expect((await review('selim.senior', file, relatedFiles)).body.type).toBe('/problems/nothing-held');
});

test('the second look goes on after a full page, and sees every act once', async () => {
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
  // Not the one of the worker, which would turn the pages too.
  const looks = new DuplicateRescanService(intake.app.get(transactionsToken('worker')), intake.app.get(Outbox), intake.clock);
  while ((await looks.next(new OneByOne())) > 0);
  expect(seen.filter((each) => each === caseRef)).toHaveLength(2);
});

test('related to a case are its party, the other files of its people with any authority, and theirs of each other; no namesakes', async () => {
  const [token, partyId] = [newToken(), randomUUID()];
  await intake.acts.query(`INSERT INTO party (party_id, organisation, kind, created_at) VALUES ($1, 'authority-north', 'family', now())`, [
    partyId,
  ]);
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

test('her other files are named with the facts themselves: at registration, and when a revision says who she is', async () => {
  const persons = [{ identity: { names: [{ given: 'Mirela', family: 'Invented-Twice' }], birthDate: '1997-05-06' } }];
  const register = async (body: object) => (await intake.post('olga.officer', '/api/returns', body)).body as CaseFile;
  const named = async (message: { type: string }, file: CaseFile) => (await intake.heard(intake.partner, message, file))['related'];
  const first = await register({ persons });
  const second = await register({ persons });
  expect([await named(ReturnSubmitted, first), await named(ReturnSubmitted, second)]).toEqual([undefined, [first.caseRef]]);
  const { body: third } = await intake.post('olga.officer', '/api/returns', { persons: [{}] });
  const identified = [{ personRef: third.persons[0].personRef, ...persons[0] }];
  await intake.send('patch', 'olga.officer', `/api/returns/${third.caseRef}`, { persons: identified }, { revision: 1 });
  expect(new Set((await named(ReturnRevised, third)) as string[])).toEqual(new Set([first.caseRef, second.caseRef]));
});

test('nor where one of the two files has a name and no year of birth; a like name alone halts nobody', async () => {
  const register = async (user: User, identity: object) => (await intake.post(user, '/api/returns', { persons: [{ identity }] })).body;
  const full = (family: string) => ({ names: [{ given: 'Olena', family }], birthDate: '1999-03-04' });
  const unborn = (family: string) => ({ names: [{ full: `${family} Olena` }] });
  for (const [family, first, second] of [
    ['Shevchenko', unborn, full],
    ['Bondarenko', full, unborn],
    ['Tkachenko', unborn, unborn],
  ] as const) {
    const refused = await register('olga.officer', first(family));
    const beside = await register('olga.officer', second(family));
    expect([beside.warnings, (await view(refused)).relatedFiles]).toEqual([undefined, []]);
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
  // Born in another year: somebody else.
  const other = await register('olga.officer', { ...full('Bondarenko'), birthDate: '1961' });
  expect(other.warnings).toBeUndefined();
});

test('nor by somebody with a single name, or two that sound alike: by the day of birth, and after a refusal by what is known of it', async () => {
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
    for (const born of ['1977', undefined]) expect((await register(name, born)).warnings).toEqual(['same-person']);
    for (const born of ['1977-03-06', '1978']) expect((await register(name, born)).warnings).toBeUndefined();
  }
});

test('the later file waits for a senior officer who names the outcome, and nobody can approve it before, at a prompt either', async () => {
  const token = newToken();
  const earlier = await identify(south, await intake.givenBy(south, 'authority-south'), token);
  await refuse(south, earlier);
  const file = await identify(intake.acts, await intake.given(), token);
  await until(async () => (await intake.stateOf(file)) === 'blocked');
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
  expect((await intake.act('omar.officer', file, 'decision', APPROVE)).body.state).toBe('approved');
});

test('whoever registered a return does not review the earlier files; SQL does not end the halt either', async () => {
  const token = newToken();
  await identify(south, await intake.givenBy(south, 'authority-south'), token);
  await becomes(intake.acts, SARA);
  const file = await identify(intake.acts, await intake.given(), token);
  const { rows } = await intake.acts.query<{ stop_id: string }>('SELECT stop_id FROM stop WHERE return_id = $1', [file.returnId]);
  const end = async (): Promise<unknown> =>
    intake.acts.query(
      `INSERT INTO stop_end (stop_end_id, stop_id, return_id, ended_by, ended_role, ended_at, act_id)
       VALUES (gen_random_uuid(), $1, $2, current_setting('app.user_id'), 'senior-officer', now(), $3)`,
      [rows[0]!.stop_id, file.returnId, await act(intake.acts, file.returnId, 'end-stop')],
    );
  await expect(end()).rejects.toThrow('The earlier files of this person are reviewed first');
  await becomes(intake.acts, OMAR);
  await expect(end()).rejects.toThrow('The earlier files of this person are reviewed first');
  await expect(intake.acts.query('DELETE FROM person_token')).rejects.toThrow('permission denied');
  await expect(intake.acts.query('SELECT FROM person_token')).rejects.toThrow('permission denied');
  await expect(intake.acts.query('SELECT FROM earlier_file')).rejects.toThrow('permission denied');
});

test('an earlier file that is refused later halts the reviewed one again, and suspends its approval', async () => {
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

test('two registered at the same moment do not see each other: whoever signs does, and half a minute later everybody', async () => {
  const token = newToken();
  const [one, other] = [await intake.givenBy(south, 'authority-south'), await intake.given()];
  await south.query('BEGIN');
  await identify(south, one, token);
  await identify(intake.acts, other, token);
  await south.query('COMMIT');
  expect(await intake.count('stop', other)).toBe(0);
  await expect(approve(intake.acts, other)).rejects.toThrow(/not cleared: G-08/);
  expect(await intake.count('stop', other)).toBe(0);
  // By what was just done on it: the file itself may be an old draft.
  expect(
    (await intake.act('olga.officer', other, 'access', { userId: 'https://id.example|lawyer', role: 'representative' }, {})).status,
  ).toBe(201);
  // Intake was stopped for an hour before it had looked.
  for (const hours of [1, -1]) {
    await intake.clock.advance({ hours });
    await intake.app.get(SamePersonWorker).runDue();
    expect(await intake.count('stop', other)).toBe(1);
  }
});

test('an objection that comes in while a senior officer writes is answered by nobody who did not read it, at a prompt neither', async () => {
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
  await becomes(intake.acts, SARA);
  const slipped = intake.acts.query(
    `INSERT INTO earlier_file_review (file_ref, return_id, outcome, shown, reviewed_by, reviewed_at, act_id)
     VALUES ($1, $2, 'suspended', $3, current_setting('app.user_id'), now(), $4)`,
    [read.fileRef, file.returnId, read.questions, await act(intake.acts, file.returnId, 'review-earlier-files')],
  );
  await expect(slipped).rejects.toThrow('What is open on that file is not what was looked at');

  // Lodged, and not committed yet when the answer comes: it is waited for.
  const again = await shown();
  await intake.outside.query('BEGIN');
  await intake.outside.query(
    `INSERT INTO objection (objection_id, return_id, revision, lodged_by, lodged_role, organisation, lodged_at, act_id)
     VALUES (gen_random_uuid(), $1, 1, 'mona', 'monitor', 'monitor-rapporteur', now(), $2)`,
    [first.returnId, await act(intake.outside, first.returnId, 'object')],
  );
  const answering = answer('sara.senior', file, [again]);
  const waits = `SELECT FROM pg_locks l WHERE NOT l.granted AND l.transactionid = pg_current_xact_id()::xid`;
  await until(async () => (await intake.outside.query(waits)).rowCount === 1);
  await intake.outside.query('COMMIT');
  expect((await answering).body.type).toBe('/problems/outcomes-not-named');
  expect((await answer('sara.senior', file, [await shown()])).body.state).toBe('ready-for-decision');
});

test('however many files a person has, a change to all of them judges each once', async () => {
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

const partyOf = async (kind: string): Promise<string> => {
  const partyId = randomUUID();
  await intake.acts.query(`INSERT INTO party (party_id, organisation, kind, created_at) VALUES ($1, 'authority-north', $2, now())`, [
    partyId,
    kind,
  ]);
  return partyId;
};

test('a family registered together is halted for a refusal alone, and one person with two files in a party like anybody else', async () => {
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

test('who has an open file outside any party is not taken along with a family unseen', async () => {
  const token = newToken();
  await identify(intake.acts, await intake.given(), token);
  const his = await identify(intake.acts, await intake.given({ partyId: await partyOf('family') }), newToken());
  await identify(intake.acts, his, token);
  expect(await intake.count('stop', his, `cause = 'same-person'`)).toBe(1);
});

test('an objection or a stop on the first file holds the second, approved or not, and every new one asks anew', async () => {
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
  // The first file is blocked already: its state does not change.
  expect((await intake.act('mona.monitor', first, 'stop', { reasons: 'Her uncle waits for her at the airport.' }, {})).status).toBe(201);
  expect(await intake.stateOf(file)).toBe('suspended');
  await expect(approve(intake.acts, file)).rejects.toThrow(/not cleared: .*G-08/);
});

test('a second refusal of the first file is looked at anew, for it may be for another danger', async () => {
  const token = newToken();
  const first = await identify(intake.acts, await intake.given(), token);
  const file = await identify(intake.acts, await intake.given(), token);
  const refusal = await intake.act('omar.officer', first, 'decision', REFUSE);
  const [{ fileRef }] = (await view(file)).relatedFiles;
  expect((await review('sara.senior', file, [{ fileRef, outcome: 'refused' }])).body.state).toBe('ready-for-decision');
  expect((await intake.act('omar.officer', file, 'decision', APPROVE)).body.state).toBe('approved');
  const retraction = { actId: refusal.body.actId, reason: 'wrong-file', explanation: REASONS };
  expect((await intake.act('sara.senior', first, 'retraction', retraction, {})).status).toBe(200);
  expect(await intake.stateOf(file)).toBe('approved');
  expect((await intake.act('omar.officer', first, 'decision', REFUSE)).status).toBe(200);
  expect(await intake.stateOf(file)).toBe('suspended');
  expect(await view(file)).toMatchObject({ turn: { about: 'earlier-file' }, relatedFiles: [{ outcome: 'refused', named: false }] });
});

test('a halt whose other file has ended meanwhile is answered without a file to name, and only then', async () => {
  const token = newToken();
  const duplicate = await identify(intake.acts, await intake.given(), token);
  const file = await identify(intake.acts, await intake.given(), token);
  expect((await review('sara.senior', file, [])).body.type).toBe('/problems/outcomes-not-named');
  await intake.act('olga.officer', duplicate, 'withdrawal', { by: 'authority', reasons: 'Registered twice by mistake.' });
  expect(await view(file)).toMatchObject({ turn: { about: 'earlier-file' }, relatedFiles: [{ outcome: null, named: true }] });
  expect((await review('sara.senior', file, [])).body.state).toBe('ready-for-decision');
});

test('who has travelled, or whose plan ended with no question left open, halts nobody', async () => {
  const token = newToken();
  const gone = await identify(intake.acts, await intake.given(), token);
  await intake.act('olga.officer', gone, 'withdrawal', { by: 'authority', reasons: 'The flight is not run any more.' });
  expect(await intake.stateOf(gone)).toBe('withdrawn');
  const file = await identify(intake.acts, await intake.given(), token);
  expect(await intake.count('stop', file)).toBe(0);
  await expect(approve(intake.acts, file)).resolves.toEqual(expect.any(String));
});

test('whoever has said no is not registered once more and returned by the old consent, nor by force before the cooling-off is over', async () => {
  const registeredAgain = async (given?: Parameters<ActingIntake['given']>[0]): Promise<CaseFile> => {
    const token = newToken();
    const first = await identify(intake.acts, await intake.given(), token);
    await intake.act('olga.officer', first, 'withdrawal', { by: 'person', reasons: 'She has changed her mind and stays.' });
    return identify(intake.acts, await intake.given(given), token);
  };
  await expect(approve(intake.acts, await registeredAgain({ ownWish: false }))).rejects.toThrow(/not cleared: .*T-09/);
  const willing = await registeredAgain();
  await expect(approve(intake.acts, willing)).rejects.toThrow(/not cleared: .*SG-23/);
  expect(await view(willing)).toMatchObject({ turn: { about: 'consent', codes: ['SG-23', 'consent-anew'] } });
  const refusal = await intake.act('omar.officer', willing, 'decision', APPROVE);
  expect(refusal.body).toMatchObject({ status: 409, obstacles: [{ code: 'SG-23' }, { code: 'consent-anew' }] });

  const { rows } = await intake.acts.query(`SELECT person_ref FROM person WHERE return_id = $1 AND role = 'principal'`, [willing.returnId]);
  await intake.outside.query(
    `INSERT INTO evidence (return_id, evidence_id, revision, kind, outcome, basis, issuer_role, valid_from, valid_until, persons, act_id)
     VALUES ($1, gen_random_uuid(), 1, 'EV-12', 'favourable', 'issued', 'counsellor', current_date + 1, current_date + 60, $2, $3)`,
    [willing.returnId, [rows[0].person_ref], await act(intake.acts, willing.returnId, 'add-evidence')],
  );
  // A paper counts from its day.
  await expect(approve(intake.acts, willing)).rejects.toThrow(/not cleared: .*SG-23/);
  await intake.clock.advance({ days: 1 });
  await expect(approve(intake.acts, willing)).resolves.toEqual(expect.any(String));
  await intake.clock.moveTo(new Date());
});

test.each(['ends another plan', 'signs it on another file', 'signs it on this file'])(
  'a consent that was dated ahead does not answer the no of who then %s',
  async (how) => {
    const token = newToken();
    const other = await identify(intake.acts, await intake.given(), token);
    const file = await identify(intake.acts, await intake.given(), token);
    await recordsWord(file, 'favourable', dayFromNow(1), []);
    if (how === 'ends another plan')
      await intake.act('olga.officer', other, 'withdrawal', { by: 'person', reasons: 'She stays, she said.' });
    else await recordsWord(how === 'signs it on this file' ? file : other, 'adverse', dayFromNow(0), []);
    await intake.clock.advance({ days: 1 });
    const byTheOld = await against(file);
    await recordsWord(file, 'favourable', dayFromNow(1), []);
    const byTheNew = await against(file);
    await intake.clock.moveTo(new Date());
    expect([byTheOld, byTheNew]).toEqual([['SG-23'], []]);
  },
);

test('nor on a file that is approved already, older or newer; but nobody is held up by the no of somebody else', async () => {
  const withdraw = (file: CaseFile) =>
    intake.act('olga.officer', file, 'withdrawal', { by: 'person', reasons: 'She has changed her mind and stays.' });
  for (const isOlder of [true, false]) {
    const token = newToken();
    const older = await identify(intake.acts, await intake.given(), token);
    if (isOlder) await approve(intake.acts, older);
    const newer = await identify(intake.acts, await intake.given(), token);
    if (!isOlder) {
      const [{ fileRef }] = (await view(newer)).relatedFiles;
      await review('sara.senior', newer, [{ fileRef, outcome: 'open' }]);
      await approve(intake.acts, newer, [OMAR]);
    }
    const [approved, ended] = isOlder ? [older, newer] : [newer, older];
    await withdraw(ended);
    expect(await intake.stateOf(approved)).toBe('suspended');
  }

  // Anna was typed on Berta's file and taken off it again.
  const [anna, berta] = [newToken(), newToken()];
  const file = await identify(intake.acts, await intake.given(), anna);
  await intake.outside.query('UPDATE person SET left_at = now() WHERE return_id = $1', [file.returnId]);
  await intake.outside.query(
    `WITH b AS (INSERT INTO person (person_ref, return_id, role, added_at) VALUES (gen_random_uuid(), $1, 'principal', now()) RETURNING person_ref)
     INSERT INTO person_token (token, return_id, person_ref, identifying) SELECT $2, $1, person_ref, true FROM b`,
    [file.returnId, berta],
  );
  await withdraw(file);
  const own = await identify(intake.acts, await intake.given(), anna);
  await expect(approve(intake.acts, own)).resolves.toEqual(expect.any(String));
});

test('a refusal stays one when the file says afterwards that the person left by other hands', async () => {
  const token = newToken();
  const refused = await identify(intake.acts, await intake.given(), token);
  expect((await intake.act('omar.officer', refused, 'decision', REFUSE)).status).toBe(200);
  const left = { by: 'police', knownThrough: 'partner', account: 'Taken to the airport in the night.' };
  expect((await intake.act('olga.officer', refused, 'departure-outside', left)).status).toBe(200);
  const file = await identify(intake.acts, await intake.given(), token);
  expect((await view(file)).relatedFiles).toMatchObject([{ outcome: 'refused', named: false }]);
  await expect(approve(intake.acts, file)).rejects.toThrow(/not cleared: G-08/);
});

test('a plan that is ended before it is refused leaves its question to the next file', async () => {
  const token = newToken();
  const halted = await identify(intake.acts, await intake.given(), token);
  expect((await intake.act('olga.officer', halted, 'stop', { reasons: REASONS })).status).toBe(201);
  await intake.act('olga.officer', halted, 'withdrawal', { by: 'authority', reasons: 'The plan is given up and made anew.' });
  expect(await intake.stateOf(halted)).toBe('withdrawn');
  const file = await identify(intake.acts, await intake.given(), token);
  expect((await view(file)).relatedFiles).toMatchObject([{ outcome: 'suspended', named: false }]);
  await expect(approve(intake.acts, file)).rejects.toThrow(/not cleared: G-08/);
});

/** A file from which a companion is taken off after `found` was recorded of her. */
async function withoutHer(token: number, found: (file: CaseFile, personRef: string) => Promise<unknown>): Promise<CaseFile> {
  const file = await identify(intake.acts, await intake.given(), newToken());
  const personRef = await addPerson(intake.acts, file, token);
  await found(file, personRef);
  await intake.acts.query('UPDATE person SET left_at = clock_timestamp() WHERE person_ref = $1', [personRef]);
  return file;
}
const unfit = (file: CaseFile, personRef?: string) =>
  intake.act('olga.officer', file, 'rechecks', { kind: 'fitness', outcome: 'fails', personRef });

describe('a look that failed on a file without an approval', () => {
  const fails = async (file: CaseFile, kind: string): Promise<void> => {
    expect((await intake.act('olga.officer', file, 'rechecks', { kind, outcome: 'fails' })).body.state).toBe('blocked');
  };
  async function registeredAgainAfter(kind: string): Promise<CaseFile> {
    const token = newToken();
    const first = await identify(intake.acts, await intake.given(), token);
    await fails(first, kind);
    await intake.act('olga.officer', first, 'withdrawal', GIVEN_UP);
    return identify(intake.acts, await intake.given(), token);
  }

  test.each([
    ['fitness', ['same-person']],
    ['litigation', ['same-person']],
    // That was about the plan, and ends with it.
    ['papers-and-plan', []],
  ])('at %s halts the next file with %j', async (kind, halts) => {
    expect((await view(await registeredAgainAfter(kind))).halts).toEqual(halts);
  });

  test('is not taken back and the next file signed by one person', async () => {
    const token = newToken();
    const first = await identify(intake.acts, await intake.given(), token);
    const { actId } = (await intake.act('olga.officer', first, 'rechecks', { kind: 'fitness', outcome: 'fails' })).body;
    expect((await intake.act('sara.senior', first, 'retraction', { actId, reason: 'wrong-case', explanation: REASONS })).status).toBe(200);
    await intake.act('olga.officer', first, 'withdrawal', GIVEN_UP);
    const file = await identify(intake.acts, await intake.given(), token);
    expect((await intake.act('sara.senior', file, 'decision', APPROVE)).body.type).toBe('/problems/separation-of-duties');
    expect((await intake.act('selim.senior', file, 'decision', APPROVE)).body.state).toBe('approved');
  });

  test('suspends her other file, which is approved', async () => {
    const token = newToken();
    const first = await identify(intake.acts, await intake.given(), token);
    const file = await identify(intake.acts, await intake.given(), token);
    const [{ fileRef }] = (await view(file)).relatedFiles;
    await review('sara.senior', file, [{ fileRef, outcome: 'open' }]);
    expect((await intake.act('omar.officer', file, 'decision', APPROVE)).body.state).toBe('approved');
    await fails(first, 'fitness');
    expect(await intake.stateOf(file)).toBe('suspended');
  });

  test('of a companion who is taken off holds the others no more, but whoever is entered in her place, until a paper is about her', async () => {
    const token = newToken();
    const file = await withoutHer(token, unfit);
    expect((await view(file)).state).toBe('ready-for-decision');
    const again = await addPerson(intake.acts, file, token);
    expect((await view(file)).reasons).toContain('look-failed');
    await expect(approve(intake.acts, file)).rejects.toThrow(/look-failed/);
    await addPaper(intake, file, 'EV-17', { persons: [again] });
    expect((await view(file)).reasons).not.toContain('look-failed');
  });

  test.each(['on file', 'erased'])('of a companion, %s, follows her when she is entered as the one who returns', async (former) => {
    const token = newToken();
    const file = await withoutHer(token, unfit);
    if (former === 'erased') {
      const { rows } = await intake.outside.query('SELECT person_ref FROM person_token WHERE token = $1', [token]);
      await intake.post('dina.dpo', `/api/returns/${file.caseRef}/erasure`, { reasons: 'She has asked.', personRef: rows[0].person_ref });
      await intake.app.get(ErasureService).eraseDue(new Portions());
    }
    await intake.acts.query('UPDATE person SET left_at = now() WHERE return_id = $1 AND left_at IS NULL', [file.returnId]);
    await intake.acts.query(
      `WITH she AS (INSERT INTO person (person_ref, return_id, role, added_at) VALUES ($1, $2, 'principal', now()))
       INSERT INTO person_token (token, return_id, person_ref, identifying) VALUES ($3, $2, $1, true)`,
      [randomUUID(), file.returnId, token],
    );
    await expect(approve(intake.acts, file)).rejects.toThrow(/look-failed/);
  });

  test.each([
    ['by name', unfit],
    ['without saying of whom', (file: CaseFile) => unfit(file)],
  ])('of a companion, %s, halts her own file when she is taken off and the others have their papers', async (_, found) => {
    const token = newToken();
    const first = await withoutHer(token, found);
    const { rows } = await intake.outside.query('SELECT person_ref FROM person WHERE return_id = $1 AND left_at IS NULL', [first.returnId]);
    await addPaper(intake, first, 'EV-17', { persons: [rows[0].person_ref] });
    expect((await intake.act('olga.officer', first, 'withdrawal', GIVEN_UP, { revision: 2 })).status).toBe(200);
    expect((await view(await identify(intake.acts, await intake.given(), token))).halts).toEqual(['same-person']);
  });
});

let born = 1910;
/** Somebody whom no other test knows, as a request names her. */
const somebody = () => ({ names: [{ given: 'Nadia', family: 'Once-Invented' }], birthDate: `${String((born += 2))}-03-04` });
const register = async (body: object): Promise<CaseFile> => {
  const { status, body: answer } = await intake.post('olga.officer', '/api/returns', body);
  expect([status, answer.errors]).toEqual([201, undefined]);
  const { rows } = await intake.outside.query('SELECT return_id FROM planned_return WHERE case_ref = $1', [answer.caseRef]);
  return { ...answer, returnId: rows[0].return_id };
};
const GIVEN_UP = { by: 'authority', reasons: 'The plan is given up and made anew.' };

test('a court’s measure on one file holds the other, once, and is not left behind with a plan that is ended', async () => {
  const persons = [{ identity: somebody() }];
  const [first, second] = [await register({ persons }), await register({ persons })];
  await review('sara.senior', second, (await view(second)).relatedFiles);
  const says = (facts: object, revision: number) =>
    intake.send('patch', 'olga.officer', `/api/returns/${first.caseRef}`, { facts }, { revision });
  await says({ interimMeasure: 'yes' }, 1);
  expect(await view(second)).toMatchObject({ halts: ['same-person'], relatedFiles: [{ outcome: 'suspended', named: false }] });
  await review('selim.senior', second, (await view(second)).relatedFiles);
  await says({ otherDebts: 'yes' }, 2);
  expect((await view(second)).halts).toEqual([]);
  await intake.act('olga.officer', second, 'withdrawal', GIVEN_UP);
  await intake.act('olga.officer', first, 'withdrawal', GIVEN_UP, { revision: 3 });
  expect((await view(await register({ persons }))).halts).toEqual(['same-person']);
});

test.each([
  [{ asylumStatus: 'wishes-to-claim' }, ['same-person']],
  [{ asylumStatus: 'protected' }, ['same-person']],
  [{ realRiskOfHarm: 'yes' }, ['same-person']],
  [{ identificationStatus: 'reasonable-grounds' }, ['same-person']],
  [{ reflectionStatus: 'running' }, ['same-person']],
  [{ travelFitness: 'unfit' }, ['same-person']],
  [{ debtOutstanding: 'no' }, []],
])('what bars a return is not left behind with a plan that is ended: %j halts the next by %j', async (facts, halts) => {
  const persons = [{ identity: somebody() }];
  await intake.act('olga.officer', await register({ persons, facts }), 'withdrawal', GIVEN_UP);
  expect((await view(await register({ persons }))).halts).toEqual(halts);
});

test.each([
  ['no', 'olga.officer', ['same-person']],
  ['yes', 'olga.officer', []],
  ['unknown', 'olga.officer', []],
  // It would learn what is on the first file by trying.
  ['no', 'oskar.officer', []],
] as const)('threats on a plan that is ended: a next file that says %s, by %s, is halted by %j', async (threatsReceived, user, halts) => {
  const persons = [{ identity: somebody() }];
  await intake.act('olga.officer', await register({ persons, facts: { threatsReceived: 'yes' } }), 'withdrawal', GIVEN_UP);
  const { caseRef } = (await intake.post(user, '/api/returns', { persons, facts: { threatsReceived } })).body;
  expect((await intake.get(user, `/api/returns/${caseRef as string}`)).body.halts).toEqual(halts);
});

test.each(['yes', 'unknown'])('threats that happened again halt her other file each time, which says %s', async (threatsReceived) => {
  const body = { persons: [{ identity: somebody() }], facts: { threatsReceived: 'yes' } };
  const [one, other] = [await register(body), await register({ ...body, facts: { threatsReceived } })];
  for (const revision of [1, 2]) {
    await review('sara.senior', other, (await view(other)).relatedFiles);
    expect((await view(other)).halts).toEqual([]);
    await intake.send('patch', 'olga.officer', `/api/returns/${one.caseRef}`, { happenedAgain: ['threatsReceived'] }, { revision });
    expect((await view(other)).halts).toEqual(['same-person']);
  }
});

test.each([
  [{ pregnancy: 'late' }, { pregnancy: 'early' }],
  [{ shareWithPartner: 'no' }, { shareWithPartner: 'yes' }],
  [{ lgbti: 'yes' }, {}],
  [{ detained: 'yes' }, { detained: 'no' }],
  [{ entryBan: 'yes' }, { entryBan: 'no' }],
  [{ familySupport: 'none' }, { familySupport: 'supportive' }],
])('%j on a plan that is ended halts a next file that says %j', async (before, facts) => {
  const persons = [{ identity: somebody() }];
  await intake.act('olga.officer', await register({ persons, facts: before }), 'withdrawal', GIVEN_UP);
  expect((await view(await register({ persons, facts }))).halts).toEqual(['same-person']);
});

test.each([
  [[], 'olga.officer', ['same-person']],
  [['AL-02', 'AL-11'], 'olga.officer', []],
  // It would learn the place by trying.
  [[], 'oskar.officer', []],
] as const)('a place of risk on a plan that is ended: a next file with %j, by %s, is halted by %j', async (places, user, halts) => {
  const persons = [{ identity: somebody() }];
  await intake.act('olga.officer', await register({ persons, placesOfRisk: [{ place: 'AL-11' }] }), 'withdrawal', GIVEN_UP);
  const { caseRef } = (await intake.post(user, '/api/returns', { persons, placesOfRisk: places.map((place) => ({ place })) })).body;
  const { body: next } = await intake.get(user, `/api/returns/${caseRef as string}`);
  expect(next.halts).toEqual(halts);
  if (halts.length === 0) return;
  await review('sara.senior', next, next.relatedFiles);
  expect((await view(next)).halts).toEqual([]);
});

test.each([
  [{ threatsReceived: 'yes' }, 30, 30, ['same-person']],
  [{ threatsReceived: 'no' }, 30, 30, []],
  [{}, 15, 25, ['same-person']],
  [{}, 15, 15, []],
])('her plan with %j at %i is ended, and she goes along with somebody at %i: halted by %j', async (facts, then, now, halts) => {
  const numbers = [{ kind: 'passport', number: `B${String(1_000_000 + newToken())}` }];
  const aged = (years: number) => ({ numbers, birthDate: dayFromNow(-366 * years) });
  await intake.act('olga.officer', await register({ persons: [{ identity: aged(then) }], facts }), 'withdrawal', GIVEN_UP);
  const his = await register({ persons: [{}, { role: 'accompanying', identity: aged(now) }] });
  expect((await view(his)).halts).toEqual(halts);
});

test.each([
  ['representative', 'olga.officer', ['same-person']],
  ['guardian', 'olga.officer', ['same-person']],
  // Any officer shows a counsellor out.
  ['counsellor', 'olga.officer', []],
  ['representative', 'oskar.officer', []],
] as const)('her %s is on a plan that is ended: a next file by %s is halted by %j', async (role, user, halts) => {
  const persons = [{ identity: somebody() }];
  const first = await register({ persons });
  expect((await intake.act('olga.officer', first, 'access', { userId: 'https://id.example|hers', role }, {})).status).toBe(201);
  await intake.act('olga.officer', first, 'withdrawal', GIVEN_UP);
  const { caseRef } = (await intake.post(user, '/api/returns', { persons })).body;
  expect((await intake.get(user, `/api/returns/${caseRef as string}`)).body.halts).toEqual(halts);
});

test('her lawyer is no question for a man who was taken off her return, nor for one who shares her number', async () => {
  const numbers = [{ kind: 'passport', number: `FE1234${String(newToken())}` }];
  const named = (full: string) => ({ persons: [{ identity: { names: [{ full }], numbers } }] });
  const [hers, token] = [await register(named('Halyna Vyhadana')), newToken()];
  const companion = await addPerson(intake.acts, hers, token);
  const [takenOff, husband] = [await identify(intake.acts, await intake.given(), token), await register(named('Taras Vyhadanyi'))];
  await intake.outside.query('UPDATE person SET left_at = now() WHERE person_ref = $1', [companion]);
  await intake.act('olga.officer', hers, 'access', { userId: 'https://id.example|hers', role: 'representative' }, {});
  expect((await view(husband)).relatedFiles).toMatchObject([{ outcome: 'open' }]);
  const withMiddleName = await view(await register(named('Halyna Ivanivna Vyhadana')));
  expect(withMiddleName.relatedFiles).toContainEqual(expect.objectContaining({ caseRef: hers.caseRef, outcome: 'suspended' }));
  await intake.act('olga.officer', hers, 'withdrawal', GIVEN_UP);
  expect((await view(await register(named('Halyna Vyhadana')))).relatedFiles).toContainEqual(
    expect.objectContaining({ outcome: 'suspended' }),
  );
  expect((await view(takenOff)).relatedFiles).toMatchObject([{ outcome: null }]);
});

test('what an upheld objection has changed is not changed back by a next file', async () => {
  const names = [{ full: 'Zlata Upheld' }];
  const planned = { persons: [{ identity: { names, birthDate: '1999-03-04' } }], facts: { destinationCountry: 'AL' } };
  const first = await register(planned);
  const { objectionId } = (
    await intake.act('mona.monitor', first, 'objections', { grounds: 'The person told us of threats that the file does not hold.' }, {})
  ).body;
  const resolve = (body: object) => intake.post('sara.senior', `/api/objections/${objectionId}/resolution`, { ...body, reasons: REASONS });
  await resolve({ outcome: 'upheld', about: ['destinationCountry'] });
  await intake.send('patch', 'olga.officer', `/api/returns/${first.caseRef}`, { facts: { destinationCountry: 'MD' } }, { revision: 1 });
  expect((await resolve({ outcome: 'answered' })).status).toBe(200);
  expect((await intake.act('olga.officer', first, 'withdrawal', GIVEN_UP, { revision: 2 })).status).toBe(200);
  for (const next of [{ ...planned, persons: [{ identity: { names } }] }, planned])
    expect((await view(await register(next))).halts).toEqual(['same-person']);
});

describe('a family is not parted by registering one of it anew', () => {
  const along = (identity: object) => ({ role: 'accompanying', relation: 'child', identity });
  const halts = async (body: object) => (await view(await register(body))).halts;
  async function givenUp(body: object): Promise<CaseFile> {
    const file = await register(body);
    expect((await intake.act('olga.officer', file, 'withdrawal', GIVEN_UP)).status).toBe(200);
    return file;
  }
  /** Her return is withdrawn, that of her child is open. */
  async function tied() {
    const [persons, child] = [[{ identity: somebody() }], somebody()];
    const party = { partyId: (await view(await register({ persons: [{ identity: child }], party: { kind: 'family' } }))).party.partyId };
    await givenUp({ persons, party });
    return { persons, party };
  }

  test('outside the family she waits for a senior officer, once; within it she does not', async () => {
    expect(await halts(await tied())).toEqual([]);
    const alone = await register({ persons: (await tied()).persons });
    const { halts: before, relatedFiles } = await view(alone);
    expect([before, relatedFiles]).toMatchObject([['same-person'], [{ outcome: 'suspended' }]]);
    await review('sara.senior', alone, relatedFiles);
    await intake.send('patch', 'olga.officer', `/api/returns/${alone.caseRef}`, { facts: { stateless: 'no' } }, { revision: 1 });
    expect((await view(alone)).halts).toEqual([]);
  });

  test.each<[string, (mother: object, child: object) => object[], string[]]>([
    ['both', (mother, child) => [{ identity: mother }, along(child)], []],
    ['the mother', (mother) => [{ identity: mother }], ['same-person']],
    ['the child', (_, child) => [{ identity: child }], ['same-person']],
    ['the mother and another child', (mother) => [{ identity: mother }, along(somebody())], ['same-person']],
  ])('of a mother with a child on her passport: %s', async (_, anew, expected) => {
    const numbers = [{ kind: 'passport', number: `FE1234${String(newToken())}` }];
    const [mother, child] = [somebody(), somebody()].map((identity) => ({ ...identity, numbers })) as [object, object];
    await givenUp({ persons: [{ identity: mother }, along(child)] });
    expect(await halts({ persons: anew(mother, child) })).toEqual(expected);
  });

  test.each(['1980', undefined])('a father, born %s, is not his son who bears his name', async (birthDate) => {
    const numbers = [{ kind: 'passport', number: `FE1234${String(newToken())}` }];
    const full = birthDate === undefined ? 'Ahmed Hassan' : 'Karim Mansour';
    const father = { identity: { names: [{ full }], birthDate, numbers } };
    const son = {
      names: [{ full: birthDate === undefined ? `Omar ${full}` : full }],
      birthDate: String(new Date().getUTCFullYear() - 11),
      numbers,
    };
    await givenUp({ persons: [father, along(son)] });
    expect(await halts({ persons: [father] })).toEqual(['same-person']);
  });
});

describe('a question that opens later on a file without a year of birth halts her other file', () => {
  const paper = (outcome: string, days: number) => ({
    kind: 'EV-17',
    issuerRole: 'physician',
    basis: 'shown',
    outcome,
    validFrom: dayFromNow(days),
  });
  async function pair(family: string): Promise<[unborn: CaseFile, other: CaseFile]> {
    const names = [{ given: 'Iryna', family }];
    const evidence = [
      { ...paper('adverse', -2), kind: 'EV-16' },
      { ...paper('favourable', -1), kind: 'EV-16' },
    ];
    const unborn = await register({ persons: [{ identity: { names } }], evidence });
    const other = await register({ persons: [{ identity: { names, birthDate: '1999-03-04' } }] });
    expect((await view(other)).halts).toEqual([]);
    return [unborn, other];
  }

  test('by a fact', async () => {
    const [unborn, other] = await pair('Melnyk');
    await intake.send('patch', 'olga.officer', `/api/returns/${unborn.caseRef}`, { facts: { realRiskOfHarm: 'yes' } }, { revision: 1 });
    expect((await view(other)).halts).toEqual(['same-person']);
  });

  test('because the end of a stop is taken back', async () => {
    const names = [{ given: 'Iryna', family: 'Savchuk' }];
    const unborn = await register({ persons: [{ identity: { names } }] });
    await intake.act('olga.officer', unborn, 'stop', { reasons: REASONS });
    const { actId } = (await intake.act('sara.senior', unborn, 'stop/end', { reasons: REASONS })).body;
    const other = await register({ persons: [{ identity: { names, birthDate: '1999-03-04' } }] });
    expect((await view(other)).halts).toEqual([]);
    const back = { actId, reason: 'wrong-case', explanation: 'It was meant for another case of the day.' };
    expect((await intake.act('sara.senior', unborn, 'retraction', back)).status).toBeLessThan(300);
    expect((await view(other)).halts).toEqual(['same-person']);
  });

  test('without waiting for an act on that one, after which the worker does it', async () => {
    const [unborn, other] = await pair('Hnatiuk');
    const busy = await intake.connectionsOf('authority-north');
    await busy.query('BEGIN');
    await busy.query('SELECT FROM planned_return WHERE return_id = $1 FOR UPDATE', [other.returnId]);
    const facts = { realRiskOfHarm: 'yes' };
    const { status } = await intake.send('patch', 'olga.officer', `/api/returns/${unborn.caseRef}`, { facts }, { revision: 1 });
    await busy.query('COMMIT');
    await intake.app.get(SamePersonWorker).runDue();
    expect([status, (await view(other)).halts]).toEqual([200, ['same-person']]);
  });

  test('because the answer to a finding is taken back', async () => {
    const [unborn, other] = await pair('Kravets');
    const { evidenceId } = (await view(unborn)).evidence.find(({ outcome }: { outcome: string }) => outcome === 'favourable');
    await intake.act('olga.officer', unborn, `evidence/${evidenceId as string}/retraction`, { reasons: REASONS });
    expect((await view(other)).halts).toEqual(['same-person']);
  });
});

test('a child is not registered again as an adult without a look, and as a child with none', async () => {
  const numbers = [{ kind: 'passport', number: 'A12345678' }];
  const aged = (years: number) => [{ identity: { ...somebody(), numbers, birthDate: dayFromNow(-366 * years) } }];
  await intake.act('olga.officer', await register({ persons: aged(15) }), 'withdrawal', GIVEN_UP);
  const again = await register({ persons: aged(15) });
  expect((await view(again)).halts).toEqual([]);
  await intake.act('olga.officer', again, 'withdrawal', GIVEN_UP);
  const evidence = [
    { kind: 'EV-28', outcome: 'favourable', basis: 'shown', issuerRole: 'officer', validFrom: dayFromNow(0), validUntil: dayFromNow(400) },
  ];
  expect((await view(await register({ persons: aged(25), facts: { ageInDoubt: 'no' }, evidence }))).halts).toEqual(['same-person']);
});

describe('what a partner reported after her first return', () => {
  const about = ({ caseRef }: CaseFile, version: number) => ({ caseRef, version, partnerId: randomUUID(), at: new Date().toISOString() });
  const arrived = (file: CaseFile, condition: 'safe' | 'concern' = 'safe') =>
    messageOf(ArrivalConfirmed, { ...about(file, 2), condition, handoverAccepted: true });
  const harmed = (file: CaseFile) => messageOf(ConcernRaised, { ...about(file, 3), organisation: 'ngo-harbour', safety: 'harmed' });
  const missed = (file: CaseFile, version = 1) => messageOf(ArrivalMissed, { ...about(file, version), cause: 'not-met' });
  const visited = (file: CaseFile, adverse: boolean, stopped = false) =>
    messageOf(FollowUpRecorded, { ...about(file, 3), followUpId: randomUUID(), month: 1, adverse, last: false, stopped });
  const overdue = (file: CaseFile, version: number, secondInARow: boolean) =>
    messageOf(FollowUpOverdue, { ...about(file, version), followUpId: randomUUID(), dueAt: new Date().toISOString(), secondInARow });
  async function reports(file: CaseFile, messages: readonly object[]): Promise<void> {
    const before = await intake.count('arrival_event', file);
    for (const message of messages) await intake.partner.say(message);
    await until(async () => (await intake.count('arrival_event', file)) === before + messages.length);
  }
  const returned = async (token: number) => leaves(await identify(intake.acts, await intake.given(), token));
  async function leaves(file: CaseFile): Promise<CaseFile> {
    const left = await intake.act('olga.officer', file, 'departure-outside', { by: 'person', knownThrough: 'partner', account: REASONS });
    expect(left.body).toMatchObject({ state: 'departed-outside' });
    return file;
  }

  test.each<[string, (file: CaseFile) => object[], string[]]>([
    ['that she was harmed', (file) => [arrived(file), harmed(file)], ['same-person']],
    ['a concern at her arrival', (file) => [arrived(file, 'concern')], ['same-person']],
    ['an adverse visit', (file) => [arrived(file), visited(file, true)], ['same-person']],
    ['that she was never met', (file) => [missed(file)], ['same-person']],
    ['nothing, once', (file) => [arrived(file), overdue(file, 3, false)], []],
    ['nothing, twice', (file) => [arrived(file), visited(file, false), overdue(file, 4, true)], ['same-person']],
    ['nothing, twice, and then that she is well', (file) => [overdue(file, 1, true), arrived(file), visited(file, false)], []],
    ['that she came late, and is well', (file) => [missed(file), arrived(file), visited(file, false)], []],
  ])('%s', async (_, said, halts) => {
    const token = newToken();
    const first = await returned(token);
    await reports(first, said(first));
    expect((await view(await identify(intake.acts, await intake.given(), token))).halts).toEqual(halts);
  });

  test('nothing, twice, and then that she wants no visits', async () => {
    const token = newToken();
    const first = await returned(token);
    await reports(first, [overdue(first, 1, true), arrived(first), visited(first, false, true)]);
    const next = await identify(intake.acts, await intake.given(), token);
    expect((await view(next)).halts).toEqual(['same-person']);
  });

  test.each([
    ['a failed look', unfit, ['same-person']],
    [
      'a court’s order',
      async ({ returnId }: CaseFile, personRef: string) =>
        intake.outside.query(
          `INSERT INTO evidence (return_id, evidence_id, revision, kind, outcome, basis, issuer_role, valid_from, persons, act_id)
           VALUES ($1, gen_random_uuid(), 1, 'EV-10', 'adverse', 'shown', 'lawyer', $2, $3, $4)`,
          [returnId, dayFromNow(0), [personRef], await act(intake.acts, returnId, 'add-evidence')],
        ),
      ['same-person'],
    ],
    ['nothing', () => Promise.resolve(), []],
  ])('that the others are well says nothing of a companion who was taken off with %s on record', async (_, found, halts) => {
    const token = newToken();
    const first = await leaves(await withoutHer(token, found));
    await reports(first, [arrived(first)]);
    expect((await view(await identify(intake.acts, await intake.given(), token))).halts).toEqual(halts);
  });

  test.each([
    [{ facts: { interimMeasure: 'yes' } }, ['same-person']],
    [{ placesOfRisk: [{ place: 'AL-11' }] }, ['same-person']],
    [{}, []],
  ])('a safe arrival does not answer %j for the file of somebody who is here again', async (known, halts) => {
    const persons = [{ identity: { numbers: [{ kind: 'passport', number: `C${String(1_000_000 + newToken())}` }] } }];
    const first = await leaves(await register({ persons, ...known }));
    await reports(first, [arrived(first)]);
    expect((await view(await register({ persons }))).halts).toEqual(halts);
  });

  test('nor that she was not met after a later departure', async () => {
    const first = await intake.given();
    await reports(first, [arrived(first)]);
    await reports(await leaves(first), [missed(first, 3)]);
    // Asked directly: until it is ended, the halt for that first arrival is a question too.
    expect((await intake.outside.query('SELECT unnest(harm_reported($1))', [first.returnId])).rows).toHaveLength(1);
  });

  test('nor that she could not be found afterwards', async () => {
    const token = newToken();
    const first = await returned(token);
    await reports(first, [arrived(first)]);
    await intake.acts.query(
      `INSERT INTO closing (closing_id, return_id, reason, attempts, closed_at, recorded_at, act_id)
       VALUES (gen_random_uuid(), $1, 'untraceable', '[]', now(), now(), $2)`,
      [first.returnId, await act(intake.acts, first.returnId, 'close')],
    );
    expect((await view(await identify(intake.acts, await intake.given(), token))).halts).toEqual(['same-person']);
  });

  test('suspends the second return where it comes after its approval, until a senior officer has looked', async () => {
    const token = newToken();
    const first = await returned(token);
    await reports(first, [arrived(first)]);
    const second = await identify(intake.acts, await intake.given(), token);
    expect((await intake.act('sara.senior', second, 'decision', APPROVE)).body.state).toBe('approved');
    await reports(first, [harmed(first)]);
    expect(await view(second)).toMatchObject({ state: 'suspended', halts: ['same-person'] });
    await review('selim.senior', second, (await view(second)).relatedFiles);
    expect((await view(second)).halts).toEqual([]);
  });
});

test('who took a colleague’s refusal back does not approve on a new file of the person either', async () => {
  const token = newToken();
  const first = await identify(intake.acts, await intake.given(), token);
  await intake.act('omar.officer', first, 'decision', REFUSE);
  const { rows } = await intake.outside.query('SELECT act_id FROM decision WHERE return_id = $1', [first.returnId]);
  const back = { actId: rows[0].act_id, reason: 'wrong-case', explanation: 'It was meant for another case of the day.' };
  expect((await intake.act('sara.senior', first, 'retraction', back)).body.state).toBe('ready-for-decision');
  await intake.act('sara.senior', first, 'withdrawal', GIVEN_UP);
  const file = await identify(intake.acts, await intake.given(), token);
  expect((await intake.act('sara.senior', file, 'decision', APPROVE)).body.type).toBe('/problems/separation-of-duties');
  expect((await intake.act('selim.senior', file, 'decision', APPROVE)).body.state).toBe('approved');
});

async function approvedBeforeFreeing(): Promise<CaseFile> {
  const token = newToken();
  const first = await identify(intake.acts, await intake.given(), token);
  await intake.act('olga.officer', first, 'stop', { reasons: REASONS });
  const file = await identify(intake.acts, await intake.given(), token);
  await review('selim.senior', file, (await view(file)).relatedFiles);
  expect((await intake.act('sara.senior', file, 'decision', APPROVE)).body.state).toBe('approved');
  expect((await intake.act('sara.senior', first, 'stop/end', { reasons: REASONS })).status).toBe(200);
  return file;
}

test('an approval does not fall because its signer ends an old stop on the other file afterwards', async () => {
  const file = await approvedBeforeFreeing();
  expect((await intake.outside.query('SELECT signature_obstacles($1, 1, 1) AS codes', [file.returnId])).rows).toEqual([{ codes: [] }]);
  // But she confirms it no more, and signs nothing anew.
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

test('somebody’s word answers no finding for the next file either', async () => {
  const persons = [{ identity: somebody() }];
  const paper = { kind: 'EV-17', issuerRole: 'physician' };
  const first = await register({
    persons,
    evidence: [
      { ...paper, outcome: 'adverse', basis: 'shown', validFrom: dayFromNow(-2) },
      { ...paper, outcome: 'favourable', basis: 'stated', validFrom: dayFromNow(-1) },
    ],
  });
  await intake.act('olga.officer', first, 'withdrawal', GIVEN_UP);
  expect((await view(await register({ persons }))).halts).toEqual(['same-person']);
});

test('the cooling-off on the next file runs from when her no was recorded, and also after a no as a companion', async () => {
  const token = newToken();
  const first = await identify(intake.acts, await intake.given(), token);
  const happenedAt = new Date(Date.now() - 40 * 86_400_000).toISOString();
  expect(
    (await intake.act('olga.officer', first, 'withdrawal', { by: 'person', reasons: 'She stays, she said.', happenedAt })).status,
  ).toBe(200);
  const forced = await identify(intake.acts, await intake.given({ ownWish: false }), token);
  await expect(approve(intake.acts, forced)).rejects.toThrow(/not cleared: .*T-09/);

  const [identity, family] = [somebody(), await intake.given()];
  const persons = [{ role: 'principal' }, { role: 'accompanying', relation: 'spouse', identity }];
  const { body } = await intake.send('patch', 'olga.officer', `/api/returns/${family.caseRef}`, { persons }, { revision: 1 });
  const no = { personRef: body.persons[1].personRef, code: 'CN-01', given: false, ...SIGNED };
  expect((await intake.post('olga.officer', `/api/returns/${family.caseRef}/consents`, no)).status).toBe(201);
  const own = await register({ facts: { returnBasis: 'forced' }, persons: [{ identity }] });
  expect((await intake.outside.query('SELECT consent_obstacles($1) AS codes', [own.returnId])).rows).toEqual([{ codes: ['T-09'] }]);
});

const against = async ({ returnId }: Pick<CaseFile, 'returnId'>): Promise<unknown> =>
  (await intake.outside.query('SELECT consent_obstacles($1) AS codes', [returnId])).rows[0].codes;

describe('whose no it was on her other file', () => {
  async function afterTheNoOf(who: 0 | 1) {
    const identity = somebody();
    const { caseRef } = await register({
      facts: { returnBasis: 'voluntary', consentStatus: 'given' },
      persons: [{ identity }, { role: 'accompanying', relation: 'spouse' }],
    });
    const at = `/api/returns/${caseRef}`;
    const { persons } = await view({ caseRef });
    const no = { personRef: persons[who].personRef, code: 'CN-01', given: false, ...SIGNED };
    expect((await intake.post('olga.officer', `${at}/consents`, no)).status).toBe(201);
    const change = async (patch: object) => {
      const { status, body } = await intake.send('patch', 'sara.senior', at, patch, { revision: (await view({ caseRef })).revision });
      expect([status, body.detail]).toEqual([200, undefined]);
    };
    return { identity, persons, change };
  }
  const forced = (identity: object) => register({ facts: { returnBasis: 'forced' }, persons: [{ identity }] });

  test('hers, also once her birth date is corrected', async () => {
    const { persons, change } = await afterTheNoOf(0);
    const identity = somebody();
    await change({
      persons: [
        { personRef: persons[0].personRef, identity },
        { personRef: persons[1].personRef, role: 'accompanying', relation: 'spouse' },
      ],
    });
    expect(await against(await forced(identity))).toEqual(['T-09']);
  });

  test.each([
    { facts: { consentStatus: 'withdrawn' } },
    { evidence: [{ kind: 'EV-12', outcome: 'adverse', basis: 'shown', issuerRole: 'person', validFrom: dayFromNow(0) }] },
  ])('a companion’s is not hers, and does not hide hers (%#)', async (hers) => {
    const { identity, change } = await afterTheNoOf(1);
    const next = await forced(identity);
    expect(await against(next)).toEqual([]);
    await change(hers);
    expect(await against(next)).toEqual(['T-09']);
  });
});

/** Puts a word on the return itself (EV-12) on file. */
async function recordsWord({ returnId }: CaseFile, outcome: string, day: string, persons: readonly string[]): Promise<void> {
  await intake.outside.query(
    `INSERT INTO evidence (return_id, evidence_id, revision, kind, outcome, basis, issuer_role, valid_from, persons, act_id)
     VALUES ($1, gen_random_uuid(), 1, 'EV-12', $2, 'shown', 'person', $3, $4, $5)`,
    [returnId, outcome, day, persons, await act(intake.acts, returnId, 'add-evidence')],
  );
}

/** What stands against the return once a consent of today names these persons. */
async function agrees(file: CaseFile, ...persons: string[]): Promise<unknown> {
  await recordsWord(file, 'favourable', dayFromNow(0), persons);
  return against(file);
}

test('her no follows her onto a file on which she travels along, and only a consent that is hers answers it', async () => {
  const token = newToken();
  const own = await identify(intake.acts, await intake.given(), token);
  const [approved, forced] = [await intake.given(), await intake.given({ ownWish: false })];
  const [he, she] = [await addPerson(intake.acts, approved), await addPerson(intake.acts, approved, token)];
  await review('sara.senior', approved, (await view(approved)).relatedFiles);
  await approve(intake.acts, approved);
  await intake.act('olga.officer', own, 'withdrawal', { by: 'person', reasons: 'She stays, she said.' });
  await addPerson(intake.acts, forced);
  await addPerson(intake.acts, forced, token);
  expect([await against(approved), await against(forced)]).toEqual([['SG-23'], ['T-09']]);
  expect(await suspendedFor(approved)).toEqual(['SG-23']);

  await intake.outside.query(
    `UPDATE withdrawal SET withdrawn_at = now() - interval '2 days', recorded_at = now() - interval '2 days' WHERE return_id = $1`,
    [own.returnId],
  );
  expect([await agrees(approved), await agrees(approved, he), await agrees(approved, she)]).toEqual([['SG-23'], ['SG-23'], []]);
});

test('nor is the no of a companion lost by taking her off the return and entering her again', async () => {
  const [token, file] = [newToken(), await intake.given()];
  await addPerson(intake.acts, file);
  const before = await addPerson(intake.acts, file, token);
  await recordsWord(file, 'adverse', dayFromNow(-1), [before]);
  await intake.acts.query('UPDATE person SET left_at = now() WHERE person_ref = $1', [before]);
  await addPerson(intake.acts, file);
  expect(await against(file)).toEqual([]);
  const again = await addPerson(intake.acts, file, token);
  expect([await against(file), await agrees(file, again)]).toEqual([['SG-23'], []]);
});

test('nor by erasing who was taken off, however often she is entered again', async () => {
  const [token, file] = [newToken(), await intake.given()];
  await addPerson(intake.acts, file);
  let companion = await addPerson(intake.acts, file, token);
  await recordsWord(file, 'adverse', dayFromNow(-1), [companion]);
  for (let times = 0; times < 2; times += 1) {
    const personRef = companion;
    await intake.acts.query('UPDATE person SET left_at = now() WHERE person_ref = $1', [personRef]);
    companion = await addPerson(intake.acts, file, token);
    await intake.post('dina.dpo', `/api/returns/${file.caseRef}/erasure`, { reasons: 'She was entered twice.', personRef });
    await intake.app.get(ErasureService).eraseDue(new Portions());
    expect([await intake.count('person_token', file, `person_ref = '${personRef}'`), await against(file)]).toEqual([0, ['SG-23']]);
  }
  expect(await agrees(file, companion)).toEqual([]);
});

async function erase(file: CaseFile, personRef?: string): Promise<void> {
  await intake.act('sara.senior', file, 'closing', { reason: 'registered-in-error', explanation: 'The plan was given up.' });
  await intake.post('dina.dpo', `/api/returns/${file.caseRef}/erasure`, {
    reasons: 'She has asked for it in writing.',
    despite: ['other-file', 'danger'],
    personRef,
  });
  await until(async () => {
    await intake.app.get(ErasureService).eraseDue(new Portions());
    return (await intake.count('erasure', file, `cause = 'request' AND key_destroyed_at IS NOT NULL`)) === 1;
  });
}

test('nor by erasing the file on which she said it; a file that is registered afterwards finds nothing of that one', async () => {
  const token = newToken();
  const first = await identify(intake.acts, await intake.given(), token);
  await intake.act('olga.officer', first, 'withdrawal', { by: 'person', reasons: 'She stays, she said.' });
  const [willing, forced] = [await intake.given(), await intake.given({ ownWish: false })];
  for (const file of [willing, forced]) await identify(intake.acts, file, token);
  await erase(first);
  expect([await against(willing), await against(forced)]).toEqual([['SG-23'], ['T-09']]);
  await expect(approve(intake.acts, willing)).rejects.toThrow(/not cleared: .*SG-23/);
  expect(await against(await identify(intake.acts, await intake.given(), token))).toEqual([]);

  for (const file of [willing, forced]) await erase(file);
  expect(await intake.count('person_token', first)).toBe(0);
});

test('nor by erasing her alone from the file of her family, whose no is not that of her husband; a new consent answers it', async () => {
  const [his, hers, family] = [newToken(), newToken(), await intake.given()];
  await addPerson(intake.acts, family, his);
  const she = await addPerson(intake.acts, family, hers);
  await recordsWord(family, 'adverse', dayFromNow(-1), [she]);
  const [own, husband] = [await identify(intake.acts, await intake.given(), hers), await identify(intake.acts, await intake.given(), his)];
  await erase(family, she);
  expect([await against(own), await against(husband), await agrees(own)]).toEqual([['SG-23'], [], []]);
  // What ties her to her own file is no name.
  expect((await intake.outside.query('SELECT are_all_identified($1) AS named', [family.returnId])).rows).toEqual([{ named: false }]);
});

test('nor, after that erasure, by taking her off the other file and entering her again', async () => {
  const token = newToken();
  const first = await identify(intake.acts, await intake.given(), token);
  await intake.act('olga.officer', first, 'withdrawal', { by: 'person', reasons: 'She stays, she said.' });
  const file = await identify(intake.acts, await intake.given(), newToken());
  const before = await addPerson(intake.acts, file, token);
  await erase(first);
  await intake.acts.query('UPDATE person SET left_at = now() WHERE person_ref = $1', [before]);
  await addPerson(intake.acts, file);
  expect(await against(file)).toEqual([]);
  await addPerson(intake.acts, file, token);
  expect(await against(file)).toEqual(['SG-23']);
});

test('a consent that names nobody answers the no of the person who returns, not that of somebody who travels along', async () => {
  const saysNo = async (place: 0 | 1): Promise<[CaseFile, string]> => {
    const file = await intake.given();
    const personRef = [await addPerson(intake.acts, file), await addPerson(intake.acts, file)][place] ?? '';
    await recordsWord(file, 'adverse', dayFromNow(-1), [personRef]);
    return [file, personRef];
  };
  const [[his], [hers, she]] = [await saysNo(0), await saysNo(1)];
  expect([await agrees(his), await agrees(hers), await agrees(hers, she)]).toEqual([[], ['SG-23'], []]);
  const ofBoth = await intake.given();
  const [, wife] = [await addPerson(intake.acts, ofBoth), await addPerson(intake.acts, ofBoth)];
  await recordsWord(ofBoth, 'adverse', dayFromNow(-1), []);
  expect([await agrees(ofBoth), await agrees(ofBoth, wife)]).toEqual([['SG-23'], []]);
});

test.each(['as a consent', 'as a paper', 'as a fact'])(
  'who refused an enforced return, %s, does not leave as a companion of her own wish unasked',
  async (how) => {
    const token = newToken();
    const own = await intake.given({ ownWish: false, evidence: [] });
    const personRef = await addPerson(intake.acts, own, token);
    const family = await intake.given();
    await addPerson(intake.acts, family);
    await addPerson(intake.acts, family, token);
    await review('sara.senior', family, (await view(family)).relatedFiles);
    await approve(intake.acts, family);
    const at = `/api/returns/${own.caseRef}`;
    if (how === 'as a paper') await recordsWord(own, 'adverse', dayFromNow(0), []);
    else if (how === 'as a fact') await intake.send('patch', 'olga.officer', at, { facts: { consentStatus: 'refused' } }, { revision: 1 });
    else await intake.post('olga.officer', `${at}/consents`, { personRef, code: 'CN-01', given: false, ...SIGNED });
    expect(await against(family)).toEqual(['SG-23']);
    expect(await suspendedFor(family)).toEqual(['SG-23']);
    // She took nothing back, so no cooling-off begins on her own file.
    expect(await against(own)).toEqual([]);
  },
);

test('a refusal with which a file is registered holds on her later files, and suspends the approval of an earlier one', async () => {
  const persons = [{ identity: somebody() }];
  const [approved, named] = [await intake.given(), await register({ persons })];
  await intake.outside.query('UPDATE person_token SET return_id = $1, person_ref = $2 WHERE return_id = $3', [
    approved.returnId,
    await addPerson(intake.acts, approved),
    named.returnId,
  ]);
  await approve(intake.acts, approved);
  await register({ facts: { returnBasis: 'forced', consentStatus: 'refused' }, persons });
  expect(await suspendedFor(approved)).toEqual(['SG-23']);
  expect(await against(await register({ facts: { returnBasis: 'voluntary' }, persons }))).toEqual(['SG-23']);
});

test('a finding against one child is not answered by a paper about another, nor by one that was taken back', async () => {
  const [one, other] = [newToken(), newToken()];
  const file = await intake.given();
  const [found, sister] = [await addPerson(intake.acts, file, one), await addPerson(intake.acts, file, other)];
  const determined = async (outcome: string, about: string, days: number): Promise<string> => {
    const { rows } = await intake.outside.query<{ evidence_id: string }>(
      `INSERT INTO evidence (return_id, evidence_id, revision, kind, outcome, basis, issuer_role, valid_from, persons, act_id)
       VALUES ($1, gen_random_uuid(), 1, 'EV-18', $2, 'shown', 'panel', current_date - $3::int, ARRAY[$4::uuid], $5) RETURNING evidence_id`,
      [file.returnId, outcome, days, about, await act(intake.acts, file.returnId, 'add-evidence')],
    );
    return rows[0]!.evidence_id;
  };
  await determined('adverse', found, 3);
  await determined('favourable', sister, 1);
  await intake.act('olga.officer', file, 'withdrawal', { by: 'authority', reasons: 'The plan is given up and made anew.' });
  const next = await identify(intake.acts, await intake.given(), one);
  await addPerson(intake.acts, next, other);
  expect((await view(next)).relatedFiles).toMatchObject([{ outcome: 'suspended', named: false }]);
  await expect(approve(intake.acts, next)).rejects.toThrow(/not cleared: G-08/);

  const own = await determined('favourable', found, 0);
  expect((await view(next)).relatedFiles).toMatchObject([{ outcome: null }]);
  await intake.outside.query('INSERT INTO evidence_retraction (return_id, evidence_id, revision, act_id) VALUES ($1, $2, 1, $3)', [
    file.returnId,
    own,
    await act(intake.acts, file.returnId, 'retract-evidence'),
  ]);
  expect((await view(next)).relatedFiles).toMatchObject([{ outcome: 'suspended' }]);
});

test.each([
  ['halts the other file of an own wish', true, 1],
  ['halts no other file of an enforced return, which rests on no consent', false, 0],
])('a consent that was refused on paper %s', async (_, ownWish, stops) => {
  const token = newToken();
  const partyId = await partyOf('family');
  const parent = await identify(intake.acts, await intake.given({ ownWish, partyId }), newToken());
  const child = await identify(intake.acts, await intake.given({ ownWish, partyId }), token);
  await intake.outside.query(
    `INSERT INTO evidence (return_id, evidence_id, revision, kind, outcome, basis, issuer_role, valid_from, act_id)
     VALUES ($1, gen_random_uuid(), 1, 'EV-12', 'adverse', 'stated', 'person', current_date, $2)`,
    [parent.returnId, await act(intake.acts, parent.returnId, 'add-evidence')],
  );
  await identify(intake.acts, parent, token);
  expect(await intake.count('stop', child, `cause = 'same-person'`)).toBe(stops);
});

test('a stop on the later file halts the earlier one as well, which that there is a later one does not', async () => {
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

test('more files than are shown are reviewed in rounds; whoever did one does not approve', async () => {
  const others = [];
  while (others.length < 101) others.push((await intake.given()).returnId);
  const file = await intake.given();
  await intake.outside.query('INSERT INTO earlier_file (return_id, earlier_id, found_at) SELECT $1, unnest($2::uuid[]), now()', [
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
