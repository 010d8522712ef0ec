import type { Tx } from '@safeguard/persistence';
import type { Portion } from '@safeguard/platform';
import type { Outdated } from '../review/outdated.js';
import type { OutdatedGroup } from './outdated-group.js';

const OPEN = 'is_open AND review_id IS NOT NULL';
const LOCKED = `
  SELECT case_ref AS "caseRef", revision, authority, country, region, outcome_digest AS "outcomeDigest", ends_on::text AS "endsOn", due_on::text AS "dueOn", scheme, signature, signature_ends::text AS "signatureEnds",
    window_latest::text AS "windowLatest", assessed_first::text AS "assessedFirst", assessed_last::text AS "assessedLast", own_notes AS "ownNotes",
    coalesce(transit, '{}') AS transit, route_crisis::text AS "routeCrisis"
  FROM reviewed_return`;
const PASSING_OVER_LOCKED = 'LIMIT $1 FOR NO KEY UPDATE SKIP LOCKED';
const WAITING = 'ORDER BY case_ref LIMIT $1 FOR NO KEY UPDATE';

/** Whether there are cases whose day has come, or of another rulebook. Each is a probe of an index. */
export async function outdatedGroups(tx: Tx, rulebookDigest: string, today: string): Promise<OutdatedGroup[]> {
  return tx.query(
    `SELECT 'expired' AS cause WHERE EXISTS (SELECT FROM reviewed_return WHERE due_on <= $2 AND ${OPEN})
     UNION ALL
     SELECT 'rulebook-changed' WHERE EXISTS (SELECT FROM reviewed_return WHERE rulebook_digest < $1 AND ${OPEN})
          OR EXISTS (SELECT FROM reviewed_return WHERE rulebook_digest > $1 AND ${OPEN})`,
    [rulebookDigest, today],
  );
}

/**
 * Cases of a group, locked. Of those that a whole index names, what another worker holds is left to it. Named ones are waited for, in order
 * of reference as all who write several: who held them may have reviewed them by an older profile, and what is current by then is left out.
 */
export async function takeOutdated(
  tx: Tx,
  group: OutdatedGroup,
  {
    rulebookDigest,
    today,
    only,
    limit,
    except,
  }: Portion & { readonly rulebookDigest: string; readonly today: string; readonly only: string | null },
): Promise<Outdated[]> {
  const take = async (condition: string, values: readonly unknown[], inOrder: string): Promise<Outdated[]> => {
    const rows = await tx.query<Row[]>(
      `${LOCKED} WHERE ${condition} AND ${OPEN} ${only === null ? '' : `AND case_ref = $${String(values.length + 2)}`} ${inOrder}`,
      [limit, ...values, ...(only === null ? [] : [only])],
    );
    return rows.map(outdatedOf);
  };
  // Named ones are never passed over: their destination would be taken for settled.
  const first = (column: string, comparison: string, value: string): Promise<Outdated[]> =>
    take(`${column} ${comparison} $2 AND case_ref::text <> ALL ($3)`, [value, except], `ORDER BY ${column} ${PASSING_OVER_LOCKED}`);
  switch (group.cause) {
    case 'expired':
      return first('due_on', '<=', today);
    case 'profile-changed':
      return take('case_ref = ANY ($2::uuid[]) AND profile_version < $3', [group.caseRefs, group.version], WAITING);
    case 'crisis-on-the-way':
      return take('case_ref = ANY ($2::uuid[])', [group.caseRefs], WAITING);
    case 'rulebook-changed': {
      const before = await first('rulebook_digest', '<', rulebookDigest);
      return before.length > 0 ? before : first('rulebook_digest', '>', rulebookDigest);
    }
    default:
      return group satisfies never;
  }
}

type Row = Omit<Outdated, 'signature'> & Outdated['signature'];

function outdatedOf({ scheme, signature, signatureEnds, windowLatest, assessedFirst, assessedLast, ownNotes, ...row }: Row): Outdated {
  return { ...row, signature: { scheme, signature, signatureEnds, windowLatest, assessedFirst, assessedLast, ownNotes } };
}
