import { actingRole } from './acting-role.js';

test('who is officer and senior officer acts as the senior', () => {
  expect(actingRole(['officer', 'senior-officer'], ['officer', 'senior-officer'])).toBe('senior-officer');
  expect(actingRole(['officer', 'senior-officer'], ['officer'])).toBe('officer');
});

test('no role that is allowed, no role to act in', () => {
  expect(actingRole(['monitor'], ['officer', 'senior-officer'])).toBeUndefined();
  expect(actingRole(['guardian', 'monitor'], ['monitor', 'guardian'])).toBe('monitor');
});
