import { evidenceRetractionRefusal } from './evidence-retraction.js';
import type { RecordOrigin, Retractor } from './evidence-retraction.js';

const RECORD: RecordOrigin = {
  evidenceId: 'e',
  outcome: 'favourable',
  issuerRole: 'counsellor',
  issuerUser: null,
  organisation: 'authority-north',
  recordedBy: 'idp|olga',
  byAuthority: true,
};
const OFFICER: Retractor = { userId: 'idp|olga', organisation: 'authority-north', isAuthority: true, isSenior: false };
const SENIOR: Retractor = { ...OFFICER, userId: 'idp|sara', isSenior: true };
const LAWYER: Retractor = { userId: 'idp|rita', organisation: 'legal-aid', isAuthority: false, isSenior: false };
const BY_LINK = { issuerUser: 'link|request' };
const OF_LAWYER = { ...RECORD, organisation: 'legal-aid', recordedBy: 'idp|rita', byAuthority: false };
const COLLEAGUE: Retractor = { ...LAWYER, userId: 'idp|somebody' };

test.each<[string, Partial<RecordOrigin>, Retractor, ReturnType<typeof evidenceRetractionRefusal>]>([
  ['the authority’s own record, retracted by an officer', {}, OFFICER, null],
  [
    'the authority’s own record, retracted by an officer of the authority that took the case over',
    {},
    { ...OFFICER, organisation: 'authority-south' },
    null,
  ],
  ['the authority’s own record, retracted by an external user', {}, LAWYER, 'not-own-side'],
  ['the authority’s own adverse finding, retracted by an officer', { outcome: 'adverse' }, OFFICER, 'senior-required'],
  ['the authority’s own adverse finding, retracted by a senior officer', { outcome: 'adverse' }, SENIOR, null],
  ['an external user’s record, retracted by a senior officer', OF_LAWYER, SENIOR, 'not-own-side'],
  ['an external user’s record, retracted by that user', { ...OF_LAWYER, outcome: 'adverse' }, LAWYER, null],
  ['an external user’s adverse finding, retracted by a colleague', { ...OF_LAWYER, outcome: 'adverse' }, COLLEAGUE, 'not-own-side'],
  ['an external user’s favourable record, retracted by a colleague', OF_LAWYER, COLLEAGUE, null],
  ['a partner’s record that an external user filed, retracted by a senior officer', { ...OF_LAWYER, issuerRole: 'partner' }, SENIOR, null],
  [
    'a partner’s record that an external user filed, retracted by an officer',
    { ...OF_LAWYER, issuerRole: 'partner' },
    OFFICER,
    'senior-required',
  ],
  ['a partner’s record that an external user filed, retracted by that user', { ...OF_LAWYER, issuerRole: 'partner' }, LAWYER, null],
  ['a partner’s warning that an outsider filed', { ...OF_LAWYER, issuerRole: 'partner', outcome: 'adverse' }, SENIOR, 'not-own-side'],
  ['issued by somebody of the own organisation', { issuerUser: 'idp|ida', outcome: 'adverse' }, SENIOR, 'not-own-side'],
  ['issued by the caller', { issuerUser: 'idp|rita', organisation: 'legal-aid', byAuthority: false }, LAWYER, null],
  ['a favourable record that came by link, an officer', BY_LINK, OFFICER, 'senior-required'],
  ['a favourable record that came by link, a senior officer', BY_LINK, SENIOR, null],
  ['an adverse record that came by link, a senior officer', { ...BY_LINK, outcome: 'adverse' }, SENIOR, 'not-own-side'],
  ['a record that came by link, an outsider', BY_LINK, LAWYER, 'not-own-side'],
])('%s', (_, record, by, refusal) => {
  expect(evidenceRetractionRefusal({ ...RECORD, ...record }, by)).toBe(refusal);
});
