import { Text } from '@mantine/core';
import { useState } from 'react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useLocationProperty } from 'wouter/use-browser-location';
import { Card } from '../../shared/ui/card.js';
import { Disclosure } from '../../shared/ui/disclosure.js';
import { hasDraftFor } from '../../shared/ui/form-state.js';
import { QueryErrors, Loading } from '../../shared/ui/loading.js';
import { SideNote } from '../../shared/ui/notes.js';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import { useTitles } from '../../shared/ui/titles.js';
import { ReviewExtensions } from '../history/review-extensions.js';
import { ProcedureNote } from '../tasks/procedure-note.js';
import { awaitsInterview, listedSafeguards } from './assessment.js';
import { useSafeguardOptions } from './missing-evidence.js';
import type { OpenSafeguard, PlannedReturn } from './planned-return.js';
import { useSafeguardReasons } from './safeguard-reasons.js';
import { SafeguardDetail } from './safeguard-detail.js';
import { useSafeguardStatus } from './safeguard-status.js';
import type { SafeguardGroup } from './safeguard-status.js';

const FINDINGS = ['bars', 'adverse', 'reported'] as const;
/** A longer list of gaps is folded, so that it does not hide the findings. The tasks cover those gaps. */
const GAPS_SHOWN_AT_MOST = 10;

function Status({ open, group, children }: { readonly open: OpenSafeguard; readonly group: SafeguardGroup; readonly children: string }) {
  const { t } = useTranslation('terms');
  const tones = { bars: open.bar === 'adverse' ? 'critical' : 'danger', adverse: 'danger', reported: 'waiting' } as const;
  if (group !== 'missing' && group !== 'basis') return <StatusBadge tone={tones[group]}>{children}</StatusBadge>;
  return (
    <span className="dimmed">
      {children} · {t(`who.${open.whose as 'officer'}`)}
    </span>
  );
}

function Gaps({ count, isLinked, children }: { readonly count: number; readonly isLinked: boolean; readonly children: ReactNode }) {
  const { t } = useTranslation('case-page');
  // The initial count decides, so that an open form in the list stays visible when the count changes.
  const [isFolded] = useState(count > GAPS_SHOWN_AT_MOST);
  if (!isFolded) return children;
  return (
    <Disclosure title={t('missing.safeguards', { count })} isOpen={isLinked}>
      <SideNote>{t('missing.explained')}</SideNote>
      {children}
    </Disclosure>
  );
}

/**
 * Keeps the previous review while a draft exists, because a new revision briefly has no review. Otherwise recording a consent would close
 * the safeguard's open form.
 */
function useReviewed({ caseRef, review, openSafeguards }: PlannedReturn): Pick<PlannedReturn, 'review' | 'openSafeguards'> {
  const [last, setLast] = useState({ caseRef, review, openSafeguards });
  if (review !== null && (review !== last.review || openSafeguards !== last.openSafeguards)) setLast({ caseRef, review, openSafeguards });
  return review === null && last.caseRef === caseRef && hasDraftFor(caseRef) ? last : { review, openSafeguards };
}

/**
 * Gives each open safeguard a line that opens to its reasons and next steps, with findings and reported risks before missing documents. A
 * link that ends in a safeguard's code, such as `#SG-01`, opens its line.
 */
export function Safeguards({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation(['case', 'case-page', 'officer']);
  const titleOf = useTitles();
  const linked = useLocationProperty(() => location.hash.slice(1));
  const reviewed = useReviewed(planned);
  const { review } = reviewed;
  const openSafeguards = listedSafeguards(reviewed);
  const reasons = useSafeguardReasons(planned);
  const { easiest, query: optionsQuery } = useSafeguardOptions(planned);
  const { groupOf, statusOf } = useSafeguardStatus(planned);
  if (review === null) return null;
  // Waits for the reasons, so that lines do not change group under the pointer.
  if (reasons.isLoading) return <Loading />;
  const hasLeftCleared = typeof planned.approval?.clearedReviewId === 'string';
  // Until the interview, the review asks for the full procedure's documents, most of which the interview replaces.
  const isEarly = awaitsInterview(planned);
  const inGroup = (group: SafeguardGroup) =>
    openSafeguards.filter(
      (open) => groupOf(open) === group && (!isEarly || open.code === linked || FINDINGS.some((each) => each === group)),
    );
  const isLinked = (group: SafeguardGroup): boolean => linked === group || inGroup(group).some(({ code }) => code === linked);
  const groups = [...FINDINGS, 'missing' as const].filter((group) => inGroup(group).length > 0);
  const count = groups.flatMap(inGroup).length;
  const linesOf = (group: SafeguardGroup) =>
    inGroup(group).map((open) => (
      <Disclosure
        key={open.code}
        id={open.code}
        isOpen={open.code === linked}
        title={titleOf(open.code, open.title)}
        status={
          <Status open={open} group={group}>
            {statusOf(open)}
          </Status>
        }
      >
        <SafeguardDetail planned={planned} open={open} reasons={reasons.data} ways={easiest.get(open.code) ?? []} />
      </Disclosure>
    ));
  const title = reviewed.openSafeguards.length === 0 ? t('safeguards.none') : t('officer:safeguards.title', { count });
  if (isEarly && count === 0 && !reasons.isError) return null;
  return (
    <Card id="safeguards" title={title}>
      <QueryErrors queries={[reasons, optionsQuery]}>
        <Text size="sm">{t('safeguards.incomplete')}</Text>
      </QueryErrors>
      {planned.progress.openTasks !== undefined && <ProcedureNote planned={planned} />}
      {hasLeftCleared && count > 0 && <Text size="sm">{t('safeguards.since-departure')}</Text>}
      {!isEarly && reviewed.openSafeguards.length > openSafeguards.length && <Text size="sm">{t('case-page:confirm-age')}</Text>}
      {groups.map((group) => (
        <section key={group} aria-labelledby={group}>
          <h3 id={group}>{t(`case-page:${group}.title`)}</h3>
          {group === 'missing' ? (
            <Gaps count={inGroup(group).length} isLinked={isLinked(group)}>
              {linesOf(group)}
            </Gaps>
          ) : (
            linesOf(group)
          )}
        </section>
      ))}
      <div className="other-safeguards">
        {inGroup('basis').length > 0 && (
          <Disclosure title={t('case-page:basis.folded', { count: inGroup('basis').length })} isOpen={isLinked('basis')}>
            {linesOf('basis')}
          </Disclosure>
        )}
        {review.satisfied.length > 0 && (
          <Disclosure
            title={t('safeguards.rest', { satisfied: review.satisfied.length, notApplicable: review.notApplicable.length })}
            isOpen={review.satisfied.includes(linked)}
          >
            <ul className="satisfied-safeguards">
              {review.satisfied.map((code) => (
                <li key={code} id={code}>
                  {titleOf(code)}
                </li>
              ))}
            </ul>
          </Disclosure>
        )}
      </div>
      {reasons.data !== undefined && <ReviewExtensions destination={reasons.data.destination} />}
    </Card>
  );
}
