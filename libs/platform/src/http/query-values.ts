import { applyDecorators } from '@nestjs/common';
import { Transform } from 'class-transformer';
import { Flag } from '../validation/fields.js';
import type { FieldOptions } from '../validation/fields.js';

/** Converts the query values `true` and `false` to booleans. Other values reach the field's validation unchanged. */
export const TrueOrFalse = (): PropertyDecorator =>
  Transform(({ value }: { value: unknown }) => (value === 'true' ? true : value === 'false' ? false : value));

/** An optional query parameter that is `true` or `false`. */
export const QueryFlag = (options: FieldOptions = {}): PropertyDecorator =>
  applyDecorators(Flag({ optional: true, ...options }), TrueOrFalse());

/** Splits a comma-separated query value into a list. */
export const CommaSeparated = (): PropertyDecorator =>
  Transform(({ value }: { value: unknown }) => (typeof value === 'string' ? value.split(',') : value));
