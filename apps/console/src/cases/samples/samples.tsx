import { Stack, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { TitledSection } from '../../shared/ui/titled-section.js';
import { ReportPage } from '../dashboard/report-page.js';
import { Calls } from './calls.js';
import { MonthCard } from './month.js';
import { WarningSigns } from './warning-signs.js';

const firstDayOfNextMonth = (now: Date): string => new Date(Date.UTC(now.getUTCFullYear(), now.getUTCMonth() + 1)).toISOString();

/** The monitor's document checks: random samples, signs of box-ticking, and outstanding requests. */
export function Screen() {
  const { t } = useTranslation('samples');
  const format = useFormat();
  const [firstSampleOn] = useState(() => firstDayOfNextMonth(new Date()));
  const months = api.useQuery('get', '/api/document-samples');
  return (
    <ReportPage>
      <Calls title={t('calls')} />
      <TitledSection id="months" title={t('months')}>
        <Text mb="xs">{t('months.explained')}</Text>
        <Loaded query={months}>
          {({ items }) =>
            items.length === 0 ? (
              <Text c="dimmed">{t('months.none', { day: format.dayInWords(firstSampleOn) })}</Text>
            ) : (
              <Stack component="ul" gap="xs" p={0} m={0} style={{ listStyle: 'none' }}>
                {items.map((month) => (
                  <MonthCard key={month.month} month={month} />
                ))}
              </Stack>
            )
          }
        </Loaded>
      </TitledSection>
      <WarningSigns />
    </ReportPage>
  );
}
