import { Injectable } from '@nestjs/common';
import { isBlank, messageOf, PartnerWarned, WarningKeyAnswer, WarningKeyQuestion } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { NoAnswer, RabbitMqClient } from '@safeguard/messaging';
import { asSystem, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, encryptFor, invalidField, newId, Problem } from '@safeguard/platform';
import { PauseService } from '../support-request/pause.service.js';
import { SupportCaseService } from '../support-request/support-case.service.js';
import { attentionRaised } from '../support-request/support-messages.js';
import { SupportOutbox } from '../support-request/support-outbox.service.js';
import { recordAnswer } from './answer-record.service.js';
import type { WarningDto, WarningResultView, WithdrawalDto } from './confirmation.dto.js';
import { answering } from './on-behalf.service.js';
import { askedCase } from './requested-case.service.js';
import type { Asked } from './requested-case.service.js';
import { partnerNameOf, storeWarning, warningIdsOf } from './warning.queries.js';

const KEY_WITHIN_MS = 3_000;
/** Each warning needs its own answers. A decline or withdrawal for safety is accepted beyond this limit. */
const MAX_WARNINGS = 20;

/** A warning that is not stored yet. Its statement is already encrypted for intake. */
export type PendingWarning = Pick<PartnerWarned, 'warningId' | 'encryptedStatement' | 'statementLost'>;

const refused = (detail: string): Problem => new Problem('warning-refused', 409, `${detail} Call the authority instead.`);

/** Passes partners' warnings to intake (docs/concepts/support.md#warnings). This service stores no readable statement. */
@Injectable()
export class WarningService {
  constructor(
    private readonly transactions: Transactions,
    private readonly cases: SupportCaseService,
    private readonly pauses: PauseService,
    private readonly outbox: SupportOutbox,
    private readonly client: RabbitMqClient,
    private readonly clock: Clock,
  ) {}

  /** Warns without declining or withdrawing. Throws 404 `not-found` or 409 `warning-refused`. */
  async warn(
    caller: Caller,
    requestId: string,
    dto: WarningDto,
    inSameCommit?: (tx: Tx, asked: Asked) => Promise<void>,
  ): Promise<WarningResultView> {
    const warning = await this.prepare(caller, requestId, dto);
    if (warning === undefined) throw refused('This request is not about a return.');
    return this.transactions.answer(caller, async (tx) => {
      const asked = await askedCase(tx, this.cases, requestId, answering(caller, dto.onBehalf));
      const { each } = asked;
      if ((await asSystem(tx, () => warningIdsOf(tx, each.caseRef))).length >= MAX_WARNINGS)
        throw refused(`This case already has ${String(MAX_WARNINGS)} warnings.`);
      await inSameCommit?.(tx, asked);
      await this.raise(tx, asked, warning);
      await recordAnswer(tx, caller, 'support-request.warn', each, { told: dto.onBehalf }, this.clock.now());
      return { supportRequestId: each.requestId, statementLost: warning.statementLost };
    });
  }

  /** Returns the warning that a decline or withdrawal amounts to, if any. Call it before the transaction, because it may ask intake. */
  async prepareFor(caller: Caller, requestId: string, dto: WithdrawalDto): Promise<PendingWarning | undefined> {
    if (dto.reason === 'safety') return this.prepare(caller, requestId, dto);
    if (isBlank(dto.statement ?? '')) return undefined;
    throw invalidField('#/statement', 'forbidden', 'is allowed only with the reason safety');
  }

  /** Stores and publishes a warning. `replan` runs while the request is paused, but before the remaining partners are told so. */
  async raise(tx: Tx, { each: { caseRef }, offer }: Asked, warning: PendingWarning, replan?: () => Promise<void>): Promise<void> {
    const partnerName = await asSystem(tx, () => partnerNameOf(tx, offer.partnerId));
    await asSystem(tx, () => storeWarning(tx, caseRef, warning.warningId));
    await this.outbox.add(tx, [messageOf(PartnerWarned, { ...warning, caseRef, partnerName })]);
    await replan?.();
    await asSystem(tx, () => this.pauses.pause(tx, [caseRef]));
  }

  /** Tells the analysts (AL-137) that a partner fears for its staff. The alert names the country and no case. */
  async alertAnalysts(tx: Tx, { each: { need }, offer }: Asked, at: Date): Promise<void> {
    const dedupeKey = `AL-137:${offer.offerId}`;
    const about = { caseRef: null, country: need.country, audience: [{ role: 'analyst' }], reasons: [] };
    await this.outbox.add(tx, [attentionRaised({ ...about, code: 'AL-137', severity: 'warning', dedupeKey }, at)]);
  }

  /** Returns undefined for a host-country request, which has no return to hold. */
  private async prepare(caller: Caller, requestId: string, { statement, onBehalf }: WarningDto): Promise<PendingWarning | undefined> {
    const { each } = await this.transactions.run(caller, (tx) => askedCase(tx, this.cases, requestId, answering(caller, onBehalf)));
    const hasStatement = statement != null && !isBlank(statement);
    if (each.need.host !== undefined) {
      if (hasStatement) throw refused('This request is not about a return.');
      return undefined;
    }
    const warningId = newId();
    if (!hasStatement) return { warningId, statementLost: false };
    try {
      const question = messageOf(WarningKeyQuestion, { warningId, caseRef: each.caseRef });
      const { publicKey } = await this.client.ask(question, WarningKeyAnswer, { timeoutMs: KEY_WITHIN_MS });
      return { warningId, encryptedStatement: await encryptFor(publicKey, statement), statementLost: false };
    } catch (error) {
      // The hold matters more than the text.
      if (error instanceof NoAnswer) return { warningId, statementLost: true };
      throw error;
    }
  }
}
