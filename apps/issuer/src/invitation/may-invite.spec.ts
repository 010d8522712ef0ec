import { ROLES } from '@safeguard/contracts';
import { INVITED_ROLES, invitationRefusal, looksAfter } from './may-invite.js';
import type { InvitedRole } from './may-invite.js';

const CASE = '0191f3a0-0000-7000-8000-000000000000';
const closed = new Set(['authority-south', 'operations']);
const by = (role: string, organisation: string) => ({ roles: [role], organisation });

test.each([
  ['a coordinator lets in a colleague', by('partner-coordinator', 'ngo-harbour'), ['partner-caseworker'], 'ngo-harbour', undefined, null],
  ['a coordinator has no say elsewhere', by('partner-coordinator', 'ngo-harbour'), ['partner-caseworker'], 'ngo-lighthouse', undefined, 'own-organisation-only'], // prettier-ignore
  ['who has a directory uses it', by('partner-coordinator', 'operations'), ['partner-caseworker'], 'operations', undefined, 'closed-organisation'], // prettier-ignore
  ['a coordinator names no lawyer', by('partner-coordinator', 'ngo-harbour'), ['representative'], 'ngo-harbour', CASE, 'role-not-yours-to-give'], // prettier-ignore
  ['an operator begins a partner', by('operator', 'operations'), ['partner-coordinator'], 'ngo-new', undefined, null],
  ['an operator lets nobody into an authority', by('operator', 'operations'), ['partner-coordinator'], 'authority-south', undefined, 'closed-organisation'], // prettier-ignore
  ['an operator lets nobody into their own office', by('operator', 'control'), ['partner-coordinator'], 'control', undefined, 'closed-organisation'], // prettier-ignore
  ['an officer lets in the lawyer of a case', by('officer', 'authority-north'), ['representative'], 'legal-aid', CASE, null],
  ['a lawyer is of a case', by('officer', 'authority-north'), ['representative'], 'legal-aid', undefined, 'case-required'],
  [
    'a caseworker is of no case',
    by('partner-coordinator', 'ngo-harbour'),
    ['partner-caseworker'],
    'ngo-harbour',
    CASE,
    'case-not-expected',
  ],
  ['nobody is guardian and lawyer', by('officer', 'authority-north'), ['guardian', 'representative'], 'legal-aid', CASE, 'one-role-for-a-case'], // prettier-ignore
  ['no guardian is under the authority', by('senior-officer', 'authority-north'), ['guardian'], 'authority-north', CASE, 'closed-organisation'], // prettier-ignore
  ['an officer makes nobody a partner', by('officer', 'authority-north'), ['partner-coordinator'], 'ngo-harbour', undefined, 'role-not-yours-to-give'], // prettier-ignore
  ['a lawyer lets in nobody', by('representative', 'legal-aid'), ['representative'], 'legal-aid', CASE, 'role-not-yours-to-give'],
] as const)('%s', (_, inviter, roles, organisation, caseRef, refusal) => {
  expect(invitationRefusal(inviter, { roles: [...roles], organisation, caseRef }, closed)).toBe(refusal);
});

test('two roles of one inviter do not add up to an account that mixes them', () => {
  const both = { roles: ['officer', 'partner-coordinator'], organisation: 'ngo-harbour' };
  const wanted = { roles: ['representative', 'partner-caseworker'] as InvitedRole[], organisation: 'ngo-harbour', caseRef: CASE };
  expect(invitationRefusal(both, wanted, closed)).toBe('role-not-yours-to-give');
});

test('without staff organisations, nobody gives a role that decides, oversees or runs the system', () => {
  const powerful = [
    'first-responder',
    'officer',
    'senior-officer',
    'identifier',
    'monitor',
    'operator',
    'auditor',
    'dpo',
    'analyst',
    'partner-liaison',
  ];
  expect(ROLES.filter((role) => !(INVITED_ROLES as readonly string[]).includes(role)).sort()).toEqual([...powerful].sort());
  for (const inviter of ROLES)
    for (const role of powerful)
      for (const caseRef of [CASE, undefined])
        expect(invitationRefusal(by(inviter, 'a'), { roles: [role as InvitedRole], organisation: 'b', caseRef }, new Set())).not.toBeNull();
});

test('accounts are looked after by whose organisation let them in, by their coordinator, and by operators', () => {
  const lawyer = { organisation: 'ngo-harbour', invitedOrganisation: 'authority-north', roles: ['representative'] };
  expect(looksAfter(by('officer', 'authority-north'), lawyer)).toBe(true);
  expect(looksAfter(by('officer', 'authority-south'), lawyer)).toBe(false);
  expect(looksAfter(by('operator', 'operations'), lawyer)).toBe(true);
  // A partner does not silence the lawyer who happens to work in the same house.
  expect(looksAfter(by('partner-coordinator', 'ngo-harbour'), lawyer)).toBe(false);
  expect(looksAfter(by('partner-coordinator', 'ngo-harbour'), { ...lawyer, roles: ['partner-caseworker'] })).toBe(true);
});
