import { List, Title } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useFigureWording } from '../../countries/world/figure-wording.js';
import { api } from '../../shared/api/client.js';
import type { Destination } from './review-diff.js';
import { ReviewExtensions } from './review-extensions.js';

/** Lists the editions of country data that a review relied on, once each. A stale value is included only if it still set a level. */
export function CitedEditions({ reviewId }: { readonly reviewId: string }) {
  const { t } = useTranslation('world');
  const wording = useFigureWording();
  const { data } = api.useQuery('get', '/api/risk-reviews/{reviewId}', { params: { path: { reviewId } } });
  const destination: Destination | undefined = data?.destination;
  const values = (destination?.dimensions ?? []).flatMap(({ indicators }) => indicators);
  const editions = new Map(
    values.filter(({ fresh, level }) => fresh || Boolean(level)).map((one) => [[one.publisher, one.edition, one.origin].join('\n'), one]),
  );
  if (editions.size === 0) return null;
  return (
    <div>
      <Title order={3} mt="md">
        {t('editions-cited')}
      </Title>
      <List size="sm">
        {[...editions].map(([key, { publisher, edition, licence, origin }]) => (
          <List.Item key={key}>
            {origin === 'invented' ? (
              <strong>{t('origin.invented')}</strong>
            ) : (
              <>
                <span lang="en">
                  <strong>{publisher}</strong>, {wording.edition(edition)}
                </span>
                {` · ${wording.licence(licence)}`}
                {origin !== undefined && ` · ${t(`origin.${origin}`)}`}
              </>
            )}
          </List.Item>
        ))}
      </List>
      <ReviewExtensions destination={data?.destination ?? {}} />
    </div>
  );
}
