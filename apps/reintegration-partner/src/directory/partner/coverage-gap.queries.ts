import type { ServiceCode } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';

export interface WantedPartner {
  readonly country: string;
  /** null: the return names none. */
  readonly region: string | null;
  readonly services: readonly ServiceCode[];
  readonly waiting: number;
  /** The first day on which one of them is to travel. */
  readonly earliest: string;
}

/** Where somebody suitable is missing for returns that are planned, by urgency. The database knows whose returns the caller counts. */
export function wantedPartners(tx: Tx, today: string, limit: number): Promise<WantedPartner[]> {
  return tx.query<WantedPartner[]>('SELECT country, region, services, waiting, earliest::text AS earliest FROM wanted_partners($1, $2)', [
    today,
    limit,
  ]);
}
