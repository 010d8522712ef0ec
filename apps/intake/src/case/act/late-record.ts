import { DAY_MS } from '@safeguard/contracts';

/** An action that starts a guard's time limit needs a document if it is recorded more than this long after the event. */
const WITHOUT_DOCUMENT_MS = DAY_MS;

/**
 * Returns whether a backdated action still needs a document. The objection period (T-08) and pre-departure checks (G-11) count from the
 * date that the recorder states. Backdating by more than a day would shorten the objection period without proof.
 */
export function needsDocument(happenedAt: Date, recordedAt: Date, document: string | null): boolean {
  return (document ?? '').trim() === '' && recordedAt.getTime() - happenedAt.getTime() > WITHOUT_DOCUMENT_MS;
}
