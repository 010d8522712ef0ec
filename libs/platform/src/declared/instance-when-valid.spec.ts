import 'reflect-metadata';
import { Expose, Transform, Type } from 'class-transformer';
import {
  IsArray,
  IsInt,
  IsObject,
  IsOptional,
  IsString,
  Length,
  Max,
  Min,
  registerDecorator,
  ValidateIf,
  ValidateNested,
} from 'class-validator';
import fc from 'fast-check';
import { instanceWhenValid } from './instance-when-valid.js';
import { whatIsGiven } from './what-is-given.js';
import { FieldProblems } from '../problem/problem.js';
import { ProblemValidationPipe } from '../problem/validation.js';

class Stay {
  @IsInt() @Min(1) @Max(9) nights!: number;
}
class Base {
  @IsString() @Length(1, 3) title!: string;
}
class Body extends Base {
  @IsOptional() @IsArray() @IsString({ each: true }) tags?: string[];
  @IsOptional() @IsArray() @ValidateNested({ each: true }) @Type(() => Stay) stays?: Stay[];
  @IsOptional() @ValidateNested() @Type(() => Stay) last?: Stay;
  @IsOptional() @IsObject() free?: object;
  @ValidateIf((body: Body) => body.title === 'abc') @IsInt() only?: number;
  @IsOptional() @IsString() kept = 'default';
}

const slow = new (class extends ProblemValidationPipe {})();
const full = async (value: unknown): Promise<unknown> => {
  // A class of the same rules with one more transformation is beyond the quick way.
  class Slow extends Body {
    @Expose() declare title: string;
  }
  try {
    return { ...((await slow.transform(value, { type: 'body', metatype: Slow })) as object) };
  } catch (error) {
    if (error instanceof FieldProblems) return 'refused';
    throw error;
  }
};

const scalar = fc.constantFrom<unknown>('a', 'abc', 'abcd', '', 0, 1, 9, 10, 1.5, null, true, undefined);
/** Mostly right, so that most bodies have one or two things wrong, or nothing. */
const mostly = (right: fc.Arbitrary<unknown>): fc.Arbitrary<unknown> =>
  fc.oneof({ weight: 15, arbitrary: right }, { weight: 1, arbitrary: scalar });
const stay = mostly(
  fc.oneof(
    { weight: 12, arbitrary: fc.record({ nights: mostly(fc.integer({ min: 1, max: 9 })) }) },
    { weight: 1, arbitrary: fc.constant({ nights: 2, more: 1 }) },
    { weight: 1, arbitrary: fc.constant({}) },
  ),
);
const body = fc.record(
  {
    title: mostly(fc.constantFrom('a', 'abc')),
    tags: mostly(fc.array(mostly(fc.string()), { maxLength: 3 })),
    stays: mostly(
      fc.array(fc.oneof({ weight: 9, arbitrary: stay }, { weight: 1, arbitrary: fc.array(stay, { maxLength: 1 }) }), { maxLength: 3 }),
    ),
    last: stay,
    free: mostly(
      fc.dictionary(
        fc.constantFrom('a', 'b c', '0', ''),
        fc.oneof(scalar, fc.array(scalar, { maxLength: 2 }), fc.record({ deep: scalar })),
      ),
    ),
    only: mostly(fc.integer()),
    kept: mostly(fc.string()),
  },
  { requiredKeys: ['title'] },
);

test('the quick way says yes only where the full validator does, with the same instance', async () => {
  let accepted = 0;
  await fc.assert(
    fc.asyncProperty(body, async (value) => {
      const quick = instanceWhenValid(Body, whatIsGiven(Body, value));
      if (quick === null) return;
      accepted += 1;
      expect(quick).toBeInstanceOf(Body);
      expect(await full(value)).toEqual({ ...quick });
    }),
    { numRuns: 3_000 },
  );
  expect(accepted).toBeGreaterThan(500);
});

test('a valid body takes the quick way, nested parts become instances, absent fields keep their defaults', () => {
  const quick = instanceWhenValid(Body, {
    title: 'a',
    stays: [{ nights: 2 }],
    last: { nights: 1 },
    tags: ['x'],
    free: { any: [1] },
  }) as Body;
  expect(quick.stays?.[0]).toBeInstanceOf(Stay);
  expect(quick.last).toBeInstanceOf(Stay);
  expect(quick.kept).toBe('default');
});

const Later = (): PropertyDecorator => (target, property) => {
  registerDecorator({
    name: 'later',
    target: target.constructor,
    propertyName: String(property),
    async: true,
    validator: { validate: () => Promise.resolve(false) },
  });
};

test('classes that declare more than it understands are left to the full validator', () => {
  class Transformed {
    @Transform(() => 'x') @IsString() title!: string;
  }
  class Asynchronous {
    @Later() title!: string;
  }
  class Converted {
    @Type(() => Number) @IsInt() title!: number;
  }
  class Grouped {
    @IsString({ groups: ['some'] }) title!: string;
  }
  class Bare {
    title!: string;
  }
  for (const declaring of [Transformed, Asynchronous, Converted, Grouped, Bare])
    expect(instanceWhenValid(declaring, { title: 'a' })).toBeNull();
});

test('a list where one part belongs, and one part where a list belongs, are refused by name', async () => {
  const errorsOf = (value: object): Promise<unknown> =>
    slow.transform(value, { type: 'body', metatype: Body }).then(
      () => 'accepted',
      (error: unknown) => (error as FieldProblems).errors.map(({ pointer, rule }) => `${pointer} ${rule}`),
    );
  expect(await errorsOf({ title: 'a', last: [] })).toEqual(['#/last is-object']);
  expect(await errorsOf({ title: 'a', last: [{ nights: 2 }] })).toEqual(['#/last is-object']);
  expect(await errorsOf({ title: 'a', last: [{ nights: 'x' }] })).toEqual(['#/last is-object']);
  expect(await errorsOf({ title: 'a', last: 'tomorrow' })).toEqual(['#/last is-object']);
  expect(await errorsOf({ title: 'abcd', stays: [{ nights: 2 }, [{ nights: 2 }], 7] })).toEqual([
    '#/stays/1 is-object',
    '#/stays/2 is-object',
    '#/title is-length',
  ]);
  expect(await errorsOf({ title: 'a', stays: { nights: 2 } })).toEqual(['#/stays is-array']);
  expect(await errorsOf({ title: 'a', last: null, stays: [] })).toBe('accepted');
});

test('inherited names of objects are no fields', () => {
  for (const name of ['constructor', 'toString', '__proto__', 'hasOwnProperty']) {
    expect(instanceWhenValid(Body, JSON.parse(`{"title":"a","${name}":1}`))).toBeNull();
  }
});
