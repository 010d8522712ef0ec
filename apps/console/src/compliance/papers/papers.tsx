import { Button, Group, Paper, Stack, Text, Title } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { client } from '../../shared/api/client.js';
import { Caution } from '../../shared/ui/notes.js';
import { Page } from '../../shared/ui/page.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { useDownload } from '../../shared/ui/use-download.js';

const PAPERS = ['processing-record', 'impact-assessment', 'partner-agreement', 'code-of-conduct', 'accessibility-statement'] as const;
const LANGUAGES = ['en', 'de'] as const;

function Download({ paper, language }: { readonly paper: (typeof PAPERS)[number]; readonly language: (typeof LANGUAGES)[number] }) {
  const { t } = useTranslation('papers');
  const file = useDownload(`${paper}-${language}.docx`, () =>
    client.GET('/api/papers/{paper}', { params: { path: { paper }, query: { language } }, parseAs: 'blob' }),
  );
  const label = t(`download.${language}`);
  return (
    <>
      <Button variant="default" loading={file.isFetching} aria-label={`${label}: ${t(paper)}`} onClick={file.start}>
        {label}
      </Button>
      {file.error !== undefined && <ProblemNotice error={file.error} />}
    </>
  );
}

/** Offers each draft paper as a Word file. */
export function Screen() {
  const { t } = useTranslation('papers');
  return (
    <Page title={t('menu')}>
      <Stack maw={760}>
        <Caution>{t('draft')}</Caution>
        {PAPERS.map((paper) => (
          <Paper key={paper} withBorder p="md" component="section" aria-labelledby={paper}>
            <Stack gap="xs">
              <Title order={2} id={paper} style={{ overflowWrap: 'anywhere' }}>
                {t(paper)}
              </Title>
              <Text size="sm">{t(`${paper}.explained`)}</Text>
              <Group gap="xs">
                {LANGUAGES.map((language) => (
                  <Download key={language} paper={paper} language={language} />
                ))}
              </Group>
            </Stack>
          </Paper>
        ))}
      </Stack>
    </Page>
  );
}
