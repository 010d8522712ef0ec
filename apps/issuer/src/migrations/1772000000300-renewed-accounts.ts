import type { MigrationInterface, QueryRunner } from 'typeorm';

/** When an account was last set up anew: what was proved until then may have been with the lost device. */
export class RenewedAccounts1772000000300 implements MigrationInterface {
  readonly name = 'RenewedAccounts1772000000300';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
    ALTER TABLE account ADD renewed_at timestamptz;
    UPDATE account a SET renewed_at = r.at
      FROM (SELECT account_id, max(accepted_at) AS at FROM invitation WHERE renews GROUP BY account_id) r WHERE r.account_id = a.account_id;
    GRANT UPDATE (renewed_at) ON account TO issuer_app;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE account DROP renewed_at');
  }
}
