import { Button, Group, NativeSelect, Stack, Text, TextInput, Title } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { useCountries } from '../../shared/ui/countries.js';
import { useKept } from '../../shared/ui/form-state.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';

const EMPTY = { country: '', payer: '', currency: 'EUR', most: '', months: '', paidWithinDays: '' };
type Name = keyof typeof EMPTY;

/** Terms for one country, or for wherever nothing else is said; said again they replace those before, for requests from then on. */
export function TermsForm() {
  const { t } = useTranslation('funding');
  const countries = useCountries();
  const [typed, keep, forget] = useKept('funding terms', EMPTY);
  const set = api.useMutation('post', '/api/funding-terms');
  const save = async (): Promise<void> => {
    const { country, payer, currency, most, months, paidWithinDays } = typed;
    const terms = { payer, currency, most: Number(most), months: Number(months), paidWithinDays: Number(paidWithinDays) };
    await set.mutateAsync({ body: { ...terms, ...(country === '' ? {} : { country }) } });
    forget();
  };
  const field = (name: Name) => ({
    label: t(name),
    value: typed[name],
    error: fieldError(set.error, `#/${name}`),
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => keep({ ...typed, [name]: currentTarget.value }),
  });
  return (
    <form
      aria-labelledby="terms"
      onSubmit={(event) => {
        event.preventDefault();
        save().catch(() => undefined); // shown below
      }}
    >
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
          <TextInput {...field('most')} type="number" min={1} required />
          <TextInput {...field('currency')} required minLength={3} maxLength={3} autoCapitalize="characters" />
        </Group>
        <TextInput {...field('months')} type="number" min={1} max={36} required />
        <TextInput {...field('paidWithinDays')} type="number" min={0} max={180} required />
        {set.error !== null && <ProblemNotice error={set.error} isWrite />}
        <Button type="submit" w="fit-content" loading={set.isPending}>
          {t('save')}
        </Button>
        {set.isSuccess && <Text role="status">{t('saved')}</Text>}
      </Stack>
    </form>
  );
}
