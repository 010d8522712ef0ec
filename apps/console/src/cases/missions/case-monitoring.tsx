import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { QueryErrors } from '../../shared/ui/loading.js';
import { ObservationEntry } from './observation-entry.js';
import { Section } from './parts.js';
import { OpenMission } from './removal.js';

/** Shows the observations on a case that the user may see. Monitors also get a link to the case's mission. */
export function CaseMonitoring({ caseRef, isMonitor }: { readonly caseRef: string; readonly isMonitor: boolean }) {
  const { t } = useTranslation('monitoring');
  const observations = api.useQuery('get', '/api/returns/{caseRef}/observations', { params: { path: { caseRef } } });
  const items = observations.data?.items ?? [];
  if (!isMonitor && items.length === 0 && observations.error === null) return null;
  return (
    <Section title={t('observations')}>
      <QueryErrors queries={[observations]} />
      {items.map((each) => (
        <ObservationEntry key={each.observationId} observation={each} />
      ))}
      {isMonitor && <OpenMission of={{ caseRef }} />}
    </Section>
  );
}
