import type { MigrationInterface, QueryRunner } from 'typeorm';

/** An offer that is made anew takes the terms of its day: a counter-offer has to remember those that its partner saw. */
export class TermsProposedOn1780500000100 implements MigrationInterface {
  readonly name = 'TermsProposedOn1780500000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE offer_note ADD funding jsonb;
-- Where the offer was made anew since, they are not known: '{}' matches none, and the partner answers itself.
UPDATE offer_note n SET funding = CASE WHEN o.offered_at <= n.asked_at THEN o.funding ELSE '{}' END
  FROM offer o WHERE o.offer_id = n.offer_id AND n.kind = 'counter-offer' AND n.state IN ('open', 'accepted');`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE offer_note DROP funding');
  }
}
