import type { MigrationInterface, QueryRunner } from 'typeorm';
import { LOOK_AGAIN } from './1768000001000-consent-taken-back.js';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const THEN = ' THEN public.consent_withdrawn_within(f.file_id)';
// Not the fact `refused`, which a companion's no sets too: her own refusal is told by its paper.
const OR_STATED = `
             OR EXISTS (SELECT FROM public.return_revision v WHERE v.return_id = f.file_id AND v.facts ->> 'consentStatus' = 'withdrawn')
             OR EXISTS (SELECT FROM public.evidence e LEFT JOIN LATERAL unnest(e.persons) named (person_ref) ON true
                  WHERE e.return_id = f.file_id AND e.kind = 'EV-12' AND e.outcome = 'adverse' AND NOT public.travels_along(named.person_ref)
                    AND NOT EXISTS (SELECT FROM public.evidence_retraction x WHERE x.return_id = f.file_id AND x.evidence_id = e.evidence_id))`;
const VISITED = 'v.version > e.version';
const MET = "c.kind = 'confirmed'";

const CHANGES = Object.entries<Change[]>({
  consent_withdrawn_elsewhere: [
    ['k.person_ref <> f.person_ref', 'public.travels_along(k.person_ref)'],
    ['k.person_ref = f.person_ref', 'NOT public.travels_along(k.person_ref)'],
    ['coalesce(c.person_ref, f.person_ref) = f.person_ref', 'NOT public.travels_along(c.person_ref)'],
    [THEN, `${OR_STATED}${THEN}`],
  ],
  harm_reported: [
    [VISITED, `${VISITED} AND NOT v.detail @> '{"notReached": true}' AND NOT v.detail @> '{"stopped": true}'`],
    // Not by the live departure: a call-off, or leaving again, would open what was answered.
    [
      MET,
      `${MET} AND NOT EXISTS (
              SELECT FROM public.departure d WHERE d.return_id = of_return AND d.departed_at > c.at AND d.departed_at <= e.at
                 AND NOT public.is_retracted(of_return, d.act_id))`,
    ],
  ],
  has_lift: [['l.revision = of_revision', 'l.revision >= of_revision']],
});

/**
 * Her no was taken for a companion's once she was entered anew, or hidden by one. "No more visits" ended her silence, and an arrival
 * answered for later departures. A lift after an addition did not weigh on the decision that was re-confirmed with it.
 */
export class NeitherHiddenNorAnswered1781700900000 implements MigrationInterface {
  readonly name = 'NeitherHiddenNorAnswered1781700900000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`LOCK TABLE planned_return IN EXCLUSIVE MODE;${CHANGES.map((each) => changed(...each)).join('')}`);
    // What was let through before is looked at now.
    await db.query(`${LOOK_AGAIN}
SELECT hold_for_earlier_files(ARRAY(SELECT DISTINCT e.return_id FROM arrival_event e
                                     WHERE e.kind = 'missed' OR e.detail @> '{"secondInARow": true}' ORDER BY 1));
SELECT settle_approvals(ARRAY(SELECT DISTINCT l.return_id FROM lift l ORDER BY 1));
UPDATE planned_return SET next_change_at = guard_now()
 WHERE state IN ('approved', 'suspended') AND return_id IN (SELECT l.return_id FROM lift l)
    OR state IN ('awaiting-support', 'ready-for-decision', 'suspended') AND EXISTS (SELECT FROM noes_elsewhere(return_id));`);
  }

  async down(db: QueryRunner): Promise<void> {
    for (const [name, changes] of CHANGES) await db.query(changed(name, undone(changes)));
  }
}
