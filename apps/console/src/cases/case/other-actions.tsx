import { Alert, Button, Checkbox, Group, NativeSelect, Stack, Text, TextInput, Title } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { useMe } from '../../shared/app/person.js';
import { useFacts } from '../../shared/facts/facts.js';
import { EntryDetail, kindOf } from '../history/entry.js';
import type { Entry } from '../history/entry.js';
import { useKinds } from '../history/kinds.js';
import { useReasons } from '../../shared/reasons/reasons.js';
import { Family, useFamilyAdults } from '../travellers/family.js';
import { useFormat } from '../../shared/ui/format.js';
import { useKept } from '../../shared/ui/form-state.js';
import { daysSince } from '../../shared/ui/long-ago.js';
import { TextForm } from '../../shared/ui/text-form.js';
import { zoneOf, zonesWith } from '../../shared/ui/time-zones.js';
import { ActionMenu } from './action-menu.js';
import { Attempts } from './attempts.js';
import { WordsLost } from './hold.js';
import type { PlannedReturn } from './planned-return.js';
import { possibleActions } from './possible-actions.js';
import type { Act } from './possible-actions.js';
import { NO_DETAILS, useRareActions } from './rare-actions.js';
import type { Details } from './rare-actions.js';
import { Unread, useReadMarks } from './read-marks.js';
import { SuspensionWarning } from './suspension-warning.js';

const LEFT_BY = ['unknown', 'person', 'authority', 'police', 'other-authority'] as const;
const KNOWN_THROUGH = ['other', 'own-record', 'carrier', 'border', 'representative', 'partner', 'person', 'press'] as const;

const WRONG = ['wrong-details', 'wrong-case', 'recorded-twice', 'wrong-file', 'did-not-happen'] as const;
const LATEST = 50;
const LONG_AGO_DAYS = 7;
/** Where a refusal says that the words are not right. */
const POINTERS: Partial<Record<Act, string>> = { outside: '#/account', mistake: '#/explanation', untraceable: '#/explanation' };

const SUSPENDS: Partial<Record<Act, 'will' | 'may'>> = { missing: 'will', untie: 'will', family: 'may', mistake: 'may' };

interface MoreProps {
  readonly act: Act;
  readonly planned: PlannedReturn;
  readonly details: Details;
  readonly tell: (details: Details) => void;
}

/** A look that failed, or the word that somebody had not understood. */
const isNo = (entry: Entry): boolean => kindOf(entry) === 'not-understood' || entry.changed['outcome'] === 'fails';

/** Nothing on record is changed: a later entry takes an earlier one back. */
function Mistake({ planned: { caseRef, authority }, details, tell }: Omit<MoreProps, 'act'>) {
  const { t } = useTranslation('case');
  const format = useFormat();
  const wordsOf = useKinds();
  const reasonOf = useReasons();
  const { data } = api.useQuery('get', '/api/returns/{caseRef}/timeline', {
    params: { path: { caseRef }, query: { limit: LATEST, newestFirst: true } },
  });
  const acts = (data?.entries ?? []).filter(({ id }) => data?.retractable.includes(id));
  const chosen = acts.find(({ id }) => id === details.actId);
  // The last looks are made in one minute, and differ by their question alone.
  const nameOf = (entry: Entry): string => (entry.kind === 'recheck' ? reasonOf(String(entry.changed['kind'])) : wordsOf(kindOf(entry)));
  return (
    <>
      <Group align="flex-end">
        <NativeSelect
          label={t('other.entry')}
          required
          value={details.actId}
          data={[
            { value: '', label: '' },
            ...acts.map((entry) => ({ value: entry.id, label: `${nameOf(entry)} · ${format.time(entry.happenedAt)}` })),
          ]}
          onChange={({ currentTarget }) => tell({ ...details, actId: currentTarget.value })}
        />
        <NativeSelect
          label={t('other.wrong')}
          value={details.wrong}
          data={WRONG.map((value) => ({ value, label: t(`other.${value}`) }))}
          onChange={({ currentTarget }) => tell({ ...details, wrong: currentTarget.value })}
        />
      </Group>
      <Text size="sm">{t('other.yours-only')}</Text>
      {chosen !== undefined && (
        <div>
          <EntryDetail entry={chosen} />
        </div>
      )}
      {chosen?.organisation === authority && isNo(chosen) && <Alert color="yellow">{t('other.no-taken-back')}</Alert>}
    </>
  );
}

/** A removal is never refused for its age, but shelter and the search for her count from it: a wrong year or month would end both at once. */
function LongAgo({ local }: { readonly local: string }) {
  const { t } = useTranslation('case');
  const format = useFormat();
  const days = daysSince(local);
  if (Number.isNaN(days) || days < LONG_AGO_DAYS) return null;
  const label = t('other.long-ago', { day: format.dayInWords(local), days: format.number(days) });
  return <Checkbox key={local} required label={label} />;
}

function More({ act, planned, details, tell }: MoreProps) {
  const { t } = useTranslation(['case', 'journey', 'travellers']);
  const { whoOf } = useFacts();
  const adults = useFamilyAdults(planned);
  const named = (values: readonly string[]) => values.map((value) => ({ value, label: whoOf(value) }));
  const field = (name: Exclude<keyof Details, 'attempts'>) => ({
    value: details[name],
    onChange: ({ currentTarget }: { readonly currentTarget: { readonly value: string } }) =>
      tell({ ...details, [name]: currentTarget.value }),
  });
  switch (act) {
    case 'outside':
      return (
        <Group align="flex-end">
          <NativeSelect {...field('by')} label={t('other.by')} data={named(LEFT_BY)} />
          <NativeSelect {...field('knownThrough')} label={t('other.through')} data={named(KNOWN_THROUGH)} />
          <TextInput {...field('leftLocal')} type="datetime-local" label={t('other.left')} />
          <NativeSelect {...field('leftZone')} label={t('journey:departsZone')} data={zonesWith().filter(Boolean)} />
        </Group>
      );
    case 'diverted':
      return (
        <Group align="flex-end">
          <TextInput {...field('place')} label={t('other.place')} required maxLength={80} />
          <TextInput {...field('arrivesLocal')} type="datetime-local" label={t('other.arrives')} required />
          <NativeSelect {...field('arrivesZone')} label={t('journey:arrivesZone')} required data={[...zonesWith(details.arrivesZone)]} />
        </Group>
      );
    case 'family':
      return <TextInput {...field('relative')} label={t('travellers:family.relative')} required maxLength={120} maw={560} />;
    case 'name-parent':
    case 'separation':
      return (
        <>
          <TextInput {...field('guardianHeard')} label={t('other.guardian')} required={act === 'name-parent'} maxLength={400} maw={560} />
          {planned.facts['childSituation'] === 'with-parent' && (
            <NativeSelect
              {...field('parent')}
              label={t('other.parent')}
              required={act === 'name-parent'}
              maw={560}
              data={[{ value: '', label: '' }, ...adults]}
            />
          )}
          <Text size="sm">{t('other.lawyer-reads')}</Text>
        </>
      );
    case 'untie':
      return (
        <>
          <Alert color="yellow">{t('other.untie-means')}</Alert>
          <NativeSelect
            {...field('remove')}
            label={t('other.untie-whom')}
            required
            maw={560}
            data={[{ value: '', label: '' }, ...adults]}
          />
          <TextInput {...field('guardianHeard')} label={t('other.guardian')} maxLength={400} maw={560} />
          <Text size="sm">{t('other.lawyer-reads')}</Text>
        </>
      );
    case 'untraceable':
      return <Attempts attempts={details.attempts} onChange={(attempts) => tell({ ...details, attempts })} />;
    case 'mistake':
      return <Mistake planned={planned} details={details} tell={tell} />;
    default:
      return null;
  }
}

/** What happens more rarely: the plan ends, somebody is gone, somebody comes back, the case is closed. */
export function OtherActions({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation('case');
  const [chosen, choose] = useState<Act>();
  const fields = `other ${planned.caseRef}`;
  const [details, tell, forget] = useKept(fields, {
    ...NO_DETAILS,
    arrivesZone: zoneOf(planned.facts['destinationCountry']),
  });
  // One text whatever is chosen: none is left behind where nobody sees it.
  const why = `other why ${planned.caseRef}`;
  const [, , forgetWhy] = useKept(why, '');
  const read = useReadMarks(why, planned, fields);
  const [lost, setLost] = useState<string>();
  const send = useRareActions(planned, read.readMarks, setLost);
  const possible = possibleActions(planned, useMe().roles.includes('senior-officer'));
  if (possible.length === 0) return null;
  const end = (): void => {
    forget();
    forgetWhy();
    choose(undefined);
  };
  return (
    <section aria-label={t('other.title')}>
      <Stack>
        <ActionMenu label={t('other.title')} actions={possible.map((value) => ({ value, label: t(`other.${value}`) }))} onChoose={choose} />
        {lost !== undefined && <WordsLost words={lost} />}
        <Family planned={planned} />
        {chosen !== undefined && (
          <>
            <Title order={2}>{t(`other.${chosen}`)}</Title>
            <More act={chosen} planned={planned} details={details} tell={tell} />
            {(chosen === 'separation' || chosen === 'name-parent') && <Unread planned={planned} {...read} />}
            <TextForm
              key={chosen}
              name={why}
              label={t('other.why')}
              action={t('other.do')}
              pointer={POINTERS[chosen] ?? '#/reasons'}
              send={(text) => send(chosen, text, details)}
              onDone={end}
            >
              {chosen === 'outside' && <LongAgo local={details.leftLocal} />}
              {SUSPENDS[chosen] !== undefined && <SuspensionWarning planned={planned} certainty={SUSPENDS[chosen]} />}
            </TextForm>
            <Button variant="subtle" w="fit-content" onClick={end}>
              {t('cancel')}
            </Button>
          </>
        )}
      </Stack>
    </section>
  );
}
