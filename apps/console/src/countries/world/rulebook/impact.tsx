import { Button, Group, NativeSelect, Stack, Table, Text, Textarea } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../../shared/api/client.js';
import type { components } from '../../../shared/api/schema.js';
import { fieldError } from '../../../shared/refusals/refusal.js';
import { arrow, useFormat } from '../../../shared/ui/format.js';
import { useDraft } from '../../../shared/ui/form-state.js';
import { ProblemNotice } from '../../../shared/ui/problem-notice.js';
import { TitledSection } from '../../../shared/ui/titled-section.js';
import { useTitles } from '../../../shared/ui/titles.js';
import { WideTable } from '../../../shared/ui/wide-table.js';
import { ChangeImpact } from '../change-impact.js';
import { addImpact, EMPTY_IMPACT } from './impact-sum.js';
import type { ImpactSum } from './impact-sum.js';

type Change = components['schemas']['RuleChangeDto'];
type Part = 'applies' | 'met' | 'condition';

const EFFECTS = ['absolute-bar', 'blocks', 'senior-review', 'advisory'] as const;
const WEIGHTS = ['grave', 'major', 'minor'] as const;

interface Props {
  readonly code: string;
  readonly safeguard: components['schemas']['SafeguardView'] | undefined;
  readonly factor: components['schemas']['FactorView'] | undefined;
}

function ImpactResult({ sum }: { readonly sum: ImpactSum }) {
  const { open, affected, safeguards, levels } = sum;
  const { t } = useTranslation(['world', 'terms']);
  const format = useFormat();
  const titleOf = useTitles();
  return (
    <Stack gap="xs" role="status">
      <Text fw={600}>{t('impact.found', { open: format.atMost(open), affected: format.atMost(affected) })}</Text>
      <ChangeImpact impact={sum} />
      {safeguards.length > 0 && (
        <WideTable label={t('impact')} head={[t('safeguard'), t('impact.gained'), t('impact.lost'), t('impact.changed')]}>
          {safeguards.map(({ code, gained, lost, changed }) => (
            <Table.Tr key={code}>
              <Table.Th scope="row">{titleOf(code)}</Table.Th>
              <Table.Td>{format.atMost(gained)}</Table.Td>
              <Table.Td>{format.atMost(lost)}</Table.Td>
              <Table.Td>{format.atMost(changed)}</Table.Td>
            </Table.Tr>
          ))}
        </WideTable>
      )}
      {Object.entries(levels).map(([transition, count]) => {
        const [before = '', after = ''] = transition.split(' → ').map((level) => t(`terms:level.${level as 'high'}`));
        return (
          <Text key={transition} size="sm">
            {arrow(before, after)}: {format.atMost(count)}
          </Text>
        );
      })}
    </Stack>
  );
}

/** Previews how a change to the rule would affect the open returns. Nothing is saved. */
export function Impact({ code, safeguard, factor }: Props) {
  const { t } = useTranslation(['world', 'terms']);
  const written = { applies: safeguard?.applies, met: safeguard?.met, condition: factor?.condition };
  const [change, saveDraft, clearDraft] = useDraft<Partial<Change>>(`impact ${code}`, NO_CHANGE);
  const [sum, setSum] = useState<ImpactSum>();
  const [isAsking, setAsking] = useState(false);
  const [error, setError] = useState<unknown>();
  const page = api.useMutation('post', '/api/rulebook/impact');
  const ask = async (): Promise<void> => {
    setAsking(true);
    setError(undefined);
    let soFar = EMPTY_IMPACT;
    try {
      do {
        const after = soFar.next === null ? {} : { after: soFar.next };
        soFar = addImpact(soFar, await page.mutateAsync({ body: { ...change, code, ...after } }));
        setSum(soFar);
      } while (soFar.next !== null);
    } catch (problem) {
      setSum(undefined);
      setError(problem);
    } finally {
      setAsking(false);
    }
  };
  return (
    <TitledSection id="impact" title={t('impact')}>
      <Text mb="sm">{t('impact.explained')}</Text>
      <Stack>
        {(Object.entries(written) as [Part, string | undefined][]).map(
          ([part, text]) =>
            text !== undefined && (
              <Textarea
                key={part}
                label={t(`part.${part}`)}
                autosize
                maxLength={2_000}
                value={change[part] ?? text}
                error={fieldError(error, `#/${part}`)}
                onChange={({ currentTarget }) => saveDraft({ ...change, [part]: currentTarget.value })}
              />
            ),
        )}
        {safeguard !== undefined && (
          <NativeSelect
            w="fit-content"
            label={t('effect')}
            value={change.effect ?? safeguard.effect}
            data={EFFECTS.map((value) => ({ value, label: t(`terms:effect.${value}`) }))}
            onChange={({ currentTarget }) => saveDraft({ ...change, effect: currentTarget.value as (typeof EFFECTS)[number] })}
          />
        )}
        {factor !== undefined && (
          <NativeSelect
            w="fit-content"
            label={t('weight')}
            value={change.weight ?? factor.weight}
            data={WEIGHTS.map((value) => ({ value, label: t(`weight.${value}`) }))}
            onChange={({ currentTarget }) => saveDraft({ ...change, weight: currentTarget.value as (typeof WEIGHTS)[number] })}
          />
        )}
        {error !== undefined && <ProblemNotice error={error} />}
        <Group>
          <Button loading={isAsking} disabled={Object.keys(change).length === 0} onClick={() => void ask()}>
            {t('impact.ask')}
          </Button>
          {Object.keys(change).length > 0 && (
            <Button variant="default" onClick={clearDraft}>
              {t('impact.as-written')}
            </Button>
          )}
        </Group>
        {sum !== undefined && <ImpactResult sum={sum} />}
      </Stack>
    </TitledSection>
  );
}

const NO_CHANGE: Partial<Change> = {};
