import { Button, Group, NativeSelect, Stack, Textarea, TextInput } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { useMe } from '../../shared/app/person.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { useCountries } from '../../shared/ui/countries.js';
import { useKept } from '../../shared/ui/form-state.js';

type Order = components['schemas']['SuspensionOrderDto'];
export type Answer = components['schemas']['SuspensionAnswer'];

const OF_MONITOR = { organisation: '', country: '', source: 'monitor', document: '', reasons: '' };
const OF_AUTHORITY = { ...OF_MONITOR, source: 'authority' };

/** Binds at once: whoever orders it is told how many returns it holds up. */
export function OrderForm({ onDone, onCancel }: { readonly onDone: (answer: Answer) => void; readonly onCancel: () => void }) {
  const { t } = useTranslation('suspensions');
  const { roles, organisationNames } = useMe();
  const isMonitor = roles.includes('monitor');
  const own = isMonitor ? 'monitor' : 'authority';
  const [typed, keep, forget] = useKept('suspension', isMonitor ? OF_MONITOR : OF_AUTHORITY);
  const order = api.useMutation('post', '/api/suspensions');
  const send = async (): Promise<void> => {
    const filled = Object.fromEntries(Object.entries(typed).filter(([, value]) => value !== ''));
    const answer = await order.mutateAsync({ body: filled as unknown as Order });
    forget();
    onDone(answer);
  };
  const field = (name: keyof typeof OF_MONITOR) => ({
    label: t(name),
    value: typed[name],
    error: fieldError(order.error, `#/${name}`),
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => keep({ ...typed, [name]: currentTarget.value }),
  });
  const countries = useCountries();
  return (
    <CheckedForm
      error={order.error}
      aria-label={t('order')}
      onSubmit={() => {
        send().catch(() => undefined); // shown in the summary
      }}
    >
      <Stack maw={560}>
        {isMonitor && (
          <>
            {/* Offered, and still typed: an authority that nobody named has to be stopped too. */}
            <TextInput
              {...field('organisation')}
              description={t('organisation.explained')}
              maxLength={100}
              list="organisations"
              autoComplete="off"
            />
            <datalist id="organisations">
              {Object.entries(organisationNames).map(([id, name]) => (
                <option key={id} value={id}>
                  {name}
                </option>
              ))}
            </datalist>
          </>
        )}
        <NativeSelect {...field('country')} data={[{ value: '', label: t('everywhere') }, ...countries]} />
        <NativeSelect {...field('source')} data={([own, 'court'] as const).map((value) => ({ value, label: t(`source.${value}`) }))} />
        <TextInput {...field('document')} description={t('document.explained')} maxLength={200} required={typed.source === 'court'} />
        <Textarea {...field('reasons')} autosize minRows={3} required minLength={20} maxLength={4_000} />
        <Group>
          <Button type="submit" color="red" loading={order.isPending}>
            {t('order')}
          </Button>
          <Button variant="default" onClick={onCancel}>
            {t('cancel')}
          </Button>
        </Group>
      </Stack>
    </CheckedForm>
  );
}
