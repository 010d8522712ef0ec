import {
  AlertRaised,
  EVENTS,
  messageOf,
  QUESTIONS,
  ReturnSubmitted,
  ReviewedSafeguard,
  RiskReviewCompleted,
  StandingAnswer,
  TravelWindow,
} from '@safeguard/contracts';
import { declaredFields, newId } from '@safeguard/platform';
import { baselineEvidence, baselineFacts, baselineWindow } from '@safeguard/testing';
import { plainToInstance } from 'class-transformer';
import { validateSync } from 'class-validator';
import * as fc from 'fast-check';
import { submitted, plain } from '../test/harness.js';
import { readMessage, writeMessage } from './read-message.js';

/** class-validator accepts a list in place of a nested object, but our check does not. */
const isListForObject = ({ travelWindow, persons, safetyMeasures }: Record<string, unknown>): boolean =>
  Array.isArray(travelWindow) || Array.isArray(safetyMeasures) || (Array.isArray(persons) && persons.some(Array.isArray));

const bytes = (value: unknown): Buffer => Buffer.from(JSON.stringify(value));

function file(): ReturnSubmitted {
  return submitted({
    travelWindow: baselineWindow('2026-03-01'),
    facts: baselineFacts(),
    evidence: baselineEvidence('2026-03-01').flatMap((record) => [
      record,
      { ...record, safeguards: ['SG-02', 'SG-22'], persons: [newId()] },
    ]),
    persons: [
      {
        personRef: newId(),
        role: 'principal',
        ageBand: '21-29',
        gender: 'feminine',
        destinationAdmission: 'national',
        travelFitness: 'fit',
        bestInterestsOutcome: 'unknown',
        childHeard: 'unknown',
      },
    ],
  });
}

function invalidTextOf(plain: unknown): string {
  const result = readMessage(ReturnSubmitted, bytes(plain));
  return 'invalid' in result ? result.invalid : JSON.stringify(Object.keys(result));
}

test('a message and its nested parts become instances of their classes', () => {
  const result = readMessage(ReturnSubmitted, bytes(file()));
  if (!('data' in result)) throw new Error(JSON.stringify(result));
  expect(result.data).toBeInstanceOf(ReturnSubmitted);
  expect(result.data.travelWindow).toBeInstanceOf(TravelWindow);
  expect(result.data.persons[0]?.ageBand).toBe('21-29');
});

test.each([
  ['a missing field', { caseRef: undefined }, 'caseRef must be a UUID'],
  ['a wrong type', { revision: '1' }, 'revision must be an integer'],
  ['a number out of range', { revision: 0 }, 'revision must not be less than 1'],
  ['a country that does not exist', { destinationCountry: 'ZZ' }, 'destinationCountry must be an ISO 3166-1'],
  [
    'a day that does not exist',
    { travelWindow: { earliest: '2026-02-30', latest: '2026-03-01' } },
    'travelWindow: earliest must be an existing',
  ],
  ['a nested part that is a list', { travelWindow: [] }, 'does not conform'],
  ['a nested part that is text', { travelWindow: 'tomorrow' }, 'nested property travelWindow'],
  ['an empty entry in a list', { persons: [null] }, 'persons'],
  ['a list that is an object', { persons: { 0: {} } }, 'persons must be an array'],
  ['an unknown fact', { facts: { shoeSize: 42 } }, 'is not a known fact'],
  ['a prototype in disguise', { facts: JSON.parse('{"__proto__": {"x": 1}}') as object }, 'is not a known fact'],
  [
    'evidence with a field too many',
    { evidence: [{ ...baselineEvidence('2026-03-01')[0], name: 'A' }] },
    'is not a field of an evidence record',
  ],
  ['a service nobody knows', { addedServices: ['SV-99'] }, 'addedServices'],
])('%s is rejected with an explanation', (_, change, text) => {
  expect(invalidTextOf({ ...plain(file()), ...change })).toContain(text);
});

test('the fast check agrees with the full validator, except that it also rejects a list in place of a nested object', async () => {
  const plain = file() as unknown as Record<string, unknown>;
  const values = fc.oneof(
    fc.constantFrom<unknown>(
      null,
      undefined,
      '',
      'x',
      0,
      1,
      -1,
      1.5,
      true,
      [],
      {},
      ['SV-01'],
      ['SV-01', 'SV-01'],
      'NG',
      '2026-03-01',
      [null],
      [[]],
    ),
    fc.jsonValue(),
  );
  await fc.assert(
    fc.property(fc.constantFrom(...Object.keys(plain)), values, (field, value) => {
      const changed = JSON.parse(JSON.stringify({ ...plain, [field]: value })) as Record<string, unknown>;
      // class-transformer drops these keys, so the full validator would not see them.
      fc.pre(!/"(__proto__|constructor)":/.test(JSON.stringify(changed)));
      const full = plainToInstance(ReturnSubmitted, changed);
      const expected = validateSync(full, { forbidUnknownValues: true }).length === 0 && !isListForObject(changed);
      expect('data' in readMessage(ReturnSubmitted, bytes(changed))).toBe(expected);
    }),
    { numRuns: process.env['TEST_FULL'] === '1' ? 20_000 : 500 },
  );
});

test('residuals and alternatives of a review are checked in depth', () => {
  const review = {
    ...{ reviewId: newId(), version: 1, caseRef: newId(), revision: 1, asOf: '2026-03-01T00:00:00Z', validUntil: '2026-04-01T00:00:00Z' },
    ...{ profileVersion: 0, rulebookDigest: 'a'.repeat(64), outcomeDigest: 'b'.repeat(64), factors: ['RF-02?'], child: false },
    ...{ destinationLevel: 'moderate', individualLevel: 'low', overallLevel: 'standard' },
    safeguards: [
      {
        code: 'SG-02',
        status: 'residual',
        effect: 'blocks',
        residual: { alternatives: [[['SV-18']]], standingUnasked: 'unanswered', standingDeclined: 'adverse' },
      },
    ],
  };
  const good = readMessage(RiskReviewCompleted, bytes(review));
  expect('data' in good && good.data.safeguards[0]).toBeInstanceOf(ReviewedSafeguard);
  const [safeguard] = review.safeguards;
  const bad = { ...review, safeguards: [{ ...safeguard, residual: { ...safeguard?.residual, alternatives: [[['SV-99']]] } }] };
  expect(readMessage(RiskReviewCompleted, bytes(bad))).toHaveProperty('invalid');
});

test('fields added by a newer sender do not reach the handler', () => {
  const result = readMessage(StandingAnswer, bytes({ stands: true, reasons: [], added: 'later' }));
  expect(result).toEqual({ data: { stands: true, reasons: [] } });
});

test.each([
  ['broken UTF-8', Buffer.from([0x7b, 0x22, 0xc3, 0x28, 0x22, 0x3a, 0x31, 0x7d]), 'not UTF-8'],
  ['broken JSON', Buffer.from('{"caseRef":'), 'not JSON'],
  ['nothing', Buffer.alloc(0), 'not JSON'],
  ['a list', Buffer.from('[]'), 'not a JSON object'],
  ['null', Buffer.from('null'), 'not a JSON object'],
])('%s is unreadable', (_, content, text) => {
  expect(readMessage(StandingAnswer, content)).toEqual({ unreadable: expect.stringContaining(text) as string });
});

test('a message with an undeclared field, such as a name, cannot be sent', () => {
  expect(() => writeMessage(ReturnSubmitted, Object.assign(file(), { name: 'nobody' }))).toThrow('name is not declared');
  const withNested = file();
  Object.assign(withNested.travelWindow ?? {}, { note: 'x' });
  expect(() => writeMessage(ReturnSubmitted, withNested)).toThrow('travelWindow/note is not declared');
  expect(() => writeMessage(ReturnSubmitted, submitted({ revision: 0 }))).toThrow('revision must not be less than 1');
});

test('every contract message declares its fields, and every nested field has a class', () => {
  for (const { message } of [...EVENTS, ...QUESTIONS]) expect(declaredFields(message).size).toBeGreaterThan(0);
  expect(
    writeMessage(
      AlertRaised,
      messageOf(AlertRaised, {
        ...{
          alertId: newId(),
          version: 1,
          code: 'AL-01' as const,
          severity: 'high' as const,
          caseRef: null,
          country: null,
          at: '2026-03-01T00:00:00Z',
        },
        audience: [{ role: 'monitor' }],
      }),
    ).length,
  ).toBeGreaterThan(50);
});

test('reading and validating a message of 8 kB takes about a millisecond', () => {
  const content = writeMessage(ReturnSubmitted, file());
  expect(content.length).toBeGreaterThan(8_000);
  const times = Array.from({ length: 400 }, () => {
    const began = performance.now();
    readMessage(ReturnSubmitted, content);
    return performance.now() - began;
  }).sort((a, b) => a - b);
  expect(times[200]).toBeLessThan(5);
});
