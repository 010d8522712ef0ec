import { Button, Checkbox, Fieldset, Group, Stack, Text } from '@mantine/core';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import type { Journey } from './legs.js';

export type Relative = Pick<PlannedReturn, 'caseRef' | 'state'>;

/**
 * Returns the ticked relatives who are still offered. A tick can remain after its checkbox is gone, for example if the relative leaves the
 * family group.
 */
export const chosenOf = (relatives: readonly Relative[], ticked: readonly string[]): string[] =>
  relatives.map(({ caseRef }) => caseRef).filter((caseRef) => ticked.includes(caseRef));

interface CompanionsProps {
  readonly relatives: readonly Relative[];
  readonly ticked: readonly string[];
  readonly onChange: (ticked: readonly string[]) => void;
}

/** No relative is preselected, because a relative may be the very person who must not know the travel date. */
export function Companions({ relatives, ticked, onChange }: CompanionsProps) {
  const { t } = useTranslation(['journey', 'terms']);
  if (relatives.length === 0) return null;
  return (
    <Fieldset legend={t('along')}>
      <Stack gap="xs">
        <Text size="sm">{t('along.means')}</Text>
        {relatives.map(({ caseRef, state }) => (
          <Checkbox
            key={caseRef}
            label={
              <>
                <bdi>{caseNumberOf(caseRef)}</bdi> ({t(`terms:state.${state}`)})
              </>
            }
            checked={ticked.includes(caseRef)}
            onChange={({ currentTarget }) =>
              onChange(currentTarget.checked ? [...ticked, caseRef] : ticked.filter((other) => other !== caseRef))
            }
          />
        ))}
      </Stack>
    </Fieldset>
  );
}

interface AddCompanionsProps {
  readonly journey: Journey;
  /** The relatives who are not yet on the journey. */
  readonly relatives: readonly Relative[];
  readonly onDone: () => void;
}

export function AddCompanions({ journey: { journeyId, version, returns = [] }, relatives, onDone }: AddCompanionsProps) {
  const { t } = useTranslation('journey');
  const [ticked, tick] = useState<readonly string[]>([]);
  const change = api.useMutation('patch', '/api/journeys/{journeyId}', { onSuccess: onDone });
  const params = { path: { journeyId }, version };
  const chosen = chosenOf(relatives, ticked);
  return (
    <Stack gap="xs">
      <Companions relatives={relatives} ticked={ticked} onChange={tick} />
      <Text size="sm">{t('take-along.means')}</Text>
      <Group>
        <Button
          disabled={chosen.length === 0}
          loading={change.isPending}
          onClick={() => change.mutate({ params, body: { returns: [...returns, ...chosen] } })}
        >
          {t('take-along')}
        </Button>
        <Button variant="subtle" onClick={onDone}>
          {t('cancel')}
        </Button>
      </Group>
      {change.error !== null && <ProblemNotice error={change.error} isWrite />}
    </Stack>
  );
}
