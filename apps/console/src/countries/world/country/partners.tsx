import { List, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../../shared/api/client.js';
import { comma } from '../../../shared/ui/format.js';
import { Loaded } from '../../../shared/ui/loading.js';
import { useRegionName } from '../../../shared/ui/region-names.js';

/** Lists the partners that can receive returns in the country today. */
export function Partners({ code }: { readonly code: string }) {
  const { t } = useTranslation('information');
  const regionName = useRegionName();
  const partners = api.useQuery('get', '/api/partners/serving/{code}', { params: { path: { code } } });
  return (
    <Loaded query={partners}>
      {({ items }) =>
        items.length === 0 ? (
          <Text c="dimmed">{t('partners.none')}</Text>
        ) : (
          <List>
            {items.map(({ name, regions }, index) => (
              <List.Item key={index}>
                <bdi>{name}</bdi> · {regions.length === 0 ? t('whole-country') : regions.map(regionName).join(comma())}
              </List.Item>
            ))}
          </List>
        )
      }
    </Loaded>
  );
}
