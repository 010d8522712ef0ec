import { LOGGED, PLACE } from './logged-actions.js';

/** A statement dated by a clock that is ahead may be stored with its recording time instead. */
const STATEMENT_TIME_RANGE = 'least(a.happened_at, l.recorded_at) AND a.happened_at';

/**
 * Each table, its time column and the allowed range. A notification is never dated before the decision, whose clock may be two minutes
 * ahead.
 */
const TIMES = [
  ['consent', 'at', STATEMENT_TIME_RANGE],
  ['recheck', 'checked_at', STATEMENT_TIME_RANGE],
  ['service_choice', 'chosen_at', STATEMENT_TIME_RANGE],
  ['notified', 'told_at', `a.happened_at AND a.happened_at + interval '2 minutes'`],
] as const;

const redated = ([table, at, between]: (typeof TIMES)[number]): string => `
  SELECT ${PLACE}, concat('its ${table} is dated ', t.${at}, ' now, the act ', a.happened_at)
    FROM logged l JOIN act a USING (act_id) JOIN ${table} t USING (act_id) WHERE t.${at} NOT BETWEEN ${between}`;

const LOGGED_PERSON = `coalesce(l.detail -> 'payload' -> 'personRef', l.detail -> 'personRef')`;

const moved = (table: string): string => `
  SELECT ${PLACE}, 'its ${table} is of another person than the log holds' FROM logged l JOIN ${table} t USING (act_id)
   WHERE ${LOGGED_PERSON} IS NOT NULL AND t.person_ref::text IS DISTINCT FROM lower(${LOGGED_PERSON} #>> '{}')`;

/**
 * Finds altered statements. A person's latest statement counts, so backdating a refusal or moving it to another person effectively removes
 * it. If an older entry lacks the action's time, rows are compared only with the action. Refusing the return also records a failed
 * pre-departure check.
 */
export const CHANGED_STATEMENTS = `WITH ${LOGGED}
  SELECT ${PLACE}, concat('is dated ', a.happened_at, ' now, the log holds ', l.detail ->> 'happenedAt') AS fault
    FROM logged l JOIN act a USING (act_id) WHERE a.happened_at <> (l.detail ->> 'happenedAt')::timestamptz
  UNION ALL
  SELECT ${PLACE}, CASE WHEN t.act_id IS NULL THEN 'its recheck was removed' ELSE concat('its recheck says that ', t.kind, ' ', t.outcome) END
    FROM logged l JOIN act a USING (act_id) LEFT JOIN recheck t USING (act_id, return_id)
   WHERE l.detail ->> 'act' = 'record-consent' AND CASE WHEN t.act_id IS NOT NULL THEN (t.kind, t.outcome) <> ('consent', 'fails')
     ELSE l.detail ? 'happenedAt' AND l.detail -> 'payload' @> '{"code": "CN-01", "given": false}' END
  UNION ALL ${[...TIMES.map(redated), ...['consent', 'recheck'].map(moved)].join(' UNION ALL ')}`;
