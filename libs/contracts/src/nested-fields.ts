import { Type } from 'class-transformer';
import { ArrayMaxSize, IsArray, ValidateNested } from 'class-validator';

type Constructor = new () => object;

const stacked =
  (...checks: readonly PropertyDecorator[]): PropertyDecorator =>
  (target, property) => {
    for (const check of checks.toReversed()) check(target, property);
  };

/** Validates a message's field as an instance of `type`. */
export const Nested = (type: Constructor): PropertyDecorator =>
  stacked(
    ValidateNested(),
    Type(() => type),
  );

/** Validates a message's field as a list of instances of `type`. */
export const ListOf = (type: Constructor, maxItems?: number): PropertyDecorator =>
  stacked(
    IsArray(),
    ...(maxItems === undefined ? [] : [ArrayMaxSize(maxItems)]),
    ValidateNested({ each: true }),
    Type(() => type),
  );
