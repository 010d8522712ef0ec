import { Button, Group, Stack, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { useMe } from '../../shared/app/person.js';
import { ApiForm } from '../../shared/form/api-form.js';
import { NO_EDITS } from '../../shared/form/edits.js';
import { toFormValues } from '../../shared/form/fields.js';
import { useEdits } from '../../shared/form/use-edits.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { Confirmation } from '../../shared/ui/notes.js';
import { useOrganisationName } from '../../shared/ui/organisations.js';
import { Page } from '../../shared/ui/page.js';
import { useTextFields } from './text-fields.js';

const DRAFT = 'decision texts';

function TextsForm({ stored }: { readonly stored: components['schemas']['DecisionTextsView'] }) {
  const { t } = useTranslation('letterhead');
  const format = useFormat();
  const fields = useTextFields();
  const { organisation } = useMe();
  const ownName = useOrganisationName()(organisation);
  const states = api.useQuery('get', '/api/readiness/authority-states');
  const ownState = states.data?.items.find(({ authority }) => authority === organisation)?.state;
  // An authority whose State is not set chooses among all standard texts.
  const standards = states.isSuccess ? stored.standards.filter(({ state }) => ownState === undefined || state === ownState) : [];
  const [isSaved, setSaved] = useState(false);
  const recorded = { 'letterhead.name': ownName, ...toFormValues(fields, stored) };
  const { edits, values, change } = useEdits(DRAFT, recorded);
  /** Fills only empty fields, so that a click never replaces the authority's own words. */
  const fillFrom = (standard: object): void => {
    const own = Object.entries(values).filter(([, value]) => value !== '');
    change({ ...values, ...toFormValues(fields, standard), ...Object.fromEntries(own) });
  };
  return (
    <Stack maw={720}>
      <Text>{t('explained')}</Text>
      {standards.length > 0 && (
        <Group gap="xs">
          {standards.map((standard) => (
            <Button key={standard.state} variant="default" onClick={() => fillFrom(standard)}>
              {t('standard', { state: format.country(standard.state) })}
            </Button>
          ))}
          <Text size="sm">{t('standard-explained')}</Text>
        </Group>
      )}
      <ApiForm method="put" path="/api/decision-texts" draftName={DRAFT} fields={fields} initial={recorded} onDone={() => setSaved(true)} />
      {isSaved && edits === NO_EDITS && <Confirmation>{t('saved')}</Confirmation>}
    </Stack>
  );
}

/** Lets senior officers set the letterhead and the notices of remedies of their authority's decisions. */
export function Screen() {
  const { t } = useTranslation('letterhead');
  const found = api.useQuery('get', '/api/decision-texts');
  return (
    <Page title={t('title')}>
      <Loaded query={found}>{(stored) => <TextsForm stored={stored} />}</Loaded>
    </Page>
  );
}
