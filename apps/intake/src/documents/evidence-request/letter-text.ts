import { dayOf } from '@safeguard/contracts';
import { directionOf, html, mailed } from '@safeguard/pages';
import type { Language } from '@safeguard/pages';
import { REQUEST_TEXTS } from './request-texts.js';
import type { EvidenceRequest } from './request-status.js';

/** First strong isolate … pop: a name or date stays in one piece whatever direction the sentence around it has. */
const isolated = (text: string): string => `\u2068${text}\u2069`;

/** A mail passes many hands: it says who asks and until when. What is asked, and about whom, stands behind the link. */
export function letterText(
  language: Language,
  { askingAuthority, caseRef, linkExpiresAt }: Pick<EvidenceRequest, 'askingAuthority' | 'caseRef' | 'linkExpiresAt'>,
  path: string,
): { readonly subject: string; readonly text: string; readonly html: string } {
  const texts = REQUEST_TEXTS[language];
  const plain = directionOf(language) === 'rtl' ? isolated : (text: string): string => text;
  const asks = texts.letter.replace('{authority}', () => plain(askingAuthority));
  const until = texts.until.replace('{date}', () => plain(dayOf(linkExpiresAt)));
  const subject = `[safeguard] ${texts.title} (${caseRef.slice(0, 8)})`;
  const link = `{application}${path}?language=${language}`;
  return {
    subject,
    text: [asks, '', link, '', until, texts.letterSecret, ''].join('\n'),
    html: mailed(
      { language, title: subject },
      html`<p>${asks}</p>
        <p><a href="${link}">${texts.title}</a></p>
        <p>${until}</p>
        <p>${texts.letterSecret}</p>`,
    ),
  };
}
