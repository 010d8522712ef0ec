import type { FactName } from '@safeguard/contracts';
import { EARLIEST_BIRTH } from '../../person/identity/read-persons.js';
import * as codes from './htcds-codes.js';
import { countryOf } from './import-codes.js';
import type { CodeTable } from './import-codes.js';
import type { Column, ReadCell, RowDraft } from './row-draft.js';

/** Recognised and kept nowhere: not needed here, or about people who work on the case. */
const unkept: ReadCell = () => undefined;

/** Free text about the person is not kept either. It may tell of a danger, so the case says that there is some to read. */
const notes: ReadCell = (row, _cell, column) => {
  row.hint('notes', 'not-kept', column);
};

export const keepsNothing = ({ read }: Column): boolean => read === unkept || read === notes;

const name =
  (part: 'given' | 'family'): ReadCell =>
  (row, cell, column) => {
    // What a formula makes of an empty cell: a spare row would become somebody who counts as named.
    if (/^\d+$/.test(cell)) row.refuse(column, 'name', 'must be a name, not a number');
    // First and middle names are both given names; one column after the other.
    row.name[part] = row.name[part] === undefined ? cell : `${row.name[part]} ${cell}`;
    row.from(`/persons/0/identity/names/0/${part}`, column);
  };

const address =
  (part: string): ReadCell =>
  (row, cell, column) => {
    row.address[part] = cell;
    row.from('/persons/0/identity/contact/address', column);
  };

const contactList =
  (kind: 'emails' | 'phones'): ReadCell =>
  (row, cell, column) => {
    const so = (row.contact[kind] ?? []) as string[];
    row.contact[kind] = [...so, cell];
    row.from(`/persons/0/identity/contact/${kind}/${String(so.length)}`, column);
  };

const oneOf =
  (fact: FactName, table: CodeTable, values: Readonly<Record<string, string>>): ReadCell =>
  (row, cell, column) => {
    const code = row.code(cell, table, column);
    if (code !== undefined) row.fact(fact, values[code] ?? 'unknown', column);
  };

const setOf =
  (fact: FactName, table: CodeTable): ReadCell =>
  (row, cell, column) => {
    const found = row.codes(cell, table, column);
    if (found.length > 0) row.addTo(fact, found, column);
  };

/** Methods of control that may mean more (docs/reference/generated/codes.md#facts): somebody has to ask. */
const CONTROL_HINTS: Readonly<Record<string, FactName>> = {
  DebtBondage: 'debtOutstanding',
  PhysicalThreats: 'threatsReceived',
  ThreatensChildrenFamily: 'threatsReceived',
  PsychoactiveSubstance: 'substanceDependence',
};
const VULNERABILITY_HINTS: Readonly<Record<string, FactName>> = {
  Addiction: 'substanceDependence',
  DisabilityAndPhysicalHealth: 'disability',
  MentalHealth: 'mentalHealthCondition',
};
const WITHOUT_PARTNER = ['Single', 'Widowed', 'Divorced', 'Separated'];

const controlMethods: ReadCell = (row, cell, column) => {
  setOf('controlMethods', codes.CONTROL_METHODS)(row, cell, column);
  for (const code of (row.facts['controlMethods'] ?? []) as string[]) {
    const fact = CONTROL_HINTS[code];
    if (fact !== undefined) row.hint(fact, code, column);
  }
};

const relationToTrafficker: ReadCell = (row, cell, column) => {
  oneOf('traffickerRelation', codes.TRAFFICKER_RELATIONS, codes.TRAFFICKER_RELATION_FACT)(row, cell, column);
  if (row.facts['traffickerRelation'] === 'family') row.hint('familyInvolved', 'Familial', column);
};

const citizenship: ReadCell = (row, cell, column) => {
  // A country may have a comma in its name: the whole cell first.
  const whole = countryOf(cell);
  const countries = whole === undefined ? cell.split(/[;|,]|\s+(?=[A-Z]{2,3}\b)/).map((part) => countryOf(part.trim())) : [whole];
  if (countries.every((country) => country !== undefined)) row.fact('nationalities', [...new Set(countries)], column);
  else row.refuse(column, 'unknown-value', 'must be ISO 3166-1 codes or country names');
};

const language: ReadCell = (row, cell, column) => {
  const code = cell.replaceAll('_', '-');
  if (/^[A-Za-z]{2,3}(-[A-Za-z]{2})?$/.test(code)) {
    const [tongue = '', country] = code.split('-');
    row.addTo('languages', [country === undefined ? tongue.toLowerCase() : `${tongue.toLowerCase()}-${country.toUpperCase()}`], column);
  } else row.refuse(column, 'unknown-value', 'must be an ISO 639 code');
};

/**
 * Where people write freely these may be "not available", "no", "no response" and "don't know". Taken for Namibia, Norway, Nauru and
 * Denmark, they would show that somebody was not recruited where they are sent back to.
 */
const NOT_AVAILABLE = /^(na|no|nr|dk)$/i;

/** A place named in words: kept where it is a country, else left to somebody who can ask. */
const location =
  (stage: 'recruitment' | 'exploitation'): ReadCell =>
  (row, cell, column) => {
    const country = NOT_AVAILABLE.test(cell) ? undefined : countryOf(cell);
    if (country === undefined) row.hint('traffickingPlaces', stage, column);
    else row.addPlace({ country, stage }, column);
  };

const eventPart =
  (part: 'country' | 'region' | 'stage'): ReadCell =>
  (row, cell, column) => {
    if (part === 'stage') {
      const stage = row.code(cell, codes.EVENT_TYPES, column)?.toLowerCase();
      if (stage !== undefined) row.event.stage = stage;
    } else if (part === 'country') {
      const country = countryOf(cell);
      if (country === undefined) row.refuse(column, 'unknown-value', 'must be an ISO 3166-1 code or country name');
      else row.event.country = country;
    } else if (/^[A-Z]{2}-[A-Z0-9]{1,3}$/i.test(cell)) row.event.region = cell.toUpperCase();
    else row.hint('traffickingPlaces', 'region', column);
    row.from('/facts/traffickingPlaces', column);
  };

const birthDate: ReadCell = (row, cell, column) => {
  const day = /^\d{4}(-\d{2})?$/.test(cell) ? cell : row.day(cell, column);
  // The year of a child's birth, typed into a cell for dates, is that many days after 1900.
  if (day !== undefined && day < EARLIEST_BIRTH)
    row.refuse(column, 'date', 'must be a day as YYYY-MM-DD: a year in a cell for dates reads as a day of 1905');
  else if (day !== undefined) row.identity['birthDate'] = day;
  row.from('/persons/0/identity/birthDate', column);
};

const identityNumber: ReadCell = (row, cell, column) => {
  row.identity['numbers'] = [{ kind: 'national', number: cell }];
  row.from('/persons/0/identity/numbers/0', column);
};

const deceased: ReadCell = (row, cell, column) => {
  if (row.flag(cell, column) === true) row.refuse(column, 'deceased', 'the person is recorded as no longer alive: no return is registered');
};

const children: ReadCell = (row, cell, column) => {
  if (!/^\d{1,2}$/.test(cell)) row.refuse(column, 'number', 'must be a number of children');
  else if (Number(cell) > 0) row.hint('dependentChildren', cell, column);
};

const maritalStatus: ReadCell = (row, cell, column) => {
  const code = row.code(cell, codes.MARITAL_STATUSES, column);
  if (code !== undefined && WITHOUT_PARTNER.includes(code)) row.hint('loneParent', code, column);
};

/** Consent to the interview and to keep data: never a consent to return (F-CO-02). */
const consent: ReadCell = (row, cell, column) => {
  if (row.flag(cell, column) === true) row.hint('shareWithPartner', 'interview-consent', column);
};

const vulnerabilities: ReadCell = (row, cell, column) => {
  for (const code of row.codes(cell, codes.VULNERABILITIES, column)) {
    const fact = VULNERABILITY_HINTS[code];
    if (fact !== undefined) row.hint(fact, code, column);
  }
};

const education: ReadCell = (row, cell, column) => {
  const code = row.code(cell, codes.EDUCATION_LEVELS, column);
  if (code !== undefined) row.fact('education', code, column);
};

const referralDate =
  (direction: 'in' | 'out'): ReadCell =>
  (row, cell, column) => {
    const day = row.day(cell, column);
    if (day !== undefined) row.hint('referral', `${direction} ${day}`, column);
  };
const referralOrganisation =
  (direction: 'in' | 'out'): ReadCell =>
  (row, _cell, column) => {
    row.hint('referral', direction, column);
  };

const supportPlan: ReadCell = (row, cell, column) => {
  for (const code of row.codes(cell, codes.SUPPORT_PLAN_TYPES, column)) row.hint('services', code, column);
};

/** Writes the event of `hte_*` columns, once they are all read. */
export function finishEvent(row: RowDraft): void {
  const { country, region, stage } = row.event;
  const column = 'hte_Country';
  if (country !== undefined && stage !== undefined) row.addPlace({ country, stage, ...(region === undefined ? {} : { region }) }, column);
  else if ((country ?? region ?? stage) !== undefined) row.hint('traffickingPlaces', 'incomplete', column);
  keepUnreadRecruitment(row);
}

/** Alone on the list, the places of recruitment that could be read, or are added later, would show that she is not sent back to one (F-TX-12). */
function keepUnreadRecruitment(row: RowDraft): void {
  const isEventOfIt = (row.event.stage ?? 'recruitment') === 'recruitment';
  const isEventPlaced = row.event.country !== undefined && row.event.stage !== undefined;
  const unread = row.hints.find(
    ({ fact, says }) =>
      fact === 'traffickingPlaces' && (says === 'recruitment' || (says !== 'exploitation' && isEventOfIt && !isEventPlaced)),
  );
  const isRecruited = row.hints.some(({ fact, says }) => fact === 'traffickingPlaces' && says === 'recruitment');
  if (unread !== undefined && (isRecruited || row.event.stage === 'recruitment' || row.places.some(({ stage }) => stage === 'recruitment')))
    row.addPlace({ country: 'unknown', stage: 'recruitment' }, unread.column);
}

const column = (name: string, label: string | undefined, read: ReadCell, aliases: readonly string[] = []): Column => ({
  name,
  read,
  aliases,
  ...(label === undefined ? {} : { label }),
});

/** Every column of HTCDS 2.0 as its own files spell it, and what it means here (docs/reference/generated/codes.md#facts). */
export const HTCDS_COLUMNS: readonly Column[] = [
  column('prs_FirstName', 'First Name', name('given')),
  column('prs_MiddleName', 'Middle Name', name('given')),
  column('prs_SecondName', 'Second Name', name('family')),
  column('prs_Salutation', 'Salutation', unkept),
  column('prs_Title', 'Title', unkept),
  column('prs_Birthdate', 'Birthdate', birthDate),
  column('prs_Gender', 'Gender', oneOf('gender', codes.GENDERS, codes.GENDER_FACT)),
  column('prs_Deceased', 'Deceased', deceased),
  column('prs_MaritalStatus', 'Marital Status', maritalStatus),
  column('prs_NumberOfChildren', 'Number of Children', children),
  column('prs_PrimaryLanguage', 'Primary Language', language),
  column('prs_SecondaryLanguage', 'Secondary Language', language),
  column('prs_HighestLevelOfEducation', 'Highest Level of Education', education),
  column('prs_Citizenship', 'Citizenship', citizenship),
  column('prs_IdentityNumber', 'Identity Number', identityNumber),
  column('prs_Email', 'Email', contactList('emails')),
  column('prs_HomePhone', 'Home Phone', contactList('phones')),
  column('prs_MobilePhone', 'Mobile Phone', contactList('phones')),
  column('prs_MailingStreet', 'Mailing Street', address('street')),
  column('prs_MailingCity', 'Mailing City', address('city')),
  column('prs_MailingState', 'Mailing State/Province', address('state')),
  column('prs_MailingPostalCode', 'Mailing Zip/Postal Code', address('postalCode')),
  column('prs_MailingCountry', 'Mailing Country', address('country')),
  column('prs_MailingLongitude', 'Longitude', unkept),
  column('prs_MailingLatitude', 'Latitude', unkept),
  column('con_Consent', 'Consent', consent),
  column('vic_AgreementToManagePersonalData', 'Agreement to Manage Personal Data', consent),
  column(
    'vic_TraffickingStatus',
    'Trafficking Status',
    oneOf('identificationStatus', codes.TRAFFICKING_STATUSES, codes.IDENTIFICATION_FACT),
  ),
  column(
    'vic_TraffickingStatusDecisionMakingOrg',
    'Trafficking Status Decision Making Organization',
    oneOf('identifyingBody', codes.DECISION_MAKERS, codes.IDENTIFYING_BODY_FACT),
    ['vic_TraffickinStatusDecisionMakingOrg'],
  ),
  column('vic_RelationshipToTrafficker', 'Relationship to Trafficker', relationToTrafficker),
  column('vic_AgeWhenTrafficked', 'Age when Trafficked', unkept),
  column('vic_RecruitmentWebsitesAndApps', 'Recruitment Websites and Apps', unkept),
  column('vic_ExploitationWebsitesAndApps', 'Exploitation Websites and Apps', unkept),
  column('vic_MethodOfRecruitment', 'Method of Recruitment', unkept),
  column('vic_LocationOfRecruitment', 'Location of Recruitment', location('recruitment')),
  column('vic_LocationOfExploitation', 'Location of Exploitation', location('exploitation')),
  column('vic_MethodsOfControl', 'Methods of Control', controlMethods),
  column('vic_TypeOfExploitation', 'Type of Exploitation', setOf('exploitationTypes', codes.EXPLOITATION_TYPES)),
  column('vic_TypeOfSexExploitation', 'Type of Sex Exploitation', setOf('exploitationTypes', codes.SEX_EXPLOITATION_TYPES)),
  column('vic_ForcedLabourIndustry', 'Forced Labour Industry', setOf('exploitationTypes', codes.LABOUR_INDUSTRIES)),
  column('vic_Vulnerabilities', 'Vulnerabilities', vulnerabilities),
  column('vic_DetailsOfVulnerabilities', 'Details Of Vulnerabilities', notes),
  column('hte_Country', undefined, eventPart('country')),
  column('hte_State', undefined, eventPart('region')),
  column('hte_Type', undefined, eventPart('stage')),
  column('hte_Description', undefined, notes),
  ...['City', 'Street', 'PostalCode', 'Longitude', 'Latitude', 'Date'].map((part) => column(`hte_${part}`, undefined, unkept)),
  column('cas_CaseOwner', 'Case Owner', unkept),
  column('cas_Status', 'Status', unkept),
  column('cas_ReferringOrganisation', 'Referring Organisation', referralOrganisation('in')),
  column('cas_IncomingReferralDate', 'Incoming Referral Date', referralDate('in')),
  column('cas_ReferringPrimaryCaseWorker', 'Referring Primary Case Worker', unkept),
  column('cas_ReasonForIncomingReferral', 'Reason for Incoming Referral', notes),
  column('cas_IncomingReferralDetails', 'Incoming Referral Details', notes),
  column('cas_ReferredOrganisation', 'Referred Organisation', referralOrganisation('out')),
  column('cas_ReferredPrimaryCaseWorker', 'Referred Primary Case Worker', unkept),
  column('cas_ReasonForOutgoingReferral', 'Reason for Outgoing Referral', notes),
  column('cas_OutgoingReferralDate', 'Outgoing Referral Date', referralDate('out')),
  column('cas_OutgoingReferralDetails', 'Outgoing Referral Details', notes),
  column('cas_ReasonForCaseClosure', 'Reason for Case Closure', unkept),
  column('spl_Type', 'Type', supportPlan),
  ...['Objectives', 'ActionPlan', 'PlannedEndDate', 'ActualEndDate'].map((part) => column(`spl_${part}`, undefined, unkept)),
];
