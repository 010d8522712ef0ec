import type { ReactNode } from 'react';
import type { PlannedReturn } from './planned-return.js';
import { useRefreshHistory } from './read-tokens.js';
import { ChangedMeanwhile, useReadRevision } from './read-revision.js';

interface Props {
  readonly planned: PlannedReturn;
  readonly children: (planned: PlannedReturn) => ReactNode;
}

/** Passes forms the revision that the user has read, even if a newer one has arrived, and shows what changed since. */
export function WithReadRevision({ planned, children }: Props) {
  const { read, readOn } = useReadRevision(planned);
  useRefreshHistory(planned.caseRef, planned.marks);
  return (
    <>
      {planned.revision > read && <ChangedMeanwhile planned={planned} read={read} readOn={readOn} />}
      {children({ ...planned, revision: read })}
    </>
  );
}
