import { DAY_MS } from '@safeguard/contracts';

/** Later than this after the event, an act that a guard counts from needs a document: memory is no proof of a date. */
const WITHOUT_DOCUMENT_MS = DAY_MS;

/**
 * T-08 and G-11 count from when something happened, which the recorder states. A date that is more than a day back would
 * shorten somebody's time to object on the recorder's word alone, so it must name its document.
 */
export function needsDocument(happenedAt: Date, recordedAt: Date, document: string | null): boolean {
  return (document ?? '').trim() === '' && recordedAt.getTime() - happenedAt.getTime() > WITHOUT_DOCUMENT_MS;
}
