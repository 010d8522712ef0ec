import { Injectable } from '@nestjs/common';
import { LetterText } from '@safeguard/contracts';
import { firstSupportedLanguage } from '@safeguard/pages';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { SupportRequestService } from '../support/support-request/support-request.service.js';
import { AnswerLinks } from './answer-links.service.js';
import { CapacityLinkService } from './capacity-link.service.js';
import { readLetter } from './stored-letter.queries.js';
import { letterText } from './letter-text.js';

const UNWANTED = { wanted: false };

/** Renders a letter when the notification service is about to send it. The letter's text, address and link are never stored. */
@Injectable()
export class LetterService {
  constructor(
    private readonly transactions: Transactions,
    private readonly requests: SupportRequestService,
    private readonly links: AnswerLinks,
    private readonly capacityLinks: CapacityLinkService,
    private readonly clock: Clock,
  ) {}

  text(letterId: string): Promise<LetterText> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const count = await this.capacityLinks.text(tx, letterId);
      if (count !== undefined) return count;
      const letter = await readLetter(tx, letterId, this.clock.now());
      if (letter === undefined || !letter.open || letter.isSuperseded || letter.address === null)
        return Object.assign(new LetterText(), UNWANTED);
      const view = await this.requests.ofOffer(tx, letter.offerId);
      if (view === undefined) return Object.assign(new LetterText(), UNWANTED);
      const language = firstSupportedLanguage(letter.languages) ?? 'en';
      const content = letterText(letter, view, language, this.links.tokenOf(letterId));
      const { address, caseRef, authority } = letter;
      return Object.assign(new LetterText(), { wanted: true, address, language, caseRef, authority, ...content });
    });
  }
}
