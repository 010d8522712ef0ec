import type { ServiceCode } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';

export interface WantedPartner {
  readonly country: string;
  /** Null if the return names no region. */
  readonly region: string | null;
  readonly services: readonly ServiceCode[];
  readonly waiting: number;
  /** The earliest travel date among the waiting returns. */
  readonly earliest: string;
}

/**
 * Returns the destinations where planned returns lack a suitable partner, most urgent first. The database decides whose returns are counted
 * for the caller.
 */
export function wantedPartners(tx: Tx, today: string, limit: number): Promise<WantedPartner[]> {
  return tx.query<WantedPartner[]>('SELECT country, region, services, waiting, earliest::text AS earliest FROM wanted_partners($1, $2)', [
    today,
    limit,
  ]);
}
