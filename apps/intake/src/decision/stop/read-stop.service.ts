import { inspect } from 'node:util';
import { isBlank } from '@safeguard/contracts';
import { declaredFields, isRecord } from '@safeguard/platform';
import { validateSync } from 'class-validator';
import { actTimeRefusal } from '../../case/act/act-time.js';
import { StopDto } from './stop.dto.js';

export interface StopRequest extends Omit<StopDto, 'reasons'> {
  readonly reasons?: string;
  /** A field was unknown or invalid, and its value was added to the reasons. */
  readonly keptAsText: boolean;
}

const asText = (value: unknown): string => (typeof value === 'string' ? value : inspect(value, { breakLength: Infinity }));

function isUsable(name: string, value: unknown, now: Date): boolean {
  if (!declaredFields(StopDto).has(name)) return false;
  if (validateSync(Object.assign(new StopDto(), { [name]: value }), { skipMissingProperties: true }).length > 0) return false;
  return name !== 'happenedAt' || actTimeRefusal(new Date(value as string), now) === null;
}

/**
 * Parses a stop request without ever rejecting it. An unknown or invalid field takes its default, and its value is added to the reasons.
 */
export function readStop(body: unknown, now: Date): StopRequest {
  const { reasons, ...details } = isRecord(body) ? body : { reasons: body };
  const isGiven = (value: unknown): boolean => value != null && !(typeof value === 'string' && isBlank(value));
  const given = Object.entries(details).filter(([, value]) => isGiven(value));
  const unusable = given.filter(([name, value]) => !isUsable(name, value, now));
  const lines = [...(isGiven(reasons) ? [asText(reasons)] : []), ...unusable.map(([name, value]) => `${name}: ${asText(value)}`)];
  return {
    ...Object.fromEntries(given.filter((field) => !unusable.includes(field))),
    ...(lines.length === 0 ? {} : { reasons: lines.join('\n') }),
    keptAsText: unusable.length > 0,
  };
}
