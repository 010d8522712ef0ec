import { FieldProblems, Problem } from '@safeguard/platform';
import type { StopEndDto } from './stop.dto.js';

interface Lifting {
  readonly stopIds: readonly string[];
  readonly reasons: string;
}

/** Returns the actions that lift the active stops, one for each set of reasons given. Rejects a request that leaves a stop unaddressed. */
export function liftingsOf(active: readonly string[], { reasons, answers, stopIds }: StopEndDto): Lifting[] {
  if (answers != null && reasons != null)
    throw new FieldProblems([{ pointer: '#/reasons', rule: 'contradiction', detail: 'must be left out when answers is given' }]);
  const listed = answers?.map(({ stopId }) => stopId) ?? stopIds;
  // Requires the request to list every active stop. A stop creates no revision, so a stop that arrived while the reasons were being written
  // would otherwise be lifted unread.
  if ((active.length > 1 || listed !== undefined) && !active.every((stopId) => listed?.includes(stopId) === true))
    throw new Problem('several-stops', 409, 'Review every active stop, and list them all in stopIds or answers.', { stopIds: active });
  if (answers == null) return [{ stopIds: active, reasons: reasons ?? '' }];
  return answers.filter(({ stopId }) => active.includes(stopId)).map((answer) => ({ stopIds: [answer.stopId], reasons: answer.reasons }));
}
