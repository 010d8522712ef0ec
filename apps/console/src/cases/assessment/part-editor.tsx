import { Group } from '@mantine/core';
import { Fragment, useCallback } from 'react';
import { useTranslation } from 'react-i18next';
import { useMe } from '../../shared/app/person.js';
import { useAccountName } from '../../shared/ui/account-names.js';
import { Card } from '../../shared/ui/card.js';
import { updateDraft, useDraft } from '../../shared/ui/form-state.js';
import { useFormat } from '../../shared/ui/format.js';
import { SideNote } from '../../shared/ui/notes.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import { draftPartOf } from './assessment-view.js';
import type { Assessment, FormPart } from './assessment-view.js';
import { useFailures } from './autosave.js';
import { Citations } from './citations.js';
import { headingId } from './editor-steps.js';
import { LINES } from './labels.js';
import {
  citationsOf,
  conflictsOf,
  NO_EDIT,
  storedText,
  textOf,
  withCitation,
  withoutCitation,
  withResolved,
  withText,
} from './part-edit.js';
import type { Cited, PartEdit } from './part-edit.js';
import { Conflict, PartField } from './part-field.js';
import { PartSources } from './part-sources.js';
import { isRejected } from './request.js';
import { unsentName } from './unsent.js';

interface Props {
  readonly caseRef: string;
  readonly assessment: Assessment;
  readonly part: FormPart;
  readonly title: string;
  /** The id of the control that follows the sources. */
  readonly skipTo: string;
  /** Whether to mark what is still required. This begins with the first attempt to sign. */
  readonly marksMissing: boolean;
}

/** One part of the draft, with the sources that it can cite. */
export function PartEditor({ caseRef, assessment, part, title, skipTo, marksMissing }: Props) {
  const { t } = useTranslation('assessment');
  const format = useFormat();
  const { userId } = useMe();
  const accountName = useAccountName();
  const { partId, topics, needsSource } = part;
  const name = unsentName(caseRef, partId);
  const [edit] = useDraft(name, NO_EDIT);
  const change = useCallback(
    (next: (current: PartEdit) => PartEdit) => updateDraft<PartEdit>(name, (current = NO_EDIT) => next(current)),
    [name],
  );
  const cite = useCallback((cited: Cited) => change((current) => withCitation(current, cited)), [change]);
  const failure = useFailures().get(name)?.error;
  const stored = draftPartOf(assessment, partId);
  const text = textOf(stored, edit);
  const citations = citationsOf(stored, edit);
  const conflicts = conflictsOf(stored, edit);
  const isDoubted = ['not-accepted', 'uncertain'].includes(text['credibility'] ?? '');
  // These two fields appear when they are needed, and stay while they hold any text.
  const isNeeded: Readonly<Record<string, boolean>> = { reply: isDoubted, searched: needsSource && citations.length === 0 };
  const fields = part.fields.filter(
    (field) => isNeeded[field.name] !== false || field.name in edit.changes || (text[field.name] ?? '') !== '',
  );
  const errorOf = (field: string): string | undefined => {
    const gap = assessment.missing.find((each) => each.partId === partId && each.field === field);
    return marksMissing && gap !== undefined && !(field in edit.changes) ? t(`missing.${gap.rule}`) : undefined;
  };
  const notes = (
    <Group gap="xs">
      {part.attention.map((reason) => (
        <StatusBadge key={reason} tone="waiting">
          {t(`attention.${reason}`)}
        </StatusBadge>
      ))}
      {stored !== undefined && stored.savedBy !== userId && (
        <SideNote size="xs">{t('saved-by', { who: accountName(stored.savedBy), when: format.time(stored.savedAt) })}</SideNote>
      )}
    </Group>
  );
  return (
    <div className="part-columns">
      <Card id={headingId(partId)} title={title} aside={notes}>
        <div className="part-fields">
          {fields.map(({ name: field, required }) => (
            <Fragment key={field}>
              <div data-line={LINES.includes(field) || undefined}>
                <PartField
                  {...{ part, field }}
                  value={text[field] ?? ''}
                  isOptional={!required && !(field in isNeeded)}
                  error={errorOf(field)}
                  onChange={(value) => change((current) => withText(current, stored, field, value))}
                />
              </div>
              {conflicts.includes(field) && (
                <Conflict
                  field={field}
                  theirs={storedText(stored, field)}
                  mine={text[field] ?? ''}
                  onResolve={(chosen) => change((current) => withResolved(current, stored, field, chosen))}
                />
              )}
            </Fragment>
          ))}
        </div>
        <Citations citations={citations} onRemove={(id) => change((current) => withoutCitation(current, id))} />
        {isRejected(failure) && <ProblemNotice error={failure} isWrite />}
      </Card>
      {topics.length > 0 && assessment.destination !== null && (
        <PartSources
          caseRef={caseRef}
          country={assessment.destination}
          topics={topics}
          citedIds={citations.map(({ id }) => id).join()}
          skipTo={skipTo}
          onCite={cite}
        />
      )}
    </div>
  );
}
