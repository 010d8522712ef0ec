import { dayOf } from '@safeguard/contracts';
import type { CaseSnapshot } from '../state/case-snapshot.js';
import { isComplete } from '../projections/risk-review/reviewed-safeguards.js';
import { agreedWithAnother } from '../projections/support/partner-change.js';
import { supportCover } from '../projections/support/support-cover.js';
import type { SupportCover } from '../projections/support/support-cover.js';
import { openSafeguards } from './open-safeguards.js';
import type { OpenSafeguard } from './open-safeguards.js';

export const GUARDS = {
  'G-01': 'decision signed by authorised officers',
  'G-02': 'completed review for this revision, current and not expired',
  'G-03': 'no absolute bar open',
  'G-04': 'no blocking safeguard open, unless validly waived',
  'G-05': 'no senior review open',
  'G-06': 'support confirmed for every required service on the planned date',
  'G-07': 'no unresolved objection',
  'G-08': 'no suspension of the case, destination or authority in force',
  'G-09': 'all evidence relied on is valid on the travel dates',
  'G-10': 'review and support confirmed as still valid',
  'G-11': 'consent, fitness, litigation record, travel documents and partners’ conditions checked within 72 hours before departure',
  'G-12': 'objection period ended',
  'G-13': 'approval not expired (T-16)',
  'G-14': 'a family travels together, or its separation was decided',
} as const;
/** Guards: docs/reference/generated/codes.md#guards. */
export type GuardCode = keyof typeof GUARDS;

/** A guard that fails and what it fails on: SG-xx, SV-xx, EV-xx or a keyword. */
export interface Obstacle {
  readonly guard: GuardCode;
  readonly about: readonly string[];
}

/** G-02 to G-09 at an instant, with what they were judged on. */
export interface Clearance {
  readonly obstacles: readonly Obstacle[];
  readonly open: readonly OpenSafeguard[];
  readonly cover: SupportCover;
}

/** An objection stands until it is dismissed, taken back by its side, or, after it was upheld also in part, said to be answered. */
export function standingObjections(standing: CaseSnapshot): CaseSnapshot['objections'] {
  return standing.objections.filter(({ takenBack, resolution }) => !takenBack && resolution !== 'dismissed' && resolution !== 'answered');
}

/**
 * Kinds of evidence that the review could rely on and that no longer reach the planned date, or today once that has come. Only
 * time can bring this about: any change of evidence is a revision.
 */
export function evidenceFallen(standing: CaseSnapshot, at: Date): string[] {
  const { review, current } = standing;
  if (review === null || current === null) return [];
  const latest = current.window?.latest ?? '';
  const later = (day: string): string => (latest > day ? latest : day);
  return Object.entries(current.evidenceEnds)
    .filter(([, end]) => end !== null && end >= later(dayOf(review.asOf)) && end < later(dayOf(at)))
    .map(([kind]) => kind)
    .sort();
}

function reviewObstacles(standing: CaseSnapshot, at: Date): Obstacle[] {
  const { review } = standing;
  if (review === null) return [{ guard: 'G-02', about: [] }];
  const about = isComplete(review.safeguards) ? [] : ['review-incomplete'];
  return review.validUntil <= at || about.length > 0 ? [{ guard: 'G-02', about }] : [];
}

function safeguardObstacles(open: readonly OpenSafeguard[]): Obstacle[] {
  const of = (guard: GuardCode, effect: string): Obstacle => ({
    guard,
    about: open.filter((safeguard) => safeguard.effect === effect && safeguard.code !== 'SG-34').map(({ code }) => code),
  });
  return [of('G-03', 'absolute-bar'), of('G-04', 'blocks'), of('G-05', 'senior-review')].filter(({ about }) => about.length > 0);
}

/**
 * G-02 to G-09 (docs/reference/generated/codes.md#guards): everything that must hold at approval, at departure, and while an approval
 * stands.
 */
export function clearance(standing: CaseSnapshot, at: Date): Clearance {
  const cover = supportCover(standing, at);
  const open = openSafeguards(standing, cover);
  const supportOpen = open.some(({ code }) => code === 'SG-34');
  const objections = standingObjections(standing);
  const ofAnother = agreedWithAnother(standing);
  const anew = [
    ...(ofAnother.length === 0 ? [] : ['another-partner', ...ofAnother]),
    ...(standing.admissionDisproved ? ['admission-anew'] : []),
  ];
  const fallen = [...new Set([...evidenceFallen(standing, at), ...anew])];
  const obstacles: Obstacle[] = [
    ...reviewObstacles(standing, at),
    ...safeguardObstacles(open),
    // SG-31 and SG-32 are asked of the principal alone: such a child would leave without guardian or care.
    ...(standing.current?.childWithoutParent === true ? [{ guard: 'G-03', about: ['child-along'] } as const] : []),
    ...(cover.complete && !supportOpen ? [] : [{ guard: 'G-06', about: [...(supportOpen ? ['SG-34'] : []), ...cover.uncovered] } as const]),
    ...(objections.length === 0 ? [] : [{ guard: 'G-07', about: [] } as const]),
    ...(standing.halts.length === 0 ? [] : [{ guard: 'G-08', about: [...new Set(standing.halts)].sort() } as const]),
    ...(fallen.length === 0 ? [] : [{ guard: 'G-09', about: fallen } as const]),
    // A look that is missing holds the departure alone; one that failed is a finding, and nothing is approved against it.
    ...(standing.lookFailed ? [{ guard: 'G-11', about: ['look-failed'] } as const] : []),
  ];
  return { obstacles, open, cover };
}

/** Guard codes and what they are about, as one sorted list: reasons of a state, causes of a suspension. */
export function codesOf(obstacles: readonly Obstacle[]): string[] {
  const codes: string[] = [];
  for (const { guard, about } of obstacles) codes.push(guard, ...about);
  return [...new Set(codes)].sort();
}
