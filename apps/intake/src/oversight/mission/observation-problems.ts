import { addDaysTo, OBSERVATION_LEAD_DAYS } from '@safeguard/contracts';
import type { FieldProblem } from '@safeguard/contracts';
import type { NewObservationDto } from './observation.dto.js';

export const earliestObservation = (departsAt: Date, now: Date): Date =>
  addDaysTo(departsAt < now ? departsAt : now, -OBSERVATION_LEAD_DAYS);

/** Validates an observation for a mission that covers the given cases. */
export function observationProblems(dto: NewObservationDto, caseRefs: readonly string[], departsAt: Date, now: Date): FieldProblem[] {
  const { observedAt, caseRef, phase, topic, finding, restraint } = dto;
  const problems: FieldProblem[] = [];
  const refuse = (field: string, rule: string, detail: string): number => problems.push({ pointer: `#/${field}`, rule, detail });
  const earliest = earliestObservation(departsAt, now);
  // A serious incident is never refused for a wrong clock. It is dated when it arrives.
  if (finding !== 'serious' && new Date(observedAt) < earliest)
    refuse('observedAt', 'too-early', `must not be before ${earliest.toISOString()}; check the device’s clock`);
  if (caseRef != null && !caseRefs.includes(caseRef.toLowerCase())) refuse('caseRef', 'is-in', 'must be a case of this mission');
  if (caseRef == null && phase === 'after-return') refuse('caseRef', 'is-defined', 'must be given for a check after return');
  if (restraint != null && topic !== 'restraint') refuse('topic', 'is-in', 'must be restraint when a restraint is recorded');
  if (finding !== 'serious' && restraint != null && new Date(restraint.from) < earliest)
    refuse('restraint/from', 'too-early', `must not be before ${earliest.toISOString()}`);
  return problems;
}
