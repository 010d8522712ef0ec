import { SEVERITIES } from '@safeguard/vocabulary/alerts';
import type { Alert } from './alert-card.js';

export const gravestFirst = (alerts: readonly Alert[]): Alert[] =>
  [...alerts].sort((one, other) => SEVERITIES.indexOf(other.severity) - SEVERITIES.indexOf(one.severity));

/** One that has gone up since is not the same any more. */
export const isAmong = (alerts: readonly Alert[], { alertId, escalatedTo }: Alert): boolean =>
  alerts.some((each) => each.alertId === alertId && each.escalatedTo === escalatedTo);

/**
 * Made or escalated since `before` was read, wherever it stands in the list: that goes by the hour of the cause, and ids by the hour of
 * the alert. An older one that only moves up from the next portion is not new.
 */
export const isNewSince = (before: readonly Alert[], alert: Alert): boolean =>
  !isAmong(before, alert) && (alert.escalatedTo !== null || before.every(({ alertId }) => alertId < alert.alertId));
