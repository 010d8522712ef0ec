import { Injectable } from '@nestjs/common';
import { renderPage, html, INLINE_STYLE } from '@safeguard/pages';
import type { Language } from '@safeguard/pages';
import { SecretBox } from '../../channel/secret-box.service.js';
import { SubscriptionService } from '../../routing/subscription/subscription.service.js';
import { CATALOGUES } from '../../text/catalogues.js';

/** Handles the unsubscribe link in subscription mails. It shows a page, and ends the subscription when its button is pressed. */
@Injectable()
export class UnsubscribeService {
  constructor(
    private readonly secrets: SecretBox,
    private readonly subscriptions: SubscriptionService,
  ) {}

  /**
   * Returns the confirmation page and changes nothing, because mail scanners follow links. `fallbackLanguage` is used if the subscriber is
   * no longer known.
   */
  async page(token: string, fallbackLanguage: Language): Promise<string> {
    const id = this.secrets.idOf('unsubscribe', token);
    if (id === null) return messagePage('linkInvalid', fallbackLanguage);
    const language = await this.subscriptions.languageOf(id);
    if (language === null) return messagePage('unsubscribed', fallbackLanguage);
    const { unsubscribe, unsubscribeQuestion } = CATALOGUES[language];
    const content = html`<p>${unsubscribeQuestion}</p>
      <form method="post"><button>${unsubscribe}</button></form>`;
    return renderPage({ language, title: unsubscribe, head: INLINE_STYLE }, content);
  }

  /**
   * Ends the subscription. A mail program's unsubscribe button can call this without opening the page (RFC 8058). Repeating the call
   * changes nothing.
   */
  async end(token: string, fallbackLanguage: Language): Promise<string> {
    const id = this.secrets.idOf('unsubscribe', token);
    if (id === null) return messagePage('linkInvalid', fallbackLanguage);
    return messagePage('unsubscribed', (await this.subscriptions.endByLink(id)) ?? fallbackLanguage);
  }
}

const messagePage = (what: 'unsubscribed' | 'linkInvalid', language: Language): string =>
  renderPage({ language, title: CATALOGUES[language][what], head: INLINE_STYLE }, html``);
