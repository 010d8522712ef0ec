import { Button } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { AnswerOrigin } from '../../countries/information/answer-origin.js';
import { Provenance, useEntryNotes } from '../../countries/information/source-line.js';
import { SideNote } from '../../shared/ui/notes.js';
import type { Citation } from './assessment-view.js';
import type { Cited } from './part-edit.js';

interface Props {
  /** A citation has no sources until it is saved. */
  readonly citations: readonly (Citation | Cited)[];
  readonly onRemove?: (id: string) => void;
}

/** Names a citation's sources. A brief's entry keeps the notes that it had when cited. */
function Sources({ citation: { kind, entry, sources } }: { readonly citation: Citation }) {
  const { t } = useTranslation('assessment');
  const notesOn = useEntryNotes();
  const notes = kind === 'entry' ? [{ text: t('citation.summary') }, ...(entry === undefined ? [] : notesOn(entry))] : [];
  return <Provenance sources={sources.map((source) => ({ ...source, reportStatus: source.status }))} notes={notes} />;
}

function AnswerSource({ answer }: { readonly answer: NonNullable<Citation['answer']> }) {
  const { t } = useTranslation('terms');
  return (
    <>
      <AnswerOrigin answer={answer} />
      {answer.question !== null && (
        <SideNote size="xs">
          {t('answerQuestion')}: <bdi>{answer.question}</bdi>
        </SideNote>
      )}
    </>
  );
}

/** Lists a part's quotations as they were when cited, each with its sources. A brief's entry is not set as a quotation. */
export function Citations({ citations, onRemove }: Props) {
  const { t } = useTranslation('assessment');
  if (citations.length === 0) return null;
  return (
    <ol className="citations" aria-label={t('citations')}>
      {citations.map((citation, index) => (
        <li key={citation.id}>
          {citation.kind === 'entry' ? (
            <div className="written" dir="auto">
              {citation.quotation}
            </div>
          ) : (
            <blockquote className="written" dir="auto">
              {citation.quotation}
            </blockquote>
          )}
          {'sources' in citation && <Sources citation={citation} />}
          {'sources' in citation && citation.answer !== undefined && <AnswerSource answer={citation.answer} />}
          {onRemove !== undefined && (
            <Button size="compact-xs" variant="subtle" onClick={() => onRemove(citation.id)}>
              {t('citation.remove', { number: index + 1 })}
            </Button>
          )}
        </li>
      ))}
    </ol>
  );
}
