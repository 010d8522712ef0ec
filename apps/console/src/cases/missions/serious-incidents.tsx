import { Stack, Title } from '@mantine/core';
import { Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { QueryErrors, Loading } from '../../shared/ui/loading.js';
import type { Observation } from './mission-types.js';
import { ObservationEntry } from './observation-entry.js';

function Incidents({ incidents }: { readonly incidents: readonly Observation[] }) {
  const { t } = useTranslation('monitoring');
  return (
    <section aria-labelledby="serious-incidents" data-tone="danger">
      <Title order={2} id="serious-incidents" mb="xs">
        {t('observations')}
      </Title>
      <Stack gap="xs">
        {incidents.map((each) => (
          <ObservationEntry key={each.observationId} observation={each} />
        ))}
      </Stack>
    </section>
  );
}

/** Lists the serious incidents that monitors recorded on a case. The translations load only if there is an incident. */
export function SeriousIncidents({ caseRef }: { readonly caseRef: string }) {
  const observations = api.useQuery('get', '/api/returns/{caseRef}/observations', { params: { path: { caseRef } } });
  const incidents = observations.data?.items.filter(({ finding, isRetracted }) => finding === 'serious' && !isRetracted) ?? [];
  return (
    <Suspense fallback={<Loading />}>
      <QueryErrors queries={[observations]} />
      {incidents.length > 0 && <Incidents incidents={incidents} />}
    </Suspense>
  );
}
