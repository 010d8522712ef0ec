import { OVERALL_LEVELS } from '@safeguard/contracts';
import { requiredSignatures, signatureRefusals } from './required-signatures.js';

test.each([
  ['standard', false, false, 0],
  ['elevated', false, false, 0],
  ['standard', true, false, 1],
  ['elevated', false, true, 1],
  ['high', false, false, 1],
  ['critical', false, false, 1],
] as const)('level %s, child %s, waiver %s requires a second signature from %i role', (level, child, lifted, further) => {
  expect(requiredSignatures({ level, child, lifted, refused: false }).second).toHaveLength(further);
});

test('level critical needs two senior officers, and level high an officer and a senior officer', () => {
  expect(requiredSignatures({ level: 'critical', child: false, lifted: false, refused: false }).first).toEqual(['senior-officer']);
  expect(requiredSignatures({ level: 'high', child: false, lifted: false, refused: false }).first).toContain('officer');
});

test('G-01: a child never needs fewer signatures than an adult, and a higher level never needs fewer than a lower level', () => {
  const count = (level: (typeof OVERALL_LEVELS)[number], child: boolean) =>
    requiredSignatures({ level, child, lifted: false, refused: false }).second.length;
  for (const [index, level] of OVERALL_LEVELS.entries()) {
    expect(count(level, true)).toBeGreaterThanOrEqual(count(level, false));
    for (const higher of OVERALL_LEVELS.slice(index)) expect(count(higher, false)).toBeGreaterThanOrEqual(count(level, false));
  }
});

test('the first signer cannot sign second, the risk assessor (EV-01) cannot decide, and an officer cannot sign as a senior officer', () => {
  const weight = { level: 'high', child: false, lifted: false, refused: false } as const;
  const senior = { userId: 'idp|s', roles: ['senior-officer'] };
  expect(signatureRefusals(senior, 'second', weight, { signedBy: ['idp|s'], assessors: [], resolvers: [], freers: [] })).toEqual([
    'same-person',
  ]);
  expect(signatureRefusals(senior, 'second', weight, { signedBy: ['idp|o'], assessors: ['idp|s'], resolvers: [], freers: [] })).toEqual([
    'assessor-decides',
  ]);
  expect(
    signatureRefusals({ userId: 'idp|p', roles: ['officer'] }, 'second', weight, {
      signedBy: ['idp|o'],
      assessors: [],
      resolvers: [],
      freers: [],
    }),
  ).toEqual(['role-not-entitled']);
  expect(signatureRefusals(senior, 'second', weight, { signedBy: ['idp|o'], assessors: [], resolvers: [], freers: [] })).toEqual([]);
});
