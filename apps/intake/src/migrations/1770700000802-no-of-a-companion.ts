import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';
import { LOOK_AGAIN } from './1768000001000-consent-taken-back.js';
import { reshaped, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const FOR_A_PERSON: Change = ['(of_return uuid)', '(of_return uuid, of_person uuid)'];
const RESHAPED: readonly (readonly [name: string, changes: readonly Change[]])[] = [
  ['consent_withdrawn_elsewhere', [FOR_A_PERSON, ['public.own_files(of_return)', 'public.own_files_of(of_return, of_person)']]],
  ['no_as_companion', [FOR_A_PERSON, ["a.role = 'principal'", 'a.person_ref = of_person']]],
];

const OF_THE_PRINCIPAL = 'greatest(public.consent_withdrawn_elsewhere(of_return), public.no_as_companion(of_return))';

/** Made in one step: between two of them it would not compile. */
const FOR_EACH: readonly Change[] = [
  [`DECLARE\n  said_no CONSTANT timestamptz := ${OF_THE_PRINCIPAL};\nBEGIN`, 'BEGIN'],
  [
    `said_no IS NOT NULL AND NOT EXISTS (
    SELECT FROM public.evidence e JOIN public.person n ON n.return_id = of_return AND n.role = 'principal' AND n.left_at IS NULL`,
    `EXISTS (SELECT FROM public.noes_elsewhere(of_return) n WHERE NOT EXISTS (
    SELECT FROM public.evidence e`,
  ],
  ['x.evidence_id = e.evidence_id));', 'x.evidence_id = e.evidence_id)));'],
  // What her husband signed before she was put on his file is not her consent.
  [
    "(coalesce(e.persons, '{}') = '{}' OR n.person_ref = ANY (e.persons))",
    'coalesce(n.person_ref = ANY (public.persons_concerned(e)), true)',
  ],
];
const missing = (changes: readonly Change[]): string => `${reshaped('is_consent_missing', changes)}
GRANT EXECUTE ON FUNCTION is_consent_missing TO intake_acts;`;

/** Function, what stood in it, and what stands there now. */
const CHANGES = [
  ['consent_withdrawn_at', OF_THE_PRINCIPAL, '(SELECT max(n.said_no) FROM public.noes_elsewhere(of_return) n)'],
  // Whether it is she who travels there, `consent_obstacles` says.
  [
    'suspend_own_files',
    'public.own_files(NEW.return_id) f',
    `(SELECT e.earlier_id FROM public.earlier_file e WHERE e.return_id = NEW.return_id
            UNION SELECT e.return_id FROM public.earlier_file e WHERE e.earlier_id = NEW.return_id) f (file_id)`,
  ],
] as const;

const SETTINGS = 'LANGUAGE plpgsql VOLATILE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';

/** A no on another file was looked up for the principal alone: who had ended her own return left on her husband's, unasked. */
export class NoOfACompanion1770700000802 implements MigrationInterface {
  readonly name = 'NoOfACompanion1770700000802';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
-- Like own_files, for any person of the return: the other files on which she or he is the principal.
CREATE FUNCTION own_files_of(of_return uuid, of_person uuid) RETURNS TABLE (file_id uuid, person_ref uuid) ${SETTINGS} AS $$
BEGIN
  RETURN QUERY
    SELECT DISTINCT f.file_id, b.person_ref
      FROM (SELECT e.earlier_id FROM public.earlier_file e WHERE e.return_id = of_return
            UNION SELECT e.return_id FROM public.earlier_file e WHERE e.earlier_id = of_return) f (file_id)
      JOIN public.person b ON b.return_id = f.file_id AND b.role = 'principal' AND b.left_at IS NULL
      JOIN public.person_token y ON y.return_id = f.file_id AND y.person_ref = b.person_ref AND y.identifying
      JOIN public.person_token x ON x.return_id = of_return AND x.person_ref = of_person AND x.token = y.token AND x.identifying;
END $$;
${RESHAPED.map(([name, changes]) => reshaped(name, changes)).join('')}

-- Those who travel and have said no on another file, in whichever role, and when last.
CREATE FUNCTION noes_elsewhere(of_return uuid) RETURNS TABLE (person_ref uuid, said_no timestamptz) ${SETTINGS} AS $$
BEGIN
  RETURN QUERY
    SELECT s.person_ref, s.at FROM (
      SELECT n.person_ref, greatest(public.consent_withdrawn_elsewhere(of_return, n.person_ref), public.no_as_companion(of_return, n.person_ref)) AS at
        FROM public.person n WHERE n.return_id = of_return AND n.left_at IS NULL) s
     WHERE s.at IS NOT NULL;
END $$;
REVOKE ALL ON FUNCTION own_files_of, noes_elsewhere FROM PUBLIC;
${CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join('')}
${missing(FOR_EACH)}
${LOOK_AGAIN}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join('')}
${missing(undone(FOR_EACH))}
${RESHAPED.map(([name, changes]) => reshaped(name, undone(changes))).join('')}
DROP FUNCTION noes_elsewhere, own_files_of;`);
  }
}
