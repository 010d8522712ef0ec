import { Button, Group, Paper, Stack, TextInput } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useLocation } from 'wouter';
import { api } from '../../../shared/api/client.js';
import { CheckedForm } from '../../../shared/form/checked-form.js';
import { fieldError } from '../../../shared/refusals/refusal.js';
import { useDraft } from '../../../shared/ui/form-state.js';
import { LanguageSelect } from '../../../shared/ui/language-select.js';
import { NO_PLACE, PlaceFields } from './place-fields.js';

const EMPTY = { name: '', organisation: '', place: NO_PLACE, languages: [] as string[] };

/** Adds a partner with the status "invited". It receives no requests until it is vetted. */
export function NewPartner({ onCancel }: { readonly onCancel: () => void }) {
  const { t } = useTranslation('operator');
  const [, navigate] = useLocation();
  const [draft, saveDraft, clearDraft] = useDraft('new partner', EMPTY);
  const create = api.useMutation('post', '/api/partners');
  const send = async (): Promise<void> => {
    const { name, organisation, place, languages } = draft;
    const { partnerId } = await create.mutateAsync({ body: { name, organisation, languages, places: [place] } });
    clearDraft();
    navigate(`/partners/${partnerId}`);
  };
  const field = (name: 'name' | 'organisation') => ({
    label: t(`partner.${name}`),
    required: true,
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
          <TextInput {...field('name')} maxLength={160} />
          <TextInput {...field('organisation')} description={t('partner.organisation-explained')} maxLength={64} />
          <PlaceFields place={draft.place} say={(place) => saveDraft({ ...draft, place })} error={create.error} />
          <LanguageSelect
            label={t('partner.languages')}
            description={t('partner.languages-explained')}
            value={draft.languages}
            error={fieldError(create.error, '#/languages')}
            onChange={(languages) => saveDraft({ ...draft, languages })}
          />
          <Group>
            <Button type="submit" loading={create.isPending}>
              {t('partner.add')}
            </Button>
            <Button variant="default" onClick={onCancel}>
              {t('cancel')}
            </Button>
          </Group>
        </Stack>
      </CheckedForm>
    </Paper>
  );
}
