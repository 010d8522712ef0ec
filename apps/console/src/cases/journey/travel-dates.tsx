import { Button, Checkbox, SimpleGrid, Stack, Text, TextInput } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { navigate, useLocationProperty } from 'wouter/use-browser-location';
import { api } from '../../shared/api/client.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { FormButtons } from '../../shared/form/form-buttons.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { useReasons } from '../../shared/reasons/reasons.js';
import { useFormat } from '../../shared/ui/format.js';
import { useDraft } from '../../shared/ui/form-state.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { SuspensionWarning } from '../case/suspension-warning.js';
import { DatesWarning, isCompleteDate } from './dates-warning.js';
import { useFirstDay, useTravel } from './travel.js';

interface Props {
  readonly planned: PlannedReturn;
  readonly onSaved?: (() => void) | undefined;
}

/** A new travel plan would also clear these blocking conditions, although new dates do not resolve them. */
const NEED_ANOTHER_PLAN = ['stop-at-risk', 'another-partner'];

/** Returns the authority's own travel plan (EV-22), if the change of dates is the only thing that would outdate the plan. */
function useMovablePlan({ caseRef, evidence }: PlannedReturn) {
  const { data } = api.useQuery('get', '/api/returns/{caseRef}/departure', { params: { path: { caseRef } } });
  const plans = evidence.filter(({ kind, counts }) => kind === 'EV-22' && counts);
  const isOwn = plans.every(({ outcome, issuerRole }) => outcome === 'favourable' && ['officer', 'senior-officer'].includes(issuerRole));
  return isOwn && data?.obstacles.every(({ code }) => !NEED_ANOTHER_PLAN.includes(code)) === true ? plans.at(-1) : undefined;
}

const shiftedLatest = (earliest: string, recorded: NonNullable<PlannedReturn['travelWindow']>): string =>
  new Date(Date.parse(earliest) + Date.parse(recorded.latest) - Date.parse(recorded.earliest)).toISOString().slice(0, 10);

/** Lists documents that cover the recorded dates but not the new ones. */
function Expiring({ planned: { evidence, travelWindow }, latest }: Pick<Props, 'planned'> & { readonly latest: string }) {
  const { t } = useTranslation('journey');
  const format = useFormat();
  const reasonOf = useReasons();
  const relied = evidence.filter(({ kind, counts, outcome }) => counts && outcome === 'favourable' && kind !== 'EV-22');
  return [...new Set(relied.map(({ kind }) => kind))].map((kind) => {
    const ends = relied.filter((each) => each.kind === kind).map(({ validUntil }) => validUntil ?? latest);
    const end = ends.sort().at(-1) ?? latest;
    return (
      end < latest &&
      end >= (travelWindow?.latest ?? '') && (
        <Text key={kind} size="sm" fw={600}>
          {t('renew', { day: format.day(end) })} {reasonOf(kind)}
        </Text>
      )
    );
  });
}

function DatesForm({ planned, onSaved, close }: Props & { readonly close: () => void }) {
  const { t } = useTranslation(['journey', 'officer']);
  const { caseRef, revision, travelWindow } = planned;
  const recorded = travelWindow ?? { earliest: '', latest: '' };
  const [draft, saveDraft, clearDraft, sendsDraft] = useDraft<{ earliest: string; latest?: string; keepsPlan: boolean }>(
    `dates ${caseRef}`,
    {
      earliest: recorded.earliest,
      keepsPlan: true,
    },
  );
  const { earliest, keepsPlan } = draft;
  // The last date shifts with the first date until the user edits the last date.
  const follows = travelWindow !== null && isCompleteDate(earliest);
  const latest = draft.latest ?? (follows ? shiftedLatest(earliest, recorded) : recorded.latest);
  const firstDay = useFirstDay(planned, useTravel(caseRef).data, { isDecidedAgain: true });
  const plan = useMovablePlan(planned);
  const outdatedPlan = earliest < recorded.earliest || latest > recorded.latest ? plan : undefined;
  const revise = api.useMutation('patch', '/api/returns/{caseRef}', sendsDraft);
  const [today] = useState(() => new Date().toISOString().slice(0, 10));
  const end = (): void => {
    clearDraft();
    close();
  };
  const save = (): void => {
    const evidence = (outdatedPlan !== undefined && keepsPlan ? [outdatedPlan] : []).map(({ kind, basis, issuerRole, persons }) => ({
      kind,
      outcome: 'favourable' as const,
      basis: basis as 'issued',
      issuerRole: issuerRole as 'officer',
      validFrom: today,
      ...(persons !== null && { persons }),
    }));
    const body = { travelWindow: { earliest, latest }, ...(evidence.length > 0 && { evidence }) };
    revise.mutateAsync({ params: { path: { caseRef }, version: revision }, body }).then(
      () => {
        end();
        onSaved?.();
      },
      () => undefined, // The error summary shows the failure.
    );
  };
  const field = (name: 'earliest' | 'latest') => ({
    type: 'date',
    required: true,
    max: '9999-12-31',
    label: t(`officer:register.${name}`),
    error: fieldError(revise.error, `#/travelWindow/${name}`),
    onChange: ({ currentTarget }: { readonly currentTarget: HTMLInputElement }) => saveDraft({ ...draft, [name]: currentTarget.value }),
  });
  return (
    <CheckedForm aria-label={t('go.dates')} error={revise.error} onSubmit={save}>
      <Stack gap="xs" maw={640}>
        <SimpleGrid cols={{ base: 1, xs: 2 }}>
          <TextInput {...field('earliest')} value={earliest} autoFocus />
          <div data-problem={isCompleteDate(latest) && latest < today ? t('dates.past') : undefined}>
            <TextInput {...field('latest')} value={latest} min={earliest} />
          </div>
        </SimpleGrid>
        <DatesWarning earliest={earliest} latest={latest} firstDay={firstDay} />
        <Expiring planned={planned} latest={latest} />
        {outdatedPlan !== undefined && (
          <Checkbox
            label={t('dates.plan')}
            checked={keepsPlan}
            onChange={({ currentTarget }) => saveDraft({ ...draft, keepsPlan: currentTarget.checked })}
          />
        )}
        <SuspensionWarning planned={planned} />
        <FormButtons submit={t('dates.save')} cancel={t('cancel')} isPending={revise.isPending} onCancel={end} />
      </Stack>
    </CheckedForm>
  );
}

/** Flags the recorded travel dates if they cannot work, and edits them in a two-field form. The URL hash `#dates` opens it. */
export function TravelDates({ planned, onSaved }: Props) {
  const { t } = useTranslation('journey');
  const { caseRef, travelWindow } = planned;
  const [isOpen, setOpen] = useState(false);
  const isOpenedByHash = useLocationProperty(() => location.hash) === '#dates';
  const close = (): void => {
    setOpen(false);
    if (isOpenedByHash) navigate(location.pathname, { replace: true });
  };
  const firstDay = useFirstDay(planned, useTravel(caseRef).data);
  const isTooEarly = travelWindow !== null && travelWindow.latest < (firstDay ?? '');
  return (
    <Stack gap="xs" id="dates">
      {isOpen || isOpenedByHash ? (
        <DatesForm planned={planned} onSaved={onSaved} close={close} />
      ) : (
        <>
          {isTooEarly && <DatesWarning {...travelWindow} firstDay={firstDay} />}
          <Button size="xs" variant={isTooEarly ? 'filled' : 'default'} w="fit-content" onClick={() => setOpen(true)}>
            {t('go.dates')}
          </Button>
        </>
      )}
    </Stack>
  );
}
