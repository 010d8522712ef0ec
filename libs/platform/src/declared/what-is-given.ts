import { isBlank } from '@safeguard/contracts';
import { declaredFields, isRecord } from './declared-fields.js';
import type { Constructor, DeclaredField } from './declared-fields.js';

/** As the API's description says it: there null means something, such as "take it off the record". */
function isNullable(declaring: Constructor, name: string): boolean {
  const described = Reflect.getMetadata('swagger/apiModelProperties', declaring.prototype as object, name) as unknown;
  return isRecord(described) && described['nullable'] === true;
}

function said({ nested, isUuid }: DeclaredField, value: unknown): unknown {
  if (typeof value === 'string') return isBlank(value) ? '' : isUuid ? value.toLowerCase() : value;
  return nested !== undefined && isRecord(value) ? whatIsGiven(nested, value) : value;
}

/**
 * The body without what only looks given: a null that would pass unchecked is left out, unless it is described as nullable, and a text
 * with nothing to see is the empty one. `IsOptional` lets null pass and `Length` counts spaces, so either would stand in for a
 * document or a hearing that a rule asks for. A UUID is in small letters, as code compares it. Undeclared fields stay, to be refused.
 */
export function whatIsGiven(declaring: Constructor, body: Readonly<Record<string, unknown>>): Record<string, unknown> {
  const fields = declaredFields(declaring);
  return Object.fromEntries(
    Object.entries(body).flatMap(([name, value]): [string, unknown][] => {
      const field = fields.get(name);
      if (field === undefined) return [[name, value]];
      if (value === null && field.conditions.some((isChecked) => !isChecked(body, value)) && !isNullable(declaring, name)) return [];
      return [[name, Array.isArray(value) ? value.map((item: unknown) => said(field, item)) : said(field, value)]];
    }),
  );
}
