import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { TitledSection } from '../../shared/ui/titled-section.js';
import { PreDepartureChecks } from '../journey/pre-departure-checks.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { Loaded } from '../../shared/ui/loading.js';

/**
 * Lets a counsellor record, shortly before the journey, whether each person still wants to go. The check can be repeated. A refusal
 * suspends the approval at once.
 */
export function PreDepartureConsent({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation('journey');
  const departurePreview = api.useQuery('get', '/api/returns/{caseRef}/departure', { params: { path: { caseRef: planned.caseRef } } });
  if (!departurePreview.isError && departurePreview.data?.lastLooks.some(({ kind }) => kind === 'consent') !== true) return null;
  return (
    <TitledSection id="last-word" title={t('before-leaving')}>
      <Loaded query={departurePreview}>
        {({ lastLooks }) => <PreDepartureChecks planned={planned} checks={lastLooks.filter(({ kind }) => kind === 'consent')} />}
      </Loaded>
    </TitledSection>
  );
}
