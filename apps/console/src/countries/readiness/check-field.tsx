import { Alert, Checkbox, Group, Paper, Radio, Stack, Text, TextInput, Title } from '@mantine/core';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useFormat } from '../../shared/ui/format.js';
import { SideNote } from '../../shared/ui/notes.js';
import { RegionsSelect } from '../../shared/ui/region-fields.js';
import { TextList } from '../../shared/ui/text-list.js';
import { useFigureWording } from '../world/figure-wording.js';
import { isFinding, lacksTreaty } from './answers.js';
import type { Answer, Treaty } from './answers.js';
import type { Check, CheckStatus, Destination } from './destination.js';
import { StatusBadge } from './status.js';

const TREATIES = ['palermo-protocol', 'iccpr', 'cat', 'crc', 'cedaw', 'refugee-convention'] as const satisfies readonly Treaty[];
const FLAG_OF = {
  conflict: 'crisisEvent',
  disasters: 'crisisEvent',
  unhcrPosition: 'nonReturnAdvisory',
  suspensionOrders: 'returnsSuspended',
};
const MOST_URGENT_FIRST = ['missing', 'expired', 'expiring', 'current'] as const satisfies readonly CheckStatus['status'][];

interface Props {
  readonly check: Check;
  readonly destinations: readonly Destination[];
  readonly answer: Answer;
  readonly titleOrder: 2 | 3;
  readonly hasCommonSource: boolean;
  /** Whether the analyst has tried to send the form. */
  readonly isSubmitted: boolean;
  readonly sourceError: ReactNode;
  readonly onChange: (answer: Answer) => void;
}

/** Returns what is already recorded for this check, which the analyst should know before answering. */
function useOnRecord(check: Check, destinations: readonly Destination[]): string[] {
  const { t } = useTranslation(['readiness', 'world']);
  const format = useFormat();
  const wording = useFigureWording();
  return destinations.flatMap(({ country, events, missingTreaties, notPartyTo }) => {
    const name = format.country(country);
    if (check === 'treaties')
      return (missingTreaties ?? 0) > 0
        ? [`${name} · ${t('world:indicator.missing-treaties')}: ${wording.treatyCount(missingTreaties ?? 0, notPartyTo)}`]
        : [];
    return events.filter(({ flag }) => flag === FLAG_OF[check]).map(({ source }) => `${name} · ${t('on-record')}: ${source}`);
  });
}

function Treaties({ answer, isSubmitted, onChange }: Pick<Props, 'answer' | 'isSubmitted' | 'onChange'>) {
  const { t } = useTranslation(['readiness', 'world']);
  if (answer.choice !== 'not-all') return <TextList size="sm" c="dimmed" items={TREATIES.map((treaty) => t(`world:treaty.${treaty}`))} />;
  return (
    <Checkbox.Group
      label={t('not-party-to')}
      value={[...answer.notPartyTo]}
      error={isSubmitted && lacksTreaty(answer) ? t('not-party-to.none') : undefined}
      onChange={(chosen) => onChange({ ...answer, notPartyTo: TREATIES.filter((treaty) => chosen.includes(treaty)) })}
    >
      <Stack gap="xs" my="xs">
        {TREATIES.map((treaty) => (
          <Checkbox key={treaty} value={treaty} label={t(`world:treaty.${treaty}`)} />
        ))}
      </Stack>
    </Checkbox.Group>
  );
}

/** One check: its question, the answer and its source. */
export function CheckField(props: Props) {
  const { check, destinations, answer, titleOrder, hasCommonSource, sourceError, onChange } = props;
  const [single] = destinations.length === 1 ? destinations : [];
  const { t } = useTranslation('readiness');
  const format = useFormat();
  const onRecord = [...new Set(useOnRecord(check, destinations))];
  const last = destinations.flatMap(({ checks }) => checks.filter((one) => one.check === check));
  const status = MOST_URGENT_FIRST.find((urgent) => last.some((one) => one.status === urgent)) ?? 'missing';
  const [only] = last.length === 1 ? last : [];
  const choices =
    check === 'treaties' ? (['skipped', 'all', 'not-all'] as const) : (['skipped', 'none', 'unverified', 'confirmed'] as const);
  return (
    <Paper withBorder p="md" component="section" aria-labelledby={`check-${check}`}>
      <Stack gap="sm">
        <Group gap="xs">
          <Title order={titleOrder} id={`check-${check}`}>
            {t(`check.${check}`)}
          </Title>
          <StatusBadge status={status} />
        </Group>
        {only?.checkedOn != null && (
          <SideNote>
            {t('last-check', { when: format.day(only.checkedOn) })} · <bdi>{only.source}</bdi>
          </SideNote>
        )}
        {onRecord.map((line) => (
          <Text key={line} size="sm" fw={600}>
            {line}
          </Text>
        ))}
        <Radio.Group
          name={check}
          label={t(`question.${check}`)}
          value={answer.choice}
          onChange={(choice) => onChange({ ...answer, choice })}
        >
          <Group mt="xs" gap="xl" style={{ rowGap: 12 }}>
            {choices.map((choice) => (
              <Radio
                key={choice}
                value={choice}
                label={t(choice === 'none' && onRecord.length > 0 ? 'answer.nothing-new' : `answer.${choice}`)}
              />
            ))}
          </Group>
        </Radio.Group>
        {check === 'treaties' && <Treaties {...props} />}
        {isFinding(answer) && single !== undefined && (
          <RegionsSelect
            country={single.country}
            label={t('regions')}
            description={t('regions.explained')}
            value={answer.regions}
            onChange={(regions) => onChange({ ...answer, regions })}
          />
        )}
        {isFinding(answer) && <Alert color="yellow">{t(answer.regions.length > 0 ? 'finding.regional' : 'finding.explained')}</Alert>}
        {answer.choice !== 'skipped' && (
          <TextInput
            label={t(hasCommonSource ? 'source.other' : 'source')}
            description={isFinding(answer) ? t('source.of-event') : undefined}
            required={!hasCommonSource}
            minLength={3}
            maxLength={300}
            dir="auto"
            value={answer.source}
            error={sourceError}
            onChange={({ currentTarget }) => onChange({ ...answer, source: currentTarget.value })}
          />
        )}
      </Stack>
    </Paper>
  );
}
