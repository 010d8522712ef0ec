import { nestedClassOf } from '@safeguard/contracts';
import { getMetadataStorage, IS_UUID, ValidationTypes } from 'class-validator';
import type { ValidationArguments } from 'class-validator';

export type Constructor = new () => object;

export interface Check {
  readonly each: boolean;
  /** Reused and refilled for every call, because a case has hundreds of checks and none keeps its arguments. */
  readonly args: ValidationArguments;
  validate(value: unknown, args: ValidationArguments): boolean;
}

export interface DeclaredField {
  readonly name: string;
  /** `IsOptional` and similar conditions. The field is checked only if all of them hold. */
  readonly conditions: readonly ((object: object, value: unknown) => boolean)[];
  readonly checks: readonly Check[];
  /** The class of the field's nested objects, if it has any. */
  readonly nested: Constructor | undefined;
  /** Whether the field holds a list of nested objects instead of a single object. */
  readonly isList: boolean;
  readonly isUuid: boolean;
}

/** Fields by name. */
export type DeclaredFields = ReadonlyMap<string, DeclaredField>;

const storage = getMetadataStorage();
type Rule = ReturnType<typeof storage.getTargetValidationMetadatas>[number];

const known = new Map<Constructor, DeclaredFields>();

/**
 * Returns a class's declared fields with their checks. They are read once from class-validator's metadata, because walking it for every
 * body and message costs more than the checks.
 */
export function declaredFields(declaring: Constructor): DeclaredFields {
  const before = known.get(declaring);
  if (before !== undefined) return before;
  const byName = storage.groupByPropertyName(storage.getTargetValidationMetadatas(declaring, '', false, false));
  const fields = new Map(Object.entries(byName).map(([name, rules]) => [name, fieldOf(declaring, name, rules)]));
  known.set(declaring, fields);
  return fields;
}

function fieldOf(declaring: Constructor, name: string, rules: readonly Rule[]): DeclaredField {
  const nesting = rules.find((rule) => rule.type === ValidationTypes.NESTED_VALIDATION);
  return {
    name,
    nested: nesting === undefined ? undefined : nestedClassOf(declaring, name),
    isList: nesting?.each === true,
    isUuid: rules.some((rule) => rule.name === IS_UUID),
    conditions: rules
      .filter((rule) => rule.type === ValidationTypes.CONDITIONAL_VALIDATION)
      .map((rule) => rule.constraints[0] as DeclaredField['conditions'][number]),
    checks: rules.filter((rule) => rule.type === ValidationTypes.CUSTOM_VALIDATION).flatMap((rule) => checksOf(declaring, name, rule)),
  };
}

const checksOf = (declaring: Constructor, property: string, rule: Rule): Check[] =>
  storage.getTargetValidatorConstraints(rule.constraintCls).map(({ instance }) => ({
    each: rule.each,
    args: { targetName: declaring.name, property, object: {}, value: undefined, constraints: rule.constraints as unknown[] },
    validate: (value, args) => instance.validate(value, args) as boolean,
  }));

export const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
