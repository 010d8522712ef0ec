import { declaredFields, isRecord } from './declared-fields.js';
import type { Check, Constructor, DeclaredField } from './declared-fields.js';

/**
 * Whether an instance or plain object, including its nested parts, satisfies every rule of the class. Unlike class-validator, it rejects a
 * list in place of one part, and the reverse. Messages use it because `validateSync` costs seven times as much, and every case produces
 * dozens of messages.
 */
export function conforms(declaring: Constructor, object: object): boolean {
  for (const field of declaredFields(declaring).values()) {
    const value = (object as Record<string, unknown>)[field.name];
    if (applies(field, object, value) && !fieldConforms(field, object, value)) return false;
  }
  return true;
}

function applies(field: DeclaredField, object: object, value: unknown): boolean {
  for (const condition of field.conditions) if (!condition(object, value)) return false;
  return true;
}

function fieldConforms(field: DeclaredField, object: object, value: unknown): boolean {
  for (const check of field.checks) if (!holds(check, value, object)) return false;
  const { nested, isList } = field;
  if (nested === undefined) return true;
  if (!isList) return isRecord(value) && conforms(nested, value);
  if (!Array.isArray(value)) return false;
  for (const member of value) if (!isRecord(member) || !conforms(nested, member)) return false;
  return true;
}

function holds(check: Check, value: unknown, object: object): boolean {
  const { args } = check;
  args.object = object;
  args.value = value;
  if (!check.each || !Array.isArray(value)) return check.validate(value, args);
  for (const item of value) if (!check.validate(item, args)) return false;
  return true;
}
