import { RETURN_STATES } from '@safeguard/contracts';
import type { OverallLevel } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { KNOWN_LEVEL, LEVEL, sortKeyOf } from './list-columns.js';
import type { ColumnOrder } from './list-columns.js';
import { ACTS_IN_PERSON, ACTS_TODAY, awaitsSecondOfOthers, HAS_CHILD, narrowedTo, STANDS_IN, valuesOf } from './list-filter.js';
import type { Narrowing, Place, Reach } from './list-filter.js';
import type { StoredTurn } from './list-step.js';

export interface ListRow extends StoredTurn {
  readonly returnId: string;
  readonly caseRef: string;
  readonly authority: string;
  readonly revision: number;
  /** Asked only of an enforced return that is ready for a decision. */
  readonly consentWithdrawnAt: Date | null;
  readonly since: Date;
  readonly dueAt: Date | null;
  readonly registeredAt: Date;
  readonly responsibleOfficer: string | null;
  readonly actsInPerson: string | null;
  /** Of whoever acts today and the reader, those who may not take the next step. */
  readonly barred: readonly string[];
  readonly team: string | null;
  readonly destinationCountry: string | null;
  readonly destinationRegion: string | null;
  readonly windowEarliest: string | null;
  readonly windowLatest: string | null;
  readonly level: OverallLevel | null;
  readonly knownLevel: OverallLevel | null;
  readonly returnBasis: string | null;
  readonly hasChild: boolean;
  readonly news: readonly string[] | null;
  readonly position: readonly string[];
}

export interface ListFilter extends Narrowing {
  /** Whose cases these can be at all: row-level security decides, this only spares it the rows of everybody else. */
  readonly of: Reach;
  /** Who reads: what is new is new to them, and what waits for them comes first. */
  readonly reader: { readonly userId: string; readonly roles: readonly string[] };
  readonly states?: readonly string[];
  readonly awaitsSecondSignature?: boolean;
  /** Returns that a search found; undefined where nothing is searched for. */
  readonly returnIds?: readonly string[];
  readonly order: ListOrder;
  /** Of the names by which destinations are sorted. */
  readonly language?: string | undefined;
  /** Position of the last row of the page before. */
  readonly after?: readonly string[];
  readonly limit: number;
}

/**
 * Returns that need nobody come last. Written as the index has it, and not with `coalesce`: PostgreSQL takes that for leaky, and would
 * look for the start of a later page row by row, behind row-level security.
 */
const DUE = "(CASE WHEN p.due_at IS NULL THEN 'infinity' ELSE p.due_at END)";

/** Whether the next step is of a role of the reader, that of a colleague who answers for the case, somebody else's or nobody's. */
const rankOf = (turn: string, roles: string): string =>
  `(CASE WHEN ${turn} = 'officer' AND ${roles}::text[] && '{officer,senior-officer}' THEN 1 WHEN ${turn} = ANY (${roles}::text[]) THEN 0
         WHEN ${turn} = 'nobody' THEN 3 ELSE 2 END)`;

/** The next step of the return `p` is an officer's, and the reader answers for it today. */
const isOwnTurn = (reader: string): string => `(p.turn_of = 'officer' AND ${ACTS_TODAY} = ${reader})`;

interface Order {
  /** `rank`: of a row, or of all rows of the group that it is read from. */
  readonly by: (rank: string) => string;
  /** What says where a page ended. */
  readonly position: (rank: string) => string;
  readonly after: (position: readonly string[], rank: string) => string;
}

const ORDERS = {
  newest: {
    by: () => 'p.return_id DESC',
    position: () => 'ARRAY[p.return_id::text]',
    after: ([id = '']) => `p.return_id < ${id}::uuid`,
  },
  due: {
    by: (rank) => `${rank}, ${DUE}, p.return_id`,
    position: (rank) =>
      `ARRAY[${rank}::text, coalesce(to_char(p.due_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"'), 'infinity'), p.return_id::text]`,
    // One start for each rank, so that an index finds it: ranks that were shown are left out, those to come begin at their beginning.
    after: ([last = '', due = '', id = ''], rank) =>
      `${rank} >= ${last}::int AND (${DUE}, p.return_id) > (CASE ${rank} WHEN ${last}::int THEN ${due}::timestamptz ELSE '-infinity' END, ${id}::uuid)`,
  },
} as const satisfies Record<string, Order>;
export type ListOrder = keyof typeof ORDERS | ColumnOrder;

/** No index serves an order by column: each page reads all returns that match the filter. */
function orderOf({ order, language }: ListFilter): Order {
  if (order === 'newest' || order === 'due') return ORDERS[order];
  const { key, isDescending } = sortKeyOf(order, language);
  const [direction, beyond] = isDescending ? ['DESC', '<'] : ['ASC', '>'];
  return {
    by: () => `${key} ${direction}, p.return_id ${direction}`,
    position: () => `ARRAY[${key}, p.return_id::text]`,
    after: ([last = '', id = '']) => `(${key}, p.return_id) ${beyond} (${last}::text, ${id}::uuid)`,
  };
}

/** When a record that was asked for (`q`) is overdue, as the timeline has it. */
const DAY_AFTER = `(q.due_on + 1)::timestamp AT TIME ZONE 'UTC'`;

/**
 * What others did, what other services said, and that the state changed, since this account last looked at the case: in the kinds of its
 * timeline. Where it never did: `never-opened` of a case that others registered and gave to it, else null. Each is found by its return alone:
 * the index of acts by time names pages by the thousand, and `IS TRUE` keeps PostgreSQL from asking it for every row.
 */
const newsFor = (reader: string): string => `
  coalesce((SELECT ARRAY(SELECT CASE a.payload ->> 'reason' WHEN 'question' THEN 'question' ELSE a.kind END FROM act a WHERE a.return_id = p.return_id AND (a.recorded_at > l.looked_at) IS TRUE AND a.recorded_by <> l.user_id
                UNION SELECT 'state-changed' WHERE p.state_since > l.looked_at
                UNION SELECT 'review-completed' FROM risk_review r WHERE r.return_id = p.return_id AND r.received_at > l.looked_at
                UNION SELECT 'support-' || CASE c.status WHEN 'standing' THEN 'confirmed' ELSE c.status END FROM support_confirmation c
                       WHERE c.return_id = p.return_id AND c.received_at > l.looked_at
                UNION SELECT 'evidence-overdue' FROM evidence_request q WHERE q.return_id = p.return_id AND ${DAY_AFTER} > l.looked_at AND ${DAY_AFTER} <= guard_now()
                       AND coalesce(q.answered_at, q.ended_at, 'infinity') >= ${DAY_AFTER}
                UNION SELECT 'arrival-' || e.kind FROM arrival_event e WHERE e.return_id = p.return_id AND e.received_at > l.looked_at
                ORDER BY 1)
     FROM case_look l WHERE l.return_id = p.return_id AND l.user_id = ${reader}),
    (SELECT ARRAY['never-opened'] FROM act s WHERE p.responsible_officer = ${reader} AND s.return_id = p.return_id AND s.kind = 'submit' AND s.recorded_by <> ${reader} LIMIT 1))`;

/** After a refusal that referred the person for protection, only the notification is left. Null after any other refusal. */
const STEP_AFTER_REFERRAL = `(
  SELECT CASE WHEN (a.payload @> '{"referredForProtection": true}') IS NOT TRUE THEN NULL
              WHEN (SELECT n.understood FROM notified n
                     WHERE n.return_id = p.return_id AND (n.decision_revision, n.attempt) = (d.revision, d.attempt)
                       AND 'person' = ANY (n.told) AND NOT is_retracted(p.return_id, n.act_id)
                     ORDER BY n.notified_id DESC LIMIT 1) THEN 'none'
              ELSE 'notify' END
    FROM decision d JOIN act a ON a.act_id = d.act_id
   WHERE d.return_id = p.return_id AND d.outcome = 'refuse' ORDER BY d.revision DESC, d.attempt DESC LIMIT 1)`;

/** How far an approved return has come. The case page knows more, such as that a lawyer is still to be notified. */
const TRAVEL_STEP = `CASE WHEN p.state = 'refused' THEN ${STEP_AFTER_REFERRAL} WHEN p.state <> 'approved' THEN NULL
  WHEN NOT EXISTS (SELECT FROM notified n WHERE n.return_id = p.return_id AND n.understood
                      AND (n.decision_revision, n.attempt) = (SELECT d.revision, d.attempt FROM decision d WHERE d.return_id = p.return_id
                                                               ORDER BY d.revision DESC, d.attempt DESC LIMIT 1)
                      AND NOT is_retracted(p.return_id, n.act_id)) THEN 'notify'
  WHEN cardinality(journeys_at(p.return_id, 'infinity')) = 0 THEN 'itinerary'
  ELSE 'depart' END`;

interface Groups {
  readonly from: string;
  readonly where: readonly string[];
  /** Of all rows of a group, or else of each row. */
  readonly rank: string;
}

/** Where the values of a statement stand. */
interface Places {
  readonly place: Place;
  readonly reader: string;
  readonly roles: string;
  readonly limit: string;
  /** Of one row. */
  readonly rank: string;
}

/** What the reader answers for, in their own right and as a deputy: an index gives each in order. */
function ownGroups({ of, states = RETURN_STATES, returnIds, order }: ListFilter, { place, reader }: Places): Groups[] {
  if (!('organisation' in of) || returnIds !== undefined || order !== 'due') return [];
  const from = `unnest(${place(states)}::text[]) AS s (state) CROSS JOIN LATERAL`;
  const where = [`p.organisation = ${place(of.organisation)}`, 'p.state = s.state', "p.turn_of = 'officer'"];
  return [`p.responsible_officer = ${reader} AND (${STANDS_IN}) IS NOT TRUE`, `p.deputy = ${reader} AND ${STANDS_IN}`].map((whose) => ({
    from,
    where: [...where, whose],
    rank: '0::int',
  }));
}

/**
 * What the other rows are taken from: of each authority and state (and of whoever has the next step, where that orders them) the first few,
 * so that an index that begins with these gives them in order, however many returns there are and however few of them are wanted.
 */
function groupsOf({ of, states = RETURN_STATES, returnIds, order }: ListFilter, { place, reader, roles, limit, rank }: Places): Groups {
  if ('invited' in of || returnIds !== undefined)
    return {
      from: '',
      where: [
        ...('organisation' in of ? [`p.organisation = ${place(of.organisation)}`] : []),
        ...('otherThan' in of ? [`p.organisation <> ${place(of.otherThan)}`] : []),
        ...('invited' in of
          ? [`p.return_id IN (SELECT a.return_id FROM case_access a WHERE a.user_id = ${place(of.invited)} AND a.ended_at IS NULL)`]
          : []),
        ...(returnIds === undefined ? [] : [`p.return_id = ANY (${place(returnIds)}::uuid[])`]),
        `p.state = ANY (${place(states)}::text[])`,
      ],
      rank,
    };
  const authorities =
    'organisation' in of
      ? `(SELECT ${place(of.organisation)}::text AS name)`
      : `(SELECT name FROM ${valuesOf('organisation')} a WHERE name <> ${place(of.otherThan)})`;
  const byState = `${authorities} a CROSS JOIN unnest(${place(states)}::text[]) AS s (state) CROSS JOIN LATERAL`;
  const where = ['p.organisation = a.name', 'p.state = s.state'];
  if (order !== 'due') return { from: byState, where, rank };
  // Those of colleagues are not looked for while the reader's own fill the page: they may lie behind thousands of these.
  const besideOwn = [`${isOwnTurn(reader)} IS NOT TRUE`, `(t.name <> 'officer' OR (SELECT count(*) FROM own) < ${limit})`];
  return {
    from: `${byState} ${valuesOf('turn_of', 'o.organisation = a.name AND o.state = s.state')} t CROSS JOIN LATERAL`,
    where: [...where, 'p.turn_of = t.name', ...('organisation' in of ? besideOwn : [])],
    rank: rankOf('t.name', roles),
  };
}

/** A query for the rows of the page and some more: the first few of each group. */
function candidates(filter: ListFilter, places: Places): string {
  const { place, reader, limit } = places;
  const order = orderOf(filter);
  const wanted = [...(filter.awaitsSecondSignature === true ? [awaitsSecondOfOthers(reader)] : []), ...narrowedTo(filter, place)];
  const after = filter.after?.map(place);
  const firstOf = ({ from, where, rank }: Groups): string => {
    const conditions = [...where, ...wanted, ...(after === undefined ? [] : [order.after(after, rank)])];
    return `SELECT p.* FROM ${from} (SELECT p.* FROM planned_return p WHERE ${conditions.join(' AND ')} ORDER BY ${order.by(rank)} LIMIT ${limit}) p`;
  };
  const [own, others] = [ownGroups(filter, places).map(firstOf), firstOf(groupsOf(filter, places))];
  return own.length === 0 ? others : `WITH own AS MATERIALIZED (${own.join(' UNION ALL ')}) SELECT * FROM own UNION ALL ${others}`;
}

/**
 * Newest first (ids are made in order of time), or what needs the reader, then what waits for others, each by when it falls due. Both by
 * key: a later page costs what the first does.
 */
export async function listReturns(tx: Tx, filter: ListFilter): Promise<ListRow[]> {
  const values: unknown[] = [];
  const place = (value: unknown): string => `$${String(values.push(value))}`;
  const order = orderOf(filter);
  const [reader, limit] = [`${place(filter.reader.userId)}::text`, `${place(filter.limit)}::int`];
  const roles = filter.order === 'due' ? place(filter.reader.roles) : '';
  const rank = `(CASE WHEN ${isOwnTurn(reader)} THEN 0 ELSE ${rankOf('p.turn_of', roles)} END)`;
  // Of other authorities' cases nobody has to do what officers do.
  const barred =
    'organisation' in filter.of ? `accounts_barred_from_step(p.turn_about, p.return_id, ARRAY[${ACTS_TODAY}, ${reader}])` : `'{}'::text[]`;
  return tx.query<ListRow[]>(
    `SELECT p.return_id AS "returnId", p.case_ref AS "caseRef", p.organisation AS authority, p.revision, p.state,
            p.state_reasons AS reasons, p.state_since AS since, p.due_at AS "dueAt", p.turn_of AS "turnOf", p.registered_at AS "registeredAt",
            p.responsible_officer AS "responsibleOfficer", p.team,
            ${ACTS_IN_PERSON} AS "actsInPerson", ${barred} AS barred,
            CASE WHEN p.state = 'ready-for-decision' AND v.own_wish IS NOT TRUE THEN consent_withdrawn_at(p.return_id) END AS "consentWithdrawnAt",
            v.destination_country AS "destinationCountry",
            v.destination_region AS "destinationRegion", v.window_earliest::text AS "windowEarliest", v.window_latest::text AS "windowLatest",
            nullif(v.facts ->> 'returnBasis', 'unknown') AS "returnBasis", ${HAS_CHILD} AS "hasChild",
            ARRAY(SELECT unnest(string_to_array(split_part(alert.key, '#', 2), '+'))
                    FROM unnest(p.attention) AS alert (key) WHERE alert.key LIKE 'AL-02#_%') AS "statedBars",
            p.turn_about AS "turnAbout", ${'organisation' in filter.of ? TRAVEL_STEP : 'NULL'} AS "travelStep",
            ${LEVEL} AS level, ${KNOWN_LEVEL} AS "knownLevel", ${newsFor(reader)} AS news, ${order.position(rank)} AS position
       FROM (SELECT p.* FROM (${candidates(filter, { place, reader, roles, limit, rank })}) p ORDER BY ${order.by(rank)} LIMIT ${limit}) p
       LEFT JOIN return_revision v ON v.return_id = p.return_id AND v.revision = p.revision
      ORDER BY ${order.by(rank)}`,
    values,
  );
}
