/**
 * Selects the newest departure of return `$1` if it was aborted or turned back, but not refused entry. The action and the view that offers
 * it share this query.
 */
export const ABORTED_DEPARTURE = `SELECT d.departure_id AS "departureId", d.departed_at AS "departedAt"
  FROM (SELECT x.* FROM departure x WHERE x.return_id = $1 AND NOT EXISTS (SELECT FROM act a WHERE a.return_id = x.return_id AND a.retracts = x.act_id)
         ORDER BY x.recorded_at DESC, x.departure_id DESC LIMIT 1) d
  JOIN departure_event e USING (return_id, departure_id)
 WHERE e.kind <> 'diverted' GROUP BY 1, 2 HAVING bool_and(e.kind <> 'entry-refused')`;
