import { Text } from '@mantine/core';
import { referralNumberOf } from '@safeguard/vocabulary/referral';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { SummaryRow } from '../../cases/case/fact-summary.js';
import { useAccountName } from '../../shared/ui/account-names.js';
import { useFacts } from '../../shared/facts/facts.js';
import { isolated, useFormat } from '../../shared/ui/format.js';
import { useOrganisationName } from '../../shared/ui/organisations.js';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import { FieldValues } from '../record-form/field-values.js';
import type { Field } from '../../shared/form/fields.js';
import { bodyTitleOf, stepTitleOf } from '../referral-mechanism/mechanisms.js';
import { useCommonFields, useRecordFields } from './record-fields.js';
import { dataOf } from './referral.js';
import type { ReferralRecord, SectionProps } from './referral.js';

interface Props extends SectionProps {
  readonly record: ReferralRecord;
  readonly children?: ReactNode;
}

/** One record: what it is, who made it and when, and what it says. */
export function RecordEntry({ referral: { mechanism }, record, children }: Props) {
  const { t } = useTranslation('referral');
  const accountName = useAccountName();
  const format = useFormat();
  const organisationName = useOrganisationName();
  const { whoOf } = useFacts();
  const { reasons, note } = useCommonFields();
  const byKind: Partial<Record<string, readonly Field[]>> = useRecordFields();
  const { kind, role, organisation, happenedAt, recordedAt, isEnteredLater, isRetracted, isOutweighed, setAsideAt, joinedFrom } = record;
  const data = dataOf(record);
  const {
    step,
    body,
    votes,
    userId,
    role: invitedAs,
    granted,
  } = data as Partial<Record<'step' | 'body' | 'userId' | 'role', string>> & {
    readonly votes?: Readonly<Record<'for' | 'against' | 'abstain', number>>;
    readonly granted?: boolean;
  };
  const title = [
    t(granted === false ? 'access.revoked' : `kind.${kind}`),
    step && stepTitleOf(mechanism, step),
    body && bodyTitleOf(mechanism, body),
    kind === 'join' && isolated(referralNumberOf(data['referralId'] as string)),
    kind === 'document' && (data['name'] as string | undefined),
    userId && `${whoOf(invitedAs ?? '')} ${accountName(userId)}`,
  ];
  const author = role === 'system' || role === 'link' ? [t(`by.${role}`)] : [whoOf(role), organisationName(organisation)];
  return (
    <div className="record-entry">
      <Text fw={600} size="sm">
        {title.filter(Boolean).join(' · ')}{' '}
        {isRetracted && <StatusBadge tone="neutral">{t(isOutweighed ? 'outweighed' : 'retracted')}</StatusBadge>}
        {setAsideAt !== undefined && <StatusBadge tone="neutral">{t('set-aside', { day: format.day(setAsideAt) })}</StatusBadge>}
      </Text>
      <Text size="sm" c="dimmed" mb={4}>
        {[format.time(happenedAt), ...author, ...(isEnteredLater ? [t('entered-later', { at: format.time(recordedAt) })] : [])].join(' · ')}
      </Text>
      {joinedFrom !== null && (
        <Text size="sm" c="dimmed" mb={4}>
          {t('joined-from', { number: isolated(referralNumberOf(joinedFrom)) })}
        </Text>
      )}
      <FieldValues fields={byKind[kind] ?? [kind === 'note' ? { ...note, name: 'text' } : reasons]} data={data}>
        {votes && <SummaryRow name={t('votes')}>{t('votes.count', votes)}</SummaryRow>}
      </FieldValues>
      {children}
    </div>
  );
}
