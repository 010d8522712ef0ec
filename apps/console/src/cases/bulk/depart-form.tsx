import { Checkbox, Stack, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { client } from '../../shared/api/client.js';
import { slugOf } from '../../shared/api/problem.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { FormButtons } from '../../shared/form/form-buttons.js';
import { DepartureTime } from '../journey/departure-time.js';
import { localTimeToInstant } from '../../shared/ui/local-time.js';
import { OutcomeList, orThrow, useBulkAction } from './bulk-action.js';
import type { SelectedCase } from './bulk-action.js';

/**
 * Records the departure of several people on one journey. Each is checked separately, and a person who is not cleared is not recorded as
 * departed.
 */
export function DepartForm({ cases, onDone }: { readonly cases: readonly SelectedCase[]; readonly onDone: () => void }) {
  const { t } = useTranslation(['bulk', 'journey']);
  const { run, outcomes, unread, isRunning } = useBulkAction(cases);
  // The user must enter the time zone, because the office and the airport may be in different zones and the list has no journey data.
  const [hour, setHour] = useState({ local: '', zone: '' });
  // "Now" must be chosen explicitly. Otherwise pre-departure checks recorded during the flight would clear the departure.
  const [isNow, setNow] = useState(false);
  const [wasDated, setDated] = useState(false);
  const depart = ({ caseRef, revision }: SelectedCase): Promise<unknown> =>
    orThrow(
      client.POST('/api/returns/{caseRef}/departure', {
        params: { path: { caseRef }, version: revision },
        body: isNow ? {} : { happenedAt: localTimeToInstant(hour.local, hour.zone) },
      }),
    );
  return (
    <CheckedForm
      onSubmit={() => {
        setDated(!isNow);
        void run(depart).then((isDone) => (isDone ? onDone() : undefined));
      }}
    >
      <Stack>
        <Text>{t('depart-explained')}</Text>
        {!isNow && <DepartureTime label={t('depart-when')} required hour={hour} onChange={setHour} />}
        <Checkbox label={t('depart-now')} checked={isNow} onChange={({ currentTarget }) => setNow(currentTarget.checked)} />
        <OutcomeList outcomes={outcomes} unread={unread} />
        {wasDated && [...outcomes.values()].some((outcome) => slugOf(outcome) === 'not-cleared') && (
          <Text role="alert">{t('journey:earlier.outside')}</Text>
        )}
        <FormButtons submit={t('depart')} cancel={t('close')} isPending={isRunning} onCancel={onDone} />
      </Stack>
    </CheckedForm>
  );
}
