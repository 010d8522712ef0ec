import { instantOf } from '@safeguard/vocabulary/zone-time';

/** `2027-01-13T23:00` there, as an instant. */
export function whenClocksShow(local: string, zone: string): string {
  const [day = '', time = ''] = local.split('T');
  const [hours = 0, minutes = 0] = time.split(':').map(Number);
  return instantOf({ day, minute: hours * 60 + minutes }, zone).toISOString();
}
