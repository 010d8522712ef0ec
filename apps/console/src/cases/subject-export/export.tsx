import { Button, Group, NativeSelect, Text, Title } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { client } from '../../shared/api/client.js';
import { LANGUAGES } from '../../shared/app/language.js';
import type { Language } from '../../shared/app/language.js';
import { download } from '../../shared/ui/download.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { ProveIdentity } from '../../shared/ui/prove-identity.js';
import { SamePerson } from './same-person.js';

const TYPES = { html: 'text/html', json: 'application/json', zip: 'application/zip' } as const;

/** Other files of the same person, and who it is where several people are on a file. */
interface Chosen {
  readonly also: readonly string[];
  readonly persons: readonly string[];
}

/** `language`: of the part to read; empty for the person's own. */
function fetchExport(form: keyof typeof TYPES, caseRef: string, { also, persons }: Chosen, language: Language | '') {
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

/** Everything on record about the person: to read, to hand over, to carry elsewhere. */
export function Export({ caseRef }: { readonly caseRef: string }) {
  const { t } = useTranslation('protection');
  const [language, setLanguage] = useState<Language | ''>('');
  const [error, setError] = useState<unknown>();
  const [isFetching, setFetching] = useState(false);
  const [also, setAlso] = useState<readonly string[]>([]);
  const [whose, setWhose] = useState<Readonly<Record<string, string>>>({});
  const fetchAs = async (form: keyof typeof TYPES): Promise<void> => {
    setFetching(true);
    setError(undefined);
    try {
      // Whoever was chosen on a file that is not added after all is nobody of the others.
      const persons = [caseRef, ...also].flatMap((each) => whose[each] ?? []);
      const { data, error: problem } = await fetchExport(form, caseRef, { also, persons }, language);
      // The name of the file is the reference: nothing of the person stands in it.
      if (data === undefined) setError(problem);
      else download(`${caseRef}.${form}`, TYPES[form], data);
    } catch (unreached) {
      setError(unreached);
    }
    setFetching(false);
  };
  return (
    <section aria-labelledby="export">
      <Title order={2} id="export" mb="xs">
        {t('export')}
      </Title>
      <Text mb="xs">{t('export.explained')}</Text>
      <ProveIdentity />
      <SamePerson
        caseRef={caseRef}
        added={also}
        onAdd={setAlso}
        whose={whose}
        onChoose={(file, person) => setWhose((before) => ({ ...before, [file]: person }))}
      />
      <NativeSelect
        w="fit-content"
        mb="xs"
        label={t('export.language')}
        value={language}
        data={[{ value: '', label: t('export.own-language') }, ...Object.entries(LANGUAGES).map(([value, label]) => ({ value, label }))]}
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
    </section>
  );
}
