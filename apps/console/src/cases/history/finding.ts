import type { components } from '../../shared/api/schema.js';

type EntryFields = Pick<components['schemas']['TimelineEntryDto'], 'kind' | 'changed'>;

const MISSED = ['no-answer', 'not-met', 'handover-refused', 'met-unawaited'] as const;
type Finding = (typeof MISSED)[number] | 'somebody-missing' | 'concern' | 'not-reached' | 'feared' | 'adverse';

/**
 * Returns the finding at the destination for entries whose kind is misleading: bad news would look like good news, or a missing reply would
 * look like a report.
 */
export function findingOf({ kind, changed }: EntryFields): Finding | undefined {
  if (changed['somebodyMissing'] === true) return 'somebody-missing';
  if ((kind === 'arrival-confirmed' || kind === 'arrival-missed') && changed['condition'] === 'concern') return 'concern';
  if (kind === 'arrival-missed') return MISSED.find((cause) => cause === changed['cause']);
  if (kind !== 'arrival-follow-up') return undefined;
  // A person who was not reached is never recorded as safe, so such an entry is also adverse.
  if (changed['notReached'] === true) return changed['signsOfDanger'] === true ? 'feared' : 'not-reached';
  return changed['adverse'] === true ? 'adverse' : undefined;
}
