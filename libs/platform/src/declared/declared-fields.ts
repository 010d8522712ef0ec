import { defaultMetadataStorage } from 'class-transformer/cjs/storage.js';
import { getMetadataStorage, IS_UUID, ValidationTypes } from 'class-validator';
import type { ValidationArguments } from 'class-validator';

export type Constructor = new () => object;

export interface Check {
  readonly each: boolean;
  readonly isAsync: boolean;
  /** Filled anew for every call: a case file has hundreds of checks, and none of them keeps what it is given. */
  readonly args: ValidationArguments;
  validate(value: unknown, args: ValidationArguments): boolean;
}

export interface DeclaredField {
  readonly name: string;
  /** `IsOptional` and the like: all must say yes before anything is checked. */
  readonly conditions: readonly ((object: object, value: unknown) => boolean)[];
  readonly checks: readonly Check[];
  /** The class of its parts, where it has any. */
  readonly nested: Constructor | undefined;
  /** Several parts instead of one. */
  readonly isList: boolean;
  readonly isUuid: boolean;
  /** Whether it declares nothing besides: no conversion, no groups, no choice between classes. */
  readonly isPlain: boolean;
}

/** Fields by name. */
export type DeclaredFields = ReadonlyMap<string, DeclaredField>;

const storage = getMetadataStorage();
type Rule = ReturnType<typeof storage.getTargetValidationMetadatas>[number];

const PLAIN_RULES: ReadonlySet<string> = new Set([
  ValidationTypes.CUSTOM_VALIDATION,
  ValidationTypes.NESTED_VALIDATION,
  ValidationTypes.CONDITIONAL_VALIDATION,
  ValidationTypes.WHITELIST,
]);

const known = new Map<Constructor, DeclaredFields>();

/**
 * The declared fields of a class with their checks, read once from class-validator's own metadata. Walking that metadata
 * for every body and message costs more than the checks: 8 kB of facts and evidence took several times as long.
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
  const type = defaultMetadataStorage.findTypeMetadata(declaring, name);
  if (nesting !== undefined && type === undefined) throw new Error(`${declaring.name}.${name} is nested without @Type`);
  return {
    name,
    nested: nesting === undefined ? undefined : (type?.typeFunction() as Constructor),
    isList: nesting?.each === true,
    isUuid: rules.some((rule) => rule.name === IS_UUID),
    conditions: rules
      .filter((rule) => rule.type === ValidationTypes.CONDITIONAL_VALIDATION)
      .map((rule) => rule.constraints[0] as DeclaredField['conditions'][number]),
    checks: rules.filter((rule) => rule.type === ValidationTypes.CUSTOM_VALIDATION).flatMap((rule) => checksOf(declaring, name, rule)),
    isPlain:
      rules.every((rule) => PLAIN_RULES.has(rule.type) && ((rule.groups as readonly string[] | undefined) ?? []).length === 0) &&
      (nesting === undefined) === (type === undefined) &&
      type?.options?.discriminator === undefined &&
      defaultMetadataStorage.findTransformMetadatas(declaring, name, 0).length === 0,
  };
}

const checksOf = (declaring: Constructor, property: string, rule: Rule): Check[] =>
  storage.getTargetValidatorConstraints(rule.constraintCls).map(({ async, instance }) => ({
    each: rule.each,
    isAsync: async,
    args: { targetName: declaring.name, property, object: {}, value: undefined, constraints: rule.constraints as unknown[] },
    validate: (value, args) => instance.validate(value, args) as boolean,
  }));

export const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
