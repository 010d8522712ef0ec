import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** Returns the path of a publisher's data file. These files lie outside the repository, so it returns undefined if they are absent. */
export function publishersFile(path: string): string | undefined {
  const file = fileURLToPath(new URL(`../../../../shared/data/${path}`, import.meta.url));
  return existsSync(file) ? file : undefined;
}

/** The columns of CTDC's records, each with the value that it holds when filled. */
const CTDC_COLUMNS = {
  yearOfRegistration: '',
  gender: 'Woman',
  ageBroad: '30--38',
  citizenship: '',
  CountryOfExploitation: '',
  traffickMonths: '0--12 (0-1 yr)',
  meansDebtBondageEarnings: '1',
  meansThreats: '1',
  meansAbusePsyPhySex: '1',
  meansFalsePromises: '1',
  meansDrugsAlcohol: '1',
  meansDenyBasicNeeds: '1',
  meansExcessiveWorkHours: '1',
  meansWithholdDocs: '1',
  isForcedLabour: '1',
  isSexualExploit: '1',
  isOtherExploit: '',
  typeOfLabourAgriculture: '',
  typeOfLabourConstruction: '',
  typeOfLabourDomesticWork: '',
  typeOfLabourHospitality: '',
  typeOfSexProstitution: '',
  typeOfSexPornography: '',
  recruiterRelationIntimatePartner: '1',
  recruiterRelationFriend: '1',
  recruiterRelationFamily: '1',
  recruiterRelationOther: '1',
  x_isCitizenOfCountryOfExploitation: '0',
};
const CTDC_ROWS = 3_000;

/** Returns invented CTDC records. No row is empty or a duplicate, because its first filled cells encode its number in binary. */
export function inventedCtdcRecords(): string {
  const values = Object.values(CTDC_COLUMNS);
  const rows = Array.from({ length: CTDC_ROWS }, (_, row) => {
    let digit = 0;
    return values.map((value) => (value !== '' && ((row + 1) >> (digit++ % 12)) % 2 === 1 ? value : '')).join(',');
  });
  return [Object.keys(CTDC_COLUMNS).join(','), ...rows].join('\n');
}

/**
 * Returns 3,000 of CTDC's synthetic records (no real persons; cited in the docs). If that file is absent, returns as many invented ones
 * with the same columns.
 */
export function ctdcRecords(): string {
  const file = publishersFile('ctdc/ctdc_v2025_north_america_reexpanded_3000.csv');
  return file === undefined ? inventedCtdcRecords() : readFileSync(file, 'utf8');
}
