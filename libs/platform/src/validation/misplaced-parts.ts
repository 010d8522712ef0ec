import { declaredFields, isRecord } from './declared-fields.js';
import type { Constructor, DeclaredField } from './declared-fields.js';

/** A part of a body with the wrong shape: its path, and whether a list was expected. */
export interface MisplacedPart {
  readonly path: readonly string[];
  readonly isList: boolean;
}

const isAbsent = (value: unknown): boolean => value === undefined || value === null;

/**
 * Finds lists in place of single parts, and the reverse. class-validator accepts such a list and checks its members, so a handler would get
 * a list instead of an object. Absent values are left to the field's rules.
 */
export function misplacedParts(declaring: Constructor, object: Readonly<Record<string, unknown>>): MisplacedPart[] {
  return [...declaredFields(declaring).values()].flatMap((field) =>
    field.nested === undefined || isAbsent(object[field.name]) ? [] : misplacedIn(field, field.nested, object[field.name]),
  );
}

function misplacedIn({ name, isList }: DeclaredField, nested: Constructor, value: unknown): MisplacedPart[] {
  const part = (member: unknown, path: readonly string[]): MisplacedPart[] =>
    isRecord(member)
      ? misplacedParts(nested, member).map((inner) => ({ ...inner, path: [...path, ...inner.path] }))
      : [{ path, isList: false }];
  if (!isList) return part(value, [name]);
  return Array.isArray(value)
    ? value.flatMap((member: unknown, index) => part(member, [name, String(index)]))
    : [{ path: [name], isList: true }];
}
