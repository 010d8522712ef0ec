import { fillPlaceholders } from '@safeguard/pages';
import { vocabularyLabelsIn, wallClock } from '@safeguard/contracts';
import { CATALOGUES } from './catalogues.js';
import type { Language } from '@safeguard/pages';
import { CONFIDENTIAL_ALERTS, isReturnState } from './notice.js';
import type { Notice } from './notice.js';

/** A reader's language and time zone. */
export interface ReaderLocale {
  readonly language: Language;
  readonly timeZone: string;
}

/** Formats a time in the reader's zone and names the zone. Every language uses year-month-day, so that 03-04 is not misread. */
export const formatLocalTime = (instant: string, timeZone: string): string =>
  `${wallClock(new Date(instant), timeZone).replace('T', ' ')} ${timeZone}`;

function countryName(code: string, language: Language): string {
  const name = new Intl.DisplayNames([language], { type: 'region', fallback: 'none' }).of(code);
  return name === undefined ? code : `${name} (${code})`;
}

/**
 * Whether the alert is confidential. Mail and calendars then show only that a message is waiting and its urgency, because the authority may
 * run those systems.
 */
const isConfidential = ({ code }: Notice): boolean => CONFIDENTIAL_ALERTS.includes(code);

/** Returns the code, or a neutral text for a confidential alert. */
export const labelOf = (notice: Notice, { language }: ReaderLocale): string =>
  isConfidential(notice) ? CATALOGUES[language].waiting : notice.code;

const vocabularies = new Map<Language, ReadonlyMap<string, string>>();

/** Describes what happened. The text depends only on the code, so it reveals nothing more about a person. */
export function whatHappened(notice: Notice, { language }: ReaderLocale): string | undefined {
  const { kind, code } = notice;
  if (isConfidential(notice)) return undefined;
  if (kind === 'event') return (CATALOGUES[language].events as Readonly<Record<string, string>>)[code];
  // Only alerts need this text. A notice about the reader's own subscription is explained by its remark.
  if (kind !== 'raised' && kind !== 'escalated') return undefined;
  const vocabulary = vocabularies.get(language) ?? vocabularyLabelsIn(language);
  vocabularies.set(language, vocabulary);
  return vocabulary.get(`alert.${code}`);
}

export function headline(notice: Notice, reading: ReaderLocale): string {
  const { kind, severity } = notice;
  const { escalated, severity: names } = CATALOGUES[reading.language];
  return `${kind === 'escalated' ? `${escalated}: ` : ''}${labelOf(notice, reading)}${severity === null ? '' : ` (${names[severity]})`}`;
}

/** Returns the label and value of each detail of the notice, in order. */
export function noticeLines(notice: Notice, { language, timeZone }: ReaderLocale): [string, string][] {
  if (isConfidential(notice)) return [];
  const { caseReference, country, state, due, states } = CATALOGUES[language];
  const stateName = notice.state === null ? null : isReturnState(notice.state, states) ? states[notice.state] : notice.state;
  return [
    ...(notice.caseRef === null ? [] : [[caseReference, notice.caseRef] as [string, string]]),
    ...(notice.country === null ? [] : [[country, countryName(notice.country, language)] as [string, string]]),
    ...(stateName === null ? [] : [[state, stateName] as [string, string]]),
    ...(notice.dueAt === null ? [] : [[due, formatLocalTime(notice.dueAt, timeZone)] as [string, string]]),
  ];
}

/** Returns the explanatory sentence of a notice, if it has one. */
export function remark({ kind, count }: Notice, { language }: ReaderLocale): string | null {
  const texts = CATALOGUES[language];
  if (kind === 'test') return texts.test;
  if (kind === 'away-soon') return texts.awaySoon;
  if (kind === 'away') return texts.away;
  if (kind === 'removed') return texts.removed;
  return count > 1 ? fillPlaceholders(texts.storm, { count }) : null;
}

/** Returns the path of the page that shows the notice's subject. */
export function pathOf({ kind, alertId, caseRef, country }: Notice): string {
  if (alertId !== null) return `alerts/${alertId}`;
  if (caseRef !== null) return `returns/${caseRef}`;
  return kind === 'event' && country !== null ? `countries/${country}` : 'alerts';
}
