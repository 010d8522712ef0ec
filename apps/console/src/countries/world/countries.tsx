import { Anchor, Box, Button, Group, NativeSelect, Table, Text, TextInput } from '@mantine/core';
import { lazy, Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded, Loading } from '../../shared/ui/loading.js';
import { SideNote } from '../../shared/ui/notes.js';
import { Page } from '../../shared/ui/page.js';
import { WideTable } from '../../shared/ui/wide-table.js';
import { FlagLabels } from './flags.js';
import { LEVEL_COLOURS, LevelBadge, LEVELS } from './level.js';
import type { Level } from './level.js';

type Country = components['schemas']['CountryListItem'];

/** The map loads after the table, because its outlines are most of this screen's size. */
const WorldMap = lazy(() => import('./world-map.js'));

function Legend({ countries }: { readonly countries: readonly Country[] }) {
  const { t } = useTranslation('terms');
  return (
    <Group gap="md" component="ul" p={0} m={0} style={{ listStyle: 'none' }}>
      {LEVELS.map((level) => (
        <Group key={level} component="li" gap={6}>
          <Box w={14} h={14} bg={LEVEL_COLOURS[level]} bd="1px solid var(--mantine-color-text)" aria-hidden />
          <Text size="sm">
            {t(`level.${level}`)}: {countries.filter((country) => country.level === level).length}
          </Text>
        </Group>
      ))}
    </Group>
  );
}

function Row({ country: { country, level, unknown, flags } }: { readonly country: Country }) {
  const format = useFormat();
  return (
    <Table.Tr>
      <Table.Th scope="row">
        <Anchor component={Link} href={`/countries/${country}`} inherit>
          {format.country(country)}
        </Anchor>
      </Table.Th>
      <Table.Td>
        <LevelBadge level={level} />
      </Table.Td>
      <Table.Td>{unknown.length === 0 ? '–' : unknown.length}</Table.Td>
      <Table.Td>
        <FlagLabels flags={flags} />
      </Table.Td>
    </Table.Tr>
  );
}

/** The number of rows shown at first. The other countries are found by searching. */
const INITIAL_ROWS = 40;

/** Shows each destination's current risk level, as a map and a table. */
export function Screen() {
  const { t, i18n } = useTranslation(['world', 'terms']);
  const format = useFormat();
  const [wanted, setWanted] = useState('');
  const [level, setLevel] = useState<Level | ''>('');
  const found = api.useQuery('get', '/api/countries');
  const [shown, setShown] = useState(INITIAL_ROWS);
  /** Sorts the most dangerous first, so that they are visible without a search. */
  const inOrder = (countries: readonly Country[]): Country[] => {
    const { compare } = new Intl.Collator(i18n.language);
    const named = countries.map((country) => ({ country, name: format.country(country.country) }));
    const words = wanted.trim().toLocaleLowerCase(i18n.language);
    return named
      .filter(({ country, name }) => (level === '' || country.level === level) && name.toLocaleLowerCase(i18n.language).includes(words))
      .sort((a, b) => LEVELS.indexOf(a.country.level) - LEVELS.indexOf(b.country.level) || compare(a.name, b.name))
      .map(({ country }) => country);
  };
  return (
    <Page title={t('menu.countries')}>
      <Loaded query={found}>
        {({ items }) => (
          <>
            <Suspense fallback={<Loading />}>
              <WorldMap countries={items} />
            </Suspense>
            <Legend countries={items} />
            <SideNote>{t('map.explained')}</SideNote>
            <Group align="flex-end">
              <TextInput label={t('find.country')} value={wanted} onChange={({ currentTarget }) => setWanted(currentTarget.value)} />
              <NativeSelect
                label={t('level')}
                value={level}
                onChange={({ currentTarget }) => setLevel(currentTarget.value as Level | '')}
                data={[{ value: '', label: t('all') }, ...LEVELS.map((value) => ({ value, label: t(`terms:level.${value}`) }))]}
              />
            </Group>
            <WideTable label={t('menu.countries')} head={[t('country'), t('level'), t('unknown-dimensions'), t('flags')]}>
              {inOrder(items)
                .slice(0, shown)
                .map((country) => (
                  <Row key={country.country} country={country} />
                ))}
            </WideTable>
            {inOrder(items).length > shown && (
              <Button w="fit-content" variant="default" onClick={() => setShown(items.length)}>
                {t('more')}
              </Button>
            )}
            {inOrder(items).length === 0 && <Text c="dimmed">{t('none')}</Text>}
          </>
        )}
      </Loaded>
    </Page>
  );
}
