import { accountPseudonym, ALERT_CODES, ALERTS } from '@safeguard/contracts';
import { isAddressed, canOnlyNote, tagOf, tagsOf } from '../routing/audience.js';
import { acknowledgeBy, escalationOf } from './escalation.js';

const FRIDAY = new Date('2026-11-27T10:00:00Z');

test.each([
  ['AL-01', 'info', null],
  ['AL-02', 'high', '2026-11-30T10:00:00.000Z'], // One working day, so the weekend does not count.
  ['AL-25', 'warning', '2026-12-01T10:00:00.000Z'],
  ['AL-07', 'high', '2026-11-27T14:00:00.000Z'], // Hours are counted regardless of working days.
  ['AL-08', 'high', '2026-11-27T14:00:00.000Z'],
  ['AL-08', 'critical', '2026-11-27T11:00:00.000Z'],
  ['AL-10', 'critical', '2026-11-27T11:00:00.000Z'],
  ['AL-16', 'critical', '2026-11-27T11:00:00.000Z'],
] as const)('%s raised %s on a Friday must be acknowledged by %s', (code, severity, expected) => {
  expect(acknowledgeBy(code, severity, FRIDAY)?.toISOString() ?? null).toBe(expected);
});

test.each(['AL-59', 'AL-60'] as const)('%s escalates only within the complaints body', (code) => {
  const alert = {
    code,
    audience: [
      { role: 'monitor', organisation: 'ombudsman' },
      { role: 'representative', account: '0123456789abcdef' },
    ],
    authority: 'north',
  };
  expect([0, 1].map((before) => escalationOf(alert, before)?.audience.map(tagOf))).toEqual([
    ['monitor-lead@ombudsman', 'monitor@ombudsman'],
    ['oversight-body@ombudsman', 'monitor@ombudsman'],
  ]);
});

test.each(ALERT_CODES)('%s escalates to the contact that the catalogue names, if any', (code) => {
  expect(escalationOf({ code, audience: [{ role: 'officer', organisation: 'north' }], authority: null })?.to ?? null).toBe(
    ALERTS[code].escalatesTo,
  );
});

test('an escalation within an authority stays in that authority, and contacts without an account have a stand-in role', () => {
  const audience = [{ role: 'officer', organisation: 'north' }, { role: 'monitor' }];
  expect(escalationOf({ code: 'AL-07', audience, authority: null })?.audience).toEqual([{ role: 'senior-officer', organisation: 'north' }]);
  expect(escalationOf({ code: 'AL-17', audience, authority: null })?.audience).toEqual([
    { role: 'authority-head', organisation: 'north' },
    { role: 'senior-officer', organisation: 'north' },
  ]);
  expect(escalationOf({ code: 'AL-14', audience, authority: null })?.audience).toEqual([
    { role: 'supervisory-authority', organisation: 'north' },
    { role: 'dpo', organisation: 'north' },
  ]);
  expect(escalationOf({ code: 'AL-19', audience, authority: null })?.audience).toEqual([{ role: 'oversight-body' }, { role: 'monitor' }]);
});

test.each(ALERT_CODES)('%s escalates within the case’s authority, even if it had no recipient there', (code) => {
  const audience = ALERTS[code].audience.filter((role) => !['officer', 'senior-officer'].includes(role)).map((role) => ({ role }));
  for (const before of [0, 1, 2, 3]) {
    const inside = escalationOf({ code, audience, authority: 'north' }, before)?.audience.filter(({ role }) =>
      /officer$|^dpo$|^authority/.test(role),
    );
    for (const entry of inside ?? []) expect(entry).toEqual({ role: entry.role, organisation: 'north' });
  }
});

test('a user is addressed by each of their roles, in their organisation or everywhere', () => {
  const reader = { userId: 'issuer|reader', roles: ['officer', 'monitor'], organisation: 'north' };
  expect(tagsOf(reader)).toEqual(['officer', 'officer@north', 'monitor', 'monitor@north']);
  expect(tagOf({ role: 'officer', organisation: 'south' })).toBe('officer@south');
  expect(isAddressed([{ role: 'officer', organisation: 'south' }], reader)).toBe(false);
  expect(isAddressed([{ role: 'monitor' }], reader)).toBe(true);
});

test('a lawyer is addressed only for cases to which their own account was invited', () => {
  const lawyer = { userId: 'issuer|lawyer', roles: ['representative'], organisation: 'law-firm' };
  const invited = [{ role: 'representative', account: accountPseudonym(lawyer) }];
  expect(isAddressed([{ role: 'representative' }], lawyer)).toBe(false);
  expect(isAddressed([{ role: 'representative', organisation: 'law-firm' }], lawyer)).toBe(false);
  expect(isAddressed(invited, { ...lawyer, userId: 'issuer|colleague' })).toBe(false);
  expect(isAddressed(invited, lawyer)).toBe(true);
});

test('an officer cannot end AL-16, which contradicts an officer’s record', () => {
  const onlyNotes = (role: string) =>
    canOnlyNote({ userId: 'u', organisation: 'north', roles: [role] }, { code: 'AL-16', audience: [], authority: 'north' });
  expect(['officer', 'monitor', 'operator'].map(onlyNotes)).toEqual([true, false, false]);
});

test('a referral’s alert escalates to its counsellors, the keeper’s identifiers and monitors, never to officers', () => {
  const counsellor = { role: 'counsellor', account: '0123456789abcdef' };
  const alert = { audience: [], authority: 'north', reasons: ['referral'], invited: [counsellor, { ...counsellor, role: 'guardian' }] };
  expect([0, 1, 2].map((before) => escalationOf({ ...alert, code: 'AL-55' }, before)?.audience)).toEqual([
    [counsellor],
    [{ role: 'identifier', organisation: 'north' }],
    [{ role: 'monitor' }],
  ]);
  expect(escalationOf({ ...alert, code: 'AL-20' })?.audience).toEqual([{ role: 'monitor-lead' }, { role: 'monitor' }]);
});
