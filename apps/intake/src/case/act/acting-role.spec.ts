import { actingRole } from './acting-role.js';

test('a user who is both officer and senior officer acts as the senior officer', () => {
  expect(actingRole(['officer', 'senior-officer'], ['officer', 'senior-officer'])).toBe('senior-officer');
  expect(actingRole(['officer', 'senior-officer'], ['officer'])).toBe('officer');
});

test("there is no acting role if none of the user's roles is allowed", () => {
  expect(actingRole(['monitor'], ['officer', 'senior-officer'])).toBeUndefined();
  expect(actingRole(['guardian', 'monitor'], ['monitor', 'guardian'])).toBe('monitor');
});
