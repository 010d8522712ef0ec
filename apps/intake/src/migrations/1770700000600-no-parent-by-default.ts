import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const BY_AGE = [
  `public.named_parent(of_return) IS NULL AND NOT EXISTS (
    SELECT FROM public.planned_return p JOIN public.return_revision child USING (return_id, revision)
      JOIN public.party f ON f.party_id = p.party_id AND f.kind = 'family'
      JOIN public.planned_return other ON other.party_id = p.party_id AND other.return_id <> p.return_id
      JOIN public.return_revision v ON v.return_id = other.return_id AND v.revision = other.revision
     WHERE p.return_id = of_return AND NOT public.is_replaced_file(other.return_id)
       AND public.is_reviewed_as_adult(other.return_id)
       AND (v.facts ->> 'ageBand' IN ('30-59', '60-plus') OR v.facts ->> 'ageBand' IN ('18-20', '21-29') AND child.facts ->> 'ageBand' = '0-11'));`,
  'public.named_parent(of_return) IS NULL;',
] as const;
const WHOEVER_MAY_BE = [
  'coalesce(other.case_ref = public.named_parent(of_return), NOT public.is_replaced_file(other.return_id))',
  'other.case_ref = public.named_parent(of_return)',
] as const;
const WAITS = 'public.waits_for_family(child.return_id, of_return, j, departed_at)';
const WITH_ALL = [
  `${WAITS}
       -- A child that names nobody leaves with all of its family only.
       OR public.named_parent(child.return_id) IS NULL AND EXISTS (
         SELECT FROM public.planned_return other
          WHERE other.party_id = child.party_id AND other.return_id NOT IN (of_return, child.return_id) AND NOT public.is_replaced_file(other.return_id)
            AND NOT public.has_boarded(other.return_id, j.journey_id) AND NOT public.is_cleared_for(other, j, departed_at)) THEN`,
  `${WAITS} THEN`,
] as const;

/** Age says nothing of kinship: an "aunt" of thirty was taken for the mother, and the child left with her without guardian or care arrangement. */
export class NoParentByDefault1770700000600 implements MigrationInterface {
  readonly name = 'NoParentByDefault1770700000600';

  /** `is_replaced_file` stays: replicas of the version before ask it at every departure of a family. */
  async up(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('is_parent_in_doubt', ...BY_AGE)}
${inFunction('journey_obstacles', ...WHOEVER_MAY_BE)}
${inFunction('strands_child', ...WITH_ALL)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('strands_child', WITH_ALL[1], WITH_ALL[0])}
${inFunction('journey_obstacles', WHOEVER_MAY_BE[1], WHOEVER_MAY_BE[0])}
${inFunction('is_parent_in_doubt', BY_AGE[1], BY_AGE[0])}`);
  }
}
