import { Alert, Button, Fieldset, Stack, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { slugOf } from '../../shared/api/problem.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { RefusalReasons } from '../../shared/reasons/refused-for.js';
import { localTimeToInstant } from '../../shared/ui/local-time.js';
import { DepartureTime } from './departure-time.js';
import type { Journey } from './legs.js';

/** Records the departure of a journey that has already left. The server checks clearance for the entered time on submission. */
export function PastDeparture({ planned: { caseRef, revision }, journey }: { readonly planned: PlannedReturn; readonly journey: Journey }) {
  const { t } = useTranslation('journey');
  // The time is not prefilled from the ticket, because a departed flight does not prove that the person was on board.
  const [hour, setHour] = useState({ local: '', zone: journey.legs[0]?.departsZone ?? '' });
  const depart = api.useMutation('post', '/api/returns/{caseRef}/departure');
  const isRefused = slugOf(depart.error) === 'not-cleared';
  return (
    <CheckedForm
      error={isRefused ? null : depart.error}
      onSubmit={() =>
        depart.mutate({
          params: { path: { caseRef }, version: revision },
          body: { happenedAt: localTimeToInstant(hour.local, hour.zone) },
        })
      }
    >
      <Fieldset legend={t('earlier')}>
        <Stack gap="xs">
          <Text>{t('earlier.means')}</Text>
          <DepartureTime label={t('earlier.when')} required hour={hour} onChange={setHour} />
          {isRefused && (
            <Alert color="red" role="alert" title={t('earlier.refused')}>
              <RefusalReasons error={depart.error} />
              <Text size="sm" mt="xs">
                {t('earlier.outside')}
              </Text>
            </Alert>
          )}
          <Button type="submit" variant="default" w="fit-content" loading={depart.isPending}>
            {t('earlier.record')}
          </Button>
        </Stack>
      </Fieldset>
    </CheckedForm>
  );
}
