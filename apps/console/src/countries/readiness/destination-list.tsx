import { Button, Group, Paper, Stack, Text, TextInput, Title } from '@mantine/core';
import { useState } from 'react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { useFormat } from '../../shared/ui/format.js';
import { DestinationCard } from './destination-card.js';
import { formFor, hasReturns, isDue } from './destination.js';
import type { Destination } from './destination.js';

/** The number of countries without returns that are shown before a search. */
const INITIAL_ROWS = 5;

interface Props {
  readonly destinations: readonly Destination[];
  /** Shown between the countries with open returns and the others. */
  readonly children: ReactNode;
}

/** Lists the countries with open returns, then all others. Any of them can be selected for a joint checks form. */
export function DestinationList({ destinations, children }: Props) {
  const { t, i18n } = useTranslation(['readiness', 'world']);
  const format = useFormat();
  const [selected, setSelected] = useState<readonly string[]>([]);
  const [wanted, setWanted] = useState('');
  const [showsAll, setShowsAll] = useState(false);
  const inUse = destinations.filter(hasReturns);
  const due = inUse.filter(({ checks }) => checks.some(isDue)).map(({ country }) => country);
  const { compare } = new Intl.Collator(i18n.language);
  const words = wanted.trim().toLocaleLowerCase(i18n.language);
  const others = destinations
    .filter((one) => !hasReturns(one) && format.country(one.country).toLocaleLowerCase(i18n.language).includes(words))
    .sort((a, b) => compare(format.country(a.country), format.country(b.country)));
  const cards = (shown: readonly Destination[]) => (
    <Stack component="ul" gap="xs" p={0} m={0} style={{ listStyle: 'none' }}>
      {shown.map((one) => (
        <DestinationCard
          key={one.country}
          destination={one}
          isSelected={selected.includes(one.country)}
          onSelect={(isSelected) => setSelected(isSelected ? [...selected, one.country] : selected.filter((code) => code !== one.country))}
        />
      ))}
    </Stack>
  );
  return (
    <>
      <Stack component="section" aria-labelledby="in-use" gap="xs">
        <Group justify="space-between">
          <Title order={2} id="in-use">
            {t('in-use')}
          </Title>
          {due.length > 1 && (
            <Button variant="subtle" onClick={() => setSelected([...new Set([...selected, ...due])])}>
              {t('select.due')}
            </Button>
          )}
        </Group>
        {inUse.length === 0 ? <Text c="dimmed">{t('in-use.none')}</Text> : cards(inUse)}
      </Stack>
      {children}
      <Stack component="section" aria-labelledby="others" gap="xs">
        <Title order={2} id="others">
          {t('others')}
        </Title>
        <TextInput
          maw={320}
          label={t('world:find.country')}
          value={wanted}
          onChange={({ currentTarget }) => setWanted(currentTarget.value)}
        />
        {others.length === 0 ? <Text c="dimmed">{t('world:none')}</Text> : cards(showsAll ? others : others.slice(0, INITIAL_ROWS))}
        {!showsAll && others.length > INITIAL_ROWS && (
          <Button w="fit-content" variant="default" onClick={() => setShowsAll(true)}>
            {t('world:more')}
          </Button>
        )}
      </Stack>
      {selected.length > 0 && (
        <Paper bd="2px solid var(--mantine-primary-color-filled)" shadow="md" p="sm" className="selection">
          <Group gap="sm">
            <Text fw={600} role="status" flex="1 0 auto">
              {t('selected', { count: selected.length })}
            </Text>
            <Button component={Link} href={formFor(selected)}>
              {t('record')}
            </Button>
            <Button variant="default" onClick={() => setSelected([])}>
              {t('select.none')}
            </Button>
          </Group>
        </Paper>
      )}
    </>
  );
}
