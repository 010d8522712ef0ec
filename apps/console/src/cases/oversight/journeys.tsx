import { Stack, Title } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { Legs } from '../journey/legs.js';
import { Planned } from '../journey/planned-journey.js';
import { Loaded } from '../../shared/ui/loading.js';

const NOWHERE = { country: undefined, region: undefined };

/** The flight, whatever holds the return up: it is named to a court, and its contacts are called. Their numbers are part of the file. */
export default function Journeys({ caseRef, readsFile }: { readonly caseRef: string; readonly readsFile: boolean }) {
  const { t } = useTranslation('journey');
  const prospect = api.useQuery('get', '/api/returns/{caseRef}/departure', { params: { path: { caseRef } } });
  if (prospect.error === null && (prospect.data?.journeys ?? []).length === 0) return null;
  return (
    <section aria-labelledby="journeys">
      <Title order={2} id="journeys" mb="xs">
        {t('title')}
      </Title>
      <Loaded query={prospect}>
        {({ journeys }) => (
          <Stack>
            {journeys.map((journey) =>
              readsFile ? (
                <Planned
                  key={journey.journeyId}
                  journey={journey}
                  caseRef={caseRef}
                  relatives={[]}
                  destination={NOWHERE}
                  canChange={false}
                />
              ) : (
                <Legs key={journey.journeyId} journey={journey} />
              ),
            )}
          </Stack>
        )}
      </Loaded>
    </section>
  );
}
