import { html, phoneLink, renderUnbrandedPage } from '@safeguard/pages';
import type { Html } from '@safeguard/pages';
import type { Contacts } from '../../case/contacts/contacts.js';
import type { PageLanguage, PageLanguages } from './page-texts.js';

export const PAGE_PATH = '/api/info';
/** The target of the exit link: an ordinary site in many languages. No referrer is sent to it. */
const EXIT = 'https://www.wikipedia.org/';

/** The context for rendering one response. */
export interface Visit {
  readonly language: PageLanguage;
  readonly languages: PageLanguages;
  readonly contacts: Contacts;
  /** The single-use token for the page's form. */
  readonly token: string;
  /**
   * The card's authority, once known. It is included in the form, so that the authority's duty number can be shown without the database.
   */
  readonly authority?: string | undefined;
}

export const addressIn = (language: string, below = ''): string => `${PAGE_PATH}${below}?lang=${language}`;

/** Always lists the helplines of every country, because a selection would reveal the destination. */
function helplines({ language: { language, texts }, contacts }: Visit): Html {
  const countries = new Intl.DisplayNames([language, 'en'], { type: 'region' });
  const rows = [...contacts.helplines].map(
    ([country, lines]) =>
      html`<dt>${countries.of(country)}</dt>
        ${lines.map(({ name, phone }) => html`<dd><bdi>${name}</bdi><br />${phoneLink(phone)}</dd>`)}`,
  );
  return html`<section>
    <h2>${texts.helplines}</h2>
    <p>${texts.danger}</p>
    ${rows.length === 0 ? undefined : html`<dl>${rows}</dl>`}
  </section>`;
}

export const languageList = ({ language: current, languages }: Visit): Html =>
  html`<ul class="languages">
      ${[...languages.values()].map(({ language, name }) =>
        language === current.language
          ? html`<li aria-current="true">${name}</li>`
          : html`<li><a href="${addressIn(language)}" lang="${language}">${name}</a></li>`,
      )}
    </ul>
    <p><small>${current.texts['machine-made']}</small></p>`;

/** Every page has the same title, exit link, helplines and warning, and names neither the product nor its purpose. */
export function pageOf(visit: Visit, content: Html): string {
  const { language, direction, texts } = visit.language;
  return renderUnbrandedPage(
    { language, direction, title: texts.title },
    html`<p><a href="${EXIT}" rel="noreferrer">${texts.exit}</a></p>
      <h1>${texts.title}</h1>
      ${content} ${helplines(visit)}
      <p class="warning">${texts.history}</p>`,
  );
}
