import { directionOf, fillPlaceholders } from '@safeguard/pages';
import { CATALOGUES } from './catalogues.js';
import { headline, labelOf, noticeLines, pathOf, remark, whatHappened } from './notice-lines.js';
import type { ReaderLocale } from './notice-lines.js';
import type { Content, Notice } from './notice.js';

export interface MailText {
  readonly subject: string;
  readonly text: string;
  readonly html: string;
}

export interface Links {
  /** The application's URL, without a trailing slash. */
  readonly application: string;
  /** The link that ends the subscription. It is null for duty contacts. */
  readonly unsubscribe: string | null;
}

/** Wraps text in Unicode isolate marks, so that a code stays intact whatever the direction of the surrounding sentence. */
const isolated = (text: string): string => `\u2068${text}\u2069`;

const ESCAPES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;', "'": '&#39;' };
const escapeHtml = (text: string): string => text.replace(/[&<>"']/g, (character) => ESCAPES[character] ?? character);

/** Builds a mail's HTML in its language's writing direction. It is readable without styles. */
function htmlPage(reading: Pick<ReaderLocale, 'language'>, title: string, body: string): string {
  return `<!doctype html>
<html lang="${reading.language}" dir="${directionOf(reading.language)}">
<head><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>${escapeHtml(title)}</title></head>
<body style="font-family:sans-serif;max-width:40rem;margin:1rem auto;padding:0 1rem">
${body}
</body>
</html>
`;
}

/** Subject, plain text and HTML of one mail; the subject says what happened, but names no case or country. */
export function mailText(content: Content, reading: ReaderLocale, links: Links): MailText {
  const texts = CATALOGUES[reading.language];
  const notices = content.kind === 'digest' ? content.items : [content];
  const more = content.kind === 'digest' && content.total > content.items.length ? content.total - content.items.length : 0;
  const title = content.kind === 'digest' ? fillPlaceholders(texts.digest, { count: content.total }) : subjectOf(content, reading);
  const why = content.kind === 'removed' ? [] : [links.unsubscribe === null ? texts.onDuty : texts.because];
  const text = [
    ...notices.flatMap((notice) => [...textOf(notice, reading, links.application), '']),
    ...(more === 0 ? [] : [fillPlaceholders(texts.digestMore, { count: more }), `${links.application}/alerts`, '']),
    ...why,
    ...(links.unsubscribe === null ? [] : [`${texts.unsubscribe}: ${links.unsubscribe}`]),
  ];
  const html = [
    ...notices.map((notice) => htmlOf(notice, reading, links.application)),
    ...(more === 0
      ? []
      : [`<p><a href="${links.application}/alerts">${escapeHtml(fillPlaceholders(texts.digestMore, { count: more }))}</a></p>`]),
    ...why.map((line) => `<p style="color:#555">${escapeHtml(line)}</p>`),
    ...(links.unsubscribe === null ? [] : [`<p><a href="${links.unsubscribe}">${escapeHtml(texts.unsubscribe)}</a></p>`]),
  ];
  return { subject: `[safeguard] ${title}`, text: `${text.join('\n')}\n`, html: htmlPage(reading, title, html.join('\n')) };
}

function subjectOf(notice: Notice, reading: ReaderLocale): string {
  const escalated = notice.kind === 'escalated' ? `${CATALOGUES[reading.language].escalated}: ` : '';
  const words = whatHappened(notice, reading);
  return `${escalated}${labelOf(notice, reading)}${words === undefined ? '' : ` – ${words}`}`;
}

/** Returns a notice's headings: what happened, then the code and severity. */
const headings = (notice: Notice, reading: ReaderLocale): string[] =>
  [whatHappened(notice, reading) ?? [], headline(notice, reading)].flat();

function textOf(notice: Notice, reading: ReaderLocale, application: string): string[] {
  const plain = directionOf(reading.language) === 'rtl' ? isolated : (text: string): string => text;
  const note = remark(notice, reading);
  return [
    ...headings(notice, reading),
    ...(note === null ? [] : [note]),
    ...noticeLines(notice, reading).map(([label, value]) => `${label}: ${plain(value)}`),
    '',
    `${application}/${pathOf(notice)}`,
  ];
}

function htmlOf(notice: Notice, reading: ReaderLocale, application: string): string {
  const note = remark(notice, reading);
  const rows = noticeLines(notice, reading).map(
    ([label, value]) => `<tr><th style="text-align:start">${escapeHtml(label)}</th><td><bdi>${escapeHtml(value)}</bdi></td></tr>`,
  );
  const link = `${application}/${pathOf(notice)}`;
  return [
    ...headings(notice, reading).map((line, index) =>
      index === 0 ? `<h1 style="font-size:1.2rem">${escapeHtml(line)}</h1>` : `<p>${escapeHtml(line)}</p>`,
    ),
    ...(note === null ? [] : [`<p>${escapeHtml(note)}</p>`]),
    `<table>${rows.join('')}</table>`,
    `<p><a href="${escapeHtml(link)}"><bdi>${escapeHtml(link)}</bdi></a></p>`,
  ].join('\n');
}
