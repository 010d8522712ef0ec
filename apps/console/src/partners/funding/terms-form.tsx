import { Button, Group, NativeSelect, Stack, Text, TextInput, Title } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { parseNumber } from '../../shared/form/amounts.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { useCountries } from '../../shared/ui/countries.js';
import { useDraft } from '../../shared/ui/form-state.js';

const EMPTY = { country: '', payer: '', currency: 'EUR', most: '', months: '', paidWithinDays: '' };
type Name = keyof typeof EMPTY;

/** Sets the terms for one country, or the default terms. New terms replace the previous ones for future requests. */
export function TermsForm() {
  const { t, i18n } = useTranslation('funding');
  const countries = useCountries();
  const [draft, saveDraft, clearDraft] = useDraft('funding terms', EMPTY);
  const set = api.useMutation('post', '/api/funding-terms');
  const save = async (): Promise<void> => {
    const { country, payer, currency, most, months, paidWithinDays } = draft;
    // A number field would read the German 2.000 as 2. The server refuses an amount that cannot be read.
    const amount = parseNumber(most, 0, i18n.language) ?? Number.NaN;
    const terms = { payer, currency, most: amount, months: Number(months), paidWithinDays: Number(paidWithinDays) };
    await set.mutateAsync({ body: { ...terms, ...(country === '' ? {} : { country }) } });
    clearDraft();
  };
  const field = (name: Name) => ({
    label: t(name),
    value: draft[name],
    error: fieldError(set.error, `#/${name}`),
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => saveDraft({ ...draft, [name]: currentTarget.value }),
  });
  return (
    <CheckedForm aria-labelledby="terms" error={set.error} onSubmit={() => void save().catch(() => undefined)}>
      <Title order={2} id="terms" mb="xs">
        {t('say')}
      </Title>
      <Stack maw={480}>
        <NativeSelect
          {...field('country')}
          description={t('country-explained')}
          data={[{ value: '', label: t('elsewhere') }, ...countries]}
        />
        <TextInput {...field('payer')} description={t('payer-explained')} required maxLength={160} />
        <Group grow align="flex-end">
          <TextInput {...field('most')} inputMode="numeric" autoComplete="off" required />
          <TextInput {...field('currency')} required minLength={3} maxLength={3} autoCapitalize="characters" />
        </Group>
        <TextInput {...field('months')} type="number" min={1} max={36} required />
        <TextInput {...field('paidWithinDays')} type="number" min={0} max={180} required />
        <Button type="submit" w="fit-content" loading={set.isPending}>
          {t('save')}
        </Button>
        {set.isSuccess && <Text role="status">{t('saved')}</Text>}
      </Stack>
    </CheckedForm>
  );
}
