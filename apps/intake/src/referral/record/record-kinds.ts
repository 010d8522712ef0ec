import { ASSISTANCE_KINDS } from '../assistance/assistance-kinds.js';
import type { AssistanceRecords } from '../assistance/assistance-kinds.js';
import { IDENTIFICATION_KINDS } from '../identification/identification-kinds.js';
import type { IdentificationRecords } from '../identification/identification-kinds.js';
import { JUSTICE_KINDS } from '../justice/justice-records.js';
import type { JusticeRecords } from '../justice/justice-records.js';
import { PACKAGE_KINDS } from '../transnational/package-kinds.js';
import type { PackageRecords } from '../transnational/package-kinds.js';
import { WELFARE_KINDS } from '../welfare/welfare-kinds.js';
import type { WelfareRecords } from '../welfare/welfare-kinds.js';
import { CASEWORK_KINDS } from './casework-kinds.js';
import type { CaseworkRecords } from './casework-kinds.js';
import { FILE_KINDS } from './file-kinds.js';
import type { FileRecords } from './file-kinds.js';
import { MATCH_KINDS } from './match-kinds.js';
import type { MatchRecords } from './match-kinds.js';
import type { KindsOf } from './record-kind.js';

/** Every kind of record in a referral. Row-level security, retraction, the view and the export are all derived from this table. */
export interface RecordTypes
  extends
    AssistanceRecords,
    CaseworkRecords,
    FileRecords,
    IdentificationRecords,
    JusticeRecords,
    MatchRecords,
    PackageRecords,
    WelfareRecords {}

export const RECORD_KINDS: KindsOf<RecordTypes> = {
  ...FILE_KINDS,
  ...IDENTIFICATION_KINDS,
  ...JUSTICE_KINDS,
  ...MATCH_KINDS,
  ...WELFARE_KINDS,
  ...ASSISTANCE_KINDS,
  ...PACKAGE_KINDS,
  ...CASEWORK_KINDS,
};

export type RecordKind = keyof RecordTypes;
export type FactsOf<Kind extends RecordKind> = RecordTypes[Kind]['facts'];
export type ContentOf<Kind extends RecordKind> = RecordTypes[Kind]['content'];
