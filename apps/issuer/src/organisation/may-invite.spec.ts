import { ROLES } from '@safeguard/contracts';
import { INVITED_ROLES, invitationRefusal, mayManage, organisationOfInvited } from './may-invite.js';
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

test('an officer invites an assessor to one case and never into an authority, and only an operator appoints one as staff', () => {
  const staff = new Map([['authority-north', ['assessor'] as const]]);
  const toCase = { roles: ['assessor'], organisation: 'authority-west', caseRef: CASE } as const;
  const asStaff = { roles: ['assessor'], organisation: 'authority-north' } as const;
  const refusals = (wanted) =>
    [by('officer', 'authority-north'), by('identifier', 'authority-north'), by('operator', 'operations')].map((inviter) =>
      invitationRefusal(inviter, wanted, closed, staff),
    );
  expect(refusals(toCase)).toEqual([null, 'role-not-yours-to-give', 'role-not-yours-to-give']);
  expect(refusals(asStaff)).toEqual(['case-required', 'role-not-yours-to-give', null]);
  expect([toCase, asStaff].map(organisationOfInvited)).toEqual(['external-authority-west', 'authority-north']);
});

test('an inviter with two roles cannot create an account that mixes the roles that each of them may grant', () => {
  const both = { roles: ['officer', 'partner-coordinator'], organisation: 'ngo-harbour' };
  const wanted = { roles: ['representative', 'partner-caseworker'] as InvitedRole[], organisation: 'ngo-harbour', caseRef: CASE };
  expect(invitationRefusal(both, wanted, closed)).toBe('role-not-yours-to-give');
});

test('without staff organisations, no inviter may give a role that decides, oversees or runs the system', () => {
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

test('accounts are managed by the inviting organisation, by their coordinator, and by operators', () => {
  const lawyer = { organisation: 'ngo-harbour', invitedOrganisation: 'authority-north', roles: ['representative'] };
  expect(mayManage(by('officer', 'authority-north'), lawyer)).toBe(true);
  expect(mayManage(by('officer', 'authority-south'), lawyer)).toBe(false);
  expect(mayManage(by('operator', 'operations'), lawyer)).toBe(true);
  // A partner cannot end the account of a lawyer who happens to work for the same organisation.
  expect(mayManage(by('partner-coordinator', 'ngo-harbour'), lawyer)).toBe(false);
  expect(mayManage(by('partner-coordinator', 'ngo-harbour'), { ...lawyer, roles: ['partner-caseworker'] })).toBe(true);
});
