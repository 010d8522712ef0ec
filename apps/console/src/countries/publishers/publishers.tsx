import { Anchor, Button, Group, Paper, Stack, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api } from '../../shared/api/client.js';
import { Loaded } from '../../shared/ui/loading.js';
import { SideNote } from '../../shared/ui/notes.js';
import { Page } from '../../shared/ui/page.js';
import { StatusBadge } from './status-badge.js';

/** The publishers that analysts added. */
export function Screen() {
  const { t } = useTranslation(['publishers', 'terms']);
  const publishers = api.useQuery('get', '/api/publishers');
  const add = (
    <Button component={Link} href="/publishers/new">
      {t('add')}
    </Button>
  );
  return (
    <Page title={t('publishers')} actions={add}>
      <Text maw={720}>{t('publishers.explained')}</Text>
      <Loaded query={publishers}>
        {({ items }) =>
          items.length === 0 ? (
            <Text c="dimmed">{t('publishers.none')}</Text>
          ) : (
            <Stack component="ul" gap="xs" p={0} m={0}>
              {items.map((one) => (
                <Paper component="li" key={one.publisherId} withBorder p="sm" style={{ overflowWrap: 'anywhere' }}>
                  <Group justify="space-between">
                    <Stack gap={2}>
                      <Anchor component={Link} href={`/publishers/${one.publisherId}`} fw={600}>
                        <bdi>{one.title}</bdi>
                      </Anchor>
                      <SideNote>
                        <bdi>{one.publisher}</bdi> · {t(`terms:${one.dimension as 'D1'}`)}
                      </SideNote>
                    </Stack>
                    <StatusBadge of={one} />
                  </Group>
                </Paper>
              ))}
            </Stack>
          )
        }
      </Loaded>
    </Page>
  );
}
