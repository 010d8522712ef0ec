import { AttentionRaised } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';

/** The alert causes that appear in the case's state for as long as they last: stops and holds, reported danger, and separated families. */
const ENDING_CAUSES: readonly string[] = ['G-08', 'not-safe', 'without-parent', 'child-stays'];

const isLasting = (message: object): message is AttentionRaised =>
  message instanceof AttentionRaised && message.code === 'AL-36' && !message.reasons.every((reason) => ENDING_CAUSES.includes(reason));

/**
 * Records on the return an AL-36 alert whose cause is not in `ENDING_CAUSES`. Nothing else shows such a cause once the person has departed.
 */
export async function recordTransitAlerts(tx: Tx, messages: readonly object[]): Promise<void> {
  for (const { caseRef, at } of messages.filter(isLasting))
    await tx.query('UPDATE planned_return SET transit_alert_at = $2 WHERE case_ref = $1', [caseRef, at]);
}
