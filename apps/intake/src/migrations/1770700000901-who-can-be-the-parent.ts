import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';
import { reshaped, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

/** SQL: by their age bands the one is under twelve, or at most eight years older than the other. */
const isTooYoung = (parent: string, child: string): string => `(${parent} = '0-11'
  OR ${parent} IN ('12-15', '16-17', 'under-18', '18-20') AND ${child} IN ('12-15', '16-17', '18-20')
  OR ${parent} IN ('12-15', '16-17', 'under-18', '18-20', '21-29') AND ${child} IN ('21-29', '30-59', '60-plus')) IS TRUE`;
const OF_THE_PRINCIPAL = `(jsonb_path_query_first(persons, '$[*] ? (@.role == "principal").ageBand') #>> '{}')`;

const CHANGES: readonly Change[] = [
  ['(persons jsonb)', '(persons jsonb, facts jsonb)'],
  ['AS relation,', "AS relation, x.person ->> 'ageBand' AS age_band,"],
  [
    "c.relation NOT IN ('child', 'son', 'daughter')",
    `(c.relation NOT IN ('child', 'son', 'daughter') OR ${isTooYoung(OF_THE_PRINCIPAL, 'c.age_band')})`,
  ],
  ["('sibling', 'brother', 'sister')", `('sibling', 'brother', 'sister') AND (facts ->> 'familyInvolved' = 'no') IS TRUE`],
  [
    'WHERE p.is_of_age',
    `WHERE NOT ${isTooYoung('p.age_band', 'c.age_band')} AND NOT ${isTooYoung('p.age_band', OF_THE_PRINCIPAL)} AND p.is_of_age`,
  ],
];

const asking = (changes: readonly Change[], before: string, now: string): string => `${reshaped('has_child_without_parent', changes)}
GRANT EXECUTE ON FUNCTION has_child_without_parent TO intake_acts, intake_projections, intake_worker;
${['clearance', 'case_standing', 'supported_standing'].map((name) => inFunction(name, before, now)).join('')}`;
const [OF_PERSONS, WITH_FACTS] = ['has_child_without_parent(v.persons)', 'has_child_without_parent(v.persons, v.facts)'];

/**
 * Whoever was called a parent stood in for a guardian: also one who may have sold the elder sister (SG-31 takes a parent only where the
 * family is not involved), and one who is at most eight years older than the child.
 */
export class WhoCanBeTheParent1770700000901 implements MigrationInterface {
  readonly name = 'WhoCanBeTheParent1770700000901';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`${asking(CHANGES, OF_PERSONS, WITH_FACTS)}

-- What was let through before is looked at now.
DO $$
DECLARE
  ids CONSTANT uuid[] := ARRAY(
    SELECT p.return_id FROM planned_return p JOIN return_revision v USING (return_id, revision)
     WHERE p.state IN ('under-review', 'blocked', 'awaiting-support', 'ready-for-decision', 'approved', 'suspended')
       AND ${WITH_FACTS} ORDER BY 1);
BEGIN
  PERFORM settle_approvals(ids);
  UPDATE planned_return p SET next_change_at = guard_now() WHERE p.return_id = ANY (ids);
END $$;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(asking(undone(CHANGES), WITH_FACTS, OF_PERSONS));
  }
}
