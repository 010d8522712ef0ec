import { LINKED_ROLES, SERVICES } from '@safeguard/contracts';
import type { ServiceCode, Standing } from '@safeguard/contracts';
import { standingObjections } from '../clearance/clearance.js';
import type { OpenSafeguard } from '../clearance/open-safeguards.js';
import type { ConsentObstacle } from '../approval-rules/cooling-off.js';
import { nextSignature } from '../approval-rules/next-signature.js';
import { entitledTo } from '../approval-rules/required-signatures.js';
import { decisionWeight, pendingFirst } from '../approval-rules/signature-obstacles.js';
import { isCore } from '../projections/risk-review/reviewed-safeguards.js';
import { PROCESS_RULES } from '../../rules/process-rules.js';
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

/** What stands between this person and a safe return, and whose turn it is (design 8). */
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

const REFUSE = 'It stands whatever else is found: refuse, and look for protection (N-09).';

/** What to do about one open safeguard. */
export function nextStep(open: OpenSafeguard): { readonly whose: string; readonly step: string } {
  if (open.awaits.length > 0) {
    const names = open.awaits.map((code) => `${code} ${SERVICES[code].title}`);
    return { whose: 'partner-coordinator', step: `Have confirmed: ${names.join('; ')}.` };
  }
  if (open.standing === 'adverse' && open.effect === 'absolute-bar') return { whose: 'officer', step: REFUSE };
  if (!isCore(open.code)) return { whose: 'officer', step: 'Read the review: this safeguard belongs to a national overlay.' };
  const { whose, nextStep: step } = PROCESS_RULES.guidance[open.code];
  return open.standing === 'adverse'
    ? { whose, step: `What is on record speaks against it; an adverse finding is answered only by a later paper of its kind. ${step}` }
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

/** What the officer can go on with speaks before what a senior officer concludes, and that before what others have in hand. */
function openTurn(standing: CaseSnapshot, open: readonly OpenSafeguard[], at: Date): Turn {
  const inTheWay = [...open]
    .filter(({ effect }) => effect !== 'advisory')
    .sort(byWeight)
    .map((safeguard) => ({
      code: safeguard.code,
      step: nextStep(safeguard).step,
      whose: inHandOf(nextStep(safeguard).whose, standing, at),
    }));
  const of = (role: string) => inTheWay.find(({ whose }) => whose === role);
  const first = of('officer') ?? of('senior-officer') ?? inTheWay[0];
  if (first === undefined) return turn('other', 'officer', 'Something besides the safeguards stands in the way: see the reasons.');
  const { whose, step } = first;
  const others = inTheWay.length === 1 ? '' : ` ${String(inTheWay.length - 1)} more ${inTheWay.length === 2 ? 'stands' : 'stand'} open.`;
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
  'A report points to danger to this person or to one of the family. Read the family’s cases too. ' +
    'Ask the partner, put on file what it knows, then end the stop or let it stay.',
  ['G-08'],
);

const EARLIER_FILE = turn(
  'earlier-file',
  'senior-officer',
  'This person has an earlier file: a senior officer looks at how it ended before this one goes on.',
  ['G-08'],
);

const CHILD_ALONG = turn(
  'child-along',
  'officer',
  'Somebody who travels along is a child, or may be, and no parent of theirs is on this return. ' +
    'The parent of the person who returns counts only where the family is known not to be involved in the trafficking. ' +
    'Correct age or relation if they are wrong. ' +
    'Otherwise register a return of the child’s own in the same family, and have a senior officer take it off this one.',
  ['G-03'],
);

const ADMISSION_ANEW = turn(
  'admission-anew',
  'officer',
  'The destination refused entry. Check identity, papers and admission anew (EV-28) for everybody who travels: ' +
    'dated on the day of the refusal or later, and not on somebody’s word alone.',
  ['EV-28'],
);

const PAPERS_IN_DOUBT = turn(
  'papers-in-doubt',
  'senior-officer',
  'A partner is out of this case, and records of a partner are on file. Take back those that it issued, then end the stop.',
  ['G-08'],
);

const LOOK_FAILED = turn(
  'look-failed',
  'officer',
  'A check before departure failed. Check again once it is put right: fitness after a new certificate (EV-17), ' +
    'the courts after a new record (EV-10). A senior officer takes back what was recorded in error.',
  ['G-11'],
);

function blockedTurn(standing: CaseSnapshot, derived: DerivedState, at: Date): Turn {
  if (standing.halts.length > 0 && standing.halts.every((halt) => halt === 'authority' || halt === 'destination')) {
    const whose = standing.orderedBy.includes('senior-officer') ? 'senior-officer' : 'monitor';
    return turn('suspended-by-order', whose, 'Returns are suspended by order: wait until those who ordered it end it.', ['G-08']);
  }
  if (standing.halts.includes('not-safe')) return NOT_SAFE;
  if (standing.halts.includes('same-person')) return EARLIER_FILE;
  if (standing.halts.includes('papers-in-doubt')) return PAPERS_IN_DOUBT;
  if (standing.halts.length > 0)
    return turn('halted', 'senior-officer', 'The return is halted: a senior officer ends the stop, or it stays.', ['G-08']);
  if (standingObjections(standing).length > 0)
    return turn('objection', 'senior-officer', 'An objection stands: it waits for its resolution.', ['G-07']);
  if (standing.current?.childWithoutParent === true) return CHILD_ALONG;
  if (standing.admissionDisproved) return ADMISSION_ANEW;
  if (standing.lookFailed) return LOOK_FAILED;
  const papers = agreedWithAnother(standing);
  if (papers.length > 0)
    return turn(
      'another-partner',
      'officer',
      `Another partner has taken over. Agree anew with it, and put on file, for each person whom the earlier ones concerned: ${papers.join(', ')}.`,
      papers,
    );
  return openTurn(standing, derived.openSafeguards, at);
}

function supportTurn(standing: CaseSnapshot, derived: DerivedState): Turn {
  // It takes a moment, and no state changes when it is done: who has the step after it is named from the beginning.
  if (standing.supportRequest === null)
    return turn('support-planned', 'partner-coordinator', 'The support that is needed is being worked out.', ['SG-34']);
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
    return turn('second-signature', whose, 'The first signature is given: a different senior officer decides.', ['T-06']);
  if (step === 'reconfirmation')
    return turn(
      'reconfirmation',
      whose,
      'Nothing stands in the way any more, but nobody travels until somebody entitled re-confirms the approval.',
    );
  return pendingFirst(standing) === null && standing.approval === null
    ? turn('decision', whose, 'Nothing stands in the way: a human decides.')
    : turn('decision-again', whose, 'What was signed before counts no more: the case is decided anew, from the first signature on.');
}

/** Turns that ask for a signature or the departure. */
export const GOING_AHEAD: readonly TurnAbout[] = ['decision', 'decision-again', 'second-signature', 'reconfirmation', 'approved'];

/** In place of one of those. It stays with whoever has it in the worklist: they can refuse, or record a new consent. */
export function consentTurn({ whose }: Turn, { guard, about }: ConsentObstacle): Turn {
  const sentence =
    guard === 'case'
      ? 'A consent was taken back: no enforced return is approved or carried out before the cooling-off has passed.'
      : 'Somebody who travels has said no, on this file or another: it takes a consent (EV-12) of a later day.';
  return turn('consent', whose, sentence, about);
}

/** What was missed before the hour that holds now was explained by a diversion. */
function awaitedTurn({ departure, arrivals }: CaseSnapshot): Turn {
  const awaitedAt = departure?.scheduledArrivalAt ?? departure?.departedAt;
  return arrivals.some(({ kind, at }) => kind === 'missed' && awaitedAt !== undefined && at >= awaitedAt)
    ? turn('not-arrived', 'partner-coordinator', 'Nobody has confirmed the arrival: follow the emergency plan (EV-22).', ['T-10'])
    : turn('on-the-way', 'partner-coordinator', 'On the way: the partner confirms the arrival (T-10).', ['T-10']);
}

const unlessInDanger = (standing: CaseSnapshot, state: DerivedState['state'], usual: Turn): Turn =>
  // Nobody is cleared to leave under this halt: it came since, maybe for one of the family.
  (state === 'departed' && standing.halts.includes('not-safe')) || wasDangerReported(standing)
    ? { ...usual, about: 'danger-reported', sentence: 'Danger was reported since the departure: do not take the person to be safe.' }
    : usual;

/** The one sentence that matters about a case, from its derived state. */
export function whoseTurn(standing: CaseSnapshot, derived: DerivedState, at: Date): Turn {
  const { state } = derived;
  switch (state) {
    case 'draft':
      return turn('draft', 'officer', 'A draft: nothing is reviewed and nobody is asked before it is submitted.');
    case 'under-review':
      return turn('review', 'system', `The risk review of revision ${String(standing.revision)} is being made.`, derived.reasons);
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
        'Approved: tell the person (T-08), check again within 72 h before departure (G-11), then record the departure.',
      );
    case 'suspended':
      // What fell is answered by whoever would answer it before an approval.
      return whoseTurn(standing, { ...derived, ...openState(standing, derived.clearance, at) }, at);
    case 'refused':
      return turn('refused', 'officer', 'Refused: look for protection and residence (N-09).');
    case 'departed':
    case 'departed-outside':
      return unlessInDanger(standing, state, awaitedTurn(standing));
    case 'arrived':
    case 'in-follow-up':
      return unlessInDanger(
        standing,
        state,
        turn('follow-up', 'partner-caseworker', 'At the destination: follow-ups are due at their times (T-11).', ['T-11']),
      );
    case 'withdrawn':
      return turn('withdrawn', 'nobody', 'The plan was ended before departure.');
    case 'closed':
      return turn('closed', 'nobody', 'The case is closed.');
    default:
      return state satisfies never;
  }
}
