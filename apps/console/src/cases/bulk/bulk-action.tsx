import { List, Text } from '@mantine/core';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { useQueryClient } from '@tanstack/react-query';
import { Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { problemOf, slugOf } from '../../shared/api/problem.js';
import { ChangedMeanwhile } from '../case/read-revision.js';
import { RefusalReasons } from '../../shared/reasons/refused-for.js';
import { Refusal } from '../../shared/refusals/refusal.js';
import { Loaded } from '../../shared/ui/loading.js';

/** A case at the revision at which it was selected. */
export interface SelectedCase {
  readonly caseRef: string;
  readonly revision: number;
  readonly destinationCountry?: string | null;
}

/** Builds the draft key for a selection. A draft is restored only for exactly these cases, because it may be wrong for others. */
export const selectionKey = (cases: readonly SelectedCase[]): string =>
  cases
    .map(({ caseRef }) => caseRef)
    .sort()
    .join(' ');

/** The result for each case: true, or the error. */
type Outcomes = ReadonlyMap<string, unknown>;

/** Unwraps a response of the API client, which returns errors instead of throwing them. */
export async function orThrow<T>(request: Promise<{ readonly data?: T; readonly error?: unknown }>): Promise<T> {
  const { data, error } = await request;
  if (error !== undefined) throw error as Error;
  return data as T;
}

/** Runs one action on several cases in sequence. A failure does not affect the other cases, and a retry covers only the failed ones. */
export function useBulkAction(chosen: readonly SelectedCase[]) {
  const queries = useQueryClient();
  const [outcomes, setOutcomes] = useState<Outcomes>(new Map());
  const [isRunning, setRunning] = useState(false);
  // The latest revision of each case whose changes the user has been shown. Only that revision is sent; refetching the list does not
  // advance it.
  const [read, setRead] = useState<Readonly<Record<string, number>>>({});
  const withReadRevision = (each: SelectedCase): SelectedCase => ({ ...each, revision: Math.max(each.revision, read[each.caseRef] ?? 0) });
  const readOn = ({ caseRef, revision }: SelectedCase): void => setRead({ ...read, [caseRef]: revision });
  const run = async (act: (each: SelectedCase) => Promise<unknown>, cases = chosen): Promise<boolean> => {
    setRunning(true);
    const found = new Map(outcomes);
    for (const each of cases.filter(({ caseRef }) => found.get(caseRef) !== true)) {
      try {
        await act(withReadRevision(each));
        found.set(each.caseRef, true);
      } catch (error) {
        found.set(each.caseRef, error);
      }
      setOutcomes(new Map(found));
    }
    setRunning(false);
    await queries.invalidateQueries();
    return cases.every(({ caseRef }) => found.get(caseRef) === true);
  };
  const changed = chosen.filter(({ caseRef }) => slugOf(outcomes.get(caseRef)) === 'revision-changed').map(withReadRevision);
  // Completed cases are not sent again, so the form is locked to the values that were sent.
  return { run, outcomes, unread: { changed, readOn }, isRunning, isFixed: isRunning || [...outcomes.values()].includes(true) };
}

/** Shows why a case was refused, including details such as the rule that a document breaks. */
function Reason({ outcome }: { readonly outcome: unknown }) {
  const { t } = useTranslation('bulk');
  const problem = problemOf(outcome);
  return problem === undefined ? (
    t('not-reached')
  ) : (
    <>
      <Refusal problem={problem} />
      <RefusalReasons error={outcome} />
    </>
  );
}

function ChangedCase({
  each: { caseRef, revision },
  readOn,
}: {
  readonly each: SelectedCase;
  readonly readOn: (now: SelectedCase) => void;
}) {
  const query = api.useQuery('get', '/api/returns/{caseRef}', { params: { path: { caseRef } } });
  return (
    <Suspense>
      <Loaded query={query}>
        {(planned) => planned.revision > revision && <ChangedMeanwhile planned={planned} read={revision} readOn={() => readOn(planned)} />}
      </Loaded>
    </Suspense>
  );
}

/** Lists for each case whether the action succeeded, or why it failed. */
export function OutcomeList({ outcomes, unread }: Pick<ReturnType<typeof useBulkAction>, 'outcomes' | 'unread'>) {
  const { t } = useTranslation('bulk');
  if (outcomes.size === 0) return null;
  return (
    <div role="status">
      <List size="sm">
        {[...outcomes].map(([caseRef, outcome]) => (
          <List.Item key={caseRef}>
            <Text span fw={600}>
              {t('case', { reference: caseNumberOf(caseRef) })}
            </Text>{' '}
            {outcome === true ? t('done') : <Reason outcome={outcome} />}
            {unread.changed.map((each) => each.caseRef === caseRef && <ChangedCase key={caseRef} each={each} readOn={unread.readOn} />)}
          </List.Item>
        ))}
      </List>
    </div>
  );
}
