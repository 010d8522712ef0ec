import { Button, Group, NativeSelect, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import type { components } from '../../shared/api/schema.js';
import { HourField, instantOfOwn } from '../../shared/ui/hour-field.js';

type Sent = components['schemas']['ContactAttemptDto'];

const WAYS = ['call', 'message', 'visit', 'relative-agreed', 'partner', 'post'] as const satisfies readonly Sent['way'][];
const MOST = 50;
const EMPTY = { hour: '', way: '' };
type Attempt = typeof EMPTY;

/** As many rows as T-14 asks for. */
export const NO_ATTEMPTS: readonly Attempt[] = [EMPTY, EMPTY, EMPTY, EMPTY];

/** A row that is half filled is sent, and refused: it is not dropped unseen. */
export const attemptsToSend = (attempts: readonly Attempt[]): Sent[] =>
  attempts
    .filter(({ hour, way }) => hour !== '' || way !== '')
    .map(({ hour, way }) => ({ at: hour === '' ? '' : instantOfOwn(hour), way: way as Sent['way'] }));

interface Props {
  readonly attempts: readonly Attempt[];
  readonly onChange: (attempts: readonly Attempt[]) => void;
}

/** T-14: when and how somebody tried to reach the person. */
export function Attempts({ attempts, onChange }: Props) {
  const { t } = useTranslation('case');
  const ways = [{ value: '', label: '' }, ...WAYS.map((value) => ({ value, label: t(`attempt.${value}`) }))];
  const change = (index: number, part: Partial<Attempt>) => onChange(attempts.map((one, at) => (at === index ? { ...one, ...part } : one)));
  return (
    <>
      <Text size="sm" maw={560}>
        {t('attempt.needed')}
      </Text>
      {attempts.map(({ hour, way }, index) => (
        <Group key={index} align="flex-end">
          <HourField label={t('attempt.when', { number: index + 1 })} value={hour} onChange={(local) => change(index, { hour: local })} />
          <NativeSelect
            label={t('attempt.how', { number: index + 1 })}
            data={ways}
            value={way}
            onChange={({ currentTarget }) => change(index, { way: currentTarget.value })}
          />
        </Group>
      ))}
      {attempts.length < MOST && (
        <Button variant="default" size="xs" w="fit-content" onClick={() => onChange([...attempts, EMPTY])}>
          {t('attempt.add')}
        </Button>
      )}
    </>
  );
}
