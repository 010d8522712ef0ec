import { bodyOf, toFormValues } from './fields.js';
import type { Field } from './fields.js';

const label = '';
const FIELDS: Field[] = [
  { name: 'identity.names.0.full', kind: 'line', label, isAsked: ({ agrees }) => agrees === 'yes' },
  { name: 'agrees', kind: 'yes-no', label, options: [] },
  { name: 'currency', kind: 'line', label },
  { name: 'amount', kind: 'money', label, currency: ({ currency }) => currency as string },
  { name: 'tasks', kind: 'list', label, add: label, isOptional: true, fields: [{ name: 'isDone', kind: 'flag', label }] },
];

test('form values convert to a request body and back', () => {
  const values = { 'identity.names.0.full': 'Hoa', agrees: 'yes', currency: 'EUR', amount: '19.99', tasks: [{ isDone: true }] };
  const body = { identity: { names: [{ full: 'Hoa' }] }, agrees: true, currency: 'EUR', amount: 1999, tasks: [{ isDone: true }] };
  expect(bodyOf(FIELDS, values)).toEqual(body);
  expect(toFormValues(FIELDS, body)).toEqual(values);
});

test('a field that is empty, unknown or no longer asked is not sent', () => {
  expect(bodyOf(FIELDS, { 'identity.names.0.full': 'Hoa', agrees: 'unknown', currency: ' ', tasks: [] })).toStrictEqual({});
});

test.each([
  ['JPY', 1200],
  ['ALL', 120_000],
  ['GBP', 120_000],
  ['KWD', 1_200_000],
  ['HUF', 120_000],
  ['ALL', 120_000],
])('an amount of 1200 %s is sent in its minor units', (currency, amount) => {
  expect(bodyOf(FIELDS, { currency, amount: '1200' })).toEqual({ currency, amount });
});
