import { createHash } from 'node:crypto';
import { framed, html, STYLE_WITHIN } from '@safeguard/pages';
import type { Html, Language } from '@safeguard/pages';
import { ALARMING } from '../support/arrival/arrival-condition.js';
import { meets } from '../support/support-request/offer-view.js';
import type { Note, PartnerView } from '../support/support-request/offer-view.js';
import { TEXTS } from './all-texts.js';
import type { Journey } from './journey.js';
import type { Texts } from './texts.js';
import { changeLines, countryName, dayText, doubtText, filled, requestLines, senderLines, serviceName, textsFor } from './wording.js';

/** A page and the status it goes with. */
export interface Page {
  readonly status: number;
  readonly html: string;
}

type Act = 'confirm' | 'part' | 'decline' | 'counter-offer' | 'question' | 'reaffirm' | 'withdraw' | 'arrived' | 'renew';

const form = (act: Act, button: string, inputs?: Html | readonly Html[]): Html =>
  html`<form method="post">
    <input type="hidden" name="act" value="${act}" />${inputs}
    <button class="wide">${button}</button>
  </form>`;

/** Closed at first: a plain yes is one press away, everything else two. */
const folded = (summary: string, content: Html): Html =>
  html`<details>
    <summary>${summary}</summary>
    ${content}
  </details>`;

const choices = (name: string, type: 'radio' | 'checkbox', labels: Readonly<Record<string, string>>): Html[] =>
  Object.entries(labels).map(([value, label]) => {
    const required = type === 'radio' ? html`required` : undefined;
    return html`<label class="choice"><input type="${type}" name="${name}" value="${value}" ${required} />${label}</label>`;
  });

/** Of what it is about, the title says the number only: browsers keep it. */
const pageOf = (view: PartnerView, language: Language, heading: string, content: Html): string =>
  framed({ language, title: view.number, heading, head: STYLE_WITHIN, again: {} }, content);

/** Tells a page from one that was shown before a material amendment. */
export function shownOfRequest(view: PartnerView): string {
  const { country, region, plannedWeeks, ageBand, gender, languages, services, accessibility, excludedPlaces, funding, dependants } = view;
  const shown = [country, region, plannedWeeks, ageBand, gender, languages, services, accessibility, excludedPlaces, funding, dependants];
  return createHash('sha256').update(JSON.stringify(shown)).digest('hex').slice(0, 16);
}

/**
 * The request as the partner may see it now, and every way to answer it. Needs no script.
 * @param isRepeated an answer to an earlier amendment was not taken
 */
export function answerPage(view: PartnerView, language: Language, isRepeated = false): string {
  const said = textsFor(view, language);
  const services = Object.fromEntries(view.services.map(({ code }) => [code, serviceName(code, language)]));
  const seen = html`<input type="hidden" name="seen" value="${shownOfRequest(view)}" />`;
  const days = html`<label>${said.from}<input type="date" name="from" required /></label>
    <label>${said.to}<input type="date" name="to" required /></label>
    <label>${said.persons}<input type="number" name="persons" min="1" max="100" value="1" required /></label>`;
  const negotiation = [
    folded(said.other, form('counter-offer', said.send, [seen, days])),
    folded(said.ask, form('question', said.send, choices('question', 'radio', said.questions))),
  ];
  return pageOf(
    view,
    language,
    filled(said.asked, { country: countryName(view.country, language) }),
    html`${isRepeated ? html`<p role="alert" class="alert">${said.changes.again}</p>` : undefined} ${amendment(view, language)}
      ${listed(view, language)} ${view.notes.length === 0 ? undefined : thread(view.notes, said, language)}
      <p>${said.yesMeans}</p>
      ${form('confirm', said.yes, seen)}
      ${view.services.length < 2 ? undefined : folded(said.part, form('part', said.send, [seen, ...choices('service', 'checkbox', services)]))}
      ${view.host === undefined ? negotiation : undefined}
      ${folded(said.no, form('decline', said.send, [seen, ...choices('reason', 'radio', said.reasons)]))}`,
  );
}

/** Tells a page from one that was shown before a revision or a doubt. */
export const shownOfPromise = ({ version, confirmation }: PartnerView): string =>
  [version, confirmation?.doubt?.seen ?? []].flat().join('.');

/** What this partner has confirmed: it says that it stands, or takes it back; of somebody who has left, that something is wrong. */
export function promisePage(view: PartnerView, language: Language, journey: Journey): string {
  const said = textsFor(view, language);
  // It stays until another partner leads: nothing is left that could stand, and only a conflict of interest lets it go sooner.
  const isOver = view.confirmation?.state === 'staying';
  const reasons = isOver ? { 'conflict-of-interest': said.reasons['conflict-of-interest'] } : said.reasons;
  const [hasLeft, isMoved] = [journey.state === 'left', view.confirmation?.state === 'moved'];
  const inDoubt = view.confirmation?.doubt?.seen !== undefined;
  const isAsked = inDoubt || !(meets(view) || isOver || (hasLeft && !isMoved));
  const heading = meets(view) ? said.onTheWay : isOver ? said.staying : hasLeft ? said.hasLeft : said.promised;
  return pageOf(
    view,
    language,
    filled(heading, { country: countryName(view.country, language) }),
    html`${journey.state === 'called-off' ? html`<p>${said.calledOff}</p>` : undefined} ${isMoved ? html`<p>${said.moved}</p>` : undefined}
    ${inDoubt ? html`<p>${doubtText(said, journey)}</p>` : undefined} ${isOver && meets(view) ? html`<p>${said.staying}</p>` : undefined}
    ${amendment(view, language)} ${listed(view, language, journey)} ${journey.state === null ? undefined : alarms(view, said)}
    ${isAsked ? form('reaffirm', said.still, html`<input type="hidden" name="seen" value="${shownOfPromise(view)}" />`) : undefined}
    ${folded(said.gone, form('withdraw', said.send, choices('reason', 'radio', reasons)))}`,
  );
}

/** The same for every cause, and without the request. The partner can still step back, or report on a journey that was called off. */
export function pausedPage(view: PartnerView, language: Language, isPromise: boolean, journey: Journey): string {
  const said = TEXTS[language];
  const reasons = choices('reason', 'radio', said.reasons);
  const seen = html`<input type="hidden" name="seen" value="${shownOfRequest(view)}" />`;
  return pageOf(
    view,
    language,
    said.paused,
    html`<p>${isPromise ? said.pausedConfirmed : said.pausedAsked}</p>
      ${definitions([[said.number, view.number], ...senderLines(view, language)])}
      ${isPromise && journey.state !== null ? alarms(view, said) : undefined}
      ${isPromise ? folded(said.gone, form('withdraw', said.send, reasons)) : folded(said.no, form('decline', said.send, [seen, ...reasons]))}`,
  );
}

/** Behind an old letter, which may be in other hands by now: the same before and after the departure, and nothing that the mail did not say. */
export function supersededPage(view: PartnerView, language: Language, mayWithdraw: boolean): string {
  const said = TEXTS[language];
  return pageOf(
    view,
    language,
    view.number,
    html`<p>${said.superseded}</p>
      ${callLink(view, said)}
      ${view.host === undefined ? [alarm('concern', said.worried), alarm('not-met', said.arrivals['not-met'])] : undefined}
      ${mayWithdraw ? folded(said.gone, form('withdraw', said.send, choices('reason', 'radio', said.reasons))) : undefined}`,
  );
}

/** Says nothing of the request: the link may be in other hands by now. */
export function expiredPage(language: Language, isPromise: boolean): string {
  const { link, telephone } = TEXTS[language];
  return framed(
    { language, title: link.expired, head: STYLE_WITHIN, again: {} },
    html`<p>${link.explained}</p>
      ${form('renew', link.renew)} ${isPromise ? html`<p>${telephone}</p>` : undefined}`,
  );
}

const alarm = (condition: string, button: string): Html =>
  form('arrived', button, html`<input type="hidden" name="condition" value="${condition}" />`);

function callLink({ contactPhone = null }: PartnerView, said: Texts): Html | undefined {
  if (contactPhone === null) return undefined;
  return html`<p>${said.phone}: <a href="tel:${contactPhone.replaceAll(' ', '')}" dir="ltr">${contactPhone}</a></p>`;
}

function alarms(view: PartnerView, said: Texts): Html {
  if (!meets(view)) return alarm('concern', said.worried);
  return html`${ALARMING.map((condition) => alarm(condition, said.arrivals[condition]))}
    <p>${said.safe}</p>
    ${callLink(view, said)}`;
}

const listed = (view: PartnerView, language: Language, journey?: Journey): Html => definitions(requestLines(view, language, journey));

function amendment(view: PartnerView, language: Language): Html | undefined {
  const lines = changeLines(view, language);
  if (lines.length === 0) return undefined;
  const { title, current } = TEXTS[language].changes;
  return html`<h2>${title}</h2>
    ${definitions(lines)}
    <h2>${current}</h2>`;
}

const definitions = (lines: readonly (readonly [label: string, value: string])[]): Html =>
  html`<dl>
    ${lines.map(
      ([label, value]) =>
        html`<dt>${label}</dt>
          <dd><bdi>${value}</bdi></dd>`,
    )}
  </dl>`;

function thread(notes: readonly Note[], said: Texts, language: Language): Html {
  const items = notes.map((note) => {
    const proposed = [note.coversFrom, note.coversTo].map((day) => (day === null ? '' : dayText(day, language))).join(' – ');
    const asked =
      note.question === null ? `${proposed}, ${String(note.persons)}` : said.questions[note.question as keyof Texts['questions']];
    const answer = note.answer === null ? said.waiting : said.answers[note.answer as keyof Texts['answers']];
    return html`<li>${asked} <strong>${answer}</strong></li>`;
  });
  return html`<p>${said.said}</p>
    <ul>
      ${items}
    </ul>`;
}

/** One sentence: what was done, or that nothing was. */
export const saidPage = (language: Language, sentence: string): string =>
  framed({ language, title: sentence, head: STYLE_WITHIN, again: {} }, html``);
