import { FACTS } from '@safeguard/contracts';
import type { FactName } from '@safeguard/contracts';
import { ageBandOf } from '../../person/facts/age.js';
import { codeTable, countryOf } from './import-codes.js';
import type { Column, ReadCell, RowDraft } from './row-draft.js';

const unkept: ReadCell = () => undefined;

/** `09--17`, `9—17` (codebook), `48+`. */
const AGE_RANGE = /^(\d{1,3})\s*(?:[-–—]+\s*(\d{1,3})|\+)$/;

const ageBroad: ReadCell = (row, cell, column) => {
  const match = AGE_RANGE.exec(cell);
  if (match === null) {
    row.refuse(column, 'unknown-value', 'must be a range of ages, as 21--23 or 48+');
    return;
  }
  const [youngest, oldest] = [Number(match[1]), match[2] === undefined ? 150 : Number(match[2])];
  if (youngest > oldest) row.refuse(column, 'unknown-value', 'must be a range of ages from the younger to the older');
  else row.ageBand = ageBandOf(youngest, oldest);
  row.from('/persons/0/ageBand', column);
};

const GENDERS = codeTable({ Woman: 'Female', Man: 'Male', 'Trans/Transgender/NonConforming': 'Transgender/NonConforming' });

const OWN_GENDERS: readonly string[] = [...FACTS.gender.values, 'unknown'];

/** One of its values covers three genders: that somebody is one of them is no disclosure and no answer. */
const gender: ReadCell = (row, cell, column) => {
  if (OWN_GENDERS.includes(cell)) {
    row.fact('gender', cell, column);
    return;
  }
  const code = row.code(cell, GENDERS, column);
  if (code === 'Woman') row.fact('gender', 'feminine', column);
  else if (code === 'Man') row.fact('gender', 'masculine', column);
};

const country =
  (keep: (row: RowDraft, code: string, column: string) => void): ReadCell =>
  (row, cell, column) => {
    const code = countryOf(cell);
    if (code === undefined) row.refuse(column, 'unknown-value', 'must be an ISO 3166-1 code or country name');
    else keep(row, code, column);
  };

interface FlagMeaning {
  readonly control?: string;
  readonly exploitation?: string;
  /** What somebody has to ask about. */
  readonly maybe?: FactName;
}

/** Empty means not recorded, never no; a 0 says no more than an empty cell (codebook 6). */
const flag =
  (meaning: FlagMeaning): ReadCell =>
  (row, cell, column) => {
    if (row.flag(cell, column) !== true) return;
    if (meaning.control !== undefined) row.addTo('controlMethods', [meaning.control], column);
    if (meaning.exploitation !== undefined) row.addTo('exploitationTypes', [meaning.exploitation], column);
    if (meaning.maybe !== undefined) row.hint(meaning.maybe, column, column);
  };

const RELATIONS = ['stranger', 'acquaintance', 'partner', 'family'];

/** Several recruiters: the closest counts. */
const recruiter =
  (relation: string): ReadCell =>
  (row, cell, column) => {
    if (row.flag(cell, column) !== true) return;
    const so = row.facts['traffickerRelation'] as string | undefined;
    // What is no relation stays, to be refused: it may have meant a closer one.
    if (so === undefined || RELATIONS.slice(0, RELATIONS.indexOf(relation)).includes(so)) row.set('traffickerRelation', relation, column);
    if (relation === 'family') row.hint('familyInvolved', column, column);
  };

const column = (name: string, read: ReadCell, aliases: readonly string[] = []): Column => ({ name, read, aliases });

/**
 * Columns of the CTDC global synthetic data set. Where one of its values covers several of HTCDS ("debt bondage or taken
 * earnings", "threats", "abuse") the control method is `Other`: nobody invents the finer one.
 */
export const CTDC_COLUMNS: readonly Column[] = [
  column('yearOfRegistration', unkept),
  column('gender', gender),
  column('ageBroad', ageBroad),
  column(
    'citizenship',
    country((row, code, from) => {
      row.fact('nationalities', [code], from);
    }),
  ),
  column(
    'CountryOfExploitation',
    country((row, code, from) => {
      row.addPlace({ country: code, stage: 'exploitation' }, from);
    }),
  ),
  column('traffickMonths', unkept),
  column('meansDebtBondageEarnings', flag({ control: 'Other', maybe: 'debtOutstanding' })),
  column('meansThreats', flag({ control: 'Other', maybe: 'threatsReceived' })),
  column('meansAbusePsyPhySex', flag({ control: 'Other' })),
  column('meansFalsePromises', flag({ control: 'FalsePromises' })),
  column('meansDrugsAlcohol', flag({ control: 'PsychoactiveSubstance', maybe: 'substanceDependence' })),
  column('meansDenyBasicNeeds', flag({ control: 'WithholdsNecessities' })),
  column('meansExcessiveWorkHours', flag({ control: 'ExcessiveWorkingHours' })),
  column('meansWithholdDocs', flag({ control: 'WithholdsDocuments' }), ['meansWithholdDocuments']),
  column('isForcedLabour', flag({ exploitation: 'ForcedLabour' })),
  column('isSexualExploit', flag({ exploitation: 'SexualExploitation' })),
  column('isOtherExploit', flag({ exploitation: 'Other' })),
  column('typeOfLabourAgriculture', flag({ exploitation: 'A_AgricultureForestryAndFishing' })),
  column('typeOfLabourConstruction', flag({ exploitation: 'F_Construction' })),
  column('typeOfLabourDomesticWork', flag({ exploitation: 'T_ActivitiesOfHouseholdsAsEmployers' })),
  column('typeOfLabourHospitality', flag({ exploitation: 'I_AccommodationAndFoodServiceActivities' })),
  column('typeOfSexProstitution', flag({ exploitation: 'Prostitution' })),
  column('typeOfSexPornography', flag({ exploitation: 'Pornography' })),
  column('recruiterRelationIntimatePartner', recruiter('partner')),
  column('recruiterRelationFriend', recruiter('acquaintance')),
  column('recruiterRelationFamily', recruiter('family')),
  column('recruiterRelationOther', unkept),
  column('x_isCitizenOfCountryOfExploitation', unkept),
];
