import { Button, Group, Stack, Text, TextInput, Title } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';

/** A calendar program cannot sign in: it reads the deadlines at an address that nobody else is told. */
export function Calendar() {
  const { t } = useTranslation('alerts');
  const make = api.useMutation('post', '/api/subscriptions/calendar', { onSuccess: (): void => end.reset() });
  const end = api.useMutation('delete', '/api/subscriptions/calendar', { onSuccess: (): void => make.reset() });
  const error = make.error ?? end.error;
  return (
    <section aria-labelledby="calendar">
      <Title order={2} id="calendar" mb="xs">
        {t('calendar')}
      </Title>
      <Stack maw={560}>
        <Text>{t('calendar.explained')}</Text>
        {make.data !== undefined && (
          <TextInput
            label={t('calendar.address')}
            description={t('calendar.address-explained')}
            value={make.data.url}
            readOnly
            autoFocus
            dir="ltr"
            onFocus={({ currentTarget }) => currentTarget.select()}
          />
        )}
        {end.isSuccess && <Text role="status">{t('calendar.ended')}</Text>}
        {error !== null && <ProblemNotice error={error} isWrite />}
        <Group>
          <Button variant="default" loading={make.isPending} onClick={() => make.mutate({})}>
            {t('calendar.make')}
          </Button>
          <Button variant="default" loading={end.isPending} onClick={() => end.mutate({})}>
            {t('calendar.end')}
          </Button>
        </Group>
      </Stack>
    </section>
  );
}
