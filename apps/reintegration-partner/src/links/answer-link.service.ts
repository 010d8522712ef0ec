import { Injectable } from '@nestjs/common';
import { NIL_UUID } from '@safeguard/contracts';
import { purposeOf } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { chooseLanguage, languageOfKnown } from '@safeguard/pages';
import type { Asking, Language } from '@safeguard/pages';
import { asSystem, recordAudit, SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock, Problem } from '@safeguard/platform';
import { ArrivalReportService } from '../support/arrival/arrival-report.service.js';
import { AnswerService } from '../support/confirmation/answer.service.js';
import { ConfirmationService } from '../support/confirmation/confirmation.service.js';
import { ConcernService } from '../support/follow-up/concern.service.js';
import type { PartnerView } from '../support/support-request/offer-view.js';
import { SupportCaseService } from '../support/support-request/support-case.service.js';
import { SupportRequestService } from '../support/support-request/support-request.service.js';
import { NoteService } from '../support/thread/note.service.js';
import { TEXTS } from './all-texts.js';
import { readAnswer } from './answer-form.js';
import type { LinkAnswer } from './answer-form.js';
import { AnswerLinks } from './answer-links.service.js';
import {
  answerPage,
  expiredPage,
  pausedPage,
  promisePage,
  saidPage,
  shownOfPromise,
  shownOfRequest,
  supersededPage,
} from './answer-page.js';
import type { Page } from './answer-page.js';
import { CapacityLinkService } from './capacity-link.service.js';
import type { Journey } from './journey.js';
import { hasRaised, noteOpened, readLetter, useLetter } from './stored-letter.queries.js';
import type { LetterOnRecord } from './stored-letter.queries.js';

const CHANNEL = 'link';
/** Later it is another worry, and whoever has it must not believe that it was heard. */
const PRESSED_TWICE_MS = 10 * 60_000;

const holderOf = (letterId: string, organisation: string): Caller => ({
  issuer: '',
  userId: `link:${letterId}`,
  name: '',
  organisation,
  roles: ['partner-coordinator'],
});

const unheard = (status: number, language: Language): Page => ({
  status,
  html: saidPage(language, `${TEXTS[language].unheard} ${TEXTS[language].telephone}`),
});

function spent(letter: LetterOnRecord | undefined, language: Language): Page {
  const said = TEXTS[language];
  if (letter?.isRenewable === true) return { status: 410, html: expiredPage(language, letter.kind === 'kept') };
  const why = letter?.answered === true ? said.answered : said.over;
  return { status: 410, html: saidPage(language, letter?.kind === 'kept' ? `${why} ${said.telephone}` : why) };
}

interface Opened extends Pick<LetterOnRecord, 'isSuperseded' | 'hasOtherWay' | 'isUnamended'> {
  readonly letterId: string;
  readonly offerId: string;
  readonly journey: Journey;
  /** About what the partner has confirmed, not about what it is asked. */
  readonly isPromise: boolean;
  readonly organisation: string;
  readonly language: Language;
  readonly view: PartnerView;
}

/** Whether an answer is to the request as it is now. Without `seen` it is to the request as it was mailed. A conflict of interest always counts. */
function hasSeen({ view, isUnamended }: Opened, answer: LinkAnswer, seen: string | null): boolean {
  if (answer.act === 'question' || (answer.act === 'decline' && answer.reason === 'conflict-of-interest')) return true;
  return seen === null ? isUnamended : seen === shownOfRequest(view);
}

/**
 * Answers from a letter, without an account. Looking answers nothing, since mail scanners follow links; a link that was used or belongs
 * to an offer that is over does nothing and says so. A link follows the amendments of its request.
 */
@Injectable()
export class AnswerLinkService {
  constructor(
    private readonly transactions: Transactions,
    private readonly links: AnswerLinks,
    private readonly requests: SupportRequestService,
    private readonly confirmations: ConfirmationService,
    private readonly answers: AnswerService,
    private readonly arrivals: ArrivalReportService,
    private readonly concerns: ConcernService,
    private readonly cases: SupportCaseService,
    private readonly notes: NoteService,
    private readonly counts: CapacityLinkService,
    private readonly clock: Clock,
  ) {}

  async show(token: string, reader: Asking): Promise<Page> {
    const count = await this.counts.show(this.links.letterOf(token) ?? NIL_UUID, reader);
    if (count !== undefined) return count;
    const opened = await this.open(token, reader);
    if ('html' in opened) return opened;
    if (opened.isSuperseded) return { status: 200, html: supersededPage(opened.view, opened.language, !opened.hasOtherWay) };
    const { isPromise, view, language, journey } = opened;
    if (view.paused) return { status: 200, html: pausedPage(view, language, isPromise, journey) };
    return { status: 200, html: isPromise ? promisePage(view, language, journey) : answerPage(view, language) };
  }

  async answer(token: string, reader: Asking, form: URLSearchParams): Promise<Page> {
    const count = await this.counts.answer(this.links.letterOf(token) ?? NIL_UUID, reader, form);
    if (count !== undefined) return count;
    const renewed = form.get('act') === 'renew' ? await this.renew(token, reader) : undefined;
    if (renewed !== undefined) return renewed;
    const [isAlarm, answer] = [form.get('act') === 'arrived', readAnswer(form)];
    const opened = await this.open(token, reader, isAlarm, answer);
    if ('html' in opened) return opened;
    const { language } = opened;
    const said = TEXTS[language];
    const isOfPromise = answer !== null && ['reaffirm', 'withdraw', 'arrived'].includes(answer.act);
    if (answer === null || isOfPromise !== opened.isPromise) return { status: 422, html: saidPage(language, said.unclear) };
    if ((answer.act === 'reaffirm' && opened.isSuperseded) || (answer.act === 'withdraw' && opened.hasOtherWay))
      return { status: 410, html: saidPage(language, `${said.unheard} ${said.superseded}`) };
    if (opened.view.paused && !['decline', 'withdraw', 'arrived'].includes(answer.act))
      return { status: 409, html: pausedPage(opened.view, language, opened.isPromise, opened.journey) };
    // The days may have moved since the page was shown: nobody stands by days that they have not seen.
    if (answer.act === 'reaffirm' && form.get('seen') !== shownOfPromise(opened.view))
      return { status: 409, html: promisePage(opened.view, language, opened.journey) };
    if (!opened.isPromise && !hasSeen(opened, answer, form.get('seen')))
      return { status: 409, html: answerPage(opened.view, language, true) };
    try {
      await this.carryOut(opened, answer);
      return { status: 200, html: saidPage(language, said.done[answer.act]) };
    } catch (error) {
      if (!(error instanceof Problem) || error.status >= 500) throw error;
      if (isAlarm && error.slug !== 'already-answered') return unheard(409, language);
      // Pressed twice: the browser shows the answer to the second, which must not read as if the first had failed.
      const now = await this.open(token, reader, isAlarm, answer);
      if ('html' in now) return now;
      if (error.slug === 'request-superseded' && !now.isPromise) return { status: 409, html: answerPage(now.view, language, true) };
      if (error.slug === 'doubt-not-seen' && !now.isSuperseded) return { status: 409, html: promisePage(now.view, language, now.journey) };
      return { status: 409, html: saidPage(language, error.slug === 'capacity-exhausted' ? said.full : said.late) };
    }
  }

  /** Mails a new link to the partner's vetted address, once for each expired link. undefined: this link cannot be renewed. */
  private renew(token: string, reader: Asking): Promise<Page | undefined> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const [letterId, at] = [this.links.letterOf(token) ?? NIL_UUID, this.clock.now()];
      const letter = await readLetter(tx, letterId, at);
      if (letter?.isRenewable !== true) return undefined;
      const { caseRef, offerId, kind, organisation, languages } = letter;
      await this.cases.lock(tx, [caseRef]);
      if (!(await useLetter(tx, letterId, at))) return undefined;
      await this.cases.write(tx, [offerId], kind === 'kept' ? 'kept' : 'offer', at, { despitePause: true });
      const caller = holderOf(letterId, organisation);
      const detail = { purpose: purposeOf(caller.roles), act: 'renew-link' };
      await recordAudit(tx, { action: 'support-request.read', caller, subject: caseRef, detail }, at);
      const language = languageOfKnown(reader, languages);
      return { status: 200, html: saidPage(language, TEXTS[language].link.renewed) };
    });
  }

  private async open(token: string, reader: Asking, isAlarm = false, answer: LinkAnswer | null = null): Promise<Opened | Page> {
    const letterId = this.links.letterOf(token);
    if (letterId === null) {
      const language = chooseLanguage(reader);
      return isAlarm ? unheard(404, language) : { status: 404, html: saidPage(language, TEXTS[language].invalid) };
    }
    return this.transactions.run(SYSTEM, async (tx) => {
      const letter = await readLetter(tx, letterId, this.clock.now());
      // Signed by us and gone: a question that was answered.
      const language = languageOfKnown(reader, letter?.languages ?? []);
      const view = letter?.open === true ? await this.requests.ofOffer(tx, letter.offerId) : undefined;
      if (letter === undefined || view === undefined) {
        const since = new Date(this.clock.now().getTime() - PRESSED_TWICE_MS);
        const wasHeard =
          answer?.act === 'arrived' && (await hasRaised(tx, letterId, letter?.isSuperseded === true ? 'concern' : answer.condition, since));
        return isAlarm && !wasHeard ? unheard(410, language) : spent(letter, language);
      }
      const { organisation, offerId, journey, kind, promised, isSuperseded, hasOtherWay, isUnamended } = letter;
      if (kind === 'kept') await noteOpened(tx, letterId, this.clock.now());
      const caller = holderOf(letterId, organisation);
      const detail = { purpose: purposeOf(caller.roles), act: 'open-link', supportRequestId: view.supportRequestId, isSuperseded };
      await recordAudit(tx, { action: 'support-request.read', caller, subject: letter.caseRef, detail }, this.clock.now());
      const opened = { letterId, offerId, journey, organisation, language, isSuperseded, hasOtherWay, isUnamended };
      if (kind !== 'kept') return { ...opened, isPromise: false, view };
      // The page names services in its own language.
      const services = promised.map((code) => ({ code, title: code }));
      // Added services have a link of their own: this page cannot confirm them.
      const changes = view.changes === null ? null : { ...view.changes, addedServices: [] };
      const held: PartnerView = { ...view, state: 'confirmed', services, changes };
      return { ...opened, isPromise: true, view: held };
    });
  }

  /** Nobody came; the link stays good. false: the arrival is confirmed, and a word against that is a worry. */
  private async miss(caller: Caller, caseRef: string): Promise<boolean> {
    try {
      const { state } = await this.arrivals.record(caller, caseRef, { condition: 'not-met', at: this.clock.now().toISOString() });
      return state !== 'confirmed';
    } catch (error) {
      if (error instanceof Problem && error.slug === 'arrival-confirmed') return false;
      throw error;
    }
  }

  /**
   * The offer itself is answered once, under its case's lock, whatever links lead to it; a question leaves it open, and a promise
   * can be affirmed again, so there the link is spent in the same commit.
   */
  private async carryOut({ letterId, offerId, organisation, view, isSuperseded }: Opened, answer: LinkAnswer): Promise<void> {
    const caller = holderOf(letterId, organisation);
    const { supportRequestId, plannedWeeks, caseRef = NIL_UUID } = view;
    const by = {
      channel: CHANNEL,
      with: async (tx: Parameters<typeof useLetter>[0]): Promise<void> => {
        if (!(await asSystem(tx, () => useLetter(tx, letterId, this.clock.now()))))
          throw new Problem('already-answered', 409, 'This link has already been used.');
      },
    };
    switch (answer.act) {
      case 'confirm': {
        if (plannedWeeks === null) throw new Problem('window-passed', 409, 'The return has no travel dates at present.');
        const services = [...(answer.services ?? view.services.map(({ code }) => code))];
        const dto = { services, coversFrom: plannedWeeks.from, coversTo: plannedWeeks.to };
        await this.confirmations.confirm(caller, supportRequestId, dto, CHANNEL);
        return;
      }
      case 'reaffirm':
        await this.answers.reaffirm(caller, supportRequestId, view.confirmation?.doubt?.seen, by.with);
        return;
      case 'arrived':
        // By an old link it is a worry: tried again and again, the first success would tell the minute of her departure.
        if (answer.condition === 'not-met' && !isSuperseded && (await this.miss(caller, caseRef))) return;
        // A worry confirms no arrival. Each is a critical alert, so the link is spent, and the next one goes to the partner's own mailbox.
        await this.transactions.run(caller, async (tx) => {
          await by.with(tx);
          await this.concerns.raiseWithin(tx, caller, caseRef, { safety: 'unknown' });
          await this.cases.write(tx, [offerId], 'kept', this.clock.now());
        });
        return;
      case 'withdraw':
        await this.answers.withdraw(caller, supportRequestId, { reason: answer.reason });
        return;
      case 'decline':
        await this.answers.decline(caller, supportRequestId, { reason: answer.reason });
        return;
      case 'question':
        await this.notes.ask(caller, supportRequestId, answer, by);
        return;
      case 'counter-offer':
        await this.notes.propose(caller, supportRequestId, answer, by);
        return;
      default:
        return answer satisfies never;
    }
  }
}
