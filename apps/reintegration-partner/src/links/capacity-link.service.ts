import { Injectable } from '@nestjs/common';
import { dayOf, LetterText } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { firstOfOurs, languageOfKnown } from '@safeguard/pages';
import type { Asking } from '@safeguard/pages';
import { Clock } from '@safeguard/platform';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { CapacityService } from '../directory/capacity/capacity.service.js';
import { TEXTS } from './all-texts.js';
import { AnswerLinks } from './answer-links.service.js';
import { saidPage } from './answer-page.js';
import type { Page } from './answer-page.js';
import { capacityLetter, countPage, shownOf } from './capacity-letter.js';
import { readCountQuestion } from './capacity-link.queries.js';
import type { CountQuestion } from './capacity-link.queries.js';

/** "Are your places still free?", asked by letter and answered without an account. The link answers one question, once. */
@Injectable()
export class CapacityLinkService {
  constructor(
    private readonly transactions: Transactions,
    private readonly capacity: CapacityService,
    private readonly links: AnswerLinks,
    private readonly clock: Clock,
  ) {}

  /** undefined: this is a letter of another kind. */
  async text(tx: Tx, letterId: string): Promise<LetterText | undefined> {
    const question = await this.questionOf(tx, letterId);
    if (question === undefined || question.address === null) return undefined;
    const language = firstOfOurs(question.languages) ?? 'en';
    const said = capacityLetter(language, this.links.tokenOf(letterId));
    return Object.assign(new LetterText(), { wanted: true, address: question.address, language, ...said });
  }

  async show(letterId: string, reader: Asking): Promise<Page | undefined> {
    const question = await this.transactions.run(SYSTEM, (tx) => this.questionOf(tx, letterId));
    if (question === undefined) return undefined;
    return { status: 200, html: countPage(question.services, languageOfKnown(reader, question.languages)) };
  }

  /** Numbers that were left alone are right as they stand; of the others the difference counts from now on. */
  async answer(letterId: string, reader: Asking, form: URLSearchParams): Promise<Page | undefined> {
    const question = await this.transactions.run(SYSTEM, (tx) => this.questionOf(tx, letterId));
    if (question === undefined) return undefined;
    const language = languageOfKnown(reader, question.languages);
    const said = TEXTS[language];
    const counts = question.services.map((service) => ({ ...service, now: form.get(service.serviceId) ?? '' }));
    if (counts.some(({ now }) => !/^\d{1,6}$/.test(now))) return { status: 422, html: saidPage(language, said.unclear) };
    // A place that was taken since the page was shown would be read as one more.
    if (form.has('seen') && form.get('seen') !== shownOf(question.services))
      return { status: 409, html: countPage(question.services, language, true) };
    const { organisation, partnerId } = question;
    const caller: Caller = { issuer: '', userId: `link:${letterId}`, name: '', organisation, roles: ['partner-coordinator'] };
    for (const { serviceId, free, now } of counts) {
      if (Number(now) !== free) await this.capacity.setFree(caller, partnerId, serviceId, { free: Number(now) }, { isOfToday: true });
    }
    await this.capacity.counted(caller, partnerId);
    return { status: 200, html: saidPage(language, said.count.done) };
  }

  private questionOf(tx: Tx, letterId: string): Promise<CountQuestion | undefined> {
    return readCountQuestion(tx, letterId, dayOf(this.clock.now()));
  }
}
