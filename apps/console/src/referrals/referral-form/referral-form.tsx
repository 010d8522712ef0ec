import { Alert, Anchor, Button, Fieldset, Group, Stack, Text } from '@mantine/core';
import type { AgeGroup } from '@safeguard/vocabulary/referral';
import { screeningResult } from '@safeguard/vocabulary/referral-screening';
import { useState } from 'react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useMechanisms } from '../../shared/app/mechanisms.js';
import { QueryErrors, Loaded } from '../../shared/ui/loading.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { FieldInputs, valueText } from '../../shared/form/field-inputs.js';
import { askedOf, bodyOf, localTimeOf, toFormValues } from '../../shared/form/fields.js';
import type { Field, FormValues } from '../../shared/form/fields.js';
import { StartAgain } from '../../shared/form/start-again.js';
import { useEdits } from '../../shared/form/use-edits.js';
import { Caution } from '../../shared/ui/notes.js';
import type { Mechanism } from '../referral-mechanism/mechanisms.js';
import { usePrintLanguages } from '../referral-printouts/languages.js';
import { useBedFields } from './bed-fields.js';
import { submissionOf, withOneUrgency } from './form-body.js';
import type { FormBody } from './form-body.js';
import { isAnonymous, useFormSections } from './form-fields.js';
import './referral-form.css';

interface Props {
  /** The name of the form's draft on this device. */
  readonly name: string;
  /** Initial values, from a saved draft or from a return. */
  readonly known?: object;
  readonly submit: (form: FormBody) => Promise<unknown>;
  readonly saveDraft?: (form: Record<string, unknown>) => Promise<unknown>;
}

const BED_AGREED = 'emergencyBed.personAgrees';

const mayNeedBed = (values: FormValues): boolean =>
  !isAnonymous(values) && ((values['urgency'] ?? []) as readonly string[]).some((need) => need === 'danger' || need === 'no-bed-tonight');

const wantsBed = (values: FormValues): boolean => mayNeedBed(values) && values[BED_AGREED] === true;

function isBedFieldAsked(name: string, values: FormValues): boolean {
  if (name === BED_AGREED) return mayNeedBed(values);
  return wantsBed(values) && (name !== 'emergencyBed.sharesContact' || (values['ageGroup'] === 'adult' && values['consent'] === 'given'));
}

const onForm = (fields: readonly Field[]): Field[] =>
  fields.map((field) => {
    const name = `emergencyBed.${field.name}`;
    return { ...field, name, isAsked: (values) => isBedFieldAsked(name, values) };
  });

function Part({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <Fieldset legend={title}>
      <Stack>{children}</Stack>
    </Fieldset>
  );
}

function Form({ mechanisms, name, known = {}, submit, saveDraft }: Props & { readonly mechanisms: readonly Mechanism[] }) {
  const { t, i18n } = useTranslation(['referral-form', 'referral-mechanism', 'app']);
  const sections = useFormSections(known);
  const sheets = usePrintLanguages();
  const choice: Field[] = [
    {
      name: 'mechanism',
      kind: 'choice',
      label: t('referral-mechanism:title'),
      options: mechanisms.map(({ id, title }) => ({ value: id, label: title })),
      isAsked: () => mechanisms.length > 1,
    },
  ];
  const bedIn = useBedFields();
  const fieldsIn = (country = ''): Field[] => [...choice, ...sections.all, ...onForm(bedIn(country))];
  const [openedAt] = useState(() => localTimeOf(new Date()));
  const draft = useEdits(name, toFormValues(fieldsIn(), known));
  const { conflicts, change: storeValues, clear: clearDraft } = draft;
  const values: FormValues = { encounteredAt: openedAt, ...draft.values };
  /** What another tab or device saved in the fields that were also edited here, once "Save draft" has pointed it out. */
  const [savedElsewhere, setSavedElsewhere] = useState<FormValues>({});
  const fields = fieldsIn((mechanisms.find(({ id }) => id === values['mechanism']) ?? mechanisms[0])?.state);
  const bed = fields.filter((field) => field.name.startsWith('emergencyBed.'));
  const [sending, setSending] = useState<'form' | 'draft'>();
  const [error, setError] = useState<unknown>();

  const entered = bodyOf(fields, values);
  const { screening = {}, language, rights, identity, emergencyBed } = entered as Partial<FormBody>;
  const isUnreachable = wantsBed(values) && identity?.contact?.safeWay === undefined && emergencyBed?.callback === undefined;
  const lacksSheet = sheets.query.isSuccess && language !== undefined && sheets.closestTo(language) === undefined;
  const sheetLanguage = rights?.language ?? sheets.closestTo(language) ?? i18n.language;
  const inputs = (some: readonly Field[]) => (
    <FieldInputs fields={some} typed={values} conflicts={conflicts} error={error} onChange={(next) => storeValues(withOneUrgency(next))} />
  );
  const send = (what: 'form' | 'draft', request: Promise<unknown>): void => {
    setSending(what);
    setError(undefined);
    void request.then(clearDraft, setError).finally(() => setSending(undefined));
  };
  const save = (): void => {
    setSavedElsewhere(conflicts);
    draft.acknowledgeConflicts();
    if (saveDraft !== undefined && Object.keys(conflicts).length === 0) send('draft', saveDraft(entered));
  };
  const anonymous = isAnonymous(values);
  const isChild = values['ageGroup'] === 'child' || values['ageGroup'] === 'in-doubt';
  return (
    <CheckedForm
      error={error}
      className="referral-form"
      onInvalid={draft.acknowledgeConflicts}
      onSubmit={() => {
        send(
          'form',
          submit(submissionOf(entered, { sheetVersion: sheets.query.data?.sheetVersion ?? 'unknown', language: sheetLanguage })),
        );
      }}
    >
      <Stack>
        <Text>{t('intro')}</Text>
        <StartAgain name={name} />
        <QueryErrors queries={[sheets.query]} />
        <Part title={t('part.encounter')}>
          {inputs([...choice, ...sections.encounter])}
          <div role="status">
            {(anonymous || isChild) && (
              <Alert color={anonymous ? 'yellow' : 'blue'} role="none">
                {t(anonymous ? 'anonymous.hint' : 'child.hint')}
              </Alert>
            )}
          </div>
        </Part>
        <Part title={t('part.person')}>{inputs(sections.person)}</Part>
        <Part title={t('part.situation')}>
          {inputs([...sections.situation, ...bed])}
          {isUnreachable && (
            <Alert color="yellow" role="status">
              {t('bed.unreachable')}
            </Alert>
          )}
        </Part>
        <Part title={t('part.rights')}>
          {lacksSheet && <Caution>{t('rights.missing')}</Caution>}
          <Anchor href={`/rights-sheet?language=${sheetLanguage}`} target="_blank" w="fit-content" underline="always">
            {t('rights.open')}
          </Anchor>
          <FieldInputs
            fields={sections.rights}
            typed={{ ...values, 'rights.language': sheetLanguage }}
            conflicts={conflicts}
            error={error}
            onChange={storeValues}
          />
        </Part>
        <details>
          <summary>{t('screening')}</summary>
          <Stack mt="xs">
            <Text size="sm">{t('screening.hint')}</Text>
            {sections.screening.map(({ title, fields: indicators }) => (
              <Part key={title} title={title}>
                {inputs(indicators)}
              </Part>
            ))}
            <Text fw={600} role="status">
              {t(`result.${screeningResult(screening, (values['ageGroup'] ?? 'adult') as AgeGroup)}`)}
            </Text>
          </Stack>
        </details>
        {askedOf(sections.more, values).length > 0 && (
          <details>
            <summary>{t('part.more')}</summary>
            <Stack mt="xs">{inputs(sections.more)}</Stack>
          </details>
        )}
        {fields
          .filter((field) => field.name in savedElsewhere)
          .map((field) => (
            <Alert key={field.name} color="yellow" role="alert" title={field.label}>
              {t('app:form.conflict', { value: valueText(field, savedElsewhere[field.name]) })}
            </Alert>
          ))}
        <Group>
          {/*
           * The referral records the rights sheet's version and language, so the button waits for them to load. A failed request does not
           * block it.
           */}
          <Button type="submit" loading={sending === 'form' || sheets.query.isLoading} disabled={sending === 'draft'}>
            {t(anonymous ? 'send.anonymous' : 'send')}
          </Button>
          {saveDraft !== undefined && (
            <Button variant="default" loading={sending === 'draft'} disabled={sending === 'form'} onClick={save}>
              {t('save-draft')}
            </Button>
          )}
        </Group>
      </Stack>
    </CheckedForm>
  );
}

/** The referral form, for a first responder and for an officer's own return. */
export function ReferralForm(props: Props) {
  const { t } = useTranslation('referral-mechanism');
  return (
    <Loaded query={useMechanisms()}>
      {({ items }) => (items.length === 0 ? <Text>{t('none')}</Text> : <Form {...props} mechanisms={items} />)}
    </Loaded>
  );
}
