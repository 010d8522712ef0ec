import { Transform } from 'class-transformer';

/** Converts the query values `true` and `false` to booleans. Other values reach the field's validation unchanged. */
export const TrueOrFalse = (): PropertyDecorator =>
  Transform(({ value }: { value: unknown }) => (value === 'true' ? true : value === 'false' ? false : value));

/** Splits a comma-separated query value into a list. */
export const CommaSeparated = (): PropertyDecorator =>
  Transform(({ value }: { value: unknown }) => (typeof value === 'string' ? value.split(',') : value));
