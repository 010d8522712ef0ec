import { directionOf, html, phoneLink, renderUnbrandedPage } from '@safeguard/pages';
import type { Html } from '@safeguard/pages';
import type { PageLocale, PersonLocale } from '../page/gateway-page.js';

/** These pages do not name the product, because the reader's phone may be watched. */
const neutralPage = ({ language }: PersonLocale, title: string, content: Html): string =>
  renderUnbrandedPage({ language, direction: directionOf(language), title }, content);

/** The page for a public URL that does not exist. */
export function wrongAddressPage(locale: PersonLocale): string {
  const sentence = locale.text.failures['wrong-address'];
  return neutralPage(locale, sentence, html`<h1>${sentence}</h1>`);
}

/** The page for a form that was refused before it reached the service. */
export const notSentPage = (locale: PersonLocale): string => neutralPage(locale, locale.text.later, html`<h1>${locale.text.notSent}</h1>`);

/** The person's page during an outage. A form that was sent may still take effect. */
export function cardOutagePage(locale: PersonLocale, wasSent: boolean, dutyNumbers: readonly string[]): string {
  const { later, unsure, callIfTravelling } = locale.text;
  const numbers = dutyNumbers.map((number) => html`<br />${phoneLink(number)}`);
  return neutralPage(
    locale,
    later,
    html`<h1>${wasSent ? unsure : later}</h1>
      ${numbers.length === 0 ? undefined : html`<p>${callIfTravelling} ${numbers}</p>`}`,
  );
}

/** The gate check page shown whenever the service did not respond. */
export const gateOutagePage = (locale: PageLocale, dutyNumber: string | undefined): string =>
  neutralPage(
    locale,
    locale.text.later,
    html`<div class="verdict unknown" role="status" data-outcome="unknown"><h1>${locale.text.doNotProceed}</h1></div>
      <p>${dutyNumber === undefined ? locale.text.callSheetNumber : phoneLink(dutyNumber)}</p>
      <p><a href="">${locale.text.tryAgain}</a></p>`,
  );
