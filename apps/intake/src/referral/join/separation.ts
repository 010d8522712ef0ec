import { isOfKind, mayRead, parentOf, recordsOf } from '../file/referral-file.js';
import type { Reader, ReferralFile, ReferralRecord } from '../file/referral-file.js';
import type { RecordKind } from '../record/record-kinds.js';

/** `kept` is the referral that holds the join. Only a refusal of consent can belong to `both`. */
export const OWNERS = ['kept', 'attached', 'both'] as const;
export type Owner = (typeof OWNERS)[number];

/** These records concern the kept referral itself, not a person. */
const STAYING: readonly RecordKind[] = ['join', 'closing', 'erasure-request'];

export const isRefusal = (record: ReferralRecord): boolean => isOfKind(record, 'consent') && !record.facts.given;

interface Made {
  readonly record: ReferralRecord;
  /** The record that decides whose it is, such as the claim for a payment. It is the record itself if it refers to no other. */
  readonly root: ReferralRecord;
}

/** Returns the records that were made during a join, oldest first. */
function madeDuring({ history }: ReferralFile, join: ReferralRecord): Made[] {
  const roots = new Map<unknown, ReferralRecord>();
  return history.flatMap((record) => {
    const isNew = record.joined === undefined && record.position > join.position;
    const referredTo = isNew && !STAYING.includes(record.kind) ? Object.values(record.facts).flat() : [];
    const root = referredTo.flatMap((id) => roots.get(id) ?? [])[0] ?? record;
    roots.set(record.recordId, root);
    if ('matchId' in record.facts) roots.set(record.facts.matchId, root);
    return isNew ? [{ record, root }] : [];
  });
}

/** Returns whose a record is if that is certain without asking. */
function evidentOwner(record: ReferralRecord, file: ReferralFile, join: ReferralRecord<'join'>): Owner | undefined {
  if (record.joined?.via[0] === join.recordId) return 'attached';
  if (record.joined !== undefined || record.position <= join.position || STAYING.includes(record.kind)) return 'kept';
  if (isOfKind(record, 'decision') && record.facts.source === 'silence') return join.facts.leads ? 'attached' : 'kept';
  if (!isOfKind(record, 'access')) return undefined;
  const { userId, role, granted } = record.facts;
  const latest = recordsOf(file, 'access').findLast(({ facts }) => facts.userId === userId && facts.role === role);
  return granted && latest === record ? undefined : 'kept';
}

/** Returns the records of which the reader must say whose they are before retracting the join. */
export const recordsToAssign = (file: ReferralFile, join: ReferralRecord<'join'>, reader: Reader): ReferralRecord[] =>
  madeDuring(file, join).flatMap(({ record, root }) =>
    record === root && evidentOwner(record, file, join) === undefined && mayRead(record, reader) ? [record] : [],
  );

/**
 * Returns the records made during a join that the attached referral gets, oldest first. A record without an answer, which the identifier
 * may not read, goes with its author's client. A refusal of consent also stays with its author's client, whatever the answer, because an
 * identifier must not restore consent. `invitedThere` lists the accounts that have access to the attached referral.
 */
export function planSeparation(
  file: ReferralFile,
  join: ReferralRecord<'join'>,
  answers: ReadonlyMap<string, Owner>,
  invitedThere: readonly string[],
): { readonly record: ReferralRecord; readonly owner: Owner }[] {
  const clientOf = ({ recordedBy, role }: ReferralRecord): Owner | undefined => {
    const grants = recordsOf(file, 'access').filter(({ facts }) => facts.userId === recordedBy && facts.granted);
    if (grants.some((grant) => parentOf(grant) === join.recordId || answers.get(grant.recordId) === 'attached')) return 'attached';
    return role === 'identifier' || invitedThere.includes(recordedBy) ? undefined : 'kept';
  };
  return madeDuring(file, join).flatMap(({ record, root }) => {
    const stated = evidentOwner(root, file, join) ?? answers.get(root.recordId) ?? clientOf(root) ?? 'kept';
    const owner = isRefusal(record) && (clientOf(record) ?? stated) !== stated ? 'both' : stated;
    return owner === 'kept' ? [] : [{ record, owner }];
  });
}
