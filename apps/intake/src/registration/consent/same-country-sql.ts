/** Where the return `$1` led at that time, or first led afterwards. */
const countryAt = (time: string): string => `(SELECT w.destination_country FROM return_revision w
  WHERE w.return_id = $1 AND w.destination_country IS NOT NULL AND NOT EXISTS (
    SELECT FROM return_revision later WHERE later.return_id = $1 AND later.revision = w.revision + 1 AND later.recorded_at <= ${time})
  ORDER BY w.revision LIMIT 1)`;

/** CN-03 is for one State: whether the return `$1` led to the same when she agreed as at that time, or as now. */
export const sameCountry = (agreedAt: string, time = `'infinity'`): string =>
  `(${countryAt(agreedAt)} IS NOT DISTINCT FROM ${countryAt(time)})`;
