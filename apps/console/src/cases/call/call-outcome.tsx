import { Stack, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { QueryErrors } from '../../shared/ui/loading.js';
import { TitledSection } from '../../shared/ui/titled-section.js';
import { useTitles } from '../../shared/ui/titles.js';
import { CallReports } from './call-reports.js';
import { useCall } from './call.js';
import type { Call } from './call.js';

function outcomeOf({ isDisputed, hasSpoken, state }: Call) {
  if (isDisputed) return 'disputed';
  if (hasSpoken) return 'spoken';
  return state === 'declined' ? 'declined' : 'notSpoken';
}

/** Says whether the person has spoken with the lead partner, which is what the orientation safeguard (SG-33) asks. */
export function WhetherSpoken({ caseRef }: { readonly caseRef: string }) {
  const { t } = useTranslation('call');
  const found = useCall(caseRef);
  return found.data === undefined ? <QueryErrors queries={[found]} /> : <Text fw={600}>{t(outcomeOf(found.data))}</Text>;
}

/** Shows the deciding officer what came of a call that was offered. */
export function CallOutcome({ caseRef }: { readonly caseRef: string }) {
  const { t } = useTranslation('call');
  const titleOf = useTitles();
  const found = useCall(caseRef);
  if (found.data === undefined || found.data.state === 'none') return <QueryErrors queries={[found]} />;
  return (
    <TitledSection id="call" title={t('title')}>
      <Stack gap="xs">
        <Text>
          {titleOf('SG-33')}: {t(outcomeOf(found.data))}
        </Text>
        <CallReports reports={found.data.reports} />
      </Stack>
    </TitledSection>
  );
}
