import { Anchor, Button, Group, Stack, Text } from '@mantine/core';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api } from '../../shared/api/client.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import type { Journey } from './legs.js';

/** Lists the other returns on a journey. Rebooking the journey for one return rebooks it for all of them. */
export function OtherPassengers({ others, canChange }: { readonly others: readonly string[]; readonly canChange: boolean }) {
  const { t } = useTranslation('journey');
  if (others.length === 0) return null;
  return (
    <div>
      <Group gap="xs">
        <Text>{t('others')}</Text>
        {others.map((caseRef) => (
          <Anchor key={caseRef} component={Link} href={`/returns/${caseRef}`}>
            <bdi>{caseNumberOf(caseRef)}</bdi>
          </Anchor>
        ))}
      </Group>
      {canChange && <Text fw={600}>{t('others.concerned')}</Text>}
    </div>
  );
}

interface RemoveFromJourneyProps {
  readonly journey: Journey;
  /** The returns that stay on the journey. */
  readonly others: readonly string[];
  readonly onDone: () => void;
}

export function RemoveFromJourney({ journey: { journeyId, version }, others, onDone }: RemoveFromJourneyProps) {
  const { t } = useTranslation('journey');
  const change = api.useMutation('patch', '/api/journeys/{journeyId}', { onSuccess: onDone });
  const params = { path: { journeyId }, version };
  return (
    <Stack gap="xs">
      <Text role="status">{t('take-off.means')}</Text>
      <Group>
        <Button
          color="red"
          variant="outline"
          loading={change.isPending}
          onClick={() => change.mutate({ params, body: { returns: [...others] } })}
        >
          {t('take-off')}
        </Button>
        <Button variant="subtle" onClick={onDone}>
          {t('cancel')}
        </Button>
      </Group>
      {change.error !== null && <ProblemNotice error={change.error} isWrite />}
    </Stack>
  );
}
