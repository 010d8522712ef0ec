import { dayOf, LINKED_ROLES, SERVICES } from '@safeguard/contracts';
import type { ServiceCode, Standing } from '@safeguard/contracts';
import { standingObjections } from '../clearance/clearance.js';
import type { OpenSafeguard } from '../clearance/open-safeguards.js';
import type { ConsentObstacle } from '../approval-rules/cooling-off.js';
import { nextSignature } from '../approval-rules/next-signature.js';
import { entitledTo } from '../approval-rules/required-signatures.js';
import { decisionWeight, pendingFirst } from '../approval-rules/signature-obstacles.js';
import { isCore } from '../projections/risk-review/reviewed-safeguards.js';
import { PROCESS_RULES } from '../../person/rules/process-rules.js';
import { agreedWithAnother } from '../projections/support/partner-change.js';
import type { CaseSnapshot } from './case-snapshot.js';
import { openState, wasDangerReported } from './return-state.js';
import type { DerivedState } from './return-state.js';

export const TURNS = [
  'draft',
  'review',
  'suspended-by-order',
  'not-safe',
  'earlier-file',
  'papers-in-doubt',
  'halted',
  'protection-check',
  'objection',
  'child-along',
  'admission-anew',
  'look-failed',
  'another-partner',
  'safeguard',
  'other',
  'support-planned',
  'no-partner',
  'support',
  'consent',
  'decision',
  'second-signature',
  'decision-again',
  'reconfirmation',
  'approved',
  'refused',
  'on-the-way',
  'not-arrived',
  'danger-reported',
  'follow-up',
  'withdrawn',
  'closed',
] as const;
export type TurnAbout = (typeof TURNS)[number];

/** What stands between this person and a safe return, and whose turn it is. */
export interface Turn {
  /** What it is about, for whoever says it in another language. */
  readonly about: TurnAbout;
  readonly whose: string;
  readonly sentence: string;
  readonly codes: readonly string[];
}

/** Effects and standings, the weightiest first. */
const EFFECTS = ['absolute-bar', 'blocks', 'senior-review', 'advisory'];
const STANDINGS: readonly Standing[] = ['adverse', 'pending', 'unanswered'];

/** The order in which they are answered: what bars before what blocks, and a danger before a missing paper. */
export function byWeight(a: OpenSafeguard, b: OpenSafeguard): number {
  return (
    EFFECTS.indexOf(a.effect) - EFFECTS.indexOf(b.effect) ||
    STANDINGS.indexOf(a.standing) - STANDINGS.indexOf(b.standing) ||
    (a.code < b.code ? -1 : 1)
  );
}

const REFUSE = 'This legal bar applies regardless of other findings. Refuse the return and refer the person for protection.';

/** Favourable minutes are on file, and valid through the travel dates. */
function wasConferenceHeld({ current, review }: CaseSnapshot): boolean {
  const end = current?.evidenceEnds['EV-31'];
  if (end === undefined || review === null) return false;
  return end === null || (end >= dayOf(review.asOf) && end >= (current?.window?.latest ?? ''));
}

/** What to do about one open safeguard. */
export function nextStep(open: OpenSafeguard, standing: CaseSnapshot): { readonly whose: string; readonly step: string } {
  if (open.awaits.length > 0) {
    const names = open.awaits.map((code) => `${code} ${SERVICES[code].title}`);
    return { whose: 'partner-coordinator', step: `Have confirmed: ${names.join('; ')}.` };
  }
  if (open.standing === 'adverse' && open.effect === 'absolute-bar') return { whose: 'officer', step: REFUSE };
  if (!isCore(open.code)) return { whose: 'officer', step: 'Read the review: this safeguard belongs to a national overlay.' };
  if (open.code === 'SG-44' && open.standing === 'unanswered' && wasConferenceHeld(standing))
    return { whose: 'senior-officer', step: 'The case conference is recorded. A senior officer’s note (EV-34) is awaited.' };
  const guidance = PROCESS_RULES.guidance[open.code];
  const { whose, nextStep: step } = { ...guidance, ...(open.standing === 'unanswered' && guidance.ifUnanswered) };
  return open.standing === 'adverse' && open.effect !== 'advisory'
    ? { whose, step: `An adverse finding is on file, and only later evidence of the same kind can supersede it. ${step}` }
    : { whose, step };
}

const turn = (about: TurnAbout, whose: string, sentence: string, codes: readonly string[] = []): Turn => ({
  about,
  whose,
  sentence,
  codes,
});

const titleOf = (code: string): string => (isCore(code) ? `${code} ${PROCESS_RULES.guidance[code].question}` : code);

/** Nobody outside the authority begins before they are asked for a record or let into the case: until then the officer has to see to it. */
function inHandOf(whose: string, { asked }: CaseSnapshot, at: Date): string {
  const isOutside = LINKED_ROLES.some((role) => role === whose);
  return isOutside && !asked.some(({ issuer, until }) => issuer === whose && (until === null || until > at)) ? 'officer' : whose;
}

const LEVEL_DRIVEN: readonly string[] = ['SG-44', 'SG-46'];

/**
 * A case conference that only the unknown destination level calls for, or counselling on an advisory that nobody has looked up.
 * The analyst's data may make it unnecessary, so nobody arranges it yet.
 */
export function awaitsCountryData({ review }: CaseSnapshot, open: readonly OpenSafeguard[], { code, standing }: OpenSafeguard): boolean {
  if (code === 'SG-13' && standing === 'unanswered') return open.some((other) => other.code === 'SG-14' && other.standing === 'unanswered');
  if (!LEVEL_DRIVEN.includes(code) || standing === 'adverse' || review?.destinationLevel !== 'unknown' || review.child) return false;
  return ['low', 'moderate'].includes(review.individualLevel) && open.some((other) => other.code === 'SG-15');
}

/** The officer's work comes first, then a senior officer's, then that of others. Partners' confirmations come last: they follow the assessment. */
function openTurn(standing: CaseSnapshot, open: readonly OpenSafeguard[], at: Date): Turn {
  const inTheWay = [...open]
    .filter((safeguard) => safeguard.effect !== 'advisory' && !awaitsCountryData(standing, open, safeguard))
    .sort(byWeight)
    .map((safeguard) => ({
      code: safeguard.code,
      step: nextStep(safeguard, standing).step,
      whose: inHandOf(nextStep(safeguard, standing).whose, standing, at),
    }));
  const of = (role: string) => inTheWay.find(({ whose }) => whose === role);
  const first = of('officer') ?? of('senior-officer') ?? inTheWay.find(({ whose }) => whose !== 'partner-coordinator') ?? inTheWay[0];
  if (first === undefined) return turn('other', 'officer', 'A condition other than the safeguards is not met. See the reasons.');
  const { whose, step } = first;
  const others = inTheWay.length === 1 ? '' : ` ${String(inTheWay.length - 1)} more ${inTheWay.length === 2 ? 'is' : 'are'} open.`;
  return turn(
    'safeguard',
    whose,
    `${titleOf(first.code)} ${step}${others}`,
    [first, ...inTheWay.filter((each) => each !== first)].map(({ code }) => code),
  );
}

const NOT_SAFE = turn(
  'not-safe',
  'senior-officer',
  'A report indicates a risk to the person or a family member. Review the family’s cases too. ' +
    'Consult the partner, record its information, then decide whether to lift the stop.',
  ['G-08'],
);

const EARLIER_FILE = turn(
  'earlier-file',
  'senior-officer',
  'This person has a linked case. A senior officer must review its outcome before this return proceeds.',
  ['G-08'],
);

const CHILD_ALONG = turn(
  'child-along',
  'officer',
  'An accompanying person is or may be a child, and has no parent on this return. ' +
    'The returnee’s own parent counts only if the family is known not to be involved in the trafficking. ' +
    'Correct the age or relationship if it is wrong. ' +
    'Otherwise, register a separate return for the child in the same family group, and ask a senior officer to remove the child from this one.',
  ['G-03'],
);

const ADMISSION_ANEW = turn(
  'admission-anew',
  'officer',
  'The destination refused entry. Record a new identity and travel document check (EV-28) for every traveller. ' +
    'It must be documented, not merely stated, and dated on or after the day of refusal.',
  ['EV-28'],
);

const PAPERS_IN_DOUBT = turn(
  'papers-in-doubt',
  'senior-officer',
  'A partner was removed from this case, and partner evidence is on file. Retract any that it issued, then lift the stop.',
  ['G-08'],
);

const LOOK_FAILED = turn(
  'look-failed',
  'officer',
  'A pre-departure check failed. Resolve the cause and repeat the check: fitness requires a new certificate (EV-17), ' +
    'and a court order a new litigation record (EV-10). A senior officer can retract a check recorded in error.',
  ['G-11'],
);

function blockedTurn(standing: CaseSnapshot, derived: DerivedState, at: Date): Turn {
  if (standing.halts.length > 0 && standing.halts.every((halt) => halt === 'authority' || halt === 'destination')) {
    const whose = standing.orderedBy.includes('senior-officer') ? 'senior-officer' : 'monitor';
    return turn('suspended-by-order', whose, 'A return moratorium applies. Wait until the body that ordered it lifts it.', ['G-08']);
  }
  if (standing.halts.includes('not-safe')) return NOT_SAFE;
  if (standing.halts.includes('same-person')) return EARLIER_FILE;
  if (standing.halts.includes('papers-in-doubt')) return PAPERS_IN_DOUBT;
  if (standing.halts.includes('referral') && !standing.halts.some((halt) => halt === 'stop' || halt === 'person-missing'))
    return turn('protection-check', 'identifier', 'Protection check pending. The return is on hold until the check is complete.', ['G-08']);
  if (standing.halts.length > 0)
    return turn('halted', 'senior-officer', 'The return is stopped. A senior officer decides whether to lift the stop.', ['G-08']);
  if (standingObjections(standing).length > 0) return turn('objection', 'senior-officer', 'An objection must be resolved.', ['G-07']);
  if (standing.current?.childWithoutParent === true) return CHILD_ALONG;
  if (standing.admissionDisproved) return ADMISSION_ANEW;
  if (standing.lookFailed) return LOOK_FAILED;
  const papers = agreedWithAnother(standing);
  if (papers.length > 0)
    return turn(
      'another-partner',
      'officer',
      `Another partner has taken over. Agree this evidence with it and record it for each person concerned: ${papers.join(', ')}.`,
      papers,
    );
  return openTurn(standing, derived.openSafeguards, at);
}

function supportTurn(standing: CaseSnapshot, derived: DerivedState): Turn {
  // It takes a moment, and no state changes when it is done: who has the step after it is named from the beginning.
  if (standing.supportRequest === null)
    return turn('support-planned', 'partner-coordinator', 'Support needs are being determined.', ['SG-34']);
  const missing = derived.clearance.cover.uncovered;
  const names = missing.map((code: ServiceCode) => `${code} ${SERVICES[code].title}`);
  if (standing.supportRequest.partnersAsked === 0 && missing.length > 0) {
    return turn('no-partner', 'partner-coordinator', `No partner offers this yet: ${names.join('; ')}.`, missing);
  }
  return turn('support', 'partner-coordinator', `Support is not confirmed for the planned date: ${names.join('; ')}.`, missing);
}

/** Nothing stands in the way: which signature comes next, and whether officers may give it or senior officers alone. */
function signingTurn(standing: CaseSnapshot, derived: DerivedState, at: Date): Turn {
  const step = nextSignature(standing, derived, at);
  const whose = entitledTo(step, decisionWeight(standing)).includes('officer') ? 'officer' : 'senior-officer';
  if (step === 'second')
    return turn('second-signature', whose, 'The first signature is recorded. A different senior officer must now decide.', ['T-06']);
  if (step === 'reconfirmation')
    return turn('reconfirmation', whose, 'All conditions are met again. An authorised officer must reconfirm the approval before travel.');
  return pendingFirst(standing) === null && standing.approval === null
    ? turn('decision', whose, 'Ready for an officer’s decision.')
    : turn('decision-again', whose, 'The earlier signatures are no longer valid. A new decision is required.');
}

/** Turns that ask for a signature or the departure. */
export const GOING_AHEAD: readonly TurnAbout[] = ['decision', 'decision-again', 'second-signature', 'reconfirmation', 'approved'];

/** In place of one of those. It stays with whoever has it in the worklist: they can refuse, or record a new consent. */
export function consentTurn({ whose }: Turn, { guard, about }: ConsentObstacle): Turn {
  const sentence =
    guard === 'case'
      ? 'The person withdrew consent. No forced return may be approved or carried out during the cooling-off period.'
      : 'A traveller has refused to return, in this or a linked case. Consent (EV-12) with a later date is required.';
  return turn('consent', whose, sentence, about);
}

/** What was missed before the hour that holds now was explained by a diversion. */
function awaitedTurn({ departure, arrivals }: CaseSnapshot): Turn {
  const awaitedAt = departure?.scheduledArrivalAt ?? departure?.departedAt;
  return arrivals.some(({ kind, at }) => kind === 'missed' && awaitedAt !== undefined && at >= awaitedAt)
    ? turn('not-arrived', 'partner-coordinator', 'The arrival is not confirmed. Follow the emergency plan (EV-22).', ['T-10'])
    : turn('on-the-way', 'partner-coordinator', 'In transit: the partner will confirm the arrival (T-10).', ['T-10']);
}

const unlessInDanger = (standing: CaseSnapshot, state: DerivedState['state'], usual: Turn): Turn =>
  // Nobody is cleared to leave under this halt: it came since, maybe for one of the family.
  (state === 'departed' && standing.halts.includes('not-safe')) || wasDangerReported(standing)
    ? { ...usual, about: 'danger-reported', sentence: 'Danger has been reported since departure. Do not assume that the person is safe.' }
    : usual;

/** The one sentence that matters about a case, from its derived state. */
export function whoseTurn(standing: CaseSnapshot, derived: DerivedState, at: Date): Turn {
  const { state } = derived;
  switch (state) {
    case 'draft':
      return turn('draft', 'officer', 'This is a draft. The risk review and support request start once it is submitted.');
    case 'under-review':
      return turn('review', 'system', `The risk review of revision ${String(standing.revision)} is in progress.`, derived.reasons);
    case 'blocked':
      return blockedTurn(standing, derived, at);
    case 'awaiting-support':
      return supportTurn(standing, derived);
    case 'ready-for-decision':
      return signingTurn(standing, derived, at);
    case 'approved':
      return turn(
        'approved',
        'officer',
        'Approved: notify the person (T-08), complete the pre-departure checks (G-11), then record the departure.',
      );
    case 'suspended':
      // What fell is answered by whoever would answer it before an approval.
      return whoseTurn(standing, { ...derived, ...openState(standing, derived.clearance, at) }, at);
    case 'refused':
      return turn('refused', 'officer', 'Refused: refer the person for protection and residence options.');
    case 'departed':
    case 'departed-outside':
      return unlessInDanger(standing, state, awaitedTurn(standing));
    case 'arrived':
    case 'in-follow-up':
      return unlessInDanger(
        standing,
        state,
        turn('follow-up', 'partner-caseworker', 'Arrived: follow-ups are due at the agreed times (T-11).', ['T-11']),
      );
    case 'withdrawn':
      return turn('withdrawn', 'nobody', 'The return was withdrawn before departure.');
    case 'closed':
      return turn('closed', 'nobody', 'The case is closed.');
    default:
      return state satisfies never;
  }
}
