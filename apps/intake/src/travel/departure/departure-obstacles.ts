import { addHours, dayOf, HOUR_MS } from '@safeguard/contracts';
import type { OrganisationCalendar } from '@safeguard/contracts';
import type { Clearance } from '../../case/clearance/clearance.js';
import { failing, runGuards } from '../../case/clearance/guard-table.js';
import type { GuardObstacle } from '../../case/clearance/guard-table.js';
import { isAtRisk } from '../../case/clearance/unplanned-stop.js';
import type { UnplannedStop } from '../../case/clearance/unplanned-stop.js';
import { decisionWeight } from '../../case/approval-rules/signature-obstacles.js';
import { daysToObject, laterOf, objectionWindowWorkingDays } from '../notified/objection-window.js';
import type { DaysToObject } from '../notified/objection-window.js';
import type { ApprovalStatus } from '../../case/state/approval-status.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import { RECHECK_WINDOW_HOURS, requiredRechecks } from '../recheck/recheck-kind.js';
import type { RecheckKind } from '../recheck/recheck-kind.js';
import { isMetByAnotherSince } from '../../case/projections/support/partner-change.js';
import { dueAt } from '../../case/time/timers.js';

export interface Recheck {
  readonly kind: RecheckKind;
  readonly outcome: 'holds' | 'fails';
  /** null: everybody of the return. */
  readonly personRef: string | null;
  readonly checkedAt: Date;
  /** A travel plan or a check of documents came onto the file after it, or the return was taken off a journey. */
  readonly plannedSince: boolean;
  /** It failed, and what a physician or a court has found is taken back by a new paper only, not by a second look. */
  readonly awaitsPaper: boolean;
}

export type ToldParty = 'person' | 'representative' | 'guardian';

/** That somebody was told of the decision the approval goes back to, with the last day to object that was promised then. */
export interface Notification extends DaysToObject {
  readonly told: readonly ToldParty[];
  readonly toldAt: Date;
  readonly understood: boolean;
}

/** Somebody else of the same family. */
export interface FamilyMember {
  readonly returnId: string;
  /** Closed, and not because the person stays behind or has died. */
  readonly ended: boolean;
  /** A decision to separate them is on record, made since this one belongs to the family, and not before this one's return was refused or given up. */
  readonly separated: boolean;
  readonly departed: boolean;
  /** Nothing of their own stands in the way at that hour. */
  readonly cleared: boolean;
  /** On the same journey. */
  readonly travelsAlong: boolean;
  /** Departed on it, as it leaves now, and alive. */
  readonly boarded: boolean;
  readonly adult: boolean;
  /** A child is on their return, or may be, that has not left. */
  readonly hasChildHere: boolean;
  /** The named parent, who has to wait for a third of the family (G-14) or for another child. */
  readonly waits?: boolean;
  /** A `with-parent` child of whoever is asked about, planned on the same journey, that could not leave on it. */
  readonly stranded?: boolean;
  /** With a child, anybody's, planned on the same journey, and could not leave on it. */
  readonly keptAtTheGate?: boolean;
}

/** What departure asks besides the standing of the case. Retracted acts are left out. */
export interface DepartureRecord {
  readonly persons: readonly string[];
  /** Of everybody it is known who they are, so that earlier files of theirs were found. */
  readonly identified: boolean;
  /** The file says that the partner may know who comes (SG-43), and the person's own word for it (CN-02) is not on record. */
  readonly unnamedToPartner: boolean;
  /** The return is of a child that is said to be with a parent, and none is on it: the parent has a return of her or his own. */
  readonly parentElsewhere: boolean;
  /** Which of the family that is, where a senior officer has said so. */
  readonly namedParent: string | null;
  /** None is named, or who is named will not leave any more. Nobody is taken for the parent: it may be a grown brother, or who sold the child. */
  readonly parentInDoubt: boolean;
  /** Somebody travels along who is not known to be a child. */
  readonly adultAlong: boolean;
  /** Was taken out of a family whose child is still here, and reviewed as if nobody stayed (SG-27). */
  readonly leavesChildOfFormerFamily: boolean;
  readonly rechecks: readonly Recheck[];
  /** When the approval was last re-confirmed, or somebody of the return came back: would not board, was turned back, was refused entry. */
  readonly resumedAt: Date | null;
  /** When the journey was last planned or changed; null without one. */
  readonly journeyChangedAt: Date | null;
  /** When it was last stated who meets them. */
  readonly contactsStatedAt: Date | null;
  /** The journey names another receiver, and the lead partner has not accepted them. */
  readonly isReceiverUnaccepted: boolean;
  /** When it is to leave. */
  readonly departsAt: Date | null;
  /** When it arrives, and every hour of arrival that was ever planned for this return. */
  readonly arrivesAt: Date | null;
  readonly plannedArrivals: readonly Date[];
  /** The hour at which the partner that leads has said that it will be there. */
  readonly acceptedArrivalAt: Date | null;
  /** Its yes has conditions, such as an arrival by day. */
  readonly ledOnConditions: boolean;
  /** What the authority has to meet for the promises that stand, of whichever partner. */
  readonly authorityConditions: readonly string[];
  readonly unplannedStops: readonly UnplannedStop[];
  /** Somebody is fit on conditions, or by a specialist's opinion (EV-35): for a short flight, perhaps, and not for a night on a bus. */
  readonly fitForOneJourney: boolean;
  /** The nearest last day first, which is the order in which those of one party were recorded. */
  readonly notifications: readonly Notification[];
  /** Of the authority. */
  readonly calendar: OrganisationCalendar;
  /** A representative has access to the file, or had it since the decision: nobody is shown out so as not to be told. */
  readonly represented: boolean;
  /** When the last signature of the decision was given. */
  readonly signedAt: Date | null;
  readonly family: readonly FamilyMember[];
}

/** Days of the window are local ones, so an hour of travel may lie half a day beside them in UTC. */
const TIME_ZONES_HOURS = 14;
const CLOCK_SKEW_MS = 5 * 60_000;

/** Who must have been told before T-08 runs: the person; the representative, where there is one; a child's guardian. */
export function partiesToTell(child: boolean, represented: boolean): ToldParty[] {
  return ['person', ...(child ? (['guardian'] as const) : []), ...(represented ? (['representative'] as const) : [])];
}

type ToldRecord = Pick<DepartureRecord, 'notifications' | 'calendar' | 'represented' | 'signedAt'>;

/** Of each who has to be told of the approval, the first telling that counts. Nobody has to without an approval. */
function tellings(standing: CaseSnapshot, record: ToldRecord): { party: ToldParty; telling: Notification | undefined }[] {
  const { approval } = standing;
  const { signedAt } = record;
  if (approval === null || signedAt === null) return [];
  const parties = partiesToTell(decisionWeight(standing, approval.decisionRevision).child, record.represented);
  const counting = record.notifications.filter(({ toldAt, understood }) => understood && toldAt >= signedAt);
  // Who turns out not to have understood was not told, whatever was believed before.
  const isDenied = (party: ToldParty, since: Date): boolean =>
    record.notifications.some(({ told, toldAt, understood }) => !understood && told.includes(party) && toldAt >= since);
  return parties.map((party) => ({
    party,
    telling: counting.find(({ told, toldAt }) => told.includes(party) && !isDenied(party, toldAt)),
  }));
}

/** For whom T-08 waits. */
export const stillToTell = (standing: CaseSnapshot, record: ToldRecord): ToldParty[] =>
  tellings(standing, record).flatMap(({ party, telling }) => (telling === undefined ? [party] : []));

/** G-12: how long T-08 runs; null while somebody has not been told in a language understood. */
export function timeToObject(standing: CaseSnapshot, record: ToldRecord): DaysToObject | null {
  const needed = tellings(standing, record);
  const first = needed.flatMap(({ telling }) => telling ?? []);
  if (needed.length === 0 || first.length < needed.length) return null;
  const weight = decisionWeight(standing, standing.approval?.decisionRevision);
  const since = Math.max(...first.map(({ toldAt }) => toldAt.getTime()));
  return first.reduce(laterOf, daysToObject(new Date(since), objectionWindowWorkingDays(weight), record.calendar));
}

/** Of whom something is asked again before departure, and what was last answered. */
export interface LastLook {
  readonly kind: RecheckKind;
  readonly personRef: string | null;
  /** null: not answered within the 72 hours before the departure, nor since `resumedAt`, or since the journey or its papers changed. */
  readonly answer: Recheck | null;
}

const OF_ONE_JOURNEY: readonly RecheckKind[] = ['papers-and-plan', 'escort-to-arrival-point'];

/** Latest first; of two answers at the same instant the worse one counts. */
const byTime = (a: Recheck, b: Recheck): number => b.checkedAt.getTime() - a.checkedAt.getTime() || (a.outcome < b.outcome ? -1 : 1);

/**
 * G-11: every re-check of every person, with the answer that counts for a departure at that hour. A no stands however old it is; one
 * about somebody by name is answered by another look at that person only, never by a word about everybody.
 */
export function lastLooks(ownWish: boolean, record: DepartureRecord, departedAt: Date): LastLook[] {
  // A departure is recorded up to half a day before the journey leaves, which lengthens no 72 hours.
  const earliest = Math.max(departedAt.getTime(), record.departsAt?.getTime() ?? 0) - RECHECK_WINDOW_HOURS * HOUR_MS;
  const isOfThisJourney = ({ checkedAt }: Recheck): boolean => record.journeyChangedAt === null || checkedAt > record.journeyChangedAt;
  const isFresh = (look: Recheck): boolean =>
    look.checkedAt.getTime() >= earliest &&
    (record.resumedAt === null || look.checkedAt > record.resumedAt) &&
    (!OF_ONE_JOURNEY.includes(look.kind) || (isOfThisJourney(look) && !look.plannedSince)) &&
    (look.kind !== 'fitness' || !record.fitForOneJourney || isOfThisJourney(look));
  const persons: readonly (string | null)[] = record.persons.length === 0 ? [null] : record.persons;
  const looks = record.rechecks.filter(({ checkedAt }) => checkedAt <= departedAt).sort(byTime);
  return requiredRechecks(ownWish, record.authorityConditions).flatMap((kind) =>
    persons.map((personRef) => {
      const atThem = looks.filter((look) => look.kind === kind && (look.personRef === null || look.personRef === personRef));
      const byName = atThem.find((look) => look.personRef !== null);
      const latest = atThem.find(({ awaitsPaper }) => awaitsPaper) ?? (byName?.outcome === 'fails' ? byName : atThem[0]);
      return { kind, personRef, answer: latest !== undefined && (latest.outcome === 'fails' || isFresh(latest)) ? latest : null };
    }),
  );
}

/**
 * Somebody waits there by the hours of the journey: after a change whoever leads there says so itself (docs/concepts/departure.md). So it
 * does for the first hour where its yes has conditions: only the partner knows whether they are met.
 */
export function isHourOpen({ arrivesAt, plannedArrivals, acceptedArrivalAt, ledOnConditions }: DepartureRecord): boolean {
  const isOther = (hour: Date): boolean => hour.getTime() !== arrivesAt?.getTime();
  const isAsked = ledOnConditions || plannedArrivals.some(isOther);
  return arrivesAt !== null && isAsked && (acceptedArrivalAt === null || isOther(acceptedArrivalAt));
}

/** G-14: would be left behind without a decision. */
export const isWaitedFor = (other: FamilyMember): boolean =>
  !other.ended && !other.separated && !other.departed && !(other.cleared && other.travelsAlong);

const leavesAlong = ({ boarded, cleared, travelsAlong, waits }: FamilyMember): boolean =>
  boarded || (cleared && travelsAlong && waits !== true);

/** `others`: the family but for the parent, as the child sees it. */
export function isStranded(child: FamilyMember, others: readonly FamilyMember[]): boolean {
  return child.travelsAlong && !child.departed && (!child.cleared || others.some(isWaitedFor));
}

/**
 * An adult leaves a child of the family behind, and was reviewed as if nobody stayed: a separation decides G-14, it does not assess family
 * life (SG-27; ECHR 8, CRC 9). Who is whose child is not on record, so it is asked of every adult.
 */
export function leavesChildUnassessed(
  { review }: CaseSnapshot,
  { family, adultAlong }: Pick<DepartureRecord, 'family' | 'adultAlong'>,
): boolean {
  const notApplied = review?.safeguards.na ?? [];
  const stays = (other: FamilyMember): boolean => other.hasChildHere && (!other.travelsAlong || other.keptAtTheGate === true);
  return notApplied.includes('SG-27') && (notApplied.includes('SG-31') || adultAlong) && family.some(stays);
}

/**
 * It was cleared without guardian, care arrangement and placement (SG-31, SG-32): no separation, and no closing of the parent's file,
 * changes that.
 */
function isWithoutParent({ parentElsewhere, namedParent, family }: DepartureRecord): boolean {
  return parentElsewhere && !family.some((other) => other.returnId === namedParent && other.adult && leavesAlong(other));
}

function timeObstacles({ current, approval }: CaseSnapshot, departedAt: Date, now: Date): string[] {
  const window = current?.window ?? null;
  const shifted = (hours: number): string => dayOf(addHours(departedAt, hours));
  return [
    ...(departedAt.getTime() > now.getTime() + CLOCK_SKEW_MS ? ['in-the-future'] : []),
    ...(departedAt.getTime() < now.getTime() - RECHECK_WINDOW_HOURS * HOUR_MS ? ['recorded-too-late'] : []),
    ...(approval !== null && departedAt < approval.grantedAt ? ['before-approval'] : []),
    ...(window === null || shifted(TIME_ZONES_HOURS) < window.earliest || shifted(-TIME_ZONES_HOURS) > window.latest
      ? ['outside-window']
      : []),
  ];
}

/** G-11. */
function preDepartureCheckObstacles(standing: CaseSnapshot, record: DepartureRecord, departedAt: Date): GuardObstacle[] {
  const unanswered = lastLooks(standing.current?.ownWish ?? false, record, departedAt).filter(({ answer }) => answer?.outcome !== 'holds');
  return failing('G-11', [...unanswered.map(({ kind }) => kind), ...(isHourOpen(record) ? ['arrival-hour'] : [])]);
}

/** G-13. A departure is recorded up to half a day before the journey leaves, which lengthens no approval. */
function expiryObstacles({ approval }: CaseSnapshot, { departsAt }: DepartureRecord, now: Date): GuardObstacle[] {
  const leavesAt = departsAt !== null && departsAt > now ? departsAt : now;
  return failing('G-13', approval !== null && dueAt('T-16', approval.grantedAt) < leavesAt ? ['T-16'] : []);
}

const caseObstacle = (code: string, applies: boolean): GuardObstacle[] => failing('case', applies ? [code] : []);

/** G-14, and the rules that keep a child with its parent. */
function familyObstacles(standing: CaseSnapshot, record: DepartureRecord): GuardObstacle[] {
  const alone = record.family.filter(isWaitedFor).map(({ returnId }) => returnId);
  // A doubt is said beside G-14: two such children wait for each other, and neither file would say what helps.
  const withoutParent = record.parentInDoubt || (alone.length === 0 && isWithoutParent(record));
  // A separation that was meant for a brother frees the mother from everybody: to leave her child, it is taken off the journey.
  const childStays = alone.length === 0 && record.family.some(({ stranded }) => stranded === true);
  const childLeft = alone.length === 0 && !childStays && (record.leavesChildOfFormerFamily || leavesChildUnassessed(standing, record));
  return [
    ...failing('G-14', alone),
    ...caseObstacle('without-parent', withoutParent),
    ...caseObstacle('child-stays', childStays),
    ...caseObstacle('child-left-behind', childLeft),
  ];
}

/** Findings that need the journey or the persons' other cases. */
export interface DepartureFindings {
  readonly journey: readonly GuardObstacle[];
  readonly consent: readonly GuardObstacle[];
  /** The case is cleared only by something that was recorded after the person had left. */
  readonly isClearedAfterwards: boolean;
}

/** Everything that blocks a cleared departure, by the guard table. What fails here can still be recorded as `departed-outside`. */
export function departureObstacles(
  standing: CaseSnapshot,
  judged: { readonly clearance: Clearance; readonly approval: ApprovalStatus },
  record: DepartureRecord & DepartureFindings,
  departedAt: Date,
  now: Date,
): GuardObstacle[] {
  return runGuards('departure', {
    approvalIsValid: () => caseObstacle('not-approved', judged.approval.is !== 'stands' || standing.departure !== null),
    clearance: () => judged.clearance.obstacles,
    preDepartureChecks: () => preDepartureCheckObstacles(standing, record, departedAt),
    objectionPeriodIsOver: () => objectionObstacles(timeToObject(standing, record), record, departedAt),
    approvalHasNotExpired: () => expiryObstacles(standing, record, now),
    familyTravelsTogether: () => familyObstacles(standing, record),
    everybodyIsIdentified: () => [
      ...caseObstacle('not-identified', !record.identified),
      // The partner would wait for somebody and not be told for whom.
      ...caseObstacle('not-named-to-partner', record.unnamedToPartner),
    ],
    receptionAndStops: () => [
      ...caseObstacle('met-by-another', record.contactsStatedAt !== null && isMetByAnotherSince(standing, record.contactsStatedAt)),
      ...caseObstacle('receiver-not-accepted', record.isReceiverUnaccepted),
      ...caseObstacle('stop-at-risk', record.unplannedStops.some(isAtRisk)),
    ],
    departureTime: () => failing('case', timeObstacles(standing, departedAt, now)),
    journeyIsAsReviewed: () => record.journey,
    consent: () => record.consent,
    notClearedAfterwards: () => caseObstacle('cleared-afterwards', record.isClearedAfterwards),
  });
}

/** G-12. A flight that was to leave inside the time to object is not cleared by being recorded after it: a late one is changed first. */
function objectionObstacles(window: DaysToObject | null, { departsAt }: DepartureRecord, departedAt: Date): GuardObstacle[] {
  if (window === null) return [{ guard: 'G-12', about: ['not-told'] }];
  if (window.end > departedAt) return [{ guard: 'G-12', about: ['T-08'] }];
  return departsAt !== null && window.end > departsAt ? [{ guard: 'G-12', about: ['not-the-journey-planned'] }] : [];
}
