import { Anchor, Badge, Group, Paper, Stack, Title } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api, BY_CURSOR } from '../../shared/api/client.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { LongList } from '../../shared/ui/long-list.js';
import { SideNote } from '../../shared/ui/notes.js';
import { Page } from '../../shared/ui/page.js';
import { useFigureWording } from '../world/figure-wording.js';
import { Feeds } from './feeds.js';
import { FileForm } from './file-form.js';

/** Imports new editions of the publishers' figures. A file is previewed first, and applied after its effect has been reviewed. */
export function Screen() {
  const { t } = useTranslation('analyst');
  const format = useFormat();
  const wording = useFigureWording();
  const sources = api.useQuery('get', '/api/indicator-imports/sources');
  const imports = api.useInfiniteQuery('get', '/api/indicator-imports', { params: { query: {} } }, BY_CURSOR);
  return (
    <Page title={t('menu.imports')}>
      <Feeds />
      <Title order={2}>{t('file.upload')}</Title>
      <Loaded query={sources}>{({ items }) => <FileForm sources={items} />}</Loaded>
      <Title order={2}>{t('imports')}</Title>
      <Loaded query={imports}>
        {({ pages }) => (
          <LongList
            label={t('imports')}
            items={pages.flatMap((page) => page.items)}
            keyOf={({ importId }) => importId}
            rowHeight={78}
            more={imports}
            empty={t('imports.none')}
          >
            {({ importId, publisher, edition, status, previewedAt, awaitsSecondAnalyst }) => (
              <Paper withBorder p="sm" mb="xs">
                <Group justify="space-between">
                  <Stack gap={2}>
                    <Anchor component={Link} href={`/indicator-imports/${importId}`} fw={600} lang="en">
                      {publisher}, {wording.edition(edition)}
                    </Anchor>
                    <SideNote>{format.time(previewedAt)}</SideNote>
                  </Stack>
                  <Badge variant="dot" tt="none" color={status === 'applied' ? 'green' : 'yellow'}>
                    {t(awaitsSecondAnalyst ? 'import.waiting' : `import.${status}`)}
                  </Badge>
                </Group>
              </Paper>
            )}
          </LongList>
        )}
      </Loaded>
    </Page>
  );
}
