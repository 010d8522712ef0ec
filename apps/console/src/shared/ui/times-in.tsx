import { useMemo } from 'react';
import type { ReactNode } from 'react';
import { LocalFormats, useFormat } from './format.js';
import { zonedTime } from './zoned-time.js';

/** Shows every time inside it in one named zone, so that all readers of a printout get the same times. */
export function TimesIn({ zone = 'UTC', children }: { readonly zone?: string | undefined; readonly children: ReactNode }) {
  const format = useFormat();
  const formats = useMemo(() => {
    const time = (at: string): string => zonedTime(format, at, zone);
    return { ...format, time, zoned: time };
  }, [format, zone]);
  return <LocalFormats value={formats}>{children}</LocalFormats>;
}
