import { Text } from '@mantine/core';
import { PACKAGE_PARTS } from '@safeguard/vocabulary/packages';
import { SERVICE_CODES } from '@safeguard/vocabulary/services';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { optionsOf, valueAt } from '../../shared/form/fields.js';
import type { Field } from '../../shared/form/fields.js';
import { useFormat } from '../../shared/ui/format.js';
import { FieldValues } from '../record-form/field-values.js';
import { toFormShape } from '../referral-form/form-body.js';
import { useFormSections } from '../referral-form/form-fields.js';
import { useJusticeFields } from '../referral-justice/justice-fields.js';
import { RecordEntry } from './record-entry.js';
import { dataOf } from './referral.js';
import type { Referral, ReferralRecord, SectionProps } from './referral.js';

type FieldsByKind = Partial<Record<ReferralRecord['kind'], readonly Field[]>>;

/** The fields of the kinds of record that `RecordEntry` shows by their title only. */
export function useHistoryFields({ person }: Referral): FieldsByKind {
  const { t } = useTranslation(['referral', 'referral-assistance', 'referral-packages', 'referral-matches', 'record-form', 'terms']);
  const sections = useFormSections(person ?? {});
  const line = (name: string, label: string): Field => ({ name, kind: 'line', label });
  const form = [
    ...sections.all.filter(({ name }) => name !== 'referredAt'),
    line('otherNames', t('other-names')),
    line('contactDetails', t('contact')),
  ];
  const partOptions = optionsOf(PACKAGE_PARTS, (part) => t(`referral-packages:part.${part}`));
  const parts: Field = { name: 'parts', kind: 'choices', label: t('referral-packages:parts'), options: partOptions };
  const status = { kind: 'choice', label: t('record-form:status') } as const;
  const matchAnswers = { same: 'linked', different: 'different', named: 'open', retracted: 'ended' } as const;
  return {
    ...useJusticeFields(),
    form,
    details: form,
    assistance: [
      { name: 'from', kind: 'day', label: t('referral-assistance:from') },
      { name: 'until', kind: 'day', label: t('referral-assistance:until') },
      {
        name: 'services',
        kind: 'choices',
        label: t('referral-assistance:services'),
        options: optionsOf(SERVICE_CODES, (code) => t(`terms:${code}`)),
      },
    ],
    'package-choice': [parts],
    package: [line('peerName', t('referral-packages:recipients')), parts],
    'package-outcome': [
      {
        ...status,
        name: 'outcome',
        options: optionsOf(['accepted', 'declined', 'revoked'], (each) => t(`referral-packages:state.${each}`)),
      },
    ],
    'match-answer': [
      {
        ...status,
        name: 'answer',
        options: Object.entries(matchAnswers).map(([value, key]) => ({ value, label: t(`referral-matches:status.${key}`) })),
      },
    ],
  };
}

/** Converts a form or a correction to the form's shape, with the parts of the identity for which the form has no field. */
function detailsShape(details: Record<string, unknown>): Record<string, unknown> {
  const shaped = toFormShape(details);
  const contactDetails = ['phones', 'emails', 'address'].flatMap((part) => valueAt(details, `identity.contact.${part}`) ?? []);
  const documents = ['documents', 'numbers'].flatMap((part) => valueAt(details, `identity.${part}`) ?? []);
  const otherNames = shaped.identity.names?.slice(1).map(({ full }) => full);
  // An empty list beside removed needs means that none was added, not that nothing is urgent.
  const urgency = valueAt(details, 'removed.urgency') === undefined ? shaped.urgency : details['urgency'];
  return { ...shaped, identity: { ...shaped.identity, documents }, urgency, contactDetails, otherNames };
}

function valuesOf(record: ReferralRecord, { records }: Referral): Record<string, unknown> {
  const { claimId, offenceId, limitationDate, ...data } = dataOf(record);
  if (record.kind === 'form' || record.kind === 'details') return detailsShape(data);
  const { route, country, currency, category } = dataOf(records.find(({ recordId }) => recordId === (claimId ?? offenceId)));
  return { route, country, currency, category, ...data, ...(limitationDate !== 'unknown' && { limitationDate }) };
}

interface Props extends SectionProps {
  readonly record: ReferralRecord;
  readonly fieldsByKind: FieldsByKind;
  readonly children?: ReactNode;
}

/** A record with all its values, so that nobody retracts or assigns it unseen. */
export function HistoryEntry({ referral, record, fieldsByKind, children }: Props) {
  const { t } = useTranslation('referral');
  const format = useFormat();
  // The entry itself shows the reasons.
  const fields = fieldsByKind[record.kind]?.filter(({ name }) => name !== 'reasons') ?? [];
  const { removed = {}, removedIdentity: identity, recordId } = dataOf(record);
  const gone = { ...(removed as object), ...(identity !== undefined && { identity }) };
  const subject = referral.records.find((each) => each.recordId === recordId);
  return (
    <RecordEntry referral={referral} record={record}>
      {subject !== undefined && <Text size="sm">{`${t(`kind.${subject.kind}`)} · ${format.time(subject.happenedAt)}`}</Text>}
      <FieldValues fields={fields} data={valuesOf(record, referral)} />
      {Object.keys(gone).length > 0 && (
        <>
          <Text size="sm" fw={600} mt={4}>
            {t('details.removed')}
          </Text>
          <FieldValues fields={fields} data={detailsShape(gone)} />
        </>
      )}
      {children}
    </RecordEntry>
  );
}
