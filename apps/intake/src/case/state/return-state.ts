import type { ReturnState } from '@safeguard/contracts';
import { clearance, codesOf, standingObjections } from '../clearance/clearance.js';
import type { Clearance } from '../clearance/clearance.js';
import type { OpenSafeguard } from '../clearance/open-safeguards.js';
import { awaitedFirst, pendingFirst } from '../approval-rules/signature-obstacles.js';
import { activeRefusal } from '../approval-rules/active-refusal.js';
import { attentionOf } from './alert-conditions.js';
import type { Attention } from './alert-conditions.js';
import { approvalStatus } from './approval-status.js';
import type { ApprovalStatus } from './approval-status.js';
import type { ArrivalEvent, CaseSnapshot } from './case-snapshot.js';
import { firstVisitDue, worklistDue } from './due.js';
import { nextChangeAt } from './next-change.js';

export interface DerivedState {
  readonly state: ReturnState;
  /** Codes only: G-xx, SG-xx, SV-xx, EV-xx, T-xx or a keyword. Sorted. */
  readonly reasons: readonly string[];
  /** The next instant at which time alone may change the state or raise an alert; null: only an act or an answer can. */
  readonly nextChangeAt: Date | null;
  /** By when it needs somebody, and how gravely: see `worklistDue`. */
  readonly dueAt: Date | null;
  readonly openSafeguards: readonly OpenSafeguard[];
  readonly clearance: Clearance;
  readonly approval: ApprovalStatus;
  /** Alerts that should stand raised for this case now. */
  readonly attention: readonly Attention[];
}

type Matched = Pick<DerivedState, 'state' | 'reasons'>;

/** The newest arrival of the person by the live departure, the handover accepted; what was said of an earlier journey is not about this one. */
export function arrivalOf(standing: CaseSnapshot): ArrivalEvent | null {
  const { departure, arrivals } = standing;
  if (departure === null) return null;
  return (
    arrivals.findLast(({ kind, at, handoverAccepted }) => kind === 'confirmed' && handoverAccepted && at >= departure.departedAt) ?? null
  );
}

/**
 * A partner said since the live departure that she is not safe; a removal may have been learnt from that report, and be dated after it.
 * No later visit undoes it: it may have been said about who visits.
 */
export const wasDangerReported = ({ departure, arrivals }: CaseSnapshot): boolean =>
  departure !== null && arrivals.some(({ isDanger, at }) => isDanger === true && (departure.outside || at >= departure.departedAt));

/** Rows 3 to 5a: somebody is on the way or has arrived. */
function travelState(standing: CaseSnapshot, at: Date): Matched | null {
  const { departure, arrivals } = standing;
  if (departure === null) return null;
  const reasons = departure.outside ? ['departed-outside'] : [];
  const arrival = arrivalOf(standing);
  if (arrival === null) return { state: departure.outside ? 'departed-outside' : 'departed', reasons };
  const followUp = arrivals.some((event) => event.kind === 'follow-up' && event.at >= arrival.at);
  return { state: followUp || firstVisitDue(standing, arrival) <= at ? 'in-follow-up' : 'arrived', reasons };
}

/** T-06: a first signature waits for the second. Where its signer is barred, nothing else would say why it waits no more. */
function awaitedSignature(standing: CaseSnapshot, at: Date): string[] {
  if (pendingFirst(standing)?.first.isBarred === true) return ['separation-of-duties'];
  return awaitedFirst(standing, at) === null ? [] : ['T-06'];
}

/** Rows 9 to 12: how a case stands on which no approval was given yet; and what is left to do for one that was suspended. */
export function openState(standing: CaseSnapshot, judged: Clearance, at: Date): Matched {
  const reasons = codesOf(judged.obstacles);
  if (judged.obstacles.some(({ guard }) => guard === 'G-02')) return { state: 'under-review', reasons };
  const halted = judged.obstacles.some(({ guard }) => guard === 'G-08' || guard === 'G-09' || guard === 'G-11');
  const barred =
    standing.current?.childWithoutParent === true ||
    judged.open.some(({ effect, awaitsServicesOnly }) => effect !== 'advisory' && !awaitsServicesOnly);
  if (barred || halted || standingObjections(standing).length > 0) return { state: 'blocked', reasons };
  if (judged.obstacles.length > 0) return { state: judged.cover.confirmable ? 'awaiting-support' : 'blocked', reasons };
  return { state: 'ready-for-decision', reasons: awaitedSignature(standing, at) };
}

/** Rows 1 and 2. A departure that becomes known after the file was ended re-opens it: 5a is always recordable and never silent. */
export function endOf({ closedAt, withdrawnAt, departure }: CaseSnapshot): 'closed' | 'withdrawn' | null {
  if (closedAt !== null && (departure === null || departure.recordedAt <= closedAt)) return 'closed';
  return withdrawnAt !== null && departure === null ? 'withdrawn' : null;
}

/** See docs/concepts/lifecycle.md#states, first match wins. */
function match(standing: CaseSnapshot, judged: Clearance, approval: ApprovalStatus, at: Date): Matched {
  if (standing.submittedAt === null) return { state: 'draft', reasons: [] };
  const end = endOf(standing);
  if (end !== null) return { state: end, reasons: [] };
  const travelling = travelState(standing, at);
  if (travelling !== null) return travelling;
  if (activeRefusal(standing) !== undefined) return { state: 'refused', reasons: [] };
  switch (approval.is) {
    case 'suspended':
      return { state: 'suspended', reasons: [...new Set([...approval.causes, ...awaitedSignature(standing, at)])].sort() };
    case 'stands':
      return { state: 'approved', reasons: [] };
    case 'waits-to-be-carried':
      return { state: 'under-review', reasons: codesOf(judged.obstacles) };
    case 'none':
      return openState(standing, judged, at);
    default:
      return approval satisfies never;
  }
}

/**
 * The state of a return: a pure function of what is on record and the time (docs/concepts/lifecycle.md#states). It cannot drift
 * from the facts because nothing else decides it; the database refuses a stored state that the rows do not justify.
 */
export function deriveState(standing: CaseSnapshot, at: Date): DerivedState {
  const judged = clearance(standing, at);
  const approval = approvalStatus(standing, judged, at);
  const { state, reasons } = match(standing, judged, approval, at);
  const attention = attentionOf(standing, state, judged, approval, at);
  return {
    state,
    reasons,
    nextChangeAt: nextChangeAt(standing, state, at),
    dueAt: worklistDue(standing, state, at),
    openSafeguards: judged.open,
    clearance: judged,
    approval,
    attention,
  };
}

/** For showing a case. After a cleared departure, its guards are judged at that moment: support and evidence expire later as planned. */
export function asAtDeparture(standing: CaseSnapshot, derived: DerivedState): DerivedState {
  if (standing.departure?.outside !== false) return derived;
  const judged = clearance(standing, standing.departure.departedAt);
  return { ...derived, clearance: judged, openSafeguards: judged.open };
}
