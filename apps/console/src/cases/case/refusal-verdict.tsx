import { Text, Title } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useTravel } from '../journey/travel.js';
import { useBarWords } from './bars.js';
import { CaseVerdict } from './case-verdict.js';
import type { PlannedReturn } from './planned-return.js';
import { useIsReferredForProtection } from './referring.js';

interface Props {
  readonly planned: PlannedReturn;
  readonly isOfficer?: boolean;
}

/** The verdict on a refused return: what has been done since, its one next step, and why it was refused. */
export function RefusalVerdict({ planned, isOfficer = false }: Props) {
  const { t } = useTranslation(['case-page', 'outcome', 'case']);
  const { sentenceOf } = useBarWords();
  const isReferred = useIsReferredForProtection(planned) === true;
  const events = useTravel(planned.caseRef).data?.events ?? [];
  const notices = events.filter(({ step, detail }) => step === 'notified' && [detail['told']].flat().includes('person'));
  const isNotified = notices.at(-1)?.detail['understood'] === true;
  const reasons = events.findLast(({ step }) => step === 'decided')?.reasons ?? null;
  const bars = planned.openSafeguards.filter(({ bar }) => bar === 'adverse');
  const link =
    isOfficer && !isNotified
      ? { label: t('go.notify'), href: `/returns/${planned.caseRef}/letter` }
      : { label: t('go.history'), href: `/returns/${planned.caseRef}/history` };
  const done = isNotified
    ? { sentence: t('outcome:refused.notified'), standsAlone: true }
    : { sentence: t(isOfficer ? 'next.referred' : 'outcome:refused.not-notified'), standsAlone: !isOfficer };
  return (
    <>
      <CaseVerdict planned={planned} next={{ ...link, ...(isReferred && done) }} />
      {!isOfficer && (bars.length > 0 || reasons !== null) && (
        <div className="case-cards stacked">
          <section aria-labelledby="refusal-reasons">
            <Title order={2} id="refusal-reasons" mb="xs">
              {t('case:decision.reasons')}
            </Title>
            {bars.length > 0 && <Text fw={600}>{sentenceOf(bars)}</Text>}
            {reasons !== null && (
              <Text dir="auto" style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>
                “{reasons}”
              </Text>
            )}
          </section>
        </div>
      )}
    </>
  );
}
