import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const OWN = 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';

const FUNCTION = `
-- Whether the guard counts a signature of this decision no more, because whoever gave it stands on another side of the case.
CREATE FUNCTION has_barred_signer(of_return uuid, of_revision int, of_attempt int) RETURNS boolean ${OWN} AS $$
BEGIN
  RETURN 'separation-of-duties' = ANY (public.signature_obstacles(of_return, of_revision, of_attempt));
END $$;
REVOKE ALL ON FUNCTION has_barred_signer FROM PUBLIC;
GRANT EXECUTE ON FUNCTION has_barred_signer TO intake_acts, intake_projections, intake_worker;`;

const CAUSES = "json_build_object('causes', u.causes,";
const WITH_SIGNER = `${CAUSES} 'hasBarredSigner', public.has_barred_signer(x.return_id, x.decision_revision, x.attempt),`;
const READERS = ['case_standing', 'supported_standing'];

/** Such an approval was offered for re-confirmation, which the guard refused to everybody, and a new decision was not offered. */
export class SignerChangedSides1775000000202 implements MigrationInterface {
  readonly name = 'SignerChangedSides1775000000202';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`${FUNCTION}
${READERS.map((name) => inFunction(name, CAUSES, WITH_SIGNER)).join('')}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${READERS.map((name) => inFunction(name, WITH_SIGNER, CAUSES)).join('')}
DROP FUNCTION has_barred_signer;`);
  }
}
