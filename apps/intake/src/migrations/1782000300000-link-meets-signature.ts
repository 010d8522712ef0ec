import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const KEY = `hashtext('linked-account'), hashtext(e.account)`;

const SETTLE = 'PERFORM public.settle_signatures(';
const LINKING: readonly Change[] = [
  [
    SETTLE,
    `PERFORM pg_advisory_xact_lock(hashtext('linked-person'), hashtext(l.person)) FROM (SELECT DISTINCT person FROM linked ORDER BY 1) l;
  -- The first request of somebody with one account may be a stop: it waits for no link of others.
  IF NOT EXISTS (SELECT FROM linked l WHERE cardinality(public.accounts_of_person(l.user_id)) > 1) THEN RETURN NULL; END IF;
  -- One after the other: two at once would each see half of the person.
  PERFORM pg_advisory_xact_lock(hashtext('account_person'));
  PERFORM pg_advisory_xact_lock(${KEY})
     FROM linked l, public.accounts_of_person(l.user_id) s (same), unnest(s.same) e (account) WHERE cardinality(s.same) > 1;
  ${SETTLE}`,
  ],
];

const COMPARE = 'IF public.eyes_of(NEW.return_id, actor) && others THEN';
/** A signer does not wait: they hold the return, which the link may want, and so may a stop. */
const SIGNING: readonly Change[] = [
  [
    COMPARE,
    `IF TG_TABLE_NAME IN ('decision', 'approval') THEN
    IF EXISTS (SELECT FROM unnest(public.eyes_of(NEW.return_id, actor)) e (account) WHERE NOT pg_try_advisory_xact_lock_shared(${KEY})) THEN
      RAISE EXCEPTION 'Accounts of the signer are being linked' USING ERRCODE = 'lock_not_available';
    END IF;
  END IF;
  ${COMPARE}`,
  ],
];

/** A link did not see a signature that was being written, nor the signature the link; and departure does not ask who re-confirmed. */
export class LinkMeetsSignature1782000300000 implements MigrationInterface {
  readonly name = 'LinkMeetsSignature1782000300000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(changed('settle_linked_accounts', LINKING) + changed('refuse_both_sides', SIGNING));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(changed('settle_linked_accounts', undone(LINKING)) + changed('refuse_both_sides', undone(SIGNING)));
  }
}
