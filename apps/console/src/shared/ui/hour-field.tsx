import { TextInput } from '@mantine/core';
import type { Ref } from 'react';
import { OWN_ZONE } from './time-zones.js';
import { whenClocksShow } from './local-time.js';

interface Props {
  readonly label: string;
  readonly description?: string;
  readonly required?: boolean;
  readonly ref?: Ref<HTMLInputElement>;
  readonly value: string;
  readonly onChange: (local: string) => void;
}

/** By the clock of this device, by which the page also shows what is on record. */
export const instantOfOwn = (local: string): string => whenClocksShow(local, OWN_ZONE);

/** What the clock of this device shows now, as the field takes it. */
export const ownHourNow = (): string => new Date(Date.now() - new Date().getTimezoneOffset() * 60_000).toISOString().slice(0, 16);

/** A day and an hour, in no zone yet. */
export function HourField({ onChange, ...field }: Props) {
  // Without a limit a browser takes six digits for the year.
  return (
    <TextInput {...field} type="datetime-local" max="9999-12-31T23:59" onChange={({ currentTarget }) => onChange(currentTarget.value)} />
  );
}
