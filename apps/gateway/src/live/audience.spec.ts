import type { Role } from '@safeguard/contracts';
import { accountMark } from '@safeguard/contracts';
import { mayHearOfAlert, mayHearOfStatus } from './audience.service.js';

const reader = (organisation: string, ...roles: Role[]) => ({ userId: 'issuer|somebody', organisation, roles });

test.each([
  ['its role everywhere', reader('monitor-rapporteur', 'monitor'), true],
  ['its role in its organisation', reader('authority-north', 'officer'), true],
  ['its role in another organisation', reader('authority-south', 'officer'), false],
  ['another role in the organisation', reader('authority-north', 'senior-officer'), false],
  ['one role of several', reader('authority-north', 'analyst', 'officer'), true],
  ['no such role', reader('ngo-harbour', 'partner-coordinator'), false],
])('an alert for %s → %s', (_, who, expected) => {
  const alert = { audience: [{ role: 'monitor' }, { role: 'officer', organisation: 'authority-north' }] };
  expect(mayHearOfAlert(who, alert)).toBe(expected);
});

test('an alert for lawyers reaches those who were invited to the case, by account, and nobody else of their firm', () => {
  const lawyer = reader('law-firm', 'representative');
  const account = accountMark(lawyer);
  expect(mayHearOfAlert(lawyer, { audience: [{ role: 'representative' }] })).toBe(false);
  expect(mayHearOfAlert(lawyer, { audience: [{ role: 'representative', organisation: 'law-firm' }] })).toBe(false);
  expect(mayHearOfAlert({ ...lawyer, userId: 'issuer|colleague' }, { audience: [{ role: 'representative', account }] })).toBe(false);
  expect(mayHearOfAlert(lawyer, { audience: [{ role: 'guardian', account }] })).toBe(false);
  expect(mayHearOfAlert(lawyer, { audience: [{ role: 'representative', account }] })).toBe(true);
});

test('an alert for an identifier who was let in reaches no other identifier', () => {
  const identifier = reader('authority-south', 'identifier');
  const alert = { audience: [{ role: 'identifier', account: accountMark(identifier) }] };
  expect(mayHearOfAlert(identifier, alert)).toBe(true);
  expect(mayHearOfAlert({ ...identifier, userId: 'issuer|colleague' }, alert)).toBe(false);
});

test('an alert for nobody reaches nobody', () => {
  expect(mayHearOfAlert(reader('monitor-rapporteur', 'monitor'), { audience: [] })).toBe(false);
});

test.each([
  [reader('authority-north', 'officer'), true],
  [reader('authority-north', 'senior-officer'), true],
  [reader('authority-south', 'senior-officer'), false],
  [reader('monitor-rapporteur', 'monitor'), true],
  [reader('authority-north', 'identifier'), true],
  [reader('ngo-harbour', 'partner-coordinator'), false],
  [reader('operations', 'operator'), false],
  [reader('analysis-unit', 'analyst'), false],
])('a case of authority-north changed: %j hears of it: %s', (who, expected) => {
  expect(mayHearOfStatus(who, { authority: 'authority-north' })).toBe(expected);
});

test.each([
  ['the lawyer', reader('law-firm', 'representative'), true],
  ['a colleague of the lawyer', { ...reader('law-firm', 'representative'), userId: 'issuer|colleague' }, false],
  ['an account that is a lawyer no more', reader('law-firm', 'counsellor'), false],
  ['a lawyer of the authority itself', reader('authority-north', 'representative'), false],
])('a case that a lawyer was let into changed: %s hears of it → %s', (_, who, expected) => {
  const invited = [{ role: 'representative', account: accountMark({ userId: 'issuer|somebody' }) }];
  expect(mayHearOfStatus(who, { authority: 'authority-north', invited })).toBe(expected);
  expect(mayHearOfStatus(who, { authority: 'authority-north' })).toBe(false);
});
