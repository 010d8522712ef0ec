import type { ReferralRole, ReferrerKind } from '@safeguard/contracts';
import type { BoundMechanism } from '../mechanism/mechanism.js';
import { RECORD_KINDS } from '../record/record-kinds.js';
import type { FactsOf, RecordKind } from '../record/record-kinds.js';

export interface ReferralRecord<Kind extends RecordKind = RecordKind> {
  readonly recordId: string;
  /** Counts from 1 in the order of recording. */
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
}

/** A referral with the records of every kind, whoever may read them. Nothing in it is decrypted. */
export interface ReferralFile {
  readonly referralId: string;
  /** The keeper. */
  readonly organisation: string;
  readonly referredBy: string;
  readonly referrerOrganisation: string;
  readonly referrerKind: ReferrerKind;
  readonly referredAt: Date;
  readonly mechanism: BoundMechanism;
  /** The records in force, oldest first: without retractions and what they retracted. */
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

export function withHistory(file: Omit<ReferralFile, 'records' | 'history'>, history: readonly ReferralRecord[]): ReferralFile {
  const retracted = new Set(recordsOf({ records: history }, 'retraction').map(({ facts }) => facts.recordId));
  return { ...file, history, records: history.filter(({ kind, recordId }) => kind !== 'retraction' && !retracted.has(recordId)) };
}

/** The closing in force. New facts and a court challenge open a closed file again. */
export function closingOf(file: WithRecords): ReferralRecord<'closing'> | undefined {
  const last = file.records.findLast(({ kind }) => kind === 'closing' || kind === 'reopening' || kind === 'challenge');
  return last !== undefined && isOfKind(last, 'closing') ? last : undefined;
}

export const mayRead = (record: ReferralRecord, roles: readonly ReferralRole[]): boolean =>
  roles.some((role) => record.readers.includes(role));

export const mayReadContent = (record: ReferralRecord, roles: readonly ReferralRole[]): boolean =>
  roles.some((role) => role !== 'monitor' && record.readers.includes(role) && RECORD_KINDS[record.kind].factsOnly?.includes(role) !== true);
