import { Injectable } from '@nestjs/common';
import { referralNumberOf } from '@safeguard/contracts';
import { REPEAT_MS } from '@safeguard/pages';
import type { Language, Page } from '@safeguard/pages';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { AccessContext } from '@safeguard/persistence';
import { Clock, Problem } from '@safeguard/platform';
import { recordsOf } from '../file/referral-file.js';
import type { ReferralFile, ReferralRecord } from '../file/referral-file.js';
import { ReferralFiles } from '../file/referral-files.service.js';
import { answerStep, stepNamed } from '../identification/body-answers.service.js';
import { quorumOf } from '../mechanism/mechanism.js';
import type { Body } from '../mechanism/mechanism.js';
import { AnswerLinks } from './answer-links.service.js';
import { noticePage, questionPage } from './answer-page.js';
import type { FormError, Question } from './answer-page.js';
import { openLinks } from './open-links.js';
import { postedAnswer } from './posted-answer.js';

interface OpenLink {
  readonly referralId: string;
  readonly link: ReferralRecord<'answer-link'>;
  readonly caller: AccessContext;
  readonly question: Question;
}

const FORM_ERRORS: Readonly<Record<string, FormError>> = { 'invalid-fields': 'panel-invalid', 'step-not-open': 'not-yet' };

const linkIn = (file: ReferralFile, linkId: string, now: Date): ReferralRecord<'answer-link'> | undefined =>
  openLinks(file, now).find(({ recordId }) => recordId === linkId);

const invalid = (language: Language): Page => ({ status: 404, html: noticePage(language, 'invalid') });

/** Serves the page of an answer link. Opening the page changes nothing, and the link accepts one submission. */
@Injectable()
export class AnswerPages {
  constructor(
    private readonly transactions: Transactions,
    private readonly files: ReferralFiles,
    private readonly links: AnswerLinks,
    private readonly clock: Clock,
  ) {}

  async show(token: string, language: Language): Promise<Page> {
    const opened = await this.open(token);
    return opened === undefined ? invalid(language) : { status: 200, html: questionPage(language, opened.question) };
  }

  async answer(token: string, language: Language, form: URLSearchParams): Promise<Page> {
    const opened = await this.open(token);
    if (opened === undefined) return this.afterUse(token, language, form);
    const { referralId, link, caller, question } = opened;
    const again = (formError: FormError): Page => ({ status: 422, html: questionPage(language, question, form, formError) });
    const posted = postedAnswer(form, question.members);
    if (posted === null) return again('incomplete');
    const { signedBy, positions, ...answer } = posted;
    const { step, body, asks } = link.facts;
    try {
      await this.transactions.run(caller, (tx) =>
        this.files.actIn(tx, caller, referralId, 'referral.decide', (act) => {
          if (linkIn(act.file, link.recordId, act.now) === undefined) throw new Problem('not-found', 404, 'The link is no longer valid.');
          answerStep(
            act,
            asks,
            { body, source: 'link', linkId: link.recordId, signedBy },
            { step, ...answer, ...(positions && { positions }) },
          );
        }),
      );
    } catch (error) {
      if (!(error instanceof Problem) || error.status >= 500) throw error;
      const formError = FORM_ERRORS[error.slug];
      return formError === undefined ? this.afterUse(token, language, form) : again(formError);
    }
    return { status: 200, html: noticePage(language, 'recorded') };
  }

  /** Gives a repeated form its first answer. */
  private async afterUse(token: string, language: Language, form: URLSearchParams): Promise<Page> {
    const signed = this.links.read(token);
    const file = signed && (await this.transactions.run(SYSTEM, (tx) => this.files.loadCurrent(tx, signed.referralId)));
    const answers = file === undefined ? [] : [...recordsOf(file, 'decision'), ...recordsOf(file, 'opinion')];
    const since = this.clock.now().getTime() - REPEAT_MS;
    const isRepeat = answers.some(
      ({ facts, recordedAt }) => facts.linkId === signed?.linkId && facts.outcome === form.get('outcome') && recordedAt.getTime() >= since,
    );
    return isRepeat ? { status: 200, html: noticePage(language, 'recorded') } : invalid(language);
  }

  private async open(token: string): Promise<OpenLink | undefined> {
    const signed = this.links.read(token);
    if (signed === undefined) return undefined;
    const { referralId, linkId } = signed;
    const file = await this.transactions.run(SYSTEM, (tx) => this.files.loadCurrent(tx, referralId));
    const link = file && linkIn(file, linkId, this.clock.now());
    if (file === undefined || link === undefined) return undefined;
    const caller = { userId: `link|${linkId}`, organisation: file.organisation, roles: [] };
    const { subject } = await this.files.read(caller, file.referralId, 'referral.read', ({ open }) => open(link));
    const { facts } = link;
    const body = file.mechanism.description.bodies[facts.body] as Body;
    const titles = { step: stepNamed(file, facts.step).step.title ?? facts.step, body: body.title ?? facts.body };
    const question = {
      asks: facts.asks,
      number: referralNumberOf(referralId),
      subject,
      ...titles,
      members: body.members,
      quorum: quorumOf(body),
    };
    return { referralId, link, caller, question };
  }
}
