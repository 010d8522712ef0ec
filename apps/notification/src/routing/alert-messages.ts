import { AlertAcknowledged, AlertEscalated, AlertRaised, ALERTS, AttentionRaised, dayOf, messageOf } from '@safeguard/contracts';
import type { AlertCode, Severity } from '@safeguard/contracts';
import type { AudienceEntry } from './audience.js';

/** The fields of an alert that a change notice carries. Users who may see the alert fetch the rest. */
export interface AlertHead {
  readonly alertId: string;
  readonly version: number;
  readonly code: AlertCode;
  readonly severity: Severity;
  readonly caseRef: string | null;
  readonly country: string | null;
  readonly audience: readonly AudienceEntry[];
}

const fieldsOf = (alert: AlertHead, at: Date) => ({
  alertId: alert.alertId,
  version: alert.version,
  code: alert.code,
  severity: alert.severity,
  caseRef: alert.caseRef,
  country: alert.country,
  audience: alert.audience.map(({ role, organisation, account }) => ({
    role,
    ...(organisation && { organisation }),
    ...(account && { account }),
  })),
  at: at.toISOString(),
});

export const alertRaised = (alert: AlertHead, at: Date): AlertRaised => messageOf<AlertRaised>(AlertRaised, fieldsOf(alert, at));

/** Builds the message that an alert needs no more action. It is sent when the alert is acknowledged or its cause is resolved. */
export const alertSettled = (alert: AlertHead, at: Date): AlertAcknowledged =>
  messageOf<AlertAcknowledged>(AlertAcknowledged, fieldsOf(alert, at));

export const alertEscalated = (alert: AlertHead, to: string, at: Date): AlertEscalated =>
  messageOf<AlertEscalated>(AlertEscalated, { ...fieldsOf(alert, at), to });

/**
 * Splits an organisation's id into alert reasons, which have a length limit. An id that is not a valid reason is omitted, because it would
 * cause the whole alert to be rejected.
 */
export const asReasons = (organisation = ''): string[] =>
  /^[A-Za-z0-9-]+$/.test(organisation) ? (organisation.match(/.{1,40}/g) ?? []) : [];

/**
 * Raises AL-28 for urgent alerts that were not acknowledged in time and whose recipients have no mail address or phone. Operators get one
 * AL-28 a day per organisation. The reasons after the first identify the organisation.
 */
export function unreachableAudienceAlerts(alerts: readonly AlertHead[], at: Date): AttentionRaised[] {
  const code = 'AL-28' as const;
  const urgent = alerts.filter((alert) => alert.code !== code && (alert.severity === 'high' || alert.severity === 'critical'));
  const organisations = new Set(urgent.flatMap(({ audience }) => audience.map(({ organisation }) => organisation)));
  return [...organisations].map((organisation) =>
    messageOf<AttentionRaised>(AttentionRaised, {
      code,
      severity: ALERTS[code].severity,
      dedupeKey: `${code}:nobody-told:${organisation ?? 'everywhere'}:${dayOf(at)}`,
      reasons: ['nobody-told', ...asReasons(organisation)],
      caseRef: null,
      country: null,
      dueAt: null,
      audience: ALERTS[code].audience.map((role) => ({ role })),
      at: at.toISOString(),
    }),
  );
}
