import { directionOf } from '@safeguard/vocabulary/languages';
import { Anchor, Badge, Text } from '@mantine/core';
import { Fragment } from 'react';
import { useTranslation } from 'react-i18next';
import type { components } from '../../shared/api/schema.js';
import { isolated, useFormat } from '../../shared/ui/format.js';
import { daysSince } from '../../shared/ui/long-ago.js';
import { SideNote } from '../../shared/ui/notes.js';
import { useRegionName } from '../../shared/ui/region-names.js';
import type { Tone } from '../../shared/ui/status-badge.js';
import { OriginalLink } from './original-link.js';

type Source = Pick<components['schemas']['BriefSourceView'], 'publisher' | 'title' | 'publishedOn' | 'address' | 'reportStatus'> &
  Partial<Pick<components['schemas']['BriefSourceView'], 'reportId' | 'paragraph' | 'page' | 'pageLabel' | 'isMisread'>> & {
    readonly hasOriginal?: boolean;
  };

const OLD_AFTER_DAYS = 730;

/** A short label beside a text or a source. Its colour adds no information beyond the words. */
export function Mark({ color = 'gray', children }: { readonly color?: string; readonly children: string }) {
  return (
    <Badge component="span" variant="dot" color={color} tt="none" fw={600} h="auto" styles={{ label: { whiteSpace: 'normal' } }}>
      {children}
    </Badge>
  );
}

/** Returns the paragraph and printed page within a source, in words. */
function usePlaceIn(): (source: Source) => string[] {
  const { t, i18n } = useTranslation('information');
  const inOrder = (range: string): string => (directionOf(i18n.language) === 'rtl' ? isolated(range) : range);
  return ({ paragraph, page, pageLabel }) => [
    ...(paragraph == null ? [] : [t('paragraph', { paragraph: inOrder(paragraph) })]),
    ...(page == null ? [] : [t('page', { page: pageLabel == null ? page : inOrder(pageLabel) })]),
  ];
}

/** Returns a source's title with its paragraph or page, as plain text. */
export function useSourceLabel(): (source: Source) => string {
  const placeIn = usePlaceIn();
  return (source) => [source.title, ...placeIn(source)].join(' · ');
}

/** A remark at the end of a source's line. It has a tone only if it calls for caution. */
interface Note {
  readonly text: string;
  readonly tone?: Tone | undefined;
}

interface EntryOrigin {
  readonly region: string | null;
  readonly isPosition: boolean;
  readonly isImported?: boolean;
  readonly isModelWritten: boolean;
  readonly checkedOn: string | null;
}

/** Says what a brief's entry covers, who wrote it, and whether it is checked. */
export function useEntryNotes(): (entry: EntryOrigin) => Note[] {
  const { t } = useTranslation('information');
  const format = useFormat();
  const regionName = useRegionName();
  return ({ region, isPosition, isImported = false, isModelWritten, checkedOn }) => {
    const tone: Tone | undefined = checkedOn === null ? 'waiting' : undefined;
    const model = checkedOn === null ? t('model.unchecked') : t('model.checked', { when: format.day(checkedOn) });
    return [
      region !== null && { text: regionName(region) },
      isPosition && { text: t('kind.position') },
      isImported && { text: t('imported'), tone },
      isModelWritten && { text: model, tone },
    ].filter((note) => note !== false);
  };
}

const Notes = ({ notes }: { readonly notes: readonly Note[] }) =>
  notes.map(({ text, tone }, index) => (
    <Fragment key={text}>
      {index > 0 && ' · '}
      <span data-tone={tone} style={tone && { color: 'var(--tone)', fontWeight: tone === 'danger' ? 700 : undefined }}>
        {text}
      </span>
    </Fragment>
  ));

/** Names a source with its date in one line, and says if it is old, misread, replaced or withdrawn. */
export function SourceLine({ source, notes = [] }: { readonly source: Source; readonly notes?: readonly Note[] }) {
  const { t } = useTranslation('information');
  const format = useFormat();
  const placeIn = usePlaceIn();
  const { publisher, title, publishedOn, address, reportStatus, reportId, page, hasOriginal, isMisread = false } = source;
  const isInvalid = (reportStatus === 'replaced' && !isMisread) || reportStatus === 'withdrawn';
  const cautions = [
    daysSince(publishedOn) > OLD_AFTER_DAYS && ({ text: t('old'), tone: 'waiting' } as const),
    isMisread && ({ text: t('misread'), tone: 'danger' } as const),
    isInvalid && ({ text: t(reportStatus), tone: 'danger' } as const),
  ].filter((note) => note !== false);
  const name = (
    <bdi>
      {publisher}, {title}
    </bdi>
  );
  return (
    <Text size="xs" c="dimmed" style={{ overflowWrap: 'anywhere' }}>
      {address !== null && /^https?:\/\//.test(address) ? (
        <Anchor href={address} target="_blank" rel="noreferrer" inherit c="inherit" underline="always">
          {name}
        </Anchor>
      ) : (
        name
      )}
      {['', ...placeIn(source), ''].join(' · ')}
      <Notes notes={[{ text: format.day(publishedOn) }, ...cautions, ...notes]} />
      {reportId != null && <OriginalLink reportId={reportId} title={title} page={page} hasOriginal={hasOriginal} />}
    </Text>
  );
}

/** Gives each source of a text its line. The notes on the text end the last one. */
export function Provenance({ sources, notes }: { readonly sources: readonly Source[]; readonly notes: readonly Note[] }) {
  if (sources.length > 0)
    return sources.map((source, index) => <SourceLine key={index} source={source} notes={index === sources.length - 1 ? notes : []} />);
  return (
    <SideNote size="xs">
      <Notes notes={notes} />
    </SideNote>
  );
}
