import { registerDecorator } from 'class-validator';
import type { ValidationOptions } from 'class-validator';

/** Letters and digits of any script. Spaces, invisible characters and punctuation do not count. */
const WORDS = /[\p{L}\p{N}]/gu;

/** Whether the text is readable: within the length limits, with letters or digits for at least half the minimum length. */
export function isReasons(value: unknown, minLength: number, maxLength: number): boolean {
  return (
    typeof value === 'string' &&
    value.length >= minLength &&
    value.length <= maxLength &&
    (value.match(WORDS)?.length ?? 0) >= minLength / 2
  );
}

/** Validates reasons or an explanation that the person concerned or a court will read. */
export function IsReasons(minLength: number, maxLength: number, options?: ValidationOptions): PropertyDecorator {
  return (target, property) => {
    registerDecorator({
      name: 'isReasons',
      target: target.constructor,
      propertyName: String(property),
      ...(options === undefined ? {} : { options }),
      validator: {
        validate: (value: unknown) => isReasons(value, minLength, maxLength),
        defaultMessage: (args) =>
          `${args?.property ?? 'it'} must be ${String(minLength)} to ${String(maxLength)} characters of readable words`,
      },
    });
  };
}
