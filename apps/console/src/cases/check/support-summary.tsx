import { List, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { comma } from '../../shared/ui/format.js';
import { QueryErrors } from '../../shared/ui/loading.js';
import { supportStatusOf } from '../case/planned-return.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { useSupportInDoubt } from '../case/unconfirmed-support.js';

/** The required services, grouped by their status, and the partners who confirmed. */
export function SupportSummary({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation(['case-page', 'case', 'terms']);
  const { support } = planned;
  const doubts = useSupportInDoubt(planned);
  if (support === null) return <Text size="sm">{t('case:turn.support-planned')}</Text>;
  const statuses = new Set(support.required.map((code) => supportStatusOf(support, code, doubts)));
  const counts = (code: (typeof support.required)[number]): boolean => supportStatusOf(support, code, doubts) === 'confirmed';
  const partners = new Set(
    doubts.query.data?.confirmedBy?.flatMap(({ partnerName, services }) => (services.some(counts) ? [partnerName] : [])),
  );
  return (
    <>
      {partners.size > 0 && (
        <Text size="sm" fw={600} mb={4}>
          {t('check.partners', { names: [...partners].join(comma()) })}
        </Text>
      )}
      <List size="sm">
        {[...statuses].map((status) => (
          <List.Item key={status}>
            {support.required
              .filter((code) => supportStatusOf(support, code, doubts) === status)
              .map((code) => t(`terms:${code}`))
              .join(comma())}
            : <strong>{t(`case:support.${status}`)}</strong>
          </List.Item>
        ))}
      </List>
      <QueryErrors queries={[doubts.query]} />
    </>
  );
}
