import { Injectable } from '@nestjs/common';
import { dayOf, LetterText } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { firstSupportedLanguage, chooseLanguageForPerson } from '@safeguard/pages';
import type { LanguageRequest, Page } from '@safeguard/pages';
import { Clock } from '@safeguard/platform';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { CapacityService } from '../directory/capacity/capacity.service.js';
import { TEXTS } from './texts.js';
import { AnswerLinks } from './answer-links.service.js';
import { messagePage } from './answer-page.js';
import { capacityLetter, capacityPage, capacityFingerprint } from './capacity-letter.js';
import { readCapacityQuestion } from './capacity-link.queries.js';
import type { CapacityQuestion } from './capacity-link.queries.js';

/** Lets a partner confirm its free places through an e-mailed link, without an account. A link answers one question, once. */
@Injectable()
export class CapacityLinkService {
  constructor(
    private readonly transactions: Transactions,
    private readonly capacity: CapacityService,
    private readonly links: AnswerLinks,
    private readonly clock: Clock,
  ) {}

  /** Returns the text of a capacity letter, or undefined for any other kind of letter. */
  async text(tx: Tx, letterId: string): Promise<LetterText | undefined> {
    const question = await this.questionOf(tx, letterId);
    if (question === undefined || question.address === null) return undefined;
    const language = firstSupportedLanguage(question.languages) ?? 'en';
    const texts = capacityLetter(language, this.links.tokenOf(letterId));
    return Object.assign(new LetterText(), { wanted: true, address: question.address, language, ...texts });
  }

  async show(letterId: string, reader: LanguageRequest): Promise<Page | undefined> {
    const question = await this.transactions.run(SYSTEM, (tx) => this.questionOf(tx, letterId));
    if (question === undefined) return undefined;
    return { status: 200, html: capacityPage(question.services, chooseLanguageForPerson(reader, question.languages)) };
  }

  /** Applies the capacity form. Unchanged numbers are confirmed. For a changed number, the difference applies from now on. */
  async answer(letterId: string, reader: LanguageRequest, form: URLSearchParams): Promise<Page | undefined> {
    const question = await this.transactions.run(SYSTEM, (tx) => this.questionOf(tx, letterId));
    if (question === undefined) return undefined;
    const language = chooseLanguageForPerson(reader, question.languages);
    const texts = TEXTS[language];
    const counts = question.services.map((service) => ({ ...service, now: form.get(service.serviceId) ?? '' }));
    if (counts.some(({ now }) => !/^\d{1,6}$/.test(now))) return { status: 422, html: messagePage(language, texts.unclear) };
    // Refuses the form if the numbers have changed since the page was shown. Otherwise a place reserved since then would count as an
    // additional free place.
    if (form.has('seen') && form.get('seen') !== capacityFingerprint(question.services))
      return { status: 409, html: capacityPage(question.services, language, true) };
    const { organisation, partnerId } = question;
    const caller: Caller = { issuer: '', userId: `link:${letterId}`, name: '', organisation, roles: ['partner-coordinator'] };
    for (const { serviceId, free, now } of counts) {
      if (Number(now) !== free) await this.capacity.setFree(caller, partnerId, serviceId, { free: Number(now) }, { isOfToday: true });
    }
    await this.capacity.counted(caller, partnerId);
    return { status: 200, html: messagePage(language, texts.count.done) };
  }

  private questionOf(tx: Tx, letterId: string): Promise<CapacityQuestion | undefined> {
    return readCapacityQuestion(tx, letterId, dayOf(this.clock.now()));
  }
}
