import { List, Text, Title } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { CitedEditions } from '../history/cited-editions.js';
import { useRules } from '../../shared/rules/rules.js';
import { useBecause } from '../travellers/who-travels.js';
import { comma, useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { useTitles } from '../../shared/ui/titles.js';

type Reviewed = components['schemas']['ReviewedView'];

interface Source {
  readonly instrument?: string;
  readonly article?: string;
  readonly title?: string;
}

/** The sources in full, once each: beside every safeguard they are named by their short forms. */
function Cited({ reviewed }: { readonly reviewed: readonly Reviewed[] }) {
  const { t } = useTranslation('papers');
  const titles = new Map(
    reviewed.flatMap(({ sources }) => (sources as readonly Source[]).map(({ instrument, title }) => [instrument, title] as const)),
  );
  return (
    <>
      <Title order={3} mt="md">
        {t('cited')}
      </Title>
      <List size="sm" lang="en">
        {[...titles].map(([instrument, title]) => (
          <List.Item key={instrument}>
            <strong>{instrument}</strong> {title}
          </List.Item>
        ))}
      </List>
    </>
  );
}

/** What waited for support when the review was made is satisfied once partners have promised it. */
function Safeguard({ reviewed, planned }: { readonly reviewed: Reviewed; readonly planned: PlannedReturn }) {
  const { t } = useTranslation(['papers', 'history']);
  const titleOf = useTitles();
  const { code, title, status, explanation, applies, met, sources } = reviewed;
  const becauseOf = useBecause(planned);
  const { wordingOf } = useRules();
  const isOpen = planned.openSafeguards.some((open) => open.code === code);
  const because = [...applies.because, ...(met?.because ?? [])].map(becauseOf);
  const cited = (sources as readonly Source[]).map(({ instrument, article }) =>
    [instrument, article].filter((part) => part !== undefined).join(' '),
  );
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
          {t('sources')}: <span lang="en">{cited.join('; ')}</span>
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

/** Every safeguard of a review, with what it followed from. */
function Review({ reviewId, planned, heading, note }: ReviewProps) {
  const { t } = useTranslation(['papers', 'terms']);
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

/** First what a departure was cleared on. A later review is not left out: it may have found what was overlooked. */
export function ReviewedSafeguards({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation(['papers', 'case']);
  const { approval, review, openSafeguards } = planned;
  const cleared = approval?.clearedReviewId ?? null;
  // Whatever could keep her and waited for support had it when she left, though the promises have ended since.
  const asLeft = { ...planned, openSafeguards: openSafeguards.filter(({ effect }) => effect === 'advisory') };
  const later = cleared === null ? {} : { note: t('case:safeguards.since-departure') };
  return (
    <>
      {cleared !== null && <Review reviewId={cleared} planned={asLeft} heading={t('safeguards-at-departure')} />}
      {review !== null && review.reviewId !== cleared && (
        <Review reviewId={review.reviewId} planned={planned} heading={t('safeguards')} {...later} />
      )}
    </>
  );
}
