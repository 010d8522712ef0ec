import { TextInput } from '@mantine/core';
import type { Ref } from 'react';

interface Props {
  readonly label: string;
  readonly description?: string;
  readonly required?: boolean;
  readonly ref?: Ref<HTMLInputElement>;
  readonly value: string;
  readonly onChange: (local: string) => void;
}

/** Converts a local time in this device's zone, in which the page also shows recorded times. */
export const deviceTimeToInstant = (local: string): string => new Date(local).toISOString();

/** Returns this device's current time in the field's format. */
export const deviceTimeNow = (): string => new Date(Date.now() - new Date().getTimezoneOffset() * 60_000).toISOString().slice(0, 16);

/** A date and time input, without a zone. */
export function DateTimeField({ onChange, ...field }: Props) {
  // Without a maximum, a browser accepts six digits for the year.
  return (
    <TextInput {...field} type="datetime-local" max="9999-12-31T23:59" onChange={({ currentTarget }) => onChange(currentTarget.value)} />
  );
}
