import { Injectable, ValidationPipe } from '@nestjs/common';
import type { ArgumentMetadata } from '@nestjs/common';
import { evidenceProblems, factProblems, pointerSegment } from '@safeguard/contracts';
import { isUUID } from 'class-validator';
import type { ValidationError } from 'class-validator';
import { Readable } from 'node:stream';
import { declaredFields, isRecord } from '../validation/declared-fields.js';
import type { Constructor } from '../validation/declared-fields.js';
import { misplacedParts } from '../validation/misplaced-parts.js';
import { normaliseBody } from '../validation/normalise-body.js';
import { oversizedPart } from './oversized-part.js';
import { FieldProblems } from './problem.js';
import type { FieldError } from './problem.js';

const MAX_ERRORS = 100;
const MAX_DETAIL = 300;

/** Rules over a whole vocabulary, which can name the fact or record that violates them. */
const EXPANDED: Readonly<Record<string, (value: unknown) => readonly FieldError[]>> = {
  areCodedFacts: factProblems,
  areCodedEvidence: evidenceProblems,
};

const pointerOf = (path: readonly string[]): string => ['#', ...path.map(pointerSegment)].join('/');

function ruleName(constraint: string): string {
  return constraint === 'whitelistValidation'
    ? 'unknown-field'
    : constraint.replace(/[A-Z]+/g, (capitals) => `-${capitals.toLowerCase()}`).replace(/^-/, '');
}

/** Describes a format error by the field's documented example. The validator's own message would quote the regular expression. */
function formatDetail({ target, property }: ValidationError): string {
  const described = target === undefined ? undefined : (Reflect.getMetadata('swagger/apiModelProperties', target, property) as unknown);
  const [example] = isRecord(described) ? [described['example']].flat() : [];
  return typeof example === 'string'
    ? `${property} must have the same format as "${example}"`
    : `${property} has a character, length or format that is not allowed; the API description gives the format`;
}

function detailOf(error: ValidationError, constraint: string, message: string): string {
  if (constraint === 'whitelistValidation') return 'is not a known field';
  return constraint === 'matches' && message.endsWith('regular expression') ? formatDetail(error) : message.slice(0, MAX_DETAIL);
}

function ownErrors(error: ValidationError, pointer: string): FieldError[] {
  return Object.entries(error.constraints ?? {}).flatMap(([constraint, message]) => {
    const expanded = EXPANDED[constraint]?.(error.value) ?? [];
    if (expanded.length > 0) return expanded.map((each) => ({ ...each, pointer: `${pointer}${each.pointer}` }));
    return [{ pointer, rule: ruleName(constraint), detail: detailOf(error, constraint, message) }];
  });
}

/** Every violation with a pointer into what was sent. `root` is `#` for a body, `?` for a query, `:` for a path. */
export function fieldErrors(errors: readonly ValidationError[], root = '#'): FieldError[] {
  const found: FieldError[] = [];
  const visit = (list: readonly ValidationError[], parent: string): void => {
    for (const error of list) {
      if (found.length >= MAX_ERRORS) return;
      const pointer = `${parent}${parent === '?' || parent === ':' ? '' : '/'}${pointerSegment(error.property)}`;
      found.push(...ownErrors(error, pointer));
      visit(error.children ?? [], pointer);
    }
  };
  visit(errors, root);
  return found.slice(0, MAX_ERRORS);
}

function misplacedErrors(declaring: Constructor, body: Readonly<Record<string, unknown>>): FieldError[] {
  return misplacedParts(declaring, body)
    .slice(0, MAX_ERRORS)
    .map(({ path, isList }) => ({
      pointer: pointerOf(path),
      rule: isList ? 'is-array' : 'is-object',
      detail: isList ? 'must be a list' : 'must be an object',
    }));
}

function refuseOversized(body: unknown): void {
  const part = oversizedPart(body);
  if (part !== undefined) throw new FieldProblems([{ pointer: pointerOf(part.path), rule: 'too-large', detail: part.detail }]);
}

/**
 * Lower-cases the UUIDs in a URL. The database also finds a case by an upper-case reference, but its access would then be logged under a
 * different subject.
 */
function lowerCaseUuids(value: unknown, declaring?: Constructor): unknown {
  if (Array.isArray(value)) return value.map((each) => lowerCaseUuids(each));
  if (isRecord(value)) {
    // Only fields declared as UUIDs are lower-cased. For example, an authority's file number may be an upper-case GUID.
    const isOther = (name: string): boolean => declaring !== undefined && declaredFields(declaring).get(name)?.isUuid === false;
    return Object.fromEntries(Object.entries(value).map(([name, given]) => [name, isOther(name) ? given : lowerCaseUuids(given)]));
  }
  return typeof value === 'string' && value.split(',').every((each) => isUUID(each.trim(), 'loose')) ? value.toLowerCase() : value;
}

/** Carries one argument's violations. The pipe is a singleton, so it cannot store them itself. */
class Violations extends Error {
  constructor(readonly errors: ValidationError[]) {
    super('violations');
  }
}

@Injectable()
export class ProblemValidationPipe extends ValidationPipe {
  constructor() {
    super({
      transform: true,
      whitelist: true,
      forbidNonWhitelisted: true,
      forbidUnknownValues: true,
      validationError: { target: true, value: true },
      exceptionFactory: (errors) => new Violations(errors),
    });
  }

  override async transform(value: unknown, metadata: ArgumentMetadata): Promise<unknown> {
    // Skips messages and streams. The transport has already validated a message, and a handler reads a stream itself.
    if (value instanceof Readable || isInstanceOf(value, metadata.metatype)) return value;
    const declaring = this.toValidate(metadata) ? (metadata.metatype as Constructor) : undefined;
    if (metadata.type === 'param' || metadata.type === 'query') return this.validated(lowerCaseUuids(value, declaring), metadata, []);
    if (metadata.type !== 'body' || declaring === undefined) return this.validated(value, metadata, []);
    const sent = value === undefined ? {} : value; // An absent body counts as empty, so that the required fields are reported.
    if (!isRecord(sent)) throw new FieldProblems([{ pointer: '#', rule: 'is-object', detail: 'must be an object' }]);
    refuseOversized(sent);
    const body = normaliseBody(declaring, sent);
    return this.validated(body, metadata, misplacedErrors(declaring, body));
  }

  /**
   * Validates a value. `misplaced` lists shape errors that the validator would miss or word differently. They replace the validator's
   * errors for those parts.
   */
  private async validated(value: unknown, metadata: ArgumentMetadata, misplaced: readonly FieldError[]): Promise<unknown> {
    let found: FieldError[] = [];
    try {
      const instance: unknown = await super.transform(value, metadata);
      if (misplaced.length === 0) return instance;
    } catch (error) {
      if (!(error instanceof Violations)) throw error;
      found = fieldErrors(error.errors, ROOTS[metadata.type] ?? '#');
    }
    const isElsewhere = ({ pointer }: FieldError): boolean =>
      !misplaced.some((part) => pointer === part.pointer || pointer.startsWith(`${part.pointer}/`));
    throw new FieldProblems([...misplaced, ...found.filter(isElsewhere)].slice(0, MAX_ERRORS));
  }
}

const ROOTS: Readonly<Record<string, string>> = { body: '#', query: '?', param: ':' };

function isInstanceOf(value: unknown, metatype: ArgumentMetadata['metatype']): boolean {
  return metatype !== undefined && metatype !== Object && value instanceof metatype;
}

export function problemValidationPipe(): ProblemValidationPipe {
  return new ProblemValidationPipe();
}
