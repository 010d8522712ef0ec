import { recordsOf } from '../file/referral-file.js';
import type { ReferralFile } from '../file/referral-file.js';
import type { AlertCondition } from '../file/referral-rule.js';
import { identificationOf } from '../identification/identification.js';
import { afterDay } from '../mechanism/duration.js';

/**
 * Raises an alert (AL-73) once a refusal or dismissed review is notified. It lasts until a challenge is lodged or the review window closes.
 */
export function notifiedRefusals(file: ReferralFile, now: Date): AlertCondition[] {
  return recordsOf(file, 'notification').flatMap(({ facts, position, recordedAt }): AlertCondition[] => {
    const { refusals } = identificationOf(file, now);
    const refusal = refusals.find(({ reviewWindow }) => reviewWindow.recordId === facts.recordId);
    if (refusal === undefined || refusal.pendingReviews.length > 0) return [];
    const { through, isOpen } = refusal.reviewWindow;
    const isChallenged = recordsOf(file, 'challenge').some((each) => each.position > position);
    if (through === null || !isOpen || isChallenged) return [];
    const dueAt = new Date(afterDay(through, file.mechanism.calendar.timeZone).getTime() - 1);
    return [{ code: 'AL-73', subject: String(position), from: recordedAt, dueAt, reasons: ['refusal-notified'] }];
  });
}
