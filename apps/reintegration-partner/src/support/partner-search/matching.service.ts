import { Injectable } from '@nestjs/common';
import { dayOf } from '@safeguard/contracts';
import type { ServiceCode } from '@safeguard/contracts';
import { purposeOf } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { asSystem, recordAudit, Transactions } from '@safeguard/persistence';
import { Clock, NotFoundOrDenied } from '@safeguard/platform';
import { CatalogueService } from '../../catalogue/catalogue.service.js';
import { shortNotice } from '../../catalogue/need/short-notice.js';
import { PartnerDirectory } from '../../matching/partner-directory.service.js';
import { SupportCaseService } from '../support-request/support-case.service.js';
import { explainMatching } from '../../matching/explain-matching.js';
import type { ExcludedPartner } from '../../matching/match-partners.js';
import { rankPartners } from '../../matching/match-partners.js';
import { barsOf, caseOfRequest, formerLeadOf, namesOf } from './matching.queries.js';
import type { MatchingView } from './matching.dto.js';
import { answerOf } from './partner-answer.js';

/** The maximum length of each list. The counts still give the totals. */
const MAX_SHOWN = 100;

/** Explains why these partners were asked and others were not. It decides nothing; `SupportCaseService` makes the offers. */
@Injectable()
export class MatchingService {
  constructor(
    private readonly transactions: Transactions,
    private readonly cases: SupportCaseService,
    private readonly directory: PartnerDirectory,
    private readonly catalogues: CatalogueService,
    private readonly clock: Clock,
  ) {}

  async explain(caller: Caller, requestId: string): Promise<MatchingView> {
    return this.transactions.run(caller, async (tx) => {
      const caseRef = await caseOfRequest(tx, requestId);
      if (caseRef === undefined) throw new NotFoundOrDenied('The support request was not found, or you do not have access to it.');
      const at = this.clock.now();
      const today = dayOf(at);
      const need = await this.cases.needOf(tx, requestId);
      const { offers = [], confirmations = [] } = (await this.cases.read(tx, [caseRef])).get(caseRef) ?? {};
      const barred = await asSystem(tx, () => barsOf(tx, caseRef));
      if (need === null) throw new NotFoundOrDenied('The support request was not found, or you do not have access to it.');
      await this.directory.refresh(tx, [need]);
      const wanted = need.services.map((service) => service.code);
      const termsOf = (code: ServiceCode) => this.catalogues.terms(code, need.heads);
      const isAdmitted = ({ partnerId }: { readonly partnerId: string }): boolean => !barred.includes(partnerId);
      const ranking = rankPartners(need, wanted, [...this.directory.at(need.country)].filter(isAdmitted), {
        today,
        notAgain: new Set(),
        termsOf,
      });
      const explained = explainMatching(ranking, offers.filter(isAdmitted));
      const partners = explained.partners.slice(0, MAX_SHOWN);
      const excluded = explained.excluded.slice(0, MAX_SHOWN);
      const formerLead = await asSystem(tx, () => formerLeadOf(tx, caseRef));
      const names = await namesOf(tx, [
        ...[...partners, ...excluded].map(({ partnerId }) => partnerId),
        ...barred,
        ...(formerLead === null ? [] : [formerLead]),
      ]);
      const named = <P extends { readonly partnerId: string; readonly organisation: string }>(partner: P) => ({
        ...partner,
        name: names.get(partner.partnerId) ?? partner.organisation,
      });
      const detail = { purpose: purposeOf(caller.roles), supportRequestId: requestId, part: 'matching' };
      await recordAudit(tx, { action: 'support-request.read', caller, subject: caseRef, detail }, at);
      return {
        supportRequestId: requestId.toLowerCase(),
        asOf: at,
        suitable: ranking.suitable.length,
        partners: partners.map((partner) => ({ ...named(partner), asked: answerOf(partner.partnerId, offers, confirmations) })),
        notSuitable: explained.excluded.length,
        excluded: excluded.map((each) => named(redactedFor(each, caller))),
        barred: barred.map((partnerId) => ({ partnerId, name: names.get(partnerId) ?? partnerId })),
        formerLead: formerLead === null ? null : { partnerId: formerLead, name: names.get(formerLead) ?? formerLead },
        elsewhere: explained.elsewhere,
        shortNotice: shortNotice(need, today),
      };
    });
  }
}

/** Only the authority learns that a partner is near a place of risk (docs/concepts/support.md#matching). Others see "place". */
function redactedFor(excluded: ExcludedPartner, caller: Caller): ExcludedPartner {
  const isAuthority = caller.roles.some((role) => role === 'officer' || role === 'senior-officer');
  const obstacles = excluded.obstacles.map((obstacle) => (obstacle === 'place-excluded' && !isAuthority ? 'place' : obstacle));
  return { ...excluded, obstacles };
}
