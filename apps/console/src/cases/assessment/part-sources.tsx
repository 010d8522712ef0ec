import { Button } from '@mantine/core';
import { memo } from 'react';
import { useTranslation } from 'react-i18next';
import { InformationSearch } from '../../countries/information/information-search.js';
import { Card } from '../../shared/ui/card.js';
import { SideNote } from '../../shared/ui/notes.js';
import type { FormPart } from './assessment-view.js';
import { CitableAnswers } from './citable-answers.js';
import type { Cited } from './part-edit.js';

interface Props {
  readonly caseRef: string;
  readonly country: string;
  readonly topics: FormPart['topics'];
  /** The ids of the part's citations, joined so that typing does not render the results again. */
  readonly citedIds: string;
  /** The id of the element after these results. */
  readonly skipTo: string;
  readonly onCite: (cited: Cited) => void;
}

/** The local answers and country information for a part. One click cites a result. */
export const PartSources = memo(function PartSources({ caseRef, country, topics, citedIds, skipTo, onCite }: Props) {
  const { t } = useTranslation('assessment');
  const citeButton = (cited: Cited, label: string, isCitable = true) => {
    const isCited = citedIds.includes(cited.id);
    const action = t(isCited ? 'cited' : 'cite');
    return (
      <Button
        size="compact-sm"
        variant={isCited ? 'light' : 'default'}
        disabled={!isCitable}
        aria-label={`${action}: ${label}`}
        onClick={() => onCite(cited)}
      >
        {action}
      </Button>
    );
  };
  return (
    <Card title={t('sources')} aside={<SideNote size="xs">{t('sources.silence')}</SideNote>}>
      <div className="part-sources">
        <button type="button" className="skip-sources" onClick={() => document.getElementById(skipTo)?.focus()}>
          {t('sources.skip')}
        </button>
        <CitableAnswers caseRef={caseRef} country={country} topics={topics} action={citeButton} />
        <InformationSearch
          country={country}
          topics={topics}
          action={({ kind, id, isCitable, text, label }) => citeButton({ kind, id, quotation: text }, label, isCitable)}
        />
      </div>
    </Card>
  );
});
