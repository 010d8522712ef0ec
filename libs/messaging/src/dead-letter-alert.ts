import { isUtf8 } from 'node:buffer';
import { ALERTS, AttentionRaised, messageOf, ReturnDeparted, RiskReviewsRenewed } from '@safeguard/contracts';
import type { ServiceName } from '@safeguard/contracts';
import { declaredFields, isRecord } from '@safeguard/platform';
import { isUUID } from 'class-validator';
import { eventClass } from './topology.js';

/** What a message that was given up says of itself. */
export interface LostMessage {
  readonly type: string;
  readonly subject: string | null;
  readonly body: Buffer;
}

/** Whom it is about, in codes. */
export interface LostMatter {
  readonly caseRef: string | null;
  /** The authority that has the case, where the message says so. */
  readonly authority: string | null;
  /** Somebody may be on the way whom nobody awaits, or the lost message was itself a critical alert. */
  readonly isCritical: boolean;
}

const OF_AUTHORITY: readonly unknown[] = ['officer', 'senior-officer', 'authority-head'];

export function fieldsOf(body: Buffer): Readonly<Record<string, unknown>> {
  if (!isUtf8(body)) return {};
  try {
    const value: unknown = JSON.parse(body.toString('utf8'));
    return isRecord(value) ? value : {};
  } catch {
    return {};
  }
}

const nameOf = (value: unknown): string | null => (typeof value === 'string' && value.length >= 1 && value.length <= 64 ? value : null);
export const caseOf = (value: unknown): string | null => (isUUID(value) ? String(value).toLowerCase() : null);

/** An alert names its authority among those whom it was for. */
function addressedAuthority(audience: unknown): string | null {
  const entries = Array.isArray(audience) ? audience.filter(isRecord) : [];
  return nameOf(entries.find(({ role, organisation }) => OF_AUTHORITY.includes(role) && organisation !== undefined)?.['organisation']);
}

/** Nothing here relies on the message being what it should: it may lie here because it is not. */
export function matterOf({ type, subject, body }: LostMessage): LostMatter {
  const fields = fieldsOf(body);
  const messageClass = eventClass(type);
  const isOfCase = type === RiskReviewsRenewed.type || (messageClass !== undefined && declaredFields(messageClass).has('caseRef'));
  return {
    caseRef: caseOf(fields['caseRef']) ?? (isOfCase ? caseOf(subject) : null),
    authority: nameOf(fields['authority']) ?? addressedAuthority(fields['audience']),
    isCritical: type === ReturnDeparted.type || fields['severity'] === 'critical',
  };
}

/** One alert for a service, a type of message and a case. */
export const alertKeyOf = (service: ServiceName, type: string, { caseRef, isCritical }: LostMatter): string =>
  ['AL-33', service, type, ...(caseRef === null ? [] : [caseRef]), ...(isCritical ? ['critical'] : [])].join(':');

/** AL-33: to operators, and to the authority that has the case; which service and which type, nothing of what it said. */
export function lostMessageAlert(service: ServiceName, type: string, matter: LostMatter, at: Date): AttentionRaised {
  const { caseRef, authority, isCritical } = matter;
  return messageOf(AttentionRaised, {
    code: 'AL-33',
    severity: isCritical ? 'critical' : ALERTS['AL-33'].severity,
    dedupeKey: alertKeyOf(service, type, matter),
    // Of nobody's authority it would go up to the senior officers of all.
    caseRef: authority === null ? null : caseRef,
    country: null,
    dueAt: null,
    audience: [{ role: 'operator' }, ...(caseRef === null || authority === null ? [] : [{ role: 'officer', organisation: authority }])],
    reasons: [service, type.replaceAll('.', '-')],
    at: at.toISOString(),
  });
}
