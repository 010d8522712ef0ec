import { Injectable } from '@nestjs/common';
import { messageOf, PartnerNameAnswer, PartnerNameQuestion } from '@safeguard/contracts';
import { RabbitMqClient } from '@safeguard/messaging';
import { Transactions } from '@safeguard/persistence';
import { invalidField, Problem } from '@safeguard/platform';
import { CaseVaults } from '../evidence-file/case-vaults.service.js';
import { SupportService } from '../../case/projections/support/support.service.js';
import { findRequest } from './evidence-request.queries.js';
import type { LinkedRequest } from './request-status.js';
import { linkCaller } from './signed-links.service.js';

const ANSWER_WITHIN_MS = 5_000;

/**
 * Asks the partner service directly whether a request's partner may be involved in the case. A message that bars the partner may have been
 * dead-lettered, or handled just before the request was recorded.
 */
@Injectable()
export class AskedPartnerService {
  constructor(
    private readonly transactions: Transactions,
    private readonly vaults: CaseVaults,
    private readonly client: RabbitMqClient,
    private readonly support: SupportService,
  ) {}

  /**
   * Returns the error instead of throwing it. The check runs before the case is locked, and only an authorised caller may learn its result.
   */
  async refusal(caseRef: string, partnerId: string | null): Promise<Error | null> {
    if (partnerId === null) return null;
    const mayBeAsked = await this.mayBeAsked(caseRef, partnerId);
    if (mayBeAsked === undefined) return eligibilityUnknown();
    const detail = 'must be a partner in the directory that is not excluded from this case';
    return mayBeAsked ? null : invalidField('#/partnerId', 'partner-out', detail);
  }

  /**
   * Ends the link if its partner is excluded, which a bar message would also do. Returns whether the link was ended. Throws
   * `standing-unknown` (503).
   */
  async endIfExcluded(link: LinkedRequest, authority: string): Promise<boolean> {
    const named = await this.transactions.run(linkCaller(link, authority), async (tx) => {
      const request = await findRequest(tx, link.requestId);
      if (request?.issuerRole !== 'partner') return null;
      const vault = (await this.vaults.open(tx, [request.returnId])).get(request.returnId);
      const partnerId = vault?.decrypt(`request:${link.requestId}`, request.sealed).partnerId ?? null;
      return partnerId === null ? null : { ...request, partnerId };
    });
    if (named === null) return false;
    const mayBeAsked = await this.mayBeAsked(named.caseRef, named.partnerId);
    if (mayBeAsked === undefined) throw eligibilityUnknown();
    if (!mayBeAsked) await this.support.endLinks(named.caseRef, named.askedAt);
    return !mayBeAsked;
  }

  private async mayBeAsked(caseRef: string, partnerId: string): Promise<boolean | undefined> {
    const question = messageOf(PartnerNameQuestion, { partnerId, caseRef });
    return (await this.client.ask(question, PartnerNameAnswer, { timeoutMs: ANSWER_WITHIN_MS }).catch(() => null))?.mayBeAsked;
  }
}

export const eligibilityUnknown = (): Problem =>
  new Problem('standing-unknown', 503, 'This partner’s eligibility cannot be verified at present. Try again later.', {
    services: ['reintegration-partner'],
  });
