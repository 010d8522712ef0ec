import { ActionIcon, Box, Button, Flex, Group, NativeSelect, Paper, SimpleGrid, Stack, Text } from '@mantine/core';
import { lazy, Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { Page } from '../../shared/ui/page.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';

const Offer = lazy(async () => ({ default: (await import('../offer/offer.js')).Offer }));
const ContactDetails = lazy(async () => ({ default: (await import('../offer/contact-details.js')).ContactDetails }));
const Declaration = lazy(() => import('../directory/conflicts.js'));

const DAYS = 28;
type Service = components['schemas']['ServiceViewDto'];

/** Monday is 0. */
const weekdayOf = (day: string): number => (new Date(`${day}T00:00:00Z`).getUTCDay() + 6) % 7;

/** Shows the free places on each coming day, one week per row. One tap adds or removes a place. */
function Days({ partnerId, serviceId }: { readonly partnerId: string; readonly serviceId: string }) {
  const { t } = useTranslation('partner');
  const format = useFormat();
  const params = { path: { id: partnerId, serviceId } };
  const counted = api.useQuery('get', '/api/partners/{id}/services/{serviceId}/free-places', {
    params: { ...params, query: { days: DAYS } },
  });
  // The mutation stays pending until the new number is shown, because the next tap adds to or subtracts from that number.
  const count = api.useMutation('post', '/api/partners/{id}/services/{serviceId}/free-places', { onSuccess: () => counted.refetch() });
  const adjust = (day: string, seen: number, by: number) => () => count.mutate({ params, body: { free: seen + by, seen, from: day } });
  return (
    <Loaded query={counted}>
      {({ days }) => (
        <Stack gap="xs">
          {count.error !== null && <ProblemNotice error={count.error} isWrite />}
          <SimpleGrid cols={{ base: 1, xs: 2, sm: 3, lg: 7 }} spacing="xs">
            {Array.from({ length: weekdayOf(days[0]?.day ?? '2024-01-01') }, (_, index) => (
              <Box key={index} visibleFrom="lg" />
            ))}
            {days.map(({ day, free }) => (
              <Paper key={day} withBorder py="xs" px={{ base: 'xs', lg: 4 }}>
                <Flex direction={{ base: 'row', lg: 'column' }} justify="space-between" align="center" gap="xs">
                  <Box ta={{ lg: 'center' }}>
                    <Text size="sm">{format.weekday(day)}</Text>
                    <Text fw={600}>{format.number(free)}</Text>
                  </Box>
                  <Group wrap="nowrap" gap="xs">
                    <ActionIcon
                      size="xl"
                      variant="default"
                      disabled={free === 0 || count.isPending}
                      aria-label={t('places.fewer', { day: format.day(day) })}
                      onClick={adjust(day, free, -1)}
                    >
                      −
                    </ActionIcon>
                    <ActionIcon
                      size="xl"
                      variant="default"
                      disabled={count.isPending}
                      aria-label={t('places.more', { day: format.day(day) })}
                      onClick={adjust(day, free, 1)}
                    >
                      +
                    </ActionIcon>
                  </Group>
                </Flex>
              </Paper>
            ))}
          </SimpleGrid>
        </Stack>
      )}
    </Loaded>
  );
}

/** Shelter is the default, because its capacity changes most often. */
const firstOf = (services: readonly Service[]): string | null =>
  (services.find(({ code }) => code === 'SV-03') ?? services[0])?.serviceId ?? null;

function Places({ partnerId }: { readonly partnerId: string }) {
  const { t } = useTranslation(['partner', 'terms']);
  const format = useFormat();
  const [chosen, setChosen] = useState<string | null>(null);
  const offered = api.useQuery('get', '/api/partners/{id}/services', { params: { path: { id: partnerId } } });
  const confirmCounts = api.useMutation('post', '/api/partners/{id}/counted');
  return (
    <Loaded query={offered}>
      {({ items }) => {
        const serviceId = chosen ?? firstOf(items);
        return (
          <Stack>
            <Group align="flex-end">
              <NativeSelect
                flex="1 1 18rem"
                maw={480}
                label={t('places.service')}
                value={serviceId ?? ''}
                onChange={({ currentTarget }) => setChosen(currentTarget.value)}
                data={items.map((service) => ({
                  value: service.serviceId,
                  label: `${t(`terms:${service.code}`)} · ${format.country(service.country)}`,
                }))}
              />
              <Button
                variant="default"
                loading={confirmCounts.isPending}
                disabled={confirmCounts.isSuccess}
                onClick={() => confirmCounts.mutate({ params: { path: { id: partnerId } } })}
              >
                {t('places.right')}
              </Button>
            </Group>
            {confirmCounts.error !== null && <ProblemNotice error={confirmCounts.error} isWrite />}
            {serviceId !== null && <Days partnerId={partnerId} serviceId={serviceId} />}
          </Stack>
        );
      }}
    </Loaded>
  );
}

/** Lets the coordinator count free places, which are also used by people outside this system. */
export function Screen() {
  const { t } = useTranslation('partner');
  const own = api.useQuery('get', '/api/partners');
  return (
    <Page title={t('menu.places')}>
      <Text>{t('places.explained')}</Text>
      <Loaded query={own}>
        {({ items }) =>
          items.map((partner) => (
            <Stack key={partner.partnerId} gap="xl">
              <Places partnerId={partner.partnerId} />
              <Suspense>
                <Offer partner={partner} />
                <ContactDetails partner={partner} />
                <Declaration partner={partner} />
              </Suspense>
            </Stack>
          ))
        }
      </Loaded>
    </Page>
  );
}
