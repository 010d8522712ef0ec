import { Button, List, Stack, Text, Title } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { PlannedReturn } from '../case/planned-return.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { ConfirmButton } from '../../shared/ui/confirm-button.js';
import { AddTraveller } from './add-traveller.js';
import { IndividualFacts } from './individual-facts.js';
import { companionsOf, travellersOf, useTravellers, useTravellerLabel } from './who-travels.js';
import type { Companion } from './who-travels.js';
import { SuspensionWarning } from '../case/suspension-warning.js';

function Traveller({ planned, companion }: { readonly planned: PlannedReturn; readonly companion: Companion }) {
  const { t } = useTranslation('travellers');
  const { say, isPending, error } = useTravellers(planned);
  const [isChanging, setChanging] = useState(false);
  const { personRef, role } = companion;
  const who = useTravellerLabel(travellersOf(planned))(companion);
  return (
    <List.Item>
      <Stack gap="xs">
        <Text>{who}</Text>
        {isChanging ? (
          <IndividualFacts planned={planned} companion={companion} who={who} onDone={() => setChanging(false)} />
        ) : (
          <Button size="xs" variant="default" w="fit-content" aria-label={`${t('own')}: ${who}`} onClick={() => setChanging(true)}>
            {t('own')}
          </Button>
        )}
        {role === 'accompanying' && (
          <ConfirmButton
            label={t('stays')}
            about={who}
            consequence={t('stays-sure')}
            isSending={isPending}
            act={() => void say((others) => others.filter((other) => other.personRef !== personRef)).catch(() => undefined)}
          >
            <SuspensionWarning planned={planned} />
          </ConfirmButton>
        )}
        {error !== null && <ProblemNotice error={error} isWrite />}
      </Stack>
    </List.Item>
  );
}

/**
 * Lists who travels with the person. Each child has their own safeguards, and until this is answered the review assumes that there may be
 * children.
 */
export default function Travellers({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation('travellers');
  const { say, isPending, error } = useTravellers(planned);
  const [isAdding, setAdding] = useState(false);
  const companions = companionsOf(planned);
  const isAnswered = companions.length > 0 || planned.facts['dependentChildren'] === 'no';
  return (
    <section aria-labelledby="travellers">
      <Title order={2} id="travellers" mb="xs">
        {t('title')}
      </Title>
      <Stack>
        {companions.length === 0 && <Text>{t(isAnswered ? 'alone' : 'nobody-said')}</Text>}
        {companions.length > 0 && (
          <List spacing="sm">
            {travellersOf(planned).map((companion) => (
              <Traveller key={companion.personRef} planned={planned} companion={companion} />
            ))}
          </List>
        )}
        {isAdding && <AddTraveller planned={planned} onDone={() => setAdding(false)} />}
        {!isAdding && (
          <Button variant="default" w="fit-content" onClick={() => setAdding(true)}>
            {t('add')}
          </Button>
        )}
        {!isAnswered && !isAdding && (
          <Button variant="default" w="fit-content" loading={isPending} onClick={() => void say(() => []).catch(() => undefined)}>
            {t('say-alone')}
          </Button>
        )}
        {error !== null && <ProblemNotice error={error} isWrite />}
      </Stack>
    </section>
  );
}
