import { Anchor, Group, Paper, Stack, Text } from '@mantine/core';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import type { components } from '../../shared/api/schema.js';
import { useFacts } from '../../shared/facts/facts.js';
import { useAnswerText } from '../../shared/facts/answer-text.js';
import { useFormat } from '../../shared/ui/format.js';
import { Caution } from '../../shared/ui/notes.js';
import { StateBadge } from '../../shared/ui/state-badge.js';
import { StatusBadge } from '../../shared/ui/status-badge.js';

export type Change = components['schemas']['ImportChangeView'];
type ListedCase = Pick<
  components['schemas']['WaitingCaseView'],
  'caseRef' | 'fileNumber' | 'state' | 'beingAssessed' | 'anotherPerson' | 'changes'
>;

const NON_FACT_FIELDS = [
  'travelWindow',
  'name',
  'birthDate',
  'birthPlace',
  'passportNumber',
  'identityNumber',
  'phones',
  'emails',
  'address',
  'other',
];

export function useFieldName(): (field: string) => string {
  const { t } = useTranslation('imports');
  const { nameOf } = useFacts();
  return (field) => (NON_FACT_FIELDS.includes(field) ? t(`field.${field as 'name'}`) : nameOf(field));
}

function Value({ field, value }: { readonly field: string; readonly value: unknown }) {
  const { t } = useTranslation('imports');
  const inWords = useAnswerText();
  const format = useFormat();
  if (value === null) return t('change.empty');
  if (field === 'birthDate' && typeof value === 'string') return format.dayInWords(value);
  if (field === 'travelWindow') {
    const { earliest, latest } = value as { earliest: string; latest: string };
    return format.days(earliest, latest);
  }
  return <bdi>{NON_FACT_FIELDS.includes(field) ? [value].flat().map(String).join(', ') : inWords(field, value)}</bdi>;
}

function ChangeLine({ change, label }: { readonly change: Change; readonly label: ReactNode }) {
  const { t } = useTranslation('imports');
  const { field, current, proposed, atOnce, conflict, unreadable } = change;
  return (
    <li style={{ overflowWrap: 'anywhere' }}>
      <Group gap="xs">
        {label}
        {atOnce && <StatusBadge tone="danger">{t('change.at-once')}</StatusBadge>}
        {conflict && <StatusBadge tone="waiting">{t('change.conflict')}</StatusBadge>}
      </Group>
      {field === 'other' || unreadable === true ? (
        <Text size="sm">{t(unreadable === true ? 'change.unreadable' : 'change.by-hand')}</Text>
      ) : (
        <Group gap={0} style={{ columnGap: 24 }}>
          <Text size="sm">
            {t('change.current')}: <Value field={field} value={current} />
          </Text>
          <Text size="sm" fw={600}>
            {t('change.proposed')}: <Value field={field} value={proposed} />
          </Text>
        </Group>
      )}
    </li>
  );
}

interface Props {
  readonly listed: ListedCase;
  /** Renders a label in place of the field name. */
  readonly labelOf?: (change: Change) => ReactNode;
  readonly children?: ReactNode;
}

/** One case in a list, with both values of each change. */
export function CaseChanges({ listed: { caseRef, fileNumber, state, beingAssessed, anotherPerson, changes }, labelOf, children }: Props) {
  const { t } = useTranslation(['imports', 'terms']);
  const nameOf = useFieldName();
  return (
    <Paper component="li" withBorder p="sm">
      <Stack gap="xs">
        <Group gap="xs">
          <Anchor component={Link} href={`/returns/${caseRef}`} fw={600}>
            <bdi>{fileNumber ?? caseNumberOf(caseRef)}</bdi>
          </Anchor>
          {beingAssessed ? (
            <StatusBadge tone="info">{t('in-progress')}</StatusBadge>
          ) : (
            <StateBadge state={state} name={t(`terms:state.${state}`)} />
          )}
        </Group>
        {anotherPerson && <Caution>{t('change.another-person')}</Caution>}
        {changes.length > 0 && (
          <Stack component="ul" gap="xs" p={0} m={0} style={{ listStyle: 'none' }}>
            {changes.map((change) => (
              <ChangeLine key={change.field} change={change} label={labelOf?.(change) ?? <Text>{nameOf(change.field)}</Text>} />
            ))}
          </Stack>
        )}
        {children}
      </Stack>
    </Paper>
  );
}
