import { renderPage, html } from '@safeguard/pages';
import type { Html, Language } from '@safeguard/pages';
import type { Catalogue } from './catalogues.js';

/** The reader's language and the page texts in it. */
export interface Reader {
  readonly language: Language;
  readonly text: Catalogue;
}

export interface Layout {
  readonly title: string;
  /** Whether to load the passkey scripts. */
  readonly script?: boolean;
  /** Whether the page can be opened again in another language without losing anything. */
  readonly canSwitch?: boolean;
}

/** Renders a page of the issuer, with its own styles and scripts. */
export function layout({ language }: Reader, { title, script = false, canSwitch = false }: Layout, content: Html): string {
  const head = html`<link rel="stylesheet" href="/assets/page.css" /> ${
      script
        ? html`<script defer src="/assets/webauthn.js"></script>
            <script defer src="/assets/passkey.js"></script>`
        : undefined
    }`;
  return renderPage({ language, title, head, ...(canSwitch && { again: {} }) }, content);
}

export const alert = (message: string | undefined): Html | undefined =>
  message === undefined ? undefined : html`<p role="alert" class="alert">${message}</p>`;
