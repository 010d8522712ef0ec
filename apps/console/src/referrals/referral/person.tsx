import { Anchor, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { SummaryRow } from '../../cases/case/fact-summary.js';
import { comma, useFormat } from '../../shared/ui/format.js';
import { SideNote } from '../../shared/ui/notes.js';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import { Actions } from '../record-form/actions.js';
import type { Action } from '../record-form/actions.js';
import { Card } from '../../shared/ui/card.js';
import { FieldValues } from '../record-form/field-values.js';
import { toFormValues } from '../../shared/form/fields.js';
import type { Field } from '../../shared/form/fields.js';
import { toFormShape, correctionOf, nameInFull } from '../referral-form/form-body.js';
import { useFormSections } from '../referral-form/form-fields.js';
import { ScreeningAnswers } from '../referral-form/screening-answers.js';
import { RecordEntry } from './record-entry.js';
import { useCommonFields, useRecordFields } from './record-fields.js';
import { dataOf, mayAct, mayRecord, recordsOf } from './referral.js';
import type { Referral, SectionProps } from './referral.js';

type Person = NonNullable<Referral['person']>;

function Details({ referral, person }: SectionProps & { readonly person: Person }) {
  const { t } = useTranslation(['referral', 'referral-mechanism', 'referral-form']);
  const sections = useFormSections(person);
  const data = toFormShape({ ...dataOf(recordsOf(referral, 'form')[0]), ...person, consent: undefined });
  const otherNames = person.identity?.names?.slice(1).map(nameInFull) ?? [];
  const { phones = [], emails = [], address } = person.identity?.contact ?? {};
  const contact = [...phones, ...emails, ...(address === undefined ? [] : [address])];
  const correction = (title: string, fields: readonly Field[]): Action | false =>
    mayRecord(referral, 'details') && {
      route: 'details',
      title,
      fields: fields as never,
      initial: toFormValues(fields, data),
      sendsChanges: true,
      complete: (body, changed) => correctionOf(body, changed, person),
    };
  // Differing contacts have their own notice and form, above the tabs.
  const personFields = sections.person.filter(({ name }) => person.differingContacts.length === 0 || name !== 'identity.contact.safeWay');
  const editable = [
    ...personFields,
    ...sections.situation,
    ...sections.more.filter(({ name }) => name !== 'summary' && name !== 'referredAt'),
  ];
  const attachedForms = recordsOf(referral, 'form').slice(1);
  return (
    <>
      <div className="cards">
        <Card title={t('referral-form:part.person')}>
          <FieldValues fields={[...personFields, ...sections.situation, ...sections.rights]} data={data} showsUnknown>
            {otherNames.length > 0 && <SummaryRow name={t('other-names')}>{otherNames.join(comma())}</SummaryRow>}
            {contact.length > 0 && <SummaryRow name={t('contact')}>{contact.join(comma())}</SummaryRow>}
          </FieldValues>
          <FieldValues fields={[...sections.encounter, ...sections.more]} data={data} />
          <Anchor component={Link} href={`/rights-sheet?language=${person.language ?? ''}`} size="sm">
            {t('referral-mechanism:to.rights-sheet')}
          </Anchor>
          <Actions referralId={referral.referralId} actions={[correction(t('details.edit'), editable)]} />
        </Card>
        {attachedForms.length > 0 && (
          <Card title={t('attached.forms')}>
            {attachedForms.map((form) => (
              <RecordEntry key={form.recordId} referral={referral} record={form}>
                <FieldValues fields={[...personFields, ...sections.more]} data={toFormShape(dataOf(form))} />
              </RecordEntry>
            ))}
          </Card>
        )}
      </div>
      <div className="cards">
        <Card title={t('screening')} aside={<StatusBadge tone="info">{t(`referral-form:result.${person.screeningResult}`)}</StatusBadge>}>
          <dl className="case-summary">
            <ScreeningAnswers screening={sections.screening} data={data} />
          </dl>
          <SideNote>{t('referral-form:screening.hint')}</SideNote>
          <Actions
            referralId={referral.referralId}
            actions={[
              correction(
                t('screening.edit'),
                sections.screening.flatMap(({ fields }) => fields),
              ),
            ]}
          />
        </Card>
      </div>
    </>
  );
}

/** Shows the current form data and the person's circumstances. */
export default function PersonTab({ referral }: SectionProps) {
  const { t } = useTranslation(['referral', 'record-form']);
  const format = useFormat();
  const fields = useRecordFields();
  const { note } = useCommonFields();
  const { referralId, person, guardianDueAt } = referral;
  if (person === null) return null;
  const mayEdit = mayAct(referral, 'referral.record');
  const latest = (kind: 'age' | 'capacity' | 'guardian' | 'asylum' | 'whereabouts') => {
    const record = recordsOf(referral, kind).at(-1);
    return record === undefined ? (
      <Text size="sm">{t('record-form:nothing')}</Text>
    ) : (
      <FieldValues fields={fields[kind]} data={dataOf(record)} />
    );
  };
  const due = guardianDueAt !== null && <StatusBadge tone="action">{`${t('due')}: ${format.time(guardianDueAt)}`}</StatusBadge>;
  return (
    <>
      <Details referral={referral} person={person} />
      <div className="cards">
        {(person.ageGroup !== 'adult' || person.consent === 'unable') && (
          <Card title={t('kind.guardian')} aside={due}>
            {latest('guardian')}
            <Actions
              referralId={referralId}
              actions={[
                mayRecord(referral, 'guardian') && {
                  route: 'guardian',
                  title: t('guardian.record'),
                  fields: fields.guardian,
                  isPrimary: guardianDueAt !== null,
                },
              ]}
            />
          </Card>
        )}
        {person.consent === 'unable' && (
          <Card
            title={t('kind.capacity')}
            aside={person.awaitsCapacityAssessment && <StatusBadge tone="action">{t('needed')}</StatusBadge>}
          >
            {latest('capacity')}
            <Actions
              referralId={referralId}
              actions={[mayEdit && { route: 'capacity', title: t('capacity.record'), fields: fields.capacity }]}
            />
          </Card>
        )}
        <Card title={t('kind.age')}>
          {latest('age')}
          <Actions referralId={referralId} actions={[mayEdit && { route: 'age', title: t('age.record'), fields: fields.age }]} />
        </Card>
        <Card title={t('kind.asylum')}>
          {latest('asylum')}
          <Actions referralId={referralId} actions={[mayEdit && { route: 'asylum', title: t('asylum.record'), fields: fields.asylum }]} />
        </Card>
        <Card title={t('kind.whereabouts')}>
          {latest('whereabouts')}
          <Actions
            referralId={referralId}
            actions={[
              mayEdit && {
                route: 'whereabouts',
                title: t(person.isMissing ? 'found.record' : 'missing.record'),
                ...(!person.isMissing && { hint: t('missing.hint') }),
                fields: [note],
                fixed: { isMissing: !person.isMissing },
              },
            ]}
          />
        </Card>
      </div>
    </>
  );
}
