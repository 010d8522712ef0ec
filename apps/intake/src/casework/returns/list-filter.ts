import { AWAY_AFTER_DAYS } from '@safeguard/contracts';

/** What a list of returns is narrowed to within its states. */
export interface Narrowing {
  readonly country?: string;
  readonly returnBasis?: string;
  readonly hasChild?: boolean;
  readonly responsible?: string;
  readonly team?: string;
  readonly travelFrom?: string;
  readonly travelUntil?: string;
}

/** Whose cases a reader may see: their authority's, those they were invited to, or as a monitor all others'. */
export type Reach = { readonly organisation: string } | { readonly invited: string } | { readonly otherThan: string };

/** Puts a value among those of the statement, and says where it stands. */
export type Place = (value: unknown) => string;

/** As somebody asks for it: `me` is whoever asks. */
export function narrowingOf(userId: string, query: Narrowing): Narrowing {
  const { country, returnBasis, hasChild, responsible, team, travelFrom, travelUntil } = query;
  return {
    ...(returnBasis === undefined ? {} : { returnBasis }),
    ...(hasChild === undefined ? {} : { hasChild }),
    ...(country === undefined ? {} : { country }),
    ...(responsible === undefined ? {} : { responsible: responsible === 'me' ? userId : responsible }),
    ...(team === undefined ? {} : { team }),
    ...(travelFrom === undefined ? {} : { travelFrom }),
    ...(travelUntil === undefined ? {} : { travelUntil }),
  };
}

/** `hasStatedChild` of `statementsIn`, for the revision `v`. */
export const HAS_CHILD = `((v.facts ->> 'isChild' = 'yes' OR v.facts ->> 'dependentChildren' = 'yes'
  OR v.facts ->> 'isChild' IS DISTINCT FROM 'no' AND v.facts ->> 'childSituation' IN ('with-parent', 'separated', 'unaccompanied')) IS TRUE)`;

/** What is asked of the revision that is in force. */
function revisionHas({ country, returnBasis, hasChild, travelFrom, travelUntil }: Narrowing, place: Place): readonly string[] {
  const wanted = [
    ...(returnBasis === undefined ? [] : [`v.facts ->> 'returnBasis' = ${place(returnBasis)}`]),
    ...(hasChild === undefined ? [] : [`${HAS_CHILD} = ${place(hasChild)}::boolean`]),
    ...(country === undefined ? [] : [`v.destination_country = ${place(country)}`]),
    ...(travelFrom === undefined ? [] : [`v.window_latest >= ${place(travelFrom)}::date`]),
    ...(travelUntil === undefined ? [] : [`v.window_earliest <= ${place(travelUntil)}::date`]),
  ];
  if (wanted.length === 0) return [];
  // Looked up row by row, in the order of the list, until a page is full: joined, a million revisions would be read first.
  return [`(SELECT ${wanted.join(' AND ')} FROM return_revision v WHERE v.return_id = p.return_id AND v.revision = p.revision)`];
}

/** A deputy stands in on the days of the absence, the last one included; before and after the case is none of theirs. */
export const STANDS_IN = `(SELECT (guard_now() AT TIME ZONE 'UTC')::date) BETWEEN p.deputy_from AND p.deputy_until`;

/** Who answers for a case today: the responsible officer, or the deputy while that one is away. */
export const ACTS_TODAY = `CASE WHEN ${STANDS_IN} THEN p.deputy ELSE p.responsible_officer END`;

/** The same; null where that is a machine, or somebody who may have left: the case would wait for nobody. */
export const ACTS_IN_PERSON = `(SELECT o.user_id FROM account o WHERE o.user_id = ${ACTS_TODAY} AND o.organisation = p.organisation
  AND o.grade IS NOT NULL AND o.seen_at >= guard_now() - interval '${String(AWAY_AFTER_DAYS)} days')`;

/** The return `p` waits for a second signature that the reader may give. Begins as its index does: few of many wait. */
export const awaitsSecondOfOthers = (reader: string): string =>
  `'T-06' = ANY (p.state_reasons) AND accounts_barred_from_step('second-signature', p.return_id, ARRAY[${reader}::text]) = '{}'`;

const isWith = (responsible: string, place: Place): string =>
  responsible === 'nobody'
    ? `${ACTS_IN_PERSON} IS NULL`
    : `(p.responsible_officer = ${place(responsible)} OR p.deputy = ${place(responsible)} AND ${STANDS_IN})`;

/** Conditions on the row `p` of a return. */
export function narrowedTo(narrowing: Narrowing, place: Place): readonly string[] {
  const { responsible, team } = narrowing;
  return [
    ...revisionHas(narrowing, place),
    ...(responsible === undefined ? [] : [isWith(responsible, place)]),
    ...(team === undefined ? [] : [`p.team = ${place(team)}`]),
  ];
}

/** What a column holds among some returns, each value found by one look into an index that begins with it after what they share. */
export const valuesOf = (column: string, among = 'true'): string => `(WITH RECURSIVE known (name) AS (
    SELECT min(o.${column}) FROM planned_return o WHERE ${among}
    UNION ALL SELECT (SELECT min(o.${column}) FROM planned_return o WHERE ${among} AND o.${column} > k.name) FROM known k WHERE k.name IS NOT NULL)
  SELECT name FROM known WHERE name IS NOT NULL)`;
