import { evidenceRetractionRefusal } from './evidence-retraction.js';
import type { RecordOrigin, TakingBack } from './evidence-retraction.js';

const PAPER: RecordOrigin = {
  evidenceId: 'e',
  outcome: 'favourable',
  issuerRole: 'counsellor',
  issuerUser: null,
  organisation: 'authority-north',
  recordedBy: 'idp|olga',
  byAuthority: true,
};
const OFFICER: TakingBack = { userId: 'idp|olga', organisation: 'authority-north', isAuthority: true, isSenior: false };
const SENIOR: TakingBack = { ...OFFICER, userId: 'idp|sara', isSenior: true };
const LAWYER: TakingBack = { userId: 'idp|rita', organisation: 'legal-aid', isAuthority: false, isSenior: false };
const BY_LINK = { issuerUser: 'link|request' };
const OF_LAWYER = { ...PAPER, organisation: 'legal-aid', recordedBy: 'idp|rita', byAuthority: false };
const COLLEAGUE: TakingBack = { ...LAWYER, userId: 'idp|somebody' };

test.each<[string, Partial<RecordOrigin>, TakingBack, ReturnType<typeof evidenceRetractionRefusal>]>([
  ['own paper, an officer', {}, OFFICER, null],
  ['own paper, the officer of the authority that took the case over', {}, { ...OFFICER, organisation: 'authority-south' }, null],
  ['own paper, an outsider', {}, LAWYER, 'not-own-side'],
  ['an adverse finding on own paper, an officer', { outcome: 'adverse' }, OFFICER, 'senior-required'],
  ['an adverse finding on own paper, a senior officer', { outcome: 'adverse' }, SENIOR, null],
  ['an outsider’s paper, a senior officer', OF_LAWYER, SENIOR, 'not-own-side'],
  ['an outsider’s paper, the outsider', { ...OF_LAWYER, outcome: 'adverse' }, LAWYER, null],
  ['an outsider’s finding, whoever is let in as her colleague', { ...OF_LAWYER, outcome: 'adverse' }, COLLEAGUE, 'not-own-side'],
  ['an outsider’s favourable paper, her colleague', OF_LAWYER, COLLEAGUE, null],
  ['a partner’s paper that an outsider filed, a senior officer', { ...OF_LAWYER, issuerRole: 'partner' }, SENIOR, null],
  ['a partner’s paper that an outsider filed, an officer', { ...OF_LAWYER, issuerRole: 'partner' }, OFFICER, 'senior-required'],
  ['a partner’s paper that an outsider filed, the outsider', { ...OF_LAWYER, issuerRole: 'partner' }, LAWYER, null],
  ['a partner’s warning that an outsider filed', { ...OF_LAWYER, issuerRole: 'partner', outcome: 'adverse' }, SENIOR, 'not-own-side'],
  ['issued by somebody of the own organisation', { issuerUser: 'idp|ida', outcome: 'adverse' }, SENIOR, 'not-own-side'],
  ['issued by the caller', { issuerUser: 'idp|rita', organisation: 'legal-aid', byAuthority: false }, LAWYER, null],
  ['a favourable record that came by link, an officer', BY_LINK, OFFICER, 'senior-required'],
  ['a favourable record that came by link, a senior officer', BY_LINK, SENIOR, null],
  ['an adverse record that came by link, a senior officer', { ...BY_LINK, outcome: 'adverse' }, SENIOR, 'not-own-side'],
  ['a record that came by link, an outsider', BY_LINK, LAWYER, 'not-own-side'],
])('%s', (_, record, by, refusal) => {
  expect(evidenceRetractionRefusal({ ...PAPER, ...record }, by)).toBe(refusal);
});
