import type { ReturnState } from '@safeguard/contracts';
import { clearance, codesOf, activeObjections } from '../clearance/clearance.js';
import type { Clearance } from '../clearance/clearance.js';
import type { OpenSafeguard } from '../clearance/open-safeguards.js';
import { countersignableFirst, pendingFirstSignature } from '../approval-rules/signature-obstacles.js';
import { activeRefusal } from '../approval-rules/active-refusal.js';
import { alertConditionsOf } from './alert-conditions.js';
import type { AlertCondition } from './alert-conditions.js';
import { approvalStatus } from './approval-status.js';
import type { ApprovalStatus } from './approval-status.js';
import type { ArrivalEvent, CaseSnapshot } from './case-snapshot.js';
import { firstVisitDue, worklistDue } from './due.js';
import { nextChangeAt } from './next-change.js';

export interface DerivedState {
  readonly state: ReturnState;
  /** Codes only: G-xx, SG-xx, SV-xx, EV-xx, T-xx or a keyword. Sorted. */
  readonly reasons: readonly string[];
  /**
   * The next time at which the state may change or an alert arise without any action. Null if only an action or another service's reply can
   * cause that.
   */
  readonly nextChangeAt: Date | null;
  /** The deadline and risk level, encoded as one sort key; see `worklistDue`. */
  readonly dueAt: Date | null;
  readonly openSafeguards: readonly OpenSafeguard[];
  readonly clearance: Clearance;
  readonly approval: ApprovalStatus;
  /** The alerts that should be active for this case now. */
  readonly attention: readonly AlertCondition[];
}

type Matched = Pick<DerivedState, 'state' | 'reasons'>;

/** Returns the latest confirmed arrival with an accepted handover. Reports from before the active departure are ignored. */
export function arrivalOf(snapshot: CaseSnapshot): ArrivalEvent | null {
  const { departure, arrivals } = snapshot;
  if (departure === null) return null;
  return (
    arrivals.findLast(({ kind, at, handoverAccepted }) => kind === 'confirmed' && handoverAccepted && at >= departure.departedAt) ?? null
  );
}

/**
 * Returns whether a partner reported danger since the active departure. After a removal without clearance any report counts, because the
 * removal may have become known through that report and been dated later. A later visit does not cancel the report, because the report may
 * concern the visitor.
 */
export const wasDangerReported = ({ departure, arrivals }: CaseSnapshot): boolean =>
  departure !== null && arrivals.some(({ isDanger, at }) => isDanger === true && (departure.outside || at >= departure.departedAt));

/** Rows 3 to 5a of the state table: the person is travelling or has arrived. */
function travelState(snapshot: CaseSnapshot, at: Date): Matched | null {
  const { departure, arrivals } = snapshot;
  if (departure === null) return null;
  const reasons = departure.outside ? ['departed-outside'] : [];
  const arrival = arrivalOf(snapshot);
  if (arrival === null) return { state: departure.outside ? 'departed-outside' : 'departed', reasons };
  const followUp = arrivals.some((event) => event.kind === 'follow-up' && event.at >= arrival.at);
  return { state: followUp || firstVisitDue(snapshot, arrival) <= at ? 'in-follow-up' : 'arrived', reasons };
}

/** Returns the reason code for a first signature that awaits the second signature (T-06), or that is void because its signer is barred. */
function awaitedSignature(snapshot: CaseSnapshot, at: Date): string[] {
  if (pendingFirstSignature(snapshot)?.first.isBarred === true) return ['separation-of-duties'];
  return countersignableFirst(snapshot, at) === null ? [] : ['T-06'];
}

/** Rows 9 to 12 of the state table: the state of a case without an approval. For a suspended approval, it shows what remains to be done. */
export function undecidedState(snapshot: CaseSnapshot, clearanceResult: Clearance, at: Date): Matched {
  const reasons = codesOf(clearanceResult.obstacles);
  if (clearanceResult.obstacles.some(({ guard }) => guard === 'G-02')) return { state: 'under-review', reasons };
  const isHeld = clearanceResult.obstacles.some(({ guard }) => ['G-08', 'G-09', 'G-11', 'G-15'].includes(guard));
  const barred =
    snapshot.current?.childWithoutParent === true ||
    clearanceResult.open.some(({ effect, awaitsServicesOnly }) => effect !== 'advisory' && !awaitsServicesOnly);
  if (barred || isHeld || activeObjections(snapshot).length > 0) return { state: 'blocked', reasons };
  if (clearanceResult.obstacles.length > 0) return { state: clearanceResult.cover.confirmable ? 'awaiting-support' : 'blocked', reasons };
  return { state: 'ready-for-decision', reasons: awaitedSignature(snapshot, at) };
}

/**
 * Rows 1 and 2 of the state table. A departure recorded after the case ended reopens it, so that a removal without clearance is never
 * hidden.
 */
export function endOf({ closedAt, withdrawnAt, departure }: CaseSnapshot): 'closed' | 'withdrawn' | null {
  if (closedAt !== null && (departure === null || departure.recordedAt <= closedAt)) return 'closed';
  return withdrawnAt !== null && departure === null ? 'withdrawn' : null;
}

/** Applies the state table in docs/concepts/lifecycle.md#states. The first matching row wins. */
function match(snapshot: CaseSnapshot, clearanceResult: Clearance, approval: ApprovalStatus, at: Date): Matched {
  if (snapshot.submittedAt === null) return { state: 'draft', reasons: [] };
  const end = endOf(snapshot);
  if (end !== null) return { state: end, reasons: [] };
  const travelling = travelState(snapshot, at);
  if (travelling !== null) return travelling;
  if (activeRefusal(snapshot) !== undefined) return { state: 'refused', reasons: [] };
  switch (approval.is) {
    case 'suspended':
      return { state: 'suspended', reasons: [...new Set([...approval.causes, ...awaitedSignature(snapshot, at)])].sort() };
    case 'stands':
      return { state: 'approved', reasons: [] };
    case 'waits-to-be-carried':
      return { state: 'under-review', reasons: codesOf(clearanceResult.obstacles) };
    case 'none':
      return undecidedState(snapshot, clearanceResult, at);
    default:
      return approval satisfies never;
  }
}

/**
 * Derives a return's state as a pure function of its snapshot and the time (docs/concepts/lifecycle.md#states). Nothing else decides the
 * state, so it cannot drift from the facts. The database rejects a stored state that its rows do not justify.
 */
export function deriveState(snapshot: CaseSnapshot, at: Date): DerivedState {
  const clearanceResult = clearance(snapshot, at);
  const approval = approvalStatus(snapshot, clearanceResult, at);
  const { state, reasons } = match(snapshot, clearanceResult, approval, at);
  const attention = alertConditionsOf(snapshot, state, clearanceResult, approval, at);
  return {
    state,
    reasons,
    nextChangeAt: nextChangeAt(snapshot, state, at),
    dueAt: worklistDue(snapshot, state, at),
    openSafeguards: clearanceResult.open,
    clearance: clearanceResult,
    approval,
    attention,
  };
}

/**
 * Returns the state for display. After a cleared departure, the guards are evaluated as of the departure, because support and evidence are
 * expected to expire afterwards.
 */
export function asAtDeparture(snapshot: CaseSnapshot, derived: DerivedState): DerivedState {
  if (snapshot.departure?.outside !== false) return derived;
  const clearanceResult = clearance(snapshot, snapshot.departure.departedAt);
  return { ...derived, clearance: clearanceResult, openSafeguards: clearanceResult.open };
}
