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
import { reserve, tooLittle } from './reserve.js';
import type { CapacityOnRecord, Reserved } from './reserve.js';

/** A case as the answers of a batch see it: what one of them confirms is taken for the next. */
export interface Desk {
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

export interface Taken {
  /** Of those it said yes to, what nobody had promised yet. */
  readonly services: readonly ServiceCode[];
  readonly reserved: readonly Reserved[];
  readonly lead: boolean;
  readonly validity: Validity;
}

/**
 * Takes a yes: every rule first, then the units of all its services or of none. A partner is not told what others have promised since it
 * was asked, so its yes is one to the rest. Moves the counters when it succeeds.
 */
export function takeAnswer(answer: Answer, offer: OfferRow, desk: Desk, terms: AnswerTerms): Taken | Refusal {
  const taken = new Set(desk.confirmations.flatMap((confirmation) => confirmation.services));
  const services = answer.services.filter((code) => !taken.has(code));
  const wanted = services.map((code) => {
    const { units, keptDays } = terms.terms(code);
    return { code, units, from: answer.coversFrom, until: addDays(answer.coversTo, keptDays - 1) };
  });
  const refusal = confirmationRefusal(answer, {
    closed: isClosed(desk.phase),
    need: desk.need,
    today: terms.today,
    offered: offer.services,
    taken,
    partnerObstacles: terms.partnerObstacles,
    left: tooLittle(terms.capacities, wanted),
  });
  if (refusal !== null) return refusal;
  return { services, reserved: reserve(terms.capacities, wanted), lead: services.includes(LEAD_SERVICE), validity: terms.validity() };
}
