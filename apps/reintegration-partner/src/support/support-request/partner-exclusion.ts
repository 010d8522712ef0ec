/**
 * An SQL condition on a row `a` with `case_ref` and `partner_id`: the partner is excluded from the case, whether or not another takes over.
 * Expired documents do not count, so that they never leave a person without any partner.
 */
export const IS_PARTNER_EXCLUDED = `(EXISTS (SELECT FROM partner p WHERE p.partner_id = a.partner_id AND (p.status = 'suspended' OR p.conflicts <> '{}'))
  OR EXISTS (SELECT FROM support_case barring WHERE barring.case_ref = a.case_ref AND a.partner_id = ANY (barring.barred_partners))
  OR EXISTS (SELECT FROM offer asked WHERE asked.case_ref = a.case_ref AND asked.partner_id = a.partner_id AND asked.decline_reason = 'conflict-of-interest')
  OR EXISTS (SELECT FROM confirmation k WHERE k.case_ref = a.case_ref AND k.partner_id = a.partner_id AND k.end_reason = 'conflict-of-interest'))`;

/**
 * An SQL condition on `arrival a`: the arrival is cancelled and its partner is excluded. Nobody takes over a cancelled arrival, so it may
 * still name such a partner.
 */
export const IS_CALLED_OFF_AND_EXCLUDED = `(a.state = 'called-off' AND ${IS_PARTNER_EXCLUDED})`;
