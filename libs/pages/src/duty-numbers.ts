import { html } from './html.js';
import type { Html } from './html.js';

export const phoneLink = (phone: string): Html => html`<a href="tel:${phone.replaceAll(/[^\d+]/g, '')}" dir="ltr">${phone}</a>`;

/**
 * Returns the duty number for a card's holder. During an outage the card's authority may be unknown, and then any duty desk is better than
 * none.
 */
export function dutyNumbersFor(byAuthority: ReadonlyMap<string, string>, authority: string | null): string[] {
  return authority === null ? [...new Set(byAuthority.values())] : [byAuthority.get(authority) ?? []].flat();
}
