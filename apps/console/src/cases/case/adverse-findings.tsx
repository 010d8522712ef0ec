import { List, Stack, Text } from '@mantine/core';
import { lazy, Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { useFacts } from '../../shared/facts/facts.js';
import { useFormat } from '../../shared/ui/format.js';
import { TextList } from '../../shared/ui/text-list.js';
import { isAdverse, statedConcerns, statedLacks } from './assessment.js';
import { CaseLink } from './case-link.js';
import { FINISHED_STATES, isStopped } from './planned-return.js';
import type { PlannedReturn } from './planned-return.js';
import { useSafeguardStatus } from './safeguard-status.js';

const EnquiryOrigin = lazy(() => import('./enquiry-origin.js'));

/**
 * Lists the findings against the return: partners' warnings, legal bars, adverse safeguards and documents, and reported risks. Missing
 * information is never included.
 */
export function AdverseFindings({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation(['case-page', 'case', 'history']);
  const { nameOf, answerOf } = useFacts();
  const { lineOf } = useSafeguardStatus(planned);
  const format = useFormat();
  const safeguards = planned.openSafeguards.filter((open) => (open.bar !== null && !FINISHED_STATES.has(planned.state)) || isAdverse(open));
  const documents = planned.evidence.filter(({ outcome, counts }) => outcome === 'adverse' && counts);
  const concerns = [
    ...statedConcerns(planned).map((fact) => nameOf(fact)),
    ...statedLacks(planned).map((fact) => `${nameOf(fact)}: ${answerOf(String(planned.facts[fact]))}`),
  ];
  const findings = planned.warnings.length + safeguards.length + documents.length;
  if (findings + concerns.length === 0) return <Text size="sm">{t(isStopped(planned) ? 'adverse.only-stop' : 'adverse.none')}</Text>;
  return (
    <Stack gap="xs">
      {findings > 0 && (
        <List>
          {planned.warnings.map(({ warningId, warnedAt, answers }) => (
            <List.Item key={warningId} fw={answers.length === 0 ? 600 : 400}>
              {t('history:kind.warn')} ({format.time(warnedAt)}){answers.length > 0 && `: ${t('warning-answered')}`}
            </List.Item>
          ))}
          {safeguards.map((open) => (
            <List.Item key={open.code} fw={600}>
              <CaseLink caseRef={planned.caseRef} tab="review" section={open.code}>
                {lineOf(open)}
              </CaseLink>
            </List.Item>
          ))}
          {documents.map(({ evidenceId, kind, validFrom }) => (
            <List.Item key={evidenceId}>
              {nameOf(kind)} ({format.day(validFrom)}): {t('case:documents.against')}
              {kind === 'EV-03' && (
                <Suspense>
                  <EnquiryOrigin planned={planned} of="evidenceId" id={evidenceId} />
                </Suspense>
              )}
            </List.Item>
          ))}
        </List>
      )}
      {concerns.length > 0 && (
        <div>
          <Text fw={600}>{t('reported.title')}</Text>
          <TextList items={concerns} />
        </div>
      )}
    </Stack>
  );
}
