import type { components } from '../../shared/api/schema.js';

type Told = Pick<components['schemas']['TimelineEntryDto'], 'kind' | 'changed'>;

const MISSED = ['no-answer', 'not-met', 'handover-refused', 'met-unawaited'] as const;
type Finding = (typeof MISSED)[number] | 'somebody-missing' | 'concern' | 'not-reached' | 'feared' | 'adverse';

/** What was found at the destination, where the kind of the entry alone would read as good news, or silence as a report. */
export function findingOf({ kind, changed }: Told): Finding | undefined {
  if (changed['somebodyMissing'] === true) return 'somebody-missing';
  if ((kind === 'arrival-confirmed' || kind === 'arrival-missed') && changed['condition'] === 'concern') return 'concern';
  if (kind === 'arrival-missed') return MISSED.find((cause) => cause === changed['cause']);
  if (kind !== 'arrival-follow-up') return undefined;
  // Whoever was not reached is never on record as safe, so it is adverse as well.
  if (changed['notReached'] === true) return changed['signsOfDanger'] === true ? 'feared' : 'not-reached';
  return changed['adverse'] === true ? 'adverse' : undefined;
}
