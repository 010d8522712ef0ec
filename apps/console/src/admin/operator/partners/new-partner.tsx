import { Paper, Stack, TextInput } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useLocation } from 'wouter';
import { api } from '../../../shared/api/client.js';
import { useMe } from '../../../shared/app/person.js';
import { CheckedForm } from '../../../shared/form/checked-form.js';
import { FormButtons } from '../../../shared/form/form-buttons.js';
import { fieldError } from '../../../shared/refusals/refusal.js';
import { useDraft } from '../../../shared/ui/form-state.js';
import { LanguageSelect } from '../../../shared/ui/language-select.js';
import { NO_PLACE, PlaceFields } from './place-fields.js';

const EMPTY = { name: '', organisation: '', contactEmail: '', place: NO_PLACE, languages: [] as string[] };

/** Adds a partner with the status "invited". It receives no requests until it is vetted. */
export function NewPartner({ onCancel }: { readonly onCancel: () => void }) {
  const { t } = useTranslation(['operator', 'offer']);
  const me = useMe();
  const [, navigate] = useLocation();
  const [draft, saveDraft, clearDraft, sendsDraft] = useDraft('new partner', EMPTY);
  const create = api.useMutation('post', '/api/partners', sendsDraft);
  const send = async (): Promise<void> => {
    const { name, organisation, contactEmail, place, languages } = draft;
    const places = [{ ...place, label: place.label === '' ? name.slice(0, 80) : place.label }];
    const body = { name, languages, places, ...(organisation && { organisation }), ...(contactEmail && { contactEmail }) };
    const { partnerId } = await create.mutateAsync({ body });
    clearDraft();
    navigate(`/partners/${partnerId}`);
  };
  const field = (name: 'name' | 'organisation' | 'contactEmail') => ({
    value: draft[name],
    error: fieldError(create.error, `#/${name}`),
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => saveDraft({ ...draft, [name]: currentTarget.value }),
  });
  return (
    <Paper withBorder p="md">
      <CheckedForm
        error={create.error}
        aria-label={t('partner.add')}
        onSubmit={() => {
          send().catch(() => undefined); // The error summary shows the failure.
        }}
      >
        <Stack maw={480}>
          <TextInput {...field('name')} label={t('partner.name')} required maxLength={160} />
          {me.may('partner.exchange') && (
            <TextInput
              {...field('organisation')}
              label={t('partner.organisation')}
              description={t('partner.organisation-explained')}
              maxLength={63}
            />
          )}
          <TextInput {...field('contactEmail')} label={t('offer:contactEmail')} type="email" />
          <PlaceFields isFirst place={draft.place} say={(place) => saveDraft({ ...draft, place })} error={create.error} />
          <LanguageSelect
            label={t('partner.languages')}
            description={t('partner.languages-explained')}
            value={draft.languages}
            error={fieldError(create.error, '#/languages')}
            onChange={(languages) => saveDraft({ ...draft, languages })}
          />
          <FormButtons submit={t('partner.add')} cancel={t('cancel')} isPending={create.isPending} onCancel={onCancel} />
        </Stack>
      </CheckedForm>
    </Paper>
  );
}
