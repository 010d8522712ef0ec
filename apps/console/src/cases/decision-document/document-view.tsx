import { Button, Group, Stack, Text } from '@mantine/core';
import { useHotkeys } from '@mantine/hooks';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import type { Language } from '@safeguard/vocabulary/languages';
import { useQuery } from '@tanstack/react-query';
import { useRef, useState } from 'react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Loaded } from '../../shared/ui/loading.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { TranslationSelect } from '../../shared/ui/translation-select.js';
import { useDownload } from '../../shared/ui/use-download.js';
import { DocumentFrame } from './document-frame.js';

interface Props {
  readonly caseRef: string;
  /** Tells the case's documents apart: a decision's id, or `preview`. */
  readonly name: string;
  readonly fetchDocument: (query: {
    readonly format: 'html' | 'docx';
    readonly language: Language;
  }) => Promise<{ readonly data?: Blob; readonly error?: unknown }>;
  /** Further controls, shown first. */
  readonly children?: ReactNode;
}

/** Shows a decision document in the language that the user chooses, to read, print or download. */
export function DocumentView({ caseRef, name, fetchDocument, children }: Props) {
  const { t, i18n } = useTranslation(['decision-document', 'case']);
  const [language, setLanguage] = useState(i18n.language as Language);
  const frame = useRef<HTMLIFrameElement>(null);
  const html = useQuery({
    queryKey: ['decision document', caseRef, name, language],
    queryFn: async () => {
      const { data, error } = await fetchDocument({ format: 'html', language });
      // oxlint-disable-next-line typescript/only-throw-error -- the problem document, as `api.useQuery` throws it
      if (data === undefined) throw error;
      return data.text();
    },
    // The document names the person, and every read is logged.
    gcTime: 0,
    refetchOnWindowFocus: false,
  });
  const word = useDownload(`decision-${caseNumberOf(caseRef)}.docx`, () => fetchDocument({ format: 'docx', language }));
  const print = (): void => frame.current?.contentWindow?.print();
  useHotkeys([['mod+P', print]], []);
  return (
    <>
      {/* Printing the console's page would cut the frame's text at each page break. */}
      <Text className="only-on-paper">{t('print-explained')}</Text>
      <Stack className="not-on-paper">
        <Group align="flex-end" gap="xs">
          {children}
          <TranslationSelect
            label={t('language')}
            value={language}
            onChange={({ currentTarget }) => setLanguage(currentTarget.value as Language)}
          />
          <Button variant="default" disabled={html.data === undefined} onClick={print}>
            {t('print')}
          </Button>
          <Button variant="default" loading={word.isFetching} onClick={word.start}>
            {t('download')}
          </Button>
        </Group>
        {language !== i18n.language && <Text size="sm">{t('language-explained')}</Text>}
        {word.error !== undefined && <ProblemNotice error={word.error} />}
        <Loaded query={html}>{(page) => <DocumentFrame ref={frame} html={page} title={t('case:document.open')} />}</Loaded>
      </Stack>
    </>
  );
}
