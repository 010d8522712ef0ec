import { Checkbox, NativeSelect, Stack, Text, TextInput } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { today } from '../../shared/form/fields.js';
import { FormButtons } from '../../shared/form/form-buttons.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { useDraft } from '../../shared/ui/form-state.js';
import { useLanguages } from '../../shared/ui/languages.js';

export type Report = components['schemas']['ReportView'];

interface Props {
  readonly country: string;
  /** The earlier edition, whose details the form starts with. */
  readonly replaced?: Report;
  /** `isUnchanged` means that the file was stored already, with other details than those typed. */
  readonly onDone: (report: Report, isUnchanged: boolean) => void;
  readonly onCancel: () => void;
}

/** A title or address that names a year belongs to one edition, so it is not carried over. */
const undated = (text: string | null | undefined): string => (text == null || /(19|20)\d\d/.test(text) ? '' : text);

/** Uploads a report, or a newer edition of one. */
export function ReportForm({ country, replaced, onDone, onCancel }: Props) {
  const { t } = useTranslation(['information', 'app']);
  const languages = useLanguages([]).filter(({ value }) => value.length === 2);
  const [file, setFile] = useState<File>();
  const [isCountryConfirmed, setCountryConfirmed] = useState(false);
  const [draft, saveDraft, clearDraft, sendsDraft] = useDraft(`report ${country} ${replaced?.reportId ?? ''}`, {
    publisher: replaced?.publisher ?? '',
    title: undated(replaced?.title),
    publishedOn: '',
    language: replaced?.language ?? 'en',
    address: undated(replaced?.address),
    licence: replaced?.licence ?? '',
  });
  const upload = api.useMutation('post', '/api/country-reports', sendsDraft);
  const send = async (): Promise<void> => {
    const { address, licence, ...required } = draft;
    const query = {
      ...required,
      ...(address.trim() !== '' && { address: address.trim() }),
      ...(licence.trim() !== '' && { licence }),
      ...(replaced !== undefined && { replaces: replaced.reportId }),
      ...(isCountryConfirmed && { countryConfirmed: 'true' as const }),
      country: replaced?.countries.join(',') ?? country,
    };
    const report = await upload.mutateAsync({
      params: { query },
      // Sends the raw file. The server tells its format from the content.
      body: file as unknown as string,
      bodySerializer: (body) => body,
      headers: { 'content-type': 'application/octet-stream' },
    });
    clearDraft();
    const typed = [draft.publisher.trim(), draft.title.trim(), draft.publishedOn, draft.language];
    onDone(
      report,
      [report.publisher, report.title, report.publishedOn, report.language].some((stored, index) => stored !== typed[index]),
    );
  };
  const field = (name: keyof typeof draft) => ({
    label: t(`field.${name}`),
    value: draft[name],
    error: fieldError(upload.error, `?${name}`),
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => saveDraft({ ...draft, [name]: currentTarget.value }),
  });
  const countryError = fieldError(upload.error, '?countryConfirmed');
  const submit = t(replaced === undefined ? 'report.upload' : 'report.replace');
  return (
    <CheckedForm aria-label={submit} error={upload.error} onSubmit={() => void send().catch(() => undefined)}>
      <Stack maw={560}>
        {replaced !== undefined && <Text size="sm">{t('report.outdating-explained')}</Text>}
        <TextInput
          type="file"
          accept=".pdf,.docx,.html,.htm"
          label={t('field.file')}
          description={t('field.file-explained')}
          required
          onChange={({ currentTarget }) => {
            setFile(currentTarget.files?.[0]);
            setCountryConfirmed(false);
            upload.reset();
          }}
        />
        {(countryError !== undefined || isCountryConfirmed) && (
          <Checkbox
            label={t('report.country-confirmed')}
            error={countryError}
            checked={isCountryConfirmed}
            onChange={({ currentTarget }) => setCountryConfirmed(currentTarget.checked)}
          />
        )}
        <TextInput {...field('publisher')} dir="auto" required maxLength={200} />
        <TextInput {...field('title')} dir="auto" required maxLength={300} />
        <TextInput
          {...field('publishedOn')}
          type="date"
          data-date="publishedOn"
          required
          min={replaced?.publishedOn}
          max={today()}
          maw={320}
        />
        <NativeSelect {...field('language')} data={languages} maw={320} />
        <TextInput {...field('address')} type="url" dir="ltr" maxLength={1_000} />
        <TextInput {...field('licence')} dir="auto" maxLength={200} />
        <FormButtons
          submit={submit}
          cancel={t('app:form.cancel')}
          isPending={upload.isPending}
          onCancel={() => {
            clearDraft();
            onCancel();
          }}
        />
      </Stack>
    </CheckedForm>
  );
}
