import { Anchor, Button, Group, NativeSelect, Paper, Stack, Text, TextInput } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import { keepPreviousData } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api } from '../../../shared/api/client.js';
import type { components } from '../../../shared/api/schema.js';
import { useMe } from '../../../shared/app/person.js';
import { Loaded } from '../../../shared/ui/loading.js';
import { SideNote } from '../../../shared/ui/notes.js';
import { Page } from '../../../shared/ui/page.js';
import { useRules } from '../../../shared/rules/rules.js';
import { TitledSection } from '../../../shared/ui/titled-section.js';
import { useTitles } from '../../../shared/ui/titles.js';
import { Adoption } from './adoption.js';

type Line = components['schemas']['RuleListView']['items'][number];

const SEARCH_DEBOUNCE_MS = 300;
const EFFECTS = ['absolute-bar', 'blocks', 'senior-review', 'advisory'] as const;
/** The chapters in reading order. Risk factors have no chapter and come last. */
const CHAPTERS = ['P1', 'P2', 'P3', 'P4', 'P5', 'P6', 'P7', 'L', 'RF'] as const;
type Chapter = (typeof CHAPTERS)[number];

function Rule({ rule }: { readonly rule: Line }) {
  const { t } = useTranslation(['world', 'terms']);
  const titleOf = useTitles();
  const { wordingOf, factorOf } = useRules();
  const { code, title, question, effect, weight, state } = rule;
  return (
    <Paper withBorder p="sm" component="li">
      <Anchor component={Link} href={`/rulebook/${code}`} fw={600}>
        {titleOf(code, factorOf(code, title))}
      </Anchor>
      <SideNote>
        {code}
        {effect !== undefined && ` · ${t(`terms:effect.${effect}`)}`}
        {weight !== undefined && ` · ${t(`weight.${weight}`)}`}
        {state !== undefined && ` · ${t('of-state', { state })}`}
      </SideNote>
      {question !== undefined && <Text size="sm">{wordingOf(code, 'question', question)}</Text>}
    </Paper>
  );
}

function Chapters({ rules }: { readonly rules: readonly Line[] }) {
  const { t } = useTranslation('world');
  const chapterOf = ({ group }: Line): Chapter => CHAPTERS.find((chapter) => chapter === group) ?? 'RF';
  const filled = CHAPTERS.map((chapter) => ({ chapter, of: rules.filter((rule) => chapterOf(rule) === chapter) }));
  return filled
    .filter(({ of }) => of.length > 0)
    .map(({ chapter, of }) => (
      <TitledSection key={chapter} id={`chapter-${chapter}`} title={t(`chapter.${chapter}`)}>
        <Stack component="ul" gap="xs" p={0} m={0} style={{ listStyle: 'none' }}>
          {of.map((rule) => (
            <Rule key={rule.code} rule={rule} />
          ))}
        </Stack>
      </TitledSection>
    ));
}

/** Lists and searches the rules by which every return is reviewed. */
export function Screen() {
  const { t } = useTranslation(['world', 'terms']);
  const { may } = useMe();
  const [input, setInput] = useState('');
  const [effect, setEffect] = useState<(typeof EFFECTS)[number] | ''>('');
  const [search] = useDebouncedValue(input.trim(), SEARCH_DEBOUNCE_MS);
  const query = { ...(search === '' ? {} : { search }), ...(effect === '' ? {} : { effect }) };
  const rules = api.useQuery('get', '/api/rulebook/rules', { params: { query } }, { placeholderData: keepPreviousData });
  return (
    <Page
      title={t('menu.rulebook')}
      actions={
        may('risk-review.what-if') && (
          <Button component={Link} href="/rulebook/try" variant="default">
            {t('try')}
          </Button>
        )
      }
    >
      <Text>{t('rulebook.explained')}</Text>
      {may('rulebook.read-adoption') && <Adoption />}
      <Group align="flex-end">
        <TextInput label={t('find.rule')} maxLength={200} value={input} onChange={({ currentTarget }) => setInput(currentTarget.value)} />
        <NativeSelect
          label={t('effect')}
          value={effect}
          onChange={({ currentTarget }) => setEffect(currentTarget.value as typeof effect)}
          data={[{ value: '', label: t('all') }, ...EFFECTS.map((value) => ({ value, label: t(`terms:effect.${value}`) }))]}
        />
      </Group>
      <Loaded query={rules}>
        {({ items }) => (items.length === 0 ? <Text c="dimmed">{t('none')}</Text> : <Chapters rules={items} />)}
      </Loaded>
    </Page>
  );
}
