import { Button, Group, Text } from '@mantine/core';
import { PERSON_LANGUAGE_NAMES } from '@safeguard/vocabulary/languages';
import type { PersonLanguage } from '@safeguard/vocabulary/languages';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { client } from '../../shared/api/client.js';
import { TitledSection } from '../../shared/ui/titled-section.js';
import { TranslationSelect } from '../../shared/ui/translation-select.js';
import { download } from '../../shared/ui/download.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { ProveIdentity } from '../../shared/ui/prove-identity.js';
import { SamePerson } from './same-person.js';

const TYPES = { html: 'text/html', json: 'application/json', zip: 'application/zip' } as const;

/** The person's other cases to include, and which person to export from a case with several people. */
interface Chosen {
  readonly also: readonly string[];
  readonly persons: readonly string[];
}

/** `language` is the language of the export's human-readable part. An empty string means the person's own language. */
function fetchExport(form: keyof typeof TYPES, caseRef: string, { also, persons }: Chosen, language: PersonLanguage | '') {
  const path = { caseRef };
  const others = {
    ...(also.length === 0 ? {} : { also: also.join(',') }),
    ...(persons.length === 0 ? {} : { persons: persons.join(',') }),
  };
  const params = { path, query: { ...others, ...(language === '' ? {} : { language }) } };
  if (form === 'zip') return client.GET('/api/returns/{caseRef}/subject-export/archive', { params, parseAs: 'blob' });
  if (form === 'json') return client.GET('/api/returns/{caseRef}/subject-export', { params: { path, query: others }, parseAs: 'text' });
  return client.GET('/api/returns/{caseRef}/subject-export/page', { params, parseAs: 'text' });
}

/** Exports everything recorded about the person, as a readable page, as data or as an archive. */
export function Export({ caseRef }: { readonly caseRef: string }) {
  const { t } = useTranslation('protection');
  const [language, setLanguage] = useState<PersonLanguage | ''>('');
  const [error, setError] = useState<unknown>();
  const [isFetching, setFetching] = useState(false);
  const [also, setAlso] = useState<readonly string[]>([]);
  const [whose, setWhose] = useState<Readonly<Record<string, string>>>({});
  const fetchAs = async (form: keyof typeof TYPES): Promise<void> => {
    setFetching(true);
    setError(undefined);
    try {
      // Ignores a person who was chosen on a case that is no longer included.
      const persons = [caseRef, ...also].flatMap((each) => whose[each] ?? []);
      const { data, error: problem } = await fetchExport(form, caseRef, { also, persons }, language);
      // The file is named after the case reference, so that its name reveals nothing about the person.
      if (data === undefined) setError(problem);
      else download(`${caseRef}.${form}`, TYPES[form], data);
    } catch (networkError) {
      setError(networkError);
    }
    setFetching(false);
  };
  return (
    <TitledSection id="export" title={t('export')}>
      <Text mb="xs">{t('export.explained')}</Text>
      <ProveIdentity />
      <SamePerson
        caseRef={caseRef}
        added={also}
        onAdd={setAlso}
        whose={whose}
        onChoose={(file, person) => setWhose((before) => ({ ...before, [file]: person }))}
      />
      <TranslationSelect
        w="fit-content"
        mb="xs"
        label={t('export.language')}
        value={language}
        names={{ '': t('export.own-language'), ...PERSON_LANGUAGE_NAMES }}
        onChange={({ currentTarget }) => setLanguage(currentTarget.value as typeof language)}
      />
      <Group>
        <Button loading={isFetching} onClick={() => void fetchAs('html')}>
          {t('export.page')}
        </Button>
        <Button variant="default" loading={isFetching} onClick={() => void fetchAs('json')}>
          {t('export.data')}
        </Button>
        <Button variant="default" loading={isFetching} onClick={() => void fetchAs('zip')}>
          {t('export.archive')}
        </Button>
      </Group>
      {error !== undefined && <ProblemNotice error={error} />}
    </TitledSection>
  );
}
