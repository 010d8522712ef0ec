import type pg from 'pg';
import { DECISION_CHECKS } from './case-decisions.js';
import { FALSE_DELETIONS } from './case-deletions.js';
import { STOP_CHECKS, isHold } from './case-stops.js';
import { CHANGED_STATEMENTS } from './case-statements.js';
import { mustBeLogged, LOGGED, PLACE } from './logged-actions.js';
import type { Finding } from './log-source.js';
import { SUSPENSION_ORDER_CHECKS } from './suspension-orders.js';

/** Maps each table to the actions that insert rows into it. A column with the same name as a payload field holds the same value. */
const EFFECTS: Readonly<Record<string, readonly [always: string, ...atTimes: string[]]>> = {
  consent: ['record-consent'],
  recheck: ['recheck', 'record-consent'],
  service_choice: ['choose-service'],
  notified: ['notify'],
  withdrawal: ['withdraw'],
  closing: ['close'],
};

/**
 * An SQL condition: the action's recording time differs from the log. The recording order of these actions decides whether a consent or a
 * legal hold is active.
 */
const IS_REDATED = `a.kind IN ('record-consent', 'revise', 'hold-file', 'release-file') AND a.recorded_at <> l.recorded_at`;
/**
 * The log holds only part of some payloads. `refusedRevision` is compared exactly, because adding it would hide who reopened a refused
 * return.
 */
const PAYLOAD_DIFFERS = `(NOT a.payload @> coalesce(l.detail -> 'payload', '{}')
  OR a.payload -> 'refusedRevision' IS DISTINCT FROM l.detail -> 'payload' -> 'refusedRevision')`;

const CHANGED_ACTS = `WITH ${LOGGED}
  SELECT ${PLACE}, CASE
      WHEN a.act_id IS NULL THEN 'was removed'
      WHEN a.kind <> l.detail ->> 'act' THEN concat('is ', a.kind, ' now, the log holds ', l.detail ->> 'act')
      WHEN a.recorded_by <> l.actor THEN concat('is by ', a.recorded_by, ' now, the log holds ', l.actor)
      WHEN p.case_ref::text IS DISTINCT FROM lower(l.subject) THEN 'was moved to another case'
      WHEN ${PAYLOAD_DIFFERS} THEN concat('says ', a.payload, ' now, the log holds ', l.detail -> 'payload')
      WHEN a.retracts::text IS DISTINCT FROM l.detail ->> 'retracts' THEN 'takes back another act than the log holds'
      WHEN ${IS_REDATED} THEN 'was recorded at another time than the log holds'
      ELSE 'its words were changed' END AS fault
    FROM logged l LEFT JOIN act a USING (act_id) LEFT JOIN planned_return p USING (return_id)
   WHERE NOT l.is_ended AND (a.act_id IS NULL OR a.kind <> l.detail ->> 'act' OR ${PAYLOAD_DIFFERS} OR ${IS_REDATED}
      OR a.recorded_by <> l.actor OR p.case_ref::text IS DISTINCT FROM lower(l.subject)
      OR a.retracts::text IS DISTINCT FROM l.detail ->> 'retracts'
      OR (NOT l.is_erased AND NOT (l.is_being_erased AND a.sealed IS NULL)
          AND l.detail ->> 'words' IS DISTINCT FROM CASE WHEN l.detail ? 'words' THEN coalesce(encode(sha256(a.sealed), 'hex'), '') END))`;

const UNLOGGED_ACTS = `WITH ${LOGGED}
  SELECT concat('act ', a.act_id) AS place, concat('is ', a.kind, ', of which the log holds nothing') AS fault
    FROM act a CROSS JOIN since LEFT JOIN logged l USING (act_id)
   WHERE l.act_id IS NULL AND ${mustBeLogged('a', 'recorded_at')} AND a.kind <> 'file-document' AND NOT ${isHold('a')}`;

/** Builds SQL for rows `x` that name no action of their own case, or whose action's entry `l` fails the condition. */
const unlogged = (entryCondition: string): string => `LEFT JOIN act a ON a.act_id = x.act_id AND a.return_id = x.return_id CROSS JOIN since
    LEFT JOIN logged l ON l.act_id = a.act_id AND ${entryCondition}
   WHERE l.act_id IS NULL AND (a.act_id IS NULL OR ${mustBeLogged('a', 'recorded_at')})`;
const IS_RECORDED = `l.detail ? 'recorded' AND l.detail -> 'revision' = to_jsonb(x.revision)`;

/** The text that earlier versions hashed. `RECORDED` is the text that intake's `loggedRecord` hashes now. */
const RECORDED_LEGACY = `coalesce(v.salt, ''), v.facts::text, v.persons::text,
  concat(to_char(v.window_earliest, 'YYYY-MM-DD'), '/', to_char(v.window_latest, 'YYYY-MM-DD')), h.lines`;
const RECORDED = `${RECORDED_LEGACY}, jsonb_build_array(v.excluded_places, v.added_services, v.additive)::text`;
const isDigestOf = (lines: string): string =>
  `(l.detail ->> 'recorded' IS NOT DISTINCT FROM encode(sha256(convert_to(concat_ws(E'\\n', ${lines}), 'UTF8')), 'hex'))`;

const CHANGED_RECORDS = `WITH ${LOGGED},
  held AS (
    SELECT x.act_id, jsonb_agg(x.kind || ' ' || x.outcome ORDER BY x.kind COLLATE "C", x.outcome COLLATE "C") AS kinds,
           string_agg(concat(x.evidence_id, '|', x.kind, '|', x.outcome, '|', x.issuer_role, '|', to_char(x.valid_from, 'YYYY-MM-DD'), '|',
             to_char(x.valid_until, 'YYYY-MM-DD'), '|', array_to_string(x.persons, ',')), E'\\n' ORDER BY x.evidence_id) AS lines
      FROM evidence x GROUP BY x.act_id)
  SELECT ${PLACE}, CASE
      WHEN coalesce(h.kinds, '[]') <> coalesce(l.detail -> 'evidence', '[]')
        THEN concat('its evidence is ', coalesce(h.kinds, '[]'), ' now, the log holds ', coalesce(l.detail -> 'evidence', '[]'))
      ELSE 'facts, persons, places, services or travel window, or dates, persons or issuers of its evidence were changed' END AS fault
    FROM logged l LEFT JOIN return_revision v USING (act_id) LEFT JOIN held h USING (act_id)
   WHERE l.detail ? 'recorded' AND NOT l.is_ended AND (coalesce(h.kinds, '[]') <> coalesce(l.detail -> 'evidence', '[]')
      -- The guard and the suspensions read the destination from these columns.
      OR (v.destination_country, v.destination_region) IS DISTINCT FROM
         (nullif(v.facts ->> 'destinationCountry', 'unknown'), nullif(v.facts ->> 'destinationRegion', 'unknown'))
      OR (v.salt IS NOT NULL OR NOT (l.is_erased OR l.is_being_erased)) AND NOT ${isDigestOf(RECORDED)} AND NOT ${isDigestOf(RECORDED_LEGACY)})
  UNION ALL
  SELECT concat('evidence ', x.evidence_id), concat('is ', x.kind, ' ', x.outcome, ', of which the log holds nothing')
    FROM evidence x ${unlogged(IS_RECORDED)}
  UNION ALL
  SELECT concat('revision ', x.revision, ' of case ', (SELECT p.case_ref FROM planned_return p WHERE p.return_id = x.return_id)),
         'comes of no act that the log holds'
    FROM return_revision x ${unlogged(IS_RECORDED)}
  UNION ALL
  SELECT concat('case ', p.case_ref), concat('stands on revision ', p.revision, ', its newest is ', v.newest)
    FROM planned_return p JOIN (SELECT return_id, max(revision) AS newest FROM return_revision GROUP BY 1) v USING (return_id)
   WHERE p.revision < v.newest`;

/**
 * Finds changed retractions of evidence, which matter because retracting evidence has the same effect as removing it. The earliest entries
 * did not name the retracted record.
 */
const CHANGED_RETRACTIONS = `WITH ${LOGGED}
  SELECT ${PLACE}, concat('took back evidence ', t.id, ', which counts again') AS fault
    FROM logged l JOIN act a USING (act_id) CROSS JOIN LATERAL jsonb_array_elements_text(l.detail -> 'takenBack') t (id)
   WHERE NOT EXISTS (SELECT FROM evidence_retraction x WHERE x.return_id = a.return_id AND x.evidence_id = t.id::uuid)
  UNION ALL
  SELECT concat('evidence ', x.evidence_id), 'is taken back by no act that the log holds'
    FROM evidence_retraction x ${unlogged(`coalesce(l.detail -> 'takenBack' ? x.evidence_id::text, l.detail ->> 'act' = 'retract-evidence')`)}`;

const changedEffects = ([table, acts]: [string, (typeof EFFECTS)[string]]): string => `WITH ${LOGGED}
  SELECT ${PLACE}, concat('${table} says ', p.key, ' ', to_jsonb(t) -> p.key, ' now, the log holds ', p.value) AS fault
    FROM logged l JOIN ${table} t USING (act_id) CROSS JOIN LATERAL jsonb_each(l.detail -> 'payload') p
   WHERE to_jsonb(t) ? p.key AND to_jsonb(t) -> p.key <> p.value
  UNION ALL
  SELECT ${PLACE}, 'its ${table} was removed' FROM logged l JOIN act a USING (act_id) LEFT JOIN ${table} t USING (act_id, return_id)
   WHERE l.detail ->> 'act' = '${acts[0]}' AND t.act_id IS NULL
  UNION ALL
  SELECT concat('${table} ', t.${table}_id), 'comes of no act that the log holds' FROM ${table} t LEFT JOIN act a USING (act_id, return_id)
   WHERE a.kind IS NULL OR a.kind NOT IN ('${acts.join("', '")}')`;

/**
 * Compares intake's case tables with what the log records for each action, to detect changes made only to the tables. A database without
 * cases yields nothing. Call it in a transaction. Throws if the role cannot read every row.
 */
export async function* changedRecords(client: pg.ClientBase): AsyncIterable<Finding> {
  // Avoids information_schema, which hides what the role may not read. The log reveals cases even if the column was renamed.
  const { rows } = await client.query<{ has: boolean }>(
    `SELECT EXISTS (SELECT FROM pg_attribute a JOIN pg_class c ON c.oid = a.attrelid WHERE c.relname = 'return_revision' AND a.attname = 'salt')
         OR EXISTS (SELECT FROM audit_entry WHERE action = 'return.register' AND detail ? 'recorded') AS has`,
  );
  if (rows[0]?.has !== true) return;
  // Turning row security off bypasses no policy. A query that a policy would filter fails instead.
  await client.query('SET LOCAL row_security = off');
  for (const query of [
    FALSE_DELETIONS,
    CHANGED_ACTS,
    UNLOGGED_ACTS,
    CHANGED_RECORDS,
    CHANGED_RETRACTIONS,
    CHANGED_STATEMENTS,
    ...Object.entries(EFFECTS).map(changedEffects),
    ...DECISION_CHECKS,
    ...STOP_CHECKS,
    ...SUSPENSION_ORDER_CHECKS,
  ])
    yield* (await client.query<{ place: string; fault: string }>(`${query} LIMIT 10000`)).rows;
}
