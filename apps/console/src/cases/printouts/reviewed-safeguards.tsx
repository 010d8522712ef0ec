import { List, Text, Title } from '@mantine/core';
import { citationOf, namedSource } from '@safeguard/vocabulary/legal-sources';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { CitedEditions } from '../history/cited-editions.js';
import { useLawWords } from '../../shared/rules/law-words.js';
import { useRules } from '../../shared/rules/rules.js';
import { useReasonText } from '../travellers/who-travels.js';
import { comma, useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { useTitles } from '../../shared/ui/titles.js';

type Reviewed = components['schemas']['ReviewedView'];

/** Lists each source in full, once. The safeguards cite them by their short forms. */
function Cited({ reviewed }: { readonly reviewed: readonly Reviewed[] }) {
  const { t } = useTranslation('printouts');
  const words = useLawWords();
  const named = reviewed.flatMap(({ sources }) => sources.map((source) => namedSource(words, source)));
  const titles = new Map(named.flatMap(({ name, reference }) => (reference === null ? [] : [[name, reference] as const])));
  return (
    <>
      <Title order={3} mt="md">
        {t('cited')}
      </Title>
      <List size="sm">
        {[...titles].map(([name, reference]) => (
          <List.Item key={name}>
            <strong>{name}:</strong> <bdi>{reference}</bdi>
          </List.Item>
        ))}
      </List>
    </>
  );
}

/** A safeguard that awaited support at review time counts as satisfied once partners have confirmed that support. */
function Safeguard({ reviewed, planned }: { readonly reviewed: Reviewed; readonly planned: PlannedReturn }) {
  const { t } = useTranslation(['printouts', 'history']);
  const titleOf = useTitles();
  const { code, title, status, explanation, applies, met, sources } = reviewed;
  const becauseOf = useReasonText(planned);
  const { wordingOf } = useRules();
  const isOpen = planned.openSafeguards.some((open) => open.code === code);
  const because = [...applies.because, ...(met?.because ?? [])].map(becauseOf);
  const words = useLawWords();
  const cited = sources.map((source) => citationOf(words, source));
  return (
    <List.Item>
      <Text size="sm" fw={600}>
        {code} {titleOf(code, title)}: {t(`history:status.${status === 'residual' && !isOpen ? 'satisfied' : status}`)}
      </Text>
      <Text size="sm">{wordingOf(code, 'explanation', explanation)}</Text>
      {because.length > 0 && (
        <Text size="sm">
          {t('because')}: {because.join('; ')}
        </Text>
      )}
      {cited.length > 0 && (
        <Text size="sm">
          {t('sources')}: <bdi>{cited.join('; ')}</bdi>
        </Text>
      )}
    </List.Item>
  );
}

interface ReviewProps {
  readonly reviewId: string;
  readonly planned: PlannedReturn;
  readonly heading: string;
  readonly note?: string;
}

/** Lists every safeguard of a review with its reasons. */
function Review({ reviewId, planned, heading, note }: ReviewProps) {
  const { t } = useTranslation(['printouts', 'terms']);
  const format = useFormat();
  const titleOf = useTitles();
  const review = api.useQuery('get', '/api/risk-reviews/{reviewId}', { params: { path: { reviewId } } });
  return (
    <section aria-label={heading}>
      <Title order={2} mt="md" mb="xs">
        {heading}
      </Title>
      {note !== undefined && <Text mb="xs">{note}</Text>}
      <Loaded query={review}>
        {({ safeguards, levels, asOf, rulebookDigest }) => {
          const applying = safeguards.filter(({ status }) => status !== 'not-applicable');
          const others = safeguards.filter(({ status }) => status === 'not-applicable');
          const { overall } = levels as { readonly overall: 'high' };
          return (
            <>
              <Text size="sm">
                {t('levels')}: {t(`terms:level.${overall}`)} · {format.time(asOf)} · {t('rules-version')}:{' '}
                <code>{rulebookDigest.slice(0, 16)}</code>
              </Text>
              <List size="sm" spacing="xs">
                {applying.map((reviewed) => (
                  <Safeguard key={reviewed.code} reviewed={reviewed} planned={planned} />
                ))}
              </List>
              <Text size="sm">
                {t('not-applicable')} {others.map(({ code, title }) => titleOf(code, title)).join(comma())}
              </Text>
              <Cited reviewed={applying} />
              <CitedEditions reviewId={reviewId} />
            </>
          );
        }}
      </Loaded>
    </section>
  );
}

/**
 * Shows first the review that cleared the departure. A later review is shown next, because it may have found something that was overlooked.
 */
export function ReviewedSafeguards({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation(['printouts', 'case']);
  const { approval, review, openSafeguards } = planned;
  const cleared = approval?.clearedReviewId ?? null;
  // Keep only advisory safeguards open: every blocking safeguard had its support confirmed at departure, although those confirmations have
  // since ended.
  const atDeparture = { ...planned, openSafeguards: openSafeguards.filter(({ effect }) => effect === 'advisory') };
  const later = cleared === null ? {} : { note: t('case:safeguards.since-departure') };
  return (
    <>
      {cleared !== null && <Review reviewId={cleared} planned={atDeparture} heading={t('safeguards-at-departure')} />}
      {review !== null && review.reviewId !== cleared && (
        <Review reviewId={review.reviewId} planned={planned} heading={t('safeguards')} {...later} />
      )}
    </>
  );
}
