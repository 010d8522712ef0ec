import 'reflect-metadata';
import { plainToInstance, Type } from 'class-transformer';
import {
  IsArray,
  IsInt,
  IsObject,
  IsOptional,
  IsString,
  Length,
  Max,
  Min,
  validateSync,
  ValidateIf,
  ValidateNested,
} from 'class-validator';
import * as fc from 'fast-check';
import { conforms } from './conforms.js';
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

const pipe = new ProblemValidationPipe();

const scalar = fc.constantFrom<unknown>('a', 'abc', 'abcd', '', 0, 1, 9, 10, 1.5, null, true, undefined);
/** Generates mostly valid values, so that most bodies have at most two faults. */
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

test('accepts only what class-validator accepts', async () => {
  let accepted = 0;
  await fc.assert(
    fc.property(body, (value) => {
      const instance = plainToInstance(Body, value);
      if (!conforms(Body, instance)) return;
      accepted += 1;
      expect(validateSync(instance)).toEqual([]);
    }),
    { numRuns: 3_000 },
  );
  expect(accepted).toBeGreaterThan(500);
});

test('nested parts of a body become instances, and absent fields keep their defaults', async () => {
  const sent = { title: 'a', stays: [{ nights: 2 }], last: { nights: 1 } };
  const read = (await pipe.transform(sent, { type: 'body', metatype: Body })) as Body;
  expect(read).toMatchObject({ stays: [expect.any(Stay)], last: expect.any(Stay), kept: 'default' });
});

test('a list in place of one part, and one part in place of a list, are rejected by field name', async () => {
  const errorsOf = (value: object): Promise<unknown> =>
    pipe.transform(value, { type: 'body', metatype: Body }).then(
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

test.each(['constructor', 'toString', '__proto__', 'hasOwnProperty'])('the inherited name %s never reaches a handler', async (name) => {
  const sent = JSON.parse(`{"title":"a","${name}":1}`);
  const read = await pipe.transform(sent, { type: 'body', metatype: Body }).catch(() => ({}));
  expect(Object.keys(read as object)).not.toContain(name);
});
