import { getMetadataStorage, ValidationTypes } from 'class-validator';
import { nestedClassOf } from './nested-class.js';
import { EVIDENCE_BASES, EVIDENCE_KINDS, EVIDENCE_OUTCOMES, ISSUER_ROLES } from './vocabulary/evidence.js';
import { FACTS } from './vocabulary/facts.js';
import type { FactDeclaration } from './vocabulary/facts/declaration.js';
import { STATE_SAFEGUARD_CODE, SAFEGUARDS, OPEN_SAFEGUARD_STATUSES } from './vocabulary/safeguards.js';
import { SERVICE_CODES } from './vocabulary/services.js';

export type Schema = Readonly<Record<string, unknown>>;
type Constructor = new () => object;
type Metadata = ReturnType<ReturnType<typeof getMetadataStorage>['getTargetValidationMetadatas']>[number];

const UUID = { type: 'string', format: 'uuid' };
const DAY = { type: 'string', format: 'date' };
const COUNTRY = { type: 'string', pattern: '^[A-Z]{2}$', description: 'ISO 3166-1 alpha-2, assigned' };
const REGION = { type: 'string', pattern: '^[A-Z]{2}-[A-Z0-9]{1,3}$', description: 'ISO 3166-2' };
const CODE = { type: 'string', maxLength: 80 };
const listOf = (items: Schema): Schema => ({ type: 'array', items });
const oneOf = (values: readonly unknown[]): Schema => ({ type: 'string', enum: values });

function factSchema(fact: FactDeclaration): Schema {
  switch (fact.kind) {
    case 'tri':
      return oneOf(['yes', 'no', 'unknown']);
    case 'disclosure':
      return oneOf(['yes', 'not-disclosed']);
    case 'enum':
      return oneOf([...fact.values, 'unknown']);
    case 'integer':
      return { anyOf: [{ type: 'integer', minimum: 0, maximum: 150 }, { const: 'unknown' }] };
    case 'day':
      return { anyOf: [{ type: 'string', format: 'date' }, { const: 'unknown' }] };
    case 'text':
      return CODE;
    case 'country':
      return { anyOf: [COUNTRY, { const: 'unknown' }] };
    case 'region':
      return { anyOf: [REGION, { const: 'unknown' }] };
    case 'set':
    case 'countries':
    case 'languages':
      return { anyOf: [listOf(fact.kind === 'countries' ? COUNTRY : CODE), { const: 'unknown' }] };
    case 'places':
      return { anyOf: [listOf({ type: 'object' }), { const: 'unknown' }] };
    default:
      return fact satisfies never;
  }
}

/** The schema of the facts, from their vocabulary. An absent fact is unknown. */
const CODED_FACTS: Schema = {
  type: 'object',
  additionalProperties: false,
  properties: Object.fromEntries(Object.entries(FACTS).map(([name, fact]) => [name, { ...factSchema(fact), 'x-code': fact.code }])),
};

const CODED_EVIDENCE: Schema = listOf({
  type: 'object',
  additionalProperties: false,
  required: ['kind', 'outcome', 'basis', 'issuerRole', 'validFrom', 'validUntil'],
  properties: {
    kind: oneOf(Object.keys(EVIDENCE_KINDS)),
    outcome: oneOf(EVIDENCE_OUTCOMES),
    basis: oneOf(EVIDENCE_BASES),
    issuerRole: oneOf(ISSUER_ROLES),
    validFrom: DAY,
    validUntil: { type: ['string', 'null'], format: 'date' },
    safeguards: listOf({ anyOf: [oneOf(Object.keys(SAFEGUARDS)), { type: 'string', pattern: STATE_SAFEGUARD_CODE.source }] }),
    persons: listOf(UUID),
    writtenAt: { type: 'string', format: 'date-time' },
  },
});

const RESIDUAL: Schema = {
  type: 'object',
  required: ['standingUnasked', 'standingDeclined'],
  properties: {
    requiredServices: { const: true },
    alternatives: listOf(listOf(listOf(oneOf(SERVICE_CODES)))),
    standingUnasked: oneOf(OPEN_SAFEGUARD_STATUSES),
    standingDeclined: oneOf(OPEN_SAFEGUARD_STATUSES),
  },
};

/** The JSON Schema of each validation rule. An unlisted rule fails the generation, so that the document omits nothing. */
const RULES: Readonly<Record<string, (constraints: readonly unknown[]) => Schema>> = {
  isUuid: () => UUID,
  isInt: () => ({ type: 'integer' }),
  min: ([minimum]) => ({ minimum }),
  max: ([maximum]) => ({ maximum }),
  isString: () => ({ type: 'string' }),
  isBoolean: () => ({ type: 'boolean' }),
  isEmail: () => ({ type: 'string', format: 'email' }),
  isObject: () => ({ type: 'object' }),
  isArray: () => ({ type: 'array' }),
  isIso8601: () => ({ type: 'string', format: 'date-time' }),
  isLength: ([minLength, maxLength]) => ({ type: 'string', minLength, maxLength }),
  matches: ([pattern]) => ({ type: 'string', pattern: (pattern as RegExp).source }),
  isIn: ([values]) => ({ enum: values }),
  arrayMaxSize: ([maxItems]) => ({ maxItems }),
  arrayMinSize: ([minItems]) => ({ minItems }),
  arrayNotEmpty: () => ({ minItems: 1 }),
  arrayUnique: () => ({ uniqueItems: true }),
  isDay: () => DAY,
  isCountryCode: () => COUNTRY,
  isRegionCode: () => REGION,
  areCodedFacts: () => CODED_FACTS,
  areCodedEvidence: () => CODED_EVIDENCE,
  isResidual: () => RESIDUAL,
};

function ruleNames(rule: Metadata): string[] {
  return getMetadataStorage()
    .getTargetValidatorConstraints(rule.constraintCls)
    .map((constraint) => constraint.name);
}

function fragment(rule: Metadata, name: string): Schema {
  const schema = RULES[name];
  if (schema === undefined) throw new Error(`No JSON Schema for the rule ${name} of ${rule.propertyName}`);
  return schema(rule.constraints as unknown[]);
}

function fieldSchema(messageClass: Constructor, name: string, rules: readonly Metadata[]): { schema: Schema; optional: boolean } {
  const optional = rules.some((rule) => rule.type === ValidationTypes.CONDITIONAL_VALIDATION);
  let own: Schema = {};
  let items: Schema = {};
  for (const rule of rules.filter(({ type }) => type === ValidationTypes.CUSTOM_VALIDATION)) {
    for (const ruleName of ruleNames(rule)) {
      if (rule.each) items = { ...items, ...fragment(rule, ruleName) };
      else own = { ...own, ...fragment(rule, ruleName) };
    }
  }
  const nested = rules.find(({ type }) => type === ValidationTypes.NESTED_VALIDATION);
  if (nested !== undefined) {
    const inner = schemaOf(nestedClassOf(messageClass, name));
    if (nested.each) items = inner;
    else own = { ...own, ...inner };
  }
  const whole = Object.keys(items).length > 0 ? { ...own, items } : own;
  return { schema: optional ? { anyOf: [whole, { type: 'null' }] } : whole, optional };
}

/** Builds a message class's JSON Schema from its validation decorators. Fields may be added, because receivers ignore unknown ones. */
export function schemaOf(messageClass: Constructor): Schema {
  const storage = getMetadataStorage();
  const byName = storage.groupByPropertyName(storage.getTargetValidationMetadatas(messageClass, '', false, false));
  const fields = Object.entries(byName).map(([name, rules]) => [name, fieldSchema(messageClass, name, rules)] as const);
  return {
    type: 'object',
    required: fields.filter(([, { optional }]) => !optional).map(([name]) => name),
    properties: Object.fromEntries(fields.map(([name, { schema }]) => [name, schema])),
  };
}
