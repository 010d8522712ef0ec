import type { Tx } from '@safeguard/persistence';
import { roundedUp } from '@safeguard/platform';

/** Counts the open returns to each country, omitting countries with none. Counts are rounded up to fives, because analysts see no cases. */
export async function openReturnsByCountry(tx: Tx, countries: readonly string[]): Promise<Map<string, number>> {
  const rows = await tx.query<{ country: string; returns: number }[]>('SELECT country, returns FROM open_returns_to($1)', [countries]);
  return new Map(rows.map(({ country, returns }) => [country, roundedUp(returns)]));
}
