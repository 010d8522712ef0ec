import { AlertAcknowledged, AlertEscalated, AlertRaised, ALERTS, AttentionRaised, dayOf, messageOf } from '@safeguard/contracts';
import type { AlertCode, Severity } from '@safeguard/contracts';
import type { AudienceEntry } from './audience.js';

/** What a hint says of an alert; whoever may see it fetches the rest. */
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

/** Also when its cause is gone: nobody need do anything about it any more. */
export const alertSettled = (alert: AlertHead, at: Date): AlertAcknowledged =>
  messageOf<AlertAcknowledged>(AlertAcknowledged, fieldsOf(alert, at));

export const alertEscalated = (alert: AlertHead, to: string, at: Date): AlertEscalated =>
  messageOf<AlertEscalated>(AlertEscalated, { ...fieldsOf(alert, at), to });

/** An organisation's id may be longer than a reason: it goes in pieces. What no reason could hold is left out, or nobody would be told at all. */
export const asReasons = (organisation = ''): string[] =>
  /^[A-Za-z0-9-]+$/.test(organisation) ? (organisation.match(/.{1,40}/g) ?? []) : [];

/**
 * Nobody took these on in time, and there is no mail address and no telephone of anybody whom they are for: they stand in lists only. Told
 * to operators, once a day for each organisation, which the reasons after the first name.
 */
export function nobodyTold(alerts: readonly AlertHead[], at: Date): AttentionRaised[] {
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
