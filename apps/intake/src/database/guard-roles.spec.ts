import { randomUUID } from 'node:crypto';
import type pg from 'pg';
import { testNow } from '@safeguard/testing';
import {
  act,
  addConfirmation,
  addPerson,
  addRequest,
  addReview,
  approve,
  actAs,
  dayFromNow,
  givenCase,
  insertApproval,
  listPersons,
  OLGA,
  revise,
  ROLES,
  SARA,
  SELIM,
  sign,
} from '../../test/case-file.js';
import type { CaseFile, IntakeRole, Signer } from '../../test/case-file.js';
import {
  acts,
  BY_RIGHTS_OR_GUARD,
  connections,
  given,
  inTransaction,
  NOTHING,
  OPEN,
  outside,
  projections,
  record,
  refused,
  seen,
  setUpGuards,
  worker,
} from '../../test/guard-setup.js';
import { BASELINE_SERVICES, safeguards } from '../../test/snapshots.js';

setUpGuards();

/** Statements that somebody with an SQL prompt and a single role could run against a case with an open absolute bar. */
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
         VALUES (gen_random_uuid(), gen_random_uuid(), 'authority-north', 1, 'approved', guard_now(), guard_now(), guard_now(), guard_now())`,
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
  ['call the settlement directly', (client, file) => client.query('SELECT reevaluate_approvals(ARRAY[$1]::uuid[])', [file.returnId])],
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
    `INSERT INTO departure (departure_id, return_id, outside, revision, approval_id, departed_at, recorded_at, act_id) VALUES (gen_random_uuid(), $1, false, 1, $2, guard_now(), guard_now(), $3)`,
    [returnId, approvalId, actId],
  );
}

describe.each(ROLES)('direct SQL as %s', (role) => {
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

  test('cannot approve without the second signature', async () => {
    const file = await given({ level: 'high' });
    await sign(acts, file, OLGA);
    for (const [, attack] of ATTACKS) await refused(attack(client(), file, role), file);
  });

  test('cannot shadow tables or functions in a temporary schema', async () => {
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

  test('gains nothing from a prepared transaction or a cursor', async () => {
    const file = await given(OPEN);
    const attempt = async (): Promise<void> => {
      await client().query('BEGIN');
      await client().query(`UPDATE planned_return SET state = 'approved' WHERE return_id = $1`, [file.returnId]);
      await client().query(`PREPARE TRANSACTION 'x'`);
    };
    await refused(attempt(), file);
  });
});

describe('the role that records case actions', () => {
  test('cannot write projections', async () => {
    const file = await given(OPEN);
    await refused(addReview(acts, file, { version: 2 }), file, /permission denied/);
    await refused(addRequest(acts, file.returnId, 2, []), file, /permission denied/);
    await refused(addConfirmation(acts, file.returnId, BASELINE_SERVICES), file, /permission denied/);
  });

  test('cannot forge or hide other services’ messages', async () => {
    const publish = (exchange: string, key: string, headers: object): Promise<unknown> =>
      acts.query(
        `INSERT INTO outbox (outbox_id, exchange, routing_key, headers, body, leased_until) VALUES (gen_random_uuid(), $1, $2, $3, '{}', 'infinity')`,
        [exchange, key, headers],
      );
    const type = (name: string): object => ({ 'cloudEvents:type': name });
    await expect(publish('safeguard.events', 'return.revised', type('return.revised'))).resolves.toBeDefined();
    for (const [exchange, key, headers] of [
      ['safeguard.events', 'risk-review.completed', type('risk-review.completed')],
      ['safeguard.events', 'return.revised', type('risk-review.completed')],
      ['safeguard.events', 'return.revised', { ...type('return.revised'), CC: ['risk-review.completed'] }],
      ['', 'intake.events', type('support.confirmed')],
    ] as const)
      await expect(publish(exchange, key, headers)).rejects.toThrow(/row-level security/);
    for (const statement of [
      `UPDATE outbox SET body = '{}'`,
      'DELETE FROM outbox',
      'INSERT INTO inbox VALUES (gen_random_uuid(), guard_now())',
      'DELETE FROM inbox',
      `UPDATE dead_letter SET body = '{}'`,
    ])
      await expect(acts.query(statement)).rejects.toThrow(/permission denied/);
  });

  test.each(['REPEATABLE READ', 'SERIALIZABLE'])('cannot use %s', async (level) => {
    const file = await given();
    await refused(
      inTransaction(acts, async () => insertApproval(acts, file, await sign(acts, file, OLGA)), `BEGIN ISOLATION LEVEL ${level}`),
      file,
      /read committed/,
    );
  });

  test('cannot hide the case from the guard', async () => {
    const file = await given(OPEN);
    await actAs(acts, OLGA);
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

  test('cannot bypass a policy with a blind update', async () => {
    const file = await given({ organisation: 'authority-north' });
    await inTransaction(acts, async () => {
      await acts.query(`SELECT set_config('app.organisation', 'authority-south', true)`);
      await expect(acts.query(`UPDATE planned_return SET state_reasons = '{X}'`)).resolves.toMatchObject({ rowCount: 0 });
    });
    expect(await seen(file)).toMatchObject(NOTHING);
  });

  test('cannot mark a fact change as additive', async () => {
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
  )('cannot mark other %s as additive', async (_, change) => {
    const file = await given();
    const { rows } = await outside.query(
      `SELECT to_jsonb(v) - '{own_wish,stated_gender,stated_age_band,stated_basis}'::text[] AS first FROM return_revision v WHERE return_id = $1`,
      [file.returnId],
    );
    const same = { ...rows[0].first, revision: 2, additive: true };
    await expect(record(file, 'return_revision', { ...same, ...change })).rejects.toThrow(/not additive/);
    await record(file, 'return_revision', same);
  });

  test('cannot revert a case to an earlier revision', async () => {
    const file = await given();
    await revise(acts, file.returnId, 2, { ownWish: false });
    await acts.query('UPDATE planned_return SET revision = 2 WHERE return_id = $1', [file.returnId]);
    await expect(acts.query('UPDATE planned_return SET revision = 1 WHERE return_id = $1', [file.returnId])).rejects.toThrow(
      /only goes up/,
    );
    const redated = acts.query('UPDATE planned_return SET submitted_at = guard_now() WHERE return_id = $1', [file.returnId]);
    await expect(redated).rejects.toThrow(/a submission stays/);
  });

  test('cannot keep an approval across a new revision', async () => {
    const file = await given();
    await approve(acts, file);
    await inTransaction(acts, async () => {
      await revise(acts, file.returnId, 2, { ownWish: false });
      await acts.query('UPDATE planned_return SET revision = 2 WHERE return_id = $1', [file.returnId]);
    });
    expect(await seen(file)).toMatchObject({ state: 'suspended', standing: 0 });
  });

  test('cannot insert an approval whose digest differs from the reviewed outcome', async () => {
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

  test('cannot reuse an attempt’s signatures', async () => {
    const file = await given();
    await approve(acts, file);
    const before = await seen(file);
    await expect(approve(acts, file)).rejects.toThrow(/decision_once_per_step/);
    await expect(insertApproval(acts, file, await act(acts, file.returnId, 'approve'))).rejects.toThrow(BY_RIGHTS_OR_GUARD);
    expect(await seen(file)).toEqual(before);
  });

  test('cannot waive a safeguard with one signature, without a waiver rule or on a forced return', async () => {
    const lift = async (file: CaseFile, safeguard: string, signer: Signer): Promise<void> => {
      await actAs(acts, signer);
      await acts.query(
        `INSERT INTO lift (lift_id, return_id, revision, safeguard, signed_by, signed_role, signed_at, act_id) VALUES (gen_random_uuid(), $1, 1, $2, $3, 'senior-officer', guard_now(), $4)`,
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
    // Two different senior officers can waive, and the decision then needs two signatures.
    await lift(debt, 'SG-04', SELIM);
    await refused(approve(acts, debt, [OLGA]), debt, /G-01/);
    await refused(approve(acts, debt, [OLGA, SARA]), debt, /separation-of-duties/);
    await approve(acts, debt, [OLGA, { ...SARA, user: 'sonja.senior' }]);
    expect(await seen(debt)).toMatchObject({ state: 'approved' });
  });

  test('loses the approval when its signature is retracted', async () => {
    const file = await given();
    await approve(acts, file);
    const { rows } = await outside.query<{ act_id: string }>('SELECT act_id FROM decision WHERE return_id = $1', [file.returnId]);
    await act(acts, file.returnId, 'retract', rows[0]!.act_id);
    expect(await seen(file)).toMatchObject({ state: 'suspended', standing: 0 });
  });

  test('cannot retract another case’s action', async () => {
    const [file, other] = [await given(), await given()];
    const foreign = await act(acts, other.returnId, 'stop');
    await expect(act(acts, file.returnId, 'retract', foreign)).rejects.toThrow(/act_retracts_own_case/);
  });

  test('cannot remove a family member without a senior officer’s reasons', async () => {
    const partyId = randomUUID();
    await acts.query(`INSERT INTO party (party_id, organisation, kind, created_at) VALUES ($1, 'authority-north', 'family', guard_now())`, [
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
         VALUES (gen_random_uuid(), $1, 'untie-family', 'officer', current_setting('app.user_id'), 'authority-north', 'account', guard_now(), guard_now(), $2, $3)`,
        [on.returnId, { removedReturn: caseRef, guardianHeard }, sealed],
      );
    const together = { constraint: 'planned_return_family_together' };
    await acts.query(`BEGIN; SET LOCAL app.roles = 'officer'`);
    await expect(untie(hers, his)).rejects.toMatchObject(together);
    await acts.query('ROLLBACK');
    await actAs(acts, SARA);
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

describe('the role of the consumers', () => {
  test('cannot decide, waive, end a stop or revise', async () => {
    const file = await given();
    await refused(sign(projections, file, OLGA), file, /permission denied/);
    await refused(act(projections, file.returnId, 'approve'), file, /permission denied/);
    await refused(revise(projections, file.returnId, 2), file, /permission denied/);
    await refused(projections.query('INSERT INTO stop_end SELECT FROM stop'), file, /permission denied/);
  });

  test('cannot move a support confirmation from an approved case to another case', async () => {
    const [file, other] = [await given(), await given({ confirmed: null })];
    await approve(acts, file);
    await expect(
      projections.query('UPDATE support_confirmation SET return_id = $2 WHERE confirmation_id = $1', [file.confirmationId, other.returnId]),
    ).rejects.toThrow(/permission denied/);
    await projections.query(`UPDATE support_confirmation SET services = '{SV-01}' WHERE confirmation_id = $1`, [file.confirmationId]);
    expect(await seen(file)).toMatchObject({ state: 'suspended', standing: 0 });
  });

  test('cannot restore a suspended approval', async () => {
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

  test('changes nothing with a late, older review', async () => {
    const file = await given({ ...OPEN, review: false });
    const open = await addReview(projections, file, { ...OPEN, version: 5 });
    await addReview(projections, file, { version: 4 });
    await refused(approve(acts, { ...file, reviewId: open }), file, /SG-01/);
  });

  test('cannot read identifying data, nor can monitors', async () => {
    await expect(projections.query('SELECT * FROM person_identity')).rejects.toThrow(/permission denied/);
    await expect(worker.query('SELECT created_at FROM case_key')).rejects.toThrow(/permission denied/);
    const monitor = await connections.open('intake_acts', { organisation: 'monitor-rapporteur', user: 'm', roles: 'monitor' });
    const file = await given();
    const personRef = randomUUID();
    await acts.query(`INSERT INTO person (person_ref, return_id, role, added_at) VALUES ($1, $2, 'principal', guard_now())`, [
      personRef,
      file.returnId,
    ]);
    await acts.query(`INSERT INTO person_identity (person_ref, return_id, sealed, changed_at) VALUES ($1, $2, '\\x00', guard_now())`, [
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
      `INSERT INTO draft (return_id, key_id, sealed, touched_at, touched_by) VALUES ($1, gen_random_uuid(), '\\x00', guard_now(), $2)`,
      [file.returnId, OLGA.user],
    );
    await expect(identifier.query('SELECT FROM draft')).resolves.toMatchObject({ rowCount: 0 });
    const stranger = await connections.open('intake_acts', { organisation: 'legal-aid', user: 'r', roles: 'representative' });
    await expect(stranger.query('SELECT FROM planned_return')).resolves.toMatchObject({ rowCount: 0 });
    await acts.query(
      `INSERT INTO case_access (return_id, user_id, role, granted_at, granted_by) VALUES ($1, 'r', 'representative', guard_now(), $2)`,
      [file.returnId, OLGA.user],
    );
    await expect(stranger.query('SELECT FROM planned_return')).resolves.toMatchObject({ rowCount: 1 });
    await expect(stranger.query('SELECT FROM person_identity')).resolves.toMatchObject({ rowCount: 1 });
    await expect(stranger.query(`UPDATE person_identity SET changed_at = guard_now()`)).resolves.toMatchObject({ rowCount: 0 });
  });
});

describe('the guard’s inputs', () => {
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
      lodged_at: testNow().toISOString(),
    });
    return id;
  }
  async function resolve(file: CaseFile, id: string, outcome: string): Promise<void> {
    await actAs(acts, SELIM);
    const by = { resolved_by: SELIM.user, resolved_role: SELIM.role, resolved_at: testNow().toISOString() };
    await record(file, 'objection_resolution', { objection_resolution_id: randomUUID(), objection_id: id, revision: 1, outcome, ...by });
  }
  const FINDING = { kind: 'EV-01', outcome: 'adverse', basis: 'issued', issuer_role: 'assessor', valid_from: dayFromNow(0) };
  const found = (file: CaseFile, revision: number) => record(file, 'evidence', { ...FINDING, evidence_id: randomUUID(), revision });

  test('the worker cannot unlink a case that has not been erased', async () => {
    const file = await given();
    const unlink = () => worker.query(`SELECT unlink_case($1, '{}', 2147483647)`, [file.returnId]);
    await expect(unlink()).rejects.toThrow(/Only an erased file/);
    await record(file, 'closing', {
      closing_id: randomUUID(),
      reason: 'duplicate',
      closed_at: testNow().toISOString(),
      recorded_at: testNow().toISOString(),
    });
    await called(worker, file, 'closed');
    await worker.query('SELECT plan_erasures(guard_now(), guard_now(), 100)');
    const updated = await worker.query('UPDATE erasure SET key_destroyed_at = guard_now() WHERE return_id = $1', [file.returnId]);
    expect(updated.rowCount).toBe(1);
    await expect(unlink()).rejects.toThrow(/Only an erased file/);
  });

  test('a person cannot be removed temporarily to obtain an approval', async () => {
    const file = await given();
    const [, companion] = [await addPerson(acts, file), await addPerson(acts, file)];
    await listPersons(outside, file);
    const left = (at: string | null) => acts.query('UPDATE person SET left_at = $2 WHERE person_ref = $1', [companion, at]);
    await left(testNow().toISOString());
    await refused(approve(acts, file), file, /persons-not-reviewed/);
    await expect(left(null)).rejects.toThrow(/entered anew/);
  });

  test.each(['closed', 'withdrawn'])('no role can mark an open case as %s', async (state) => {
    const file = await given();
    for (const client of [acts, projections, worker]) await expect(called(client, file, state)).rejects.toThrow(/do not justify/);
  });

  test('an upheld objection counts on a withdrawn case', async () => {
    const file = await given();
    const objectionId = await objected(file);
    await resolve(file, objectionId, 'upheld');
    await revise(acts, file.returnId, 2, { answers: [objectionId] });
    await acts.query('UPDATE planned_return SET revision = 2 WHERE return_id = $1', [file.returnId]);
    const second = { ...file, reviewId: await addReview(projections, file, { revision: 2, version: 2 }) };
    await addRequest(projections, file.returnId, 2, BASELINE_SERVICES);
    const actId = await record(file, 'withdrawal', {
      withdrawal_id: randomUUID(),
      by: 'authority',
      withdrawn_at: testNow().toISOString(),
      recorded_at: testNow().toISOString(),
    });
    await called(acts, file, 'withdrawn');
    await act(acts, file.returnId, 'retract', actId);
    await expect(approve(acts, second, [OLGA], { revision: 2 })).rejects.toThrow(/G-07/);
  });

  test('a row cannot affect another case’s stop, objection or person', async () => {
    const [file, other] = [await given(), await given()];
    const [stop, her] = [{ stop_id: randomUUID() }, { person_ref: await addPerson(acts, file) }];
    await record(file, 'stop', { ...stop, stopped_by: 'm', stopped_role: 'monitor', stopped_at: testNow().toISOString() });
    await expect(resolve(other, await objected(file), 'dismissed')).rejects.toThrow(/does not resolve/);
    for (const [table, row] of Object.entries({
      stop_end: { ...stop, ended_by: SELIM.user, ended_role: SELIM.role, ended_at: testNow().toISOString() },
      consent: { ...her, code: 'CN-02', given: true, at: testNow().toISOString() },
      recheck: { ...her, kind: 'consent', outcome: 'holds', checked_at: testNow().toISOString() },
    }))
      await expect(record(other, table, { [`${table}_id`]: randomUUID(), ...row })).rejects.toThrow(`${table}_same_case`);
    await record(other, 'closing', {
      closing_id: randomUUID(),
      reason: 'duplicate',
      closed_at: testNow().toISOString(),
      recorded_at: testNow().toISOString(),
    });
    await called(acts, other, 'closed');
    const erase = `INSERT INTO erasure (erasure_id, return_id, part, person_ref, cause, asked_by, asked_at)
      VALUES (gen_random_uuid(), $1, 'person', $2, 'request', $3, guard_now())`;
    await expect(acts.query(erase, [other.returnId, her.person_ref, SELIM.user])).rejects.toThrow(/erasure_same_case/);
  });

  test('only a transfer changes the authority', async () => {
    const own = await connections.open('intake_acts', { organisation: 'authority-east' });
    const { returnId } = await givenCase(own, projections, { organisation: 'authority-east' });
    await expect(own.query('SELECT transfer_case($1, gen_random_uuid())', [returnId])).rejects.toThrow(/by an act on record/);
    await expect(own.query(`UPDATE planned_return SET organisation = 'authority-west'`)).rejects.toThrow(/permission denied/);
  });

  test('a monitor cannot change the case', async () => {
    const monitor = await connections.open('intake_acts', { organisation: 'monitor-rapporteur', roles: 'monitor' });
    const { returnId } = await given();
    await expect(monitor.query(`UPDATE planned_return SET team = 'mine' WHERE return_id = $1`, [returnId])).rejects.toThrow(
      /Neither partners nor monitors/,
    );
  });

  test('evidence cannot be changed on a reviewed or past revision', async () => {
    const [reviewed, past] = [await given(), await given({ review: false })];
    await revise(acts, past.returnId, 2);
    await acts.query('UPDATE planned_return SET revision = 2 WHERE return_id = $1', [past.returnId]);
    for (const file of [reviewed, past]) {
      await expect(found(file, 1)).rejects.toThrow(/by a new revision/);
      const { rows } = await acts.query('SELECT evidence_id, revision FROM evidence WHERE return_id = $1', [file.returnId]);
      await expect(record(file, 'evidence_retraction', rows[0])).rejects.toThrow(/by a new revision/);
    }
  });

  test('evidence cannot be added to a revision that never becomes current', async () => {
    const file = await given();
    await revise(acts, file.returnId, 2);
    await expect(found(file, 2)).rejects.toThrow(/becomes current with it/);
  });

  test('a review of a future revision does not prevent recording a finding', async () => {
    const file = await given({ revision: 2 });
    await acts.query('BEGIN');
    await revise(acts, file.returnId, 2);
    await expect(found(file, 2)).resolves.toBeDefined();
  });

  test.each([{ destination_country: 'GH' }, { destination_country: null }, { destination_region: 'NG-LA' }])(
    'a revision’s destination must match its facts: %j',
    async (other) => {
      const row = {
        revision: 2,
        facts: { destinationCountry: 'NG' },
        destination_country: 'NG',
        persons: [],
        evidence_ends: {},
        recorded_at: testNow().toISOString(),
      };
      await expect(record(await given(), 'return_revision', { ...row, ...other })).rejects.toThrow(/that of the facts/);
    },
  );

  test('a waiver after an additive revision counts for the earlier decision', async () => {
    const file = await given();
    await approve(acts, file);
    await inTransaction(acts, async () => {
      await revise(acts, file.returnId, 2, { additive: true });
      await acts.query('UPDATE planned_return SET revision = 2 WHERE return_id = $1', [file.returnId]);
    });
    await addReview(projections, file, { revision: 2, version: 2, safeguards: safeguards({ open: ['SG-04'] }) });
    await actAs(acts, SARA);
    const lift = { lift_id: randomUUID(), revision: 2, safeguard: 'SG-04', signed_by: SARA.user, signed_role: SARA.role };
    await record(file, 'lift', { ...lift, signed_at: dayFromNow(0) });
    const { rows } = await outside.query('SELECT days_to_object($1, 1) AS days, signature_obstacles($1, 1, 1) AS codes', [file.returnId]);
    expect(rows).toEqual([{ days: 10, codes: ['G-01'] }]);
  });

  test('a waiver cannot be post-dated', async () => {
    const lift = { lift_id: randomUUID(), revision: 1, safeguard: 'SG-04', signed_by: SARA.user, signed_role: SARA.role };
    const file = await given();
    await actAs(acts, SARA);
    await expect(record(file, 'lift', { ...lift, signed_at: dayFromNow(30) })).rejects.toThrow(/in the future/);
  });
});

/**
 * The guard checks what is recorded, not whether it is true. Recording false data needs the password of a service role
 * (docs/reference/asvs.md). These tests show how far such a password reaches.
 */
describe('limits of the guard with a service’s password', () => {
  test('the case-action role can sign in any user’s name, but only on a cleared case', async () => {
    const [file, barred] = [await given({ level: 'high' }), await given({ ...OPEN, level: 'high' })];
    await approve(acts, file, [OLGA, SARA]); // Both signatures come from one connection.
    expect(await seen(file)).toMatchObject({ state: 'approved', standing: 1 });
    await refused(approve(acts, barred, [OLGA, SARA]), barred, /G-03, SG-01/);
  });

  test('the consumer role can forge another service’s message and carry an approval over, but cannot approve', async () => {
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
      await addRequest(projections, file.returnId, 2, BASELINE_SERVICES);
    }
    await addReview(projections, undecided, { version: 2 });
    expect(await seen(approved)).toMatchObject({ approvals: 2, standing: 1 });
    expect(await seen(changed)).toMatchObject({ state: 'suspended', approvals: 1, standing: 0 });
    expect(await seen(undecided)).toMatchObject(NOTHING);
  });
});
