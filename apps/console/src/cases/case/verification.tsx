import { useTranslation } from 'react-i18next';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import type { PlannedReturn } from './planned-return.js';

type EvidenceRecord = PlannedReturn['evidence'][number];

/** Marks a record that has no content. */
export function WithoutContent({ referenceOnly }: Pick<EvidenceRecord, 'referenceOnly'>) {
  const { t } = useTranslation('case-page');
  return <StatusBadge tone="waiting">{t(referenceOnly ? 'source.reference-only' : 'source.unverified')}</StatusBadge>;
}

/** Shows what gives an evidence record its content: its text, its issuer's own entry or a file. */
export function Verification({
  record: { verified, referenceOnly, written, basis, issuerRole, document },
}: {
  readonly record: EvidenceRecord;
}) {
  const { t } = useTranslation('case-page');
  if (!verified)
    return (
      <>
        <WithoutContent referenceOnly={referenceOnly} /> <bdi>{document}</bdi>
      </>
    );
  if (written) return t('source.written');
  if (basis === 'issued') return t('source.issuer');
  return t(issuerRole === 'officer' ? 'source.own' : 'source.file');
}
