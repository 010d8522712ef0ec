import { wallClock } from '@safeguard/vocabulary/zone-time';
import { isolated, useFormat } from './format.js';
import type { formatsOf } from './format.js';

/** Formats the time in `zone`, or on this device's clock if none is given. The zone is always named. */
export const zonedTime = (format: ReturnType<typeof formatsOf>, at: string, zone?: string | null): string =>
  zone == null ? format.zoned(at) : `${format.local(wallClock(new Date(at), zone))} ${isolated(`(${zone})`)}`;

/**
 * Formats a time in a given zone. The zone rules are too large for a start screen, so start screens load `ZonedTime` with `lazy` instead.
 */
export function useZonedTime(): (at: string, zone?: string | null) => string {
  const format = useFormat();
  return (at, zone) => zonedTime(format, at, zone);
}

export const ZonedTime = ({ at, zone }: { readonly at: string; readonly zone: string | null | undefined }): string =>
  useZonedTime()(at, zone);
