import { isBlank, isUuid, pointerSegment } from '@safeguard/contracts';
import type { FieldProblem } from '@safeguard/contracts';

/** The characters that no name, number or reference may contain: C0 and C1 controls, bidirectional overrides and lone surrogates. */
const UNPRINTABLE = /[\p{Cc}\u202A-\u202E\u2066-\u2069]|\p{Surrogate}/u;

type Read<T> = (value: unknown, pointer: string) => T | undefined;

/**
 * Validates a value of unknown shape field by field. It collects every problem with its pointer, so that users can correct them all at
 * once. A `null` field counts as absent.
 */
export class FieldReading {
  readonly problems: FieldProblem[] = [];

  /** Records the problem. Reading continues with `instead`, or with the field absent. */
  refuse<T>(pointer: string, rule: string, detail: string, instead?: T): T | undefined {
    this.problems.push({ pointer, rule, detail });
    return instead;
  }

  refuseAll(pointer: string, problems: readonly FieldProblem[]): void {
    for (const problem of problems) this.refuse(`${pointer}${problem.pointer}`, problem.rule, problem.detail);
  }

  /** Reads an object that may have only these fields. */
  object(value: unknown, pointer: string, fields: readonly string[]): Readonly<Record<string, unknown>> | undefined {
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return this.refuse(pointer, 'is-object', 'must be an object');
    for (const name of Object.keys(value)) {
      if (!fields.includes(name)) this.refuse(`${pointer}/${pointerSegment(name)}`, 'unknown-field', 'is not a known field');
    }
    return value as Readonly<Record<string, unknown>>;
  }

  /** Reads a field of an object, if it is present. */
  field<T>(object: Readonly<Record<string, unknown>>, name: string, pointer: string, read: Read<T>): T | undefined {
    const value = Object.hasOwn(object, name) ? object[name] : undefined;
    return value === undefined || value === null ? undefined : read(value, `${pointer}/${name}`);
  }

  list<T>(value: unknown, pointer: string, max: number, read: Read<T>): T[] | undefined {
    if (!Array.isArray(value)) return this.refuse(pointer, 'is-array', 'must be a list');
    if (value.length > max) return this.refuse(pointer, 'array-max-size', `must hold at most ${String(max)} entries`);
    return value.flatMap((item, index) => {
      const entry = read(item, `${pointer}/${String(index)}`);
      return entry === undefined ? [] : [entry];
    });
  }

  /** Reads trimmed text, which must not be empty or contain control characters. */
  text(value: unknown, pointer: string, max: number): string | undefined {
    if (typeof value !== 'string') return this.refuse(pointer, 'is-string', 'must be text');
    const trimmed = value.trim();
    if (isBlank(trimmed) || trimmed.length > max) return this.refuse(pointer, 'length', `must have 1 to ${String(max)} characters`);
    return UNPRINTABLE.test(trimmed) ? this.refuse(pointer, 'text', 'must hold no control characters') : trimmed;
  }

  matching(value: unknown, pointer: string, pattern: RegExp, expected: string): string | undefined {
    return typeof value === 'string' && pattern.test(value) ? value : this.refuse(pointer, 'matches', `must be ${expected}`);
  }

  oneOf<T extends string>(value: unknown, pointer: string, values: readonly T[]): T | undefined {
    return values.includes(value as T) ? (value as T) : this.refuse(pointer, 'is-in', `must be one of ${values.join(', ')}`);
  }

  where<T>(value: unknown, pointer: string, holds: (value: unknown) => value is T, rule: string, expected: string): T | undefined {
    return holds(value) ? value : this.refuse(pointer, rule, `must be ${expected}`);
  }

  boolean(value: unknown, pointer: string): boolean | undefined {
    return typeof value === 'boolean' ? value : this.refuse(pointer, 'is-boolean', 'must be true or false');
  }

  uuid(value: unknown, pointer: string): string | undefined {
    return isUuid(value) ? value.toLowerCase() : this.refuse(pointer, 'is-uuid', 'must be a UUID');
  }
}
