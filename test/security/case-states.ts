import { randomUUID } from 'node:crypto';
import type { ReturnState } from '@safeguard/contracts';
import { APPROVE, REFUSE } from '../../apps/intake/test/acting-intake.js';
import type { ActingIntake } from '../../apps/intake/test/acting-intake.js';
import type { CaseFile } from '../../apps/intake/test/case-file.js';

type CaseFactory = (intake: ActingIntake) => Promise<CaseFile>;

/**
 * Writes rows as a superuser, bypassing the guards, for states that need years, partners or journeys. The cases need only be readable, not
 * valid.
 */
async function withRows(
  intake: ActingIntake,
  file: CaseFile,
  ...statements: readonly (readonly [string, readonly unknown[]])[]
): Promise<CaseFile> {
  await intake.outside.query(`SET session_replication_role = replica`);
  for (const [sql, values] of statements) await intake.outside.query(sql, [file.returnId, ...values]);
  await intake.outside.query(`SET session_replication_role = origin`);
  return file;
}

async function approved(intake: ActingIntake): Promise<CaseFile> {
  const file = await intake.given();
  const { status, body } = await intake.act('olga.officer', file, 'decision', APPROVE);
  if (status !== 200) throw new Error(`not approved: ${JSON.stringify(body)}`);
  return file;
}

/** The state is derived from actions only if the case has at least one. */
const act = (kind: string): readonly [string, readonly unknown[]] => [
  `INSERT INTO act (act_id, return_id, kind, whose, recorded_by, organisation, channel, happened_at, recorded_at)
   VALUES ($2, $1, $3, 'officer', 'somebody', 'authority-north', 'account', now(), now())`,
  [randomUUID(), kind],
];
const departure = (outside: boolean): readonly [string, readonly unknown[]] => [
  `INSERT INTO departure (departure_id, return_id, outside, revision, approval_id, departed_at, scheduled_arrival_at, recorded_at, act_id)
   VALUES ($2, $1, $3, 1, (SELECT approval_id FROM approval WHERE return_id = $1 AND NOT $3), now() - interval '1 hour', now() - interval '10 minutes', now(), $2)`,
  [randomUUID(), outside],
];
const arrival = (version: number, kind: string): readonly [string, readonly unknown[]] => [
  `INSERT INTO arrival_event (return_id, version, kind, partner_id, at, detail, received_at)
   VALUES ($1, $2, $3, $4, now(), '{"handoverAccepted": true}', now())`,
  [version, kind, randomUUID()],
];

/** Creates a case of authority-north in each state. */
export const IN_STATE: Readonly<Record<ReturnState, CaseFactory>> = {
  draft: async (intake) => {
    const [returnId, caseRef] = [randomUUID(), randomUUID()];
    await intake.acts.query(
      `INSERT INTO planned_return (return_id, case_ref, organisation, revision, state, state_as_of, state_since, registered_at)
       VALUES ($1, $2, 'authority-north', 0, 'draft', now(), now(), now())`,
      [returnId, caseRef],
    );
    return { returnId, caseRef, reviewId: '', confirmationId: '', organisation: 'authority-north' };
  },
  'under-review': (intake) => intake.given({ review: false }),
  'awaiting-support': (intake) => intake.given({ confirmed: null }),
  'ready-for-decision': (intake) => intake.given(),
  blocked: async (intake) => {
    const file = await intake.given();
    await intake.act('olga.officer', file, 'stop', { reasons: 'Held for the tests.' });
    return file;
  },
  approved,
  suspended: async (intake) => {
    const file = await approved(intake);
    await intake.act('olga.officer', file, 'stop', { reasons: 'Held for the tests.' });
    return file;
  },
  refused: async (intake) => {
    const file = await intake.given();
    await intake.act('olga.officer', file, 'decision', REFUSE);
    return file;
  },
  withdrawn: async (intake) => {
    const file = await intake.given();
    await intake.act('olga.officer', file, 'withdrawal', { by: 'authority', reasons: 'The plan is given up for the tests.' });
    return file;
  },
  departed: async (intake) => withRows(intake, await approved(intake), departure(false)),
  'departed-outside': async (intake) => withRows(intake, await intake.given(), act('depart-outside'), departure(true)),
  arrived: async (intake) => withRows(intake, await approved(intake), departure(false), arrival(1, 'confirmed')),
  'in-follow-up': async (intake) =>
    withRows(intake, await approved(intake), departure(false), arrival(1, 'confirmed'), arrival(2, 'follow-up')),
  closed: async (intake) =>
    withRows(intake, await intake.given(), act('close'), [
      `INSERT INTO closing (closing_id, return_id, reason, closed_at, recorded_at, act_id) VALUES ($2, $1, 'duplicate', now(), now(), $2)`,
      [randomUUID()],
    ]),
};
