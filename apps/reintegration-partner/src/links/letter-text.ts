import { directionOf, html, mailed } from '@safeguard/pages';
import type { Language } from '@safeguard/pages';
import type { LetterKind, LetterNews } from '../support/support-request/support-case.js';
import { meets } from '../support/support-request/offer-view.js';
import type { PartnerView } from '../support/support-request/offer-view.js';
import type { Journey } from './journey.js';
import { changedParts, countryName, dayText, doubtText, filled, senderLines, textsFor, timeText } from './wording.js';

/** First strong isolate … pop: a number or address stays in one piece whatever direction the sentence around it has. */
const isolated = (text: string): string => `\u2068${text}\u2069`;

/**
 * What a partner's contact reads in its mailbox: that it is asked, by when, and where the rest stands. A mail passes many hands, so
 * of the person it says only the country and a booked arrival time; the rest is behind the link.
 */
export function letterText(
  { kind, journey, news = null }: { readonly kind: LetterKind; readonly journey: Journey; readonly news?: LetterNews | null },
  view: PartnerView,
  language: Language,
  token: string,
): { readonly subject: string; readonly text: string; readonly html: string } {
  const said = textsFor(view, language);
  const country = countryName(view.country, language);
  const asked = filled(said.asked, { country });
  const opening = {
    offer: [asked],
    reminder: [said.reminder, asked],
    answer: [said.news, asked],
    kept: [
      ...(journey.state === 'called-off' ? [said.calledOff] : []),
      ...(view.confirmation?.state === 'moved' ? [said.moved] : []),
      filled(meets(view) ? said.onTheWay : journey.state === 'left' ? said.hasLeft : said.promised, { country }),
      ...(view.confirmation?.doubt?.seen !== undefined ? [doubtText(said, journey)] : []),
    ],
  }[kind];
  const changes = view.changes === null ? [] : [filled(said.changes.mailed, { parts: changedParts(view.changes, language) })];
  const booked = view.bookedArrival == null ? null : timeText(view.bookedArrival, language);
  const isAboutArrival = news === 'arrival-time' && journey.state !== 'left';
  const arrival = isAboutArrival ? [booked === null ? said.unbooked : filled(said.booked, { when: booked })] : [];
  const first = view.paused
    ? [said.paused, kind === 'kept' ? said.pausedConfirmed : said.pausedAsked]
    : [...(news === 'pause-ended' ? [said.resumed] : []), ...opening, ...arrival, ...changes];
  const plain = directionOf(language) === 'rtl' ? isolated : (text: string): string => text;
  const deadline = kind === 'kept' || view.paused ? [] : [[said.answerBy, dayText(view.answerBy, language)] as const];
  const lines = [[said.number, view.number] as const, ...senderLines(view, language), ...deadline];
  const link = `{application}/api/answers/${token}`;
  const text = [
    ...first,
    '',
    ...lines.map(([label, value]) => `${label}: ${plain(value)}`),
    '',
    `${said.open}:`,
    link,
    '',
    said.secret,
    '',
  ];
  const content = html`${first.map((sentence) => html`<p>${sentence}</p>`)}
    <dl>
      ${lines.map(
        ([label, value]) =>
          html`<dt>${label}</dt>
            <dd><bdi>${value}</bdi></dd>`,
      )}
    </dl>
    <p><a href="${link}">${said.open}</a></p>
    <p>${said.secret}</p>`;
  return { subject: `[safeguard] ${view.number}`, text: text.join('\n'), html: mailed({ language, title: view.number }, content) };
}
