import { readFileSync } from 'node:fs';
import { DATE_BOUNDS, isUnlikely } from '@safeguard/contracts';
import { IsString } from 'class-validator';
import { DateBoundsPipe } from '@safeguard/platform';

/** Another test keeps this document up to date. */
const { paths, components } = JSON.parse(readFileSync('docs/openapi.json', 'utf8'));

function dateFieldsIn(schema, name = '', seen: readonly string[] = []): string[] {
  if (schema === undefined || seen.includes(schema.$ref)) return [];
  if (schema.$ref !== undefined) return dateFieldsIn(components.schemas[schema.$ref.split('/').at(-1)], name, [...seen, schema.$ref]);
  return [
    ...(['date', 'date-time'].includes(schema.format) ? [name] : []),
    ...[schema.items, schema.allOf, schema.oneOf, schema.anyOf].flat().flatMap((part) => dateFieldsIn(part, name, seen)),
    ...Object.entries(schema.properties ?? {}).flatMap(([property, part]) => dateFieldsIn(part, property, seen)),
  ];
}

const operations = Object.values(paths).flatMap((methods) => Object.values(methods));
const FIELDS = [...new Set(operations.flatMap(({ requestBody }) => dateFieldsIn(requestBody?.content['application/json']?.schema)))];
const NOW = new Date('2027-03-10T23:30:00Z');
const day = (offset: number): string => new Date(NOW.getTime() + offset * 86_400_000).toISOString().slice(0, 10);

function rulesBrokenBy(body: Record<string, string>): string[] {
  class Body {}
  for (const name of Object.keys(body)) IsString()(Body.prototype, name);
  try {
    new DateBoundsPipe({ now: () => NOW }).transform(body, { type: 'body', metatype: Body });
    return [];
  } catch (error) {
    return error.toBody().errors.map(({ pointer, rule }) => `${pointer} ${rule}`);
  }
}

test('every date field of the API declares its bounds in DATE_BOUNDS', () => {
  expect(FIELDS.length).toBeGreaterThan(40);
  expect(FIELDS.filter((name) => !(name in DATE_BOUNDS))).toEqual([]);
});

test('every date field accepts today without a question, and questions a mistyped decade', () => {
  for (const [name, bounds] of Object.entries(DATE_BOUNDS)) {
    const questioned = [day(0), '2072-03-10', '2001-03-10'].map((value) => isUnlikely(bounds, value, NOW));
    expect([name, rulesBrokenBy({ [name]: day(0) }), questioned]).toEqual([name, [], [false, true, true]]);
  }
});

test('the server refuses a date just outside its bounds or before its start, and accepts one on the limit', () => {
  for (const [name, { earliest, latest, notBefore = [] }] of Object.entries(DATE_BOUNDS)) {
    const limits = [
      ...(earliest === undefined ? [] : [[{ [name]: day(earliest) }, { [name]: day(earliest - 1) }]]),
      ...(latest === undefined ? [] : [[{ [name]: day(latest) }, { [name]: day(latest + 1) }]]),
      ...notBefore.map((start) => [0, -1].map((offset) => ({ [start]: day(0), [name]: day(offset) }))),
    ];
    for (const bodies of limits) expect(bodies.map(rulesBrokenBy)).toEqual([[], [expect.stringContaining(`#/${name} `)]]);
  }
});
