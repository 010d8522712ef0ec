import type { Tx } from '@safeguard/persistence';
import type { ActiveDeparture } from '../../case/state/case-snapshot.js';
import { ABORTED_DEPARTURE } from './aborted-departure-sql.js';
import type { DepartureRecord, Notification, Recheck } from './departure-obstacles.js';
import type { FamilyElsewhere, FamilyStatus } from './family.js';

const NOT_RETRACTED = 'NOT EXISTS (SELECT FROM act a WHERE a.return_id = x.return_id AND a.retracts = x.act_id)';

export type StoredDepartureRecord = Omit<
  DepartureRecord,
  'journeyChangedAt' | 'contactsStatedAt' | 'isReceiverUnaccepted' | 'isPartnerUncalled' | 'departsAt' | 'arrivesAt' | 'family'
>;

/** Loads the data that the departure guards need besides the case snapshot. Retracted actions are left out. */
export async function departureRecord(
  tx: Tx,
  returnId: string,
  decision: { readonly revision: number; readonly attempt: number } | null,
): Promise<StoredDepartureRecord> {
  const of = [returnId, decision?.revision ?? 0, decision?.attempt ?? 0];
  const rechecks = await tx.query<Recheck[]>(
    `SELECT x.kind, x.outcome, x.person_ref AS "personRef", x.checked_at AS "checkedAt", is_travel_replanned_since($1, x.checked_at) AS "plannedSince",
            x.recheck_id = ANY (failed_checks_awaiting_evidence($1)) AS "awaitsPaper"
       FROM recheck x WHERE x.return_id = $1 AND ${NOT_RETRACTED}`,
    [returnId],
  );
  const notifications = await tx.query<Notification[]>(
    `SELECT CASE WHEN x.understood THEN still_notified(x) ELSE x.told END AS told,
            x.told_at AS "toldAt", x.understood, x.last_day::text AS "lastDay", x.last_day_ends_at AS "end" FROM notified x
      WHERE x.return_id = $1 AND x.decision_revision = $2 AND x.attempt = $3 AND ${NOT_RETRACTED}
        -- A notification that the return is on hold gave neither reasons nor a last day to object.
        AND NOT (x.understood AND was_on_hold($1, $2, $3, x.told_at))
        -- A later notification of a refusal left nothing to object to. The person must be notified again, even if that refusal was
        -- retracted.
        AND NOT EXISTS (SELECT FROM notified r WHERE r.return_id = $1 AND r.told_at > x.told_at AND (r.decision_revision, r.attempt) <> ($2, $3)
                           AND NOT EXISTS (SELECT FROM act b WHERE b.return_id = $1 AND b.retracts = r.act_id))
      ORDER BY x.last_day_ends_at, x.told_at DESC`,
    of,
  );
  const [rest] = await tx.query<Omit<StoredDepartureRecord, 'rechecks' | 'notifications'>[]>(
    `SELECT ARRAY(SELECT n.person_ref::text FROM person n WHERE n.return_id = $1 AND n.left_at IS NULL) AS persons, are_all_identified($1) AS identified,
            has_parent_elsewhere($1) AS "parentElsewhere", named_parent($1) AS "namedParent", is_parent_in_doubt($1) AS "parentInDoubt",
            has_adult_along($1) AS "adultAlong", leaves_child_of_former_family($1) AS "leavesChildOfFormerFamily",
            lacks_consent_to_inform_partner($1) AS "unnamedToPartner",
            (SELECT json_build_object('timeZone', c.time_zone, 'weekend', c.weekend, 'holidays', c.holidays) FROM calendar_of($1) c) AS calendar,
            (SELECT greatest(max(x.at), max(d.departed_at), reconfirmed_at($1)) FROM departure_event x JOIN departure d USING (return_id, departure_id)
              WHERE x.return_id = $1 AND x.kind <> 'diverted' AND ${NOT_RETRACTED}) AS "resumedAt",
            ARRAY(SELECT DISTINCT j.arrives_at FROM journey j JOIN journey_return r USING (journey_id, version) WHERE r.return_id = $1) AS "plannedArrivals",
            (SELECT max(c.accepted_arrival_at) FROM support_confirmation c WHERE c.return_id = $1 AND c.status = 'standing' AND c.lead) AS "acceptedArrivalAt",
            EXISTS (SELECT FROM support_confirmation c WHERE c.return_id = $1 AND c.status = 'standing' AND c.lead AND c.conditional) AS "ledOnConditions",
            ARRAY(SELECT unnest(c.authority_conditions) FROM support_confirmation c WHERE c.return_id = $1 AND c.status = 'standing') AS "authorityConditions",
            ARRAY(SELECT to_json(s) FROM unplanned_stops($1) s) AS "unplannedStops", needs_fitness_check_per_journey($1) AS "fitForOneJourney",
            was_represented($1, signed.at) AS represented, signed.at AS "signedAt"
       FROM (SELECT max(d.decided_at) AS at FROM decision d WHERE d.return_id = $1 AND d.revision = $2 AND d.attempt = $3) signed`,
    of,
  );
  if (rest === undefined) throw new Error('a query without a condition gave no row');
  return { ...rest, rechecks, notifications };
}

/** Whether clearance depends on something recorded after the person left. The guards read the current file, so this needs its own check. */
export async function isClearedAfterwards(tx: Tx, returnId: string, departedAt: Date): Promise<boolean> {
  const [{ late }] = await tx.query<[{ late: boolean }]>('SELECT is_cleared_afterwards($1, $2) AS late', [returnId, departedAt]);
  return late;
}

export async function familyStatusOf(tx: Tx, returnId: string, journeyId: string | null, departedAt: Date): Promise<FamilyStatus> {
  const [found] = await tx.query<FamilyStatus[]>(
    `SELECT coalesce(array_agg(o.case_ref::text) FILTER (WHERE has_left_family(o.return_id)), '{}') AS gone,
            coalesce(array_agg(o.case_ref::text) FILTER (WHERE was_separated_from(p.return_id, o.return_id, $3)), '{}') AS separated,
            coalesce(array_agg(o.case_ref::text) FILTER (WHERE has_boarded(o.return_id, $2)), '{}') AS boarded,
            coalesce(array_agg(o.case_ref::text) FILTER (WHERE has_child_here(o.return_id)), '{}') AS "withChildHere"
       FROM planned_return p JOIN planned_return o ON o.party_id = p.party_id AND o.return_id <> p.return_id WHERE p.return_id = $1`,
    [returnId, journeyId, departedAt],
  );
  return found ?? { gone: [], separated: [], boarded: [], withChildHere: [] };
}

/** Returns the status of family members that row-level security hides from the other queries in this file. */
export async function familyElsewhere(tx: Tx, returnId: string): Promise<FamilyElsewhere> {
  const [found] = await tx.query<[FamilyElsewhere]>(
    'SELECT is_waited_for AS "isWaitedFor", child_stays AS "childStays", concerns_child AS "concernsChild" FROM family_elsewhere($1)',
    [returnId],
  );
  return found;
}

/** Returns the `with-parent` children that name this return as their parent, or that name none and may be its children. */
export function childrenOf(tx: Tx, returnId: string): Promise<{ readonly caseRef: string }[]> {
  return tx.query(
    `SELECT o.case_ref AS "caseRef"
       FROM planned_return p JOIN planned_return o ON o.party_id = p.party_id AND o.return_id <> p.return_id
      WHERE p.return_id = $1 AND may_be_child_of(o.return_id, $1)`,
    [returnId],
  );
}

/** Returns the kind of a party, or undefined if it does not exist. */
export async function partyKind(tx: Tx, partyId: string): Promise<string | undefined> {
  const rows = await tx.query<{ kind: string }[]>('SELECT kind FROM party WHERE party_id = $1', [partyId]);
  return rows[0]?.kind;
}

/** Returns the ids in `returnIds` whose returns were removed from a family group. */
export async function removedFromFamily(tx: Tx, returnIds: readonly string[]): Promise<string[]> {
  const rows = await tx.query<{ return_id: string }[]>(
    'SELECT return_id FROM planned_return WHERE return_id = ANY ($1) AND former_parties IS NOT NULL',
    [returnIds],
  );
  return rows.map((row) => row.return_id);
}

/** Adds the returns to a family group, and creates the group if it is new. Returns the ids of all returns in the group. */
export async function joinFamily(tx: Tx, partyId: string, organisation: string, returnIds: readonly string[]): Promise<string[]> {
  await tx.query(
    `INSERT INTO party (party_id, organisation, kind, created_at)
     SELECT $1, $2, 'family', guard_now() WHERE NOT EXISTS (SELECT FROM party WHERE party_id = $1)`,
    [partyId, organisation],
  );
  await tx.query('UPDATE planned_return SET party_id = $1 WHERE return_id = ANY ($2)', [partyId, returnIds]);
  const members = await tx.query<{ id: string }[]>('SELECT return_id AS id FROM planned_return WHERE party_id = $1', [partyId]);
  return members.map(({ id }) => id);
}

export async function abortedDepartureOf(
  tx: Tx,
  returnId: string,
): Promise<Pick<ActiveDeparture, 'departureId' | 'departedAt'> | undefined> {
  const rows = await tx.query<{ departureId: string; departedAt: Date }[]>(ABORTED_DEPARTURE, [returnId]);
  return rows[0];
}

export async function isDivertedSince(tx: Tx, returnId: string, departureId: string, since: Date): Promise<boolean> {
  const rows = await tx.query<unknown[]>(
    `SELECT FROM departure_event WHERE return_id = $1 AND departure_id = $2 AND kind = 'diverted' AND at > $3 LIMIT 1`,
    [returnId, departureId, since],
  );
  return rows.length > 0;
}
