import { isDay } from '@safeguard/contracts';
import { plainText } from '../../../information/reading/passage.js';
import { valuesAt } from '../../indicator/source/source-row.js';
import { truncateText } from '../../indicator/storable-text.js';

/** The Home Office's country policy and information notes. The address is the root of GOV.UK's Content API. */
export const UK_NOTES_FEED = {
  source: 'uk-country-notes',
  title: 'UK country policy and information notes',
  fetch: { url: 'https://www.gov.uk/api/content', everyMinutes: 1_440 },
} as const;

export const COLLECTION_PATH = '/government/collections/country-policy-and-information-notes';

export interface Link {
  readonly path: string;
  readonly title: string;
}

const MONTHS = 'january february march april may june july august september october november december'.split(' ');
const EDITION = new RegExp(`(?:\\b(\\d{1,2}) )?\\b(${MONTHS.join('|')}) (20\\d\\d)\\b`, 'gi');
const LONGEST_TITLE = 300;

export function textAt(document: unknown, path: string): string | undefined {
  const [value] = valuesAt(document, path);
  return typeof value === 'string' ? value : undefined;
}

/** Accepts only plain paths, so that a reply cannot lead requests outside the API. */
export const isContentPath = (path: string | undefined): path is string => path !== undefined && /^(\/[\w-][\w.-]*){1,10}$/.test(path);

export const titleOf = (item: unknown): string =>
  truncateText(plainText(textAt(item, 'title') ?? '').replace(/ ?\(accessible( version)?\)/i, ''), LONGEST_TITLE);

function links(items: readonly unknown[], pathAt: string): Link[] {
  return items.flatMap((item) => {
    const path = textAt(item, pathAt)?.replace(/^https:\/\/www\.gov\.uk(?=\/)/, '');
    return isContentPath(path) ? [{ path, title: titleOf(item) }] : [];
  });
}

/** Lists each country's publication. The collection's groups also name former countries, so they are not used. */
export const publicationsIn = (collection: unknown): Link[] => links(valuesAt(collection, 'links.documents.*'), 'base_path');

/** Lists a publication's HTML notes, or returns undefined if the reply has no list of them. Most notes have a PDF twin. */
export function notesIn(publication: unknown): Link[] | undefined {
  const [[attachments], [children]] = [valuesAt(publication, 'details.attachments'), valuesAt(publication, 'links.children')];
  if (Array.isArray(attachments))
    return links(
      attachments.filter((each) => textAt(each, 'attachment_type') === 'html'),
      'url',
    );
  return Array.isArray(children) ? links(children, 'base_path') : undefined;
}

/** Reads the date of an edition from a title or cover. A month without a day counts as its first day. */
export function editionIn(text: string): string | undefined {
  const [, day = '1', month = '', year = ''] = [...text.matchAll(EDITION)].at(-1) ?? [];
  const date = `${year}-${String(MONTHS.indexOf(month.toLowerCase()) + 1).padStart(2, '0')}-${day.padStart(2, '0')}`;
  return isDay(date) ? date : undefined;
}

/** Returns the part of a title that all editions of a note share. */
export const subjectOf = (title: string): string =>
  title
    .replace(EDITION, '')
    .toLowerCase()
    .replace(/[^\p{L}]/gu, '');
