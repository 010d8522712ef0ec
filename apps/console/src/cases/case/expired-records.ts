import type { PlannedReturn } from './planned-return.js';

/**
 * Returns the kinds of evidence that have expired while the case awaits a new risk review. No review can clear the case until an officer
 * renews them. After a change of partner, the codes also name records that have not expired.
 */
export const expiredRecordsOf = ({ about, codes }: Pick<PlannedReturn['turn'], 'about' | 'codes'>): string[] =>
  about === 'review' && !codes.includes('another-partner') ? codes.filter((code) => code.startsWith('EV-')) : [];
