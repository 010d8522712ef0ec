import type { ReferralRole, ReferrerKind } from '@safeguard/contracts';
import type { BoundMechanism } from '../mechanism/mechanism.js';
import type { PartOf } from '../record/record-kind.js';
import { RECORD_KINDS } from '../record/record-kinds.js';
import type { FactsOf, RecordKind } from '../record/record-kinds.js';

export interface ReferralRecord<Kind extends RecordKind = RecordKind> {
  readonly recordId: string;
  /** The position in order of recording, starting at 1. */
  readonly position: number;
  readonly kind: Kind;
  readonly facts: FactsOf<Kind>;
  readonly sealed: Buffer | null;
  readonly readers: readonly string[];
  readonly recordedBy: string;
  readonly organisation: string;
  readonly role: string;
  readonly happenedAt: Date;
  readonly recordedAt: Date;
  /** Set if the record is stored in another referral. `via` lists the joins that bring it here, starting with the join on this referral. */
  readonly joined?: { readonly referralId: string; readonly via: readonly string[] };
}

/** A referral with all of its records, regardless of who may read them. Nothing in it is decrypted. */
export interface ReferralFile {
  readonly referralId: string;
  /** The keeper, which is the organisation that owns the referral. */
  readonly organisation: string;
  readonly referredBy: string;
  readonly referrerOrganisation: string;
  readonly referrerKind: ReferrerKind;
  readonly referredAt: Date;
  readonly mechanism: BoundMechanism;
  /** If the identification of a joined referral continues here, this is the form that started it. */
  readonly identifiedFrom?: ReferralRecord | undefined;
  /** The records in force, oldest first. Retractions, retracted records and records that a join overrides are left out. */
  readonly records: readonly ReferralRecord[];
  /** Everything that was ever recorded. */
  readonly history: readonly ReferralRecord[];
}

type WithRecords = Pick<ReferralFile, 'records'>;

export const isOfKind = <Kind extends RecordKind>(record: ReferralRecord, kind: Kind): record is ReferralRecord & ReferralRecord<Kind> =>
  record.kind === kind;

export const recordsOf = <Kind extends RecordKind>({ records }: WithRecords, kind: Kind): ReferralRecord<Kind>[] =>
  records.filter((record) => isOfKind(record, kind));

export const latestOf = <Kind extends RecordKind>(file: WithRecords, kind: Kind): ReferralRecord<Kind> | undefined =>
  recordsOf(file, kind).at(-1);

export const parentOf = ({ facts }: ReferralRecord): string | undefined => (facts as PartOf).parentId;

/** Returns the ids of records that were retracted, either directly or with their parent record. */
export function retractedIn(history: readonly ReferralRecord[]): Set<string> {
  const named = new Set(recordsOf({ records: history }, 'retraction').map(({ facts }) => facts.recordId));
  return new Set([...named, ...history.filter((record) => named.has(parentOf(record) ?? '')).map(({ recordId }) => recordId)]);
}

export function withHistory(file: Omit<ReferralFile, 'records' | 'history'>, history: readonly ReferralRecord[]): ReferralFile {
  const retracted = retractedIn(history);
  const unretracted = history.filter(({ kind, recordId }) => kind !== 'retraction' && !retracted.has(recordId));
  const joinIds = recordsOf({ records: unretracted }, 'join').map(({ recordId }) => recordId);
  const records = unretracted.filter(({ joined }) => joined?.via.every((joinId) => joinIds.includes(joinId)) ?? true);
  const outweighed = recordsOf({ records }, 'join').flatMap(({ facts }) =>
    facts.outweighed
      .filter(({ byId }) => byId === undefined || records.some(({ recordId }) => recordId === byId))
      .map(({ recordId }) => recordId),
  );
  return { ...file, history, records: records.filter(({ recordId }) => !outweighed.includes(recordId)) };
}

/**
 * The record kinds that open or close a referral. A join counts as opening, because it is recorded only on an open referral and may
 * override the record that had reopened it.
 */
const OPENS_OR_CLOSES: readonly RecordKind[] = ['closing', 'reopening', 'challenge', 'join'];

/** Returns the closing in force. New facts or a court challenge reopen a closed referral. */
export function closingOf(file: WithRecords): ReferralRecord<'closing'> | undefined {
  const last = file.records.findLast(({ kind }) => OPENS_OR_CLOSES.includes(kind));
  return last !== undefined && isOfKind(last, 'closing') ? last : undefined;
}

export interface Reader {
  readonly organisation: string;
  readonly roles: readonly ReferralRole[];
}

export const mayRead = (record: ReferralRecord, { organisation, roles }: Reader): boolean =>
  roles.some((role) => record.readers.includes(role)) &&
  (RECORD_KINDS[record.kind].isInternal !== true || record.organisation === organisation);

export const mayReadContent = (record: ReferralRecord, roles: readonly ReferralRole[]): boolean =>
  roles.some((role) => role !== 'monitor' && record.readers.includes(role) && RECORD_KINDS[record.kind].factsOnly?.includes(role) !== true);
