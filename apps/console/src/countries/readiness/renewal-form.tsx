import { Anchor, Button, Checkbox, Group, List, Stack, Text, TextInput } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api } from '../../shared/api/client.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { useFormat } from '../../shared/ui/format.js';
import { SideNote } from '../../shared/ui/notes.js';
import { Card, CardList } from '../information/card-list.js';
import { formFor } from './destination.js';
import { renewalsOf } from './due-checks.js';
import type { DueChecks } from './due-checks.js';
import { useExpiry } from './status.js';

interface CardProps extends DueChecks {
  readonly isSelected: boolean;
  readonly onSelect: (isSelected: boolean) => void;
}

function DueCard({ destination: { country, events }, checks, isSelected, onSelect }: CardProps) {
  const { t } = useTranslation('readiness');
  const format = useFormat();
  const expiryOf = useExpiry();
  const name = format.country(country);
  return (
    <Card>
      <Checkbox label={name} fw={600} checked={isSelected} onChange={({ currentTarget }) => onSelect(currentTarget.checked)} />
      <List size="sm" spacing={4}>
        {checks.map((due) => (
          <List.Item key={due.check}>
            {t(`question.${due.check}`)}
            <SideNote size="xs">
              {expiryOf(due)} · {t('renew.last-source')}: <bdi>{due.source}</bdi>
            </SideNote>
          </List.Item>
        ))}
      </List>
      {[...new Set(events.map(({ source }) => source))].map((source) => (
        <Text key={source} size="sm" fw={600}>
          {t('on-record')}: <bdi>{source}</bdi>
        </Text>
      ))}
      <Anchor component={Link} href={formFor([country])} size="sm" w="fit-content" aria-label={`${t('renew.finding')}: ${name}`}>
        {t('renew.finding')}
      </Anchor>
    </Card>
  );
}

interface Props {
  readonly due: readonly DueChecks[];
  readonly onCancel: () => void;
  readonly onDone: (countries: readonly string[]) => void;
}

/** Renews the due checks of all listed countries with one statement. It records "nothing new", which ends no event and lowers no level. */
export function RenewalForm({ due, onCancel, onDone }: Props) {
  const { t } = useTranslation(['readiness', 'analyst']);
  const [leftOut, setLeftOut] = useState<readonly string[]>([]);
  const [source, setSource] = useState('');
  const record = api.useMutation('post', '/api/readiness/checks');
  const selected = due.filter(({ destination }) => !leftOut.includes(destination.country));
  const send = async (): Promise<void> => {
    for (const body of renewalsOf(selected, source.trim())) await record.mutateAsync({ body });
    onDone(selected.map(({ destination }) => destination.country));
  };
  return (
    <CheckedForm error={record.error} aria-label={t('renew')} onSubmit={() => void send().catch(() => undefined)}>
      <Stack maw={760}>
        <Text>{t('renew.explained')}</Text>
        <CardList label={t('need.checks')}>
          {due.map(({ destination, checks }) => (
            <DueCard
              key={destination.country}
              destination={destination}
              checks={checks}
              isSelected={!leftOut.includes(destination.country)}
              onSelect={(isSelected) =>
                setLeftOut(isSelected ? leftOut.filter((code) => code !== destination.country) : [...leftOut, destination.country])
              }
            />
          ))}
        </CardList>
        <TextInput
          label={t('source.common')}
          description={t('source.explained')}
          required
          minLength={3}
          maxLength={300}
          dir="auto"
          value={source}
          onChange={({ currentTarget }) => setSource(currentTarget.value)}
        />
        <Checkbox required label={t('renew.statement')} />
        <Group>
          <Button type="submit" loading={record.isPending} disabled={selected.length === 0}>
            {t('renew')}
          </Button>
          <Button variant="default" onClick={onCancel}>
            {t('analyst:cancel')}
          </Button>
        </Group>
      </Stack>
    </CheckedForm>
  );
}
