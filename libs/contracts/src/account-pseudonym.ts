import { createHash } from 'node:crypto';

/** Returns a pseudonym for an account in logs and messages. It is stable, and reveals no name or address. */
export const accountPseudonym = ({ userId }: { readonly userId: string }): string =>
  createHash('sha256').update(userId).digest('hex').slice(0, 16);
