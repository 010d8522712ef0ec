import { isEmail, registerDecorator } from 'class-validator';
import type { ValidationArguments, ValidationOptions } from 'class-validator';
import { evidenceProblems } from './coded-evidence.js';
import { factProblems } from './coded-facts.js';
import { isDay } from './day.js';
import { isCountryCode, isRegionCode } from './vocabulary/places.js';
import { SERVICE_CODES } from './vocabulary/services.js';
import { STANDINGS } from './vocabulary/safeguards.js';

function decorator(name: string, validate: (value: unknown) => boolean, message: (args: ValidationArguments) => string) {
  return (options?: ValidationOptions): PropertyDecorator =>
    (target, property) => {
      registerDecorator({
        name,
        target: target.constructor,
        propertyName: String(property),
        ...(options === undefined ? {} : { options }),
        validator: { validate, defaultMessage: (args) => (args === undefined ? name : message(args)) },
      });
    };
}

export const IsDay = decorator('isDay', isDay, (args) => `${args.property} must be an existing calendar day, YYYY-MM-DD`);

/** One address that a letter's message takes. None in quotes, between which a comma or a line break could stand. */
export const isMailAddress = (text: string): boolean => isEmail(text) && !text.includes('"');

export const IsMailAddress = decorator(
  'isEmail',
  (value) => typeof value === 'string' && isMailAddress(value),
  (args) => `${args.property} must be an e-mail address`,
);

/** ISO 3166-1 alpha-2, assigned (XK for Kosovo included). */
export const IsCountryCode = decorator('isCountryCode', isCountryCode, (args) => `${args.property} must be an ISO 3166-1 alpha-2 code`);

/** ISO 3166-2 subdivision code. */
export const IsRegionCode = decorator('isRegionCode', isRegionCode, (args) => `${args.property} must be an ISO 3166-2 code`);

/** Known names and values of the fact vocabulary; the message names the first fact that fails and its rule. */
export const AreCodedFacts = decorator(
  'areCodedFacts',
  (value) => factProblems(value).length === 0,
  (args) =>
    factProblems(args.value)
      .map((problem) => `${problem.pointer}: ${problem.detail}`)
      .join('; '),
);

/** Evidence records of the vocabulary with existing dates. */
export const AreCodedEvidence = decorator(
  'areCodedEvidence',
  (value) => evidenceProblems(value).length === 0,
  (args) =>
    evidenceProblems(args.value)
      .map((problem) => `${problem.pointer}: ${problem.detail}`)
      .join('; '),
);

function isResidual(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  const { requiredServices, alternatives, standingUnasked, standingDeclined } = value as Record<string, unknown>;
  const isStanding = (standing: unknown): boolean => (STANDINGS as readonly unknown[]).includes(standing);
  const isService = (code: unknown): boolean => (SERVICE_CODES as readonly unknown[]).includes(code);
  const isListOf = (list: unknown, member: (item: unknown) => boolean): boolean =>
    Array.isArray(list) && list.length > 0 && list.every(member);
  const namesServices =
    requiredServices === true || isListOf(alternatives, (conjunction) => isListOf(conjunction, (group) => isListOf(group, isService)));
  return namesServices && isStanding(standingUnasked) && isStanding(standingDeclined);
}

export const IsResidual = decorator('isResidual', isResidual, (args) => `${args.property} must name services and both standings`);

/**
 * ISO 8601 also knows weeks, days of the year and times of no zone: JavaScript reads the first two as no time, the last in the server's zone.
 * The years are those of `isDay`, the offsets those that PostgreSQL takes.
 */
export const DAY_TIME_AND_OFFSET = /^(19|20|21)\d\d-\d\d-\d\dT\d\d:\d\d(:\d\d(\.\d{1,9})?)?(Z|[+-](0\d|1[0-5]):?\d\d)$/;
