import { randomInt } from 'node:crypto';
import { EVIDENCE_KIND_CODES } from '@safeguard/contracts';
import { ActingIntake } from '../../../test/acting-intake.js';
import { act, addPerson, revise } from '../../../test/case-file.js';
import type { CaseFile } from '../../../test/case-file.js';
import { isForPlace } from '../evidence/evidence-scope.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await ActingIntake.start();
});
afterAll(() => intake.stop());

/** One revision, with its destination (a country or region) and the evidence filed with it. Days are relative to today. */
interface Step {
  readonly to?: string;
  readonly outcome?: 'adverse' | 'favourable';
  readonly dated?: number;
  readonly filed?: number;
  readonly safeguards?: readonly string[];
  readonly facts?: object;
}
const found = (more: Step = {}): Step => ({ outcome: 'adverse', dated: -3, ...more });
const answered = (more: Step = {}): Step => ({ outcome: 'favourable', dated: -1, ...more });

async function record({ returnId }: CaseFile, revision: number, kind: string, step: Step): Promise<void> {
  const { to = 'NG-LA', outcome, dated, filed = 0, safeguards = null, facts = {} } = step;
  await revise(intake.acts, returnId, revision, { country: to.slice(0, 2) });
  await intake.outside.query(
    `UPDATE return_revision SET destination_region = $3, recorded_at = guard_now() + $4::int * interval '24 hours', facts = facts || $5
      WHERE return_id = $1 AND revision = $2`,
    [returnId, revision, to.length > 2 ? to : null, filed, facts],
  );
  await intake.acts.query('BEGIN');
  if (outcome !== undefined) {
    await intake.acts.query(
      `INSERT INTO evidence (is_written, return_id, evidence_id, revision, kind, outcome, basis, issuer_role, valid_from, safeguards, act_id)
       VALUES (true, $1, gen_random_uuid(), $2, $3, $4, 'shown', 'assessor', (guard_now() AT TIME ZONE 'UTC')::date + $5::int, $6, $7)`,
      [returnId, revision, kind, outcome, dated, safeguards, await act(intake.acts, returnId, 'add-evidence')],
    );
  }
  await intake.acts.query('UPDATE planned_return SET revision = $2 WHERE return_id = $1', [returnId, revision]);
  await intake.acts.query('COMMIT');
}

/** Creates the next case of a person whose first case went through these steps and was withdrawn. */
async function registeredAfter(kind: string, steps: readonly Step[]): Promise<CaseFile> {
  const [token, first] = [randomInt(2 ** 47), await intake.given()];
  await addPerson(intake.acts, first, token);
  for (const [at, step] of steps.entries()) await record(first, at + 2, kind, step);
  const givenUp = { by: 'authority', reasons: 'The plan is given up and made anew.' };
  expect((await intake.act('olga.officer', first, 'withdrawal', givenUp, { revision: steps.length + 1 })).body.state).toBe('withdrawn');
  const next = await intake.given();
  await addPerson(intake.acts, next, token);
  return next;
}
const isOnHold = async (file: CaseFile): Promise<boolean> => (await intake.count('stop', file, "cause = 'same-person'")) > 0;

const TRANSFER = { responsibleStateTransfer: 'yes' };
const BOTH = ['SG-10', 'SG-15'];

test.each<[string, string, Step[]]>([
  ['for another country, and the return moved back', 'EV-31', [found(), answered({ to: 'GH' }), {}]],
  ['for another country, to which the return still leads', 'EV-31', [found(), answered({ to: 'GH' })]],
  ['for a country to which the return leads no more', 'EV-31', [found({ to: 'GH' }), answered({ to: 'GH' }), {}]],
  ['for another region', 'EV-02', [found(), answered({ to: 'NG-ED' })]],
  ['for the region that was named next', 'EV-02', [found(), answered({ to: 'NG' }), { to: 'NG-ED' }, {}]],
  ['for another state that takes the claim over', 'EV-09', [found({ facts: TRANSFER }), answered({ to: 'GH' })]],
  ['on another safeguard', 'EV-34', [found({ safeguards: ['SG-10'] }), answered({ safeguards: ['SG-15'] })]],
  ['on one of two safeguards', 'EV-34', [found({ safeguards: BOTH }), answered({ safeguards: ['SG-15'] })]],
  ['that was on file before, dated ahead', 'EV-10', [answered({ filed: -3 }), found()]],
])('a finding carries over to the next case despite evidence %s', async (_, kind, steps) => {
  expect(await isOnHold(await registeredAfter(kind, steps))).toBe(true);
});

test.each<[string, string, Step[]]>([
  ['for the place, to which the return came back', 'EV-02', [found(), answered(), { to: 'GH' }, {}]],
  ['for the place that was named next', 'EV-02', [found({ to: 'NG' }), answered({ to: 'NG' }), {}]],
  ['on each safeguard', 'EV-34', [found({ safeguards: BOTH }), ...BOTH.map((code) => answered({ safeguards: [code] }))]],
  ['that was on file before an older finding came in', 'EV-10', [answered({ filed: -1 }), found()]],
  ['dated ahead, but filed after the day of the finding', 'EV-10', [answered({ filed: -2 }), found()]],
  ['dated ahead in answer to the finding', 'EV-10', [found({ filed: -3 }), answered({ filed: -3 })]],
])('a finding is answered by evidence %s', async (_, kind, steps) => {
  expect(await isOnHold(await registeredAfter(kind, steps))).toBe(false);
});

test.each(['GH', 'NG-ED'])('the database binds the same kinds to a place as a revision does: %s', async (to) => {
  const file = await intake.given();
  await record(file, 2, 'EV-01', found());
  await record(file, 3, 'EV-01', answered({ to }));
  const { rows } = await intake.outside.query<{ kind: string }>(
    `SELECT k.kind FROM unnest($2::text[]) k (kind), evidence n, evidence e
      WHERE n.return_id = $1 AND n.revision = 3 AND e.return_id = $1 AND e.revision = 2
        AND NOT is_for_place_of(jsonb_populate_record(n, jsonb_build_object('kind', k.kind)), e) ORDER BY 1`,
    [file.returnId, EVIDENCE_KIND_CODES],
  );
  const madeFor = { country: to.slice(0, 2), region: to.length > 2 ? to : null, transit: null };
  const lagos = { destinationCountry: 'NG', destinationRegion: 'NG-LA' };
  const bound = EVIDENCE_KIND_CODES.filter((kind) => !isForPlace({ kind, outcome: 'favourable', madeFor }, lagos));
  expect(rows.map(({ kind }) => kind)).toEqual(bound);
});
