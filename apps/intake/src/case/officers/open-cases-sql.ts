/** SQL condition: the person of the return `p` awaits the notification of its refusal, or the outcome of protection. */
export const WAITS_AFTER_REFUSAL = `(p.state IN ('refused', 'withdrawn') AND p.turn_about IN ('refused', 'protection'))`;

export const IS_OPEN = `(p.state NOT IN ('refused', 'withdrawn', 'closed') OR ${WAITS_AFTER_REFUSAL})`;

/** SQL for the number of open cases for which the account `a` is responsible or deputises. `today` is a query placeholder. */
export const openCasesSql = (today: string): string => `(
  (SELECT count(*) FROM planned_return p WHERE p.organisation = a.organisation AND p.responsible_officer = a.user_id AND ${IS_OPEN})
  + (SELECT count(*) FROM planned_return p WHERE p.organisation = a.organisation AND p.deputy = a.user_id AND p.deputy_until >= ${today} AND ${IS_OPEN})
)::int`;
