import { isUtf8 } from 'node:buffer';
import { FACTS, isUuid } from '@safeguard/contracts';
import { declaredFields, isRecord } from '@safeguard/platform';
import { eventClass } from './topology.js';

/** The fields whose values identify the case and revision but reveal nothing about the person. */
const IDENTIFYING = /^(caseRef|revision|version|[a-z][A-Za-z]*Id)$/;

function kindOf(value: unknown): string {
  if (value === null) return 'null';
  return Array.isArray(value) ? `list of ${String(value.length)}` : typeof value;
}

function isSafeToShow(name: string, value: unknown): value is string | number {
  return IDENTIFYING.test(name) && (Number.isInteger(value) || isUuid(value));
}

function shapeOf(messageClass: new () => object, value: Record<string, unknown>): Record<string, unknown> {
  const fields = [...declaredFields(messageClass).values()];
  const known = fields.map(({ name, nested }): [string, unknown] => {
    const member = value[name];
    if (member === undefined) return [name, 'absent'];
    if (isSafeToShow(name, member)) return [name, member];
    // Shows which facts are present, never their values. Names outside the vocabulary could contain anything, so they are only counted.
    if (name === 'facts' && isRecord(member)) {
      const names = Object.keys(member);
      const declared = names.filter((fact) => Object.hasOwn(FACTS, fact));
      return [name, { names: declared, undeclared: names.length - declared.length }];
    }
    if (nested !== undefined && isRecord(member)) return [name, shapeOf(nested, member)];
    return [name, kindOf(member)];
  });
  const undeclared = Object.keys(value).filter((name) => !fields.some((field) => field.name === name)).length;
  return { ...Object.fromEntries(known), ...(undeclared === 0 ? {} : { undeclaredFields: undeclared }) };
}

/**
 * Returns what an operator may see of a payload: its fields, and the codes that identify the case. Fact and evidence values stay hidden.
 */
export function payloadShape(type: string, body: Buffer): Record<string, unknown> {
  const messageClass = eventClass(type);
  if (messageClass === undefined || !isUtf8(body)) return { bytes: body.length };
  try {
    const value: unknown = JSON.parse(body.toString('utf8'));
    return { bytes: body.length, ...(isRecord(value) ? { fields: shapeOf(messageClass, value) } : {}) };
  } catch {
    return { bytes: body.length };
  }
}
