import { daysBetween, LONGEST_COVER_DAYS, LONGEST_HOST_DAYS } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { FieldProblems, invalidField, Problem } from '@safeguard/platform';
import type { SupportNeed } from '../../catalogue/need/support-need.js';
import type { AnswerDetails } from './accepted-answer.js';
import type { Answering } from './answer-access.js';
import type { ConfirmationDto } from './confirmation.dto.js';

interface Days {
  readonly coversFrom: string;
  readonly coversTo: string;
}

export function daysProblem({ coversFrom, coversTo }: Days, most = LONGEST_COVER_DAYS): FieldProblems | undefined {
  const days = daysBetween(coversFrom, coversTo);
  if (days >= 0 && days <= most) return undefined;
  const longest = `must be at most ${LONGEST_COVER_DAYS} days after coversFrom, or ${LONGEST_HOST_DAYS} for a host request`;
  return invalidField('#/coversTo', 'covers-to', days < 0 ? 'must not be before coversFrom' : longest);
}

export function checkDays(days: Days, most?: number): void {
  const problem = daysProblem(days, most);
  if (problem !== undefined) throw problem;
}

/** Limits a partner's reply to the remaining days of a host-country request, and drops the conditions, which apply only to journeys. */
export function withinHostRequest(answer: AnswerDetails, { host, window }: SupportNeed): AnswerDetails {
  if (host === undefined || window === null) return answer;
  const isCovered = answer.coversFrom <= window.earliest && answer.coversTo >= window.latest;
  return { ...answer, conditions: [], ...(isCovered ? { coversFrom: window.earliest, coversTo: window.latest } : {}) };
}

/**
 * Returns the partner on whose behalf the caller replies. A liaison must name the partner, and nobody else may (docs/concepts/support.md).
 */
export function answering(caller: Caller, onBehalf: { readonly partnerId: string } | undefined): Answering {
  const isLiaison = caller.roles.includes('partner-liaison') && !caller.roles.includes('partner-coordinator');
  if (isLiaison && onBehalf === undefined) {
    throw invalidField('#/onBehalf', 'on-behalf', 'must name the partner and who gave its answer');
  }
  if (!caller.roles.includes('partner-liaison') && onBehalf !== undefined) {
    throw new Problem('forbidden', 403, 'Only a liaison can answer on behalf of another organisation.');
  }
  return { organisation: caller.organisation, onBehalfOf: onBehalf?.partnerId.toLowerCase() ?? null };
}

/** Extracts the reply's details, including who relayed it and how. */
export function answerOf(dto: ConfirmationDto): AnswerDetails {
  const { services, coversFrom, coversTo, caseworker, alternate, conditions, onBehalf } = dto;
  return {
    services,
    coversFrom,
    coversTo,
    conflictOfInterest: dto.conflictOfInterest ?? false,
    caseworker: caseworker ?? null,
    alternate: alternate ?? null,
    conditions: conditions ?? [],
    onBehalf:
      onBehalf === undefined
        ? null
        : {
            saidBy: onBehalf.saidBy,
            channel: onBehalf.channel,
            numberCalled: onBehalf.numberCalled ?? null,
            document: onBehalf.document ?? null,
          },
  };
}
