import { addWorkingDays } from '@safeguard/contracts';
import { urgentAlerts } from '../assistance/urgent-needs.js';
import { childSince } from '../file/person.js';
import { latestOf } from '../file/referral-file.js';
import type { ReferralFile } from '../file/referral-file.js';
import type { AlertCondition, ReferralRule } from '../file/referral-rule.js';
import { notifiedRefusals } from './notified-refusals.js';

const GUARDIAN_WORKING_DAYS = 2;

/** Returns the deadline for appointing a guardian. Returns null for an adult, or once a guardian is appointed. */
export function guardianDueAt(file: ReferralFile): Date | null {
  const since = latestOf(file, 'guardian') === undefined ? childSince(file) : null;
  return since === null ? null : addWorkingDays(since, GUARDIAN_WORKING_DAYS, file.mechanism.calendar);
}

/** A missing person keeps every protection. The report only raises an alert. */
export const welfareRule: ReferralRule = (file, now) => {
  const dueAt = guardianDueAt(file);
  const whereabouts = latestOf(file, 'whereabouts');
  const alerts: AlertCondition[] = [...urgentAlerts(file, now), ...notifiedRefusals(file, now)];
  if (dueAt !== null) alerts.push({ code: 'AL-52', subject: 'guardian', from: dueAt, dueAt, reasons: ['guardian-overdue'] });
  if (whereabouts?.facts.isMissing === true)
    alerts.push({ code: 'AL-20', subject: `missing-${String(whereabouts.position)}`, from: whereabouts.recordedAt });
  return { alerts, work: dueAt === null ? [] : [{ dueFor: 'guardian', dueAt }] };
};
