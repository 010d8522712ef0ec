/** SQL for the destination country of the return `$1` at the given time or, if none was set, the first destination set afterwards. */
const countryAt = (time: string): string => `(SELECT w.destination_country FROM return_revision w
  WHERE w.return_id = $1 AND w.destination_country IS NOT NULL AND NOT EXISTS (
    SELECT FROM return_revision later WHERE later.return_id = $1 AND later.revision = w.revision + 1 AND later.recorded_at <= ${time})
  ORDER BY w.revision LIMIT 1)`;

/**
 * SQL condition that the return `$1` had the same destination at `agreedAt` as at `time` (by default, now). Consent to inform its
 * authorities (CN-03) covers one State only.
 */
export const sameCountry = (agreedAt: string, time = `'infinity'`): string =>
  `(${countryAt(agreedAt)} IS NOT DISTINCT FROM ${countryAt(time)})`;
