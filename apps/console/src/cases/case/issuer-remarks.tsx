import { Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { useFacts } from '../../shared/facts/facts.js';
import { useFormat } from '../../shared/ui/format.js';
import { Caution } from '../../shared/ui/notes.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { UserText } from '../../shared/ui/user-text.js';
import { travellersOf, useTravellerLabel } from '../travellers/who-travels.js';
import type { PlannedReturn } from './planned-return.js';

type Request = components['schemas']['EvidenceRequestView'];

const WITH_CONDITIONS = 'fit-with-conditions';
const FITNESS_KINDS: readonly string[] = ['EV-16', 'EV-17', 'EV-35'];

/** Shows what issuers added to their answers, unless their records were retracted. The server sends remarks only to those who may read them. */
export function useIssuerRemarks({ caseRef, evidence }: PlannedReturn) {
  const { t } = useTranslation('case');
  const { whoOf } = useFacts();
  const format = useFormat();
  const { data, error, refetch } = api.useQuery('get', '/api/returns/{caseRef}/evidence-requests', { params: { path: { caseRef } } });
  const isRetracted = ({ evidenceIds }: Request): boolean =>
    evidenceIds.length > 0 && !evidence.some(({ evidenceId }) => evidenceIds.includes(evidenceId));
  const remarked = data?.items.filter((request) => request.remarks !== null && !isRetracted(request)) ?? [];
  const show = ({ requestId, issuerRole, askedAt, remarks }: Request) => (
    <div key={requestId} style={{ flexBasis: '100%' }}>
      <Text size="sm" fw={600}>
        {t('remarks.of', { who: whoOf(issuerRole), asked: format.day(askedAt) })}
      </Text>
      <UserText size="sm" text={remarks} />
    </div>
  );
  return {
    onKinds: (isWanted: (kind: string) => boolean) => remarked.filter(({ kinds }) => kinds.some(isWanted)).map(show),
    onRecord: (evidenceId: string) => remarked.filter(({ evidenceIds }) => evidenceIds.includes(evidenceId)).map(show),
    failure: error !== null && <ProblemNotice error={error} retry={() => void refetch()} />,
  };
}

function FitnessRemarks({ planned }: { readonly planned: PlannedReturn }) {
  const remarks = useIssuerRemarks(planned);
  return (
    <>
      {remarks.onKinds((kind) => FITNESS_KINDS.includes(kind))}
      {remarks.failure}
    </>
  );
}

/** Tells the officer who decides and plans the journey that a traveller is fit only with conditions. */
export function FitnessConditions({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation('case');
  const { nameOf, answerOf } = useFacts();
  const everybody = travellersOf(planned);
  const travellerLabel = useTravellerLabel(everybody);
  const concerned = everybody.filter(({ travelFitness }) => travelFitness === WITH_CONDITIONS);
  if (concerned.length === 0 && planned.facts['travelFitness'] !== WITH_CONDITIONS) return null;
  return (
    <Caution title={`${nameOf('travelFitness')}: ${answerOf(WITH_CONDITIONS)}`}>
      {everybody.length > 1 && <Text size="sm">{concerned.map(travellerLabel).join(' + ')}</Text>}
      <Text size="sm">{t('remarks.conditions')}</Text>
      <FitnessRemarks planned={planned} />
    </Caution>
  );
}
