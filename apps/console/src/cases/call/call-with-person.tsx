import { Text } from '@mantine/core';
import { isCallPending, MAX_CALL_DAYS_AHEAD, MAX_CALL_TIMES } from '@safeguard/vocabulary/calls';
import { useTranslation } from 'react-i18next';
import { isRefused } from '../../shared/api/drop-refused-data.js';
import { ActionButton } from '../../shared/form/action-button.js';
import { ApiForm } from '../../shared/form/api-form.js';
import { Card } from '../../shared/ui/card.js';
import { useFormat } from '../../shared/ui/format.js';
import { QueryErrors } from '../../shared/ui/loading.js';
import { TextList } from '../../shared/ui/text-list.js';
import { CallReports, NewCallReport } from './call-reports.js';
import { useCall } from './call.js';
import type { Call } from './call.js';

interface Props {
  readonly caseRef: string;
  readonly call: Call;
}

function Proposal({ caseRef, call: { state, contact } }: Props) {
  const { t } = useTranslation('call');
  const times = Array.from({ length: MAX_CALL_TIMES }, (_, index) => ({
    name: `proposedTimes.${String(index)}`,
    kind: 'instant' as const,
    label: t('time', { number: index + 1 }),
    isOptional: index > 0,
  }));
  const form = {
    path: '/api/returns/{caseRef}/call/times' as const,
    params: { caseRef },
    hint: t('within', { days: MAX_CALL_DAYS_AHEAD }),
    fields: [...times, { name: 'contact', kind: 'line' as const, label: t('contact'), initial: contact ?? '' }],
    // A time that was left empty leaves a gap in the list.
    toBody: (entered: Record<string, unknown>) => ({ ...entered, proposedTimes: (entered['proposedTimes'] as string[]).filter(Boolean) }),
    submit: t('propose'),
  };
  return state === 'requested' ? <ApiForm {...form} /> : <ActionButton {...form} label={t('proposeAgain')} isCancellable />;
}

function CallStatus({ call: { state, proposedTimes, callAt, isDisputed } }: Pick<Props, 'call'>) {
  const { t } = useTranslation('call');
  const format = useFormat();
  if (state === 'requested') return <Text>{t('asked')}</Text>;
  if (state === 'proposed')
    return (
      <>
        <Text>{t('waiting')}</Text>
        <TextList items={proposedTimes.map((at) => format.zoned(at))} />
      </>
    );
  if (callAt !== null) return <Text fw={600}>{t('arranged', { when: format.zoned(callAt) })}</Text>;
  if (state !== 'held' && state !== 'missed') return <Text>{t('cancelled')}</Text>;
  return <Text>{t(isDisputed ? 'disputed' : state)}</Text>;
}

/** Lets the lead partner propose times for a call that the person wants, and report on it. */
export default function CallWithPerson({ caseRef }: Pick<Props, 'caseRef'>) {
  const { t } = useTranslation('call');
  const found = useCall(caseRef);
  const call = found.data;
  // Intake learns of a confirmation a moment after the partner has given it, and until then does not know the partner.
  if (call?.wasRequested !== true) return isRefused(found.error) ? null : <QueryErrors queries={[found]} />;
  return (
    <Card id="call" title={t('title')}>
      <div role="status">
        <CallStatus call={call} />
      </div>
      {isCallPending(call.state) && <Proposal caseRef={caseRef} call={call} />}
      <CallReports reports={call.reports} />
      {call.state !== 'requested' && <NewCallReport caseRef={caseRef} isDue={call.state === 'arranged'} />}
    </Card>
  );
}
