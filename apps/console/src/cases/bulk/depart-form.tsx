import { Button, Checkbox, Group, Stack, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { client } from '../../shared/api/client.js';
import { slugOf } from '../../shared/api/problem.js';
import { DepartureTime } from '../journey/departure-time.js';
import { whenClocksShow } from '../../shared/ui/local-time.js';
import { EachOutcome, orThrow, useBulkAction } from './bulk-action.js';
import type { Chosen } from './bulk-action.js';

/** Several people who left on one journey. Each departure is judged by itself: whoever is not cleared is not recorded as gone. */
export function DepartForm({ cases, onDone }: { readonly cases: readonly Chosen[]; readonly onDone: () => void }) {
  const { t } = useTranslation(['bulk', 'journey']);
  const { run, outcomes, unread, isRunning } = useBulkAction(cases);
  // The desk may be in another zone than the airport, and the list knows no journey.
  const [hour, setHour] = useState({ local: '', zone: '' });
  // "Now" has to be said: last looks that were ticked during the flight would clear them.
  const [isNow, setNow] = useState(false);
  const [wasDated, setDated] = useState(false);
  const depart = ({ caseRef, revision }: Chosen): Promise<unknown> =>
    orThrow(
      client.POST('/api/returns/{caseRef}/departure', {
        params: { path: { caseRef }, header: { 'If-Match': `"${revision}"` } },
        body: isNow ? {} : { happenedAt: whenClocksShow(hour.local, hour.zone) },
      }),
    );
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        setDated(!isNow);
        void run(depart).then((isDone) => (isDone ? onDone() : undefined));
      }}
    >
      <Stack>
        <Text>{t('depart-explained')}</Text>
        {!isNow && <DepartureTime label={t('depart-when')} required hour={hour} onChange={setHour} />}
        <Checkbox label={t('depart-now')} checked={isNow} onChange={({ currentTarget }) => setNow(currentTarget.checked)} />
        <EachOutcome outcomes={outcomes} unread={unread} />
        {wasDated && [...outcomes.values()].some((outcome) => slugOf(outcome) === 'not-cleared') && (
          <Text role="alert">{t('journey:earlier.outside')}</Text>
        )}
        <Group>
          <Button type="submit" loading={isRunning}>
            {t('depart')}
          </Button>
          <Button variant="default" onClick={onDone}>
            {t('close')}
          </Button>
        </Group>
      </Stack>
    </form>
  );
}
