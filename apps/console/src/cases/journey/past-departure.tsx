import { Alert, Button, Fieldset, Stack, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { slugOf } from '../../shared/api/problem.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { RefusedFor } from '../../shared/reasons/refused-for.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { whenClocksShow } from '../../shared/ui/local-time.js';
import { DepartureTime } from './departure-time.js';
import type { Journey } from './legs.js';

/** For a journey that has left. It promises nothing: the hour is judged when it is sent. */
export function PastDeparture({ planned: { caseRef, revision }, journey }: { readonly planned: PlannedReturn; readonly journey: Journey }) {
  const { t } = useTranslation('journey');
  // Not filled in from the ticket: that a flight has left does not say that she was on it.
  const [hour, setHour] = useState({ local: '', zone: journey.legs[0]?.departsZone ?? '' });
  const depart = api.useMutation('post', '/api/returns/{caseRef}/departure');
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        depart.mutate({
          params: { path: { caseRef }, header: { 'If-Match': `"${revision}"` } },
          body: { happenedAt: whenClocksShow(hour.local, hour.zone) },
        });
      }}
    >
      <Fieldset legend={t('earlier')}>
        <Stack gap="xs">
          <Text>{t('earlier.means')}</Text>
          <DepartureTime label={t('earlier.when')} required hour={hour} onChange={setHour} />
          {slugOf(depart.error) === 'not-cleared' ? (
            <Alert color="red" role="alert" title={t('earlier.refused')}>
              <RefusedFor error={depart.error} />
              <Text size="sm" mt="xs">
                {t('earlier.outside')}
              </Text>
            </Alert>
          ) : (
            depart.error !== null && <ProblemNotice error={depart.error} isWrite />
          )}
          <Button type="submit" variant="default" w="fit-content" loading={depart.isPending}>
            {t('earlier.record')}
          </Button>
        </Stack>
      </Fieldset>
    </form>
  );
}
