import { CHANNELS, DAY_TIME_AND_OFFSET, ROLES } from '@safeguard/contracts';
import type { Channel } from '@safeguard/contracts';
import type { FieldReading } from '../../person/field-reading.js';

/** A request's details about the action itself. By default, the action is the caller's own and happens now. */
export interface ActStated {
  readonly happenedAt?: string;
  readonly channel?: Channel;
  readonly whose?: string;
  readonly onBehalfOf?: string;
  readonly document?: string;
  /** The reasons in free text, which must not name the person. */
  readonly reasons?: string;
}

const ACTORS = [...ROLES, 'person'] as const;

export function readActDetails(reading: FieldReading, value: unknown, at: string): ActStated | undefined {
  const fields = reading.object(value, at, ['happenedAt', 'channel', 'whose', 'onBehalfOf', 'document', 'reasons']);
  if (fields === undefined) return undefined;
  const isInstant = (text: unknown): text is string =>
    typeof text === 'string' && DAY_TIME_AND_OFFSET.test(text) && !Number.isNaN(Date.parse(text));
  const stated = {
    happenedAt: reading.field(fields, 'happenedAt', at, (text, where) =>
      reading.where(text, where, isInstant, 'is-instant', 'an instant with its offset from UTC'),
    ),
    channel: reading.field(fields, 'channel', at, (text, where) => reading.oneOf(text, where, CHANNELS)),
    whose: reading.field(fields, 'whose', at, (text, where) => reading.oneOf(text, where, ACTORS)),
    onBehalfOf: reading.field(fields, 'onBehalfOf', at, (text, where) => reading.text(text, where, 1_000)),
    document: reading.field(fields, 'document', at, (text, where) => reading.text(text, where, 200)),
    reasons: reading.field(fields, 'reasons', at, (text, where) => reading.text(text, where, 4_000)),
  };
  return Object.fromEntries(Object.entries(stated).filter(([, entry]) => entry !== undefined));
}
