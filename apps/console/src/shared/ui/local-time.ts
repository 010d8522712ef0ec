import { instantOf } from '@safeguard/vocabulary/zone-time';

/** Converts a local time such as `2027-01-13T23:00` in `zone` to an instant. */
export function localTimeToInstant(local: string, zone: string): string {
  const [day = '', time = ''] = local.split('T');
  const [hours = 0, minutes = 0] = time.split(':').map(Number);
  return instantOf({ day, minute: hours * 60 + minutes }, zone).toISOString();
}
