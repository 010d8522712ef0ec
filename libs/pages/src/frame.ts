import { LANGUAGE_NAMES } from '@safeguard/contracts';
import type { PersonLanguage } from '@safeguard/contracts';
import { html } from './html.js';
import type { Html } from './html.js';
import { directionOf, isLanguage, LANGUAGES } from './language.js';
import type { Language } from './language.js';
import type english from './strings/en.json';
import { INLINE_STYLE } from './style.js';
import { cataloguesBeside } from './texts.js';

const TEXTS = cataloguesBeside<typeof english>(import.meta.url);

export interface Frame {
  readonly language: PersonLanguage;
  readonly title: string;
  /** The page's heading, if it must differ from the title. Browsers store titles and show them to others. */
  readonly heading?: string;
  /** Loads or contains the styles and scripts. */
  readonly head: Html;
  /** The query for the language links, to which `lang` is added. Set it only if the page can be reopened without losing anything. */
  readonly again?: Readonly<Record<string, string>>;
}

const languageList = (current: Language, query: Readonly<Record<string, string>>): Html =>
  html`<nav aria-label="${TEXTS[current].language}">
    <ul class="languages">
      ${LANGUAGES.map((each) =>
        each === current
          ? html`<li aria-current="true">${LANGUAGE_NAMES[each]}</li>`
          : html`<li>
              <a href="?${new URLSearchParams({ ...query, lang: each }).toString()}" lang="${each}" hreflang="${each}"
                >${LANGUAGE_NAMES[each]}</a
              >
            </li>`,
      )}
    </ul>
    <p><small>${TEXTS[current]['machine-made']}</small></p>
  </nav>`;

interface Heading {
  /** Any language tag. */
  readonly language: string;
  readonly direction: 'ltr' | 'rtl';
  readonly title: string;
}

/** Renders a page without any frame or style of its own. */
export const renderDocument = ({ language, direction, title }: Heading, head: Html | undefined, body: Html): string =>
  html`<!doctype html>
    <html lang="${language}" dir="${direction}">
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <title>${title}</title>
        ${head}
      </head>
      <body>
        ${body}
      </body>
    </html>`.text;

/** Renders a whole page that works on a phone, with a screen reader, in both text directions and without scripts. */
export const renderPage = ({ language, title, heading = title, head, again }: Frame, content: Html): string =>
  renderDocument(
    { language, direction: directionOf(language), title: `${title} – Return Safeguard` },
    html`<meta name="robots" content="noindex" /> ${head}`,
    html`<header>Return Safeguard</header>
      <main>
        <h1>${heading}</h1>
        ${content}
      </main>
      ${again && isLanguage(language) ? languageList(language, again) : undefined}`,
  );

/** Renders an e-mail. It has no styles, so that mail programs can show it light or dark as the reader prefers. */
export const renderMail = ({ language, title }: Pick<Frame, 'language' | 'title'>, content: Html): string =>
  renderDocument({ language, direction: directionOf(language), title }, undefined, content);

/** A page that names the product nowhere, for a reader whose phone may be watched. */
export const renderUnbrandedPage = (heading: Heading, content: Html): string =>
  renderDocument(heading, html`<meta name="robots" content="noindex" /> ${INLINE_STYLE}`, html`<main>${content}</main>`);
