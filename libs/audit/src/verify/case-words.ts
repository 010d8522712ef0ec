import { LOGGED, PLACE } from './logged-acts.js';

/** A word from a clock that is ahead may be dated to its recording. */
const SAID_AT = 'least(a.happened_at, l.recorded_at) AND a.happened_at';

/** Table, its time, and between what that lies. A telling is dated no earlier than the decision, whose clock may be two minutes ahead. */
const TIMES = [
  ['consent', 'at', SAID_AT],
  ['recheck', 'checked_at', SAID_AT],
  ['service_choice', 'chosen_at', SAID_AT],
  ['notified', 'told_at', `a.happened_at AND a.happened_at + interval '2 minutes'`],
] as const;

const redated = ([table, at, between]: (typeof TIMES)[number]): string => `
  SELECT ${PLACE}, concat('its ${table} is dated ', t.${at}, ' now, the act ', a.happened_at)
    FROM logged l JOIN act a USING (act_id) JOIN ${table} t USING (act_id) WHERE t.${at} NOT BETWEEN ${between}`;

const WHOSE = `coalesce(l.detail -> 'payload' -> 'personRef', l.detail -> 'personRef')`;

const moved = (table: string): string => `
  SELECT ${PLACE}, 'its ${table} is of another person than the log holds' FROM logged l JOIN ${table} t USING (act_id)
   WHERE ${WHOSE} IS NOT NULL AND t.person_ref::text IS DISTINCT FROM lower(${WHOSE} #>> '{}')`;

/**
 * A person's latest word counts, so a no that is dated back or given to somebody else is as good as removed. Where an older entry does not
 * say when its act happened, the rows are compared with the act alone. A no to the return is also a last look that fails.
 */
export const CHANGED_WORDS = `WITH ${LOGGED}
  SELECT ${PLACE}, concat('is dated ', a.happened_at, ' now, the log holds ', l.detail ->> 'happenedAt') AS fault
    FROM logged l JOIN act a USING (act_id) WHERE a.happened_at <> (l.detail ->> 'happenedAt')::timestamptz
  UNION ALL
  SELECT ${PLACE}, CASE WHEN t.act_id IS NULL THEN 'its recheck was removed' ELSE concat('its recheck says that ', t.kind, ' ', t.outcome) END
    FROM logged l JOIN act a USING (act_id) LEFT JOIN recheck t USING (act_id, return_id)
   WHERE l.detail ->> 'act' = 'record-consent' AND CASE WHEN t.act_id IS NOT NULL THEN (t.kind, t.outcome) <> ('consent', 'fails')
     ELSE l.detail ? 'happenedAt' AND l.detail -> 'payload' @> '{"code": "CN-01", "given": false}' END
  UNION ALL ${[...TIMES.map(redated), ...['consent', 'recheck'].map(moved)].join(' UNION ALL ')}`;
