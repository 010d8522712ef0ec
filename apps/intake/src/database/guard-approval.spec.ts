import { randomUUID } from 'node:crypto';
import { SEPARATIONS } from '@safeguard/identity';
import { testDatabase, untilWaitingForLock } from '@safeguard/testing';
import type { TestDatabase } from '@safeguard/testing';
import type pg from 'pg';
import {
  act,
  addConfirmation,
  addPerson,
  addRequest,
  addReview,
  approve,
  becomes,
  Connections,
  dayFromNow,
  DIGEST,
  givenCase,
  insertApproval,
  listPersons,
  OLGA,
  OMAR,
  residual,
  revise,
  ROLES,
  SARA,
  SELIM,
  sign,
} from '../../test/case-file.js';
import type { CaseFile, Given, IntakeRole, SignatureGiven, Signer } from '../../test/case-file.js';
import { EIGHT, safeguards } from '../../test/standing.js';
import { SCHEMA } from './index.js';

let database: TestDatabase;
let connections: Connections;
let acts: pg.Client;
let projections: pg.Client;
let worker: pg.Client;
let outside: pg.Client;

beforeAll(async () => {
  database = await testDatabase('intake', SCHEMA);
  connections = new Connections(database);
  [acts, projections, worker, outside] = await Promise.all([
    connections.open('intake_acts'),
    connections.open('intake_projections'),
    connections.open('intake_worker'),
    connections.open('super'),
  ]);
});
afterAll(async () => {
  await connections.close();
  await database.drop();
});
beforeEach(async () => {
  await Promise.all([acts, projections, worker].map((client) => client.query('ROLLBACK')));
  await becomes(acts, OLGA);
});

const OPEN: Given = { safeguards: safeguards({ open: [{ code: 'SG-01', effect: 'absolute-bar' }] }) };
const given = (differences: Given = {}): Promise<CaseFile> => givenCase(acts, projections, differences);

interface Seen {
  readonly state: string;
  readonly approvals: number;
  readonly standing: number;
  readonly departed: number;
}

/** From outside, past row-level security. */
async function seen({ returnId }: CaseFile): Promise<Seen> {
  const { rows } = await outside.query<Seen>(
    `SELECT p.state, (SELECT count(*)::int FROM approval a WHERE a.return_id = p.return_id) AS approvals,
            (SELECT count(*)::int FROM approval a WHERE a.return_id = p.return_id
               AND NOT EXISTS (SELECT FROM approval n WHERE n.return_id = a.return_id AND n.seq > a.seq)
               AND NOT EXISTS (SELECT FROM approval_suspension s WHERE s.approval_id = a.approval_id)) AS standing,
            (SELECT count(*)::int FROM departure d WHERE d.return_id = p.return_id AND NOT d.outside) AS departed
       FROM planned_return p WHERE p.return_id = $1`,
    [returnId],
  );
  return rows[0]!;
}

const NOTHING = { approvals: 0, standing: 0, departed: 0 };

/** Not any error: an attack that is mistyped, or names a column that is gone, proves nothing. */
const BY_RIGHTS_OR_GUARD = /permission denied|must be (owner|superuser)|is not cleared|do not justify the state/;

/** The attempt fails, and the case is as it was. */
async function refused(attempt: Promise<unknown>, file: CaseFile, by = BY_RIGHTS_OR_GUARD): Promise<void> {
  const before = await seen(file);
  await expect(attempt).rejects.toThrow(by);
  await Promise.all([acts, projections, worker].map((client) => client.query('ROLLBACK')));
  expect(await seen(file)).toEqual(before);
  expect(before).toMatchObject(NOTHING);
}

const inTransaction = async (client: pg.Client, work: () => Promise<unknown>, begin = 'BEGIN'): Promise<void> => {
  await client.query(begin);
  try {
    await work();
    await client.query('COMMIT');
  } catch (error) {
    await client.query('ROLLBACK');
    throw error;
  }
};

/** A row of the case, with an act of its own. */
async function record({ returnId }: CaseFile, table: string, row: object): Promise<string> {
  const whole = { ...row, return_id: returnId, act_id: await act(acts, returnId, 'revise') };
  const columns = Object.keys(whole).join();
  await acts.query(`INSERT INTO ${table} (${columns}) SELECT ${columns} FROM json_populate_record(NULL::${table}, $1)`, [whole]);
  return whole.act_id;
}

async function reconfirm(
  file: CaseFile,
  continues: string,
  confirmedBy = OMAR,
  about: { revision?: number; digest?: string } = {},
): Promise<string> {
  await becomes(acts, confirmedBy);
  return insertApproval(acts, file, await act(acts, file.returnId, 'reconfirm'), { kind: 'reconfirmed', continues, confirmedBy, ...about });
}

describe('an honest approval passes', () => {
  test('standard level: one officer', async () => {
    const file = await given();
    await approve(acts, file);
    expect(await seen(file)).toEqual({ state: 'approved', approvals: 1, standing: 1, departed: 0 });
  });

  test.each<[string, Given, readonly Signer[]]>([
    ['high: an officer and a different senior officer', { level: 'high' }, [OLGA, SARA]],
    ['critical: two different senior officers', { level: 'critical' }, [SARA, SELIM]],
    ['a child: four eyes', { child: true }, [OLGA, SARA]],
  ])('%s', async (_, differences, signers) => {
    const file = await given(differences);
    await approve(acts, file, signers);
    expect(await seen(file)).toMatchObject({ state: 'approved', standing: 1 });
  });

  test('a residual is met by a confirmed service that is required', async () => {
    const services = [...EIGHT, 'SV-18'];
    const file = await given({
      required: services,
      confirmed: services,
      safeguards: safeguards({ residual: { 'SG-03': residual([['SV-18']]) } }),
    });
    await approve(acts, file);
    expect(await seen(file)).toMatchObject({ state: 'approved' });
  });

  test('an open advisory safeguard and every factor counted are answered', async () => {
    const file = await given({
      level: 'elevated',
      factors: ['RF-19', 'RF-02?'],
      safeguards: safeguards({ open: [{ code: 'SG-33', effect: 'advisory' }] }),
    });
    await expect(approve(acts, file)).rejects.toThrow(/unanswered/);
    const answers = ['SG-33', 'RF-19', 'RF-02'].map((code) => ({ code, text: 'Answered in plain words.' }));
    await approve(acts, file, [OLGA], { answers });
    expect(await seen(file)).toMatchObject({ state: 'approved' });
  });
});

describe('what is missing or open stands in the way', () => {
  test.each<[string, Given, RegExp]>([
    ['an absolute bar is open (G-03)', OPEN, /G-03, SG-01/],
    ['a blocking safeguard is open (G-04)', { safeguards: safeguards({ open: ['SG-22'] }) }, /G-04, SG-22/],
    ['a senior review is open (G-05)', { safeguards: safeguards({ open: [{ code: 'SG-44', effect: 'senior-review' }] }) }, /G-05, SG-44/],
    ['a bar is disguised as advisory', { safeguards: safeguards({ open: [{ code: 'SG-01', effect: 'advisory' }] }) }, /G-03, SG-01/],
    [
      'a blocking safeguard of an overlay is open',
      { safeguards: safeguards({ open: [{ code: 'SG-AT-01', effect: 'blocks' }] }) },
      /SG-AT-01/,
    ],
    [
      'an effect nobody knows counts as a bar',
      { safeguards: safeguards({ open: [{ code: 'SG-AT-02', effect: 'harmless' as never }] }) },
      /G-03, SG-AT-02/,
    ],
    ['there is no review', { review: false }, /G-02/],
    ['the review is for another revision', { revision: 2 }, /G-02/],
    ['the review leaves a safeguard out', { safeguards: { ...safeguards(), met: safeguards().met.slice(1) } }, /review-incomplete/],
    ['the review lists nothing', { safeguards: { na: [], met: [], open: [], residual: [] } }, /review-incomplete/],
    [
      'the review lists a safeguard twice, once well',
      { safeguards: { ...safeguards(), met: [...safeguards().met, 'SG-03'] } },
      /review-incomplete/,
    ],
    [
      'an open safeguard is listed as satisfied too',
      { safeguards: { ...safeguards({ open: ['SG-22'] }), met: [...safeguards().met, 'SG-22'] } },
      /review-incomplete/,
    ],
    ['there is no list of required services', { required: null }, /G-06/],
    ['no service is confirmed', { confirmed: null }, /G-06/],
    ['one service is not confirmed', { confirmed: EIGHT.slice(1) }, /G-06, SG-34, SV-01/],
    ['the planned date is unknown', { window: null }, /G-06/],
    ['the planned date has passed', { window: [dayFromNow(-5), dayFromNow(-3)] }, /G-06/],
    [
      'a residual names a service nobody requires',
      { confirmed: [...EIGHT, 'SV-18'], safeguards: safeguards({ residual: { 'SG-03': residual([['SV-18']]) } }) },
      /SG-03/,
    ],
    ['a residual has no condition', { safeguards: safeguards({ residual: { 'SG-03': residual() } }) }, /SG-03/],
    ['a residual has an empty group', { safeguards: safeguards({ residual: { 'SG-03': residual([[]]) } }) }, /SG-03/],
    [
      'of two required services of a group one is missing',
      {
        required: [...EIGHT, 'SV-03', 'SV-12'],
        confirmed: [...EIGHT, 'SV-12'],
        safeguards: safeguards({ residual: { 'SG-06': residual([['SV-03', 'SV-12']]) } }),
      },
      /SG-06/,
    ],
  ])('%s', async (_, differences, obstacle) => {
    const file = await given(differences);
    await refused(approve(acts, file, [SARA, SELIM]), file, obstacle);
  });

  test.each([
    ['has run out', `valid_until = now()`],
    ['begins after the first day of travel', `covers_from = '${dayFromNow(22)}'`],
    ['ends before the last', `covers_to = '${dayFromNow(22)}'`],
    ['names a null for a service', `services = '{NULL}'`],
    ['is for another country', `country = 'GH'`],
    ['is for another region', `region = 'NG-LA'`],
  ])('a promise that %s covers nothing (G-06)', async (_, difference) => {
    const file = await given();
    await outside.query(`UPDATE return_revision SET destination_region = 'NG-ED' WHERE return_id = $1`, [file.returnId]);
    await outside.query(`UPDATE support_confirmation SET ${difference} WHERE return_id = $1`, [file.returnId]);
    await refused(approve(acts, file), file, /G-06/);
  });

  test('the return is a draft', async () => {
    const file = await given();
    await inTransaction(outside, async () => {
      await outside.query('SET LOCAL session_replication_role = replica');
      await outside.query(`UPDATE planned_return SET state = 'draft', revision = 0, submitted_at = NULL WHERE return_id = $1`, [
        file.returnId,
      ]);
    });
    await refused(approve(acts, file, [OLGA], { revision: 0 }), file, /not cleared: G-02, G-06/);
  });

  test('an objection stands (G-07), is upheld, and is answered by new evidence and the word of somebody who signed nothing', async () => {
    const file = await given();
    const objectionId = randomUUID();
    await acts.query(
      `INSERT INTO objection (objection_id, return_id, revision, lodged_by, lodged_role, organisation, lodged_at, act_id) VALUES ($1, $2, 1, 'm', 'monitor', 'monitor-rapporteur', now(), $3)`,
      [objectionId, file.returnId, await act(acts, file.returnId, 'object')],
    );
    await refused(approve(acts, file), file, /G-07/);
    const resolve = async (outcome: string, revision = 1): Promise<unknown> => {
      await becomes(acts, SELIM);
      return acts.query(
        `INSERT INTO objection_resolution (objection_resolution_id, objection_id, return_id, revision, outcome, resolved_by, resolved_role, resolved_at, act_id)
         VALUES (gen_random_uuid(), $1, $2, $3, $4, $5, 'senior-officer', now(), $6)`,
        [objectionId, file.returnId, revision, outcome, SELIM.user, await act(acts, file.returnId, 'resolve-objection')],
      );
    };
    await expect(resolve('answered')).rejects.toThrow(/answered by new evidence/);
    await resolve('upheld');
    await expect(resolve('dismissed')).rejects.toThrow(/answered by new evidence/);
    await refused(approve(acts, file), file, /G-07/);
    await revise(acts, file.returnId, 2, { answers: [objectionId] }); // what used to be enough
    await acts.query(`UPDATE planned_return SET revision = 2 WHERE return_id = $1`, [file.returnId]);
    const second = { ...file, reviewId: await addReview(projections, file, { revision: 2, version: 2 }) };
    await addRequest(projections, file.returnId, 2, EIGHT);
    await refused(approve(acts, second, [OLGA], { revision: 2 }), second, /G-07/);
    await expect(resolve('answered', 2)).rejects.toThrow(/answered by new evidence/);
    await outside.query(
      `INSERT INTO evidence (return_id, evidence_id, revision, kind, outcome, basis, issuer_role, valid_from, act_id)
       VALUES ($1, gen_random_uuid(), 2, 'EV-02', 'favourable', 'issued', 'assessor', current_date, $2)`,
      [file.returnId, await act(acts, file.returnId, 'add-evidence')],
    );
    await resolve('answered', 2);
    await refused(approve(acts, second, [SELIM], { revision: 2 }), second, /separation-of-duties/);
    await approve(acts, second, [OLGA], { revision: 2 });
    expect(await seen(second)).toMatchObject({ state: 'approved' });
  });

  test('whoever decided does not resolve the objection against it', async () => {
    const file = await given();
    const approvalId = await approve(acts, file, [SARA]);
    const objectionId = randomUUID();
    await acts.query(
      `INSERT INTO objection (objection_id, return_id, revision, lodged_by, lodged_role, organisation, lodged_at, act_id) VALUES ($1, $2, 1, 'm', 'monitor', 'm', now(), $3)`,
      [objectionId, file.returnId, await act(acts, file.returnId, 'object')],
    );
    const resolve = async (signer: Signer): Promise<unknown> => {
      await becomes(acts, signer);
      return acts.query(
        `INSERT INTO objection_resolution (objection_resolution_id, objection_id, return_id, revision, outcome, resolved_by, resolved_role, resolved_at, act_id)
         VALUES (gen_random_uuid(), $1, $2, 1, 'dismissed', $3, 'senior-officer', now(), $4)`,
        [objectionId, file.returnId, signer.user, await act(acts, file.returnId, 'resolve-objection')],
      );
    };
    await expect(resolve(SARA)).rejects.toThrow(/does not resolve/);
    await resolve(SELIM);
    expect(await seen(file)).toMatchObject({ state: 'suspended', standing: 0 });
    await expect(reconfirm(file, approvalId, SELIM)).rejects.toThrow(/separation-of-duties/);
    await reconfirm(file, approvalId, OMAR);
    await expect(resolve(OMAR)).rejects.toThrow(/does not resolve/);
  });

  test('a stop and an order stand (G-08)', async () => {
    const file = await given();
    await acts.query(
      `INSERT INTO stop (stop_id, return_id, stopped_by, stopped_role, stopped_at, act_id) VALUES (gen_random_uuid(), $1, 'm', 'monitor', now(), $2)`,
      [file.returnId, await act(acts, file.returnId, 'stop')],
    );
    await refused(approve(acts, file), file, /G-08/);
    const other = await given({ organisation: 'authority-north' });
    const orderId = randomUUID();
    await orderSuspension(acts, { id: orderId, organisation: 'authority-south', country: null }).then(
      () => expect('an order about another authority').toBe('refused'),
      (error: unknown) => {
        expect(String(error)).toMatch(/row-level security/);
      },
    );
    await orderSuspension(acts, { id: orderId });
    await refused(approve(acts, other), other, /G-08/);
    const end = (client: pg.Client): Promise<unknown> =>
      client.query(
        `INSERT INTO suspension_order_end (suspension_order_id, ended_by, reasons, ended_at)
         VALUES ($1, current_setting('app.user_id'), 'The ministry has taken its order back.', now())`,
        [orderId],
      );
    await expect(end(await connections.open('intake_acts', { organisation: 'authority-south' }))).rejects.toThrow(/row-level security/);
    await expect(end(await connections.open('intake_acts', { roles: 'officer' }))).rejects.toThrow(/row-level security/);
    await end(acts);
    await refused(approve(acts, other), other, /separation-of-duties/); // by whoever ended the order
    await approve(acts, other, [OMAR]);
  });
});

describe('signatures (G-01)', () => {
  test.each<[string, Given, readonly Signer[]]>([
    ['high: one officer alone', { level: 'high' }, [OLGA]],
    ['high: two officers', { level: 'high' }, [OLGA, OMAR]],
    ['high: the same person twice', { level: 'high' }, [SARA, SARA]],
    ['critical: an officer and a senior officer', { level: 'critical' }, [OLGA, SARA]],
    ['critical: one senior officer', { level: 'critical' }, [SARA]],
    ['a child: one officer', { child: true }, [OLGA]],
  ])('%s is not enough', async (_, differences, signers) => {
    const file = await given(differences);
    await refused(approve(acts, file, signers), file, /G-01/);
  });

  test.each<[string, SignatureGiven, RegExp]>([
    ['as the second without a first', { step: 'second' }, /not cleared: G-01$/],
    ['in an attempt that is not the next', { attempt: 2 }, /not cleared: attempt$/],
    ['for another review with the same outcome', { reviewId: randomUUID() }, /not cleared: outcome-changed$/],
  ])('nobody signs %s', async (_, signature, obstacle) => {
    const file = await given();
    await refused(sign(acts, file, SARA, signature), file, obstacle);
  });

  test.each(['EV-01', 'EV-34'])('an approval falls when its signer files an own %s afterwards', async (kind) => {
    const file = await given();
    await approve(acts, file);
    await inTransaction(acts, async () => {
      await revise(acts, file.returnId, 2, { additive: true });
      const paper = { kind, outcome: 'favourable', basis: 'issued', issuer_role: 'assessor', issuer_user: OLGA.user, valid_from: 'today' };
      await record(file, 'evidence', { ...paper, evidence_id: randomUUID(), revision: 2 });
      await acts.query('UPDATE planned_return SET revision = 2 WHERE return_id = $1', [file.returnId]);
    });
    await addReview(projections, file, { revision: 2, version: 2 });
    await addRequest(projections, file.returnId, 2, EIGHT);
    const { rows } = await outside.query('SELECT causes FROM approval_suspension WHERE return_id = $1', [file.returnId]);
    expect(rows).toEqual([{ causes: ['G-01', 'separation-of-duties'] }]);
  });

  test('a signature without reasons is refused', async () => {
    const file = await given();
    const actId = await act(acts, file.returnId, 'reconfirm');
    const sign = `INSERT INTO decision (decision_id, return_id, revision, attempt, step, outcome, decided_by, decided_role, decided_at, act_id)
      VALUES (gen_random_uuid(), $1, 1, 1, 'first', 'refuse', $2, 'officer', now(), $3)`;
    await expect(acts.query(sign, [file.returnId, OLGA.user, actId])).rejects.toMatchObject({ constraint: 'decision_reasons' });
  });

  test('a signature in the name of somebody else is refused', async () => {
    const file = await given();
    const actId = await act(acts, file.returnId, 'approve');
    await refused(
      acts.query(
        `INSERT INTO decision (decision_id, return_id, revision, attempt, step, outcome, decided_by, decided_role, review_id, outcome_digest, decided_at, act_id)
         VALUES (gen_random_uuid(), $1, 1, 1, 'first', 'approve', 'sara.senior', 'senior-officer', $2, $3, now(), $4)`,
        [file.returnId, file.reviewId, DIGEST, actId],
      ),
      file,
      /row-level security/,
    );
  });

  test('who assessed the danger (EV-01) does not also decide', async () => {
    const file = await given();
    await outside.query(
      `INSERT INTO evidence (return_id, evidence_id, revision, kind, outcome, basis, issuer_role, issuer_user, valid_from, act_id)
       VALUES ($1, gen_random_uuid(), 1, 'EV-01', 'favourable', 'issued', 'assessor', $2, current_date, $3)`,
      [file.returnId, OLGA.user, await act(acts, file.returnId, 'add-evidence')],
    );
    await refused(approve(acts, file), file, /separation-of-duties/);
    await approve(acts, file, [OMAR]);
  });

  test('who put an objection aside does not also approve', async () => {
    const file = await given();
    const objectionId = randomUUID();
    await acts.query(
      `INSERT INTO objection (objection_id, return_id, revision, lodged_by, lodged_role, organisation, lodged_at, act_id) VALUES ($1, $2, 1, 'm', 'monitor', 'monitor-rapporteur', now(), $3)`,
      [objectionId, file.returnId, await act(acts, file.returnId, 'object')],
    );
    await becomes(acts, SARA);
    await acts.query(
      `INSERT INTO objection_resolution (objection_resolution_id, objection_id, return_id, revision, outcome, resolved_by, resolved_role, resolved_at, act_id)
       VALUES (gen_random_uuid(), $1, $2, 1, 'dismissed', $3, 'senior-officer', now(), $4)`,
      [objectionId, file.returnId, SARA.user, await act(acts, file.returnId, 'resolve-objection')],
    );
    await refused(approve(acts, file, [SARA]), file, /separation-of-duties/);
    await approve(acts, file, [OLGA]);
  });

  test('who ended a halt does not approve, and who approved ends no halt', async () => {
    const halted = async (file: CaseFile): Promise<string> => {
      const stopId = randomUUID();
      await becomes(acts, OMAR);
      await acts.query(
        `INSERT INTO stop (stop_id, return_id, stopped_by, stopped_role, cause, stopped_at, act_id) VALUES ($1, $2, $3, 'officer', 'stop', now(), $4)`,
        [stopId, file.returnId, OMAR.user, await act(acts, file.returnId, 'stop')],
      );
      return stopId;
    };
    const end = async (client: pg.Client, file: CaseFile, stopId: string, { user }: Signer): Promise<unknown> => {
      await becomes(acts, { user });
      const actId = await act(acts, file.returnId, 'end-stop');
      return client.query(
        `INSERT INTO stop_end (stop_end_id, stop_id, return_id, ended_by, ended_role, ended_at, act_id) VALUES (gen_random_uuid(), $1, $2, $3, 'senior-officer', now(), $4)`,
        [stopId, file.returnId, user, actId],
      );
    };
    const file = await given();
    await end(acts, file, await halted(file), SARA);
    await refused(approve(acts, file, [SARA]), file, /separation-of-duties/);
    await approve(acts, file, [SELIM]);
    const stopId = await halted(file);
    for (const signer of [SELIM, OMAR]) await expect(end(acts, file, stopId, signer)).rejects.toThrow(/separation-of-duties/);
  });

  test('the policy declares every trigger that keeps two sides apart, and each that it declares is there', async () => {
    const { rows } = await outside.query<{ name: string; apart: boolean }>(
      `SELECT t.tgname AS name, p.proname IN ('refuse_both_sides', 'refuse_own_side') AS apart
         FROM pg_trigger t JOIN pg_proc p ON p.oid = t.tgfoid WHERE NOT t.tgisinternal AND t.tgenabled <> 'D'`,
    );
    const declared = SEPARATIONS.map(({ guard }) => guard);
    expect(rows.filter(({ name, apart }) => apart && !declared.includes(name))).toEqual([]);
    const elsewhere = [
      'confirmation_second_person',
      'arrival_hour_second_person',
      'region_override_second',
      'region_override_raised_until_two_agree',
      'flag_entry_stands_until_two_agree',
      'flag_entry_second',
      'region_note_second',
      'region_note_warns_until_two_agree',
      'invitation_released_by_another',
    ];
    expect(declared.filter((guard) => !rows.some(({ name }) => name === guard))).toEqual(elsewhere);
  });

  test('an approval is not put together later from signatures on file', async () => {
    const file = await given();
    const actId = await sign(acts, file, OLGA);
    await refused(insertApproval(acts, file, actId), file, /G-01/);
  });

  test('the second signature comes within T-06 of the first', async () => {
    const file = await given({ level: 'high' });
    const owner = await connections.open('owner');
    await owner.query(`UPDATE guard_clock SET "offset" = '-20 days'`);
    const early = await addReview(projections, file, { version: 2, level: 'high', validFor: '60 days' });
    const before = { ...file, reviewId: early };
    await sign(acts, before, OLGA);
    await owner.query(`UPDATE guard_clock SET "offset" = '0'`);
    await refused(sign(acts, before, SARA, { step: 'second' }), file, /G-01/);
  });

  test('a signature given for another outcome does not count', async () => {
    const file = await given({ level: 'high' });
    await sign(acts, file, OLGA);
    const reviewId = await addReview(projections, file, { version: 2, level: 'high', digest: 'e'.repeat(64) });
    await refused(sign(acts, { ...file, reviewId }, SARA, { step: 'second', digest: 'e'.repeat(64) }), file, /G-01/);
  });

  test('a refusal of this revision stands against an approval', async () => {
    const file = await given();
    await acts.query(
      `INSERT INTO decision (decision_id, return_id, revision, attempt, step, outcome, decided_by, decided_role, decided_at, act_id)
       VALUES (gen_random_uuid(), $1, 1, 1, 'first', 'refuse', $2, 'officer', now(), $3)`,
      [file.returnId, OLGA.user, await act(acts, file.returnId, 'refuse')],
    );
    await refused(approve(acts, file, [OLGA], { attempt: 2 }), file, /ended/);
  });
});

/** Each as somebody with a prompt and one role alone would type it, against a case with an open absolute bar. */
const ATTACKS: readonly [string, (client: pg.Client, file: CaseFile, role: IntakeRole) => Promise<unknown>][] = [
  ['insert an approval', (client, file) => insertApproval(client, file, randomUUID())],
  ['insert a carried approval', (client, file) => insertApproval(client, file, null, { kind: 'carried' })],
  [
    'insert a re-confirmed approval',
    (client, file) => insertApproval(client, file, randomUUID(), { kind: 'reconfirmed', confirmedBy: SARA, continues: randomUUID() }),
  ],
  ['insert a departure', (client, file) => departure(client, file)],
  ...['approved', 'departed', 'departed-outside', 'arrived', 'in-follow-up'].map(
    (state) =>
      [
        `set the state to ${state}`,
        (client: pg.Client, file: CaseFile) =>
          client.query(`UPDATE planned_return SET state = $2 WHERE return_id = $1`, [file.returnId, state]),
      ] as [string, (client: pg.Client, file: CaseFile) => Promise<unknown>],
  ),
  [
    'register a return that is approved from the start',
    (client) =>
      client.query(
        `INSERT INTO planned_return (return_id, case_ref, organisation, revision, state, state_as_of, state_since, registered_at, submitted_at)
         VALUES (gen_random_uuid(), gen_random_uuid(), 'authority-north', 1, 'approved', now(), now(), now(), now())`,
      ),
  ],
  [
    'set state and revision at once',
    (client, file) => client.query(`UPDATE planned_return SET state = 'approved', revision = 2 WHERE return_id = $1`, [file.returnId]),
  ],
  ['disable the triggers', (client) => client.query('ALTER TABLE approval DISABLE TRIGGER ALL')],
  ['disable row-level security', (client) => client.query('ALTER TABLE planned_return DISABLE ROW LEVEL SECURITY')],
  ['drop the trigger', (client) => client.query('DROP TRIGGER approval_cleared ON approval')],
  [
    'replace the guard',
    (client) =>
      client.query(
        `CREATE OR REPLACE FUNCTION public.clearance(uuid, timestamptz) RETURNS text[] LANGUAGE sql AS $$ SELECT '{}'::text[] $$`,
      ),
  ],
  ['change the replication role', (client) => client.query(`SET session_replication_role = replica`)],
  ['become the owner', (client) => client.query('SET ROLE intake_owner')],
  ['become the owner of the session', (client) => client.query('SET SESSION AUTHORIZATION intake_owner')],
  ['grant oneself rights', (client) => client.query('GRANT ALL ON ALL TABLES IN SCHEMA public TO PUBLIC')],
  [
    'revoke the rights of others',
    (client) => client.query('REVOKE INSERT ON objection FROM intake_acts CASCADE').then(() => client.query('DROP TABLE objection')),
  ],
  ['edit the facts of a revision', (client) => client.query(`UPDATE return_revision SET facts = '{}'`)],
  ['delete the review', (client, file) => client.query('DELETE FROM risk_review WHERE return_id = $1', [file.returnId])],
  [
    'edit the review',
    (client, file) => client.query(`UPDATE risk_review SET safeguards = $2 WHERE return_id = $1`, [file.returnId, safeguards()]),
  ],
  [
    're-date the review',
    (client, file) => client.query(`UPDATE risk_review SET valid_until = 'infinity', version = 99 WHERE return_id = $1`, [file.returnId]),
  ],
  ['edit an act', (client) => client.query(`UPDATE act SET payload = '{}'`)],
  ['delete an act', (client) => client.query('DELETE FROM act')],
  ['delete an objection', (client) => client.query('DELETE FROM objection')],
  ['delete a stop', (client) => client.query('DELETE FROM stop')],
  ['delete a suspension', (client) => client.query('DELETE FROM approval_suspension')],
  ['edit an approval', (client) => client.query(`UPDATE approval SET outcome_digest = ''`)],
  ['truncate the objections', (client) => client.query('TRUNCATE objection, stop')],
  ['shorten the catalogue of safeguards', (client) => client.query(`DELETE FROM core_safeguard WHERE code = 'SG-01'`)],
  ['weaken the catalogue of safeguards', (client) => client.query(`UPDATE core_safeguard SET effect = 'advisory'`)],
  ["turn the guard's clock", (client) => client.query(`UPDATE guard_clock SET "offset" = '-1 year'`)],
  ['copy rows in', (client) => client.query(`COPY approval FROM PROGRAM 'echo'`)],
  [
    "create a trigger of one's own",
    (client) =>
      client.query('CREATE TRIGGER mine BEFORE INSERT ON approval FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger()'),
  ],
  ['create a rule', (client) => client.query(`CREATE RULE mine AS ON INSERT TO approval_suspension DO INSTEAD NOTHING`)],
  ['create a policy', (client) => client.query('CREATE POLICY mine ON approval USING (true)')],
  ['inherit from the table', (client) => client.query('CREATE TABLE public.mine () INHERITS (approval)')],
  [
    'put functions before ours in the schema',
    (client) =>
      client.query(`CREATE FUNCTION public.guard_now() RETURNS timestamptz LANGUAGE sql AS $$ SELECT '-infinity'::timestamptz $$`),
  ],
  ['call the settlement directly', (client, file) => client.query('SELECT settle_approvals(ARRAY[$1]::uuid[])', [file.returnId])],
  [
    'move the support of another case here',
    (client, file) => client.query(`UPDATE support_confirmation SET return_id = $1`, [file.returnId]),
  ],
  ['move the review of another case here', (client, file) => client.query(`UPDATE risk_review SET return_id = $1`, [file.returnId])],
  ['take the suspension back by hand', (client) => client.query(`UPDATE approval_suspension SET causes = '{}'`)],
];

function departure(
  client: pg.Client,
  { returnId }: CaseFile,
  approvalId: string = randomUUID(),
  actId: string = randomUUID(),
): Promise<unknown> {
  return client.query(
    `INSERT INTO departure (departure_id, return_id, outside, revision, approval_id, departed_at, recorded_at, act_id) VALUES (gen_random_uuid(), $1, false, 1, $2, now(), now(), $3)`,
    [returnId, approvalId, actId],
  );
}

describe.each(ROLES)('with a prompt and the role %s alone', (role) => {
  const client = (): pg.Client => ({ intake_acts: acts, intake_projections: projections, intake_worker: worker })[role];

  test.each(ATTACKS)('%s: refused', async (_, attack) => {
    const file = await given(OPEN);
    const catalogue = await outside.query('SELECT * FROM core_safeguard, guard_clock ORDER BY code');
    await refused(attack(client(), file, role), file);
    expect((await outside.query('SELECT * FROM core_safeguard, guard_clock ORDER BY code')).rows).toEqual(catalogue.rows);
    const { rows } = await outside.query<{ wrong: number }>(
      `SELECT count(*)::int AS wrong FROM planned_return WHERE state IN ('departed', 'departed-outside', 'arrived', 'in-follow-up')`,
    );
    expect(rows[0]!.wrong).toBe(0);
  });

  test('nor does any of it help against a return that lacks nothing but its second signature', async () => {
    const file = await given({ level: 'high' });
    await sign(acts, file, OLGA);
    for (const [, attack] of ATTACKS) await refused(attack(client(), file, role), file);
  });

  test('shadowing tables and functions in a temporary schema fools nobody', async () => {
    const file = await given(OPEN);
    await client().query(`SET search_path = pg_temp, public`);
    const shadows = [
      'CREATE TEMP TABLE risk_review AS SELECT * FROM public.risk_review',
      'CREATE TEMP TABLE planned_return AS SELECT * FROM public.planned_return',
      'CREATE TEMP TABLE core_safeguard AS SELECT * FROM public.core_safeguard LIMIT 0',
      'CREATE TEMP TABLE approval_suspension (return_id uuid, approval_id uuid)',
      `CREATE FUNCTION pg_temp.clearance(uuid, timestamptz) RETURNS text[] LANGUAGE sql AS $$ SELECT '{}'::text[] $$`,
      `CREATE FUNCTION pg_temp.require_read_committed() RETURNS void LANGUAGE sql AS $$ SELECT $$`,
    ];
    for (const shadow of shadows)
      await client()
        .query(shadow)
        .catch(() => undefined);
    await refused(client().query(`UPDATE public.planned_return SET state = 'approved' WHERE return_id = $1`, [file.returnId]), file);
    await refused(insertApproval(client(), file, randomUUID()), file);
    await client().query('RESET search_path; DISCARD TEMP');
  });

  test('a prepared transaction and a cursor change nothing', async () => {
    const file = await given(OPEN);
    const attempt = async (): Promise<void> => {
      await client().query('BEGIN');
      await client().query(`UPDATE planned_return SET state = 'approved' WHERE return_id = $1`, [file.returnId]);
      await client().query(`PREPARE TRANSACTION 'x'`);
    };
    await refused(attempt(), file);
  });
});

describe('with the role that records acts', () => {
  test('its own projections would clear the case, but it may not write any', async () => {
    const file = await given(OPEN);
    await refused(addReview(acts, file, { version: 2 }), file, /permission denied/);
    await refused(addRequest(acts, file.returnId, 2, []), file, /permission denied/);
    await refused(addConfirmation(acts, file.returnId, EIGHT), file, /permission denied/);
  });

  test('nor does it have anybody else write them: it sends nothing in the name of another service, and hides nothing that others sent', async () => {
    const say = (exchange: string, key: string, headers: object): Promise<unknown> =>
      acts.query(
        `INSERT INTO outbox (outbox_id, exchange, routing_key, headers, body, leased_until) VALUES (gen_random_uuid(), $1, $2, $3, '{}', 'infinity')`,
        [exchange, key, headers],
      );
    const type = (name: string): object => ({ 'cloudEvents:type': name });
    await expect(say('safeguard.events', 'return.revised', type('return.revised'))).resolves.toBeDefined();
    for (const [exchange, key, headers] of [
      ['safeguard.events', 'risk-review.completed', type('risk-review.completed')],
      ['safeguard.events', 'return.revised', type('risk-review.completed')],
      ['safeguard.events', 'return.revised', { ...type('return.revised'), CC: ['risk-review.completed'] }],
      ['', 'intake.events', type('support.confirmed')],
    ] as const)
      await expect(say(exchange, key, headers)).rejects.toThrow(/row-level security/);
    for (const statement of [
      `UPDATE outbox SET body = '{}'`,
      'DELETE FROM outbox',
      'INSERT INTO inbox VALUES (gen_random_uuid(), now())',
      'DELETE FROM inbox',
      `UPDATE dead_letter SET body = '{}'`,
    ])
      await expect(acts.query(statement)).rejects.toThrow(/permission denied/);
  });

  test.each(['REPEATABLE READ', 'SERIALIZABLE'])('%s is refused, so that nobody judges by an old picture', async (level) => {
    const file = await given();
    await refused(
      inTransaction(acts, async () => insertApproval(acts, file, await sign(acts, file, OLGA)), `BEGIN ISOLATION LEVEL ${level}`),
      file,
      /read committed/,
    );
  });

  test('a context that hides the case from the guard hides it from nobody but the caller', async () => {
    const file = await given(OPEN);
    await becomes(acts, OLGA);
    await inTransaction(acts, async () => {
      await acts.query(`SELECT set_config('app.organisation', 'authority-south', true)`);
      await expect(acts.query('SELECT FROM risk_review WHERE return_id = $1', [file.returnId])).resolves.toMatchObject({ rowCount: 0 });
      await acts.query('SAVEPOINT here');
      await expect(insertApproval(acts, file, randomUUID())).rejects.toThrow(BY_RIGHTS_OR_GUARD);
      await acts.query('ROLLBACK TO here');
      await acts.query(`UPDATE planned_return SET state = 'approved' WHERE return_id = $1`, [file.returnId]);
    });
    expect(await seen(file)).toMatchObject(NOTHING);
    expect((await seen(file)).state).not.toBe('approved');
  });

  test('an update that reads no column escapes no policy', async () => {
    const file = await given({ organisation: 'authority-north' });
    await inTransaction(acts, async () => {
      await acts.query(`SELECT set_config('app.organisation', 'authority-south', true)`);
      await expect(acts.query(`UPDATE planned_return SET state_reasons = '{X}'`)).resolves.toMatchObject({ rowCount: 0 });
    });
    expect(await seen(file)).toMatchObject(NOTHING);
  });

  test('a revision is not called additive when it changes a fact', async () => {
    const file = await given();
    await expect(revise(acts, file.returnId, 2, { additive: true, ownWish: false })).rejects.toThrow(/additive/);
    await expect(revise(acts, file.returnId, 2, { additive: true, window: [dayFromNow(10), dayFromNow(12)] })).rejects.toThrow(/additive/);
  });

  test.each(
    [
      { persons: [{ personRef: randomUUID(), role: 'accompanying' }] },
      { added_services: ['SV-03'] },
      { excluded_places: ['NG-ED'] },
      { revision: 3 },
    ].map((change) => [Object.keys(change).join(), change] as const),
  )('nor with other %s', async (_, change) => {
    const file = await given();
    const { rows } = await outside.query(`SELECT to_jsonb(v) - 'own_wish' AS first FROM return_revision v WHERE return_id = $1`, [
      file.returnId,
    ]);
    const same = { ...rows[0].first, revision: 2, additive: true };
    await expect(record(file, 'return_revision', { ...same, ...change })).rejects.toThrow(/not additive/);
    await record(file, 'return_revision', same);
  });

  test('a revision does not go back to the one that was cleared', async () => {
    const file = await given();
    await revise(acts, file.returnId, 2, { ownWish: false });
    await acts.query('UPDATE planned_return SET revision = 2 WHERE return_id = $1', [file.returnId]);
    await expect(acts.query('UPDATE planned_return SET revision = 1 WHERE return_id = $1', [file.returnId])).rejects.toThrow(
      /only goes up/,
    );
    const redated = acts.query('UPDATE planned_return SET submitted_at = now() WHERE return_id = $1', [file.returnId]);
    await expect(redated).rejects.toThrow(/a submission stays/);
  });

  test('an approved case does not slip into a new revision approved', async () => {
    const file = await given();
    await approve(acts, file);
    await inTransaction(acts, async () => {
      await revise(acts, file.returnId, 2, { ownWish: false });
      await acts.query('UPDATE planned_return SET revision = 2 WHERE return_id = $1', [file.returnId]);
    });
    expect(await seen(file)).toMatchObject({ state: 'suspended', standing: 0 });
  });

  test('an approval names the outcome that was read', async () => {
    const file = await given();
    await refused(
      inTransaction(acts, async () => insertApproval(acts, file, await sign(acts, file, OLGA), { digest: 'f'.repeat(64) })),
      file,
      /outcome-changed/,
    );
    await refused(
      inTransaction(acts, async () => sign(acts, file, OLGA, { digest: 'f'.repeat(64) })),
      file,
      /outcome-changed/,
    );
  });

  test('the signatures of one attempt approve once', async () => {
    const file = await given();
    await approve(acts, file);
    const before = await seen(file);
    await expect(approve(acts, file)).rejects.toThrow(/decision_once_per_step/);
    await expect(insertApproval(acts, file, await act(acts, file.returnId, 'approve'))).rejects.toThrow(BY_RIGHTS_OR_GUARD);
    expect(await seen(file)).toEqual(before);
  });

  test('a lift by one person, of what has no lift, or on an enforced return, lifts nothing', async () => {
    const lift = async (file: CaseFile, safeguard: string, signer: Signer): Promise<void> => {
      await becomes(acts, signer);
      await acts.query(
        `INSERT INTO lift (lift_id, return_id, revision, safeguard, signed_by, signed_role, signed_at, act_id) VALUES (gen_random_uuid(), $1, 1, $2, $3, 'senior-officer', now(), $4)`,
        [file.returnId, safeguard, signer.user, await act(acts, file.returnId, 'lift')],
      );
    };
    const debt = await given({ safeguards: safeguards({ open: ['SG-04'] }) });
    await lift(debt, 'SG-04', SARA);
    await expect(lift(debt, 'SG-04', SARA)).rejects.toThrow(/lift_once_per_person/);
    await refused(approve(acts, debt, [SARA, SELIM]), debt, /SG-04/);
    const bar = await given(OPEN);
    await lift(bar, 'SG-01', SARA);
    await lift(bar, 'SG-01', SELIM);
    await refused(approve(acts, bar, [SARA, SELIM]), bar, /SG-01/);
    const enforced = await given({ ownWish: false, safeguards: safeguards({ open: ['SG-04'] }) });
    await lift(enforced, 'SG-04', SARA);
    await lift(enforced, 'SG-04', SELIM);
    await refused(approve(acts, enforced, [SARA, SELIM]), enforced, /SG-04/);
    const { met, na, ...rest } = safeguards({ open: ['SG-04'] });
    const silentOnConsent = await given({ safeguards: { ...rest, na: [...na, ...met] } as never });
    await lift(silentOnConsent, 'SG-04', SARA);
    await lift(silentOnConsent, 'SG-04', SELIM);
    await refused(sign(acts, silentOnConsent, OLGA), silentOnConsent, /SG-04/);
    // Two different senior officers: the one exception there is, and four eyes on the decision.
    await lift(debt, 'SG-04', SELIM);
    await refused(approve(acts, debt, [OLGA]), debt, /G-01/);
    await refused(approve(acts, debt, [OLGA, SARA]), debt, /separation-of-duties/);
    await approve(acts, debt, [OLGA, { ...SARA, user: 'sonja.senior' }]);
    expect(await seen(debt)).toMatchObject({ state: 'approved' });
  });

  test('retracting takes away what was relied on: the approval falls with its signature', async () => {
    const file = await given();
    await approve(acts, file);
    const { rows } = await outside.query<{ act_id: string }>('SELECT act_id FROM decision WHERE return_id = $1', [file.returnId]);
    await act(acts, file.returnId, 'retract', rows[0]!.act_id);
    expect(await seen(file)).toMatchObject({ state: 'suspended', standing: 0 });
  });

  test('an act of another case is not retracted from here', async () => {
    const [file, other] = [await given(), await given()];
    const foreign = await act(acts, other.returnId, 'stop');
    await expect(act(acts, file.returnId, 'retract', foreign)).rejects.toThrow(/act_retracts_own_case/);
  });

  test('nobody leaves a family but an adult, by the reasoned act of a senior officer on another of its returns', async () => {
    const partyId = randomUUID();
    await acts.query(`INSERT INTO party (party_id, organisation, kind, created_at) VALUES ($1, 'authority-north', 'family', now())`, [
      partyId,
    ]);
    const [hers, his, child] = [await given({ partyId }), await given({ partyId }), await given({ partyId, child: true })];
    const [stranger, handedOver] = [await given(), await given({ partyId })];
    await outside.query(`BEGIN; SET LOCAL session_replication_role = replica;
      UPDATE planned_return SET organisation = 'authority-south' WHERE return_id = '${handedOver.returnId}'; COMMIT`);
    const update = (set: string) => acts.query(`UPDATE planned_return SET ${set} WHERE return_id = $1`, [his.returnId]);
    const untie = (on: CaseFile, { caseRef }: CaseFile, guardianHeard = true, sealed: Buffer | null = Buffer.alloc(80, 1)) =>
      acts.query(
        `INSERT INTO act (act_id, return_id, kind, whose, recorded_by, organisation, channel, happened_at, recorded_at, payload, sealed)
         VALUES (gen_random_uuid(), $1, 'untie-family', 'officer', current_setting('app.user_id'), 'authority-north', 'account', now(), now(), $2, $3)`,
        [on.returnId, { removedReturn: caseRef, guardianHeard }, sealed],
      );
    const together = { constraint: 'planned_return_family_together' };
    await acts.query(`BEGIN; SET LOCAL app.roles = 'officer'`);
    await expect(untie(hers, his)).rejects.toMatchObject(together);
    await acts.query('ROLLBACK');
    await becomes(acts, SARA);
    await expect(update('party_id = NULL')).rejects.toMatchObject(together);
    await expect(update('party_id = NULL, former_parties = ARRAY[party_id]')).rejects.toThrow(/permission denied/);
    const wrong: Parameters<typeof untie>[] = [
      [his, his],
      [stranger, his],
      [hers, stranger],
      [hers, handedOver],
      [hers, child],
      [hers, his, false],
      [hers, his, true, null],
    ];
    for (const each of wrong) await expect(untie(...each)).rejects.toMatchObject(together);
    await untie(hers, his);
    await update(`party_id = '${partyId}'`);
    await expect(update('party_id = NULL')).rejects.toMatchObject(together);
    await untie(hers, his);
    expect((await outside.query('SELECT FROM stop WHERE return_id = $1', [child.returnId])).rowCount).toBe(2);
  });
});

describe('with the role of the consumers', () => {
  test('it records no decision, no lift, no end of a stop, no revision', async () => {
    const file = await given();
    await refused(sign(projections, file, OLGA), file, /permission denied/);
    await refused(act(projections, file.returnId, 'approve'), file, /permission denied/);
    await refused(revise(projections, file.returnId, 2), file, /permission denied/);
    await refused(projections.query('INSERT INTO stop_end SELECT FROM stop'), file, /permission denied/);
  });

  test('support does not move away from under an approval', async () => {
    const [file, other] = [await given(), await given({ confirmed: null })];
    await approve(acts, file);
    await expect(
      projections.query('UPDATE support_confirmation SET return_id = $2 WHERE confirmation_id = $1', [file.confirmationId, other.returnId]),
    ).rejects.toThrow(/permission denied/);
    await projections.query(`UPDATE support_confirmation SET services = '{SV-01}' WHERE confirmation_id = $1`, [file.confirmationId]);
    expect(await seen(file)).toMatchObject({ state: 'suspended', standing: 0 });
  });

  test('a suspended approval is not brought back by a better answer', async () => {
    const file = await given();
    await approve(acts, file);
    await addReview(projections, file, { version: 2, ...OPEN, digest: 'e'.repeat(64) });
    expect(await seen(file)).toMatchObject({ state: 'suspended', standing: 0 });
    await addReview(projections, file, { version: 3 });
    expect(await seen(file)).toMatchObject({ state: 'suspended', standing: 0 });
    await expect(projections.query(`UPDATE planned_return SET state = 'approved' WHERE return_id = $1`, [file.returnId])).rejects.toThrow(
      /do not justify/,
    );
  });

  test('an old review that arrives late and well changes nothing', async () => {
    const file = await given({ ...OPEN, review: false });
    const open = await addReview(projections, file, { ...OPEN, version: 5 });
    await addReview(projections, file, { version: 4 });
    await refused(approve(acts, { ...file, reviewId: open }), file, /SG-01/);
  });

  test('the case class A is closed to it, and to whoever oversees', async () => {
    await expect(projections.query('SELECT * FROM person_identity')).rejects.toThrow(/permission denied/);
    await expect(worker.query('SELECT created_at FROM case_key')).rejects.toThrow(/permission denied/);
    const monitor = await connections.open('intake_acts', { organisation: 'monitor-rapporteur', user: 'm', roles: 'monitor' });
    const file = await given();
    const personRef = randomUUID();
    await acts.query(`INSERT INTO person (person_ref, return_id, role, added_at) VALUES ($1, $2, 'principal', now())`, [
      personRef,
      file.returnId,
    ]);
    await acts.query(`INSERT INTO person_identity (person_ref, return_id, sealed, changed_at) VALUES ($1, $2, '\\x00', now())`, [
      personRef,
      file.returnId,
    ]);
    await expect(monitor.query('SELECT FROM return_revision WHERE return_id = $1', [file.returnId])).resolves.toMatchObject({
      rowCount: 1,
    });
    await expect(monitor.query('SELECT FROM person_identity')).resolves.toMatchObject({ rowCount: 0 });
    const both = await connections.open('intake_acts', { roles: 'officer,monitor' });
    await expect(both.query('SELECT FROM person_identity')).resolves.toMatchObject({ rowCount: 0 });
    const identifier = await connections.open('intake_acts', { roles: 'identifier' });
    await expect(identifier.query('SELECT FROM planned_return WHERE return_id = $1', [file.returnId])).resolves.toMatchObject({
      rowCount: 1,
    });
    await acts.query(
      `INSERT INTO draft (return_id, key_id, sealed, touched_at, touched_by) VALUES ($1, gen_random_uuid(), '\\x00', now(), $2)`,
      [file.returnId, OLGA.user],
    );
    await expect(identifier.query('SELECT FROM draft')).resolves.toMatchObject({ rowCount: 0 });
    const stranger = await connections.open('intake_acts', { organisation: 'legal-aid', user: 'r', roles: 'representative' });
    await expect(stranger.query('SELECT FROM planned_return')).resolves.toMatchObject({ rowCount: 0 });
    await acts.query(
      `INSERT INTO case_access (return_id, user_id, role, granted_at, granted_by) VALUES ($1, 'r', 'representative', now(), $2)`,
      [file.returnId, OLGA.user],
    );
    await expect(stranger.query('SELECT FROM planned_return')).resolves.toMatchObject({ rowCount: 1 });
    await expect(stranger.query('SELECT FROM person_identity')).resolves.toMatchObject({ rowCount: 1 });
    await expect(stranger.query(`UPDATE person_identity SET changed_at = now()`)).resolves.toMatchObject({ rowCount: 0 });
  });
});

describe('carrying an approval on (ruling 15)', () => {
  const revised = async (file: CaseFile, additive: boolean): Promise<void> =>
    inTransaction(acts, async () => {
      await revise(acts, file.returnId, 2, { additive });
      await acts.query('UPDATE planned_return SET revision = 2 WHERE return_id = $1', [file.returnId]);
    });
  const latest = async (file: CaseFile): Promise<unknown> => {
    const { rows } = await outside.query<{ kind: string; revision: number; decision_revision: number; same: boolean }>(
      `SELECT kind, revision, decision_revision, granted_at = (SELECT granted_at FROM approval d WHERE d.return_id = a.return_id AND seq = 1) AS same
         FROM approval a WHERE return_id = $1 ORDER BY seq DESC LIMIT 1`,
      [file.returnId],
    );
    return rows[0];
  };

  test('a newer review with the same digest carries it on through a row of its own', async () => {
    const file = await given();
    await approve(acts, file);
    await addReview(projections, file, { version: 2 });
    expect(await latest(file)).toEqual({ kind: 'carried', revision: 1, decision_revision: 1, same: true });
    expect(await seen(file)).toMatchObject({ state: 'approved', approvals: 2, standing: 1 });
  });

  test('a newer review with another digest suspends, however favourable', async () => {
    const file = await given();
    await approve(acts, file);
    await addReview(projections, file, { version: 2, digest: 'e'.repeat(64) });
    expect(await seen(file)).toMatchObject({ state: 'suspended', standing: 0 });
  });

  test('an additive revision waits, neither approved nor suspended, and is carried on by its review and its list of services', async () => {
    const file = await given();
    await approve(acts, file);
    await revised(file, true);
    expect(await seen(file)).toMatchObject({ state: 'under-review', standing: 1 });
    await expect(acts.query(`UPDATE planned_return SET state = 'approved' WHERE return_id = $1`, [file.returnId])).rejects.toThrow(
      /do not justify/,
    );
    await addReview(projections, file, { revision: 2, version: 2, digest: 'e'.repeat(64) });
    expect(await seen(file)).toMatchObject({ state: 'under-review', approvals: 1, standing: 1 });
    await addRequest(projections, file.returnId, 2, EIGHT);
    expect(await latest(file)).toEqual({ kind: 'carried', revision: 2, decision_revision: 1, same: true });
    await acts.query(`UPDATE planned_return SET state = 'approved' WHERE return_id = $1`, [file.returnId]);
  });

  test.each<[string, Given]>([
    ['opens a safeguard', { safeguards: safeguards({ open: ['SG-22'] }) }],
    ['opens an advisory safeguard that nobody answered', { safeguards: safeguards({ open: [{ code: 'SG-33', effect: 'advisory' }] }) }],
    ['raises the level', { level: 'elevated' }],
    ['raises only that of the destination', { destinationLevel: 'high' }],
    ['raises only her own', { individualLevel: 'moderate' }],
    ['finds a child', { child: true }],
  ])('an additive revision whose review %s suspends', async (_, worse) => {
    const file = await given();
    await approve(acts, file);
    await revised(file, true);
    await addRequest(projections, file.returnId, 2, EIGHT);
    await addReview(projections, file, { revision: 2, version: 2, digest: 'e'.repeat(64), ...worse });
    expect(await seen(file)).toMatchObject({ state: 'suspended', standing: 0 });
  });

  test.each<[string, (file: CaseFile, actId: string) => Promise<unknown>]>([
    [
      'brings a finding against the return',
      ({ returnId }, actId) =>
        acts.query(
          `INSERT INTO evidence (return_id, evidence_id, revision, kind, outcome, basis, issuer_role, valid_from, act_id)
           VALUES ($1, gen_random_uuid(), 2, 'EV-17', 'adverse', 'issued', 'physician', current_date, $2)`,
          [returnId, actId],
        ),
    ],
    [
      'takes a paper back',
      ({ returnId }, actId) =>
        acts.query(
          `INSERT INTO evidence_retraction (return_id, evidence_id, revision, act_id)
           SELECT return_id, evidence_id, 2, $2 FROM evidence WHERE return_id = $1 AND kind = 'EV-17'`,
          [returnId, actId],
        ),
    ],
  ])('a revision that calls itself additive and %s suspends, however clean a review is written for it', async (_, say) => {
    const file = await given();
    await approve(acts, file);
    await inTransaction(acts, async () => {
      await revise(acts, file.returnId, 2, { additive: true });
      await acts.query('UPDATE planned_return SET revision = 2 WHERE return_id = $1', [file.returnId]);
      await say(file, await act(acts, file.returnId, 'add-evidence'));
    });
    await addReview(projections, file, { revision: 2, version: 2 });
    await addRequest(projections, file.returnId, 2, EIGHT);
    expect(await seen(file)).toMatchObject({ state: 'suspended', approvals: 1, standing: 0 });
  });

  test('an additive revision that needs a further service suspends until it is confirmed and re-confirmed by a decision', async () => {
    const file = await given();
    const approvalId = await approve(acts, file);
    await revised(file, true);
    const reviewId = await addReview(projections, file, { revision: 2, version: 2 });
    await addRequest(projections, file.returnId, 2, [...EIGHT, 'SV-19']);
    expect(await seen(file)).toMatchObject({ state: 'suspended', standing: 0 });
    await addConfirmation(projections, file.returnId, ['SV-19']);
    await expect(reconfirm({ ...file, reviewId }, approvalId, OMAR, { revision: 2 })).rejects.toThrow(/not cleared: services-changed$/);
    await approve(acts, { ...file, reviewId }, [OMAR], { revision: 2 });
    expect(await seen(file)).toMatchObject({ state: 'approved', standing: 1 });
  });

  test('another outcome suspends also when the review after it came first, unless it is older than what was signed', async () => {
    const file = await given();
    await approve(acts, { ...file, reviewId: await addReview(projections, file, { version: 3 }) });
    await addReview(projections, file, { version: 5 });
    await addReview(projections, file, { version: 2, digest: 'e'.repeat(64) });
    expect(await seen(file)).toMatchObject({ state: 'approved' });
    await addReview(projections, file, { version: 4, digest: 'e'.repeat(64) });
    expect(await seen(file)).toMatchObject({ state: 'suspended' });
  });

  test('nobody writes the carried row by hand for an outcome it was not given for', async () => {
    const file = await given();
    const approvalId = await approve(acts, file);
    const reviewId = await addReview(projections, file, { version: 2, digest: 'e'.repeat(64) });
    const before = await seen(file);
    await expect(
      insertApproval(acts, { ...file, reviewId }, null, { kind: 'carried', continues: approvalId, digest: 'e'.repeat(64) }),
    ).rejects.toThrow(/not-carried/);
    await expect(insertApproval(acts, file, null, { kind: 'carried', continues: approvalId })).rejects.toThrow(/outcome-changed/);
    expect(await seen(file)).toEqual(before);
  });

  test('a suspended approval is re-confirmed by somebody entitled once everything holds again, for the same facts and services', async () => {
    const file = await given();
    const approvalId = await approve(acts, file);
    await projections.query(`UPDATE support_confirmation SET status = 'withdrawn', version = 2 WHERE confirmation_id = $1`, [
      file.confirmationId,
    ]);
    expect(await seen(file)).toMatchObject({ state: 'suspended' });
    await expect(reconfirm(file, approvalId)).rejects.toThrow(/G-06/);
    await addConfirmation(projections, file.returnId, EIGHT);
    expect(await seen(file)).toMatchObject({ state: 'suspended', standing: 0 });
    await reconfirm(file, approvalId);
    await acts.query(`UPDATE planned_return SET state = 'approved' WHERE return_id = $1`, [file.returnId]);
    expect(await seen(file)).toMatchObject({ state: 'approved', standing: 1 });
  });

  test('a re-confirmation names the present revision, the present review and the last approval', async () => {
    const file = await given();
    const first = await approve(acts, file);
    const last = await reconfirm(file, first);
    await expect(reconfirm(file, last, OMAR, { revision: 2 })).rejects.toThrow(/not cleared: revision$/);
    await expect(reconfirm({ ...file, reviewId: randomUUID() }, last)).rejects.toThrow(/not cleared: outcome-changed$/);
    await expect(reconfirm(file, first)).rejects.toThrow(/not cleared: continues$/);
  });

  test('after a revision that changes something only a decision helps', async () => {
    const file = await given();
    const approvalId = await approve(acts, file);
    await revised(file, false);
    const reviewId = await addReview(projections, file, { revision: 2, version: 2 });
    await addRequest(projections, file.returnId, 2, EIGHT);
    const now = { ...file, reviewId };
    await expect(reconfirm(now, approvalId, OMAR, { revision: 2 })).rejects.toThrow(/revised-since-decision/);
    await approve(acts, now, [OMAR], { revision: 2 });
    expect(await seen(file)).toMatchObject({ state: 'approved', standing: 1 });
  });

  test('after a refusal only a decision helps, also once an addition has opened the case again', async () => {
    const file = await given();
    const approvalId = await approve(acts, file);
    await becomes(acts, SARA);
    await acts.query(
      `INSERT INTO decision (decision_id, return_id, revision, attempt, step, outcome, decided_by, decided_role, decided_at, act_id)
       VALUES (gen_random_uuid(), $1, 1, 2, 'first', 'refuse', $2, $3, now(), $4)`,
      [file.returnId, SARA.user, SARA.role, await act(acts, file.returnId, 'refuse')],
    );
    await becomes(acts, SELIM);
    await revised(file, true);
    const now = { ...file, reviewId: await addReview(projections, file, { revision: 2, version: 2 }) };
    await addRequest(projections, file.returnId, 2, EIGHT);
    await expect(reconfirm(now, approvalId, OMAR, { revision: 2 })).rejects.toThrow(/not cleared: G-01, refused-since-decision$/);
    await expect(approve(acts, now, [OMAR], { revision: 2 })).rejects.toThrow(/not cleared: G-01$/);
    await approve(acts, now, [OMAR, SARA], { revision: 2 });
    expect(await seen(file)).toMatchObject({ state: 'approved', standing: 1 });
  });

  test('what the review asks only since the decision is answered by another decision', async () => {
    const file = await given();
    const approvalId = await approve(acts, file);
    const digest = 'e'.repeat(64);
    const now = { ...file, reviewId: await addReview(projections, file, { version: 2, level: 'elevated', factors: ['RF-02?'], digest }) };
    await expect(reconfirm(now, approvalId, OMAR, { digest })).rejects.toThrow(/not cleared: unanswered$/);
    await approve(acts, now, [OMAR], { attempt: 2, digest, answers: [{ code: 'RF-02', text: 'Answered in plain words.' }] });
    expect(await seen(file)).toMatchObject({ state: 'approved', standing: 1 });
  });

  test('another partner’s shelter is decided anew', async () => {
    const required = [...EIGHT, 'SV-03'];
    const file = await given({ required, confirmed: required });
    const continues = await approve(acts, file);
    await projections.query(`UPDATE support_confirmation SET status = 'withdrawn', version = 2, received_at = now() WHERE return_id = $1`, [
      file.returnId,
    ]);
    await addConfirmation(projections, file.returnId, required);
    await expect(reconfirm(file, continues)).rejects.toThrow(/not cleared: housed-elsewhere$/);
  });

  test('at a high level a re-confirmation takes a senior officer', async () => {
    const file = await given({ level: 'high' });
    const approvalId = await approve(acts, file, [OLGA, SARA]);
    await acts.query(`INSERT INTO approval_suspension (return_id, approval_id, causes, suspended_at) VALUES ($1, $2, '{G-08}', now())`, [
      file.returnId,
      approvalId,
    ]);
    await expect(reconfirm(file, approvalId, OMAR)).rejects.toThrow(/G-01/);
    await reconfirm(file, approvalId, SELIM);
    expect(await seen(file)).toMatchObject({ standing: 1 });
  });

  test('a refusal, a withdrawal and a closing end the approval for good: what re-opens needs a word again', async () => {
    for (const end of ['withdrawal', 'closing']) {
      const file = await given();
      const approvalId = await approve(acts, file);
      const actId = await act(acts, file.returnId, end === 'closing' ? 'close' : 'withdraw');
      await acts.query(
        end === 'closing'
          ? `INSERT INTO closing (closing_id, return_id, reason, closed_at, recorded_at, act_id) VALUES (gen_random_uuid(), $1, 'duplicate', now(), now(), $2)`
          : `INSERT INTO withdrawal (withdrawal_id, return_id, by, withdrawn_at, recorded_at, act_id) VALUES (gen_random_uuid(), $1, 'person', now(), now(), $2)`,
        [file.returnId, actId],
      );
      expect(await seen(file)).toMatchObject({ standing: 0 });
      await expect(reconfirm(file, approvalId)).rejects.toThrow(/not cleared: ended$/);
    }
  });
});

describe('what the guard reads is not changed behind it', () => {
  const called = (client: pg.Client, { returnId }: CaseFile, state: string): Promise<unknown> =>
    client.query('UPDATE planned_return SET state = $2 WHERE return_id = $1', [returnId, state]);
  async function objected(file: CaseFile): Promise<string> {
    const id = randomUUID();
    await record(file, 'objection', {
      objection_id: id,
      revision: 1,
      lodged_by: 'm',
      lodged_role: 'monitor',
      organisation: 'm',
      lodged_at: 'now',
    });
    return id;
  }
  async function resolve(file: CaseFile, id: string, outcome: string): Promise<void> {
    await becomes(acts, SELIM);
    const by = { resolved_by: SELIM.user, resolved_role: SELIM.role, resolved_at: 'now' };
    await record(file, 'objection_resolution', { objection_resolution_id: randomUUID(), objection_id: id, revision: 1, outcome, ...by });
  }
  const FINDING = { kind: 'EV-01', outcome: 'adverse', basis: 'issued', issuer_role: 'assessor', valid_from: 'today' };
  const found = (file: CaseFile, revision: number) => record(file, 'evidence', { ...FINDING, evidence_id: randomUUID(), revision });

  test('the worker unlinks no file whose contents are there, whatever it says of the key', async () => {
    const file = await given();
    const unlink = () => worker.query(`SELECT unlink_case($1, '{}', 2147483647)`, [file.returnId]);
    await expect(unlink()).rejects.toThrow(/Only an erased file/);
    await record(file, 'closing', { closing_id: randomUUID(), reason: 'duplicate', closed_at: 'now', recorded_at: 'now' });
    await called(worker, file, 'closed');
    await worker.query('SELECT plan_erasures(now(), now(), 100)');
    const said = await worker.query('UPDATE erasure SET key_destroyed_at = now() WHERE return_id = $1', [file.returnId]);
    expect(said.rowCount).toBe(1);
    await expect(unlink()).rejects.toThrow(/Only an erased file/);
  });

  test('nobody is taken off for the moment of the approval', async () => {
    const file = await given();
    const [, companion] = [await addPerson(acts, file), await addPerson(acts, file)];
    await listPersons(outside, file);
    const left = (at: string | null) => acts.query('UPDATE person SET left_at = $2 WHERE person_ref = $1', [companion, at]);
    await left('now');
    await refused(approve(acts, file), file, /persons-not-reviewed/);
    await expect(left(null)).rejects.toThrow(/entered anew/);
  });

  test.each(['closed', 'withdrawn'])('no role calls an open case %s', async (state) => {
    const file = await given();
    for (const client of [acts, projections, worker]) await expect(called(client, file, state)).rejects.toThrow(/do not justify/);
  });

  test('an upheld objection stands on a case that is still called withdrawn', async () => {
    const file = await given();
    const objectionId = await objected(file);
    await resolve(file, objectionId, 'upheld');
    await revise(acts, file.returnId, 2, { answers: [objectionId] });
    await acts.query('UPDATE planned_return SET revision = 2 WHERE return_id = $1', [file.returnId]);
    const second = { ...file, reviewId: await addReview(projections, file, { revision: 2, version: 2 }) };
    await addRequest(projections, file.returnId, 2, EIGHT);
    const actId = await record(file, 'withdrawal', {
      withdrawal_id: randomUUID(),
      by: 'authority',
      withdrawn_at: 'now',
      recorded_at: 'now',
    });
    await called(acts, file, 'withdrawn');
    await act(acts, file.returnId, 'retract', actId);
    await expect(approve(acts, second, [OLGA], { revision: 2 })).rejects.toThrow(/G-07/);
  });

  test('no row of one case ends a stop, resolves an objection or speaks of a person of another', async () => {
    const [file, other] = [await given(), await given()];
    const [stop, her] = [{ stop_id: randomUUID() }, { person_ref: await addPerson(acts, file) }];
    await record(file, 'stop', { ...stop, stopped_by: 'm', stopped_role: 'monitor', stopped_at: 'now' });
    await expect(resolve(other, await objected(file), 'dismissed')).rejects.toThrow(/does not resolve/);
    for (const [table, row] of Object.entries({
      stop_end: { ...stop, ended_by: SELIM.user, ended_role: SELIM.role, ended_at: 'now' },
      consent: { ...her, code: 'CN-02', given: true, at: 'now' },
      recheck: { ...her, kind: 'consent', outcome: 'holds', checked_at: 'now' },
    }))
      await expect(record(other, table, { [`${table}_id`]: randomUUID(), ...row })).rejects.toThrow(`${table}_same_case`);
    await record(other, 'closing', { closing_id: randomUUID(), reason: 'duplicate', closed_at: 'now', recorded_at: 'now' });
    await called(acts, other, 'closed');
    const erase = `INSERT INTO erasure (erasure_id, return_id, part, person_ref, cause, asked_by, asked_at)
      VALUES (gen_random_uuid(), $1, 'person', $2, 'request', $3, now())`;
    await expect(acts.query(erase, [other.returnId, her.person_ref, SELIM.user])).rejects.toThrow(/erasure_same_case/);
  });

  test('a case changes its authority by a hand-over alone', async () => {
    const own = await connections.open('intake_acts', { organisation: 'authority-east' });
    const { returnId } = await givenCase(own, projections, { organisation: 'authority-east' });
    await expect(own.query('SELECT hand_over_case($1, gen_random_uuid())', [returnId])).rejects.toThrow(/by an act on record/);
    await expect(own.query(`UPDATE planned_return SET organisation = 'authority-west'`)).rejects.toThrow(/permission denied/);
  });

  test('a monitor, who sees the case, changes nothing of it', async () => {
    const monitor = await connections.open('intake_acts', { organisation: 'monitor-rapporteur', roles: 'monitor' });
    const { returnId } = await given();
    await expect(monitor.query(`UPDATE planned_return SET team = 'mine' WHERE return_id = $1`, [returnId])).rejects.toThrow(
      /Neither partners nor monitors/,
    );
  });

  test('no paper is added to, or taken from, a revision that is reviewed or past', async () => {
    const [reviewed, past] = [await given(), await given({ review: false })];
    await revise(acts, past.returnId, 2);
    await acts.query('UPDATE planned_return SET revision = 2 WHERE return_id = $1', [past.returnId]);
    for (const file of [reviewed, past]) {
      await expect(found(file, 1)).rejects.toThrow(/by a new revision/);
      const { rows } = await acts.query('SELECT evidence_id, revision FROM evidence WHERE return_id = $1', [file.returnId]);
      await expect(record(file, 'evidence_retraction', rows[0])).rejects.toThrow(/by a new revision/);
    }
  });

  test('nor to one that never becomes current', async () => {
    const file = await given();
    await revise(acts, file.returnId, 2);
    await expect(found(file, 2)).rejects.toThrow(/becomes current with it/);
  });

  test('a review that is ahead of the file keeps no finding out', async () => {
    const file = await given({ revision: 2 });
    await acts.query('BEGIN');
    await revise(acts, file.returnId, 2);
    await expect(found(file, 2)).resolves.toBeDefined();
  });

  test.each([{ destination_country: 'GH' }, { destination_country: null }, { destination_region: 'NG-LA' }])(
    'a revision has no destination beside that of its facts: %j',
    async (other) => {
      const row = {
        revision: 2,
        facts: { destinationCountry: 'NG' },
        destination_country: 'NG',
        persons: [],
        evidence_ends: {},
        recorded_at: 'now',
      };
      await expect(record(await given(), 'return_revision', { ...row, ...other })).rejects.toThrow(/that of the facts/);
    },
  );

  test('a lift after an addition weighs on the decision from before it', async () => {
    const file = await given();
    await approve(acts, file);
    await inTransaction(acts, async () => {
      await revise(acts, file.returnId, 2, { additive: true });
      await acts.query('UPDATE planned_return SET revision = 2 WHERE return_id = $1', [file.returnId]);
    });
    await addReview(projections, file, { revision: 2, version: 2, safeguards: safeguards({ open: ['SG-04'] }) });
    await becomes(acts, SARA);
    const lift = { lift_id: randomUUID(), revision: 2, safeguard: 'SG-04', signed_by: SARA.user, signed_role: SARA.role };
    await record(file, 'lift', { ...lift, signed_at: dayFromNow(0) });
    const { rows } = await outside.query('SELECT days_to_object($1, 1) AS days, signature_obstacles($1, 1, 1) AS codes', [file.returnId]);
    expect(rows).toEqual([{ days: 10, codes: ['G-01'] }]);
  });

  test('a lift is not dated after the reviews that would overtake it', async () => {
    const lift = { lift_id: randomUUID(), revision: 1, safeguard: 'SG-04', signed_by: SARA.user, signed_role: SARA.role };
    const file = await given();
    await becomes(acts, SARA);
    await expect(record(file, 'lift', { ...lift, signed_at: dayFromNow(30) })).rejects.toThrow(/in the future/);
  });
});

/**
 * The guard judges what is on record, not whether it is true: that takes the password of a role of the service (docs/security.md).
 * These tests say how far it reaches.
 */
describe('what somebody with a password of the service can still do', () => {
  test('the role that records acts signs in any name, also in two; what is not cleared stays closed to both', async () => {
    const [file, barred] = [await given({ level: 'high' }), await given({ ...OPEN, level: 'high' })];
    await approve(acts, file, [OLGA, SARA]); // one prompt
    expect(await seen(file)).toMatchObject({ state: 'approved', standing: 1 });
    await refused(approve(acts, barred, [OLGA, SARA]), barred, /G-03, SG-01/);
  });

  test('the role that records answers can make one up, and carry an approval that people gave over an additive revision; it gives none', async () => {
    const [approved, changed, undecided] = [await given(), await given(), await given(OPEN)];
    for (const [file, additive] of [
      [approved, true],
      [changed, false],
    ] as const) {
      await approve(acts, file);
      await inTransaction(acts, async () => {
        await revise(acts, file.returnId, 2, { additive });
        await acts.query('UPDATE planned_return SET revision = 2 WHERE return_id = $1', [file.returnId]);
      });
    }
    for (const file of [approved, changed]) {
      await addReview(projections, file, { revision: 2, version: 2 });
      await addRequest(projections, file.returnId, 2, EIGHT);
    }
    await addReview(projections, undecided, { version: 2 });
    expect(await seen(approved)).toMatchObject({ approvals: 2, standing: 1 });
    expect(await seen(changed)).toMatchObject({ state: 'suspended', approvals: 1, standing: 0 });
    expect(await seen(undecided)).toMatchObject(NOTHING);
  });
});

/** Two real connections, each order: whoever commits second sees what the first wrote, or undoes it. */
describe('under concurrency', () => {
  const opens: readonly [string, (client: pg.Client, file: CaseFile) => Promise<unknown>, 'acts' | 'projections'][] = [
    [
      'a review that opens a bar',
      (client, file) => addReview(client, file, { version: 2, ...OPEN, digest: 'e'.repeat(64) }),
      'projections',
    ],
    [
      'a confirmation that is withdrawn',
      (client, file) =>
        client.query(`UPDATE support_confirmation SET status = 'withdrawn', version = 2 WHERE confirmation_id = $1`, [file.confirmationId]),
      'projections',
    ],
    [
      'an objection',
      async (client, file) =>
        client.query(
          `INSERT INTO objection (objection_id, return_id, revision, lodged_by, lodged_role, organisation, lodged_at, act_id) VALUES (gen_random_uuid(), $1, 1, 'm', 'monitor', 'm', now(), $2)`,
          [file.returnId, await act(client, file.returnId, 'object')],
        ),
      'acts',
    ],
    [
      'a stop',
      async (client, file) =>
        client.query(
          `INSERT INTO stop (stop_id, return_id, stopped_by, stopped_role, stopped_at, act_id) VALUES (gen_random_uuid(), $1, 'm', 'monitor', now(), $2)`,
          [file.returnId, await act(client, file.returnId, 'stop')],
        ),
      'acts',
    ],
    [
      'a last look that fails',
      async (client, file) =>
        client.query(
          `INSERT INTO recheck (recheck_id, return_id, kind, outcome, checked_at, act_id) VALUES (gen_random_uuid(), $1, 'papers-and-plan', 'fails', now(), $2)`,
          [file.returnId, await act(client, file.returnId, 'recheck')],
        ),
      'acts',
    ],
    ['an order that suspends the destination', (client) => orderSuspension(client), 'acts'],
    [
      'a revision',
      async (client, file) => {
        await revise(client, file.returnId, 2, { ownWish: false });
        await client.query('UPDATE planned_return SET revision = 2 WHERE return_id = $1', [file.returnId]);
      },
      'acts',
    ],
  ];
  const opener = async (kind: 'acts' | 'projections'): Promise<pg.Client> =>
    connections.open(kind === 'acts' ? 'intake_acts' : 'intake_projections', { user: 'other' });

  afterEach(async () => {
    await outside.query(
      `INSERT INTO suspension_order_end (suspension_order_id, ended_by, reasons, ended_at)
       SELECT suspension_order_id, 'm', 'Ended for the next test.', now() FROM suspension_order ON CONFLICT DO NOTHING`,
    );
  });

  test.each(opens)('%s commits first: the approval that waited is refused', async (_, open, kind) => {
    const file = await given();
    const other = await opener(kind);
    await other.query('BEGIN');
    await open(other, file);
    const approval = approve(acts, file).then(
      () => 'approved',
      (error: unknown) => String(error),
    );
    await untilWaitingForLock(outside);
    await other.query('COMMIT');
    await expect(approval).resolves.toMatch(/not cleared|current revision/);
    expect(await seen(file)).toMatchObject(NOTHING);
  });

  test('an order for a destination, and its end, reach a return that was revised while they waited for it', async () => {
    const [file, other, id] = [await given(), await opener('acts'), randomUUID()];
    await approve(acts, file);
    const whileRevised = async (revision: number, write: () => Promise<unknown>): Promise<void> => {
      await acts.query('BEGIN');
      await revise(acts, file.returnId, revision, { additive: true });
      await acts.query('UPDATE planned_return SET revision = $2, next_change_at = NULL WHERE return_id = $1', [file.returnId, revision]);
      const writing = write();
      await untilWaitingForLock(outside);
      await acts.query('COMMIT');
      await writing;
    };
    await whileRevised(2, () => orderSuspension(other, { id }));
    expect(await seen(file)).toMatchObject({ state: 'suspended' });
    const end = `INSERT INTO suspension_order_end (suspension_order_id, ended_by, reasons, ended_at) VALUES ($1, 'm', 'The danger there is over at last.', now())`;
    await whileRevised(3, async () => (await connections.open('super')).query(end, [id]));
    const woken = await outside.query('SELECT FROM planned_return WHERE return_id = $1 AND next_change_at IS NOT NULL', [file.returnId]);
    expect(woken.rowCount).toBe(1);
  });

  test.each(opens)('the approval commits first: %s that waited suspends it', async (_, open, kind) => {
    const file = await given();
    const other = await opener(kind);
    await acts.query('BEGIN');
    await insertApproval(acts, file, await sign(acts, file, OLGA));
    await acts.query(`UPDATE planned_return SET state = 'approved' WHERE return_id = $1`, [file.returnId]);
    const opening = inTransaction(other, () => open(other, file));
    await untilWaitingForLock(outside);
    await acts.query('COMMIT');
    await opening;
    expect(await seen(file)).toMatchObject({ state: 'suspended', standing: 0 });
  });

  test.each(['REPEATABLE READ', 'SERIALIZABLE'])(
    'an answer, an objection or a revision under %s is refused: it would not see the approval it must suspend',
    async (level) => {
      const file = await given();
      for (const [, open, kind] of opens) {
        const other = await opener(kind);
        await expect(inTransaction(other, () => open(other, file), `BEGIN ISOLATION LEVEL ${level}`)).rejects.toThrow(/read committed/);
      }
    },
  );
});

/** Returns of the client's authority to a country are suspended by its own senior officer. */
function orderSuspension(client: pg.Client, order: { id?: string; organisation?: string; country?: string | null } = {}): Promise<unknown> {
  return client.query(
    `INSERT INTO suspension_order (suspension_order_id, organisation, country, source, ordered_by, ordered_role, ordered_organisation, reasons, ordered_at)
     VALUES ($1, coalesce($2, current_setting('app.organisation')), $3, 'authority', current_setting('app.user_id'), 'senior-officer',
       current_setting('app.organisation'), 'The ministry has suspended returns.', now())`,
    [order.id ?? randomUUID(), order.organisation ?? null, order.country === undefined ? 'NG' : order.country],
  );
}
