/**
 * The newest departure of return `$1`, where it is on record as aborted or turned back and not as a refused entry. One text for the act
 * and for the view that offers it.
 */
export const CUT_SHORT = `SELECT d.departure_id AS "departureId", d.departed_at AS "departedAt"
  FROM (SELECT x.* FROM departure x WHERE x.return_id = $1 AND NOT EXISTS (SELECT FROM act a WHERE a.return_id = x.return_id AND a.retracts = x.act_id)
         ORDER BY x.recorded_at DESC, x.departure_id DESC LIMIT 1) d
  JOIN departure_event e USING (return_id, departure_id)
 WHERE e.kind <> 'diverted' GROUP BY 1, 2 HAVING bool_and(e.kind <> 'entry-refused')`;
