import { Button, Checkbox, Group, SimpleGrid, Stack, Text, TextInput } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { navigate, useLocationProperty } from 'wouter/use-browser-location';
import { api } from '../../shared/api/client.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { useReasons } from '../../shared/reasons/reasons.js';
import { useFormat } from '../../shared/ui/format.js';
import { useKept } from '../../shared/ui/form-state.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { SuspensionWarning } from '../case/suspension-warning.js';
import { DatesWarning, isWholeDay } from './dates-warning.js';
import { useFirstDay, useTravel } from './travel.js';

interface Props {
  readonly planned: PlannedReturn;
  readonly onSaved?: (() => void) | undefined;
}

/** A new travel plan would also answer these, which new dates do not. */
const NEED_ANOTHER_PLAN = ['stop-at-risk', 'another-partner'];

/** The authority's own travel plan (EV-22), if nothing but the dates would outdate it. */
function useMovablePlan({ caseRef, evidence }: PlannedReturn) {
  const { data } = api.useQuery('get', '/api/returns/{caseRef}/departure', { params: { path: { caseRef } } });
  const plans = evidence.filter(({ kind, counts }) => kind === 'EV-22' && counts);
  const isOwn = plans.every(({ outcome, issuerRole }) => outcome === 'favourable' && ['officer', 'senior-officer'].includes(issuerRole));
  return isOwn && data?.obstacles.every(({ code }) => !NEED_ANOTHER_PLAN.includes(code)) === true ? plans.at(-1) : undefined;
}

const movedWith = (earliest: string, recorded: NonNullable<PlannedReturn['travelWindow']>): string =>
  new Date(Date.parse(earliest) + Date.parse(recorded.latest) - Date.parse(recorded.earliest)).toISOString().slice(0, 10);

/** Documents that cover the recorded dates, but not the typed ones. */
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
  const [typed, keep, forget] = useKept<{ earliest: string; latest?: string; keepsPlan: boolean }>(`dates ${caseRef}`, {
    earliest: recorded.earliest,
    keepsPlan: true,
  });
  const { earliest, keepsPlan } = typed;
  // Until it is typed itself, the last date moves with the first.
  const follows = travelWindow !== null && isWholeDay(earliest);
  const latest = typed.latest ?? (follows ? movedWith(earliest, recorded) : recorded.latest);
  const firstDay = useFirstDay(planned, useTravel(caseRef).data, { isDecidedAgain: true });
  const plan = useMovablePlan(planned);
  const outgrown = earliest < recorded.earliest || latest > recorded.latest ? plan : undefined;
  const revise = api.useMutation('patch', '/api/returns/{caseRef}');
  const [today] = useState(() => new Date().toISOString().slice(0, 10));
  const end = (): void => {
    forget();
    close();
  };
  const save = (): void => {
    const evidence = (outgrown !== undefined && keepsPlan ? [outgrown] : []).map(({ kind, basis, issuerRole, persons }) => ({
      ...{
        kind,
        outcome: 'favourable' as const,
        basis: basis as 'issued',
        issuerRole: issuerRole as 'officer',
        validFrom: today,
      },
      ...(persons !== null && { persons }),
    }));
    const body = { travelWindow: { earliest, latest }, ...(evidence.length > 0 && { evidence }) };
    revise.mutateAsync({ params: { path: { caseRef }, header: { 'If-Match': `"${revision}"` } }, body }).then(
      () => {
        end();
        onSaved?.();
      },
      () => undefined, // shown in the summary
    );
  };
  const field = (name: 'earliest' | 'latest') => ({
    type: 'date',
    required: true,
    max: '9999-12-31',
    label: t(`officer:register.${name}`),
    error: fieldError(revise.error, `#/travelWindow/${name}`),
    onChange: ({ currentTarget }: { readonly currentTarget: HTMLInputElement }) => keep({ ...typed, [name]: currentTarget.value }),
  });
  return (
    <CheckedForm aria-label={t('go.dates')} error={revise.error} onSubmit={save}>
      <Stack gap="xs" maw={640}>
        <SimpleGrid cols={{ base: 1, xs: 2 }}>
          <TextInput {...field('earliest')} value={earliest} autoFocus />
          <div data-problem={isWholeDay(latest) && latest < today ? t('dates.past') : undefined}>
            <TextInput {...field('latest')} value={latest} min={earliest} />
          </div>
        </SimpleGrid>
        <DatesWarning earliest={earliest} latest={latest} firstDay={firstDay} />
        <Expiring planned={planned} latest={latest} />
        {outgrown !== undefined && (
          <Checkbox
            label={t('dates.plan')}
            checked={keepsPlan}
            onChange={({ currentTarget }) => keep({ ...typed, keepsPlan: currentTarget.checked })}
          />
        )}
        <SuspensionWarning planned={planned} />
        <Group>
          <Button type="submit" loading={revise.isPending}>
            {t('dates.save')}
          </Button>
          <Button variant="default" onClick={end}>
            {t('cancel')}
          </Button>
        </Group>
      </Stack>
    </CheckedForm>
  );
}

/** Flags the recorded travel dates if they cannot work, and changes them in a two-field form. The address `#dates` opens it. */
export function TravelDates({ planned, onSaved }: Props) {
  const { t } = useTranslation('journey');
  const { caseRef, travelWindow } = planned;
  const [isOpen, setOpen] = useState(false);
  const isAddressed = useLocationProperty(() => location.hash) === '#dates';
  const close = (): void => {
    setOpen(false);
    if (isAddressed) navigate(location.pathname, { replace: true });
  };
  const firstDay = useFirstDay(planned, useTravel(caseRef).data);
  const isTooEarly = travelWindow !== null && travelWindow.latest < (firstDay ?? '');
  return (
    <Stack gap="xs" id="dates">
      {isOpen || isAddressed ? (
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
