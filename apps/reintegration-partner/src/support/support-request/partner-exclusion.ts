/**
 * Whoever awaits, visits or has promised (`a`, with `case_ref` and `partner_id`) must not come near them any more, whether or not another
 * partner takes over. In SQL: no partner that runs out of a paper is sent away from somebody who has nobody else.
 */
export const MUST_LET_GO = `(EXISTS (SELECT FROM partner p WHERE p.partner_id = a.partner_id AND (p.status = 'suspended' OR p.conflicts <> '{}'))
  OR EXISTS (SELECT FROM support_case barring WHERE barring.case_ref = a.case_ref AND a.partner_id = ANY (barring.barred_partners))
  OR EXISTS (SELECT FROM offer asked WHERE asked.case_ref = a.case_ref AND asked.partner_id = a.partner_id AND asked.decline_reason = 'conflict-of-interest')
  OR EXISTS (SELECT FROM confirmation k WHERE k.case_ref = a.case_ref AND k.partner_id = a.partner_id AND k.end_reason = 'conflict-of-interest'))`;

/** Nobody takes over an arrival (`a`) that was called off: it goes on naming a partner that has had to let go since. */
export const IS_LET_GO = `(a.state = 'called-off' AND ${MUST_LET_GO})`;
