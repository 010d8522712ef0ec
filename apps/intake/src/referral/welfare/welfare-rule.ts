import { addWorkingDays } from '@safeguard/contracts';
import { childSince } from '../file/person.js';
import { latestOf } from '../file/referral-file.js';
import type { ReferralFile } from '../file/referral-file.js';
import type { AlertCondition, ReferralRule } from '../file/referral-rule.js';

const GUARDIAN_WORKING_DAYS = 2;

/** null for an adult, and once a guardian is appointed. */
export function guardianDueAt(file: ReferralFile): Date | null {
  const since = latestOf(file, 'guardian') === undefined ? childSince(file) : null;
  return since === null ? null : addWorkingDays(since, GUARDIAN_WORKING_DAYS, file.mechanism.calendar);
}

/** A missing person keeps every protection: only the alert follows. */
export const welfareRule: ReferralRule = (file) => {
  const dueAt = guardianDueAt(file);
  const whereabouts = latestOf(file, 'whereabouts');
  const alerts: AlertCondition[] = [];
  if (dueAt !== null) alerts.push({ code: 'AL-52', subject: 'guardian', from: dueAt, dueAt, reasons: ['guardian-overdue'] });
  if (whereabouts?.facts.isMissing === true)
    alerts.push({ code: 'AL-20', subject: `missing-${String(whereabouts.position)}`, from: whereabouts.recordedAt });
  return { alerts, work: dueAt === null ? [] : [{ dueFor: 'guardian', dueAt }] };
};
