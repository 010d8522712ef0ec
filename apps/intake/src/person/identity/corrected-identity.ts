import type { Identity } from '../../vault/identity-vault/encrypted-values.js';

/**
 * These fields are replaced together. If missing fields were filled in from the case, another person's name could be accepted with the old
 * birth date and passport.
 */
const IDENTIFYING_FIELDS = ['names', 'birthDate', 'numbers', 'documents'] as const;

/**
 * Returns the identity after a correction. A correction replaces values, so an omitted telephone number is no longer used. The safe contact
 * method and any doubt about the identity are kept unless restated, because the sending system may not know them.
 */
export function correctedIdentity(kept: Identity, stated: Identity): Identity {
  const whole = IDENTIFYING_FIELDS.some((part) => part in stated) ? stated : { ...kept, ...stated };
  const safeWay = kept.contact?.safeWay;
  return {
    ...(kept.inDoubt === undefined ? {} : { inDoubt: kept.inDoubt }),
    ...whole,
    ...(safeWay === undefined ? {} : { contact: { safeWay, ...whole.contact } }),
  };
}
