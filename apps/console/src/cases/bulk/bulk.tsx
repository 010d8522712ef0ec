import { NativeSelect, Paper, Stack, Text } from '@mantine/core';
import { Fragment, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { JourneyForm } from '../journey/journey-form.js';
import { AssignForm } from './assign-form.js';
import { DepartForm } from './depart-form.js';
import { DocumentForm } from './document-form.js';
import { selectionKey } from './bulk-action.js';
import type { SelectedCase } from './bulk-action.js';
import { ReconfirmForm } from './reconfirm-form.js';

/** Decisions are never made in bulk, because each person needs an individual one. Existing approvals may be reconfirmed in one session. */
const ACTS = ['assign', 'document', 'journey', 'depart', 'reconfirm'] as const;
type Act = (typeof ACTS)[number];

/** Applies one action to several cases. */
export default function Bulk({ cases, onDone }: { readonly cases: readonly SelectedCase[]; readonly onDone: () => void }) {
  const { t } = useTranslation('bulk');
  const [act, setAct] = useState<Act>('assign');
  const destinations = new Set(cases.map(({ destinationCountry }) => destinationCountry));
  const destination = destinations.size === 1 ? [...destinations][0] : undefined;
  const forms = {
    assign: <AssignForm cases={cases} onDone={onDone} />,
    document:
      typeof destination === 'string' ? (
        <DocumentForm cases={cases} destination={destination} onDone={onDone} />
      ) : (
        <Text>{t('one-destination')}</Text>
      ),
    journey: (
      <JourneyForm
        caseRef={cases[0]?.caseRef ?? ''}
        returns={cases.map(({ caseRef }) => caseRef)}
        destination={{ country: destination, region: undefined }}
        onDone={onDone}
      />
    ),
    depart: <DepartForm cases={cases} onDone={onDone} />,
    reconfirm: <ReconfirmForm cases={cases} onDone={onDone} />,
  } as const satisfies Record<Act, React.ReactNode>;
  return (
    <Paper withBorder p="md" component="section" aria-label={t('title')}>
      <Stack>
        <NativeSelect
          label={t('title')}
          value={act}
          data={ACTS.map((value) => ({ value, label: t(`act.${value}`) }))}
          onChange={({ currentTarget }) => setAct(currentTarget.value as Act)}
        />
        {/* Changing the selection resets the form, so that no input or result carries over to other cases. */}
        {cases.length === 0 ? <Text>{t('choose-first')}</Text> : <Fragment key={selectionKey(cases)}>{forms[act]}</Fragment>}
      </Stack>
    </Paper>
  );
}
