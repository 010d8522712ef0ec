import { isDay } from './day.js';
import { FACTS, FACTS_KEPT_IN_INTAKE } from './vocabulary/facts.js';
import type { FactName, Facts } from './vocabulary/facts.js';
import type { FactDeclaration } from './vocabulary/facts/declaration.js';
import { isCountryCode, isLanguageCode, isRegionCode } from './vocabulary/places.js';

/** A field that breaks a rule; `pointer` is a JSON pointer from the value that was checked. */
export interface FieldProblem {
  readonly pointer: string;
  readonly rule: string;
  readonly detail: string;
}

const MAX_LIST = 100;
const STAGES = ['recruitment', 'transit', 'exploitation'];

const oneOf = (values: readonly string[]): string => `one of ${values.join(', ')}`;
const isListOf = (value: unknown, member: (item: unknown) => boolean): boolean =>
  Array.isArray(value) && value.length <= MAX_LIST && value.every(member);
const isCode = (value: unknown): boolean => typeof value === 'string' && /^[A-Za-z0-9][A-Za-z0-9 _/-]{0,79}$/.test(value);

function isPlace(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  const { country, region, stage, ...rest } = value as Record<string, unknown>;
  return (
    Object.keys(rest).length === 0 &&
    (isCountryCode(country) || (country === 'unknown' && region === undefined)) &&
    (region === undefined || isRegionCode(region)) &&
    STAGES.includes(stage as string)
  );
}

/**
 * Describes what a value of the declared kind must be, or returns null if it is valid. `unknown` is valid for every kind except a
 * disclosure.
 */
function violationOf(declaration: FactDeclaration, value: unknown): string | null {
  if (value === 'unknown' && declaration.kind !== 'disclosure') return null;
  switch (declaration.kind) {
    case 'tri':
      return value === 'yes' || value === 'no' ? null : oneOf(['yes', 'no', 'unknown']);
    case 'disclosure':
      return value === 'yes' || value === 'not-disclosed' ? null : oneOf(['yes', 'not-disclosed']);
    case 'enum':
      return declaration.values.includes(value as string) ? null : oneOf([...declaration.values, 'unknown']);
    case 'integer':
      return Number.isInteger(value) && (value as number) >= 0 && (value as number) <= 150 ? null : 'a whole number from 0 to 150';
    case 'day':
      return isDay(value) && value.startsWith('20') ? null : 'a day from 2000 to 2099, written as YYYY-MM-DD';
    case 'text':
      return isCode(value) ? null : 'a code of at most 80 letters, digits, spaces and -_/';
    case 'set':
      return isListOf(value, isCode) ? null : `a list of at most ${String(MAX_LIST)} codes`;
    case 'country':
      return isCountryCode(value) ? null : 'an ISO 3166-1 alpha-2 code';
    case 'countries':
      return isListOf(value, isCountryCode) ? null : 'a list of ISO 3166-1 alpha-2 codes';
    case 'region':
      return isRegionCode(value) ? null : 'an ISO 3166-2 code';
    case 'languages':
      return isListOf(value, isLanguageCode) ? null : 'a list of ISO 639 codes';
    case 'places':
      return isListOf(value, isPlace) ? null : 'a list of { country, region?, stage }';
    default:
      return declaration satisfies never;
  }
}

/** Returns a problem for each fact with an unknown name or a value of the wrong kind. */
export function factProblems(facts: unknown): FieldProblem[] {
  if (typeof facts !== 'object' || facts === null || Array.isArray(facts)) {
    return [{ pointer: '', rule: 'facts', detail: 'must be an object of fact names and values' }];
  }
  const problems: FieldProblem[] = [];
  for (const [name, value] of Object.entries(facts)) {
    if (!Object.hasOwn(FACTS, name)) {
      problems.push({
        pointer: `/${name.slice(0, 80).replaceAll('~', '~0').replaceAll('/', '~1')}`,
        rule: 'fact-name',
        detail: 'is not a known fact',
      });
      continue;
    }
    const expected = violationOf(FACTS[name as FactName], value);
    if (expected !== null) problems.push({ pointer: `/${name}`, rule: 'fact-value', detail: `must be ${expected}` });
  }
  return problems;
}

/**
 * Rejects unlisted codes, because facts are sent unencrypted and free text could name a person. Values already `onFile` from before this
 * rule may be repeated, and remain valid in messages.
 */
export function unlistedCodes(stated: Facts, onFile: Facts = {}): FieldProblem[] {
  return (Object.keys(stated) as FactName[]).flatMap((name) => {
    const declared: FactDeclaration = FACTS[name];
    if (declared.kind !== 'set' && declared.kind !== 'text') return [];
    const listed: readonly unknown[] = declared.values;
    if ([stated[name]].flat().every((code) => listed.includes(code) || [onFile[name]].flat().includes(code))) return [];
    return [{ pointer: `/facts/${name}`, rule: 'fact-value', detail: `must be ${oneOf(declared.values)}` }];
  });
}

/** Returns the facts that may leave intake: classes B to D, without the disclosures that stay there. */
export function shareableFacts(facts: Facts): Facts {
  const kept: readonly string[] = FACTS_KEPT_IN_INTAKE;
  return Object.fromEntries(Object.entries(facts).filter(([name]) => !kept.includes(name)));
}
