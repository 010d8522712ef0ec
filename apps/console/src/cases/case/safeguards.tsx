import { Accordion, Group, Stack, Text, Title } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { isTypedAbout } from '../../shared/ui/form-state.js';
import { Failed } from '../../shared/ui/loading.js';
import { useTitles } from '../../shared/ui/titles.js';
import { ReviewExtensions } from '../history/review-extensions.js';
import { useSafeguardOptions } from './missing-evidence.js';
import type { OpenSafeguard, PlannedReturn } from './planned-return.js';
import { useSafeguardReasons } from './safeguard-reasons.js';
import { SafeguardDetail } from './safeguard-detail.js';

function Heading({ open }: { readonly open: OpenSafeguard }) {
  const { t } = useTranslation('terms');
  const titleOf = useTitles();
  return (
    <Stack gap={2}>
      <Text fw={600}>{titleOf(open.code, open.title)}</Text>
      <Text size="sm" c="dimmed">
        {t(`effect.${open.effect}`)} · {t(`standing.${open.standing}`)} · {t(`who.${open.whose as 'officer'}`)}
      </Text>
    </Stack>
  );
}

/** A revision has no review for a moment. Whoever is writing in a safeguard, and records a consent for it meanwhile, keeps the form. */
function useReviewed({ caseRef, review, openSafeguards }: PlannedReturn): Pick<PlannedReturn, 'review' | 'openSafeguards'> {
  const [last, setLast] = useState({ caseRef, review, openSafeguards });
  if (review !== null && (review !== last.review || openSafeguards !== last.openSafeguards)) setLast({ caseRef, review, openSafeguards });
  return review === null && last.caseRef === caseRef && isTypedAbout(caseRef) ? last : { review, openSafeguards };
}

/** Every safeguard that stands, the weightiest first; opened, it says what it asks, why, and the way to satisfy it. */
export function Safeguards({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation(['case', 'officer']);
  const { openSafeguards, review } = useReviewed(planned);
  const reasons = useSafeguardReasons(planned);
  const { easiest, query: ways } = useSafeguardOptions(planned);
  if (review === null) return null;
  const hasLeftCleared = typeof planned.approval?.clearedReviewId === 'string';
  return (
    <section aria-labelledby="safeguards">
      <Title order={2} id="safeguards" mb="xs">
        {t('officer:safeguards.title', { count: openSafeguards.length })}
      </Title>
      <Failed queries={[reasons, ways]}>
        <Text mb="xs">{t('safeguards.incomplete')}</Text>
      </Failed>
      {hasLeftCleared && openSafeguards.length > 0 && <Text mb="xs">{t('safeguards.since-departure')}</Text>}
      {openSafeguards.length === 0 ? (
        <Text>{t('safeguards.none')}</Text>
      ) : (
        <Accordion variant="separated" order={3}>
          {openSafeguards.map((open) => (
            <Accordion.Item key={open.code} value={open.code}>
              <Accordion.Control>
                <Heading open={open} />
              </Accordion.Control>
              <Accordion.Panel>
                <SafeguardDetail planned={planned} open={open} reasons={reasons.data} ways={easiest.get(open.code) ?? []} />
              </Accordion.Panel>
            </Accordion.Item>
          ))}
        </Accordion>
      )}
      <Group mt="xs">
        <Text size="sm" c="dimmed">
          {t('safeguards.rest', { satisfied: review.satisfied.length, notApplicable: review.notApplicable.length })}
        </Text>
      </Group>
      {reasons.data !== undefined && <ReviewExtensions destination={reasons.data.destination} />}
    </section>
  );
}
