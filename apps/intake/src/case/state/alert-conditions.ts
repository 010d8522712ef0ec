import { addDaysTo, ALERTS, BEFORE_DEPARTURE, dayOf, HOUR_MS, startOf } from '@safeguard/contracts';
import type { AlertCode, ReturnState, Severity } from '@safeguard/contracts';
import { standingObjections } from '../clearance/clearance.js';
import type { Clearance } from '../clearance/clearance.js';
import { hasLapsed, needsSecondSignature, pendingFirst } from '../approval-rules/signature-obstacles.js';
import { CRITICAL_BEFORE_TRAVEL_HOURS, dueAt, EVIDENCE_WARNING_DAYS, PLANNED_DATE_WARNING_DAYS } from '../time/timers.js';
import type { CaseSnapshot } from './case-snapshot.js';
import { silentFrom, unrecordedFrom } from './overdue-arrival.js';

/** An alert that the record and the time ask for; it clears by itself when its cause is gone. */
export interface Attention {
  readonly code: AlertCode;
  /** Code, and subject where one case can raise several: `AL-12:<objectionId>`; with `#2` the same said anew. Stored per return. */
  readonly key: string;
  readonly severity: Severity;
  readonly reasons: readonly string[];
  readonly dueAt: Date | null;
  /** Where it is for fewer than its code is. */
  readonly roles?: readonly string[];
}

export function isBeforeDeparture(state: ReturnState): boolean {
  return (BEFORE_DEPARTURE as readonly ReturnState[]).includes(state);
}

function raise(code: AlertCode, reasons: readonly string[], more: { subject?: string; severity?: Severity; dueAt?: Date } = {}): Attention {
  return {
    code,
    key: more.subject === undefined ? code : `${code}:${more.subject}`,
    severity: more.severity ?? ALERTS[code].severity,
    reasons: reasons.slice(0, 60),
    dueAt: more.dueAt ?? null,
  };
}

/** Kinds whose longest record ends within a fortnight and before the planned date. */
export function evidenceEnding(standing: CaseSnapshot, at: Date): string[] {
  const window = standing.current?.window;
  if (window === undefined || window === null) return [];
  const soon = dayOf(addDaysTo(at, EVIDENCE_WARNING_DAYS));
  return Object.entries(standing.current?.evidenceEnds ?? {})
    .filter(([, end]) => end !== null && end >= dayOf(at) && end <= soon && end < window.latest)
    .map(([kind]) => kind)
    .sort();
}

/**
 * Cleared by every revision, these would be news again with every paper, and never grow old enough to go up. After anything but an addition
 * a bar or a level may have new reasons, and is told anew.
 */
function whileReviewed({ stored, revision, additiveSince }: CaseSnapshot): Attention[] {
  const kept: readonly AlertCode[] = additiveSince < revision ? ['AL-02', 'AL-03', 'AL-04'] : ['AL-04'];
  return kept.filter((code) => stored.attention.includes(code)).map((code) => raise(code, []));
}

function ofReview(standing: CaseSnapshot, judged: Clearance): Attention[] {
  const { review } = standing;
  if (review === null) return whileReviewed(standing);
  const bars = judged.open
    .filter(({ effect, awaitsServicesOnly }) => effect === 'absolute-bar' && !awaitsServicesOnly)
    .map(({ code }) => code);
  return [
    ...(bars.length > 0 ? [raise('AL-02', bars)] : []),
    ...(review.overallLevel === 'high' || review.overallLevel === 'critical'
      ? [
          raise(
            'AL-03',
            review.factors.map((factor) => factor.replace('?', '')),
          ),
        ]
      : []),
    ...(review.child ? [raise('AL-04', [])] : []),
  ];
}

const stillLost = ({ lostServices }: CaseSnapshot, { cover }: Clearance): string[] =>
  cover.uncovered.filter((service) => lostServices.includes(service));

/** The critical AL-10 is intake's alone and ends with the departure: the loss goes on under the key that reintegration-partner clears. */
export function leftWithoutSupport(standing: CaseSnapshot, judged: Clearance): Attention[] {
  if (standing.departure === null || !standing.stored.attention.includes('AL-10:critical')) return [];
  const lost = stillLost(standing, judged);
  return lost.length === 0 ? [] : [raise('AL-10', lost, { severity: 'critical' })];
}

function ofSupport(standing: CaseSnapshot, judged: Clearance, at: Date): Attention[] {
  const lost = stillLost(standing, judged);
  if (lost.length === 0) return [];
  const earliest = standing.current?.window?.earliest;
  const near = earliest !== undefined && startOf(earliest).getTime() - at.getTime() <= CRITICAL_BEFORE_TRAVEL_HOURS * HOUR_MS;
  return [near ? raise('AL-10', lost, { subject: 'critical', severity: 'critical' }) : raise('AL-10', lost)];
}

function ofTime(standing: CaseSnapshot, state: ReturnState, judged: Clearance, at: Date): Attention[] {
  const { current } = standing;
  const earliest = current?.window?.earliest;
  const near = earliest !== undefined && addDaysTo(startOf(earliest), -PLANNED_DATE_WARNING_DAYS) <= at;
  const open = judged.open.filter(({ effect }) => effect !== 'advisory').map(({ code }) => code);
  const pending = pendingFirst(standing);
  const ending = evidenceEnding(standing, at);
  const late = standingObjections(standing).filter(({ resolution, lodgedAt }) => resolution === null && dueAt('T-07', lodgedAt) <= at);
  return [
    ...(near && (open.length > 0 || standing.review === null) ? [raise('AL-05', open, { dueAt: startOf(earliest) })] : []),
    ...(state === 'under-review' && current !== null && dueAt('T-01', current.recordedAt) <= at && standing.review === null
      ? [raise('AL-26', ['T-01'])]
      : []),
    ...(pending !== null && hasLapsed(pending, at) && needsSecondSignature(standing) ? [raise('AL-24', ['T-06'])] : []),
    ...(ending.length > 0 ? [raise('AL-25', ending)] : []),
    ...late.map(({ objectionId }) => raise('AL-12', ['T-07'], { subject: objectionId })),
  ];
}

/** The alert of the order names no case, and anybody's officer ends it: this one is for those who can hold her or turn her back. */
const suspendedOnTheWay = (scope: string): Attention => ({
  ...raise('AL-08', ['G-08'], { subject: scope, severity: 'critical' }),
  roles: ['officer', 'monitor'],
});

/** Whoever took on one report of danger has not heard the next. One alert for all: a partner can report as often as it likes. */
function ofDangers({ halts }: CaseSnapshot, first: Attention): Attention[] {
  const reports = halts.filter((halt) => halt === 'not-safe').length;
  if (reports === 0) return [];
  return [reports === 1 ? first : { ...first, key: `${first.key}#${reports}` }];
}

function ofJourney(standing: CaseSnapshot, state: ReturnState, at: Date): Attention[] {
  const { departure, halts } = standing;
  if (departure === null || (state !== 'departed' && state !== 'departed-outside')) return [];
  return [
    // Critical: had the partner spoken, the alert would be there already and this one change nothing; so nobody may be waiting at all.
    ...(silentFrom(departure) <= at ? [raise('AL-17', ['T-10'], { severity: 'critical' })] : []),
    ...ofDangers(standing, raise('AL-36', ['not-safe'], { subject: 'not-safe' })),
    ...halts.filter((halt) => halt === 'authority' || halt === 'destination').map(suspendedOnTheWay),
  ];
}

function ofBooking(standing: CaseSnapshot, at: Date): Attention[] {
  const from = unrecordedFrom(standing);
  return from !== null && from <= at ? [raise('AL-17', ['departure-unrecorded'], { subject: 'unrecorded' })] : [];
}

/**
 * Alerts of docs/reference/generated/alerts.md that follow from the record and the time, of which intake is the owner (design 10, ruling
 * 10).
 */
export function attentionOf(standing: CaseSnapshot, state: ReturnState, judged: Clearance, at: Date): Attention[] {
  if (!isBeforeDeparture(state)) return [...ofJourney(standing, state, at), ...ofBooking(standing, at)];
  return [
    ...ofBooking(standing, at),
    ...(standing.halts.includes('same-person') ? [raise('AL-29', ['G-08', 'same-person'])] : []),
    ...(standing.halts.includes('papers-in-doubt') ? [raise('AL-39', ['G-08'])] : []),
    ...ofDangers(standing, raise('AL-41', ['G-08'])),
    ...ofReview(standing, judged),
    ...(state === 'suspended'
      ? [raise('AL-07', standing.approval?.suspension?.causes.filter((code) => /^[A-Za-z0-9-]{1,40}$/.test(code)) ?? [])]
      : []),
    ...ofSupport(standing, judged, at),
    ...ofTime(standing, state, judged, at),
  ];
}
