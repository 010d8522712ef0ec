import { isCountryCode, isDay } from '@safeguard/contracts';
import { isPartialDay } from '../facts/age.js';
import { MOST_NAME_WORDS, soundsOf } from '../../vault/identity-vault/name-sounds.js';
import { NAME_KINDS } from '../../vault/identity-vault/encrypted-values.js';
import type { Contact, Identity, PersonName, PersonNumber } from '../../vault/identity-vault/encrypted-values.js';
import type { FieldReading } from '../field-reading.js';

/** The fields needed to find and contact a person. */
export const NAMES_AND_CONTACT = ['names', 'contact'] as const satisfies readonly (keyof Identity)[];

/** Returns only the given parts of an identity. Parts that were never recorded are omitted. */
export const partsOf = <K extends keyof Identity>(identity: Identity, parts: readonly K[]): Pick<Identity, K> =>
  Object.fromEntries(parts.filter((part) => identity[part] !== undefined).map((part) => [part, identity[part]])) as Pick<Identity, K>;

const compact = <T extends object>(fields: { [K in keyof T]: T[K] | undefined }): T =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as T;

function readName(reading: FieldReading, value: unknown, at: string): PersonName | undefined {
  const fields = reading.object(value, at, ['kind', 'given', 'family', 'full']);
  if (fields === undefined) return undefined;
  const text = (name: string): string | undefined => reading.field(fields, name, at, (part, where) => reading.text(part, where, 200));
  const name = compact<PersonName>({
    kind: reading.field(fields, 'kind', at, (kind, where) => reading.oneOf(kind, where, NAME_KINDS)),
    given: text('given'),
    family: text('family'),
    full: text('full'),
  });
  if (['given', 'family', 'full'].every((part) => fields[part] === undefined || fields[part] === null)) {
    return reading.refuse(at, 'name', 'must have a given, family or full name');
  }
  if (soundsOf(name).length > MOST_NAME_WORDS)
    return reading.refuse(at, 'name-words', `must have at most ${MOST_NAME_WORDS} different words`);
  return name;
}

function readNumber(reading: FieldReading, value: unknown, at: string): PersonNumber | undefined {
  const fields = reading.object(value, at, ['kind', 'number', 'country', 'validUntil']);
  if (fields === undefined) return undefined;
  const kind = reading.matching(fields['kind'], `${at}/kind`, /^[a-z][a-z0-9-]{0,39}$/, 'a code of lower-case letters, digits and hyphens');
  const number = reading.text(fields['number'], `${at}/number`, 80);
  const country = reading.field(fields, 'country', at, (code, where) =>
    reading.where(code, where, isCountryCode, 'is-country-code', 'an ISO 3166-1 alpha-2 code'),
  );
  const validUntil = reading.field(fields, 'validUntil', at, (day, where) =>
    reading.where(day, where, isDay, 'is-day', 'an existing calendar day, YYYY-MM-DD'),
  );
  return kind === undefined || number === undefined ? undefined : compact<PersonNumber>({ kind, number, country, validUntil });
}

function readContact(reading: FieldReading, value: unknown, at: string): Contact | undefined {
  const fields = reading.object(value, at, ['emails', 'phones', 'address', 'safeWay']);
  if (fields === undefined) return undefined;
  const texts = (name: string, pattern: RegExp, expected: string): string[] | undefined =>
    reading.field(fields, name, at, (list, where) =>
      reading.list(list, where, 10, (entry, each) => reading.matching(entry, each, pattern, expected)),
    );
  return compact<Contact>({
    emails: texts('emails', /^[^\s@\p{Cc}]{1,64}@[^\s@\p{Cc}]{1,255}$/u, 'an e-mail address'),
    phones: texts('phones', /^\+?[0-9][0-9 ()/.-]{2,30}$/, 'a telephone number'),
    address: reading.field(fields, 'address', at, (text, where) => reading.text(text, where, 500)),
    safeWay: reading.field(fields, 'safeWay', at, (text, where) => reading.text(text, where, 500)),
  });
}

/** Reads an identity as far as it is known. Error messages never quote its values. */
export function readIdentity(reading: FieldReading, value: unknown, at: string): Identity | undefined {
  const fields = reading.object(value, at, ['names', 'birthDate', 'birthPlace', 'numbers', 'documents', 'contact', 'inDoubt']);
  if (fields === undefined) return undefined;
  const numbers = (name: string): PersonNumber[] | undefined =>
    reading.field(fields, name, at, (list, where) => reading.list(list, where, 20, (entry, each) => readNumber(reading, entry, each)));
  const identity = compact<Identity>({
    names: reading.field(fields, 'names', at, (list, where) =>
      reading.list(list, where, 10, (entry, each) => readName(reading, entry, each)),
    ),
    birthDate: reading.field(fields, 'birthDate', at, (day, where) =>
      reading.where(day, where, isPartialDay, 'is-partial-day', 'a day, month or year that exists: YYYY-MM-DD, YYYY-MM or YYYY'),
    ),
    birthPlace: reading.field(fields, 'birthPlace', at, (text, where) => reading.text(text, where, 200)),
    numbers: numbers('numbers'),
    documents: numbers('documents'),
    contact: reading.field(fields, 'contact', at, (contact, where) => readContact(reading, contact, where)),
    inDoubt: reading.field(fields, 'inDoubt', at, (doubt, where) => reading.boolean(doubt, where)),
  });
  return Object.keys(identity).length === 0 ? undefined : identity;
}
