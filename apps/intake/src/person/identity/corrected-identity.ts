import type { Identity } from '../../vault/identity-vault/sealed-values.js';

/** Stated together: filled up from the file, somebody else's name would pass with her birth date and passport. */
const WHO = ['names', 'birthDate', 'numbers', 'documents'] as const;

/**
 * What a correction leaves on file. It replaces, so that a telephone that is left out is called no more; but how to reach her safely, and
 * a doubt, end only by another word: the system that sends it may never have known of them.
 */
export function correctedIdentity(kept: Identity, stated: Identity): Identity {
  const whole = WHO.some((part) => part in stated) ? stated : { ...kept, ...stated };
  const safeWay = kept.contact?.safeWay;
  return {
    ...(kept.inDoubt === undefined ? {} : { inDoubt: kept.inDoubt }),
    ...whole,
    ...(safeWay === undefined ? {} : { contact: { safeWay, ...whole.contact } }),
  };
}
