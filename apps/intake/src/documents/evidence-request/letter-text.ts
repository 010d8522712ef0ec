import { dayOf } from '@safeguard/contracts';
import { fillPlaceholders, directionOf, html, renderMail } from '@safeguard/pages';
import type { Language } from '@safeguard/pages';
import { REQUEST_TEXTS } from './request-texts.js';
import type { EvidenceRequest } from './request-status.js';

/** Wraps text in Unicode directional isolates, so that a name or date stays intact in a sentence of either direction. */
const isolated = (text: string): string => `\u2068${text}\u2069`;

/**
 * Composes the letter. E-mail is not confidential, so it names only the requester and the link's expiry. Only the linked page shows what is
 * requested and about whom.
 */
export function letterText(
  language: Language,
  authorityName: string,
  { caseRef, linkExpiresAt }: Pick<EvidenceRequest, 'caseRef' | 'linkExpiresAt'>,
  path: string,
): { readonly subject: string; readonly text: string; readonly html: string } {
  const texts = REQUEST_TEXTS[language];
  const plain = directionOf(language) === 'rtl' ? isolated : (text: string): string => text;
  const asks = fillPlaceholders(texts.letter, { authority: plain(authorityName) });
  const until = fillPlaceholders(texts.until, { date: plain(dayOf(linkExpiresAt)) });
  const subject = `[safeguard] ${texts.title} (${caseRef.slice(0, 8)})`;
  const link = `{application}${path}?language=${language}`;
  return {
    subject,
    text: [asks, '', link, '', until, texts.letterSecret, ''].join('\n'),
    html: renderMail(
      { language, title: subject },
      html`<p>${asks}</p>
        <p><a href="${link}">${texts.title}</a></p>
        <p>${until}</p>
        <p>${texts.letterSecret}</p>`,
    ),
  };
}
