import { isUtf8 } from 'node:buffer';
import { ALERTS, AttentionRaised, messageOf, ReturnDeparted, RiskReviewsRenewed } from '@safeguard/contracts';
import type { ServiceName } from '@safeguard/contracts';
import { declaredFields, isRecord } from '@safeguard/platform';
import { isUUID } from 'class-validator';
import { eventClass } from './topology.js';

/** The identifying parts of a dead-lettered message. */
export interface LostMessage {
  readonly type: string;
  readonly subject: string | null;
  readonly body: Buffer;
}

/** The case and authority that a dead-lettered message concerns. */
export interface LostMessageContext {
  readonly caseRef: string | null;
  /** The case's authority, if the message names it. */
  readonly authority: string | null;
  /** True if a traveller may arrive unexpected, or if the lost message was itself a critical alert. */
  readonly isCritical: boolean;
}

const AUTHORITY_ROLES: readonly unknown[] = ['officer', 'senior-officer', 'authority-head'];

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

/** Reads the authority from an alert's audience. */
function addressedAuthority(audience: unknown): string | null {
  const entries = Array.isArray(audience) ? audience.filter(isRecord) : [];
  return nameOf(entries.find(({ role, organisation }) => AUTHORITY_ROLES.includes(role) && organisation !== undefined)?.['organisation']);
}

/** Reads the message defensively, because it may have been dead-lettered for being malformed. */
export function lostMessageContextOf({ type, subject, body }: LostMessage): LostMessageContext {
  const fields = fieldsOf(body);
  const messageClass = eventClass(type);
  const isOfCase = type === RiskReviewsRenewed.type || (messageClass !== undefined && declaredFields(messageClass).has('caseRef'));
  return {
    caseRef: caseOf(fields['caseRef']) ?? (isOfCase ? caseOf(subject) : null),
    authority: nameOf(fields['authority']) ?? addressedAuthority(fields['audience']),
    isCritical: type === ReturnDeparted.type || fields['severity'] === 'critical',
  };
}

/** Returns the alert key, so that there is one alert per service, message type and case. */
export const alertKeyOf = (service: ServiceName, type: string, { caseRef, isCritical }: LostMessageContext): string =>
  ['AL-33', service, type, ...(caseRef === null ? [] : [caseRef]), ...(isCritical ? ['critical'] : [])].join(':');

/**
 * Builds the lost-message alert (AL-33) for operators and the case's authority. It names the service and the type, but none of the content.
 */
export function lostMessageAlert(service: ServiceName, type: string, context: LostMessageContext, at: Date): AttentionRaised {
  const { caseRef, authority, isCritical } = context;
  return messageOf(AttentionRaised, {
    code: 'AL-33',
    severity: isCritical ? 'critical' : ALERTS['AL-33'].severity,
    dedupeKey: alertKeyOf(service, type, context),
    // Omits the case if its authority is unknown. Otherwise the alert would escalate to the senior officers of every authority.
    caseRef: authority === null ? null : caseRef,
    country: null,
    dueAt: null,
    audience: [{ role: 'operator' }, ...(caseRef === null || authority === null ? [] : [{ role: 'officer', organisation: authority }])],
    reasons: [service, type.replaceAll('.', '-')],
    at: at.toISOString(),
  });
}
