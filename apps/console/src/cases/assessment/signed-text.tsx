import { List, Text } from '@mantine/core';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Card } from '../../shared/ui/card.js';
import { comma, useFormat } from '../../shared/ui/format.js';
import { Caution, SideNote } from '../../shared/ui/notes.js';
import { useOrganisationName } from '../../shared/ui/organisations.js';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import type { PlannedReturn } from '../case/planned-return.js';
import type { Assessment, SignedAssessment, WrittenPart } from './assessment-view.js';
import { Citations } from './citations.js';
import { CHOICES, FIELDS, LINES, useFieldLabels, usePartTitle } from './labels.js';
import { storedText } from './part-edit.js';
import './assessment.css';

export function SignedBy({ signed: { version, signerName, organisation, signedAt, retracted } }: { readonly signed: SignedAssessment }) {
  const { t } = useTranslation('assessment');
  const format = useFormat();
  const organisationName = useOrganisationName();
  const who = signerName === null ? organisationName(organisation) : `${signerName} (${organisationName(organisation)})`;
  return (
    <SideNote>
      {t('signed-by', { version, who, when: format.time(signedAt) })}{' '}
      {retracted && <StatusBadge tone="danger">{t('retracted')}</StatusBadge>}
    </SideNote>
  );
}

/** Says what has changed since the signature: a new danger, cited reports that are no longer current, and parts that the case now needs. */
export function SinceSigning({ planned, assessment }: { readonly planned: PlannedReturn; readonly assessment: Assessment }) {
  const { t } = useTranslation('assessment');
  const titleOf = usePartTitle(planned);
  const { signed, form } = assessment;
  if (signed === null) return null;
  const lacking = form.filter(({ partId, required }) => required && !signed.parts.some((part) => part.partId === partId));
  const isOutdated = planned.facts['assessmentStatus'] === 'outdated';
  if (!isOutdated && signed.outdatedSources + lacking.length === 0) return null;
  return (
    <Caution>
      {isOutdated && <Text size="sm">{t('superseded')}</Text>}
      {signed.outdatedSources > 0 && <Text size="sm">{t('outdated', { count: signed.outdatedSources })}</Text>}
      {lacking.length > 0 && <Text size="sm">{t('lacking', { parts: lacking.map(titleOf).join(' · ') })}</Text>}
    </Caution>
  );
}

/** What a monitor sees of a part without the person's consent. */
function Withheld({ sources }: Pick<WrittenPart, 'sources'>) {
  const { t } = useTranslation(['assessment', 'terms']);
  const format = useFormat();
  return (
    <List size="sm" aria-label={t('citations')}>
      {sources.map(({ publisher, publishedOn, status }, index) => (
        <List.Item key={index}>
          <bdi>{publisher || t('terms:localAnswer')}</bdi>
          {comma()}
          {format.day(publishedOn)} {status !== 'current' && <StatusBadge tone="waiting">{t('attention.source-outdated')}</StatusBadge>}
        </List.Item>
      ))}
    </List>
  );
}

export function PartFields({ part, fields = FIELDS[part.kind] }: { readonly part: WrittenPart; readonly fields?: readonly string[] }) {
  const { labelOf, choiceOf } = useFieldLabels();
  const format = useFormat();
  const shown = (field: string, text: string): string =>
    field in CHOICES ? choiceOf(text) : field === 'interviewedOn' ? format.day(text) : text;
  return (
    <dl className="part-fields">
      {fields
        .filter((field) => storedText(part, field) !== '')
        .map((field) => (
          <div key={field} data-line={LINES.includes(field) || undefined}>
            <dt>{labelOf(part.kind, field)}</dt>
            <dd className="written" dir="auto" data-choice={field in CHOICES || undefined}>
              {shown(field, storedText(part, field))}
            </dd>
          </div>
        ))}
    </dl>
  );
}

/** A signed part's text and citations, as far as the reader may see them. */
export function PartContent({ part }: { readonly part: WrittenPart }) {
  return (
    <>
      {part.status === 'readable' && <PartFields part={part} />}
      {part.status === 'withheld' && part.sources.length > 0 && <Withheld sources={part.sources} />}
      <Citations citations={part.citations} />
    </>
  );
}

interface Props {
  readonly planned: PlannedReturn;
  readonly parts: readonly WrittenPart[];
  /** Renders more under a part. */
  readonly below: (part: WrittenPart) => ReactNode;
}

export function SignedParts({ planned, parts, below }: Props) {
  const { t } = useTranslation('assessment');
  const titleOf = usePartTitle(planned);
  return (
    <>
      {parts.some(({ status }) => status === 'withheld') && <Text size="sm">{t('withheld.explained')}</Text>}
      {parts.map((part, index) => (
        <Card
          key={index}
          title={titleOf(part)}
          aside={part.status !== 'readable' && <StatusBadge tone="neutral">{t(part.status)}</StatusBadge>}
        >
          <PartContent part={part} />
          {below(part)}
        </Card>
      ))}
    </>
  );
}
