import { fillPlaceholders, html } from '@safeguard/pages';
import { gatewayPage } from '../page/gateway-page.js';
import type { PageLocale } from '../page/gateway-page.js';

/** The page for a letter's link that is temporarily unavailable. */
export const laterPage = (locale: PageLocale): string =>
  gatewayPage(locale, locale.text.later, html`<p role="status"><a href="">${locale.text.openAgain}</a></p>`);

/** The page for an upload far above the size limit. The form itself reports an upload that is only slightly too large. */
export const tooLargePage = (locale: PageLocale, limitBytes: number): string =>
  gatewayPage(
    locale,
    locale.text.tooLarge,
    html`<p>${fillPlaceholders(locale.text.limit, { megabytes: String(limitBytes / 1_048_576) })}</p>`,
  );
