import { FACTS } from '@safeguard/contracts';
import { ageBandOn, possibleDays } from '../facts/age.js';
import { FACTS_PER_PERSON } from '../facts/derived-facts.js';
import type { Identity } from '../../vault/identity-vault/encrypted-values.js';
import type { FieldReading } from '../field-reading.js';
import { readIdentity } from './identity.js';

/**
 * A person as stated in a request. Without `personRef`, the person is new. `key` lets evidence in the same request refer to a new person.
 */
export interface PersonInput {
  readonly key?: string;
  readonly personRef?: string;
  readonly role: 'principal' | 'accompanying';
  readonly relation?: string;
  readonly ageBand?: string;
  readonly gender?: string;
  readonly destinationAdmission?: string;
  readonly travelFitness?: string;
  readonly bestInterestsOutcome?: string;
  readonly childHeard?: string;
  readonly identity?: Identity;
}

const FIELDS = ['key', 'personRef', 'role', 'relation', 'ageBand', 'gender', 'identity', ...FACTS_PER_PERSON];
/** The fields that, for the principal, are stated among the return's facts instead. */
const AMONG_FACTS = ['gender', ...FACTS_PER_PERSON];
const MAX_PERSONS = 40;
/**
 * The earliest accepted birth year. Older systems write earlier dates to mean "unknown", and accepting them would make a child count as an
 * adult.
 */
export const EARLIEST_BIRTH = '1910';
const ROLES = ['principal', 'accompanying'] as const;
export const PERSON_KEY = /^[a-z0-9][a-z0-9-]{0,39}$/;

const valuesOf = (name: 'ageBand' | 'gender' | 'destinationAdmission' | 'travelFitness' | 'bestInterestsOutcome'): readonly string[] => [
  ...FACTS[name].values,
  'unknown',
];
const VALUES: Readonly<Record<string, readonly string[]>> = {
  ageBand: valuesOf('ageBand'),
  gender: valuesOf('gender'),
  destinationAdmission: valuesOf('destinationAdmission'),
  travelFitness: valuesOf('travelFitness'),
  bestInterestsOutcome: valuesOf('bestInterestsOutcome'),
  childHeard: ['yes', 'no', 'unknown'],
};

/** An age band that is stated together with a birth date must match it. */
function checkBand(reading: FieldReading, person: PersonInput, at: string, today: string): void {
  const born = person.identity?.birthDate;
  if (born === undefined) return;
  if (possibleDays(born).earliest > today) {
    reading.refuse(`${at}/identity/birthDate`, 'birth-date-future', 'must not be in the future');
  } else if (born < EARLIEST_BIRTH) {
    reading.refuse(`${at}/identity/birthDate`, 'birth-date', `must not be before ${EARLIEST_BIRTH}: omit it if it is not known`);
  } else if (person.ageBand !== undefined && person.ageBand !== ageBandOn(today, born)) {
    reading.refuse(`${at}/ageBand`, 'contradiction', 'ageBand and identity/birthDate contradict each other');
  }
}

function readPerson(reading: FieldReading, value: unknown, at: string, today: string): PersonInput | undefined {
  const fields = reading.object(value, at, FIELDS);
  if (fields === undefined) return undefined;
  const role = reading.field(fields, 'role', at, (text, where) => reading.oneOf(text, where, ROLES)) ?? 'principal';
  const coded = Object.fromEntries(
    Object.entries(VALUES).flatMap(([name, values]) => {
      const code = reading.field(fields, name, at, (text, where) => reading.oneOf(text, where, values));
      if (code !== undefined && role === 'principal' && AMONG_FACTS.includes(name)) {
        reading.refuse(`${at}/${name}`, 'among-facts', 'is stated among the facts for the principal');
      }
      return code === undefined ? [] : [[name, code]];
    }),
  );
  const optional = {
    key: reading.field(fields, 'key', at, (text, where) => reading.matching(text, where, PERSON_KEY, 'a short key')),
    personRef: reading.field(fields, 'personRef', at, (text, where) => reading.uuid(text, where)),
    relation: reading.field(fields, 'relation', at, (text, where) =>
      reading.matching(text, where, /^[a-z][a-z-]{0,39}$/, 'a code as child, spouse, sibling, carer'),
    ),
    identity: reading.field(fields, 'identity', at, (identity, where) => readIdentity(reading, identity, where)),
  };
  const known = Object.fromEntries([...Object.entries(coded), ...Object.entries(optional).filter(([, entry]) => entry !== undefined)]);
  const person: PersonInput = { ...(known as Partial<PersonInput>), role };
  checkBand(reading, person, at, today);
  return person;
}

function checkTogether(reading: FieldReading, persons: readonly PersonInput[], at: string): void {
  const principals = persons.filter((person) => person.role === 'principal').length;
  if (principals !== 1) reading.refuse(at, 'one-principal', 'must hold exactly one principal');
  for (const name of ['key', 'personRef'] as const) {
    const named = persons.flatMap((person) => person[name] ?? []);
    if (new Set(named).size < named.length) reading.refuse(at, 'unique', `must name every ${name} once`);
  }
}

/** Reads the persons of a return, exactly one of whom is the principal. Error messages name fields, never people. */
export function readPersons(reading: FieldReading, value: unknown, at: string, today: string): PersonInput[] {
  const before = reading.problems.length;
  const persons = reading.list(value, at, MAX_PERSONS, (entry, where) => readPerson(reading, entry, where, today)) ?? [];
  if (reading.problems.length === before) checkTogether(reading, persons, at);
  return persons;
}
