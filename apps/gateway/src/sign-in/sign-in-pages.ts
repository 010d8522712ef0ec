import { html } from '@safeguard/pages';
import type { Failure } from '../page/catalogues.js';
import { gatewayPage } from '../page/gateway-page.js';
import type { PageLocale } from '../page/gateway-page.js';

export interface Choice {
  readonly id: string;
  readonly label: string;
}

const signInAddress = (id: string, returnTo: string): string =>
  `/auth/sign-in?${new URLSearchParams({ issuer: id, return_to: returnTo }).toString()}`;

/** Renders the page on which users choose their issuer. */
export function choicePage(locale: PageLocale, choices: readonly Choice[], returnTo: string): string {
  const links = choices.map(({ id, label }) => html`<li><a class="button" href="${signInAddress(id, returnTo)}">${label}</a></li>`);
  const content = html`<ul class="people">
    ${links}
  </ul>`;
  return gatewayPage(locale, locale.text.signInWith, content, { return_to: returnTo });
}

/** Renders the page for a failed sign-in. */
export function failurePage(locale: PageLocale, failure: Failure): string {
  const { notSignedIn, failures, tryAgain } = locale.text;
  const content = html`<p class="alert">${failures[failure]}</p>
    <p><a class="button" href="/auth/sign-in">${tryAgain}</a></p>`;
  return gatewayPage(locale, notSignedIn, content);
}
