import { createHash } from 'node:crypto';
import { AttentionRaised } from '@safeguard/contracts';

const DELETION_REASONS: readonly string[] = ['CN-02', 'CN-04', 'handover-over', 'person-removed'];

/** SQL condition: alert `a` is a deletion notice. The trigger `alert_not_for_barred` has the same condition. */
export const IS_DELETION_NOTICE = `(a.code = 'AL-15' AND a.reasons = '{handover-over}' AND a.country IS NULL AND jsonb_array_length(a.audience) = 1)`;

/**
 * Builds the only alert that an excluded partner receives, in place of an alert that asks it to delete data. It reads like the end of any
 * handover, so the partner learns nothing of what the person said.
 */
export function deletionNotices(raised: AttentionRaised, excluded: readonly string[]): AttentionRaised[] {
  if (raised.code !== 'AL-15' || !raised.reasons.some((reason) => DELETION_REASONS.includes(reason))) return [];
  return raised.audience
    .filter(({ role, organisation = '' }) => role === 'partner-coordinator' && excluded.includes(organisation))
    .map((partner) => {
      const subject = createHash('sha256')
        .update(partner.organisation ?? '')
        .digest('hex')
        .slice(0, 12);
      const dedupeKey = `AL-15:handover-over.${subject}:${raised.caseRef ?? ''}`;
      return Object.assign(new AttentionRaised(), raised, { dedupeKey, country: null, reasons: ['handover-over'], audience: [partner] });
    });
}
