import { Anchor, Button, Group, NativeSelect, SimpleGrid, Text } from '@mantine/core';
import type { UseQueryResult } from '@tanstack/react-query';
import { Printer } from 'lucide-react';
import { useState } from 'react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { client } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { Failed, Loaded } from '../../shared/ui/loading.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { useDownload } from '../../shared/ui/use-download.js';
import { usePrintLanguages } from './languages.js';
import './printout.css';

/** `isForPerson`: only the person's language is printed. The user's own is there to read along. */
export interface SheetProps {
  readonly language: string;
  readonly isForPerson: boolean;
}

export function Sheet({
  query,
  isForPerson,
}: {
  readonly query: UseQueryResult<components['schemas']['PrintoutView'], unknown>;
  readonly isForPerson: boolean;
}) {
  return (
    <Loaded query={query}>
      {({ language, direction, title, sections, blankLine }) => (
        <article lang={language} dir={direction} className={isForPerson ? 'printout' : 'printout not-on-paper'}>
          <h2>{title}</h2>
          {sections.map(({ heading, paragraphs, quotation }) => (
            <div key={heading ?? ''}>
              {heading !== undefined && <h3>{heading}</h3>}
              {paragraphs.map((paragraph) => (
                <p key={paragraph}>{paragraph}</p>
              ))}
              {quotation !== undefined && <blockquote dir="auto">{quotation}</blockquote>}
            </div>
          ))}
          <p className="blank-line">{blankLine}</p>
        </article>
      )}
    </Loaded>
  );
}

export function PrintButton() {
  const { t } = useTranslation('referral-printouts');
  return (
    <Button leftSection={<Printer size={16} />} onClick={() => window.print()}>
      {t('print')}
    </Button>
  );
}

function MissingLanguage() {
  const { t } = useTranslation('referral-printouts');
  const template = useDownload('en.yaml', () => client.GET('/api/referral-languages/template', { parseAs: 'blob' }));
  return (
    <div className="not-on-paper">
      <Text size="sm">
        {t('missing')}{' '}
        <Anchor component="button" type="button" inherit underline="always" onClick={template.start}>
          {t('template')}
        </Anchor>
      </Text>
      {template.error !== undefined && <ProblemNotice error={template.error} />}
    </div>
  );
}

/** A page in the person's language, beside the same page in the user's. */
export function Printout({
  spoken,
  children,
}: {
  readonly spoken: string | null | undefined;
  readonly children: (sheet: SheetProps) => ReactNode;
}) {
  const { t, i18n } = useTranslation('referral-printouts');
  const { query, options, closestTo } = usePrintLanguages();
  const [chosen, choose] = useState<string>();
  const theirs = chosen ?? closestTo(spoken) ?? i18n.language;
  return (
    <>
      <Group align="flex-end" className="not-on-paper">
        <NativeSelect label={t('language')} value={theirs} data={options} onChange={({ currentTarget }) => choose(currentTarget.value)} />
        <PrintButton />
      </Group>
      <Failed queries={[query]} />
      <MissingLanguage />
      {!query.isPending && (
        <SimpleGrid cols={{ base: 1, md: theirs === i18n.language ? 1 : 2 }} className="printouts">
          {children({ language: theirs, isForPerson: true })}
          {theirs !== i18n.language && children({ language: i18n.language, isForPerson: false })}
        </SimpleGrid>
      )}
    </>
  );
}
