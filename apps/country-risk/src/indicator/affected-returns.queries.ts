import type { Tx } from '@safeguard/persistence';
import { roundedUp } from '@safeguard/platform';

/** Open returns to each of these countries; a country without one is not in it. In fives: an analyst sees no cases. */
export async function openReturnsByCountry(tx: Tx, countries: readonly string[]): Promise<Map<string, number>> {
  const rows = await tx.query<{ country: string; returns: number }[]>('SELECT country, returns FROM open_returns_to($1)', [countries]);
  return new Map(rows.map(({ country, returns }) => [country, roundedUp(returns)]));
}
