import { addDays } from '@safeguard/contracts';
import type { ServiceCode } from '@safeguard/contracts';
import { LEAD_SERVICE } from '../../matching/match-partners.js';
import type { ServiceTerms } from '../../catalogue/service-catalogue.js';
import type { SupportNeed } from '../../catalogue/need/support-need.js';
import { isClosed } from '../support-request/support-case.js';
import type { CasePhase, ConfirmationRow, OfferRow } from '../support-request/support-case.js';
import type { Validity } from '../support-request/validity.js';
import { confirmationRefusal } from './confirmation-checks.js';
import type { Answer, Refusal } from './confirmation-checks.js';
import { reserve, remainingIfInsufficient } from './reserve.js';
import type { CapacityOnRecord, Reserved } from './reserve.js';

/** A case's working state during a batch of partner replies. Each reply is checked against what the earlier replies confirmed. */
export interface BatchCase {
  readonly caseRef: string;
  readonly requestId: string;
  readonly revision: number;
  readonly phase: CasePhase;
  readonly need: SupportNeed;
  readonly arrivesBy: string | null;
  readonly confirmations: ConfirmationRow[];
  readonly offers: OfferRow[];
}

export interface AnswerTerms {
  readonly today: string;
  readonly partnerObstacles: readonly string[];
  readonly capacities: ReadonlyMap<ServiceCode, CapacityOnRecord>;
  terms(code: ServiceCode): ServiceTerms;
  validity(): Validity;
}

export interface AcceptedServices {
  /** The confirmed services that no other partner had confirmed yet. */
  readonly services: readonly ServiceCode[];
  readonly reserved: readonly Reserved[];
  readonly lead: boolean;
  readonly validity: Validity;
}

/**
 * Accepts a confirmation. It checks every rule first, then reserves all its services or none. A partner does not know what others have
 * confirmed since it was asked, so its reply applies to the remaining services. On success it updates the counters.
 */
export function acceptAnswer(answer: Answer, offer: OfferRow, batchCase: BatchCase, terms: AnswerTerms): AcceptedServices | Refusal {
  const taken = new Set(batchCase.confirmations.flatMap((confirmation) => confirmation.services));
  const services = answer.services.filter((code) => !taken.has(code));
  const wanted = services.map((code) => {
    const { units, keptDays } = terms.terms(code);
    return { code, units, from: answer.coversFrom, until: addDays(answer.coversTo, keptDays - 1) };
  });
  const refusal = confirmationRefusal(answer, {
    closed: isClosed(batchCase.phase),
    need: batchCase.need,
    today: terms.today,
    offered: [...offer.services, ...(offer.declined ?? [])],
    taken,
    partnerObstacles: terms.partnerObstacles,
    left: remainingIfInsufficient(terms.capacities, wanted),
  });
  if (refusal !== null) return refusal;
  return { services, reserved: reserve(terms.capacities, wanted), lead: services.includes(LEAD_SERVICE), validity: terms.validity() };
}
