import { Alert, Button, Group, List, Stack, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useParams } from 'wouter';
import { api } from '../../shared/api/client.js';
import { slugOf } from '../../shared/api/problem.js';
import type { components } from '../../shared/api/schema.js';
import { useFacts } from '../../shared/facts/facts.js';
import { useLastRead } from '../../shared/ui/last-read.js';
import { arrow, comma, useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { Caution, Confirmation, SideNote } from '../../shared/ui/notes.js';
import { Page } from '../../shared/ui/page.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { useRegionName } from '../../shared/ui/region-names.js';
import { TextList } from '../../shared/ui/text-list.js';
import { TitledSection } from '../../shared/ui/titled-section.js';
import { useFigureWording } from '../world/figure-wording.js';
import { ChangeImpact } from '../world/change-impact.js';
import { CountryRemarks } from '../world/country-remarks.js';
import { Differences, EventDifferences } from './differences.js';
import { HeldValues } from './held-values.js';
import { SkippedContent } from './skipped-content.js';

type Import = components['schemas']['ImportView'];

/** Lists the open returns that would be reviewed again. */
function AffectedReturns({ found: { affectedReturns, affectedCountries } }: { readonly found: Import }) {
  const { t } = useTranslation('analyst');
  const format = useFormat();
  return (
    <TitledSection id="touched" title={t('import.touched', { count: format.atMost(affectedReturns) })}>
      <List>
        {affectedCountries
          .filter(({ returns }) => returns > 0)
          .map(({ country, returns }) => (
            <List.Item key={country}>
              {format.country(country)}: {format.atMost(returns)}
            </List.Item>
          ))}
      </List>
    </TitledSection>
  );
}

/**
 * Lists the risk levels that the file would lower, above the apply button. A truncated file raises no error and only yields lower counts.
 */
function Lowered({ lowered }: { readonly lowered: Import['lowered'] }) {
  const { t } = useTranslation(['analyst', 'terms']);
  const format = useFormat();
  const regionName = useRegionName();
  const { nameOf } = useFacts();
  if (lowered.length === 0) return null;
  return (
    <Caution>
      <Text fw={600}>{t('import.lowered')}</Text>
      <List size="sm">
        {lowered.map(({ country, region, dimension, from, to }) => (
          <List.Item key={`${country} ${region ?? ''} ${dimension}`}>
            {format.country(country)}
            {region !== null && ` (${regionName(region)})`} · {nameOf(dimension)} ·{' '}
            {arrow(t(`terms:level.${from}`), t(`terms:level.${to}`))}
          </List.Item>
        ))}
      </List>
    </Caution>
  );
}

/** Matches the note about per-capita values for countries that have no population on file. */
const WITHOUT_POPULATION = /^no population on file for (?<codes>[A-Z, ]+?)(?: and (?<more>\d+) more)?$/;

/** Translates a note about values that could not be calculated. */
function useNote(): (note: string) => string {
  const { t } = useTranslation('analyst');
  const format = useFormat();
  return (note) => {
    const { codes, more } = WITHOUT_POPULATION.exec(note)?.groups ?? {};
    if (codes === undefined) return note;
    const countries = codes.split(', ').map((code) => format.country(code));
    if (more !== undefined) countries.push(`+ ${format.number(Number(more))}`);
    return t('import.no-population', { countries: countries.join(comma()) });
  };
}

export function Screen() {
  const { importId = '' } = useParams();
  // The key remounts the page, so that the last import's result is cleared when the user follows the link to the held values.
  return <ImportPage key={importId} importId={importId} />;
}

/** Previews what a file would change, and applies it. Values that would lower a level need a second analyst. */
function ImportPage({ importId }: { readonly importId: string }) {
  const { t } = useTranslation('analyst');
  const format = useFormat();
  const noteOf = useNote();
  const params = { path: { importId } };
  const found = api.useQuery('get', '/api/indicator-imports/{importId}', { params });
  const read = useLastRead(`import ${importId}`, found.data?.loweredDigest);
  const apply = api.useMutation('post', '/api/indicator-imports/{importId}/application', {
    onError: async (error) => {
      if (slugOf(error) === 'import-outdated') read.set((await found.refetch()).data?.loweredDigest);
    },
  });
  const reject = api.useMutation('post', '/api/indicator-imports/{importId}/rejection', { onSuccess: () => apply.reset() });
  const waitingId = apply.data?.waitingImportId ?? null;
  const wording = useFigureWording();
  return (
    <Page title={found.data === undefined ? t('import') : `${found.data.publisher}, ${wording.edition(found.data.edition)}`}>
      <Loaded query={found}>
        {(file) => (
          <Stack gap="lg">
            {apply.isSuccess && waitingId !== importId && (
              <Confirmation>{t('import.done', { count: apply.data.changedCountries.length })}</Confirmation>
            )}
            {waitingId !== null && waitingId !== importId && <HeldValues importId={waitingId} />}
            {file.awaitsSecondAnalyst && (
              <Alert color="yellow" role="status">
                {t('import.waits')}
              </Alert>
            )}
            <Text>
              {t('import.read', {
                rows: format.number(file.rowsRead),
                values: format.number(file.values),
                missing: format.number(file.missing),
                changes: format.number(file.changes),
              })}
            </Text>
            <SideNote>{t('import.licence', { licence: file.licence })}</SideNote>
            <SkippedContent found={file} />
            <CountryRemarks remarks={file.remarks} />
            {file.status === 'previewed' && (
              <>
                <ChangeImpact impact={file} />
                <AffectedReturns found={file} />
                <Lowered lowered={file.lowered} />
                {file.isLook === false && (
                  <Caution>
                    {t('import.no-look')} {file.lacksCountries && t('import.lacks-countries')}
                  </Caution>
                )}
                {apply.error !== null && <ProblemNotice error={apply.error} isWrite />}
                {reject.error !== null && <ProblemNotice error={reject.error} isWrite />}
                <Group>
                  <Button
                    loading={apply.isPending}
                    onClick={() => apply.mutate({ params, body: { loweredSeen: read.get() ?? file.loweredDigest } })}
                  >
                    {t(file.awaitsSecondAnalyst ? 'override.agree' : 'import.apply')}
                  </Button>
                  {file.awaitsSecondAnalyst && (
                    <Button variant="default" loading={reject.isPending} onClick={() => reject.mutate({ params })}>
                      {t('import.reject')}
                    </Button>
                  )}
                </Group>
              </>
            )}
            {file.notes.length > 0 && <TextList size="sm" items={file.notes.map((note) => noteOf(note))} />}
            <EventDifferences differences={file.eventDifferences} />
            <Differences differences={file.differences} all={file.changes} />
          </Stack>
        )}
      </Loaded>
    </Page>
  );
}
