import type { Role } from '@safeguard/contracts';
import { accountPseudonym } from '@safeguard/contracts';
import { mayReceiveAlert, mayReceiveStatus } from './audience.service.js';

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
  expect(mayReceiveAlert(who, alert)).toBe(expected);
});

test('an alert for lawyers reaches the invited accounts, and no others in their firm', () => {
  const lawyer = reader('law-firm', 'representative');
  const account = accountPseudonym(lawyer);
  expect(mayReceiveAlert(lawyer, { audience: [{ role: 'representative' }] })).toBe(false);
  expect(mayReceiveAlert(lawyer, { audience: [{ role: 'representative', organisation: 'law-firm' }] })).toBe(false);
  expect(mayReceiveAlert({ ...lawyer, userId: 'issuer|colleague' }, { audience: [{ role: 'representative', account }] })).toBe(false);
  expect(mayReceiveAlert(lawyer, { audience: [{ role: 'guardian', account }] })).toBe(false);
  expect(mayReceiveAlert(lawyer, { audience: [{ role: 'representative', account }] })).toBe(true);
});

test('an alert for an invited identifier reaches no other identifier', () => {
  const identifier = reader('authority-south', 'identifier');
  const alert = { audience: [{ role: 'identifier', account: accountPseudonym(identifier) }] };
  expect(mayReceiveAlert(identifier, alert)).toBe(true);
  expect(mayReceiveAlert({ ...identifier, userId: 'issuer|colleague' }, alert)).toBe(false);
});

test('an alert with an empty audience reaches no user', () => {
  expect(mayReceiveAlert(reader('monitor-rapporteur', 'monitor'), { audience: [] })).toBe(false);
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
])('when a case of authority-north changes, %j is notified: %s', (who, expected) => {
  expect(mayReceiveStatus(who, { authority: 'authority-north' })).toBe(expected);
});

test.each([
  ['the lawyer', reader('law-firm', 'representative'), true],
  ['a colleague of the lawyer', { ...reader('law-firm', 'representative'), userId: 'issuer|colleague' }, false],
  ['an account that is a lawyer no more', reader('law-firm', 'counsellor'), false],
  ['a lawyer of the authority itself', reader('authority-north', 'representative'), false],
])('when a case with an invited lawyer changes, %s is notified → %s', (_, who, expected) => {
  const invited = [{ role: 'representative', account: accountPseudonym({ userId: 'issuer|somebody' }) }];
  expect(mayReceiveStatus(who, { authority: 'authority-north', invited })).toBe(expected);
  expect(mayReceiveStatus(who, { authority: 'authority-north' })).toBe(false);
});
