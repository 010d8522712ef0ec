import { Button, Group, NativeSelect, Radio, SimpleGrid, Stack, Text, TextInput } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link, useLocation } from 'wouter';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { useKept } from '../../shared/ui/form-state.js';
import { Page } from '../../shared/ui/page.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { EditionFields, FileSteps } from './file-steps.js';
import { LevelBands } from './level-bands.js';
import { Step } from './step.js';
import { useUploadedTable } from './uploaded-table.js';

type Direction = components['schemas']['NewPublisherDto']['direction'];

const DIMENSIONS = ['D1', 'D2', 'D3', 'D4', 'D5', 'D6', 'D7', 'D8', 'D9', 'D10'] as const;
const DIRECTIONS = ['higher-is-worse', 'higher-is-better'] as const satisfies readonly Direction[];
const EMPTY = {
  ...{ publisher: '', title: '', licence: '', address: '', dimension: '', direction: '' },
  ...{ min: '', max: '', moderate: '', high: '', extreme: '', staleAfterMonths: '24' },
};
const COLUMNS = { cols: { base: 1, sm: 2 }, style: { alignItems: 'start' } };
const NUMBER = { type: 'number', step: 'any' };

/** An analyst describes a publisher's file and its scale. Nothing counts until a second analyst confirms the proposal. */
export function Screen() {
  const { t } = useTranslation(['publishers', 'terms']);
  const [, go] = useLocation();
  const [typed, keep, forget] = useKept('new publisher', EMPTY);
  const propose = api.useMutation('post', '/api/publishers');
  const file = useUploadedTable(undefined, propose.isPending || propose.isSuccess);
  const direction = DIRECTIONS.find((one) => one === typed.direction);
  const thresholds = {
    moderate: Number(typed.moderate),
    high: Number(typed.high),
    extreme: typed.extreme === '' ? null : Number(typed.extreme),
  };
  const discard = (): void => {
    file.forget();
    forget();
  };
  const send = async (): Promise<void> => {
    const edition = file.body();
    if (edition === undefined || direction === undefined) return;
    const { publisher, title, licence, address, dimension } = typed;
    const scale = { min: Number(typed.min), max: Number(typed.max) };
    const settings = { dimension, direction, scale, thresholds, staleAfterMonths: Number(typed.staleAfterMonths) };
    const { publisherId } = await propose.mutateAsync({ body: { ...edition, publisher, title, licence, address, ...settings } });
    discard();
    go(`/publishers/${publisherId}`);
  };
  const field = (name: keyof typeof EMPTY, within = '') => ({
    value: typed[name],
    required: name !== 'extreme',
    error: fieldError(propose.error, `#/${within}${name}`),
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => keep({ ...typed, [name]: currentTarget.value }),
  });
  return (
    <Page title={t('add')}>
      <Text maw={720}>{t('add.explained')}</Text>
      <form
        aria-label={t('add')}
        onSubmit={(event) => {
          event.preventDefault();
          send().catch(() => undefined); // shown below
        }}
      >
        <Stack>
          <FileSteps file={file} />
          {file.table?.layout.valueColumn !== undefined && (
            <>
              <Step number={4} title={t('source')} hint={t('source.hint')}>
                <SimpleGrid {...COLUMNS}>
                  <TextInput {...field('publisher')} label={t('publisher')} minLength={2} maxLength={200} />
                  <TextInput {...field('title')} label={t('title')} minLength={2} maxLength={200} />
                  <TextInput {...field('licence')} label={t('licence')} minLength={2} maxLength={200} />
                  <TextInput {...field('address')} label={t('address')} minLength={3} maxLength={300} />
                  <EditionFields file={file} />
                </SimpleGrid>
              </Step>
              <Step number={5} title={t('levels')} hint={t('levels.hint')}>
                <SimpleGrid {...COLUMNS}>
                  <NativeSelect
                    {...field('dimension')}
                    label={t('dimension')}
                    data={['', ...DIMENSIONS.map((value) => ({ value, label: t(`terms:${value}`) }))]}
                  />
                  <TextInput {...field('staleAfterMonths')} label={t('stale')} type="number" min={1} max={120} />
                  <TextInput {...field('min', 'scale/')} {...NUMBER} label={t('scale.min')} />
                  <TextInput {...field('max', 'scale/')} {...NUMBER} label={t('scale.max')} />
                </SimpleGrid>
                <Radio.Group
                  label={t('direction')}
                  required
                  value={typed.direction}
                  onChange={(value) => keep({ ...typed, direction: value })}
                >
                  <Group mt="xs">
                    {DIRECTIONS.map((value) => (
                      <Radio key={value} value={value} required label={t(`direction.${value}`)} />
                    ))}
                  </Group>
                </Radio.Group>
                {direction !== undefined && (
                  <SimpleGrid cols={{ base: 1, sm: 3 }} style={COLUMNS.style}>
                    {(['moderate', 'high', 'extreme'] as const).map((level) => (
                      <TextInput
                        key={level}
                        {...field(level, 'thresholds/')}
                        {...NUMBER}
                        label={t(`threshold.${direction}`, { level: t(`terms:level.${level}`) })}
                      />
                    ))}
                  </SimpleGrid>
                )}
                {direction !== undefined && typed.moderate !== '' && typed.high !== '' && (
                  <LevelBands direction={direction} thresholds={thresholds} />
                )}
              </Step>
              {propose.error !== null && <ProblemNotice error={propose.error} isWrite />}
              <Group>
                <Button type="submit" loading={propose.isPending}>
                  {t('propose')}
                </Button>
                <Button component={Link} href="/publishers" variant="default" onClick={discard}>
                  {t('cancel')}
                </Button>
              </Group>
            </>
          )}
        </Stack>
      </form>
    </Page>
  );
}
